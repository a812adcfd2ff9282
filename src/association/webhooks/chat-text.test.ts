import assert from 'node:assert/strict'
import { test } from 'node:test'
import english from '../../texts/en/webhook.json' with { type: 'json' }
import { languages } from '../../texts/languages.ts'
import { chatLine } from './chat-text.ts'
import { webhookTextsIn } from './message.ts'

test("every event's headline has its title, on one line and without a mention or a disguised link", () => {
  const title = '@all\n<!channel> [Vote](here) &#64;ada'
  const harmless = '＠all ‹!channel› (Vote)(here) &amp;#64;ada'
  for (const language of languages)
    for (const type of Object.keys(english).filter((key) => key !== 'test')) {
      const line = chatLine(webhookTextsIn(language)(type, { title, start: 'Monday', end: 'Friday' }))
      assert.ok(line.includes(harmless), `${type} in ${language}: ${line}`)
    }
})

test('ordinary text reaches a chat as it is', () => {
  const text = '• Åsa O’Neil – elected: 2/3 (66.7 %), § 4'
  assert.equal(chatLine(text), text)
})
