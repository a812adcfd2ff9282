import assert from 'node:assert/strict'
import { test } from 'node:test'
import { presets } from '../../assembly/presets.ts'
import { minutesTexts } from './document.ts'
import { rulesInForce } from './rules-in-force.ts'

test("only the minutes of earlier meetings cite Delaware's section 222", () => {
  const source =
    'United States, Delaware General Corporation Law, for nonstock corporations: § 215 (a quorum of one third, proxies, a majority of those present or represented, directors by plurality), § 222 (ten days of notice), §§ 275, 276 (a majority of all members to dissolve).'
  const t = minutesTexts('en')
  assert.match(JSON.stringify(rulesInForce(presets.us, t)), /§§ 215, 275 and 276/)
  assert.match(JSON.stringify(rulesInForce({ ...presets.us, source }, t)), /§§ 215, 222, 275 and 276/)
})
