import type { JSX } from 'preact'
import { amendedMotion } from '../../../../meeting/parts/agenda/tree.ts'
import { Background } from '../../ballot/background.tsx'
import { wordingOf } from '../../ballot/wording.tsx'
import { wordsNow } from '../../ballot/words.ts'
import { changeTexts } from '../../kit/change-texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { ItemLine } from '../../proceedings/items.tsx'
import { SameParagraph } from '../../proceedings/same-paragraph.tsx'
import { t } from '../../proceedings/texts.ts'

/** A motion's amendments. Each unfolds to its words. */
export function AmendmentList({ agenda, item }: { agenda: readonly Item[]; item: Item }): JSX.Element {
  const amendments = agenda.filter((one) => amendedMotion(one) === item.id && one.state !== 'withdrawn')
  return (
    <>
      {amendments.length > 0 && <h3>{changeTexts('amend.list')}</h3>}
      {amendments.map((one) => (
        <details key={one.id} class="amendment">
          <summary>
            <ItemLine agenda={agenda} item={one} />
          </summary>
          {one.text !== '' && (
            <p class="step-text" dir="auto">
              {wordingOf(wordsNow(agenda, one))}
            </p>
          )}
          <SameParagraph agenda={agenda} item={one} />
          <Background text={one.background} />
          {one.mover !== '' && <p class="hint">{t('item.mover', { name: one.mover })}</p>}
        </details>
      ))}
    </>
  )
}
