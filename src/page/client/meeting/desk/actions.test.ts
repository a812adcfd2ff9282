import assert from 'node:assert/strict'
import { test } from 'node:test'
import { presets } from '../../../../meeting/assembly/presets.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Command, Draft, Poll } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { blankTerms } from '../../forms/terms/terms.ts'
import { foldLinks } from './fold.ts'
import { actionsOf } from './actions.ts'
import { leftOpen } from './order.ts'
import { amendedFrom, type Local, momentOf, phaseOf } from './phase.ts'
import { isSecretAgain, reviewed, reviewOf } from './review.ts'
import { typedAtDesk } from './typed.ts'
import { withBase } from '../../../../hub/base-stamps.ts'
import {
  ada,
  amendment,
  carried,
  census,
  item,
  motion,
  resultOf,
  standing,
  stateOf,
} from '../../../../../test/support/page-state.ts'

/**
 * The desk in a state, after the chair has pressed the main button so many times without any news from the server.
 * Asked for a majority, the chair takes the ordinary one.
 */
function desk(state: State, presses = 0, given: Partial<Local> = {}) {
  const local = { at: momentOf(state), ...given }
  const phase = phaseOf(state, local)
  const actions = actionsOf(state, phase)
  if (actions.main.asksMajority)
    return desk(state, presses, { ...local, review: { ...phase.review, majority: 'ordinary' } })
  if (presses > 0) return desk(state, presses - 1, { ...local, ...actions.main.set })
  return { phase, ...actions, is: [phase.type, actions.main.says], give: actions.main.give ?? [] }
}

const pollIn = ([command]: readonly Command[]): Draft =>
  command?.type === 'newpoll' ? command : assert.fail()

test('the main button leads from the preparation to the first item, and from the last one to the minutes', () => {
  const at = (state: 'pending' | 'finished') => ({ meeting: { id: 1, name: '', state, admins: [1] } })
  assert.deepEqual(desk(stateOf([item(1)], at('pending'))).is, ['prepare', 'do.toArrival'])
  assert.deepEqual(desk(stateOf([item(1)], at('pending')), 1).give, [{ type: 'open' }])
  assert.deepEqual(desk(stateOf([item(1)])).give, [{ type: 'goto', item: 1 }])
  assert.deepEqual(desk(stateOf([item(1, { state: 'now' })]), 1).is, ['end', 'do.finish'])
  assert.deepEqual(desk(stateOf([item(1)], at('finished'))).is, ['finished', 'do.minutes'])
  assert.deepEqual(desk(stateOf([])).is, ['between', 'do.question'])
})

test('the next item is none that is withdrawn, postponed or only proposed, and a skipped one comes last', () => {
  const off = [item(3, { state: 'withdrawn' }), item(4, { state: 'postponed' }), item(5, { proposed: true })]
  const agenda = [item(1), item(2, { state: 'now' }), ...off]
  assert.deepEqual(desk(stateOf([...agenda, item(6)])).give, [{ type: 'goto', item: 6 }])
  assert.deepEqual(desk(stateOf(agenda)).give, [{ type: 'goto', item: 1 }])
  const undecided = item(7, { kind: 'election', state: 'done' })
  assert.deepEqual(
    leftOpen([...agenda, undecided, item(8, { kind: 'motion', ...carried })]).map(({ id }) => id),
    [1, 7],
  )
})

test('a motion is reviewed before it starts, with its prepared terms and a question, and belongs to its item', () => {
  const state = stateOf([motion({ state: 'now', draft: { question: '', mode: 'hidden', barred: [4] } })])
  assert.deepEqual([desk(state).is, desk(state).give], [['item', 'do.put'], []])
  const { question, item, mode, barred, roles, anyway } = pollIn(desk(state, 1).give)
  assert.match(question, /Title 1/)
  assert.deepEqual([item, mode, barred, roles, anyway], [1, 'hidden', [4], ['yes', 'no', 'abstain'], false])
  const short = {
    ...state,
    assembly: { ...census, present: 4, quorate: false, rules: presets.sv, forecast: false },
  }
  assert.deepEqual([desk(short, 1).main.says, pollIn(desk(short, 1).give).anyway], ['do.startShort', true])
})

function* everyStep() {
  const kinds = ['report', 'motion', 'amendment', 'election', 'other'] as const
  const stages = [{}, { amended: true }, carried, { closed: true, candidates: standing('Bo') }]
  const results = [
    null,
    ...[null, {}, { carried: false }, { carried: null, tied: true }].map((one) => resultOf(one)),
  ]
  const locals = [{}, { picked: 2 }, { isResultClosed: true }, { isEnding: true }]
  const items = kinds.flatMap((kind) => stages.map((stage) => motion({ ...stage, kind, state: 'now' })))
  const agendas = items.flatMap((first) => [[first], [first, amendment(2, 'Pay 110 in May')]])
  const states = agendas.flatMap((agenda) => results.map((result) => stateOf(agenda, { result })))
  for (const state of states.flatMap((one) => [one, { ...one, you: { ...ada, id: 2 } }]))
    yield* locals.flatMap((local) => [desk(state, 0, local), desk(state, 1, local)])
}

test('no step has "Agreed" in a place where any step has "Back", or as its main button', () => {
  const steps = [...everyStep()]
  const placesOf = (says: string) =>
    ['main', 'beside', 'apart', 'links'].filter((place) =>
      steps.some((step) => [step[place]].flat().some((action) => action?.says === says)),
    )
  assert.deepEqual(['do.back', 'do.agreed', 'do.unopposed'].map(placesOf), [['beside'], ['apart'], ['apart']])
})

test('no state has more than three acts in view beside the main button, and none is lost', () => {
  for (const actions of everyStep()) {
    const { inView, folded } = foldLinks(actions)
    assert.ok(inView.length + [actions.beside, actions.apart].filter(Boolean).length <= 3, actions.is.join())
    assert.deepEqual(new Set([...inView, ...folded]), new Set(actions.links))
  }
  const { folded } = foldLinks(desk(stateOf([motion({ state: 'now' })])))
  assert.ok(folded.some(({ says }) => says === 'do.withdraw'))
})

test('one press decides only what needs no second look', () => {
  const offered = (more, assembly = {}) => {
    const state = stateOf([motion({ state: 'now', ...more })])
    return desk({ ...state, assembly: { ...state.assembly, ...assembly } }).apart?.says
  }
  const sole = { kind: 'election', candidates: standing('Bo') }
  assert.deepEqual([offered({}), offered(sole)], ['do.agreed', 'do.unopposed'])
  assert.equal(offered({ kind: 'other', title: 'Minutes of the last meeting' }), 'do.agreed')
  assert.equal(offered({ kind: 'other', title: 'Welcome' }), undefined)
  for (const one of [{}, sole]) {
    for (const draft of [{ mode: 'secret' }, { manner: 'paper' }])
      assert.equal(offered({ ...one, draft }), undefined)
    assert.equal(offered(one, { advanceVoters: 1 }), undefined)
    assert.equal(offered(one, { present: 4, quorate: false }), undefined)
  }
  for (const stands of [true, false])
    assert.equal(
      offered({ ...sole, candidates: [...sole.candidates, { user: 3, name: 'Cy', stands }] }),
      undefined,
    )
})

test('a review ends when the meeting goes on', () => {
  const before = stateOf([motion({ state: 'now' }), item(2)])
  const local = { at: momentOf(before), ...desk(before).main.set }
  assert.equal(phaseOf(before, local).type, 'review')
  assert.equal(phaseOf(stateOf([motion({ state: 'done' }), item(2, { state: 'now' })]), local).type, 'item')
})

test('amendments come before their motion and lead back to it, with the carried ones worked in', () => {
  const [less, longer] = ['Pay 110 in May', 'Pay 120 in May\nBo collects']
  const first = stateOf([motion({ state: 'now' }), amendment(2, less, { proposed: true }), item(3)])
  assert.deepEqual(desk(first).give, [{ type: 'goto', item: 2 }])
  const under = stateOf([motion(), amendment(2, less, { state: 'now' }), item(3)])
  assert.deepEqual([desk(under).is, pollIn(desk(under, 1).give).item], [['amendment', 'do.putAmendment'], 2])
  const voted = stateOf([motion(), amendment(2, less, { state: 'now', voted: true }), item(3)])
  assert.deepEqual([desk(voted).main.says, desk(voted).give], ['do.toMotion', [{ type: 'goto', item: 1 }]])
  const amended = motion({ state: 'now', amended: true, unconfirmed: [2, 3] })
  const both = desk(stateOf([amended, amendment(2, less, carried), amendment(3, longer, carried)]))
  assert.deepEqual(both.give, [
    { type: 'item', item: 1, ...withBase({ text: `${less}\nBo collects` }, amended) },
  ])
  const { phase } = desk(
    stateOf([amended, amendment(2, less, carried), amendment(3, 'Pay 90 in May', carried)]),
  )
  assert.deepEqual(
    phase.toWord.map(({ id }) => id),
    [3],
  )
})

test('the desk asks before it confirms a text that lacks a carried amendment', () => {
  const fee = (sum: number, month: string, last = 'We sing.'): string =>
    `Pay ${sum}. It is due in ${month}.\n${last}`
  const original = fee(120, 'May')
  const state = stateOf([
    motion({ state: 'now', text: original, amended: true, unconfirmed: [2, 3] }),
    amendment(2, fee(110, 'May'), { ...carried, original }),
    amendment(3, fee(120, 'June', 'We hum.'), { ...carried, original, label: '1.2' }),
  ])
  function askedAbout(wording?: string): unknown[] {
    const { main, beside } = desk(state, 0, { wording, wordedFrom: amendedFrom(state) })
    return [main, beside].map(({ ask, values }) => ask && values.labels)
  }
  for (const lacking of [undefined, fee(110, 'June'), fee(110, 'May', 'We hum.')])
    assert.deepEqual(askedAbout(lacking), ['1.2', '1.2'])
  assert.deepEqual(askedAbout(fee(110, 'June', 'We hum.')), [undefined, undefined])
})

test('an amendment that is in the text already is not worked in again', () => {
  const [moved, withFine] = ['Pay 120 in May', 'Pay 120 in May or be fined']
  const agenda = [
    motion({ state: 'now', amended: true, unconfirmed: [4], original: moved, text: moved }),
    amendment(2, withFine, carried),
    // The chair has worded this one.
    amendment(3, 'Drop the fine', { ...carried, original: undefined }),
    amendment(4, 'Pay 110 in May', carried),
  ]
  const { text, toWord } = desk(stateOf(agenda)).phase
  assert.deepEqual([text, toWord], ['Pay 110 in May', []])
})

test('an election names its silent nominees, and lets members reject those who are unopposed', () => {
  const election = (candidates: Item['candidates'], seats: number) => {
    const draft = { question: '', kind: 'election', answers: [], election: { method: 'limited', seats } }
    return stateOf([item(1, { kind: 'election', state: 'now', candidates, draft })])
  }
  assert.deepEqual(desk(election([], 1)).is, ['nominations', 'wait.candidate'])
  const silent = { user: 5, name: 'Cy Adler', stands: false }
  const three = desk(election([...standing('Ada Young', 'Ben Brown'), silent], 1), 1)
  assert.deepEqual(
    [three.main.says, pollIn(three.give).answers],
    ['do.startWithout', ['Ben Brown', 'Ada Young']],
  )
  assert.deepEqual(pollIn(desk(election(standing('A', 'B'), 3), 1).give).election, {
    method: 'each',
    seats: 2,
  })
})

test('a vote is ended after a question only while votes are missing, and a secret one goes by its phases', () => {
  const during = (more: Partial<Poll>) =>
    desk(stateOf([], { poll: { id: 7, cast: 5, electors: 6, ...more } as Poll }))
  assert.deepEqual(during({}).give, [{ type: 'endpoll', poll: 7, to: 'count', gone: [] }])
  assert.deepEqual(during({}).beside?.give, [{ type: 'extendpoll', poll: 7, minutes: 1 }])
  assert.deepEqual([during({}).main.ask !== undefined, during({ cast: 6 }).main.ask], [true, undefined])
  assert.deepEqual(during({ phase: 'papers', papers: 4 }).give, [{ type: 'openurn', poll: 7, gone: [] }])
  assert.deepEqual(during({ phase: 'closed' }).give, [])
})

test('a result stays until the next item, a tie until it is decided, and a side question decides nothing', () => {
  const agenda = [motion({ state: 'now', voted: true }), item(2)]
  const later = [motion({ state: 'done', voted: true }), item(2, { state: 'now' })]
  assert.deepEqual(desk(stateOf(agenda, { result: resultOf({}) })).is, ['result', 'do.next'])
  assert.equal(desk(stateOf(later, { result: resultOf({}) })).phase.type, 'item')
  const tied = { carried: null, tied: true }
  assert.deepEqual(desk(stateOf(later, { result: resultOf(tied) })).is, ['result', 'wait.tie'])
  // No chair may decide this one, so the server lets the meeting go on.
  assert.equal(desk(stateOf(later, { result: resultOf(tied, { barred: [1] }) })).phase.type, 'item')
  const open = [motion({ state: 'now' }), item(2)]
  const aside = { result: resultOf({}, { item: undefined }), endedDuring: { poll: 7, item: 1 } }
  assert.deepEqual(desk(stateOf(open, aside), 1).is, ['item', 'do.put'])
  assert.deepEqual(desk(stateOf(open, { result: resultOf(null) }), 1).is, ['item', 'do.put'])
})

test('the elected are asked, then a run-off follows, or nominations for a seat that was declined', () => {
  const after = (accepts: boolean | undefined, runOff: number[], seats: number, presses = 0) => {
    const candidates = standing('A', 'B', 'C').map((one) =>
      one.name === 'A' && accepts !== undefined ? { ...one, accepts } : one,
    )
    const counted = { elected: [0], drawn: [], runOff, counts: [] }
    const terms = { kind: 'election', answers: ['A', 'B', 'C'], election: { method: 'limited', seats } }
    const result = resultOf({ election: counted, tied: runOff.length > 0 }, { ...terms, majority: null })
    const agenda = [item(1, { kind: 'election', state: 'now', voted: true, candidates }), item(2)]
    return desk(stateOf(agenda, { result }), presses)
  }
  assert.deepEqual(after(undefined, [1, 2], 2).give, [{ type: 'accept', item: 1, name: 'A', accepts: true }])
  const { answers, election, repeats } = pollIn(after(true, [1, 2], 2, 1).give)
  assert.deepEqual([answers, election?.seats, repeats], [['B', 'C'], 1, 7])
  assert.deepEqual(after(true, [], 1).give, [{ type: 'goto', item: 2 }])
  assert.deepEqual(after(false, [], 1, 1).is, ['nominations', 'do.closeNominations'])
  assert.deepEqual(pollIn(after(false, [], 1, 3).give).answers, ['B', 'C'])
})

test('a secretary can lead through the agenda, but starts and ends no vote', () => {
  const meeting = { id: 1, name: '', state: 'open' as const, admins: [2] }
  const offered = (more: Partial<State>, agenda = [item(1, { state: 'now' }), item(2)]) =>
    desk(stateOf(agenda, { meeting, ...more })).links.map(({ says }) => says)
  assert.deepEqual(offered({}), ['do.next', 'do.postpone', 'do.withdraw'])
  assert.deepEqual(offered({ poll: { id: 7 } as Poll }), [])
})

test('no motion is counted before the chair has chosen its majority, unless a special one is stored', () => {
  const titles = ['New fees', 'Bylaws amendment', 'Auflösung des Vereins'].map((title) => ({ title }))
  for (const more of [...titles, { draft: { majority: 'ordinary' } }]) {
    const state = stateOf([motion({ state: 'now', ...more })])
    const { main } = actionsOf(state, phaseOf(state, { at: momentOf(state), ...desk(state).main.set }))
    assert.deepEqual([main.asksMajority, main.give], [true, undefined])
    for (const majority of ['ordinary', 'statutes']) {
      const sent = pollIn(desk(state, 0, { review: { ...main.set.review, majority } }).give)
      assert.deepEqual([sent.majority, sent.isMajorityChosen], [majority, true])
    }
  }
})

test('a special majority that is stored on a motion or its heading is selected, and one from another motion is not', () => {
  const draft = { majority: 'statutes' }
  function selected(...above: Item[]) {
    const state = stateOf([
      ...above,
      item(2, { kind: 'motion', state: 'now', parent: above[0]?.id ?? null, relation: 'independent', draft }),
    ])
    return desk(state).main.set.review.majority
  }
  assert.equal(selected(), 'statutes')
  assert.equal(selected(item(1, { draft })), 'statutes')
  assert.equal(selected(motion()), 'statutes')
  assert.equal(selected(motion({ draft })), undefined)
  const sent = pollIn(desk(stateOf([motion({ state: 'now', draft })]), 1).give)
  assert.deepEqual([sent.majority, sent.isMajorityChosen], ['statutes', true])
})

test('no vote starts while the motion’s amended text is on its way', () => {
  const now = motion({ state: 'now' })
  const started = (patch) => {
    const queue = [{ command: { type: 'item', item: now.id, ...patch } }]
    return desk(stateOf([now], { queue }), 1).give.length
  }
  assert.deepEqual([{ text: 'Pay 110' }, { notes: 'Bo spoke.' }].map(started), [0, 1])
})

test('before a vote is ended the chair hears who is missing, and of a secret vote’s last seconds', () => {
  const during = (poll: object, more: object = {}) =>
    desk(
      stateOf([motion({ state: 'now' })], {
        poll: { id: 7, number: 2, cast: 4, electors: 6, ...poll } as Poll,
        ...more,
      }),
    )
  const persons = { count: 1, people: [{ id: 3, name: 'Eve', connection: 'lost' }] }
  const skipped = (poll: object, of: number) =>
    during(poll, { missing: { poll: of, persons } }).main.ask?.skips
  assert.deepEqual([skipped({}, 7), skipped({ phase: 'papers' }, 7)], [persons, persons])
  assert.deepEqual([skipped({}, 6), skipped({ phase: 'urn', papers: 6 }, 7)], [null, null])
  assert.equal(during({}).main.ask?.more, 'ask.countMore')
  const after = (...all: object[]) =>
    during({ phase: 'urn', papers: 6 }, { log: { chunks: [{ lines: all.map((said) => ({ said })) }] } }).main
  const lastCall = (number: number) => ({ code: 'lastCall', values: { number } })
  assert.equal(after(lastCall(1)).ask?.more, 'ask.countSecret')
  assert.deepEqual(after(lastCall(2)), { says: 'wait.ballots' })
  assert.equal(after(lastCall(2), { code: 'pollExtended', values: { minutes: 1 } }).says, 'do.count')
})

test('the board is barred from its own discharge, unless the chair has prepared it otherwise', () => {
  const barredOn = (title: string, more = {}) => {
    const state = stateOf([motion({ state: 'now', title, ...more })])
    return pollIn(desk({ ...state, details: { ...state.details, board: [2, 3] } }, 1).give).barred
  }
  for (const title of [
    'Entlastung des Vorstands',
    'Entlastung',
    'Discharge of the board',
    'Quitus',
    'Ansvarsfrihet för styrelsen',
    'Aprobación de la gestión de la junta',
  ])
    assert.deepEqual(barredOn(title), [2, 3], title)
  for (const title of ['Entlastung der Kassenprüfer', 'Bericht des Vorstands'])
    assert.deepEqual(barredOn(title), [], title)
  assert.deepEqual(barredOn('Entlastung', { draft: { question: '', barred: [3] } }), [3])
})

test('to vote again annuls a decision, may leave a rejection standing, and asks nothing after a stopped vote', () => {
  const again = (outcome) => {
    const state = stateOf([motion({ state: 'now', voted: true })], { result: resultOf(outcome) })
    const { annuls, mayStand } = actionsOf(state, phaseOf(state, { at: '' })).links.find(
      ({ says }) => says === 'do.repeat',
    )
    return [annuls, mayStand]
  }
  assert.deepEqual(again({ carried: true, winner: null }), [{ poll: 7 }, false])
  assert.deepEqual(again({ carried: false, winner: null }), [{ poll: 7 }, true])
  assert.deepEqual(again(null), [undefined, undefined])
})

test('a stopped vote is not repeated in words that an officer has since changed', () => {
  const put = { text: 'Pay 300', subjects: [{ id: 1, title: 'Roof', headings: [] }] }
  const offersRepeat = (words) => {
    const now = motion({ state: 'now', title: 'Roof', text: 'Pay 300', ...words })
    return desk(stateOf([now], { result: resultOf(null, put) })).links.some(
      ({ says }) => says === 'do.repeat',
    )
  }
  assert.deepEqual([{}, { text: 'Pay 350' }, { title: 'Shed' }].map(offersRepeat), [true, false, false])
})

test('a stopped vote is not repeated with a prepared question or answers that were since changed', () => {
  const subjects = [{ id: 1, title: 'Fee', headings: [] }]
  const put = { kind: 'choice', question: 'Which fee?', answers: ['30', '40'] }
  const offersRepeat = (change) => {
    const now = item(1, { state: 'now', kind: 'other', title: 'Fee', draft: { ...put, ...change } })
    const { links } = desk(stateOf([now], { result: resultOf(null, { ...put, subjects }) }))
    return links.some(({ says }) => says === 'do.repeat')
  }
  const changes = [{}, { answers: ['30', '45'] }, { question: 'Which entry fee?' }]
  assert.deepEqual(changes.map(offersRepeat), [true, false, false])
})

test('a stopped or annulled election is not repeated once its candidates have changed, but its run-off is', () => {
  const election = { method: 'limited', seats: 1 }
  const ballot = { kind: 'election', election, answers: ['Bo', 'Ada'], roles: null }
  const offersRepeat = (result, names, voted = false) => {
    const now = item(1, { state: 'now', kind: 'election', voted, candidates: standing(...names) })
    return desk(stateOf([now], { result })).links.some(({ says }) => says === 'do.repeat')
  }
  const offersFor = (result) =>
    [['Ada', 'Bo'], ['Ada', 'Bo', 'Cy'], ['Ada'], ['Ada', 'Bob']].map((names) => offersRepeat(result, names))
  const reopening = { election: { ...election, reopen: true }, answers: ['Bo', 'Ada', 'Reopen nominations'] }
  for (const result of [
    resultOf(null, ballot),
    resultOf(null, { ...ballot, ...reopening }),
    resultOf(null, { bloc: ['Ada', 'Bo'] }),
    resultOf({}, { bloc: ['Ada', 'Bo'], annulled: { reason: 'A name was missing' } }),
  ])
    assert.deepEqual(offersFor(result), [true, false, false, false])
  assert.deepEqual(offersFor(resultOf(null, { ...ballot, repeats: 6 })), [true, true, true, true])
  assert.equal(offersRepeat(resultOf(null, ballot), ['Ada'], true), true, 'a ballot for an empty seat')
})

const linksOf = (state: State) => foldLinks(desk(state)).inView

test('an item is put anew with its own terms, and with those that the server has kept', () => {
  const rowers = { name: 'Rowers', members: [1, 2, 3, 4, 5] }
  const subjects = [{ id: 1, title: 'Title 1' }]
  const put = { text: 'Pay 300', purpose: 'motion', subjects, mode: 'secret', seal: 'tellers', barred: [4] }
  const stopped = resultOf(null, { ...put, census: { ...census, class: rowers } })
  const edited = motion({ state: 'now', text: 'Pay 350', draft: { question: 'Pay?', barred: [5] } })
  const nextTerms = { 1: { secrecy: { mode: 'secret', seal: 'tellers' }, barred: [5, 4], class: rowers } }
  const state = stateOf([edited], { result: stopped, nextTerms, offices: [{ role: 'teller', user: ada.id }] })
  const [anew, ...others] = linksOf(state)
  assert.deepEqual([anew.says, others], ['do.putAnew', []])
  for (const poll of [desk(state, 0, anew.set), desk(state, 2)].map(({ give }) => pollIn(give))) {
    const { question, text, repeats, mode, barred, class: only } = { ...poll }
    assert.deepEqual(
      [question, text, repeats, mode, poll.seal],
      ['Pay?', 'Pay 350', null, 'secret', 'tellers'],
    )
    assert.deepEqual([barred, only], [[5, 4], rowers])
  }
  const [held] = linksOf({ ...state, areTermsOutdated: true })
  assert.deepEqual([held.says, held.set], ['do.putAnew', undefined])
})

test('a cancelled vote is not declared, and its repeat waits until the server takes it', () => {
  const offers = (result: object) => {
    const { links, apart } = desk(stateOf([motion({ state: 'now' })], { result }), 1)
    return [links.some(({ says }) => says === 'do.declare'), apart !== undefined]
  }
  assert.deepEqual(offers(resultOf(null, { mode: 'secret' })), [false, false])
  assert.deepEqual(offers(resultOf(null, { manner: 'assent' })), [true, true])
  const main = (isJustEnded: boolean) => {
    const state = stateOf([motion({ state: 'now' })], { result: resultOf(null), isJustEnded })
    return desk(state, 0, linksOf(state)[0].set).main.says
  }
  assert.deepEqual([main(true), main(false)], ['wait.repeat', 'do.start'])
})

test('both ways to vote once more are in view, but an item is put anew only while no vote on it stands', () => {
  const ways = (now: Item, result: object) => linksOf(stateOf([now], { result })).map(({ says }) => says)
  const annulled = { annulled: { reason: 'Slip' } }
  assert.deepEqual(ways(motion({ state: 'now' }), resultOf(null)), ['do.repeat', 'do.putAnew'])
  assert.deepEqual(ways(motion({ state: 'now' }), resultOf({}, annulled)), ['do.repeat', 'do.putAnew'])
  assert.deepEqual(ways(motion({ ...carried, state: 'now' }), resultOf(null)), ['do.repeat'])
  assert.deepEqual(ways(motion({ state: 'now' }), resultOf(null, { purpose: 'side' })), ['do.repeat'])
  const ballot = {
    kind: 'election',
    election: { method: 'limited', seats: 1 },
    answers: ['Ada'],
    roles: null,
  }
  const election = item(1, {
    state: 'now',
    kind: 'election',
    closed: true,
    candidates: standing('Ada', 'Bo'),
  })
  const nextTerms = { 1: { secrecy: { mode: 'secret' } } }
  const state = stateOf([election], { result: resultOf(null, { ...ballot, mode: 'secret' }), nextTerms })
  const [anew] = linksOf(state)
  const { answers, mode, repeats } = pollIn(desk(state, 0, anew.set).give)
  assert.deepEqual([anew.says, answers, mode, repeats], ['do.putAnew', ['Ada', 'Bo'], 'secret', null])
})

test('the warning on two secret results holds for an item that is put anew', () => {
  const terms = { ...blankTerms(), item: 1, purpose: 'motion' }
  const after = (outcome, more) => stateOf([motion({ state: 'now' })], { result: resultOf(outcome, more) })
  const annulled = { mode: 'secret', annulled: { reason: 'Slip' }, tally: [3, 2, 0] }
  assert.deepEqual(
    [
      isSecretAgain(after({}, annulled), terms),
      isSecretAgain(after({}, annulled), { ...terms, purpose: 'side' }),
      isSecretAgain(after(null, { mode: 'secret', tally: null }), terms),
    ],
    [true, false, false],
  )
})

test('a cancelled run-off can be held again from its item', () => {
  const runOff = {
    kind: 'election',
    election: { method: 'single', seats: 1 },
    answers: ['Bo', 'Ada'],
    roles: null,
  }
  const now = item(1, {
    state: 'now',
    kind: 'election',
    voted: true,
    candidates: standing('Ada', 'Bo', 'Cy'),
  })
  const state = stateOf([now], { result: resultOf(null, { ...runOff, repeats: 6 }) })
  const again = desk(state, 1).main
  assert.deepEqual([again.says, pollIn(desk(state, 0, again.set).give).answers], ['do.repeat', ['Bo', 'Ada']])
})

test('names keep the order of their nomination unless they stand on a ballot', () => {
  const draft = { question: '', kind: 'election', election: { method: 'limited', seats: 2 }, mode: 'named' }
  const candidates = standing('Ada Young', 'Cy Ash')
  const state = stateOf([item(1, { state: 'now', kind: 'election', closed: true, candidates, draft })])
  const review = desk(state, 1)
  const declaring = review.links.find(({ declares }) => declares)
  assert.deepEqual(
    [pollIn(desk(state).apart.give), pollIn(review.apart.give), declaring.declares].map(
      ({ answers }) => answers,
    ),
    Array.from({ length: 3 }, () => ['Ada Young', 'Cy Ash']),
  )
  assert.deepEqual(reviewed(state, { ...review.phase.review, together: 'bloc' }).terms.bloc, [
    'Ada Young',
    'Cy Ash',
  ])
  assert.deepEqual(pollIn(review.give).answers, ['Cy Ash', 'Ada Young'])
})

test('the desk asks whether a motion without a text is put after its further decisions, and going on deals with it', () => {
  const under = (more: object) =>
    item(2, { kind: 'motion', parent: 1, relation: 'independent', ...carried, ...more })
  const heading = motion({ state: 'now', text: '' })
  const { main, beside, apart } = desk(stateOf([heading, under({})]))
  assert.deepEqual([main.says, beside.says, apart], ['do.put', 'do.skip', undefined])
  assert.deepEqual(leftOpen([{ ...heading, state: 'done' }, under({})]), [])
  const rejected = { outcome: { verdict: 'rejected', names: [] } }
  for (const agenda of [
    [{ ...heading, text: 'We change the rules.' }, under({})],
    [heading, under({ relation: 'rival', ...rejected })],
    [heading, under({ relation: 'clause' })],
    [heading, under({ kind: 'amendment', ...rejected })],
    [heading, under({ voted: false, outcome: undefined })],
  ]) {
    assert.equal(desk(stateOf(agenda)).beside?.says, undefined)
    assert.equal(leftOpen(agenda)[0].id, 1)
  }
})

test('when a meeting is typed up, the desk proposes a vote without devices', () => {
  const typed = (draft: object | null) => {
    const state = stateOf([motion({ state: 'now', draft })])
    return pollIn(desk({ ...state, details: { ...state.details, typedUpBy: 'Ada' } }, 1).give)
  }
  assert.deepEqual([typed(null).manner, typed({ question: '', mode: 'secret' }).manner], ['hands', 'paper'])
})

test('a repeat with a correction follows an edit of its motion too', () => {
  const put = { text: 'Pay 300\nAdd VAT', correction: 'Add VAT', purpose: 'motion' }
  const withText = (text) => stateOf([motion({ state: 'now', text })], { result: resultOf(null, put) })
  const { set } = desk(withText('Pay 300')).links.find(({ says }) => says === 'do.repeat')
  assert.equal(pollIn(desk(withText('Pay 350'), 0, set).give).text, 'Pay 350\nAdd VAT')
})

test('a repeat that is being reviewed follows an edit of its motion', () => {
  const withText = (text) =>
    stateOf([motion({ state: 'now', text })], {
      result: resultOf(null, { text: 'Pay 300', purpose: 'motion' }),
    })
  const { set } = desk(withText('Pay 300')).links.find(({ says }) => says === 'do.repeat')
  for (const text of ['Pay 300', 'Pay 350'])
    assert.equal(pollIn(desk(withText(text), 0, set).give).text, text)
})

test('another question under a proposal from the floor does not take its words', () => {
  const itemAsked = (mover) => {
    const state = stateOf([item(1, { state: 'now', voted: true, kind: 'other', text: 'We dig.', mover })])
    return desk(state).links.find(({ says }) => says === 'do.question').set.review.terms.item
  }
  assert.deepEqual(['', 'Bo'].map(itemAsked), [1, null])
})

test('the question that its item gave is not rescued as typed', () => {
  const { review } = desk(stateOf([motion({ state: 'now' })])).main.set
  const typedWith = (terms) =>
    typedAtDesk({ review: { ...review, terms: { ...review.terms, ...terms } } }).filter(Boolean)
  assert.deepEqual([{}, { question: 'Shall we?' }].map(typedWith), [[], ['Shall we?']])
})

test('the chair is warned before a secret vote with a published result is put again', () => {
  const warns = (result: object, terms: object = {}) =>
    isSecretAgain(stateOf([], { result: resultOf({}, result) }), {
      repeats: 7,
      answers: ['Yes', 'No'],
      ...terms,
    } as Draft)
  const secret = { mode: 'secret' }
  assert.deepEqual([warns(secret), warns({ manner: 'paper' })], [true, true])
  assert.deepEqual(
    [
      warns({}),
      warns({ ...secret, tally: null }),
      warns(secret, { repeats: null }),
      warns({ ...secret, tally: [3, 3, 1] }),
    ],
    [false, false, false, false],
  )
})

test('the main button walks through sub-items, and from the last clause back to the whole', () => {
  const nextOf = (...agenda: Item[]) => {
    const state = stateOf(agenda)
    return actionsOf(state, phaseOf(state, { at: '' })).main.give?.[0]?.['item']
  }
  const clause = (id: number, more: Partial<Item> = {}): Item => motion({ id, parent: 1, ...more })
  const decided = { ...carried, state: 'now' } as const
  assert.equal(nextOf(motion({ state: 'now' }), clause(2), item(9)), 2)
  assert.equal(nextOf(motion(), clause(2, decided), clause(3), item(9)), 3)
  assert.equal(nextOf(motion(), clause(2, decided), item(9)), 1)
  assert.equal(nextOf(motion({ separately: true }), clause(2, decided), item(9)), 9)
  const amended = motion({ state: 'now', original: 'We pay 9.', text: 'We pay 5.' })
  assert.equal(nextOf(amended, clause(2, { text: 'We pay 9.' }), clause(3)), 3)
  const rival = (id: number) => clause(id, { relation: 'rival' })
  assert.equal(nextOf(item(1), { ...rival(2), ...decided }, rival(3), item(9)), 9)
  assert.equal(nextOf(motion(), item(2, { parent: 1, state: 'now' }), item(9)), 1)
  assert.equal(nextOf(item(1, decided), clause(2, { voted: true }), clause(3)), 3)
  assert.equal(nextOf(item(1), clause(2, decided)), undefined)
  assert.deepEqual(leftOpen([motion(), clause(2, decided), clause(3)]), [motion()])
})

test('the desk asks for the hall’s totals while somebody has no phone, unless a roll call was chosen', () => {
  const put = (onPaper: number, terms = {}) =>
    reviewed(
      stateOf([], { hall: { hall: { checkedIn: 3, onPaper } } }),
      reviewOf({ ...blankTerms(), ...terms }),
    ).terms.hallTotals
  assert.deepEqual([put(0), put(1), put(1, { hallTotals: false })], [undefined, true, false])
})

test('the desk says before the start that too few have a device for a secret ballot', () => {
  const warns = (onPaper: number, mode = 'secret') =>
    reviewed(
      stateOf([], { hall: { hall: { checkedIn: onPaper, onPaper } } }),
      reviewOf({ ...blankTerms(), mode }),
    ).lacksDevices
  assert.deepEqual([warns(1), warns(2), warns(2, 'named')], [false, true, false])
})

test('each question names the purpose of its button, but an election and a plain poll name none', () => {
  const purposeAt = (agenda: Item[], says?: string, terms = {}) => {
    const state = stateOf(agenda)
    const { main, beside, links } = desk(state)
    const { review } = (says ? [beside, ...links].find((one) => one?.says === says) : main).set
    const edited = { ...review, terms: { ...review.terms, question: 'Shall we?', ...terms } }
    return pollIn(desk(state, 0, { review: edited }).give.slice(-1)).purpose
  }
  const now = { state: 'now' } as const
  const below = [2, 3].map((id) => item(id, { kind: 'motion', parent: 1 }))
  assert.equal(purposeAt([motion(now)]), 'motion')
  assert.equal(purposeAt([motion(), motion({ id: 2, parent: 1, ...now })]), 'clause')
  assert.equal(purposeAt([motion(), amendment(2, 'Pay 110 in May', now)]), 'amendment')
  assert.equal(purposeAt([motion(now)], 'do.question'), 'side')
  assert.equal(purposeAt([item(1, { kind: 'report', voted: true, ...now })], 'do.question'), 'side')
  assert.equal(purposeAt([motion(now), ...below], 'do.together'), 'clause')
  assert.equal(purposeAt([item(1, now), ...below], 'do.chooseAmong'), 'choice')
  assert.equal(purposeAt([motion(now)], 'do.question', { kind: 'plain' }), undefined)
  assert.equal(
    purposeAt([motion(now)], 'do.question', { kind: 'election', election: { method: 'single', seats: 1 } }),
    undefined,
  )
})

test('a choice of rivals without a majority goes on to its leader, unless that is "None" or there are two', () => {
  const rival = (id: number) => motion({ id, parent: 1, relation: 'rival', voted: true })
  const after = (tally: number[], presses = 0) => {
    const terms = { kind: 'choice', purpose: 'choice', items: [2, 3], roles: null }
    const words = { answers: ['Sell', 'Mend', 'None'], wordings: ['Sell it.', 'Mend it.', ''] }
    const result = resultOf({ carried: false, winner: null, tally }, { ...terms, ...words })
    return desk(stateOf([item(1, { state: 'now' }), rival(2), rival(3), item(4)], { result }), presses)
  }
  const { item: put, purpose, kind } = pollIn(after([3, 4, 3], 1).give)
  assert.deepEqual([put, purpose, kind], [3, 'motion', 'motion'])
  assert.deepEqual([after([3, 3, 4]).main.says, after([4, 4, 3]).main.says], ['do.next', 'do.runOff'])
})

test('a choice with an answer for abstaining cannot start', () => {
  const review = reviewOf({
    ...blankTerms(),
    question: 'Where?',
    kind: 'choice',
    answers: ['Hall', 'Enthaltung'],
  })
  assert.deepEqual(reviewed(stateOf([]), review).fault, { type: 'abstain' })
})

test('an amendment of a motion starts from its amended clause', () => {
  const clause = motion({ id: 2, parent: 1, original: 'Pay 120', text: 'Pay 90', ...carried })
  const { links } = desk(stateOf([motion({ state: 'now' }), clause]))
  assert.equal(links.find(({ says }) => says === 'do.amend').set.amending.text, 'Pay 90 in May')
})

test('an item with notes was dealt with, unless it awaits a vote', () => {
  const noted = [item(1, { notes: 'On 3 May.' }), item(2, { kind: 'motion', notes: 'Debated.' })]
  assert.deepEqual(leftOpen(noted), [noted[1]])
})

test('a motion without a text is put after its counter-motion has failed, unless it was stored as a heading', () => {
  const rejected = { voted: true, outcome: { verdict: 'rejected', names: [] } }
  const rival = motion({ id: 2, parent: 1, relation: 'rival', state: 'now', ...rejected })
  const nextOf = (more) => desk(stateOf([motion({ text: '', ...more }), rival, item(9)])).give[0].item
  assert.deepEqual([nextOf({}), nextOf({ wasHeading: true })], [1, 9])
})

test('a choice makes rivals only under a heading', () => {
  const firms = [2, 3].map((id) => motion({ id, parent: 1, relation: 'independent' }))
  const offersChoice = (parent) =>
    desk(stateOf([{ ...parent, state: 'now' }, ...firms])).links.some(({ says }) => says === 'do.chooseAmong')
  assert.deepEqual([item(1), motion(), motion({ text: '' })].map(offersChoice), [true, false, false])
})

test('the parts of a division have the motion’s majority whatever they say, and none is sent twice', () => {
  const dividing = ['Change of the statutes', 'Pay 120', '']
  const sent = (...agenda) => desk(stateOf(agenda), 0, { dividing }).give.slice(1)
  const parts = sent(motion({ state: 'now' }))
  assert.deepEqual(
    parts.map(({ draft }) => [draft.majority, draft.inherits]),
    [
      [undefined, true],
      [undefined, true],
    ],
  )
  assert.deepEqual(sent(motion({ state: 'now', separately: true }), item(2, parts[1])), [parts[0]])
})

test('a review follows another officer’s edit of its motion, and keeps what the chair has chosen or typed', () => {
  const [moved, amended, edited] = [60, 50, 55].map((sum) => `The fee is ${sum}.`)
  const worded = (words) => stateOf([motion({ state: 'now', title: moved, text: '', ...words })])
  for (const [before, after] of [
    [{}, { title: edited }],
    [
      { original: '', text: amended },
      { original: '', text: edited },
    ],
  ]) {
    const { review } = desk(worded(before)).main.set
    const put = (terms) =>
      pollIn(desk(worded(after), 0, { review: { ...review, terms: { ...review.terms, ...terms } } }).give)
    const { question, mode } = put({ mode: 'hidden' })
    assert.deepEqual([question, mode], [edited, 'hidden'])
    assert.equal(put({ question: 'Shall we?' }).question, 'Shall we?')
  }
})
