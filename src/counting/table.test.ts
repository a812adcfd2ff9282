import assert from 'node:assert/strict'
import { test } from 'node:test'
import { rowsOf } from './table-csv.ts'
import { type Reading, readTable } from './table.ts'

const read = (text: string, reading?: Reading) => readTable(rowsOf(text), reading)

/** Each election as its title and its papers, the best name first. */
const orders = (text: string, reading?: Reading): string[] =>
  read(text, reading).elections.map(({ title, names, papers }) => {
    const written = papers.map(({ paper }) =>
      names
        .filter((_, n) => paper[n] > 0)
        .sort((one, other) => paper[names.indexOf(one)] - paper[names.indexOf(other)])
        .join('>'),
    )
    return `${title ?? ''}: ${written.join(' ')}`
  })

const three = 'Ada>Bo Bo>Ada>Cy Ada'
const rows = (head: string, ...lines: string[]): string => [head, ...lines].join('\n')
const times = ['14.03.2027 19:01:02', '14.03.2027 19:01:09', '14.03.2027 19:02:30']
const timed = (head: string, ...lines: string[]): string =>
  rows(head, ...lines.map((line, n) => `${times[n]},${line}`))

test('the same papers are read from every layout, in any language', () => {
  for (const [text, title = ''] of [
    [
      timed(
        'Zeitstempel,E-Mail,Vorsitz [Ada],Vorsitz [Bo],Vorsitz [Cy],Anmerkung',
        'a1@x.org,1. Wahl,2. Wahl,,',
        'b2@x.org,2. Wahl,1. Wahl,3. Wahl,"Gut; danke"',
        'c3@x.org,1. Wahl,,,',
      ),
      'Vorsitz',
    ],
    [
      timed(
        'Sygnatura czasowa,Prezes [Ada],Prezes [Bo],Prezes [Cy],Wiek',
        'Miejsce 1,Miejsce 2,Brak zdania,31',
        'Miejsce 2,Miejsce 1,Miejsce 3,2',
        'Miejsce 1,Brak zdania,,58',
      ),
      'Prezes',
    ],
    [
      timed(
        'Horodateur,Bureau [Ada],Bureau [Bo],Bureau [Cy]',
        'Premier choix,Deuxième choix,',
        'Deuxième choix,Premier choix,Troisième choix',
        'Premier choix,,',
      ),
      'Bureau',
    ],
    [
      timed(
        'Timestamp,Chair [First choice],Chair [Second choice],Chair [Third choice]',
        'Ada,Bo,',
        'Bo,Ada,Cy',
        'Ada,Ada,',
      ),
      'Chair',
    ],
    [
      timed(
        'Aikaleima,Ensimmäinen valinta,Toinen valinta,Kolmas valinta',
        'Ada,Bo,Ada',
        'Bo,Ada,Cy',
        'Ada,,',
      ),
    ],
    [rows('Rang 1;Rang 2;Rang 3', 'Ada;Bo', 'Bo;Ada;Cy', 'Ada')],
    [rows('Ada,Bo', 'Bo,Ada,Cy', 'Ada')],
    [
      rows(
        'ID,Start time,Email,Name,Rank them',
        '1,3/14/27 19:01,anonymous,,Ada;Bo;',
        '2,3/14/27 19:02,anonymous,,Bo;Ada;Cy;',
        '4,3/14/27 19:03,anonymous,,Ada;',
      ),
      'Rank them',
    ],
    [
      rows(
        'ID;Startzeit;Name;Punkte;Ada;Bo;Cy',
        '1;14.3.27 19:01;;0;1st;2nd;',
        '2;14.3.27 19:02;;2;2nd;1st;3rd',
        '3;14.3.27 19:03;;1;1st;;',
      ),
    ],
    [rows('Voter,Ada,Bo,Cy', '101,1,2,0', '102,2,1,3', '107,1,0,0')],
    [rows('Voter,Ada,Bo,Cy', 'Member 1,1,2,', 'Member 2,2,1,3', 'Member 3,1,,')],
    [rows(',Ada,Bo,Cy', 'Smith,1,2,', 'Jones,2,1,3', 'Lee,1,,')],
  ])
    assert.deepEqual(orders(text), [`${title}: ${three}`], text)
})

test('whatever is left out or taken for granted is said', () => {
  const text = timed('Zeit,Gewicht,Ada,Bo,Cy,Los', '"2,5",1,2,Enthaltung,1', '1,2,1,3,1', '3,1,,,2')
  const { elections, notes } = read(text, { ignore: ['los'] })
  assert.deepEqual(
    [elections[0]?.places, elections[0]?.papers.map(({ weight }) => weight)],
    [1, [25n, 10n, 30n]],
  )
  assert.deepEqual(notes, [
    'Columns that are left out: "Zeit", "Los".',
    'Each paper has the weight under "Gewicht".',
    '1 is read as the best.',
    '"Enthaltung" is read as no rank.',
  ])
  assert.equal(read('Ada,Bo,Paino\n1,2,40\n2,1,7', { weights: 'Paino' }).elections[0]?.papers[0]?.weight, 40n)
})

test('empty rows make no candidate of the voters’ names or numbers', () => {
  for (const prefix of ['v', '']) {
    const papers = ['1,2,3', '2,1,3', '1,3,2', '3,2,1', '1,2,3'].map(
      (ranks, n) => `${prefix}${n + 1},${ranks}`,
    )
    const { elections } = read(rows('Voter,Ada,Bo,Cy', ...papers.toSpliced(2, 0, ',,,', ',,,')))
    assert.deepEqual(elections[0].names, ['Ada', 'Bo', 'Cy'])
  }
})

test('two offices are two elections, whether the headings say so or only the papers', () => {
  const papers = ['1,2,1,2', '2,1,1,2', '1,2,2,1', '1,,1,']
  const [chair, treasurer] = ['Ada>Bo Bo>Ada Ada>Bo Ada', 'Cy>Di Cy>Di Di>Cy Cy']
  assert.deepEqual(orders(rows('Ada,Bo,Cy,Di', ...papers)), [`: ${chair}`, `: ${treasurer}`])
  assert.deepEqual(orders(rows('Vorsitz: Ada,Vorsitz: Bo,Kasse: Cy,Kasse: Di', ...papers)), [
    `Vorsitz: ${chair}`,
    `Kasse: ${treasurer}`,
  ])
  assert.deepEqual(
    orders(timed('Tid,A [Val 1],A [Val 2],B [Val 1],B [Val 2],C', 'Ada,Bo,Cy,Di,Ev;Fe;', 'Bo,,Di,Cy,Fe;Ev;')),
    [...['A: Ada>Bo Bo', 'B: Cy>Di Di>Cy', 'C: Ev>Fe Fe>Ev']],
  )
  // Parties are no offices, and nor are papers with equal ranks.
  for (const head of [
    'Greens: Ada,Greens: Bo,Reds: Cy,Reds: Di',
    'Ada [Greens],Bo [Greens],Cy [Reds],Di [Reds]',
  ])
    assert.deepEqual(
      read(rows(head, ...papers, '1,3,2,4')).elections.map(({ names }) => names.join()),
      [head],
    )
})

test('papers that seem to be numbered the other way round are doubted, in both directions', () => {
  const points = rows('Ada,Bo,Cy,Di', '4,1,1,1', '4,3,1,1', '1,4,1,1')
  const ranks = rows('Ada,Bo,Cy,Di', '1,4,4,4', '1,2,4,4', '4,1,4,4')
  const warns = (text: string, best: 'lowest' | 'highest') => read(text, { best }).warnings.length > 0
  assert.throws(() => read(points), /may be points/)
  assert.deepEqual([warns(points, 'lowest'), warns(points, 'highest')], [true, false])
  assert.deepEqual([warns(ranks, 'lowest'), warns(ranks, 'highest')], [false, true])
  assert.deepEqual(orders('Ada,Bo,Cy\n70,100,0\n5,,9', { best: 'highest' }), [': Bo>Ada Cy>Ada'])
  const ticked = rows(
    'Time,Board',
    ...['Ada;Bo', 'Bo;Cy', 'Ada', 'Ada;Cy', 'Ada;Bo;Cy'].map((cell) => `19:01,${cell}`),
  )
  assert.throws(() => read(ticked), /ticked boxes/)
})

test('what is ambiguous is refused, with its cell', () => {
  for (const [text, message, reading] of [
    [
      timed(
        'Aika,Pj [Ada],Pj [Bo]',
        'Ensimmäinen valinta,Toinen valinta',
        'Toinen valinta,Ensimmäinen valinta',
      ),
      /^line 1: "Ensimmäinen valinta" under "Pj \[Ada\]" is not a rank\. Replace/,
    ],
    ['Ada,Bo,Cy\n1,2,3\n2,x,1\n1,2,3', /^line 3: "x" under "Bo" is not a rank/],
    ['Ada,Bo,Cy\n1,x,2\n2,y,1\n1,z,2\n1,2,3', /^line 2: "x" under "Bo" is not a rank/],
    ['Ada,Bo\n1,2\n-1,2', /^line 3: "-1" under "Ada" is not a rank/],
    ['Ada,Bo,Paino\n1,2,40\n2,1,7', /^line 2: "40" under "Paino" is not a rank.* -weights/],
    [',Bo,Cy\n1,2,3\n1,3,2', /^line 1: the first column has ranks, and no name$/],
    ['Ada,Bo,weight\n1,2,', /^line 2: "" under "weight" is not a weight$/],
    ['Ada,Bo\n1,2', /^line 1: no column has the heading "Cy"$/, { ignore: ['Cy'] }],
    [timed('Time,Name', 'Ann', 'Ben'), /^line 1: no columns with ranks/],
  ] as const)
    assert.throws(() => read(text, reading), { message }, text)
})

test('what a voting tool notes about a paper is no candidate, and its races are apart', () => {
  const notes = 'overvote_rank,has_duplicate_rank'
  assert.deepEqual(orders(`ballot_id,precinct,Ada,Bo,${notes}\nb-1,1,1,2,,FALSE\nb-2,2,2,1,,FALSE`), [
    ': Ada>Bo Bo>Ada',
  ])
  for (const head of ['A!!Ada,A!!Bo,B!!Cy,B!!Di', 'A: Ada,A: Bo,B: Cy,B: Di'])
    assert.deepEqual(orders(rows(head, '1,2,2,1', '2,1,,')), ['A: Ada>Bo Bo>Ada', 'B: Di>Cy '])
})

test('the ranks in headings count before the order of the columns', () => {
  for (const head of [
    'Third choice,First choice,Second choice',
    'Rang 3,Rang 1,Rang 2',
    'Your third choice for 2027,Your first choice for 2027,Your second choice for 2027',
  ])
    assert.deepEqual(orders(rows(head, ',Ada,Bo', 'Cy,Bo,Ada', 'Bo,Ada,Cy')), [
      ': Ada>Bo Bo>Ada>Cy Ada>Cy>Bo',
    ])
  assert.deepEqual(orders('A [2nd],B [1st],A [1st],B [2nd]\nBo,Cy,Ada,Di'), ['B: Cy>Di', 'A: Ada>Bo'])
})

test('names that differ in case or spaces are one, and similar ones are noted', () => {
  const text = 'Rank 1,Rank 2\nada  berg,Bo\nAda Berg,Bo\nAda\u00a0Berg,BO\nBo,Ada Berg'
  assert.deepEqual(orders(text), [': Ada Berg>Bo Ada Berg>Bo Ada Berg>Bo Bo>Ada Berg'])
  assert.match(read(text).notes.join(), /"BO" is read as "Bo"/)
  for (const slip of ['Ada', 'Ada Breg', 'Ada Bergh'])
    assert.equal(read(`${text}\n${slip},Bo`).elections[0]?.similar?.length, 1)
})

test('a table that could elect the wrong person is refused with the cause', () => {
  const stray = 'Ward,Ada,Bo\n1,1,2\n2,2,1\n1,1,2\n2,1,2'
  for (const [text, message] of [
    [stray, /without "Ward"/],
    ['Ada,Bo,Cy,Di\n1,2,1,2\n2,1,,\n1,2,2,1', /from 1 again at "Cy"/],
    ['ballot_id,precinct,Ada,Bo,Cy\nx,,3,0,1\ny,,3,2,0', /may be points/],
    ['Ada,Bo,Cy,overvote_rank\n1,2,3,\n,,2,1', /line 3 .*overvote/],
    ['Rank 1,Rank 2\nRené Ek,Bo\n"Ek, Rene",Bo', /"Ek, Rene" and "René Ek"/],
    ['[[1,2,0],[2,1,3]]', /JSON/],
    ['[\n [1,2,0],\n [2,1,3]\n]', /JSON/],
    ['Ada,Bo', /no papers/],
  ] as const)
    assert.throws(() => read(text), { message }, text)
  assert.deepEqual(read(stray, { best: 'lowest' }).elections[0]?.names, ['Ward', 'Ada', 'Bo'])
})

test("a spreadsheet's error and a row of dashes get a warning", () => {
  const text = rows('Ada,Bo,Cy', '---,---,---', '1,2,-', '2,1,3', '1,#DIV/0!,2', '1,2,#DIV/0!')
  assert.deepEqual(orders(text), [':  Ada>Bo Bo>Ada>Cy Ada>Cy Ada>Bo'])
  assert.match(read(text).warnings.join(), /"#DIV\/0!".*\(line 5 and 1 more\).*dashes.*\(line 2\)/)
  assert.match(read(rows('First,Second', 'Ada,Bo', 'Bo,Ada', 'Ada,#REF!')).warnings.join(), /"#REF!".*line 4/)
  assert.deepEqual(read(rows('Ada,Bo', '#1,#2', '#2,#1', '#1,-')).warnings, [])
})

test('a caption above two candidates hides no separator', () => {
  const [{ names, papers }] = read('Election of the chair\nAda;Bo\n1;2\n2;1\n1;2\n').elections
  assert.deepEqual([names, papers.length], [['Ada', 'Bo'], 3])
})
