import { Buffer } from 'node:buffer'
import { createHash } from 'node:crypto'

const maxWaitMs = 30_000

const colors = String.raw`\{:root\{(?:--(?:accent|accent-soft|on-accent|main|on-main):#[\da-f]{6};?){5}\}\}`

/** `-brand` adds this to a page (src/page/routes.ts). It is left out of the hash, so it must match nothing but colors and inert data. */
const brand = new RegExp(
  String.raw`(?:<style>@media screen${colors}@media screen and \(prefers-color-scheme:dark\)${colors}</style>\n)?` +
    String.raw`<script type="application/json" id="brand">[^<]*</script>\n(?=</head>\n<body>)`,
)

/**
 * A page names each script that it may load by 132 bits of the script's SHA-256 (build/pages.js), so the
 * page's hash covers them.
 */
const partName = /"([a-z]+-([\w-]{22})\.js)"/g

/** The page's list of texts has such a hash for each part and language, as for `desk-de`. */
const listedTexts = /"([a-z]+-[a-z]+)":"([\w-]{22})"/g

type Finding = { ok: boolean; text: string }

async function download(url: URL): Promise<Buffer> {
  const answer = await fetch(url, { redirect: 'manual', signal: AbortSignal.timeout(maxWaitMs) })
  if (answer.status !== 200) throw new Error(`the server answers with status ${answer.status}`)
  return Buffer.from(await answer.arrayBuffer())
}

/** Checks a script against its hash, and then the texts that it lists. */
async function checkScript(folder: string, file: string, tag: string): Promise<Finding[]> {
  const script = await download(new URL(folder + file))
  const ok = createHash('sha256').update(script).digest('base64url').startsWith(tag)
  const finding = { ok, text: `The script ${file} is ${ok ? '' : 'not '}the one that the page names` }
  if (!ok || file !== `texts-${tag}.js` || !script.toString().startsWith('export default')) return [finding]
  const texts = Array.from(script.toString().matchAll(listedTexts), ([, key = '', hash = '']) =>
    checkScript(folder, `texts-${tag}-${key}.js`, hash),
  )
  return [finding, ...(await Promise.all(texts)).flat()]
}

/**
 * Compares the meeting page at `url`, and the scripts that it loads, with a release's SHA-256. Throws if a
 * download fails.
 */
export async function checkPage(url: URL, expected: string): Promise<Finding[]> {
  const [folder] = /^.*\/meeting\/\d+\//.exec(url.pathname) ?? []
  if (folder === undefined) throw new Error('this is not the address of a meeting')
  // Latin-1 keeps every byte as it is.
  const page = (await download(url)).toString('latin1').replace(brand, '')
  const hash = createHash('sha256').update(page, 'latin1').digest('hex')
  if (hash !== expected.toLowerCase())
    return [{ ok: false, text: `The page has the SHA-256 ${hash}: it was changed, or is of another release` }]
  const named = new Map(Array.from(page.matchAll(partName), ([, file = '', tag = '']) => [file, tag]))
  const parts = Array.from(named, ([file, tag]) => checkScript(url.origin + folder, file, tag))
  return [{ ok: true, text: `The page has the SHA-256 ${hash}` }, ...(await Promise.all(parts)).flat()]
}
