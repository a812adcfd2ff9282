import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Background, Recommendation } from '../../ballot/background.tsx'
import { indentOf, isListedFor, type Item, textBelow } from '../../live/assembly/items.ts'
import { Papers } from '../papers.tsx'
import type { State } from '../../live/state.ts'
import { Link, MainButton, Title } from '../../ballot/step.tsx'
import { ItemWords, useDebated, usePassages } from './wording.tsx'
import { CandidacyLinks, Candidates, takesNames } from './candidates.tsx'
import { Details } from './details.tsx'
import { ItemLine, takesAmendments } from '../../proceedings/items.tsx'
import type { Open } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'
import { s } from './sheet-texts.ts'
import { Footer } from '../../ballot/footer.tsx'
import { AsMoved } from '../../proceedings/outcome.tsx'

/** `instead` takes the place of the main button. */
type AgendaProps = { state: State; open: Open; instead: ComponentChildren }

/** All items with their outcomes. Each unfolds to its text and candidates. */
export function Agenda({ state, open, instead }: AgendaProps): JSX.Element {
  const { meeting, you } = state
  const agenda = useDebated(state.agenda).filter((item) => isListedFor(item, you?.name))
  const isOver = meeting?.state !== 'pending' && meeting?.state !== 'open'
  return (
    <section class="step">
      <Title>{t('tab.agenda')}</Title>
      <Details state={state} />
      <Papers state={state} item={null} />
      {agenda.length === 0 && <p class="hint">{s('agenda.empty')}</p>}
      <ol class="entries">
        {agenda.map((item) => (
          <li
            key={item.id}
            class={indentOf(agenda, item)}
            aria-current={item.state === 'now' ? 'step' : undefined}
          >
            <Entry item={item} state={state} open={open} />
            <Papers state={state} item={item.id} />
          </li>
        ))}
      </ol>
      <Footer class="step-foot">
        {instead ??
          (!isOver && (
            <MainButton
              look="other"
              label={s(meeting.state === 'pending' && !state.isGuest ? 'motion.title' : 'propose.title')}
              onPress={() => open({ type: 'propose' })}
            />
          ))}
      </Footer>
    </section>
  )
}

function Entry({ item, state, open }: { item: Item; state: State; open: Open }): JSX.Element {
  const [isOpen, unfold] = useState(false)
  const passages = usePassages(state.agenda)
  const { id, text, background, mover, kind } = item
  const line = <ItemLine agenda={state.agenda} item={item} />
  if (text === '' && !background && mover === '' && kind !== 'election' && !takesAmendments(item, state))
    return line
  return (
    <details onToggle={({ currentTarget }) => unfold(currentTarget.open)}>
      <summary>{line}</summary>
      {isOpen && (
        <div class="step">
          {textBelow(item).text !== '' && (
            <p class="step-text" dir="auto">
              <ItemWords agenda={state.agenda} item={item} />
            </p>
          )}
          <AsMoved item={item} />
          {passages && <passages.OldAndNew motion={item} />}
          <Recommendation item={item} />
          <Background text={background} />
          {mover !== '' && <p class="hint">{t('item.mover', { name: mover })}</p>}
          {item.seconder && <p class="hint">{t('item.seconder', { name: item.seconder })}</p>}
          {kind === 'election' && <Candidates item={item} state={state} />}
          <p class="step-links">
            {takesAmendments(item, state) && (
              <Link onPress={() => open({ type: 'amend', item: id })}>{t('amend.title')}</Link>
            )}
            {takesNames(item, state) && <CandidacyLinks item={item} state={state} open={open} offersStand />}
          </p>
        </div>
      )}
    </details>
  )
}
