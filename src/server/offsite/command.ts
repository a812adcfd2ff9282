import type { Sql } from 'postgres'
import { onOff, UsageError } from '../../config/flag.ts'
import { copyWords, isCopy } from '../../db/backup/restored.ts'
import { describeError } from '../../db/pool.ts'
import { SetupError } from '../../db/schema.ts'
import type { DoorCommand, Outcome, OwnFlag } from '../../hub/door.ts'
import { hasOrganisers } from '../restored.ts'
import { makeKey } from './age.ts'
import { askSecret } from './ask-secret.ts'
import { caveatsOf, troubleOf } from './plan.ts'
import type { Place } from './remote.ts'
import { readOffsite } from './store.ts'
import { measureBackup, tryPlace } from './trial.ts'

type Setting = Omit<Place, 'password'> & { isKeyNew: boolean }
type Asked = Setting | 'show' | 'none'

const word = (value: string, help: string): OwnFlag<string | null> => ({
  value,
  default: '',
  help,
  takes: 'a word',
  parse: (text) => text || null,
})

function parse([address, ...rest]: readonly string[], flags: Readonly<Record<string, unknown>>): Asked {
  const { user: login, s3: region } = flags as Record<'user' | 's3', string | null>
  const isKeyNew = flags['newkey'] === true
  if (address === undefined && login === null && region === null && !isKeyNew) return 'show'
  if (address === 'none') return 'none'
  if (!address || !URL.canParse(address) || rest.length > 0 || login === null)
    throw new UsageError('offsite takes the https address of a folder and -user, or none')
  const { protocol, hostname, origin, pathname, href } = new URL(address)
  if (
    protocol !== 'https:' &&
    !(protocol === 'http:' && /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(hostname))
  )
    throw new UsageError('offsite takes an https address, as the password is sent there')
  if (href !== origin + pathname)
    throw new UsageError('offsite takes an address without a name, a password, ? or #')
  if (region !== null && pathname === '/') throw new UsageError('with -s3 the address is https://HOST/BUCKET')
  return { url: href.replace(/\/*$/, '/'), region, login, isKeyNew }
}

async function show(sql: Sql): Promise<Outcome> {
  const place = await readOffsite(sql)
  if (!place) return { ok: false, text: 'no backups are sent off-site' }
  const trouble = (await isCopy(sql)) ? copyWords : troubleOf(place)
  const warnings = [...(trouble ? [trouble] : []), ...caveatsOf(place.inventory)]
  const last = place.copiedAt
    ? `the last is of ${place.copiedAt.toISOString()}`
    : 'the first is still to come'
  return {
    ok: trouble === null,
    text: `backups go to ${place.url}; ${last}${warnings.map((warning) => `\nbut: ${warning}`).join('')}`,
  }
}

async function set(sql: Sql, { isKeyNew, ...asked }: Setting): Promise<Outcome> {
  if (!(await hasOrganisers(sql))) throw new SetupError("offsite is for an association's own database")
  const password = await askSecret(asked.region === null ? 'Password' : 'Secret access key')
  if (password === '') throw new SetupError('offsite reads the password from standard input, and got none')
  const place = { ...asked, password }
  const warnings = await tryPlace(place, await measureBackup(sql)).catch((error: unknown) => {
    throw new SetupError(`${place.url} cannot be used: ${describeError(error)}; nothing is changed`)
  })
  const known = isKeyNew ? null : await readOffsite(sql)
  const { key, recipient } = known ? { key: null, recipient: known.recipient } : await makeKey()
  await sql.begin(async (tx) => {
    await tx`delete from plenum.offsite`
    await tx`insert into plenum.offsite ${tx({ ...place, recipient })}`
  })
  const about = key
    ? `Only this key opens them. It is not stored, and is never shown again. Keep it away from the server, with two people:\n\n${key}\n`
    : 'The key stays the same.'
  warnings.push('Plenum cannot see whether the place keeps deleted backups in a trash bin or in snapshots')
  const aside = warnings.map((warning) => `note: ${warning}`).join('\n')
  return { ok: true, text: `The server will send its backups to ${place.url}\n${about}`, aside }
}

export const offsiteCommand: DoorCommand<Asked> = {
  name: 'offsite',
  args: '[URL]',
  help: 'send encrypted backups to a WebDAV folder or an S3 bucket',
  manual:
    'Has the server send encrypted backups to URL, which is tried first. It reads the password from standard input, and prints the key once. The server needs -data or -backups. Without URL it says whether they arrive; none ends them.',
  flags: {
    user: word('NAME', "the name to sign in with, or S3's access key ID"),
    s3: word('REGION', 'URL is https://HOST/BUCKET of S3, in this region'),
    newkey: { ...onOff, help: 'replace the key; earlier backups still need the old one' },
  },
  parse,
  async run(sql, asked) {
    if (asked === 'show') return await show(sql)
    if (asked !== 'none') return await set(sql, asked)
    await sql`delete from plenum.offsite`
    return { ok: true, text: 'no more backups are sent off-site; those that are there stay' }
  },
}
