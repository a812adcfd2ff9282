import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { cp, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { holdElection } from '../../../api-client/client.ts'
import { openAssociation } from '../../../support/association.ts'
import { decisionsOf } from '../../../support/decisions.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { followVote } from '../../../support/program.ts'
import { until } from '../../../support/until.ts'

test('a client that is generated from the OpenAPI document compiles, and holds an election', async (t) => {
  const club = await openAssociation(t, [], trustingMail)
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const { status, text, json } = await club.request('GET', '/api/v1/openapi.json', {})
  assert.equal(status, 200)

  const folder = await mkdtemp(join(tmpdir(), 'plenum-client-'))
  t.after(() => rm(folder, { recursive: true }))
  const run = (program: string, args: string) =>
    promisify(execFile)(process.execPath, [resolve(program), ...args.split(' ')], { cwd: folder })
  await writeFile(join(folder, 'openapi.json'), text)
  await cp('test/api-client/client.ts', join(folder, 'client.ts'))
  await symlink(resolve('node_modules'), join(folder, 'node_modules'))
  await run('test/api-client/node_modules/openapi-typescript/bin/cli.js', 'openapi.json -o api.ts')
  await run('node_modules/typescript/bin/tsc', '--noEmit --strict --skipLibCheck --ignoreConfig client.ts')

  const token = (await club.run('token', 'Client', '-write')).stdout.trim()
  const outcome = await holdElection(json.servers[0].url, token, async (id) => {
    const vote = await followVote(club, id)
    const mailedKeys = () =>
      smtp.received.flatMap((mail) => /\/join\/\d+\/([\w-]{54})/.exec(mail.text)?.[1] ?? [])
    await until('all are invited', () => mailedKeys().length === 3, 20_000)
    for (const [n, key] of mailedKeys().entries())
      await vote.at(`/meeting/${id}/${key}`, 'answers', {
        answers: [{ item: 1, choice: n === 0 ? [1, 0] : [0, 1] }],
      })
    await vote.end()
    await decisionsOf(club)
  })
  assert.deepEqual(outcome, {
    voters: 3,
    mailed: 3,
    counts: ['Quin 2', 'Pia 1'],
    outcome: 'Gewählt',
    worded: ['Quin 2, Pia 1', 'Gewählt: Quin'],
    refusal: 'members.0.name',
  })
})
