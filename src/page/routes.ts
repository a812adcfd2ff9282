import { Buffer } from 'node:buffer'
import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { brotliCompress, brotliDecompress, gzip } from 'node:zlib'
import { type Context, Hono } from 'hono'
import { etag } from 'hono/etag'
import { type Brand, brandOf, brandStyle } from '../edge/branding/brand.ts'
import { documentHeaders, privateHeaders } from '../edge/html/document.ts'
import { acceptsEncoding } from '../edge/http/encoding.ts'

/**
 * The output of build/pages.js for each page in `client/`. `tag` is derived from the document's bytes, and `brotli`
 * holds them Brotli-compressed, in Base64.
 */
type BuiltPage = { policy: string; tag: string; brotli: string }

/** Keyed by the folders of `client/` that have a main.tsx. */
declare const PLENUM_PAGES: Readonly<Record<string, BuiltPage>>

/** The modules for applications, each from `module/` in its page's folder, by their doors. */
declare const PLENUM_MODULES: Readonly<Record<string, { script: string; types: string }>>

/** The lazily loaded parts of pages, in Brotli like the pages, by file name. Each name contains a content hash. */
declare const PLENUM_PARTS: Readonly<Record<string, string>>

/**
 * Serves a module that applications load into their own pages, from this host: `client.js`, and `client.d.ts` with its types, which
 * Deno finds by itself.
 */
export function serveModule(name: string): Hono {
  const { script, types } = PLENUM_MODULES[name] ?? { script: '', types: '' }
  const headers = {
    'cache-control': 'no-cache',
    'access-control-allow-origin': '*',
    'x-content-type-options': 'nosniff',
    'cross-origin-resource-policy': 'cross-origin',
  }
  const app = new Hono()
  // Other routes share the prefix, and their responses must not be copied and hashed.
  app.get('/client.js', etag(), (c) =>
    c.body(script, 200, {
      ...headers,
      'content-type': 'text/javascript; charset=utf-8',
      'x-typescript-types': './client.d.ts',
    }),
  )
  app.get('/client.d.ts', etag(), (c) =>
    c.body(types, 200, { ...headers, 'content-type': 'application/typescript; charset=utf-8' }),
  )
  return app
}

/** The operator's page. Serve it alongside the status and health routes. */
export function statusPageRoutes(): Hono {
  const app = new Hono()
  app.get('/status', servePage('status'))
  return app
}

type Encoding = 'br' | 'gzip' | 'identity'
type Bytes = Uint8Array<ArrayBuffer>

/** A text in each of its encodings, which are created on first use. */
type Text = Readonly<Record<Encoding, () => Promise<Bytes>>>

type Page = { policy: string; tag: string; text: Text }

/** Serves a built page, given its folder's name. Everyone gets the same document; with `?file=` it is asked for its texts. */
export function servePage(name: string): (c: Context) => Promise<Response> {
  const own = builtPage(name)
  const branded = new WeakMap<Brand, () => Promise<Page>>()
  const pageFor = (brand: Brand | null): Page | Promise<Page> => {
    if (!brand) return own
    const page = branded.get(brand) ?? keep(() => brandPage(own, brand))
    branded.set(brand, page)
    return page()
  }

  return async function page(c) {
    // Any other value is somebody's own parameter, which pages ignore.
    const file = c.req.query('file') ?? ''
    if (/^[a-z]+-[\w-]{22}(-[a-z]+-[a-z]+)?\.js$/.test(file))
      return await (servePart(c, file) ?? c.notFound())
    const { policy, tag, text } = await pageFor(brandOf(c))
    const encoding = chooseEncoding(c.req.header('accept-encoding') ?? '')
    const headers = {
      // An usher reads members' cards with the camera.
      ...documentHeaders(policy, name === 'meeting'),
      // Revalidated on each request, mostly with a 304, so that a new build takes effect at the next reload.
      'cache-control': 'no-cache',
      vary: 'accept-encoding',
      etag: `"${tag}-${encoding}"`,
    }
    // The tag of any encoding will do: it is the same document.
    if (c.req.header('if-none-match')?.includes(`"${tag}-`)) return c.body(null, 304, headers)
    return await send(c, text, encoding, headers)
  }
}

const openedParts = new Map<string, Text>()

/** Serves a lazily loaded part of a page by its file name. Returns null if there is no such part. */
export function servePart(c: Context, file: string): Promise<Response> | null {
  const brotli = Object.hasOwn(PLENUM_PARTS, file) ? PLENUM_PARTS[file] : undefined
  if (brotli === undefined) return null
  const text = openedParts.get(file) ?? openText({ brotli })
  openedParts.set(file, text)
  return send(c, text, chooseEncoding(c.req.header('accept-encoding') ?? ''), {
    'content-type': 'text/javascript; charset=utf-8',
    // A new build has a new file name.
    'cache-control': 'public, max-age=31536000, immutable',
    vary: 'accept-encoding',
    ...privateHeaders,
  })
}

async function send(
  c: Context,
  text: Text,
  encoding: Encoding,
  headers: Record<string, string>,
): Promise<Response> {
  const body = await text[encoding]()
  return c.body(body, 200, {
    ...headers,
    ...(encoding === 'identity' ? {} : { 'content-encoding': encoding }),
    'content-length': String(body.length),
  })
}

function builtPage(name: string): Page {
  const built = PLENUM_PAGES[name]
  if (!built) throw new Error(`there is no page ${name}`)
  return { policy: built.policy, tag: built.tag, text: openText(built) }
}

const compress = { br: promisify(brotliCompress), gzip: promisify(gzip) }
const decompress = promisify(brotliDecompress)

/** A built text takes memory once it is read, so that waits for its first request. */
function openText(built: Pick<BuiltPage, 'brotli'>): Text {
  const br = keep(async () => Uint8Array.from(Buffer.from(built.brotli, 'base64')))
  const identity = keep(async () => Uint8Array.from(await decompress(await br())))
  return { br, identity, gzip: gzipped(identity) }
}

/**
 * Browsers accept Brotli only over TLS, so gzip is for other clients and for people who try Plenum on their own
 * machine.
 */
const gzipped = (plain: () => Promise<Bytes>): (() => Promise<Bytes>) =>
  keep(async () => Uint8Array.from(await compress.gzip(await plain(), { level: 9 })))

/** Memoizes an asynchronous result; after a failure the next call tries again. */
function keep<T>(make: () => Promise<T>): () => Promise<T> {
  let kept: Promise<T> | null = null
  return function ask() {
    if (kept) return kept
    const made = make()
    made.catch(() => (kept = null))
    return (kept = made)
  }
}

/**
 * Adds a brand to the page: its colors as an extra style element, and its name and logo as data for the page's script
 * (client/kit/brand.tsx). The result is compressed once, off the event loop.
 */
async function brandPage(own: Page, brand: Brand): Promise<Page> {
  const style = brandStyle(brand)
  const data = JSON.stringify({ name: brand.name, logo: brand.logo?.url ?? null })
  const head = [
    style === '' ? '' : `<style>${style}</style>\n`,
    `<script type="application/json" id="brand">${data.replaceAll('<', '\\u003c')}</script>\n`,
  ].join('')
  const built = Buffer.from(await own.text.identity()).toString('utf8')
  const html = Uint8Array.from(Buffer.from(built.replace('</head>\n<body>', () => `${head}</head>\n<body>`)))
  const hash = (text: string | Uint8Array): string => createHash('sha256').update(text).digest('base64')
  const identity = async (): Promise<Bytes> => html
  return {
    policy: own.policy.replace(/style-src [^;]*/, (sources) =>
      style === '' ? sources : `${sources} 'sha256-${hash(style)}'`,
    ),
    tag: hash(html).slice(0, 22).replaceAll('+', '-').replaceAll('/', '_'),
    text: {
      identity,
      br: keep(async () => Uint8Array.from(await compress.br(html))),
      gzip: gzipped(identity),
    },
  }
}

/** Chooses the smallest encoding that Accept-Encoding allows. */
export function chooseEncoding(accepted: string): Encoding {
  return (['br', 'gzip'] as const).find((coding) => acceptsEncoding(accepted, coding)) ?? 'identity'
}
