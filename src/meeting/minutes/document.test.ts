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

test('a time has its day where days differ, and its offset where the clocks changed', () => {
  const { facts, ...minutes } = minutesOf()
  const [words, own] = [chooseWords('en'), minutesWords('en')]
  const print = (changes: object): string =>
    textOf(
      '',
      minutesDocument(
        { ...minutes, facts: { ...facts, ...changes } },
        { words, own, formats: formatsOf(words) },
      ),
      own,
    )
  const mandates = [
    { ...facts.mandates[0], given: '2026-03-04T12:57:00+01:00', ended: '2026-03-14T12:57:00+01:00' },
  ]
  assert.match(print({ mandates }), / 4 March 2026, 12:57 – 14 March 2026, 12:57 /)
  assert.match(print({ finished: '2026-03-21T20:00:00+01:00' }), /^From 14 March 2026, 19:11 to 19:11\./m)
  const stays = [{ came: '2026-10-25T02:40:00+02:00', went: '2026-10-25T02:10:00+01:00', via: null }]
  assert.match(
    print({ attendance: [{ ...facts.attendance[0], stays }] }),
    /02:40 \(UTC\+02:00\)–02:10 \(UTC\+01:00\)/,
  )
})
