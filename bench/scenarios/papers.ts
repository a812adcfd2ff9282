import assert from 'node:assert/strict'
import { createHash, randomBytes } from 'node:crypto'
import { createWriteStream, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { addMembers } from '../../src/association/roll.ts'
import { Association, somePlan } from '../../test/support/association.ts'
import { dataFolder } from '../../test/support/data-folder.ts'
import { openMailServer, trustingMail } from '../../test/support/mail-server.ts'
import type { Plenum } from '../../test/support/server.ts'
import { until } from '../../test/support/until.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'

const [count, bytes] = [sized(50, 2), sized(20, 1) * 1024 * 1024]
const flags = ['-backups', 'none']

/** Empty once the process has ended. */
function aboutProcess(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8')
  } catch {
    return ''
  }
}

const familyOf = (pid: number): number[] => [
  pid,
  ...(aboutProcess(pid, `task/${pid}/children`).match(/\d+/g) ?? []).map(Number).flatMap(familyOf),
]

/** The memory of these processes and their descendants. Pages that they share count once (PSS). */
const megabytesOf = (pids: number[]): number =>
  [...new Set(pids.flatMap(familyOf))].reduce(
    (sum, pid) => sum + Number(/^Pss:\s*(\d+)/m.exec(aboutProcess(pid, 'smaps_rollup'))?.[1] ?? 0) / 1024,
    0,
  )

async function hashAt(address: string): Promise<string> {
  const hash = createHash('sha256')
  for await (const piece of (await fetch(address)).body ?? []) hash.update(piece)
  return hash.digest('hex')
}

export const papers: Scenario = {
  name: 'papers',
  about:
    '50 papers of 20 MB are stored, served, mailed, backed up and restored, with the PostgreSQL of -data',
  async play(stage) {
    const options = { ...stage.program, env: trustingMail }
    let folder = await dataFolder(stage, 'club', options)
    const server = await folder.start(flags)
    const processes: Plenum[] = [server]
    const figures: Record<string, number> = {}
    async function measure(step: string, work: () => Promise<unknown>): Promise<void> {
      const name = `${step}: MB at most`
      const look = async (): Promise<void> => {
        const pids = [(await folder.postgres()) ?? 0, ...processes.map(({ pid }) => pid)]
        figures[name] = Math.max(figures[name] ?? 0, megabytesOf(pids))
      }
      const watch = setInterval(() => void look(), 1000)
      await work().finally(() => clearInterval(watch))
      await look()
    }

    const link = (): string => server.stdout.find((line) => line.includes('/organise#'))?.trim() ?? ''
    await until("the organiser's link", () => link() !== '')
    const { origin } = new URL(link())
    // Only its requests are used, which need no database.
    const club = new Association(null as never, origin, link())
    club.cookie = await club.signIn()
    const members = ['Ada', 'Bo', 'Cy'].map((name) => ({ name, email: `${name}@example.org` }))
    const chairs = await folder.query((sql) => sql.begin((tx) => addMembers(tx, members)))
    const schedule = async (): Promise<string> =>
      `/meetings/${(await club.ok('POST', '/meetings', { ...somePlan, chairs })).id}`
    const [large, small] = [await schedule(), await schedule()]
    await folder.query((sql) => sql`update plenum.details set unseen = '{}'`)
    // All but a twentieth repeats itself, because gzip takes two seconds for a paper of random bytes.
    const body = randomBytes(bytes)
      .fill(randomBytes(4099), Math.floor(bytes / 20))
      .fill('%PDF-', 0, 5)
    const hash = createHash('sha256').update(body).digest('hex')
    const { path } = await club.ok('POST', `${large}/pass`)
    const ids: number[] = []
    let lost = 0
    const fetchAll = async ({ listen }: Plenum): Promise<void> => {
      const hashes = await Promise.all(ids.map((id) => hashAt(`http://${listen}${path}/papers/${id}`)))
      lost += hashes.filter((one) => one !== hash).length
    }

    await measure('store', async () => {
      for (let n = 0; n < count; n++)
        ids.push((await club.ok('POST', `${large}/papers?name=${n}.pdf`, body)).id)
    })
    await measure('serve all at once', () => fetchAll(server))
    await measure('mail', async () => {
      const mailbox = await openMailServer(stage)
      await club.ok('PUT', '/mail', mailbox.settings)
      // Papers of more than 5 MB in all are only linked.
      await club.ok('POST', `${small}/papers?name=attached.pdf`, body.subarray(0, bytes / 4))
      for (const meeting of [large, small])
        await club.ok('POST', `${meeting}/invitations/mails`, { whom: 'toInvite' })
      await mailbox.has(2 * members.length)
    })
    const file = join(folder.around, 'download.plenum')
    await measure("the organiser's backup", async () => {
      const answer = await fetch(`${origin}/organise/api/backup`, {
        method: 'POST',
        headers: { origin, cookie: club.cookie },
      })
      await pipeline(answer.body ?? [], createWriteStream(file))
    })
    await server.kill()
    folder = await dataFolder(stage, 'restored', options)
    await measure('restore', async () => {
      const running = await folder.begin(['restore', file])
      processes.push(running)
      assert.equal((await running.exited).code, 0, running.stderr.join('\n'))
    })
    await fetchAll(await folder.start(flags))
    const value = Math.max(...Object.values(figures)) / ((count * bytes) / 1024 / 1024)
    return {
      figures,
      goals: [{ name: "most memory, as a part of the papers' size", value, atMost: 0.4 }],
      lost,
      repeated: 0,
    }
  },
}
