import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { type Group, printedAtOnce } from '../../../../association/invitations/data.ts'
import { addressOf, inNewTab } from '../api.ts'
import { t as common } from '../texts.ts'
import { GroupChoice } from './group-choice.tsx'
import type { ListProps } from './send-button.tsx'
import { t } from './texts.ts'

/** The side of the envelopes' window, and whether a proxy form and the papers go with each letter. */
export type Layout = Readonly<{ window: 'left' | 'right'; withForm: boolean; withPapers: boolean }>

export const usualLayout = (language: string): Layout => ({
  window: language === 'fr' || language === 'es' ? 'right' : 'left',
  withForm: true,
  withPapers: true,
})

export const queryOf = ({ window, withForm, withPapers }: Layout): string =>
  `window=${window}&withForm=${withForm}&withPapers=${withPapers}`

/** The letters of those whom e-mail does not reach, and who have none that is up to date. */
export const dueLettersAddress = (meeting: number, language: string): string =>
  addressOf(`/meetings/${meeting}/invitations/letters?group=toPrint&${queryOf(usualLayout(language))}`)

type DueProps = { meeting: number; language: string; count: number }

export const LettersDue = ({ meeting, language, count }: DueProps): JSX.Element => (
  <div class="caution spread">
    <p>{t('lettersDue', { n: count })}</p>
    <a class="button" {...inNewTab} href={dueLettersAddress(meeting, language)}>
      {common('home.print', { n: count })}
    </a>
  </div>
)

type Props = ListProps & { layout: Layout; onLayout: (layout: Layout) => void }

/** Cards, letters, and the file for a mail merge. They are folded away as long as mail reaches everybody. */
export function OnPaper({ path, list, layout, onLayout }: Props): JSX.Element {
  const { counts, server, allowsProxies, hasPapers, isOnlyOnline } = list
  const [chosen, choose] = useState<{ group: Group; start: number } | null>(null)
  // Letters that were opened may not have left the printer.
  const withoutMail = counts.toPrint > 0 ? 'toPrint' : 'unmailed'
  // Once mail has gone out, a letter to everybody would hand out voting codes that nobody needs.
  const { group, start } = chosen ?? {
    group: counts.sent + counts.waiting > 0 && counts.unmailed > 0 ? withoutMail : 'all',
    start: 0,
  }
  const found = counts[group]
  // Those who are printed leave the groups of the uninvited and the outdated, so the next part is always the first.
  const parts = ['unsent', 'outdated', 'toPrint'].includes(group) ? 1 : Math.ceil(found / printedAtOnce)
  const from = start < found ? start : 0
  const query = `group=${group}&from=${from}&${queryOf(layout)}`
  const offered = { withForm: allowsProxies, withPapers: hasPapers }
  const isNeeded = counts.unmailed > 0 || !server || server.trouble !== null
  return (
    <details class="card on-paper" open={isNeeded}>
      <summary>
        <h3>{t('onPaper')}</h3>
      </summary>
      <div class="stack">
        <p>{t('onPaper.about')}</p>
        {isOnlyOnline && <p class="caution">{t('onPaper.onlyOnline')}</p>}
        <div class="pair">
          <GroupChoice
            label={t('onPaper.for')}
            group={group}
            counts={counts}
            onChoose={(one) => choose({ group: one, start: 0 })}
          />
          <select
            aria-label={t('onPaper.envelope')}
            value={layout.window}
            onChange={(event) =>
              onLayout({ ...layout, window: event.currentTarget.value as Layout['window'] })
            }
          >
            {(['left', 'right'] as const).map((side) => (
              <option key={side} value={side}>
                {t('onPaper.window', { side })}
              </option>
            ))}
          </select>
          {found > printedAtOnce && (
            <select
              aria-label={t('onPaper.part')}
              value={from}
              onChange={(event) => choose({ group, start: Number(event.currentTarget.value) })}
            >
              {Array.from({ length: parts }, (_, part) => part * printedAtOnce).map((first) => (
                <option key={first} value={first}>
                  {t('list.range', { from: first + 1, to: Math.min(first + printedAtOnce, found), found })}
                </option>
              ))}
            </select>
          )}
        </div>
        {(['withForm', 'withPapers'] as const)
          .filter((enclosure) => offered[enclosure])
          .map((enclosure) => (
            <label key={enclosure} class="choice">
              <input
                type="checkbox"
                checked={layout[enclosure]}
                onChange={(event) => onLayout({ ...layout, [enclosure]: event.currentTarget.checked })}
              />
              {t(`onPaper.${enclosure}`)}
            </label>
          ))}
        {found > 0 && (
          <div class="row">
            <a class="button" {...inNewTab} href={addressOf(`${path}/print?form=cards&${query}`)}>
              {t('onPaper.cards')}
            </a>
            <a class="button" {...inNewTab} href={addressOf(`${path}/letters?${query}`)}>
              {t('onPaper.letters')}
            </a>
            <a class="button" href={addressOf(`${path}/links.csv?group=${group}`)}>
              {t('onPaper.file')}
            </a>
            <a class="link" {...inNewTab} href={addressOf(`${path}/preview/letter?${queryOf(layout)}`)}>
              {t('preview.letter')}
            </a>
          </div>
        )}
        <p class="hint">{t('onPaper.logged')}</p>
      </div>
    </details>
  )
}
