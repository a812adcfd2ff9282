import { isArchive } from '../../../belenios/is-archive.ts'
import { decodeJson, type JsonFile } from '../../../edge/files/json-file.ts'
import { checkSize, FileError, type FileFault, mib } from '../../../edge/files/text-file.ts'
import { usualMib } from '../../../meeting/minutes/check-file.ts'
import type { MinutesFacts } from '../../../meeting/minutes/facts.ts'
import { read } from '../kit/request.ts'

export type Unread = 'other' | 'saved' | 'large' | 'unreadable' | 'absent' | 'offline'

/** A file to check: JSON, or the bytes of an election's archive. `name` is null if it came from this server. */
export type Source = Readonly<{
  name: string | null
  file: JsonFile | Uint8Array | Unread
  /** The archive that goes with the minutes of a secret vote over days. */
  archive?: Uint8Array
}>

const maxBytes = usualMib * mib

const faults: Readonly<Record<FileFault, Unread>> = {
  ...{ unreadable: 'unreadable', large: 'large', deep: 'other' },
  ...{ document: 'other', encoding: 'saved', json: 'saved' },
}

async function decode(blob: Blob): Promise<Source['file']> {
  try {
    checkSize(blob.size, maxBytes)
    const bytes = new Uint8Array(await blob.arrayBuffer())
    return isArchive(bytes) ? bytes : decodeJson(bytes, { maxBytes, isUnicode: true })
  } catch (error) {
    if (!(error instanceof FileError)) return 'unreadable'
    // People also bring the minutes as a page, a text or a table.
    const isOther = error.fault === 'json' && !/^\s*[[{]/.test(await blob.slice(0, 100).text())
    return isOther ? 'other' : faults[error.fault]
  }
}

const namesArchive = (file: Source['file']): boolean =>
  typeof file === 'object' &&
  'json' in file &&
  Boolean((file.json as { facts?: Partial<MinutesFacts> } | null)?.facts?.long?.archive)

/** Minutes and their archive belong together, whether they are chosen at once or the archive after the minutes. */
export async function chosen(files: readonly File[], before: Promise<Source> | null): Promise<Source> {
  const read = await Promise.all(
    files.map(async (file): Promise<Source> => ({ name: file.name, file: await decode(file) })),
  )
  const archive = read.map(({ file }) => file).find((file) => file instanceof Uint8Array)
  const minutes = archive && [...read, await before].find((one) => one && namesArchive(one.file))
  return minutes ? { ...minutes, archive } : (read[0] ?? { name: null, file: 'unreadable' })
}

/** Whether this page's address has a meeting and a key. */
export const isAtMeeting = (): boolean => /\/meeting\/\d+\/[^/]+\/check$/.test(location.pathname)

/** Fetches the meeting's minutes, or the ballots of one of its votes. */
export async function fetched(poll: string | null): Promise<Source> {
  try {
    const answer = await read(poll !== null && /^\d+$/.test(poll) ? `ballots/${poll}.json` : 'minutes.json')
    if (!answer.ok) return { name: null, file: answer.status === 404 ? 'absent' : 'offline' }
    const file = await decode(await answer.blob())
    const archive = namesArchive(file) && (await decode(await (await read('election.bel')).blob()))
    return { name: null, file, ...(archive instanceof Uint8Array && { archive }) }
  } catch {
    return { name: null, file: 'offline' }
  }
}
