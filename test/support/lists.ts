// Reads lists of members as the page and `plenum import` do, on 15 June 2026.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { strToU8 } from 'fflate'
import { guessLayout, likeliestSheet } from '../../src/association/list/layout.ts'
import { readList } from '../../src/association/list/list.ts'
import { ListError } from '../../src/association/list/remark.ts'
import { readSheets } from '../../src/association/list/sheets.ts'
import type { Choices } from '../../src/association/list/types.ts'
import * as yamlParser from '../../src/association/list/yaml-parser.ts'
import { sheetOfYaml } from '../../src/association/list/yaml.ts'

type Content = string | Uint8Array

export const today = '2026-06-15'

export const fileOf = (name: string) => readFileSync(new URL(`../files/members/${name}`, import.meta.url))

export function read(content: Content, choices: Choices = {}, encoding?: string) {
  const found = readSheets(typeof content === 'string' ? strToU8(content) : content, encoding)
  const sheets = 'yaml' in found ? [sheetOfYaml(found.yaml, yamlParser)] : found
  const sheet = sheets[likeliestSheet(sheets)]!
  return readList(sheet, guessLayout(sheet), choices, today)
}

export const column = (content: Content, field: string, choices?: Choices) =>
  read(content, choices).members.map((member) => (member as Record<string, unknown>)[field])

/** Each remark as its code, and what it is about. */
export const remarks = (content: Content, choices?: Choices) =>
  read(content, choices).remarks.map(({ code, values }) =>
    `${code} ${values['rows'] ?? values['word'] ?? values['factor'] ?? values['column'] ?? ''}`.trim(),
  )

export const refused = (content: Content, code: string, values?: object) =>
  assert.throws(
    () => read(content),
    (error) => {
      assert.ok(error instanceof ListError, String(error))
      assert.deepEqual(error.remark, { code, values: values ?? error.remark.values })
      return true
    },
  )
