import { randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { sign } from 'hono/jwt'
import { startApplication } from './presence-application.ts'

const users = ['Ada', 'Ben']

/** A link that logs somebody in. It is valid until the next start, and on a device until they log out there. */
export type PresencePage = Readonly<{ user: string; path: string }>

/** The flags that enable presence, and fresh pages for two people who can see each other. */
type SamplePresence = Readonly<{ flags: string[]; pages: () => Promise<PresencePage[]> }>

const newSecret = (): string => randomBytes(32).toString('base64url')

/**
 * Starts the sample application of the Plenum at the URL `server`, and writes their secrets to `folder`.
 * `renewPages` is called after a logout.
 */
export async function preparePresence(
  folder: string,
  server: string,
  renewPages: () => Promise<void>,
): Promise<SamplePresence> {
  const [tokenKey, apiKey, hookSecret] = [newSecret(), newSecret(), newSecret()]
  // Token timestamps are in whole seconds, and must be later than the logout.
  const onLogout = (): Promise<void> => wait(1000).then(renewPages)
  const flags = [
    '-presence',
    '-presence-actions',
    await startApplication({ server, users, apiKey, hookSecret, onLogout }),
  ]
  const secrets = { jwtkey: tokenKey, keys: `demo:${apiKey}`, 'webhook-secret': hookSecret }
  for (const [name, secret] of Object.entries(secrets)) {
    const file = join(folder, `presence.${name}`)
    await writeFile(file, secret, { mode: 0o600 })
    flags.push(`-presence-${name}`, file)
  }
  return { flags, pages: () => Promise.all(users.map((user) => pageOf(user, tokenKey))) }
}

async function pageOf(user: string, key: string): Promise<PresencePage> {
  const iat = Math.floor(Date.now() / 1000)
  const token = await sign(
    { sub: user, iat, exp: iat + 365 * 86_400, watch: users, links: users },
    key,
    'HS256',
  )
  const fragment = new URLSearchParams({ watch: users.filter((other) => other !== user).join(), token })
  return { user, path: `/presence#${fragment.toString()}` }
}
