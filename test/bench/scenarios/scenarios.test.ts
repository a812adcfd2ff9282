import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { after, suite, test } from 'node:test'
import { onlyNamed, usualScenarios } from '../../../bench/scenarios/all.ts'
import { tether } from '../../../src/edge/process/tether.ts'
import { until } from '../../support/until.ts'

const names = [...usualScenarios(), ...onlyNamed].map(({ name }) => name)
/** Tiny scenarios mostly wait, so two benchmarks run side by side. */
const lanes = 2

function startBench(chosen) {
  const child = spawn(process.execPath, ['bench/run.ts', '--tiny', ...chosen])
  tether(child, 'KILL')
  const bench = { output: '', ended: once(child, 'close'), hasEnded: false }
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => (bench.output += text))
  child.once('close', () => (bench.hasEnded = true))
  return bench
}

suite('every scenario of the benchmarks has a tiny form', { concurrency: lanes }, () => {
  for (let lane = 0; lane < lanes; lane++)
    suite(`part ${lane + 1}`, { concurrency: 1 }, () => {
      const chosen = names.filter((_, at) => at % lanes === lane)
      const bench = startBench(chosen)
      after(() => bench.ended)
      for (const name of chosen)
        test(`${name} plays to its end, and loses nothing`, async () => {
          const result = new RegExp(`^\\{"scenario":"${name}",.*\\}$`, 'm')
          const failure = () => bench.output.split(`\n${name}: failed:`)[1]
          const isOver = () => result.test(bench.output) || failure() !== undefined || bench.hasEnded
          await until(`the end of ${name}`, isOver, 90_000)
          const [line] = result.exec(bench.output) ?? assert.fail(failure() ?? bench.output.slice(-2000))
          const { lost, repeated } = JSON.parse(line)
          assert.deepEqual({ lost, repeated }, { lost: 0, repeated: 0 })
        })
    })
})
