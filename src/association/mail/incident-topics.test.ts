import assert from 'node:assert/strict'
import { test } from 'node:test'
import { typesWhere } from '../../meeting/api.ts'
import { completeLanguages } from '../../texts/languages.ts'
import { postTextsIn } from '../invitations/notice.ts'
import { topicOf } from './incident-topics.ts'

test('each incident that is mailed has a subject that says what happened, in each language', () => {
  for (const language of completeLanguages) {
    const subjectOf = (topic: string): string =>
      postTextsIn(language)('incident.subject', { topic, title: 'Board', name: 'Ada' })
    const unnamed = typesWhere(({ mailed }) => mailed !== undefined).filter(
      (type) => subjectOf(topicOf(type)) === subjectOf('other'),
    )
    // Two of them are told by repeating the invitation.
    assert.deepEqual(unnamed, ['extended', 'notice', 'added'], language)
  }
})
