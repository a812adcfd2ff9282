import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { denoBinary } from '../../../test/support/server.ts'

test('on Deno, a tether that is called off sends no signal', async () => {
  const script = `
    import { setTimeout as wait } from 'node:timers/promises'
    import { tetherProcess } from ${JSON.stringify(new URL('tether.ts', import.meta.url).href)}
    let signals = 0
    process.on('SIGINT', () => signals++)
    for (let round = 0; round < 200; round++) {
      const release = tetherProcess(process.pid, 'INT')
      await wait(5)
      release()
    }
    await wait(100)
    console.log(String(signals))
    process.exit()`
  const { stdout } = await promisify(execFile)(denoBinary, ['eval', '--quiet', '--no-config', script])
  assert.equal(stdout, '0\n')
})
