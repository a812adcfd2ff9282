import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { accentsOf, contrast, difference, minContrast, minDifference, schemes } from './accent.ts'

test('the contrast of two colors follows WCAG', () => {
  assert.equal(contrast('#000000', '#ffffff'), 21)
  assert.equal(contrast('#777777', '#777777'), 1)
  assert.ok(Math.abs(contrast('#ffffff', '#767676') - 4.54) < 0.005)
  assert.equal(contrast('#1f63c4', '#ffffff'), contrast('#ffffff', '#1f63c4'))
})

test('for any accent color, text in it and on it is readable on light and dark screens', () => {
  const parts = ['00', '33', '66', '99', 'cc', 'ff']
  for (const red of parts)
    for (const green of parts)
      for (const blue of parts) {
        const color = `#${red}${green}${blue}`
        for (const scheme of ['light', 'dark'] as const) {
          const { accent, soft, on, main, onMain } = accentsOf(color)[scheme]
          const { paper, card, danger } = schemes[scheme]
          for (const other of [paper, card, soft, on])
            assert.ok(contrast(accent, other) >= minContrast, `${color}, ${scheme}: ${accent} and ${other}`)
          assert.ok(contrast(main, onMain) >= minContrast, `${color}, ${scheme}: ${main} and ${onMain}`)
          // Reversible and destructive actions must look different.
          const apart = difference(main, danger)
          assert.ok(apart >= minDifference, `${color}, ${scheme}: ${main} is ${apart} from ${danger}`)
        }
      }
})

test('the difference of two colors is their Oklab distance', () => {
  assert.ok(Math.abs(difference('#000000', '#ffffff') - 1) < 0.001)
  assert.equal(difference('#a3201c', '#a3201c'), 0)
  assert.ok(Math.abs(difference('#ff0000', '#00ff00') - 0.52) < 0.005)
})

test('a red accent is kept, but harmless buttons are not red', () => {
  const { accent, main, onMain } = accentsOf('#b5171f').light
  assert.deepEqual([accent, main, onMain], ['#b5171f', schemes.light.ink, schemes.light.paper])
  assert.equal(accentsOf('#175c4c').light.main, '#175c4c')
})

test('a readable color is left unchanged', () => {
  assert.equal(accentsOf('#175c4c').light.accent, '#175c4c')
  assert.equal(accentsOf('#ffcc00').dark.accent, '#ffcc00')
  assert.notEqual(accentsOf('#ffcc00').light.accent, '#ffcc00')
  assert.notEqual(accentsOf('#175c4c').dark.accent, '#175c4c')
})

test('the reference colors match those that the pages use', () => {
  const css = readFileSync(new URL('../../page/client/kit/style/tokens.css', import.meta.url), 'utf8')
  const [light = '', dark = ''] = css.split('@media (prefers-color-scheme: dark)')
  for (const [part, { paper, card, ink, danger }] of [
    [light, schemes.light],
    [dark, schemes.dark],
  ] as const)
    for (const written of [
      `--paper: ${paper};`,
      `--card: ${card};`,
      `--ink: ${ink};`,
      `--danger: ${danger};`,
    ])
      assert.ok(part.includes(written), written)
})
