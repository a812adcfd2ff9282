import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { until } from './until.ts'

export const demoScript = fileURLToPath(new URL('../../demo/start.ts', import.meta.url))

/** Where the printed links lead, and the chair's as it is printed. The chair's are empty without a sample meeting. */
export type Demo = Readonly<{
  entrance: string
  chair: string
  organiser: string
  home: string
  stop: () => Promise<void>
}>

export async function newDemoFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-demo-'))
  // When running as root, PostgreSQL's account needs access to this folder.
  await chmod(folder, 0o755)
  return folder
}

/** Runs `npm start` without its build. */
export async function startDemo(folder: string, ...flags: string[]): Promise<Demo> {
  const demo = spawn(process.execPath, [demoScript, '--folder', folder, ...flags])
  const ended = once(demo, 'close')
  const stop = async (): Promise<void> => {
    demo.kill('SIGTERM')
    await ended
  }
  let said = ''
  for (const stream of [demo.stdout, demo.stderr])
    stream.on('data', (part: Buffer) => (said += part.toString()))
  try {
    await until('the demo has said all', () => said.includes('Ctrl-C') || demo.exitCode !== null, 60_000)
  } finally {
    if (!said.includes('Ctrl-C')) await stop()
  }
  if (demo.exitCode !== null) throw new Error(`The demo has ended: ${said}`)
  const links = said.match(/http:\S+/g) ?? []
  const having = (part: string): string => links.find((link) => link.includes(part)) ?? ''
  const follow = async (link = ''): Promise<string> =>
    (link && (await fetch(link, { redirect: 'manual' })).headers.get('location')) || link
  const entrance = having('/meeting/')
  return {
    entrance,
    chair: await follow(entrance),
    organiser: having('/organise#'),
    home: await follow(links.at(-1)),
    stop,
  }
}
