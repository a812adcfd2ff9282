import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { presets } from '../../../assembly/presets.ts'
import { readInvitation } from './invitation.ts'
import { guess, kindOf, majorityOn, seatsIn } from '../../../voting/item-kinds.ts'

/** The kind and the special majority, with a question mark if it is unsure. */
function guessed(item: { title: string; text?: string }, { majorities } = presets.fr): string {
  const { kind, matter, isUnsure } = guess(item)
  return `${majorityOn(matter, majorities) ?? kind}${isUnsure ? '?' : ''}`
}

test('an item’s kind is guessed from whole words of its title', () => {
  const titles = {
    motion: [
      'Approval of the report',
      'To adopt the accounts',
      'Entlastung des Vorstands',
      'Satzungsänderung',
      'Fråga om ansvarsfrihet',
    ],
    election: [
      'Election of the board',
      'Neuwahlen',
      'Élection du bureau',
      'Val av styrelse',
      'Elección de la junta',
    ],
    report: [
      'Report of the board',
      'Kassenbericht',
      'Results of the elections',
      'Ergebnis der Wahlen',
      'Résultats des élections',
      'Verksamhetsberättelse',
    ],
    other: ['Selection of a venue', 'Feststellung der Beschlussfähigkeit', 'Wahlordnung', 'Promotion'],
  }
  for (const [kind, some] of Object.entries(titles))
    for (const title of some) assert.equal(kindOf(title), kind, title)
})

test('changes of the statutes get their majority, and an election is told from a report on it', () => {
  const read = readInvitation(readFileSync('test/files/ordinary/11-majorities.txt', 'utf8'))
  assert.ok('items' in read)
  assert.deepEqual(
    read.items.map((item) => guessed(item)),
    ['statutes', 'statutes', 'statutes', 'election', 'report'],
  )
  assert.deepEqual(
    read.items.slice(0, 3).map(({ title }) => kindOf(title)),
    ['motion', 'motion', 'motion'],
  )
})

test('whatever may touch the statutes is recognised or marked, wherever its words stand', () => {
  for (const [expected, titles] of Object.entries({
    statutes: [
      ...[
        'Beschlussfassung über die Neufassung der Vereinssatzung',
        'Satzungsänderung zur Wahl des Vorstands',
      ],
      ...['Andra läsningen av ändring i § 7 i stadgarna', 'Reforma del artículo 12 de los Estatutos'],
      ...[
        'Wijziging van de statuten',
        'Modifications statutaires',
        'Proposed bylaw amendments',
        'Vedtægtsændringer',
      ],
      ...['Auflösung des Vereins', 'That the Society be wound up', 'Dissolution'],
    ],
    'statutes?': [
      'Statuten',
      'Uchwalenie statutu',
      'Änderung von § 5',
      'Amendment to Rule 12',
      'Special resolution',
    ],
    'other?': ['Auflösung der Rücklage', 'Sääntöjen 5 §'],
    'report?': ['Bericht zur Satzungsänderung'],
    'motion?': ['Änderung der Beiträge gemäß § 5 der Satzung'],
    election: [
      ...[
        'Nombramiento de cargos',
        'Renouvellement du conseil',
        'Appointment of auditors',
        'Ergänzungswahlen',
      ],
      ...['Wahl des Vorstands gemäß § 9 der Satzung', 'Fyllnadsval', 'Election of a reporter'],
    ],
    report: ['Election committee report', 'Rapport sur les élections'],
    other: [
      'Renouvellement du bail',
      'Constitution du bureau',
      'Feststellung der satzungsgemäßen Einladung',
      'Auswahl',
    ],
  }))
    for (const title of titles) assert.equal(guessed({ title }), expected, title)
  assert.equal(guessed({ title: 'Anträge', text: 'a) Beiträge\nb) Änderung der Satzung' }), 'other?')
  const german = ['Vereinsauflösung', 'Änderung des Vereinszwecks'].map((title) =>
    guessed({ title }, presets.de),
  )
  assert.deepEqual(german, ['dissolution', 'purpose'])
})

test('a title says how many are elected, and neither a term of office nor an ordinal does', () => {
  const titles = {
    'Wahlen: Zwei Kassenprüfer': 2,
    'Wahl zweier Kassenprüferinnen für drei Jahre': 2,
    'Wahl von 3 Beisitzern': 3,
    'Election of four ordinary members': 4,
    'Élection de deux vérificateurs aux comptes': 2,
    'Val av två revisorer': 2,
    'Elección de tres vocales': 3,
    'Wahlen: Zweite(r) Vorsitzende(r)': 1,
    'Wahl des 2. Vorsitzenden': 1,
    'Election for two years: treasurer': 1,
    'Wahl nach § 9 Vorstand': 1,
    '7 Wahl Vorstand': 1,
    'Election of the 2027 board': 1,
  }
  assert.deepEqual(Object.fromEntries(Object.keys(titles).map((title) => [title, seatsIn(title)])), titles)
})
