import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import compile from 'icu-minify/compile'
import { packText } from './compress.js'

const folder = 'src/texts'
const read = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {})
const english = /(^|[\\/])src[\\/]texts[\\/]en[\\/][\w-]+\.json$/

export const languages = Object.keys(read(`${folder}/languages.json`))

/** In some languages the plural form `one` also takes 0 or 21, for which an English "One vote" would be false. */
const withExactOne = (message) =>
  message.includes('=1 {') ? message : message.replaceAll(/(?<=plural, |\} )one \{/g, '=1 {')

/** A catalogue's messages in a language. Where a translation lacks one, it is the English. */
export function messagesOf(language, name) {
  const own = read(`${folder}/${language}/${name}.json`)
  const source = Object.entries(read(`${folder}/en/${name}.json`))
  return Object.fromEntries(source.map(([key, message]) => [key, own[key] ?? withExactOne(message)]))
}

/** For pages: an English file becomes its name (client/kit/texts.ts), and the parser of messages stays out. */
export const cataloguesByName = {
  name: 'catalogues by name',
  setup({ onResolve, onLoad }) {
    onLoad({ filter: english }, ({ path }) => ({
      contents: JSON.stringify(basename(path, '.json')),
      loader: 'json',
    }))
    onResolve({ filter: /^icu-minify\/compile$/ }, ({ path }) => ({
      path,
      external: true,
      sideEffects: false,
    }))
  },
}

/** The names of the catalogues that a build has imported. */
export const cataloguesIn = ({ inputs }) =>
  Object.keys(inputs)
    .map((input) => input.replace(/ with \{.*/, ''))
    .filter((input) => english.test(input))
    .map((input) => basename(input, '.json'))
    .sort((a, b) => a.localeCompare(b))

/** A script that gives a page these catalogues, compiled. */
export function textsScript(language, names) {
  const catalogues = names.map((name) => {
    const compiled = Object.entries(messagesOf(language, name)).map(([key, message]) => {
      try {
        return [key, compile(message)]
      } catch (cause) {
        throw new Error(`${folder}/${language}/${name}.json: "${key}" is no ICU message`, { cause })
      }
    })
    return [`${language}/${name}`, Object.fromEntries(compiled)]
  })
  const json = JSON.stringify(Object.fromEntries(catalogues)).replaceAll('<', '\\u003c')
  return `Object.assign(globalThis.pageTexts??={},${json});`
}

/** The translations of the catalogues that the server imports, packed for each language. */
export async function buildTranslations() {
  const names = onServer()
  const packed = {}
  for (const language of languages.slice(1)) {
    const catalogues = names.map((name) => [name, messagesOf(language, name)])
    packed[language] = await packText(`texts ${language}`, JSON.stringify(Object.fromEntries(catalogues)))
  }
  return packed
}

/** For the server: the module that reads the packed translations stands in the place of the one that reads their files. */
export const translationsInside = {
  name: 'translations inside',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]src[\\/]texts[\\/]files\.ts$/ }, () => ({
      contents: `import { unpack } from '../edge/text/unpack.ts'
        const opened = { en: {} }
        export const translation = (language, name) =>
          (opened[language] ??= JSON.parse(unpack(PLENUM_TEXTS[language])))[name] ?? {}`,
    }))
  },
}

/** The catalogues whose English file the server's source imports. */
const onServer = () => {
  const sources = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) =>
    /^(?!page.client).*(?<!\.test)\.ts$/.test(file),
  )
  const named = sources.flatMap((file) =>
    Array.from(readFileSync(`src/${file}`, 'utf8').matchAll(/\/en\/([\w-]+)\.json'/g), ([, name]) => name),
  )
  return [...new Set(named)].sort((a, b) => a.localeCompare(b))
}
