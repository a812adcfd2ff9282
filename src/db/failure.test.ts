import assert from 'node:assert/strict'
import { test } from 'node:test'
import { PostgresError } from 'postgres'
import { explainRefusal, isRefused, isSchemaFault, isUnavailable } from './failure.ts'

/** A PostgreSQL error as the driver throws it. */
const reported = (code: string, severity = 'ERROR'): Error =>
  new PostgresError({
    code,
    severity,
    message: 'some words',
  })

const kindOf = (error: unknown): string =>
  [isUnavailable(error) && 'unavailable', isRefused(error) && 'refused'].filter(Boolean).join(' and ')

test('a transient error is not mistaken for a refusal, nor the other way round', () => {
  const passing = ['08006', '40001', '40P01', '53100', '53300', '55P03', '57014', '57P01', '58030', '25006']
  for (const code of [...passing, '25P02', '25P03', '26000'])
    assert.equal(kindOf(reported(code)), 'unavailable')
  const lasting = ['22P05', '22001', '23502', '23503', '23514', 'P0001', '54000', '0A000', '42501', '42703']
  for (const code of [...lasting, '428C9', 'P0002', '44000', '2200H', 'XX001', 'ZZ999'])
    assert.equal(kindOf(reported(code)), 'refused')
})

test('errors about a table or a privilege are distinguished from errors in the data sent', () => {
  for (const code of ['42501', '42703', '42P01']) assert.ok(isSchemaFault(reported(code)))
  for (const code of ['23514', '22P05', 'P0001', '57014']) assert.ok(!isSchemaFault(reported(code)))
})

test('an error that ends the connection is not a refusal of the work on that connection', () => {
  for (const code of ['28P01', '3D000', '42501']) assert.equal(kindOf(reported(code, 'FATAL')), '')
})

test('an error that does not come from PostgreSQL is not a refusal', () => {
  assert.equal(kindOf(Object.assign(new Error('lost'), { code: 'EPIPE' })), 'unavailable')
  for (const error of [new Error('ours'), Object.assign(new Error('odd'), { code: '23503' }), null, 'PL001'])
    assert.equal(isRefused(error), false)
})

test('the failure of a write that was decided on stale state is not a refusal', () => {
  for (const code of ['PL001', 'PL002']) assert.equal(kindOf(reported(code)), '')
})

test('an explanation contains nothing from the database’s message', () => {
  for (const code of ['P0001', '22P05', '22001'])
    assert.doesNotMatch(explainRefusal(reported(code)), /some words/)
})
