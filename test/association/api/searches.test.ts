import assert from 'node:assert/strict'
import { test } from 'node:test'
import { lexemesOf, queryOf } from '../../../src/secretariat/decision-search.ts'
import { prepareMeeting } from '../../support/advance.ts'
import { ask } from '../../support/assembly.ts'
import { decide, decisionsOf, holdMeeting } from '../../support/decisions.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { until } from '../../support/until.ts'

const { club, members, mails } = await openMailingClub()
const { sql } = club.db
const [ada, bo] = members
const namesOf = (people) => people.map(({ name }) => name)

const searches = {
  'Ekman, Cleo': ['Cleo Ekman', 'Ekman Cleo', 'kman'],
  'Dan Peter Frost': ['Dan Frost', 'frost, d.'],
  'Jörg Müller': ['Joerg Mueller', 'muller jorg', 'JÖRG'],
  'Hans Schroeder': ['Schröder'],
  'Søren Strauß': ['soren strauss', 'Soeren'],
  'Eva O’Neil': ["O'Neil", 'oneil eva'],
  "Pat D'Arcy": ['darcy'],
  'François d’Aubigné': ['aubigne francois', 'd aubigne'],
  'Una O´Hara': ["O'Hara", 'O‘Hara'],
  'Karl Wag\u00adner': ['Karl Wagner'],
  'Otto/Grete Kohl': ['Kohl Grete'],
  'Anna-Lena Holm': ['Anna Lena', 'holm anna-lena'],
}
const smiths = Array.from({ length: 9 }, (_, n) => `Smith ${n}`)
const [cleo] = await club.addMembers([...Object.keys(searches), ...smiths].map((name) => ({ name })))
const nominating = await makeLongVote(club, {
  chair: ada,
  phase: 'waiting',
  questions: [{ ...election('Treasurer', []), nominees: [] }],
  plan: { nominationsUntil: `${inHours(12)}:00Z` },
})

test('every search for people takes words in any order and spelling', async () => {
  const desk = await club.join((await prepareMeeting(club, { chair: ada, items: [] })).vote.id, bo)
  for (const [name, ways] of Object.entries(searches))
    for (const search of ways) {
      const query = `search=${encodeURIComponent(search)}`
      await ask(desk, { type: 'holders', search })
      const found = [
        (await club.ok('GET', `/members?${query}`)).members,
        (await nominating.as(bo, `members?${query}`)).json.members,
        desk.frames.findLast(({ type }) => type === 'members').data.people,
      ]
      assert.deepEqual(found.map(namesOf), [[name], [name], [name]], search)
    }
})

test("the search for a nominee says when it leaves names out, and a member's name makes no outsider", async () => {
  const { json } = await nominating.as(bo, 'members?search=smith')
  assert.deepEqual([json.members.length, json.hasMore], [8, true])
  await nominating.nominate('Cleo Ekman', bo)
  assert.equal((await nominating.desk()).questions[0].nominees[0].member, cleo)
})

test('both spellings of a domain are one address', async () => {
  const domains = ['kühn.example', 'xn--khn-hoa.example']
  for (const [name, stored, typed] of [
    ['uwe', ...domains],
    ['ute', ...domains.toReversed()],
  ]) {
    const [id] = await club.addMembers([{ name, email: `${name}@${stored}` }])
    await mails()
    await club.request(
      'POST',
      '/join?lost',
      {},
      Buffer.from(`address=${encodeURIComponent(`${name}@${typed}`)}`),
    )
    await until(
      'it is answered',
      async () => (await sql`select from plenum.link_request where not is_answered`).count === 0,
      20_000,
    )
    const [link] = /\/join\?list=\S+/.exec(await mails())
    const [member] = (await club.ok('GET', `/members?search=${name}@`)).members
    await club.ok('PUT', `/members/${id}`, { ...member, email: `${name}@${typed}` })
    assert.equal((await club.request('GET', link, {})).status, 200)
  }
})

const decisions: [language: string, text: string, found: string[], missed: string[]][] = [
  ['de', 'Der Beitrag beträgt ab 2027 120 Euro', ['120 Euro', '2027'], ['27120']],
  ['en', 'Resolution 2026-014', ['2026/014', '2026/14'], ['2026/015']],
  ['en', 'Amend Rule 2.4', ['rule 2.4', 'rule 2'], ['rule 4.2', '24']],
  ['en', 'Loan of 50,000', ['50000', '50 000', '50.000'], ['50', '5000']],
  ['fr', 'Prêt de 50\u202f000,00 € le 12.03.2027', ['50000', '2027'], ['50']],
  ['de', 'Gilt ab 01.03.2027', ['1.3.2027', '01.3.2027'], ['3.1.2027', '1.3.2028']],
  ['de', 'Gilt ab 1.3.2027 für 2,05 Euro', ['01.03.2027'], ['10.03.2027', '2,5']],
  ['es', 'Cambiar las luces y cortar la raíz', ['luz', 'raíces'], []],
  ['es', 'Pagar la luz', ['luces'], ['Lucas']],
  ['en', 'Lot 4 500 pounds', ['500 pounds', '4500'], ['450']],
  ['en', 'Adopt the by-laws and the e-mail policy', ['bylaws', 'by laws', 'email'], []],
  ['en', 'New bylaws of the co-op', ['by-laws', 'coop'], []],
  ['en', 'Thank O’Brien for the children’s party', ['OBrien', "O'Brien", 'childrens parties'], []],
  [
    'de',
    'Satzungs\u00adänderung zur Mit\u00adglieder\u00adversammlung',
    ['Satzungsänderung', 'Änderung der Satzung'],
    [],
  ],
  ['de', 'Erhöhung der Jahresbeiträge', ['Erhoehung', 'Erhoehungen', 'Beitrag'], []],
  ['de', 'Ehrung von Frau Mueller', ['Müller'], []],
  [
    'en',
    'Repair the roof for £1,450.00',
    ['repair of the roof', '1450', 'the'],
    ['repair of the boat', 'with'],
  ],
  ['es', 'Modificación del año y reparación', ['modificaciones', 'reparaciones', 'modificacion'], []],
  ['fr', 'Modifier les statuts et l’usage du local', ['modifiés', 'usage des locaux'], []],
  ['sv', 'Laga tak på hus: förslag till beslut', ['taket', 'förslaget', 'beslutet'], []],
  ['sv', 'Köp av motorbåt till huset', ['båt', 'båtarna', 'hus'], []],
]

test('a decision is found by other forms of its words, and only by its whole numbers', async () => {
  for (const [language, text, found, missed] of decisions)
    for (const search of [...found, ...missed]) {
      const { count } = await sql`
        select where array_to_tsvector(${lexemesOf(text, language)}::text[]) @@ ${queryOf(search, language)}::text::tsquery`
      assert.equal(count > 0, found.includes(search), `${search} in ${text}`)
    }
})

test('the text under an election is found, in the language that the association has now', async () => {
  const questions = [{ ...election('Skipper', ['Pia', 'Quin']), text: 'För vår motorbåt' }]
  await decide(club, { chair: ada, questions }, [[ada, [1, 0]]])
  const count = async (search) => (await decisionsOf(club, { search })).length
  assert.deepEqual([await count('motorbåt'), await count('båt')], [1, 0])
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'sv', zone: 'UTC' })
  assert.equal(await count('båt'), 1)
})

test('a search finds a note, which the plain list leaves out', async () => {
  const notes = 'Agreed to keep the mooring fees'
  const { give } = await holdMeeting(club, ada)
  for (const command of [{ type: 'open' }, { type: 'item', item: 1, notes }, { type: 'finish' }])
    await give(command)
  await until('it is found', async () => (await decisionsOf(club, { search: 'mooring' })).length > 0, 20_000)
  const [{ subject, wording, outcome }] = await decisionsOf(club, { search: 'mooring' })
  assert.deepEqual([subject, wording, outcome], ['Annual fees', notes, 'Note'])
  assert.ok((await decisionsOf(club)).every(({ verdict }) => verdict !== 'noted'))
})
