import assert from 'node:assert/strict'
import { test } from 'node:test'
import { read } from '../../../test/support/lists.ts'

/** The question about a column of three members; it ends with "!" if it needs an answer. */
const questionOn = (heading: string, ...cells: string[]) =>
  read(`Name;Email;${heading}\n${cells.map((cell, at) => `M${at};m@x.org;${cell}`).join('\n')}`)
    .columns.flatMap(({ question }) => question ?? [])
    .map(({ role, needsAnswer }) => role + (needsAnswer ? '!' : ''))
    .join()

test('an unused column is asked about if its heading or its cells look like shares, last days or a right to vote', () => {
  for (const [question, heading, ...cells] of [
    ['weight!', 'Number of shares held', '3', '10', '7'],
    ['weight!', 'Τεμάχια', '412,5', '337,5', '250'],
    ['weight!', 'Hisse', '1/4', '1/2', '1/4'],
    ['weight!', 'Hisse', '33,33 %', '16,67 %', '50 %'],
    ['weight!', 'Hisse', '12/1000', '8/1000', '980/1000'],
    ['weight', 'Hisse', '3', '10', '7'],
    ['end!', 'Beitrag gezahlt bis', '31.12.2020', '31.12.2027', '31.12.2027'],
    ['end!', 'Gekündigt', 'nein', 'ja', 'nein'],
    ['end', 'Eronnut', '', '31.12.2020', ''],
    ['end', 'Voimassa', '2027-01-31', '2020-12-31', '2027-01-31'],
    ['entitled!', 'Prawo głosu', 'tak', 'nie', 'tak'],
    ['entitled!', 'Has voting privileges', 'x', '', 'x'],
    ['groups', 'Oy hakkı', '1', '0', '1'],
    ['born', 'Syntymäaika', '3.4.1960', '', '5.6.1982'],
    ['joined', 'Liittynyt', '3.4.2015', '1.1.2020', '5.6.2024'],
    ['joined', 'Mitglied ab', '3.4.2015', '', '1.1.2027'],
    ['joined', 'Od', '5 lutego 2019', '1 lipca 2020', '3 lutego 2021'],
    ['joined', 'Vuosi', '2015', '2020', '2024'],
    ['groups', 'Newsletter', 'yes', 'no', 'yes'],
    ['status', 'Category', 'Full', 'Junior', 'Life'],
    ['status!', 'Voting class', 'Full', 'Associate', 'Full'],
    ['status!', 'Kategorie', 'Jugend', 'ausgetreten', 'Senioren'],
  ])
    assert.equal(questionOn(heading!, ...cells), question, heading)
})

test('the other columns of a list are not asked about', () => {
  for (const [heading, ...cells] of [
    ['Fee', '20', '30', '50'],
    ['Hisse', '10', '10', '10'],
    ['Irányítószám', '1011', '9400', '6720'],
    ['Puhelin', '040 1234567', '050 7654321', ''],
    ['Sorszám', '1', '2', '3'],
    ['Eintritt', '3.4.2015', '', '5.6.2024'],
    ['Ort', 'Ulm', 'Kiel', 'Ulm'],
  ])
    assert.equal(questionOn(heading!, ...cells), '', heading)
})

test('a last day is found far down, and a second column of shares stops nothing', () => {
  assert.equal(questionOn('Membership lapsed on', ...Array<string>(900).fill(''), '2020-12-31'), 'end!')
  assert.equal(questionOn('Tantièmes ascenseur;Tantièmes', '0;400', '1000;600'), 'weight')
})
