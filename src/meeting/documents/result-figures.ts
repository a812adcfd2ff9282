// Takes from minutes the few numbers that an organiser can publish.
import type { Figures } from '../../secretariat/result-data.ts'
import type { Outcome } from '../assembly/data.ts'
import type { MinutesFacts } from '../minutes/facts.ts'
import { digestText } from '../parts/ballot/texts.ts'
import { runOffIn } from '../voting/seats.ts'
import { isUncounted } from '../voting/declaration.ts'
import { winnersOf } from './minutes/acceptance.ts'
import { votersIn } from './minutes/long.ts'
import type { Vote } from './minutes/votes.ts'
import { countVoided } from './voided.ts'

function turnoutOf(facts: MinutesFacts): Figures['turnout'] {
  const { long, opening } = facts
  if (long) return { of: 'voters', count: long.voted.members, entitled: votersIn(facts) }
  // The sealed number would contradict a corrected attendance.
  if (!opening || facts.restated?.hasAttendance) return null
  const { present, represented, entitled, advance } = opening
  return { of: 'attendance', count: present + represented, entitled, ...(advance && { advance }) }
}

type Counts = readonly (string | number | null)[]

function countsOf({ election, shares, tally }: Outcome): [Figures['unit'], Counts] {
  if (election?.ranked?.points) return ['points', election.ranked.points]
  if (election?.ranked) return ['firsts', shares?.tally ?? tally]
  return shares ? ['shares', shares.tally] : ['votes', tally]
}

/** `vote` is missing for a row on which none was taken. */
export function figuresOf(facts: MinutesFacts, vote?: Vote): Figures {
  const voided = countVoided(facts)
  const erased = facts.long?.incidents.find((one) => one.type === 'runOffErased')
  const whole = {
    code: digestText(facts.seals.at(-1)?.hash ?? ''),
    turnout: turnoutOf(facts),
    ...(voided > 0 && { voided }),
    ...(erased && { repeats: { title: erased.title, code: erased.code } }),
  }
  const { outcome, election, bloc = [] } = vote?.poll.decision ?? {}
  if (!vote || !outcome) return { ...whole, unit: 'votes', bars: [], hasRunOff: false }
  const { poll, item, passings, isWritten } = vote
  const { answers } = poll
  const out = new Set([
    ...[...passings, ...(item?.acceptances ?? []).filter(({ accepts }) => !accepts)].map(({ name }) => name),
    ...[...(election?.withdrawn ?? []), ...(outcome.election?.stoodDown ?? [])].map((n) => answers[n]),
  ])
  const chosen = outcome.carried && outcome.winner !== null ? [answers[outcome.winner]] : []
  const winners = election || bloc.length > 0 ? winnersOf(vote) : chosen
  const barOf = (name: string, count: Counts[number] = null): Figures['bars'][number] => ({
    name,
    count: count === null ? null : String(count),
    hasWon: winners.includes(name) && !out.has(name),
    isOut: out.has(name),
  })
  const otherOffices = passings.flatMap(({ name, office }) => (office === undefined ? [] : { name, office }))
  const [unit, counts] = countsOf(outcome)
  const counted =
    isUncounted(outcome) && !outcome.declared?.winners
      ? []
      : answers.map((name, n) => barOf(name, outcome.tally[n] === null ? null : counts[n]))
  if (election)
    counted.sort((a, b) => Number(b.hasWon) - Number(a.hasWon) || Number(b.count) - Number(a.count))
  return {
    ...whole,
    unit,
    bars: [...bloc.map((name) => barOf(name)), ...counted],
    ...(outcome.declared && { isDeclared: true }),
    ...(otherOffices.length > 0 && { otherOffices }),
    hasRunOff: isWritten && runOffIn({ answers, election, outcome, passings }) !== null,
  }
}
