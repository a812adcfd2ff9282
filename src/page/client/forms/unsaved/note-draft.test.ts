import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random, seed } from '../../../../../test/support/random.ts'
import { erasesUnseen, withBase } from '../../../../hub/base-stamps.ts'
import { cleanText } from '../../../../hub/text.ts'
import { asStored, type NoteDraft, rebaseDraft } from './note-draft.ts'

test('a draft takes in what others have written, and repeats nothing of its own', () => {
  for (const [draft, stored, expected] of [
    [{ base: 'Leaks.', text: 'Leaks. Urgent.' }, 'Leaks.\nQuotes.', 'Leaks. Urgent.\nQuotes.'],
    [{ base: '100', text: '200' }, '300', '200\n300'],
    [{ base: 'Leaks.', text: '' }, 'Leaks. Quotes.', ' Quotes.'],
    [{ base: '', sent: 'Ro', text: 'Roof ' }, 'Ro', 'Roof '],
    [{ base: '', sent: 'Ro', text: 'Roof' }, 'Ro\nQuotes', 'Roof\nQuotes'],
    ['Roof leaks', 'Roof', 'Roof leaks'],
    ['Roof', 'Quotes', 'Roof\nQuotes'],
  ] as const)
    assert.equal(rebaseDraft(draft, stored).text, expected)
  const odd = ' a\r\n\u001e\0\ud800😀 '
  assert.equal(asStored(odd), cleanText(odd).trim())
})

test('however typing, saving and hearing cross, no word is lost', () => {
  for (let n = 0; n < 300; n++) {
    const random = new Random(seed * 1000 + n)
    const drafts: NoteDraft[] = [0, 1, 2].map(() => ({ text: '', base: '' }))
    const typed: string[] = []
    let stored = ''
    const hear = (who: number) => (drafts[who] = rebaseDraft(drafts[who], stored))
    const save = (who: number) => {
      const { base, notes } = withBase({ notes: asStored(drafts[who].text) }, { notes: drafts[who].base })
      drafts[who].sent = notes
      if (!erasesUnseen({ notes }, { notes: stored }, base)) stored = notes
    }
    const type = (who: number) => {
      const words = drafts[who].text.split(' ')
      typed.push(`w${typed.length}x`)
      drafts[who].text = words.toSpliced(random.below(words.length + 1), 0, typed.at(-1)).join(' ')
    }
    for (let step = 0; step < 40; step++) random.pick([hear, save, type])(random.below(3))
    for (const who of drafts.keys()) for (const act of [hear, save]) act(who)
    assert.deepEqual(
      typed.filter((word) => !stored.includes(word)),
      [],
      `seed ${seed * 1000 + n}`,
    )
  }
})
