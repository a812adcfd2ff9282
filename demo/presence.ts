import { randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { sign } from 'hono/jwt'

const users = ['Ada', 'Ben'] as const

/**
 * The flags that enable presence, and pages for two people who can see each other. They are valid until the next start.
 */
export type SamplePresence = Readonly<{ flags: string[]; pages: readonly { user: string; path: string }[] }>

/** `folder`: where the key of their tokens is kept for the server. */
export async function preparePresence(folder: string): Promise<SamplePresence> {
  const key = randomBytes(32).toString('base64url')
  const file = join(folder, 'presence.key')
  await writeFile(file, key, { mode: 0o600 })
  const exp = Math.floor(Date.now() / 1000) + 365 * 86_400
  const pages = users.map(async (user) => {
    const token = await sign({ sub: user, exp, watch: [...users], links: [...users] }, key, 'HS256')
    const fragment = new URLSearchParams({ watch: users.filter((other) => other !== user).join(), token })
    return { user, path: `/presence#${fragment.toString()}` }
  })
  return { flags: ['-presence', '-presence-jwtkey', file], pages: await Promise.all(pages) }
}
