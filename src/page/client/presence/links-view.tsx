import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Link } from './module/api.ts'
import type { LinkView } from './client.ts'
import { t } from './texts.ts'

type Props = {
  links: readonly LinkView[]
  onSay: (link: Link, text: string) => void
  onEnd: (link: Link) => void
}

export function LinksView({ links, onSay, onEnd }: Props): JSX.Element {
  return (
    <section class="linked" aria-labelledby="links">
      <h2 id="links">{t('links')}</h2>
      <p class="hint">{t('linksHint')}</p>
      {links.length === 0 && <p class="hint">{t('noLinks')}</p>}
      {links.map((view) => (
        <OneLink key={view.link.token} {...view} onSay={onSay} onEnd={onEnd} />
      ))}
    </section>
  )
}

/** Shows one linked person, their tabs, and the messages exchanged with them. */
function OneLink(props: LinkView & Omit<Props, 'links'>): JSX.Element {
  const { link, name, isWanted, channels, lines, onSay, onEnd } = props
  const [text, write] = useState('')
  const field = useRef<HTMLInputElement>(null)
  // The button that requested this link is gone, so move the focus here.
  useEffect(() => {
    if (isWanted) field.current?.focus()
  }, [isWanted])
  const open = channels.filter(({ isOpen }) => isOpen).length
  return (
    <article class="link-card" aria-label={name}>
      <header>
        <h3 dir="auto">{name}</h3>
        <span class="hint">
          {open === channels.length ? t('tabs', { n: open }) : t('someTabs', { open, all: channels.length })}
        </span>
        <button type="button" class="quiet" aria-label={t('endWith', { name })} onClick={() => onEnd(link)}>
          {t('end')}
        </button>
      </header>
      <ul class="channels">
        {channels.map(({ sid, isOpen, roundTripMs, bytes }) => (
          <li key={sid}>
            <span class={isOpen ? 'dot on' : 'dot'} />
            <code title={sid}>{sid.slice(-6)}</code>
            <span class="hint">
              {isOpen ? t('channel', { ms: Math.round((roundTripMs ?? 0) * 10) / 10, bytes }) : t('opening')}
            </span>
          </li>
        ))}
      </ul>
      <div class="said" role="log" aria-label={name}>
        {lines.map(({ number, isOwn, text }) => (
          <p key={number} dir="auto">
            <b>{isOwn ? t('you') : name}:</b> {text}
          </p>
        ))}
      </div>
      <form
        class="field"
        onSubmit={(event) => {
          event.preventDefault()
          if (text === '' || open === 0) return
          onSay(link, text)
          write('')
        }}
      >
        <input
          ref={field}
          aria-label={t('sayTo', { name })}
          placeholder={t('sayTo', { name })}
          autocomplete="off"
          value={text}
          onInput={({ currentTarget }) => write(currentTarget.value)}
        />
        <button class="main" aria-disabled={open === 0}>
          {t('say')}
        </button>
      </form>
    </article>
  )
}
