import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { constants } from 'node:zlib'
import { build } from 'esbuild'
import { oldestInWords, target } from './browsers.js'
import { compress } from './compress.js'
import { findShared, takenFromPage } from './shared-with-parts.js'
import { leanSjcl } from './sjcl.js'
import { cataloguesByName, cataloguesIn, languages, messagesOf, textsScript } from './texts.js'

const folder = 'src/page/client'

/**
 * What a page says whose script does not run, or fails before it has shown anything: nobody knows in which language. Every reader
 * loads all of these, so a further language is not added here.
 */
const unready = ['en', 'de', 'fr', 'sv', 'es'].map((language) => {
  const { unready, tooOld } = messagesOf(language, 'notices')
  return `<p lang="${language}"><span>${unready}</span><b>${tooOld}</b></p>`
})

/**
 * Builds each page of src/page/client that has a main.tsx (its style.css beside it) into one HTML document that asks for
 * nothing but its texts and parts, compressed, with the Content-Security-Policy that lets its own script and style run and no others. `style` is
 * that of the documents which the server writes. `modules`: what applications load into pages of their own, with its types.
 * `parts`: what pages load once they need it, by the names of the files. `metafiles` say what is in them. `reuse` may return
 * an earlier result in place of building a piece again.
 */
export async function buildPages(reuse) {
  const names = foldersWith('main.tsx')
  const moduleNames = foldersWith('module/client.ts')
  const [style, modules, ...built] = await Promise.all([
    buildStyle(),
    Promise.all(moduleNames.map(buildModule)),
    ...names.map((name) => reuse(`page ${name}`, () => buildPage(name, reuse))),
  ])
  return {
    style,
    pages: Object.fromEntries(built.map(({ page }, index) => [names[index], page])),
    modules: Object.fromEntries(modules.map(({ module }, index) => [doorOf(moduleNames[index]), module])),
    parts: Object.fromEntries(built.flatMap(({ parts }) => parts.map(({ file, brotli }) => [file, brotli]))),
    standalone: Object.fromEntries(
      Array.from(selfContained, (name) => [name, built[names.indexOf(name)].metafile]),
    ),
    metafiles: [...modules, ...built.flatMap((one) => [one, ...one.parts])].flatMap(
      ({ metafile }) => metafile ?? [],
    ),
  }
}

/** A module has the name of its door. */
const doorOf = (page) => (page === 'sketch' ? 'document' : page)

const foldersWith = (file) =>
  readdirSync(folder)
    .filter((name) => existsSync(`${folder}/${name}/${file}`))
    .sort()

const options = {
  outdir: 'out',
  write: false,
  bundle: true,
  minify: true,
  target,
  // The element, not the text, says where each ends: esbuild escapes both end tags inside them.
  charset: 'utf8',
  legalComments: 'none',
  logLevel: 'warning',
}

/** What the documents that the server writes itself look like, as far as that is the same for all pages. */
async function buildStyle() {
  const { outputFiles } = await build({ ...options, entryPoints: [`${folder}/kit/style/document.css`] })
  return outputFiles[0].text.trim()
}

/** The module of a page's folder: its client.ts, and api.ts as its types. */
async function buildModule(name) {
  const { outputFiles, metafile } = await build({
    ...options,
    entryPoints: [`${folder}/${name}/module/client.ts`],
    metafile: true,
    format: 'esm',
  })
  const types = readFileSync(`${folder}/${name}/module/api.ts`, 'utf8')
  return { module: { script: outputFiles[0].text.trim(), types }, metafile }
}

const script = {
  ...options,
  metafile: true,
  format: 'esm',
  jsx: 'automatic',
  jsxImportSource: 'preact',
}

/** Leaves out of a part the modules of which it uses nothing. Their tables are built by calls, so esbuild would keep them. */
const onlyWhatIsUsed = {
  name: 'only what a part uses',
  setup({ onResolve }) {
    onResolve({ filter: /^\..*\.ts$/ }, ({ path, resolveDir, kind }) =>
      kind === 'entry-point' || path.endsWith('/index.ts')
        ? undefined
        : { path: resolve(resolveDir, path), sideEffects: false },
    )
  },
}

/**
 * Builds what a page has in its folder `parts` into a module each, which it loads once it needs it: a page is small for all who
 * do not. The name of the file has its content's hash, so that a page never gets a part of another version. A part that imports a style
 * brings it along.
 */
async function buildParts(page, metafile, reuse) {
  const parts = `${folder}/${page}/parts`
  const sources = existsSync(parts) ? readdirSync(parts).filter((file) => /^[a-z]+\.tsx?$/.test(file)) : []
  if (sources.length === 0) return []
  const loaded = cataloguesIn(metafile)
  const shared = await findShared(page, metafile, script)
  const partOf = (source) =>
    reuse(`part ${page} ${source} ${JSON.stringify([loaded, shared, ...scale])}`, () =>
      buildPart(page, source, loaded, shared),
    )
  return await Promise.all(sources.sort().map(partOf))
}

/** `loaded` are the catalogues that the page has already. */
async function buildPart(page, source, loaded, shared) {
  const { outputFiles, metafile } = await build({
    ...script,
    entryPoints: [`${folder}/${page}/parts/${source}`],
    define: { 'process.env.NODE_ENV': '"production"', BUILT_AS: '"part"' },
    plugins: [takenFromPage(shared), onlyWhatIsUsed, leanSjcl, cataloguesByName],
  })
  const textOf = (end) => outputFiles.find(({ path }) => path.endsWith(end))?.text ?? ''
  const name = source.replace(/\.tsx?$/, '')
  const { tag, brotli } = await pack(`${page}/${name}`, Buffer.from(textOf('.js') + adopting(textOf('.css'))))
  const catalogues = cataloguesIn(metafile).filter((one) => !loaded.includes(one))
  return {
    name,
    file: `${name}-${tag}.js`,
    brotli,
    metafile,
    texts: await buildTexts(page, name, catalogues),
  }
}

/** The texts of a page or a part, once for each language. */
const buildTexts = (page, name, catalogues) =>
  Promise.all(
    (catalogues.length > 0 ? languages : []).map(async (language) => {
      const key = `${name}-${language}`
      return { name, key, ...(await pack(`${page}/${key}`, Buffer.from(textsScript(language, catalogues)))) }
    }),
  )

/**
 * Makes the files of a page's texts, and first a list of their hashes. The page names only that list, by its hash: so the page's hash
 * covers all languages, and it does not grow with them. The other files are named after the list, so a browser need not load it.
 */
async function buildTextFiles(page, texts) {
  if (texts.length === 0) return []
  const hashes = JSON.stringify(Object.fromEntries(texts.map(({ key, tag }) => [key, tag])))
  const list = await pack(`${page}/texts`, Buffer.from(`export default ${hashes}`))
  return [
    { file: `texts-${list.tag}.js`, brotli: list.brotli },
    ...texts.map(({ key, brotli }) => ({ file: `texts-${list.tag}-${key}.js`, brotli })),
  ]
}

/** Pages that also work as a file by themselves: they hold every language. */
const selfContained = new Set(['check', 'teller'])

/** Pages that begin with kit/first.ts, because members wait for their ballot there. */
const withBallot = new Set(['meeting', 'long-vote'])

/** A script that adds a style to the page's own sheet, as one rule: the policy lets no other element bring one. */
const adopting = (style) =>
  style === ''
    ? ''
    : `{const s=document.styleSheets[0];` +
      `s.insertRule(${JSON.stringify(`@media all{${finished(style.trim())}}`)},s.cssRules.length)}`

/** Before each declaration with `dvh` puts the same with `vh`, for browsers that drop the former. */
const withFallbacks = (style) =>
  style.replaceAll(/(?<=[{;])[a-z-]+:[^{};]*\ddvh[^{};]*/g, (one) => `${one.replaceAll('dvh', 'vh')};${one}`)

const scaleStep = /(--(?:s\d|tiny|small|text|large|title)): ?0?([\d.]+rem);/g
const scale = new Map(
  Array.from(readFileSync(`${folder}/kit/style/tokens.css`, 'utf8').matchAll(scaleStep), ([, name, size]) => [
    name,
    size,
  ]),
)

/** The scales of type and space never change in a browser, and a page is smaller with their values in place. */
function withScale(style) {
  const rest = style.replaceAll(scaleStep, (step, name, size) => (scale.get(name) === size ? '' : step))
  const changed = [...scale.keys()].find((name) => rest.includes(`${name}:`))
  if (changed) throw new Error(`${changed} is a step of the scale, so no style can give it another value`)
  return rest.replaceAll(/var\((--\w+)\)/g, (use, name) => scale.get(name) ?? use)
}

const finished = (style) => withFallbacks(withScale(style))

/** It is a classic script, which runs as soon as it has arrived. */
async function buildFirst() {
  const { outputFiles } = await build({ ...options, entryPoints: [`${folder}/kit/first.ts`], format: 'iife' })
  return outputFiles[0].text.trim()
}

async function buildPage(name, reuse) {
  const { outputFiles, metafile } = await build({
    ...script,
    entryPoints: { script: `${folder}/${name}/main.tsx`, style: `${folder}/${name}/style.css` },
    define: { 'process.env.NODE_ENV': '"production"', BUILT_AS: '"page"' },
    inject: [`${folder}/kit/old-browsers.ts`, `${folder}/kit/translation.ts`],
    plugins: [cataloguesByName],
  })
  const catalogues = cataloguesIn(metafile)
  const inside = selfContained.has(name) ? languages.map((one) => textsScript(one, catalogues)).join('') : ''
  const [scripts, ownTexts] = await Promise.all([
    buildParts(name, metafile, reuse),
    inside ? [] : buildTexts(name, 'page', catalogues),
  ])
  const texts = [...ownTexts, ...scripts.flatMap((part) => part.texts)]
  const textFiles = await buildTextFiles(name, texts)
  const parts = [...scripts, ...textFiles]
  const files = JSON.stringify({
    parts: Object.fromEntries(scripts.map((part) => [part.name, part.file])),
    textList: textFiles[0]?.file,
    withTexts: [...new Set(texts.map((text) => text.name))],
  })
  const textOf = (file) => outputFiles.find(({ path }) => path.endsWith(file)).text.trim()
  const fileList = `const PAGE_FILES=${files};`
  const first = withBallot.has(name) ? fileList + (await buildFirst()) : ''
  const code = `${first ? '' : fileList}${inside}${textOf('script.js')}`
  const style = finished(textOf('style.css'))
  const html = Buffer.from(`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1, interactive-widget=resizes-content">
<meta name="color-scheme" content="light dark">
<meta name="robots" content="noindex">
<title>Plenum</title>
<link rel="icon" href="data:,">
${first && `<script>${first}</script>\n`}<style>${style}</style>
</head>
<body>
<div id="page"></div>
<div id="unready">
${unready.join('\n')}
<p>${oldestInWords}</p>
</div>
<script type="module">${code}</script>
</body>
</html>
`)
  return {
    page: {
      policy: policyFor(name, first ? [first, code] : [code], style, parts.length > 0),
      ...(await pack(name, html)),
    },
    parts,
    metafile,
  }
}

/** A text as it is served. */
const pack = async (name, text) => ({
  tag: createHash('sha256').update(text).digest('base64url').slice(0, 22),
  brotli: (
    await compress(name, text, {
      params: {
        [constants.BROTLI_PARAM_MODE]: constants.BROTLI_MODE_TEXT,
        [constants.BROTLI_PARAM_SIZE_HINT]: text.length,
      },
    })
  ).toString('base64'),
})

/**
 * 'self' in connect-src is this host by http(s) and ws(s), where the page's websocket is; in script-src it is for texts and parts. (Nothing
 * that members bring is served as a script.)
 */
function policyFor(name, scripts, style, hasParts) {
  const hash = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`
  return [
    "default-src 'none'",
    `script-src ${scripts.map(hash).join(' ')}${hasParts ? " 'self'" : ''}`,
    `style-src ${hash(style)}`,
    "connect-src 'self'",
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    // Pages that take a pasted agenda hand the clipboard's HTML to a parser (pasted-html.ts).
    `trusted-types ${['meeting', 'organise'].includes(name) ? 'clipboard' : "'none'"}`,
  ].join('; ')
}
