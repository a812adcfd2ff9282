// Minutes grow with the voting list, so routes open and render them in a thread, and get only what they answer.

import type { Sql } from 'postgres'
import type { MeetingCaller } from '../../access/caller.ts'
import { type Brand, brandOf } from '../../edge/branding/brand.ts'
import { showsKey } from '../../edge/handles/key-cookie.ts'
import { pieceBytes } from '../../edge/http/body.ts'
import { type Deflated, inflatePieces } from '../../edge/threads/shared-bytes.ts'
import { chooseWords, type Words } from '../documents/record/words.ts'
import { finishing } from '../store/finishing.ts'
import type { RecordHead } from '../store/record.ts'
import { type Signing, threadedWithSigner } from '../store/threaded.ts'
import type { OpenedDocument, Refused } from './document-route.ts'
import type { KeyRequest } from './route.ts'
import { type Opened, Shelf } from './shelf.ts'

type CallerType = MeetingCaller['type']

/** What a thread knows of a request, with the minutes that it is about. */
export type MinutesRequest<Type extends CallerType = CallerType> = Opened &
  Pick<KeyRequest<Type>, 'sql' | 'read' | 'signer' | 'publicUrl' | 'caller'> &
  Readonly<{ shelf: Shelf; words: Words; brand: Brand | null; asked: URLSearchParams; isKeyShown: boolean }>

type PlainRequest<Type extends CallerType> = Pick<
  MinutesRequest<Type>,
  'publicUrl' | 'caller' | 'brand' | 'isKeyShown'
> &
  Readonly<{ languages: string; search: string }>

const shelf = new Shelf()

/** Makes `work` run in a thread, on a meeting's minutes. The result is null if there are none. */
export function threadedOnMinutes<Args extends unknown[], Result, Type extends CallerType = CallerType>(
  name: string,
  work: (request: MinutesRequest<Type>, ...args: Args) => Result | Promise<Result>,
): (request: KeyRequest<Type>, meeting: number, ...args: Args) => Promise<Result | null> {
  const job = threadedWithSigner(
    name,
    async ({ sql, retry: read, signer }: Signing<Sql>, meeting, plain: PlainRequest<Type>, ...args: Args) => {
      const opened = await shelf.open(sql, read, meeting, signer)
      const words = chooseWords(plain.languages)
      const asked = new URLSearchParams(plain.search)
      return opened && (await work({ ...plain, ...opened, sql, read, signer, shelf, words, asked }, ...args))
    },
  )
  return async ({ c, sql, read, signer, publicUrl, caller }, meeting, ...args) => {
    // Minutes that are being written are waited for, and not written twice.
    await finishing(meeting, () => Promise.resolve())
    const languages = c.req.header('accept-language') ?? ''
    const { search } = new URL(c.req.url)
    const plain = { publicUrl, caller, brand: brandOf(c), languages, search, isKeyShown: showsKey(c) }
    return await job({ sql, retry: read, signer }, meeting, plain, ...args)
  }
}

export type Piece = string | Uint8Array | Readonly<{ deflated: Deflated }>
export type Rendered = Readonly<{ head: RecordHead; pieces: readonly Piece[] }>

/** Sockets take no memory that threads share, so it is copied as the client reads. */
export async function* streamPieces({ pieces }: Rendered): AsyncGenerator<string | Uint8Array> {
  for (const piece of pieces) {
    if (typeof piece === 'string') yield piece
    else if ('deflated' in piece) yield* inflatePieces(piece.deflated)
    else for (let at = 0; at < piece.length; at += pieceBytes) yield piece.slice(at, at + pieceBytes)
  }
}

export const asDocument = (made: Rendered | Refused | null): OpenedDocument | Refused | null =>
  made && 'pieces' in made ? { head: made.head, write: () => streamPieces(made) } : made
