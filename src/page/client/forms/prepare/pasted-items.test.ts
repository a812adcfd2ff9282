import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { Random, seed } from '../../../../../test/support/random.ts'
import { randomAgenda } from '../../../../../test/support/random-agenda.ts'
import { readInvitation } from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { correctedAgenda, sentFields } from './pasted-items.ts'
import { readPasted } from './pasted-inner.ts'
import { memberFinder } from './pasted-names.ts'
import { keyedLines, pastedOutline } from './pasted-starts.ts'

const file = (name: string) => readFileSync(`test/files/motions/${name}.txt`, 'utf8')
const names = ['Ada Berg', 'Bo Lind', 'Jürgen von Roth', 'Cy Dahl', 'Cy Dahl']
const find = memberFinder(names.map((name, at) => ({ id: at + 1, name })))
function read(pasted: string, corrections = {}) {
  const { text, read: invitation } = readPasted(pasted)
  return correctedAgenda(keyedLines(pastedOutline(text, invitation), corrections), corrections, find)
}
const around = (lines: string) => `1. Welcome\n2. ${lines}\n3. AOB`
const between = (text: string, corrections = {}) => read(text, corrections).items.slice(1, -1)
const wordsOf = (text: string, corrections = {}) =>
  between(text, corrections).map(({ kind, title, text, background }) => [kind, title, text, background])
const wordingsOf = (text: string) => between(text).map(({ kind, text }) => kind === 'motion' && text)

/** Each line's tick, and a question mark if adding asks first. */
const ticksOf = ({ motionLines, isUnsettled }) =>
  motionLines.map(({ isTicked }) => (isTicked ? 'x' : '-')).join('') + (isUnsettled ? '?' : '')
const firstMotion = (text: string, corrections = {}) =>
  read(text, corrections).items.find(({ kind }) => kind === 'motion')

function ticked(text: string, ticks: string) {
  const { key, motionLines } = firstMotion(text)
  return firstMotion(text, {
    [key]: { ticks: Object.fromEntries(motionLines.map((line, at) => [line.key, ticks[at] === 'x'])) },
  })
}

test('a labelled wording’s own line and its list are ticked, and nothing beside an unlabelled line', () => {
  const expected = {
    'short-title': '--?',
    entlastung: '--?',
    that: '--?',
    amounts: '---?',
    conditions: 'xxx',
    advice: '---?',
    bakgrund: '----?',
    'end-of-letter': '----?',
    'proposal-last': '---?',
    'two-reasons': '-----?',
    yttrande: '---?',
    'inner-numbers': 'xxx',
  }
  for (const [name, ticks] of Object.entries(expected))
    assert.equal(ticksOf(firstMotion(file(name))), ticks, name)
  assert.equal(ticksOf(read(file('caption')).items[1]), '--?')
  for (const [lines, ticks] of [
    ['Motion: That we mow.\nReason: Moss.', '-x-'],
    ['Motion: That we mow.\n- The board is against', '---?'],
    ['Antrag:\na) Wir mähen.\nb) Wir säen.\nBegründung:\nMoos.', '-xx-'],
    ['Yrkande\natt vi klipper.\natt vi sår.\nStyrelsen avstyrker.', '----?'],
    ['Résolution : L’assemblée décide :\n- de tondre\n- de semer\nLe bureau est contre.', '-----?'],
    ['Propuesta: Que se corte el césped.\nMotivos: El musgo.\nQue se siembre.', '----?'],
    ['Motion: That the fees be:\nAdults £40\nJuniors £10', '----?'],
    ['Motion: That rule 3 read:\na) juniors vote\ni) from 14\nb) guests do not', '-----?'],
  ])
    assert.equal(ticksOf(firstMotion(around(`Green\n${lines}`))), ticks, lines)
})

test('wrapped lines count as one, and a doubtful wrap is asked about', () => {
  for (const [lines, ticks] of [
    ['Motion: That the fee be raised to\n£45 from April, and that it\nstay so.', '-x'],
    ['Antrag: Der Beitrag steigt vom kommenden Jahr an für alle Mitglieder auf\n50 Euro.', '-x'],
    ['Antrag: Der Beitrag steigt vom kommenden Jahr an für alle erwachsenen\nMitglieder.', '-x?'],
    [
      'Motion: That the annual subscription be raised from £60 to £70 in April\nThe board is against.',
      '---?',
    ],
  ])
    assert.equal(ticksOf(firstMotion(around(`Fees\n${lines}`))), ticks, lines)
})

test('neither movers nor a remark run on in a motion’s own line', () => {
  const wording = 'That the annual subscription be raised from £60 to £70 in April'
  assert.equal(ticksOf(firstMotion(around(`Motion: ${wording}\nThe board is against.`))), '--?')
  for (const movers of [
    '. Proposed by Ada Berg, seconded by Bo Lind.',
    '. (Moved: Ada Berg, Seconded: Bo Lind)',
  ]) {
    const { title, people } = sentFields(firstMotion(around(wording + movers)))
    assert.deepEqual([title, people], [`${wording}.`, { mover: 1, seconder: 2 }])
  }
})

test('the ticked lines are the wording, the others background, and a new line is asked about again', () => {
  const { title, text, background, isUnsettled } = ticked(file('two-reasons'), '-x-x-')
  assert.deepEqual(
    [title, text, background, isUnsettled],
    [
      'Satzungsänderung',
      'a) Der Vorstand hat fünf Mitglieder.\nb) Die Amtszeit beträgt zwei Jahre.',
      'Die Arbeit ist gewachsen.\nEin Jahr ist zu kurz.',
      false,
    ],
  )
  assert.equal(
    ticked(file('amounts'), 'xxx').text,
    'Motion to set the fees:\n12.50 for juniors\n30.00 for adults',
  )
  assert.equal(ticksOf(ticked(file('advice'), '---')), '---?')
  const answer = { '1 Motion to mow': { ticks: { '0 Motion to mow': true, '1 In May.': false } } }
  assert.equal(ticksOf(firstMotion(around('Motion to mow\nIn May.'), answer)), 'x-')
  assert.equal(ticksOf(firstMotion(around('Motion to mow\nIn May.\nTwice.'), answer)), 'x--?')
})

test('“vote on” and its like are motions, and so are the items under “Motions”', () => {
  const kinds = (text: string) => between(text).map(({ kind }) => kind)
  assert.deepEqual(kinds(file('votes')), Array(6).fill('motion'))
  for (const title of [
    'Abstimmung über den Haushalt',
    'Votación del presupuesto',
    'Vote on the annual report',
  ])
    assert.deepEqual(kinds(around(title)), ['motion'], title)
  for (const title of ['Vote of thanks', 'Motions', 'Anträge', 'Inkomna förslag', 'Voting rights'])
    assert.deepEqual(kinds(around(title)), ['other'], title)
  for (const name of ['under-motions', 'special-resolutions'])
    assert.deepEqual(kinds(file(name)), ['other', 'motion', 'motion'])
})

test('numbered motions without a wording are asked about', () => {
  for (const text of [
    file('topics'),
    around('Toit\nPremière résolution : devis\nDeuxième résolution : emprunt'),
  ]) {
    const [{ key, asksOf }] = between(text)
    assert.equal(asksOf, 'motion')
    assert.deepEqual(
      between(text, { [key]: { isSeveral: true } }).map(({ kind }) => kind),
      ['other', 'motion', 'motion'],
    )
  }
})

test('members’ names at an election become its candidates, and leave its words', () => {
  for (const [title, listed] of [
    ['Election of the treasurer', ': Ada Berg, Jürgen von Roth'],
    ['Wahl des Kassenwarts', ' (Kandidaten: Frau Ada Berg und Juergen von Roth)'],
    ['Élection du trésorier', '\nCandidats : BERG Ada et M. Jürgen von Roth.'],
    ['Val av kassör', '\n- Ada Berg\n- Jürgen von Roth'],
    ['Elección del tesorero', '\na) Ada Berg\nb) Jürgen von Roth'],
    ['Treasurer', '\nCandidates:\nAda Berg\nJürgen von Roth'],
  ]) {
    const text = around(title + listed)
    const [{ key, takesNames }] = between(text)
    assert.equal(takesNames, /[CK]andidat/.test(listed), listed)
    assert.deepEqual(between(text, { [key]: { takesNames: true } }).map(sentFields), [
      { title, text: '', kind: 'election', level: 1, people: { candidates: [1, 3] } },
    ])
  }
})

test('names stay whole if one fits nobody or two, and wait for a tick if they need not be candidates', () => {
  const sent = (listed: string, choice = {}) => {
    const text = around(`Election of the chair${listed}`)
    const { title, text: below, people } = sentFields(between(text, { [between(text)[0].key]: choice })[0])
    return people?.candidates ?? `${title}\n${below}`.trim().replace('Election of the chair', '')
  }
  for (const listed of [': Ada Berg, Zoe Nye', ': Ada Berg, Cy Dahl'])
    assert.equal(sent(listed, { takesNames: true }), listed)
  for (const listed of [' (Ada Berg)', ': A. Berg', ', retiring: Ada Berg', '\nRetiring:\nAda Berg'])
    assert.deepEqual([sent(listed), sent(listed, { takesNames: true })], [listed, [1]])
  assert.equal(sent('\nCandidate: Ada Berg', { takesNames: false }), '\nCandidate: Ada Berg')
})

test('a remark in brackets hides no member, leaves the tick to a person, and stays in the words', () => {
  for (const words of [
    'Election of the chair: Ada Berg (re-election, two years)',
    'Election of the chair\nCandidates: Ada Berg (stands down)\nProposed by Bo Lind',
  ]) {
    const [{ key, takesNames }] = between(around(words))
    const { title, text, people } = sentFields(between(around(words), { [key]: { takesNames: true } })[0])
    assert.deepEqual([takesNames, `${title}\n${text}`.trim(), people], [false, words, { candidates: [1] }])
  }
})

test('labels give the wording and the background, in each language', () => {
  for (const [motion, wording, reason] of [
    ['Motion:', 'That fees rise', 'Reason:'],
    ['Antrag:', 'Der Beitrag steigt.', 'Begründung:'],
    ['Résolution\u00a0:', 'La cotisation augmente.', 'Exposé des motifs :'],
    ['Propuesta:', 'Que suba la cuota', 'Motivos:'],
    ['Förslag till beslut:', 'Att avgiften höjs', 'Motivering:'],
  ])
    for (const gap of [' ', '\n'])
      assert.deepEqual(
        wordsOf(around(`Fees\n${reason} It is time.\n${motion}${gap}${wording}\n${reason}${gap}Costs.`)),
        [['motion', 'Fees', wording, 'It is time.\nCosts.']],
      )
  const long = 'Subscriptions for the season that begins in April of the coming year'
  assert.deepEqual(wordsOf(around(`${long}\nMotion: That they rise.`)), [
    ['motion', long, 'That they rise.', ''],
  ])
  assert.deepEqual(wordsOf(around('Motion 4: That fees rise. Reason: Costs.')), [
    ['motion', 'Motion 4', 'That fees rise.', 'Costs.'],
  ])
})

test('a line that begins with “That” is a motion', () => {
  assert.equal(between(around('Bar hours\nThat the bar shuts at ten.'))[0].kind, 'motion')
  const motions = ['That hens are allowed.', 'That the report be printed.']
  assert.deepEqual(wordingsOf(around(`From members\n2.1 ${motions[0]}\n2.2 ${motions[1]}`)), [
    false,
    ...motions,
  ])
})

test('earlier minutes are a report, so that agreeing approves them', () => {
  assert.equal(between(around('Minutes of the 2026 AGM'))[0].kind, 'report')
  assert.equal(between(around('Minutes secretary'))[0].kind, 'other')
})

test('Swedish clauses with a small “att” join only a title that is unfinished', () => {
  const clauses = 'att köpa en grill.\natt sälja den gamla.'
  const words = `Motion om ny grill\n${clauses}`
  assert.equal(ticked(around(words), 'xxx').text, words)
  const [{ title, text }] = between(around(`Ny grill\n${clauses}`))
  assert.deepEqual([title, text], ['Ny grill', clauses])
  assert.equal(between(around('Motion om\natt köpa en grill'))[0].title, 'Motion om att köpa en grill')
})

test('mover and seconder go to their fields if both are members, and a wording after “Moved:” is no name', () => {
  const sent = (movers: string) => {
    const { text, background, people } = sentFields(
      firstMotion(around(`Fees\nMotion: That fees rise.\n${movers}\nReason: Costs.`)),
    )
    return [text, background, people]
  }
  for (const movers of [
    'Moved: Ada Berg\nSeconded: Bo Lind',
    'Proposed by Ada Berg, seconded by Bo Lind.',
    '(Antragstellerin: Ada Berg, unterstützt von Bo Lind)',
    'Proposée par Ada Berg et appuyée par Bo Lind',
  ])
    assert.deepEqual(sent(movers), ['That fees rise.', 'Costs.', { mover: 1, seconder: 2 }])
  for (const movers of [
    'Proposed by the committee and seconded by Bo Lind (plot 4)',
    'Moved: Cy Dahl Seconded: Bo Lind',
  ])
    assert.deepEqual(sent(movers), ['That fees rise.', `${movers}\nCosts.`, undefined])
  for (const lines of [
    'Moved: That fees rise.',
    'Proposed: Fees are frozen',
    'Moved by Ada that fees rise.',
    'Moved by Ada Berg. Fees rise.',
  ])
    assert.equal(ticked(around(`Motion on fees\n${lines}`), '-x').text, lines)
})

test('the last item has its unindented lines, and the letter’s end is left out', () => {
  for (const [below, wording] of [
    ['The fee is £40.', 'The fee is £40.'],
    ['\nMotion: That the fee be £40.\n\nReason: Costs.', 'That the fee be £40.'],
    ['Motion\nThat the fee be £40.', 'That the fee be £40.'],
    ['\nTea is served afterwards.', 'Motion on fees'],
  ])
    assert.equal(
      ticked(`Agenda\n1. Apologies\n2. Motion on fees\n${below}\nKind regards\nNora`, '-x-x').text,
      wording,
    )
})

test('a label before a name or a pointer ticks nothing', () => {
  for (const line of [
    'Motion: Ada Berg',
    'Antrag: Karl von Roth',
    'Motion: See the paper.',
    'Motion: to follow',
  ])
    assert.equal(ticksOf(firstMotion(around(`Raise the fee\n${line}`))), '--?')
})

test('each label begins a motion, and none of them is a clause', () => {
  assert.deepEqual(
    wordsOf(around('Green\nIt is wet.\nMotion: That we drain it.\nReason: Mud.\nMotion: That we sow it.')),
    [
      ['other', 'Green', '', 'It is wet.'],
      ['motion', 'That we drain it.', 'That we drain it.', 'Mud.'],
      ['motion', 'That we sow it.', 'That we sow it.', ''],
    ],
  )
  const [first, further] = between(
    around('Motion: That we change the constitution.\nMotion: That we print it.'),
  )
  assert.equal(first.kind, 'motion')
  assert.deepEqual(sentFields(further), {
    title: 'That we print it.',
    text: '',
    kind: 'motion',
    level: 2,
    relation: 'independent',
  })
})

test('lettered lines are one motion until somebody says that they are several', () => {
  const text = around('Changes to the constitution\na) Juniors vote\nb) Guests speak')
  const [{ key, asksOf }, ...others] = between(text)
  assert.deepEqual([asksOf, others], ['motion', []])
  assert.deepEqual(
    between(text, { [key]: { isSeveral: true } }).map(({ kind, text }) => [kind, text]),
    [
      ['other', ''],
      ['motion', 'Juniors vote'],
      ['motion', 'Guests speak'],
    ],
  )
  assert.equal(between(around('Motion to mow\nReasons:\na) Moss\nb) Weeds'))[0].asksOf, undefined)
})

test('a pasted item has a majority only if somebody has chosen one', () => {
  const text = around('Change of the constitution')
  const sent = (choice) => sentFields(between(text, { '1 Change of the constitution': choice })[0]).majority
  assert.deepEqual(
    read(file('club-rules')).items.filter(({ majority }) => majority),
    [],
  )
  assert.equal(sent({}), undefined)
  assert.equal(sent({ majority: 'statutes' }), 'statutes')
  assert.equal(sent({ majority: 'statutes', kind: 'report' }), undefined)
})

test('offices keep their numbers, and lines that may be offices are asked about', () => {
  const { key } = between(file('first-chair')).find(({ asksOf }) => asksOf === 'election')
  const offices = between(file('first-chair'), { [key]: { isSeveral: true } }).filter(
    ({ kind }) => kind === 'election',
  )
  assert.deepEqual(
    offices.map(({ title }) => title),
    ['1. Vorsitzender', '2. Vorsitzender', 'Kassenwart', 'Schriftführer'],
  )
})

test('an item that is left out takes its lines along, and an edit hides no later words', () => {
  const text = '1. Motion to mow\n2. Motion to sow\nMotion: That we sow in May.\n3. AOB'
  const left = read(text, { '1 Motion to sow': { place: 'out' } }).items
  assert.deepEqual(
    left.map(({ text }) => text),
    ['Motion to mow', ''],
  )
  const edit = { '1 Motion to sow': { text: { read: 'That we sow in May.', typed: 'We sow.' } } }
  assert.equal(between(text, edit)[0].text, 'We sow.')
  assert.equal(between(text.replace('May', 'June'), edit)[0].text, 'That we sow in June.')
})

test('every pasted word is in a title, a wording or a background, or is shown as left out', () => {
  const random = new Random(seed)
  const wordsIn = (text: string) => [...new Set(text.match(/w\d+w/g))].sort()
  const choices = [
    {},
    {},
    { isSeveral: true },
    { kind: 'motion' },
    { kind: 'motion', isSeveral: true },
    { kind: 'other' },
    ...[1, 2, 3, 'text', 'out'].map((place) => ({ place })),
  ]
  const texts = Array.from({ length: 800 }, () => randomAgenda(random)).filter(
    (text) => 'items' in readInvitation(text),
  )
  assert.ok(texts.length > 250, `only ${texts.length} were read`)
  for (const text of texts) {
    const chosen = Object.fromEntries(read(text).lines.map(({ key }) => [key, random.pick(choices)]))
    for (const { items, lines } of [read(text), read(text, chosen)]) {
      const context = `seed ${seed}: ${JSON.stringify([text, chosen])}`
      const sent = items.map(sentFields)
      const kept = sent.flatMap(({ title, text, background }) => [title, text, background])
      const leftOut = lines.filter(({ place }) => place === 'out').map(({ written }) => written)
      assert.deepEqual(wordsIn([...kept, ...leftOut].join(' ')), wordsIn(text), context)
      for (const [at, { title, kind, level, relation }] of sent.entries()) {
        assert.ok(title !== '' && title.length <= 200 && level <= (sent[at - 1]?.level ?? 0) + 1, context)
        if (kind === 'motion' && level > 1) assert.equal(relation, 'independent', context)
      }
    }
  }
})
