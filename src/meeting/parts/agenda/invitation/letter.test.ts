import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Invitation, readInvitation } from './invitation.ts'
import { letterOf } from './letter.ts'

const read = (text) => letterOf(text, readInvitation(text) as Invitation)
const agenda = 'Tagesordnung:\n1. Begrüßung\n2. Bericht des Vorstands\n3. Wahlen\n'

test('a letter keeps its words before and after the agenda, and its signature, but not its head', () => {
  assert.deepEqual(
    read(
      `TSV Au e. V.\nAm Anger 1\n\nEinladung\n\nLiebe Mitglieder,\n\nwir laden **herzlich** ein.\n\n${agenda}\n` +
        'Der Vorstand erbittet Anträge schriftlich.\n\nMit sportlichen Grüßen\n\nUte Lang\nVorsitzende\n\nPS: Es gibt Suppe.',
    ),
    {
      opening: 'Liebe Mitglieder,\n\nwir laden herzlich ein.',
      closing: 'Der Vorstand erbittet Anträge schriftlich.\n\nPS: Es gibt Suppe.',
      signature: 'Mit sportlichen Grüßen\n\nUte Lang\nVorsitzende',
    },
  )
})

test('the signature may stand above the agenda, and a bare agenda has no words', () => {
  assert.deepEqual(
    read(`Dear members,\n\nplease come.\n\nKind regards\nAda Holm\n\nAgenda\n1. Opening\n2. Accounts`),
    {
      opening: 'Dear members,\n\nplease come.',
      closing: '',
      signature: 'Kind regards\nAda Holm',
    },
  )
  assert.deepEqual(read(agenda), { opening: '', closing: '', signature: '' })
})
