import assert from 'node:assert/strict'
import { test } from 'node:test'
import { inspect, isDeepStrictEqual } from 'node:util'
import { isRejection } from '../../src/hub/rejection.ts'

const partial = new WeakSet<object>()

/** Stands for any object that has these fields. */
export function like(fields: object): object {
  partial.add(fields)
  return fields
}

/** What is compared of a result: of a refusal its code, and for `like()` only its fields. */
function comparedPart(actual, expected): unknown {
  if (typeof actual !== 'object' || actual === null) return actual
  if (partial.has(expected))
    return Object.fromEntries(
      Object.keys(expected).map((key) => [key, comparedPart(actual[key], expected[key])]),
    )
  if (Array.isArray(actual)) return actual.map((one, n) => comparedPart(one, expected?.[n]))
  return isRejection(actual) ? actual.code : actual
}

const show = (value: unknown): string => inspect(value, { depth: 6, breakLength: Infinity, compact: true })

/** Tests a rule by a table. A row has the arguments, and last the result. A failure lists every wrong row. */
export function testRows(title: string, rule, rows: readonly (readonly unknown[])[]): void {
  test(title, () => {
    const wrong = rows.flatMap((row, n) => {
      const expected = row.at(-1)
      try {
        const actual = comparedPart(rule(...row.slice(0, -1)), expected)
        return isDeepStrictEqual(actual, expected)
          ? []
          : `row ${n + 1} gives ${show(actual)}, not ${show(expected)}`
      } catch (error) {
        return `row ${n + 1} throws ${show(error)}`
      }
    })
    assert.ok(wrong.length === 0, wrong.join('\n'))
  })
}
