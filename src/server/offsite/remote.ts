// A folder of WebDAV or S3. It uses node:http, which streams a body of known length on both runtimes.

import { createHash } from 'node:crypto'
import { request as http, type IncomingMessage } from 'node:http'
import { request as https } from 'node:https'
import { pipeline } from 'node:stream/promises'
import { codeOf } from '../../db/pool.ts'
import { SetupError } from '../../db/schema.ts'

/** `url` ends in a slash. With a `region` it is S3's, and its path begins with the bucket. */
export type Place = Readonly<{ url: string; region: string | null; login: string; password: string }>
export type Upload = Readonly<{ size: number; parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array> }>

const silenceMs = 120_000
const maxListingBytes = 8_000_000

const wrongLogin = 'the name or the password is refused, or lacks the right'
const noFolder = 'the folder or bucket does not exist'
const causes: Readonly<Record<number, string>> = {
  401: wrongLogin,
  403: wrongLogin,
  404: noFolder,
  409: noFolder,
  413: 'the place takes no file of this size',
  507: 'the place is full',
}

export class Remote {
  readonly #place: Place
  readonly #signal: AbortSignal

  constructor(place: Place, signal: AbortSignal) {
    this.#place = place
    this.#signal = signal
  }

  /**
   * Stores a file, and reads it back. One that has not arrived whole is removed. Unlike S3, WebDAV may keep the part that
   * a dying server has sent, so there the file is called `interim` until all of it is there.
   */
  async put(name: string, interim: string, { size, parts }: Upload): Promise<void> {
    const first = this.#place.region === null ? interim : name
    const [sent, stored] = [createHash('sha256'), createHash('sha256')]
    async function* hashed(): AsyncGenerator<Uint8Array> {
      for await (const part of parts) {
        sent.update(part)
        yield part
      }
    }
    try {
      ;(await this.#ask('PUT', first, { upload: { size, parts: hashed() } })).resume()
      if (first !== name) (await this.#ask('MOVE', first, { to: name })).resume()
      for await (const part of upTo(size, await this.#ask('GET', name))) stored.update(part)
      if (!sent.digest().equals(stored.digest()))
        throw new SetupError('what has arrived is not what was sent')
    } catch (error) {
      for (const one of new Set([first, name])) await this.remove(one).catch(() => undefined)
      // A server that refuses a large file may hang up before its answer can be read.
      const isCut = codeOf(error) === 'ECONNRESET' || codeOf(error) === 'EPIPE'
      throw isCut ? new SetupError('the place broke the transfer off: it may be full') : error
    }
  }

  async remove(name: string): Promise<void> {
    ;(await this.#ask('DELETE', name)).resume()
  }

  /** The XML that lists at least the files whose names begin with `prefix`. */
  async list(prefix: string): Promise<string> {
    const [, bucket, ...folders] = new URL(this.#place.url).pathname.split('/')
    const start = encodeURIComponent(decodeURIComponent(folders.join('/')) + prefix)
    const response = await (this.#place.region === null
      ? this.#ask('PROPFIND', '')
      : this.#ask('GET', `/${bucket}?list-type=2&prefix=${start}`))
    let text = ''
    for await (const part of upTo(maxListingBytes, response)) text += part.toString('latin1')
    return text
  }

  async #headers(method: string, url: URL): Promise<Record<string, string>> {
    const { region, login, password } = this.#place
    if (region === null)
      return {
        authorization: `Basic ${Buffer.from(`${login}:${password}`).toString('base64')}`,
        ...(method === 'PROPFIND' && { depth: '1' }),
      }
    const { AwsV4Signer } = await import('aws4fetch')
    const access = { service: 's3', region, accessKeyId: login, secretAccessKey: password }
    return Object.fromEntries((await new AwsV4Signer({ ...access, method, url: url.href }).sign()).headers)
  }

  /** It follows no redirect, which would take the password elsewhere. */
  async #ask(
    method: string,
    path: string,
    { upload, to }: { upload?: Upload; to?: string } = {},
  ): Promise<IncomingMessage> {
    const url = new URL(path, this.#place.url)
    const headers = {
      ...(await this.#headers(method, url)),
      ...(to && { destination: new URL(to, url).href }),
      'content-length': String(upload?.size ?? 0),
    }
    const options = { method, headers, agent: false, timeout: silenceMs, signal: this.#signal }
    const request = (url.protocol === 'https:' ? https : http)(url, options)
    request.on('timeout', () => request.destroy(new SetupError('the place does not answer')))
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request.on('response', resolve).on('error', reject)
      if (upload) pipeline(upload.parts, request).catch(reject)
      else request.end()
    })
    const status = response.statusCode ?? 0
    if (status < 300 || (status === 404 && method === 'DELETE')) return response
    request.destroy()
    const cause = status < 400 ? 'the address leads on to another' : (causes[status] ?? 'the place refuses')
    throw new SetupError(`${cause} (status ${status} for ${method})`)
  }
}

async function* upTo(maxBytes: number, parts: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let bytes = 0
  for await (const part of parts) {
    if ((bytes += part.length) > maxBytes) throw new SetupError("the place's answer is too long")
    yield part
  }
}
