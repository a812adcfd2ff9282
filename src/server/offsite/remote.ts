// A folder of WebDAV or S3. It uses node:http, which streams a body of known length on both runtimes.

import { createHash } from 'node:crypto'
import { request as http, type IncomingMessage } from 'node:http'
import { request as https } from 'node:https'
import { pipeline } from 'node:stream/promises'
import { codeOf, describeError } from '../../db/pool.ts'
import { SetupError } from '../../db/schema.ts'
import { elementText, PlaceRefusal, readRefusal } from './refusal.ts'

/** `url` ends in a slash. With a `region` it is S3's, and its path begins with the bucket. */
export type Place = Readonly<{ url: string; region: string | null; login: string; password: string }>
export type Upload = Readonly<{ size: number; parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array> }>
export type SentFile = Readonly<{ name: string; size: number; sha256: string }>

const silenceMs = 120_000
const maxListingBytes = 8_000_000

/** How long a place gets to refuse a file from its announced size. */
const announceMs = 5000

/** The file at the place is missing, or differs from what was sent. */
export class BadCopy extends SetupError {}

export class Remote {
  readonly #place: Place
  readonly #signal: AbortSignal
  readonly #basicLogin: string
  #hasVersions: boolean

  constructor(place: Place, signal: AbortSignal, hasVersions = false) {
    this.#hasVersions = hasVersions
    this.#place = place
    this.#signal = signal
    this.#basicLogin = Buffer.from(`${place.login}:${place.password}`).toString('base64')
  }

  /** Whether the bucket has shown, now or earlier, that it keeps versions. */
  get hasVersions(): boolean {
    return this.#hasVersions
  }

  /**
   * Stores a file. Unlike S3, WebDAV may keep the part that a dying server has sent, so there the file is called
   * `interim` until all of it is there.
   */
  async put(name: string, interim: string, { size, parts }: Upload): Promise<SentFile> {
    const first = this.#place.region === null ? interim : name
    const sent = createHash('sha256')
    async function* hashed(): AsyncGenerator<Uint8Array> {
      for await (const part of parts) {
        sent.update(part)
        yield part
      }
    }
    try {
      ;(await this.#ask('PUT', first, { upload: { size, parts: hashed() } })).resume()
    } catch (error) {
      const isCut = codeOf(error) === 'ECONNRESET' || codeOf(error) === 'EPIPE'
      const cause = isCut ? await this.#explainCut(first, size) : error
      if (first !== name) await this.remove(first).catch(() => undefined)
      throw cause
    }
    if (first !== name) (await this.#ask('MOVE', first, { to: name })).resume()
    return { name, size, sha256: sent.digest('hex') }
  }

  /** A place that refuses a large file may hang up before its answer can be read. So the file is only announced. */
  async #explainCut(name: string, size: number): Promise<SetupError> {
    try {
      ;(await this.#ask('PUT', name, { announced: size })).destroy()
    } catch (error) {
      if (error instanceof PlaceRefusal) return error
    }
    return new SetupError('the place broke the transfer off: it may be full, or take no file of this size')
  }

  /** Reads a file back. Throws `BadCopy` if it is wrong, and another error if that cannot be told. */
  async verify({ name, size, sha256 }: SentFile): Promise<void> {
    const response = await this.#ask('GET', name).catch((error: unknown) => {
      throw error instanceof PlaceRefusal && error.status === 404
        ? new BadCopy('what was sent has not arrived')
        : error
    })
    const stored = createHash('sha256')
    let bytes = 0
    for await (const part of response as AsyncIterable<Buffer>) {
      stored.update(part)
      if ((bytes += part.length) > size) break
    }
    if (stored.digest('hex') !== sha256) throw new BadCopy('what has arrived is not what was sent')
  }

  async remove(name: string): Promise<void> {
    ;(await this.#ask('DELETE', name)).resume()
  }

  /** A bucket with versions only hides a deleted file. This deletes those for good, or else returns a warning. */
  async purgeDeleted(prefix: string, isOwn: (name: string) => boolean): Promise<string | null> {
    if (this.#place.region === null) return null
    try {
      const listing = await this.list(prefix, 'versions').catch((error: unknown) => {
        // Cloudflare's R2 names a version for each upload, keeps none, and answers "not implemented" here.
        if (error instanceof PlaceRefusal && error.status === 501) this.#hasVersions = false
        throw error
      })
      const entries = (tag: string) =>
        listing
          .split(`<${tag}>`)
          .slice(1)
          .map((xml) => ({
            name: elementText(xml, 'Key').split('/').at(-1) ?? '',
            id: elementText(xml, 'VersionId'),
            isLatest: elementText(xml, 'IsLatest') !== 'false',
          }))
      // The markers go last: without one, its file would be back.
      const hidden = [...entries('Version').filter(({ isLatest }) => !isLatest), ...entries('DeleteMarker')]
      for (const { name, id } of hidden.filter((one) => isOwn(one.name) && one.id !== '')) {
        this.#hasVersions = true
        await this.remove(`${name}?versionId=${encodeURIComponent(id)}`)
      }
      return null
    } catch (error) {
      // Services without versions need not know the request.
      if (!this.#hasVersions) return null
      return `the bucket keeps deleted backups as hidden versions, which you have to delete there: ${describeError(error)}`
    }
  }

  /** The XML that lists at least the files whose names begin with `prefix`. */
  async list(prefix: string, query: 'list-type=2' | 'versions' = 'list-type=2'): Promise<string> {
    const [, bucket, ...folders] = new URL(this.#place.url).pathname.split('/')
    const start = encodeURIComponent(decodeURIComponent(folders.join('/')) + prefix)
    if (this.#place.region === null) return await textOf(await this.#ask('PROPFIND', ''))
    let listing = ''
    for (let after: string | null = ''; after !== null;) {
      const page = await textOf(await this.#ask('GET', `/${bucket}?${query}&prefix=${start}${after}`))
      listing += page
      if (listing.length > maxListingBytes) throw new SetupError("the place's answer is too long")
      after = nextPageOf(page)
    }
    return listing
  }

  async #headers(method: string, url: URL): Promise<Record<string, string>> {
    const { region, login, password } = this.#place
    if (region === null)
      return {
        authorization: `Basic ${this.#basicLogin}`,
        ...(method === 'PROPFIND' && { depth: '1' }),
        ...(method === 'DELETE' && { 'x-nc-skip-trashbin': 'true' }),
      }
    const { AwsV4Signer } = await import('aws4fetch')
    const access = { service: 's3', region, accessKeyId: login, secretAccessKey: password }
    return Object.fromEntries((await new AwsV4Signer({ ...access, method, url: url.href }).sign()).headers)
  }

  /** It follows no redirect, which would take the password elsewhere. */
  async #ask(
    method: string,
    path: string,
    { upload, announced, to }: { upload?: Upload; announced?: number; to?: string } = {},
  ): Promise<IncomingMessage> {
    const url = new URL(path, this.#place.url)
    const headers = {
      ...(await this.#headers(method, url)),
      ...(to && { destination: new URL(to, url).href }),
      'content-length': String(upload?.size ?? announced ?? 0),
      ...(announced !== undefined && { expect: '100-continue' }),
      'user-agent': 'Plenum',
    }
    const options = {
      method,
      headers,
      agent: false,
      timeout: announced ? announceMs : silenceMs,
      signal: this.#signal,
    }
    const request = (url.protocol === 'https:' ? https : http)(url, options)
    request.on('timeout', () => request.destroy(new SetupError('the place does not answer')))
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request.on('response', resolve).on('error', reject)
      if (upload) pipeline(upload.parts, request).catch(reject)
      else if (announced) request.flushHeaders()
      else request.end()
    })
    const status = response.statusCode ?? 0
    if ((response.headers['x-amz-version-id'] ?? 'null') !== 'null') this.#hasVersions = true
    if (status < 300 || (status === 404 && method === 'DELETE')) return response
    const refusal = await readRefusal(method, response, [this.#basicLogin, this.#place.password])
    request.destroy()
    throw refusal
  }
}

async function textOf(response: IncomingMessage): Promise<string> {
  let text = ''
  for await (const part of response as AsyncIterable<Buffer>)
    if ((text += part.toString('latin1')).length > maxListingBytes)
      throw new SetupError("the place's answer is too long")
  return text
}

/** The parameters that continue a listing, by the elements that give them. */
const markers = {
  NextContinuationToken: 'continuation-token',
  NextKeyMarker: 'key-marker',
  NextVersionIdMarker: 'version-id-marker',
}

/** What to add to the query for the rest of S3's listing; null if `page` is its end. */
function nextPageOf(page: string): string | null {
  if (elementText(page, 'IsTruncated') !== 'true') return null
  const given = Object.entries(markers).filter(([element]) => elementText(page, element) !== '')
  if (given.length === 0) throw new SetupError('the place lists only a part of its files')
  return given.map(([element, name]) => `&${name}=${encodeURIComponent(elementText(page, element))}`).join('')
}
