// Night after night one row of a list is added, changed or removed, and no other member may change.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { importText } from '../../../test/support/nightly-import.ts'
import { Random, seed } from '../../../test/support/random.ts'
import { ListError } from '../list/remark.ts'

const firstNames = 'Ada Bodil Cleo Dan Edith Finn Greta Hugo Ines Jon Kaja Lars Mona Nils Olga Piet'.split(
  ' ',
)
const lastNames = 'Berg Dahl Ekman Frost Gran Holm Isak Juul Krog Lind Moen Nord Orre Palm Quist Rask'.split(
  ' ',
)

/** Makes a cell for the person of this number. */
type Cell = (person: number, random: Random) => string

const anyOf =
  (...cells: (string | Cell)[]): Cell =>
  (person, random) => {
    const cell = random.pick(cells)
    return typeof cell === 'string' ? cell : cell(person, random)
  }
const first: Cell = (person) => firstNames[person]!
const last: Cell = (person) => lastNames[person]!
const name: Cell = (person) => `${firstNames[person]} ${lastNames[person]}`
const email: Cell = (person) => `${firstNames[person]!.toLowerCase()}@example.org`
const otherEmail: Cell = (person) => `parent${person}@example.net`
const number: Cell = (person) => String(100 + person)
const phone: Cell = (person) => `+46 70 12345${10 + person}`
const login: Cell = (person) =>
  [`${firstNames[person]}Dev`, `past${person}`, `${lastNames[person]}`, `@x${person}y`, `${person}-members`][
    person % 5
  ]!
const firm: Cell = (person) =>
  person % 3 === 0 ? `${lastNames[person]}co` : `${firstNames[person]} ${lastNames[person]}`
const rarely = (cell: Cell): Cell => anyOf('', '', '', '', cell)
const role = anyOf('Member', 'Member', 'Chair', 'Owner')
const yesOrNo = anyOf('Yes', 'No')

/**
 * `top` are the lines above the members, and each of `captions` begins a section. `founder` is a row of the first list,
 * which shows what the others leave open; with `keepsFounder` it is never touched.
 * `refusal` may come of a new cell that can be read in two ways.
 */
type Kind = {
  top: string[]
  cells: Cell[]
  /** The rows of the first list, where they differ from later ones. */
  firstCells?: Cell[]
  captions?: string[]
  founder?: Cell[]
  keepsFounder?: true
  refusal?: string
}

const kinds: Record<string, Kind> = {
  'short years': {
    top: ['Name;Email;Joined;Expires'],
    cells: [
      name,
      email,
      anyOf('01-06-19', '15-03-21', '01-09-23', '01-01-27', '28-02-20'),
      anyOf('15-06-27', '31-12-24', '15-12-27', ''),
    ],
    founder: [name, email, anyOf('15-03-21'), anyOf('15-03-27')],
    refusal: 'whichDateOrder',
  },
  'months first': {
    top: ['First name;Last name;Born;Expires'],
    cells: [first, last, anyOf('03/04/1980', '11/02/1975'), anyOf('03/11/2027', '02/09/2027', '12/31/2026')],
    founder: [first, last, anyOf('03/24/1980'), anyOf('12/31/2027')],
  },
  'cells like headings': {
    top: ['Name;Email;Role;Notices by;Paid'],
    cells: [name, anyOf(email, email, '', 'no email'), role, anyOf('Email', 'Post'), yesOrNo],
  },
  'cells like headings, and no addresses': {
    top: ['Rowing club', '', 'Name;Role;Team;Paid'],
    cells: [name, role, anyOf('First', 'Second'), yesOrNo],
  },
  'cells like headings, and no headings': { top: [], cells: [name, email, role, yesOrNo] },
  'a mailing list': {
    top: ['Members for group rowing', 'Email address;Nickname;Group status;Email preference'],
    cells: [email, name, anyOf('member', 'owner'), anyOf('email', 'digest')],
  },
  'unknown headings': {
    top: ['Nimi;Sähköposti;Liittynyt'],
    cells: [name, anyOf(email, email, ''), anyOf('3.4.2015', '1.2.2020')],
    founder: [name, email, anyOf('3.4.2015')],
    keepsFounder: true,
  },
  'unknown headings above firms': {
    top: ['Nimi;Kaupunki;Sähköposti'],
    cells: [firm, (person) => ['Oulu', 'Turku'][person % 2]!, email],
  },
  'numbers without headings': {
    top: [],
    cells: [(person) => (person % 2 ? `${person}` : `${person}/b`), name, email],
    founder: [anyOf('99/a'), name, email],
    keepsFounder: true,
  },
  'addresses and labels': { top: ['Email;Fleet'], cells: [email, anyOf('Tern', 'Tern', 'Puffin')] },
  'an account of payments': {
    top: ['Member number;Name;Email;Account'],
    cells: [number, name, email, anyOf('Paid', 'Paid', 'Owing', 'Late')],
  },
  'accounts and ids': {
    top: ['Name;Account'],
    cells: [name, anyOf(login, number, number)],
    firstCells: [name, login],
  },
  'numbers or phones': {
    top: ['No;Name;Email'],
    cells: [anyOf(number, phone), name, email],
    founder: [phone, name, email],
    keepsFounder: true,
  },
  'two columns of numbers': {
    top: ['ID;Member number;Name'],
    cells: [number, rarely((person) => `M${person}`), name],
  },
  'two columns of addresses': { top: ['Name;Email;Parent email'], cells: [name, rarely(email), otherEmail] },
  logins: { top: ['GitHub'], cells: [login] },
  ticks: {
    top: ['Name;Committee'],
    cells: [name, anyOf('Yes', 'No', 'No', 'Yes')],
    founder: [name, anyOf('Chair')],
    keepsFounder: true,
  },
  'statuses and groups': {
    top: ['Name;Status;Groups'],
    cells: [name, anyOf('Active', 'Resigned', 'Junior', ''), anyOf('Board', 'Board, Past', 'Non-voting', '')],
  },
  shares: {
    top: ['Name;Email;Shares'],
    cells: [name, email, anyOf('1.250', '2.375', '4', '2,5')],
    founder: [name, email, anyOf('1.5')],
    refusal: 'whichDecimalMark',
  },
  'shares that add up': { top: ['Name;Shares'], cells: [firm, anyOf('10', '20', '30', '40')] },
  sections: {
    top: ['Name;Email;Town'],
    cells: [name, anyOf(email, email, email, ''), anyOf('Ulm', 'Ulm', '')],
    captions: ['Seniors', 'Former members', 'Juniors'],
  },
  'firms without addresses': { top: ['Name;Email;Town'], cells: [firm, anyOf(email, ''), anyOf('Ulm', '')] },
}

type Row = Readonly<{ person: number; line: string }>

function playNights(
  { top, cells, captions = [], firstCells = cells, founder = firstCells, keepsFounder, refusal }: Kind,
  random: Random,
): number {
  const waiting = random.shuffled([...firstNames.keys()])
  const rowOf = (person: number, from = cells): Row => ({
    person,
    line: from.map((cell) => cell(person, random)).join(';'),
  })
  const linesOf = (rows: readonly Row[]): string[] => [
    ...top,
    ...(captions.length === 0
      ? rows.map(({ line }) => line)
      : captions.flatMap((caption, at) => [
          caption,
          ...rows.filter(({ person }) => person % captions.length === at).map(({ line }) => line),
        ])),
  ]
  let rows = waiting
    .splice(0, 4 + random.below(5))
    .map((person, at) => rowOf(person, at === 0 ? founder : firstCells))
  const [firstRow] = rows
  let before: ReturnType<typeof importText> | undefined
  let compared = 0
  for (let night = 0; night < 7; night++) {
    const act = before
      ? random.pick(rows.length > 4 ? ['add', 'change', 'remove'] : ['add', 'change'])
      : 'change'
    const at = before ? random.below(rows.length) : 1
    if (keepsFounder && act !== 'add' && rows[at] === firstRow) continue
    const row = rowOf(act === 'add' ? waiting.pop()! : rows[at]!.person, before ? cells : firstCells)
    const next = rows.toSpliced(at, act === 'add' ? 0 : 1, ...(act === 'remove' ? [] : [row]))
    const story = `${linesOf(rows).join('\n')}\n\nthen\n\n${linesOf(next).join('\n')}`
    let after: ReturnType<typeof importText>
    try {
      after = importText(linesOf(next).join('\n'), before?.stored)
    } catch (error) {
      assert.ok(error instanceof ListError && error.remark.code === refusal, `${String(error)}\n${story}`)
      if (before) assert.equal(linesOf(next)[Number(error.remark.values['row']) - 1], row.line, story)
      continue
    }
    const { added, changed, gone, freed, doubts } = after.plan
    if (before) {
      const ownRow = act === 'add' ? 0 : linesOf(rows).indexOf(rows[at]!.line) + 1
      const ownName = before.list.members.find((one) => one.row === ownRow)?.name
      const others = [
        ...added.filter((one) => linesOf(next)[one.row - 1] !== row.line),
        ...[...changed, ...gone, ...freed].filter((one) => one.before.name !== ownName),
        ...doubts.filter(({ member }) => member.name !== ownName),
      ]
      assert.equal(others.length, 0, `${story}\n${JSON.stringify(others[0])}`)
      compared++
    }
    // A name alone can be taken for a caption, and a caption may change others.
    const captionsIn = after.list.borderline.filter(({ isMember }) => !isMember)
    if (captions.length > 0 && captionsIn.some((one) => !captions.includes(one.name))) break
    // Nothing is imported while a row is doubtful.
    if (doubts.length > 0) continue
    rows = next
    before = after
  }
  return compared
}

const lists = 10

for (const [title, kind] of Object.entries(kinds))
  test(`one row changes no other member in a list with ${title}`, () => {
    const random = new Random(seed)
    let compared = 0
    for (let list = 0; list < lists; list++) compared += playNights(kind, random)
    assert.ok(compared > lists)
  })
