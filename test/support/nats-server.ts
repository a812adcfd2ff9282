import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type Broker, hasProgram, startBroker } from './broker.ts'

export const hasNats = hasProgram('nats-server')

/**
 * NATS with JetStream and two users, both with the password `secret word`: `plenum`, and `reader`, which
 * cannot publish.
 */
export function startNats(): Promise<Broker> {
  return startNatsWith(`
    jetstream { store_dir: "FOLDER" }
    authorization {
      users = [
        { user: plenum, password: "secret word" }
        { user: reader, password: "secret word", permissions: { publish: { deny: ">" } } }
      ]
    }`)
}

/** NATS with these settings, and no others but its address. `FOLDER` stands for its folder. */
export function startNatsWith(settings: string): Promise<Broker> {
  return startBroker({
    command: 'nats-server',
    async prepare({ folder, port }) {
      const file = join(folder, 'nats.conf')
      // On a busy machine a login can take longer than the server waits by default.
      const patient = settings.replace('authorization {', 'authorization { timeout: 60\n')
      await writeFile(file, `listen: "127.0.0.1:${port}"\n${patient.replaceAll('FOLDER', folder)}`)
      return { args: ['-c', file] }
    },
  })
}

/**
 * Starts NATS with deploy/nats.conf as edited by `change`, at another address and with the password `secret`.
 */
export async function startOurNats(change = (conf: string): string => conf): Promise<Broker> {
  const ours = await readFile(new URL('../../deploy/nats.conf', import.meta.url), 'utf8')
  return await startBroker({
    command: 'nats-server',
    async prepare({ folder, port }) {
      const file = join(folder, 'nats.conf')
      const here = ours.replace('192.0.2.10:4222', `127.0.0.1:${port}`)
      await writeFile(file, change(here.replace(/password: ".*"/, 'password: "secret"')))
      return { args: ['-c', file] }
    },
  })
}
