import type { Meeting } from '../../src/meeting/model/view.ts'
import { houseRules } from '../../test/support/assembly.ts'
import { attendeeOf, credentialOf, meetingOf } from '../../test/support/view.ts'
import { buildAssembly, countAssembly } from '../../src/meeting/assembly/state.ts'
import { endConnections, join } from '../../src/meeting/commands/attendance.ts'
import type { AssemblyFact, Fact } from '../../src/meeting/model/facts.ts'
import { apply } from '../../src/meeting/commands/view.ts'
import { median } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'

const rounds = sized(2000, 5)

/** Three tenths of the roll are absent, and have given their vote to one of the first fifth. */
const sharesOf = (size: number) => ({ represented: (size * 3) / 10, holders: size / 5 })

function assembly(size: number): Meeting {
  const { represented, holders } = sharesOf(size)
  const name = (id: number): string => `Member ${id}`
  const people = Array.from({ length: size }, (_, id) => id)
  const mandates = people.slice(-represented).map((principal) => {
    const holder = principal % holders
    return {
      principal,
      principalName: name(principal),
      holder,
      holderName: name(holder),
      source: 'self' as const,
    }
  })
  const rules = { ...houseRules, mandates: { ...houseRules.mandates, perHolder: null } }
  const roll = people.map((id): [number, string, boolean] => [id, name(id), false])
  const stored = { rules, isFixed: true, recorded: true, roll, mandates, questions: [] }
  const attendees = people.slice(0, -represented).map((id) => attendeeOf(id, { admin: id === 0 }))
  const meeting = meetingOf({ attendees, assembly: buildAssembly(stored, 0, 0) })
  countAssembly(meeting, 0)
  return meeting
}

/** Returns the milliseconds that each change took, by its kind. */
function timeChanges(size: number): Map<string, number[]> {
  const { represented, holders } = sharesOf(size)
  const meeting = assembly(size)
  const times = new Map<string, number[]>()
  const take = (what: string, facts: readonly Fact[]): void => {
    const begun = performance.now()
    for (const fact of facts) apply(meeting, fact, 0)
    const took = performance.now() - begun
    const all = times.get(what)
    if (all) all.push(took)
    else times.set(what, [took])
  }
  const ofRules = (fact: AssemblyFact): Fact[] => [{ type: 'assembly', fact }]
  for (let n = 0; n < rounds; n++) {
    const attendee = meeting.attendees.get(1 + (n % holders))
    const mandate = meeting.assembly?.mandates.get(size - 1 - (n % represented))
    if (!attendee || !mandate) throw new Error('somebody is missing')
    const joining = { credential: credentialOf(attendee), subscriber: size + n, first: 0, remote: '' }
    take('goes', endConnections([{ attendee, how: 'left' }], 0).facts)
    take('comes', join(meeting, [joining]).facts)
    take('takes back their vote', ofRules({ type: 'mandated', given: [], ended: [mandate] }))
    take('gives it', ofRules({ type: 'mandated', given: [mandate], ended: [] }))
    const member = 2 * holders + (n % holders)
    for (const entitled of [false, true])
      take('is struck off', ofRules({ type: 'rollChanged', member, name: attendee.name, entitled }))
  }
  return times
}

/** Measures how long counting the attendance blocks the server. */
export const quorum: Scenario = {
  name: 'quorum',
  about:
    '5,000 on the roll, 1,500 of them represented: what one who comes, goes, gives their vote or is struck off costs',
  play() {
    // The code is compiled first.
    timeChanges(500)
    const [small, large] = [timeChanges(500), timeChanges(sized(5000, 500))]
    const figures = Array.from(
      large,
      ([what, all]) =>
        [`p99 ms, one ${what}`, all.sort((a, b) => a - b)[Math.floor(all.length * 0.99)] ?? NaN] as const,
    )
    const [few = [], many = []] = [small, large].map((times) => Array.from(times.values()).flat())
    return Promise.resolve({
      figures: {
        ...Object.fromEntries(figures),
        'the longest, ms': Math.max(...many),
        'p50, of that with 500 on the roll': median(many) / median(few),
      },
      goals: [],
      lost: 0,
      repeated: 0,
    })
  },
}
