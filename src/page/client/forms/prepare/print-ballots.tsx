import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { nameFor } from '../../kit/hash.ts'
import { candidatesOf } from '../../live/assembly/candidates.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useKept } from '../../live/hooks.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { t } from '../rules/texts.ts'
import { electionOf } from '../terms/terms.ts'
import { hasVote } from './kinds.ts'
import { useMeetingPath } from './meeting-path.ts'
import { isUncontested, onEachName } from '../../../../meeting/voting/uncontested.ts'
import { offersNo } from '../terms/proposed-ballot.ts'

type Props = { state: State; item: Item; terms: Draft; isSaved: boolean }

/** Offers the papers of an election or a secret vote beforehand, as a hall seldom has a printer. */
export function PrintBallots({ state: { assembly }, item, terms, isSaved }: Props): JSX.Element | null {
  const path = useMeetingPath()
  const [printed, setPrinted] = useKept(`printedBallot.${item.id}`, '')
  const prepared = electionOf(terms, assembly?.rules)
  const names = item.candidates.length > 0 ? candidatesOf(item).standing : terms.answers.filter(Boolean)
  const asksEach = prepared && isUncontested(prepared, names) && offersNo(terms, assembly?.rules)
  const election: Draft['election'] = asksEach ? onEachName(prepared) : prepared
  const hasPapers =
    hasVote(item) && (Boolean(election) || terms.mode === 'secret' || terms.manner === 'paper')
  // The form below must not move while it is edited.
  const isOffered = useRef(hasPapers)
  if (isSaved) isOffered.current = hasPapers
  if (!isOffered.current) return null
  const marking = election
    ? `&method=${election.method}&seats=${election.seats}${election.reopen ? '&reopen=true' : ''}`
    : ''
  // A hash, so that the browser keeps no names.
  const version = nameFor(
    JSON.stringify([
      terms.question,
      terms.answers.filter(Boolean),
      candidatesOf(item).standing.toSorted(),
      marking,
    ]),
  )
  const isOutdated = printed !== '' && printed !== version
  return (
    <p>
      {isOutdated && <b>{t('ballots.changed')} </b>}
      {isSaved ? (
        <a
          class="link"
          target="_blank"
          href={`${path}/ballot-papers?item=${item.id}&count=${assembly?.entitled ?? 0}${marking}`}
          onClick={() => setPrinted(version)}
        >
          {t('ballots.print')}
        </a>
      ) : (
        <span class="hint">{t('ballots.save')}</span>
      )}
    </p>
  )
}
