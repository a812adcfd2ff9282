import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../test/support/assembly.ts'
import { attendeeOf, credentialOf, meetingOf } from '../../../test/support/view.ts'
import { isRejection } from '../../hub/rejection.ts'
import type { Change } from '../model/change.ts'
import type { Meeting } from '../model/view.ts'
import { endConnections, join } from '../commands/attendance.ts'
import { decide } from '../commands/commands.ts'
import { factsOf } from '../commands/batch.ts'
import { due } from '../commands/due.ts'
import type { Fact } from '../model/facts.ts'
import { apply } from '../commands/view.ts'
import { revokeOnJoin } from '../voting/mandate.ts'
import { countAssembly, packAssembly, unpackAssembly } from './state.ts'
import { fc } from '../../../test/support/fast-check.ts'

/** The roll. Member 0 is the chair and always present; 8 and 9 are guests. */
const enrolled = [0, 1, 2, 3, 4, 5, 6, 7]
const person = fc.integer({ min: 1, max: 9 })

const scriptSteps = fc.oneof(
  fc.record({ do: fc.constant('join' as const), who: person, proxy: fc.boolean() }),
  fc.record({ do: fc.constant('leave' as const), who: person }),
  fc.record({ do: fc.constant('give' as const), who: person, to: fc.option(fc.integer({ min: 0, max: 9 })) }),
  fc.record({ do: fc.constant('strike' as const), who: person, entitled: fc.boolean() }),
)

/** A literal model of the rules: attendance, mandates and the right to vote. */
class Model {
  /** Whether somebody else represents them. */
  readonly here = new Map<number, boolean>([[0, false]])
  readonly held = new Map<number, number>()
  readonly roll = new Set(enrolled)

  /** A member who may not vote can neither give a mandate nor hold one. */
  strike(who: number): void {
    this.roll.delete(who)
    for (const [principal, holder] of this.held)
      if (principal === who || holder === who) this.held.delete(principal)
  }

  counts(): { entitled: number; present: number; represented: number } {
    const people = [...this.roll]
    const isRepresented = (one: number): boolean => {
      const holder = this.held.get(one)
      return this.here.get(one) ?? (holder !== undefined && this.here.get(holder) === false)
    }
    return {
      entitled: people.length,
      present: people.filter((one) => this.here.get(one) === false).length,
      represented: people.filter(isRepresented).length,
    }
  }
}

/** A meeting whose commits always succeed, and a replica that receives its facts as JSON. */
class Play {
  readonly view: Meeting
  readonly replica: Meeting
  #lines = 0
  #subscribers = 0
  now = 0

  constructor(presence: 'suspends' | 'revokes') {
    const rules = { ...houseRules, mandates: { ...houseRules.mandates, presence, perHolder: null } }
    const roll = enrolled.map((id): [number, string, boolean] => [id, `Member ${id}`, false])
    const assembly = { rules, isFixed: true, recorded: null, roll, mandates: [], questions: [] }
    const make = (): Meeting => {
      const meeting = meetingOf({
        attendees: [attendeeOf(0, { admin: true })],
        assembly: unpackAssembly({ ...assembly, census: null, told: null }, 0),
      })
      countAssembly(meeting, 0)
      return meeting
    }
    this.view = make()
    this.replica = make()
  }

  commit(made: Change): void {
    const lines = made.write.lines.map(({ text: message }) => {
      const id = ++this.#lines
      return { id, t: `${id}`, time: '', date: '', message }
    })
    const facts = factsOf(this.view, made, { lines, poll: null })
    for (const fact of facts) apply(this.view, fact, this.now)
    for (const fact of JSON.parse(JSON.stringify(facts)) as Fact[]) apply(this.replica, fact, this.now)
  }

  join(who: number, proxyName: string | null): void {
    const credential = credentialOf(attendeeOf(who), { proxyName })
    const joining = [{ credential, subscriber: ++this.#subscribers, first: 0, remote: '' }]
    const revoked = revokeOnJoin(this.view, [who])
    this.commit(join(this.view, joining))
    if (revoked) this.commit(revoked)
  }

  /** Applies due changes until none is left; this must terminate. */
  settle(): void {
    for (let turn = 0; ; turn++) {
      assert.ok(turn < 10, 'something is due for ever')
      const next = due(this.view, this.now, new Map(), { of: (items) => items }, 0)
      if (!next) return
      this.commit(next.change)
    }
  }
}

test('as people join, leave, take over and delegate, each member on the roll is counted once, on every node', async () => {
  const play = fc.property(
    fc.constantFrom('suspends', 'revokes'),
    fc.array(scriptSteps, { maxLength: 40 }),
    (presence, list) => {
      const play = new Play(presence)
      const model = new Model()
      play.join(0, null)
      for (const scriptStep of list) {
        const { who } = scriptStep
        if (scriptStep.do === 'join') {
          play.join(who, scriptStep.proxy ? 'Petra' : null)
          if (presence === 'revokes' && !model.here.has(who)) model.held.delete(who)
          model.here.set(who, scriptStep.proxy)
        } else if (scriptStep.do === 'leave') {
          const attendee = play.view.attendees.get(who)
          if (attendee) play.commit(endConnections([{ attendee, how: 'left' }], 0))
          model.here.delete(who)
        } else {
          const chair = play.view.attendees.get(0)
          assert.ok(chair)
          const command =
            scriptStep.do === 'give'
              ? ({ type: 'mandate', mandate: { principal: who, holder: scriptStep.to, note: '' } } as const)
              : ({
                  type: 'changeRoll',
                  change: { member: who, entitled: scriptStep.entitled, reason: 'so' },
                } as const)
          const made = decide(play.view, chair, { type: 'assembly', command }, play.now)
          if (isRejection(made)) continue
          play.commit(made)
          if (scriptStep.do === 'strike' && scriptStep.entitled) model.roll.add(who)
          else if (scriptStep.do === 'strike') model.strike(who)
          else if (scriptStep.to === null) model.held.delete(who)
          else model.held.set(who, scriptStep.to)
        }
        play.now += 40_000
        play.settle()
        const { census, recorded } = play.view.assembly ?? {}
        const counts = model.counts()
        const needed = Math.ceil(counts.entitled / 2)
        const quorate = counts.present + counts.represented >= needed
        assert.deepEqual(census, { ...counts, needed, quorate, call: 1 })
        assert.equal(recorded, quorate, 'the record says what is true')
        const packed = [play.view, play.replica].map(({ assembly }) => assembly && packAssembly(assembly, 0))
        assert.deepEqual(packed[0], packed[1])
      }
    },
  )
  await fc.assert(play, { numRuns: 200 })
})
