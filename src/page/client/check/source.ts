import { isArchive } from '../../../belenios/is-archive.ts'
import { decodeJson, type JsonFile } from '../../../edge/files/json-file.ts'
import { checkSize, FileError, type FileFault, mib } from '../../../edge/files/text-file.ts'
import { usualMib } from '../../../meeting/minutes/check-file.ts'
import type { ArchiveFacts, MinutesFacts } from '../../../meeting/minutes/facts.ts'
import { canonical } from '../../../meeting/minutes/hashes.ts'
import { read } from '../kit/request.ts'

export type Unread = 'other' | 'saved' | 'large' | 'unreadable' | 'absent' | 'offline'

/** A file to check: JSON, or the bytes of an election's archive. `name` is null if it came from this server. */
export type Source = Readonly<{
  name: string | null
  file: JsonFile | Uint8Array | Unread
  /** The archive that goes with the minutes of a secret vote over days. */
  archive?: Uint8Array | undefined
  /** The file of proofs that goes with an archive. */
  proofs?: string | undefined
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
    return isArchive(bytes) ? bytes : decodeJson(bytes, { maxBytes })
  } catch (error) {
    if (!(error instanceof FileError)) return 'unreadable'
    // People also bring the minutes as a page, a text or a table.
    const isOther = error.fault === 'json' && !/^\s*[[{]/.test(await blob.slice(0, 100).text())
    return isOther ? 'other' : faults[error.fault]
  }
}

type Json = { format?: string; facts?: Partial<MinutesFacts> } | null

const jsonIn = (file: Source['file']): Json =>
  typeof file === 'object' && 'json' in file ? (file.json as Json) : null
const archiveNamedIn = (file: Source['file']): ArchiveFacts | undefined => jsonIn(file)?.facts?.long?.archive
const proofsIn = (file: Source['file']): string | undefined =>
  jsonIn(file)?.format === 'plenum-proofs-1' ? canonical(jsonIn(file)) : undefined

/** Minutes, archive and proofs belong together, whether they are chosen at once or the others after the minutes. */
export async function chosen(files: readonly File[], before: Promise<Source> | null): Promise<Source> {
  const read = await Promise.all(
    files.map(async (file): Promise<Source> => ({ name: file.name, file: await decode(file) })),
  )
  const archive = read.map(({ file }) => file).find((file) => file instanceof Uint8Array)
  const proofs = read.map(({ file }) => proofsIn(file)).find(Boolean)
  const all = archive || proofs ? [...read, await before] : []
  const main =
    all.find((one) => one && archiveNamedIn(one.file)) ?? all.find((one) => one?.file instanceof Uint8Array)
  if (!main) return read[0] ?? { name: null, file: 'unreadable' }
  return { ...main, archive: archive ?? main.archive, proofs: proofs ?? main.proofs }
}

/** Whether this page's address has a meeting and a key. */
export const isAtMeeting = (): boolean => /\/meeting\/\d+\/[^/]+\/check$/.test(location.pathname)

/** Fetches the meeting's minutes, or the ballots of one of its votes. */
export async function fetched(poll: string | null): Promise<Source> {
  try {
    const answer = await read(poll !== null && /^\d+$/.test(poll) ? `ballots/${poll}.json` : 'minutes.json')
    if (!answer.ok) return { name: null, file: answer.status === 404 ? 'absent' : 'offline' }
    const file = await decode(await answer.blob())
    const beside = async (name: string): Promise<Source['file']> =>
      await decode(await (await read(name)).blob())
    const archive = archiveNamedIn(file) && (await beside('election.bel'))
    const proofs = archiveNamedIn(file)?.proofs && proofsIn(await beside('election.proofs.json'))
    return { name: null, file, proofs, ...(archive instanceof Uint8Array && { archive }) }
  } catch {
    return { name: null, file: 'offline' }
  }
}
