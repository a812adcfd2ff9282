import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guessLayout } from '../list/layout.ts'
import { type List, readList } from '../list/list.ts'
import { sheetOfText } from '../list/sheets.ts'
import { type Member, planImport } from './match.ts'
import { memberTable } from './table.ts'

const today = '2030-01-01'
function read(text: string): List {
  const sheet = sheetOfText(text)
  return readList(sheet, guessLayout(sheet), {}, today)
}
const accountsIn = (text: string) => read(text).members.map(({ name, account }) => `${name}=${account}`)
const member = (id: number, name: string, account: string | null): Member => ({
  id,
  name,
  account,
  number: null,
  email: null,
  entitled: true,
  left: null,
  weight: '1',
})
const known = [member(1, 'Ada Berg', 'ada'), member(2, 'Ada Berg', 'berg')]
const plan = (text: string, answers = {}) =>
  planImport(known, read(text).members, { answers, keepsOthers: false, today })

test('a list of accounts alone names its members by them', () => {
  for (const heading of ['GitHub', 'account', 'Username', 'Compte de connexion'])
    assert.deepEqual(accountsIn(`${heading}\n@ada\nBo-2\n583231\nhttps://github.com/cy`), [
      'ada=ada',
      'Bo-2=Bo-2',
      '583231=583231',
      'cy=cy',
    ])
})

test('neither a bank account nor the user name of another system is taken', () => {
  for (const column of ['Account\nAda,DE02120300000000202051', 'Account\nAda,12-3456', 'Username\nAda,ada'])
    assert.deepEqual(accountsIn(`Name,${column}`), ['Ada=undefined'])
})

test('a shared or unreadable account is named, and refuses no list', () => {
  const { remarks } = read('Name,GitHub\nAda,ada\nBo,ADA\nCy,#REF!')
  assert.deepEqual(
    remarks.map(({ code, values }) => `${code} ${values['rows']}`),
    ['badAccount 4', 'sharedAccount 2, 3'],
  )
})

test('accounts tell namesakes apart, keep known names, and survive a download', () => {
  for (const text of [
    'Name,GitHub\nAda Berg,berg\nAda Berg,ada',
    'GitHub\nberg\nada',
    memberTable(known, today),
  ])
    assert.equal(plan(text).unchanged, 2, text)
})

test('a known name with another account is asked about, and so is the reverse', () => {
  assert.deepEqual(
    plan('Name,GitHub\nAda Berg,ada\nAda Berg,other').doubts.map(({ sign }) => sign),
    ['name'],
  )
  const { doubts, gone } = plan('Name,GitHub\nAda Berg,ada\nCy Dahl,berg', { 3: false })
  assert.deepEqual([doubts[0]?.sign, gone[0]?.after.account], ['account', null])
})

test('the word GitHub in the first row of a list without headings costs no member', () => {
  assert.deepEqual(accountsIn('github,ada\ngithub,bo'), ['ada=ada', 'bo=bo'])
  assert.deepEqual(accountsIn('github,ada\npassword,bo,bo@example.org,Bo Li'), [
    'ada=undefined',
    'Bo Li=undefined',
  ])
  assert.deepEqual(accountsIn('Ada Berg,GitHub\nBo Li,Acme'), ['Ada Berg=undefined', 'Bo Li=undefined'])
  assert.equal(accountsIn('Acme\nGitHub\nBolt').length, 3)
})

test('a title, remarks, addresses, bullets and links to profiles change neither names nor accounts', () => {
  for (const text of [
    'Voters\n\nGitHub\nada\nbo\ncy',
    '# Exported today\nGitHub\nada\nbo\ncy',
    'GitHub,Remarks\nada,checked\nbo,checked\ncy,checked',
    'Account,Email\nada,a@example.org\nbo,b@example.org\ncy,',
    'GitHub\n- ada\n* @bo\n• cy',
    'GitHub\ngithub.com/ada\nhttp://github.com/bo\nhttps://www.github.com/cy/',
  ])
    assert.deepEqual(accountsIn(text), ['ada=ada', 'bo=bo', 'cy=cy'], text)
})

test('an id that a spreadsheet has rounded or grouped is named as unreadable', () => {
  const { remarks } = read('Name;GitHub\nAda;1.23457E+11\nBo;583,231\nCy;1e5')
  assert.deepEqual(
    remarks.map(({ code, values }) => `${code} ${values['rows']}`),
    ['badAccount 2, 3'],
  )
})

test('a list of firms may begin with GitHub', () => {
  const names = ['GitHub', 'Acme Ltd', 'Bolt']
  assert.deepEqual(
    read(names.join('\n')).members.map(({ name }) => name),
    names,
  )
})

test('a member who is named by their address gains an account, without a question or a new name', () => {
  const ada = { ...member(1, 'ada@example.org', null), email: 'ada@example.org' }
  const { members } = read('E-mail,GitHub\nada@example.org,ada42')
  const { doubts, changed } = planImport([ada], members, { answers: {}, keepsOthers: false, today })
  assert.deepEqual([doubts, changed[0]?.after], [[], { ...ada, account: 'ada42' }])
})

test('a new surname is no doubt if the number and the account agree', () => {
  const doubtsAbout = (account: string): number =>
    planImport(
      [{ ...member(1, 'Ada Berg', 'ada'), number: '17' }],
      [{ row: 0, name: 'Ada Holm', number: '17', account, entitled: true }],
      { answers: {}, keepsOthers: false, today },
    ).doubts.length
  assert.deepEqual(['Ada', 'other'].map(doubtsAbout), [0, 1])
})
