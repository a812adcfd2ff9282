import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { minutesOf } from '../../../test/support/minutes-sample.ts'
import { formatsOf } from '../record/formats.ts'
import { chooseWords } from '../record/words.ts'
import { minutesDocument } from './document.ts'
import { textOf } from './text.ts'
import { minutesWords } from './words.ts'

test('the minutes have the expected text in each language', async () => {
  for (const language of ['en', 'de', 'fr', 'sv']) {
    const words = chooseWords(language)
    const own = minutesWords(language)
    const minutes = minutesOf()
    const text = textOf(
      minutes.facts.meeting.name,
      minutesDocument(minutes, { words, own, formats: formatsOf(words) }),
      own,
    )
    const golden = new URL(`golden/${language}.txt`, import.meta.url)
    assert.equal(text, await readFile(golden, 'utf8'), language)
  }
})
