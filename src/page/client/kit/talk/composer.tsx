import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import { sends } from '../keys.ts'
import { useMedia } from '../media.ts'
import { t } from './texts.ts'

type ComposerProps = {
  text: string
  /** The maximum length of a message, in characters. */
  limit: number
  onWrite: (text: string) => void
  onSay: (text: string) => void
}

/** The remaining length is shown from this distance to the limit. */
const nearLimit = 500

/** The input field for messages. */
export function Composer({ text, limit, onWrite, onSay }: ComposerProps): JSX.Element {
  const isTouch = useMedia('(pointer: coarse)')
  const isWide = useMedia('(min-width: 60rem)')
  const field = useRef<HTMLTextAreaElement>(null)
  const left = limit - (text.length > limit - nearLimit ? Array.from(text.trim()).length : 0)
  const say = (): void => {
    const said = text.trim()
    if (said === '' || left < 0) return
    onSay(said)
    onWrite('')
  }
  useLayoutEffect(() => {
    const { current } = field
    if (!current) return
    current.style.height = 'auto'
    current.style.height = `${current.scrollHeight + 2}px`
  }, [text])
  // Focus the field on load, except on a phone, where the keyboard would hide the log.
  useEffect(() => {
    if (!isTouch && document.activeElement === document.body) field.current?.focus({ preventScroll: true })
  }, [])
  return (
    <form
      class="composer"
      onSubmit={(event) => {
        event.preventDefault()
        say()
        field.current?.focus()
      }}
    >
      <label for="message" class="hidden">
        {t('yourMessage')}
      </label>
      <textarea
        id="message"
        ref={field}
        rows={1}
        value={text}
        placeholder={t('say')}
        aria-describedby="message-hint message-left"
        aria-invalid={left < 0}
        enterkeyhint={isTouch ? 'enter' : 'send'}
        onInput={({ currentTarget }) => onWrite(currentTarget.value)}
        onKeyDown={(event) => {
          if (!sends(event, isTouch)) return
          event.preventDefault()
          say()
        }}
      />
      <button class="main" aria-disabled={text.trim() === '' || left < 0}>
        {t('send')}
      </button>
      <p id="message-hint" class={isTouch && !isWide ? 'hidden' : 'hint'}>
        {isTouch ? t('touchHint') : t('hint')}
      </p>
      <p id="message-left" class={left < 0 ? 'fault' : 'hint'} role="status">
        {left < 0
          ? t('tooLong', { n: -left })
          : left <= nearLimit && left < limit
            ? t('left', { n: left })
            : ''}
      </p>
    </form>
  )
}
