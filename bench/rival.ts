import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { accessSync, closeSync, constants, existsSync, openSync, statSync } from 'node:fs'
import { connect } from 'node:net'
import { basename, join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { freePort } from '../demo/port.ts'
import { tether } from '../src/edge/process/tether.ts'

/** What this build is compared with: another build of Plenum, or a peer, which is any server of the meeting protocol. */
export type Rival = { name: string; bundle: string } | { name: string; peer: string }

/** A running server of the meeting protocol. */
export type Server = { pid: number; port: number; stop: () => Promise<unknown> }

const listenWithinMs = 20_000

/** Finds out what the path given to `--against` is, or throws an error that says why it will not do. */
export function rivalAt(path: string): Rival {
  const refusal = (why: string): Error =>
    new Error(
      `--against takes a built checkout of Plenum or the program of another server, but ${path} ${why}`,
    )
  if (!existsSync(path)) throw refusal('does not exist')
  if (statSync(path).isDirectory()) {
    const bundle = join(path, 'dist/plenum.js')
    if (!existsSync(bundle)) throw refusal('has no dist/plenum.js')
    return { name: 'other build', bundle }
  }
  try {
    accessSync(path, constants.X_OK)
  } catch {
    throw refusal('is not executable')
  }
  return { name: basename(path), peer: path }
}

/** Starts a peer with the flags of pgeu-meetingserver. Its output goes to a file, so that it never waits for a reader. */
export async function startPeer(program: string, database: string, logFile: string): Promise<Server> {
  const port = await freePort()
  const flags = ['-origin', 'http://localhost', '-dburl', database, '-listen', `127.0.0.1:${port}`]
  // As for Plenum, the developer's shell must not configure it.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(PLENUM_|PG|NODE_)/.test(name)),
  )
  const log = openSync(logFile, 'w')
  const child = spawn(program, flags, { stdio: ['ignore', log, log], env })
  closeSync(log)
  await once(child, 'spawn')
  tether(child, 'KILL')
  const hasEnded = (): boolean => child.exitCode !== null || child.signalCode !== null
  const stop = async (): Promise<void> => {
    if (hasEnded()) return
    child.kill('SIGKILL')
    await once(child, 'exit')
  }
  for (const deadline = performance.now() + listenWithinMs; performance.now() < deadline; await wait(20)) {
    if (hasEnded()) break
    if (await isListening(port)) return { pid: child.pid ?? -1, port, stop }
  }
  const what = hasEnded() ? 'ended before it listened' : `did not listen within ${listenWithinMs / 1000} s`
  await stop()
  throw new Error(`${program} was started with -origin, -dburl and -listen, and ${what}`)
}

async function isListening(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1')
  try {
    await once(socket, 'connect')
    return true
  } catch {
    return false
  } finally {
    socket.destroy()
  }
}
