import { both, type Change, changeOf } from '../../model/change.ts'
import { systemLine } from '../../model/lines.ts'
import type { InAssembly } from '../../model/view.ts'
import { canStandDown, standDown } from '../../voting/lots.ts'
import { itemOf } from './items.ts'
import type { Agenda, CandidateCommand } from './types.ts'

/** Adds to a candidate's withdrawal what it does to a tie in the last count. `after` is the agenda without them. */
export function withTieEnded(
  { assembly, result, poll }: InAssembly,
  command: CandidateCommand,
  { after, change }: { after: Agenda; change: Change },
): Change {
  if (poll || command.type !== 'stand' || command.accept || result?.item !== command.item) return change
  const { id, number = 0, answers, election, outcome: tied, annulled } = result
  const standingIn = (agenda: Agenda): string[] =>
    (itemOf(agenda, command.item)?.candidates ?? []).flatMap(({ name, stands }) => (stands ? [name] : []))
  // Names that were only typed onto the ballot are no candidates of the item. Only the desk can withdraw by name.
  const typed = command.user === null ? command.name : null
  const name =
    standingIn(assembly.parts.agenda).find((one) => !standingIn(after).includes(one)) ?? typed ?? ''
  if (!election || !tied || annulled || !canStandDown(tied, answers.indexOf(name))) return change
  const outcome = standDown(tied, election, answers.indexOf(name))
  const elected = outcome.election?.elected.slice(tied.election?.elected.length) ?? []
  const lines = [
    systemLine('stoodDown', { number, name }),
    ...elected.map((index) => systemLine('electedInBloc', { name: answers[index] ?? '', number })),
  ]
  return both(
    change,
    changeOf({ lines, assembly: { outcome: { poll: id, outcome } } }, { type: 'tieBroken', outcome }),
  )
}
