import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { decodeText } from '../../../../edge/files/text-file.ts'
import { readInvitation } from './invitation.ts'

/** The titles, each with its text in brackets; or the doubt, with its lines. */
function read(text: string): string {
  const found = readInvitation(text)
  if ('doubt' in found) return [found.doubt, ...found.lines].join(' ')
  return found.items.map(({ title, text }) => (text ? `${title} [${text}]` : title)).join(' | ')
}

const three = 'Opening | Report | Elections'
const german = 'Begrüßung | Kassenprüfung [Beitrag: 30 €] | Wahlen'

test('agendas are read as editors, word processors and mail programs save them', () => {
  for (const [name, expected] of Object.entries({
    'bom.md': 'Opening [Welcome.] | Report [See the annex.] | Elections',
    'bom-2.md': three,
    'utf16.md': german,
    'title-and-list.md': three,
    'heading-and-list.md': three,
    'first-level-last.md': `${three} [Two seats.]`,
    'no-break-space.md':
      'Opening [Welcome by the chair.] | Report of the board [See the annex.] | Election of auditors',
    'markup.md':
      'Opening | Report | Accounts | Statutes [https://www.example.org/s] | Amendment A | 1. Mai: Ausflug',
    'underlined.md': 'Opening [Welcome.] | Elections',
    'word-top.txt': 'Begrüßung | Bericht | Wahlen',
    'paragraphs.txt': 'Mötets öppnande | Val av ordförande | Ekonomi',
    'word-bullets.txt': 'Opening | Report [• Accounts] | Elections | Other business',
    'word-numbers.txt':
      'Opening | Reports [a. Board\nb) Treasurer\n2.1 Auditors] | Elections | Other business',
    'email-wrapped.txt':
      'Opening | Motion of the board to raise the yearly fee from 30 to 35 euros, beginning next year | Elections',
  })) {
    const text = decodeText(readFileSync(`test/files/saved/agenda-${name}`), { maxBytes: 1000 })
    assert.equal(read(text), expected, name)
  }
})

test('invitations are read as they come from other programs and countries', () => {
  const titlesOf = (text: string): string => read(text).replace(/ \[[^\]]*]/g, '')
  const french = 'Rapport moral | Rapport financier | Élection du bureau'
  for (const [name, expected] of Object.entries({
    'caption-unknown.md': 'Opening | Jaarrekening 2026 | Rondvraag',
    'programme.md': french,
    'two-meetings.txt': 'several 4 13',
    'letters-past-i.txt':
      "Call to Order | Roll Call | Approval of Minutes | Treasurer's Report | Committee Reports | Election of Directors | Old Business | New Business | Open Forum | Adjournment",
    'degree-slash.txt': `${french}. | Modification des statuts.`,
    'commas.txt': 'Accueil des participants | Rapport du trésorier | Budget 2027 | Élection du bureau.',
    'notice-with-notes.txt':
      'To approve the minutes of the last meeting. | To receive the accounts. | To elect the committee. | That the Articles be amended as set out in the appendix.',
  }))
    assert.equal(titlesOf(readFileSync(`test/files/ordinary/11-${name}`, 'utf8')), expected, name)
  assert.equal(
    read(readFileSync('test/files/ordinary/11-from-pdf.txt', 'utf8')),
    'Welcome and apologies | Minutes of the last meeting | Report of the committee on the boathouse, the new pontoon and the financial consequences | Election of officers | Any other business',
  )
})

test('the rules for these hold for other inputs too', () => {
  const alphabet = Array.from('abcdefghijklmnopqrstuvwxy')
  for (const [text, expected] of [
    [
      '# Årsmöte\n\n## Plats\n\nStugan.\n\n## Ärenden\n\n- Mötets öppnande\n- Val av styrelse\n\n## Fika\n\nEfteråt.',
      'Mötets öppnande | Val av styrelse',
    ],
    [
      '# Vuosikokous\n\nTervetuloa.\n\n## Esityslista\n\n- Avaus\n- Tilit\n- Vaalit\n\n## Paikka\n\nTalo.',
      'several 5 7',
    ],
    ['## TOP 1 Eins\n## TOP 2 Zwei\n## Zweite Versammlung\n## TOP 1 Drei\n## TOP 2 Vier', 'several 1 4'],
    ['## 1. Eins\n## 2. Zwei\n## Verschiedenes\n## Anfahrt\nMit dem Bus.', 'Eins | Zwei | Verschiedenes'],
    [
      alphabet.map((letter) => `${letter}) Punkt ${letter}`).join('\n'),
      alphabet.map((letter) => `Punkt ${letter}`).join(' | '),
    ],
    ['1º/ Acta\n2º/ Cuentas', 'Acta | Cuentas'],
    ['1°- Rapport\n2°- Quitus', 'Rapport | Quitus'],
    [
      'Soutuseura ry\n\n1. Kassen-\nund Prüfbericht\n2. Auﬂösung der Rück-\nlage\n\nSivu 1/2\nSoutuseura ry\n\n3. Wahl\nRunde 1 von 2\n4. Ende',
      'Kassen- und Prüfbericht | Auflösung der Rücklage | Wahl [Runde 1 von 2] | Ende',
    ],
    [
      'Hej!\n\nDagordning\nöppnande,\nbudget,\növriga frågor\n\nVälkomna',
      'öppnande | budget | övriga frågor',
    ],
    [
      'Wir laden ein:\n\n1. Bericht\n2. Wahlen\n\nDer Vorstand\n\nHinweise\n1. Ausweis\n2. Vollmacht',
      'Bericht | Wahlen',
    ],
    [
      'ORDEN DEL DÍA\n\nPrimero. Lectura y aprobación del acta de la\nasamblea anterior.\nSEGUNDO.- Cuentas.\nTercero: Ruegos.\n\nEl secretario',
      'Lectura y aprobación del acta de la asamblea anterior. | Cuentas. | Ruegos.',
    ],
  ])
    assert.equal(read(text), expected, text)
})

test('numbers and bullets of every usual form are taken off', () => {
  const forms =
    '@. |@) |(@) |@.) |@: |@ - |@/ |@° |@\t|@ |@.|TOP @ |TOP @: |Top @. |TOP@) |§ @ |§@. |@ § |Punkt @ – |Point n° @ : |Item @. |- TOP @: |**@.** |@\\. |TOP @\n|> @. |## @. '
  const marks = [
    ...forms.split('|').map((form) => [1, 2, 3].map((n) => form.replace('@', `${n}`))),
    ...['- ', '* ', '•\t', '– ', '\uf0b7\t', '- [ ] ', '1. '].map((mark) => [mark, mark, mark]),
    ['I. ', 'II. ', 'III. '],
    ['a) ', 'b) ', 'c) '],
    ['| 1 | ', '| 2 | ', '| 3 | '],
  ]
  for (const [one, two, other] of marks)
    for (const gap of ['\n', '\n\n']) {
      const list = [`${one}Opening`, `${two}Report`, `${other}Elections`].join(gap)
      assert.equal(read(list), three, list)
      if (!one?.startsWith('##'))
        assert.equal(read(`Dear all,\n\nAgenda\n${list}\n\nYours,\nAnn`), three, list)
    }
})

test('the list is found in a letter, among front matter, dates, other lists and annexes', () => {
  const letters = {
    'Eröffnung | Berichte [a. Vorstand\n• siehe https://example.org/b\nb. Kasse] | Entlastung': `Bergverein Süd
1. März 2027

Liebe Mitglieder,

bitte bringt mit:
- Ausweis
- Vollmachten

Wir schlagen diese Tagesordnung vor.

1. Eröffnung
2. Berichte
    a. Vorstand
    • siehe [https://example.org/b](https://example.org/b)
    b. Kasse
3. Entlastung
Mit freundlichen Grüßen

1. Vorsitzende
2. Vorsitzender

## Anhänge

### Satzung

1. Wahl per Brief
1. Beiträge`,
    'Mötets öppnande | Val [1. Ordförande\n2. Revisor] | Övriga frågor': `+++
title = "Kallelse"
+++
Välkommen till årsmötet!

Plats
-----
Klubbstugan.

Förslag till dagordning
-----------------------
 1. Mötets öppnande
 2. Val
    1. Ordförande
    2. Revisor
 3. Övriga frågor

Handlingar
----------
- [Verksamhetsberättelse](/v.pdf)
- [Budget](/b.pdf)`,
    'rapport moral | approbation des comptes de l’exercice clos | questions diverses.': `Chers membres,

L’ordre du jour sera le suivant :
- rapport moral ;
- approbation des comptes de
l’exercice clos ;
- questions diverses.

Cordialement`,
    'Apologies | Accounts [The treasurer will present them.\n\n1) Income\n2) Costs] | Any other business': `# Agenda

- Date: 4 May
- Place: the library

1. Apologies
2. Accounts
The treasurer will present them.

1) Income
2) Costs

3. Any other business

Notes

1. Members may name a proxy.
2. Proxies must arrive by Friday.`,
    'Fees | Trip':
      '# Invitation\n\n## When\n\nOn 4 May.\n\n## Agenda\n\n### Fees\n\n### Trip\n\n## Annex\n\nA map.',
    'Begrüßung | Kasse | Wahlen': 'Liebe Mitglieder,\n\nTagesordnung:\nBegrüßung\nKasse\nWahlen\n\nBis bald!',
  }
  for (const [expected, letter] of Object.entries(letters)) assert.equal(read(letter), expected)
})

test('invitations as secretaries write them are read rightly or refused', () => {
  // Each begins with a line that holds the expected result.
  const [, ...parts] = readFileSync('test/files/saved/invitations.txt', 'utf8').split(/^=== (.*)\n/m)
  assert.ok(parts.length > 0)
  for (let at = 0; at < parts.length; at += 2) {
    const [expected = '', text = ''] = parts.slice(at)
    assert.equal(read(text), JSON.parse(expected), text)
  }
})

test('sub-items and sections leave the numbers as the invitation has them', () => {
  for (const [text, expected] of [
    ['I. Formal\n1. One\n2. Two\nII. Money\n3. Three\n4. Four', /^One \| Two.* \| Three \| Four$/s],
    ['## Formal\n1. One\n2. Two\n## Reports\n3. Three', /^One \| Two \| Three$/],
    ['I. One\n1. A\n2. B\nII. Two\n1. C\n2. D', /^One \[1. A\n2. B] \| Two \[1. C\n2. D]$/],
    [
      'TOP 1 One\nTOP 1a Half\nTOP 2 Two\nTOP 2.1 Part\nTOP 3 Three',
      /^One \[TOP 1a Half] \| Two \[TOP 2.1 Part] \| Three$/,
    ],
    ['TOP 1 One\nTOP 2 Two\n§ 3 Aim\nTOP 3 Three', /^One \| Two \[§ 3 Aim] \| Three$/],
    ['Agenda: 1. One\n        2. Two', /^One \| Two$/],
    ['1.0 One\n1.1 Part\n2.0 Two', /^One \[1.1 Part] \| Two$/],
    ['• One\n- A\n- B\n• Two', /^One \[- A\n- B] \| Two$/],
    ['- One\n  - A\n  - B\n- Two\n  1. C\n  2. D', /^One \[- A\n- B] \| Two \[1. C\n2. D]$/],
    ['## 1. One\n### Part\nText\n## 2. Two\n## Annex\nMore', /^One \[Part\nText] \| Two$/],
    ['1. One\n2. Two\n   1. A\n   2. B\n   3. C\n3. Three', /^One \| Two \[1. A\n2. B\n3. C] \| Three$/],
    ['1. One\n2. Two\n   1. A\n   2. B\n3. Three', /^One \| Two \[1. A\n2. B] \| Three$/],
  ] as const)
    assert.match(read(text), expected)
})

test('headings with texts, and plain lines, are items', () => {
  assert.equal(
    read('# General assembly\n\nAt 8 pm.\n\n## 1. Accounts\r\n\nFirst.\n\nSecond.\n## Fees ##\n'),
    'Accounts [First.\n\nSecond.] | Fees',
  )
  assert.equal(read('# Accounts\n# Fees'), 'Accounts | Fees')
  assert.equal(read('# Accounts\n\nOf 2025.\n'), 'Accounts [Of 2025.]')
  assert.equal(
    read('## Opening\n## Elections\n1. Election of a chair\n2. Election of auditors').split(' | ').length,
    2,
  )
  assert.equal(read('1. Accounts\n\n- Fees\nOther'), 'Accounts | Fees | Other')
  for (const title of [
    'Agenda',
    '50 years of the club',
    '§ 5 of the statutes',
    'A. Berg reports',
    'Prüfer*innen',
  ])
    assert.equal(read(title), title)
  assert.equal(read('Opening\nAgenda\nFees'), 'Opening | Agenda | Fees')
})

test('nothing is taken of a text that is ambiguous, has no agenda, or is a source', () => {
  for (const [text, expected] of [
    ['Agenda\n1. One\n2. Two\n\nTagesordnung\n1. Eins\n2. Zwei', 'several 2 6'],
    ['1. One\n2. Two\n1. A\n2. B\n3. Three', 'several 1 3'],
    [
      'Ordre du jour\n\nOrdinaire\n1. Rapport\n2. Quitus\n\nExtraordinaire\n1. Statuts\n2. Élection',
      'several 4 8',
    ],
    ['1. One\n2. Two\n\n## Fees\n\n## Trip', 'several 1 4'],
    ['Dear all,\n\nplease bring:\n- cake\n- chairs', 'none'],
    ['Dear all,\n\nwe meet on Friday.\n\nYours\nAnn', 'none'],
    ['', 'none'],
    ['Agenda\n1. One\n2. Two\n\nText.\n\n4. Four\n5. Five', 'several 2 7'],
    ['Agenda\n- One\n\nText.\n\n- Two', 'none'],
    ['<!DOCTYPE html>\n<ol><li>One</li></ol>', 'source'],
    ['Content-Transfer-Encoding: quoted-printable\n\n1. Er=C3=B6ffnung\n2. Wahl', 'source'],
    ['a\n'.repeat(10_000), 'long'],
  ] as const)
    assert.equal(read(text), expected, text.slice(0, 80))
})

test('the invitation’s own numbers, a title that is too long, and what is left out are reported', () => {
  const long = 'word '.repeat(50).trim()
  assert.deepEqual(readInvitation(`Agenda\n\n1. One\n3. ${long}\n\nBye\n`), {
    items: [
      { title: 'One', text: '', number: 1, line: 3, titleEnd: 3 },
      { title: `${'word '.repeat(39)}…`, text: long, number: 3, line: 4, titleEnd: 4 },
    ],
    ...{ from: 3, to: 4, leftOut: 2 },
  })
})

test('a Spanish invitation is read without its greeting and signature, however its items are numbered', () => {
  const titles = ['Lectura del acta anterior', 'Aprobación de las cuentas', 'Ruegos y preguntas']
  for (const form of ['@. ', '@.- ', '@.º ', '@º.- ', '@º) ', 'Punto @: ', 'Punto @º.- ']) {
    const letter = [
      'Convocatoria de asamblea general',
      'Estimadas socias y socios:',
      'Se celebrará en:\n1. Primera convocatoria, a las seis\n2. Segunda convocatoria, a las siete',
      'ORDEN DEL DÍA',
      titles.map((title, at) => form.replace('@', `${at + 1}`) + title).join('\n'),
      'Atentamente,\nLa junta directiva',
    ]
    assert.equal(read(letter.join('\n\n')), titles.join(' | '), form)
  }
})
