import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/**
 * Returns a free TCP port on 127.0.0.1: the first from `preferred` on, or else a random one. A random port stays
 * reserved while this process lives, even during a server's restart.
 */
export async function freePort(preferred?: number): Promise<number> {
  for (let attempt = 0; attempt < 200; attempt++) {
    // Below every system's ephemeral range. Otherwise an outgoing connection could take the port of a server
    // that is being restarted.
    const port = preferred === undefined ? randomInt(20_000, 32_000) : preferred + attempt
    if ((preferred !== undefined || reserve(port)) && (await isFree(port))) return port
  }
  throw new Error('no free TCP port found on 127.0.0.1')
}

function reserve(port: number): boolean {
  // One account cannot write into the folder that another has made.
  const folder = join(tmpdir(), `plenum-ports-${process.getuid?.() ?? 0}`)
  const file = join(folder, String(port))
  try {
    mkdirSync(folder, { recursive: true })
    if (!isHeld(file)) rmSync(file, { force: true })
    writeFileSync(file, String(process.pid), { flag: 'wx' })
    return true
  } catch {
    return false
  }
}

function isHeld(file: string): boolean {
  try {
    process.kill(Number(readFileSync(file, 'utf8')), 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

async function isFree(port: number): Promise<boolean> {
  const probe = createServer()
  try {
    probe.listen(port, '127.0.0.1')
    await once(probe, 'listening')
    return true
  } catch {
    return false
  } finally {
    probe.close()
  }
}
