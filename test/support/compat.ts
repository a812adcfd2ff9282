import { createRequire } from 'node:module'
import type { BrowserName, CompatData, Identifier } from '@mdn/browser-compat-data'
import { parse, type Token } from 'acorn'

// Finds in built scripts and styles what browser-compat-data says that some browser lacks. It goes by names, without
// types: a method counts as new if it is new wherever it exists. So it misses options, and `map` of an iterator,
// which the pages' tsconfig.json does not know.

const { api, css, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData

export type Browsers = Partial<Record<BrowserName, string>>

const childrenOf = (feature: Identifier = {}): [string, Identifier][] =>
  Object.entries(feature).filter(([name]) => name !== '__compat')

const childOf = (feature: Identifier | undefined, name: string): Identifier | undefined =>
  feature && Object.hasOwn(feature, name) ? feature[name] : undefined

/** The first version of a browser that has a feature, at least in part, and without a flag or a prefix. */
function firstWith(feature: Identifier, browser: BrowserName): number {
  const versions = [feature.__compat?.support[browser] ?? { version_added: '0' }]
    .flat()
    .filter(({ flags, prefix, alternative_name }) => !flags && !prefix && !alternative_name)
    .map(({ version_added }) => Number.parseFloat(String(version_added).replace('≤', '')))
  return Math.min(...versions.filter((version) => !Number.isNaN(version)))
}

const isLacking = (feature: Identifier | undefined, browsers: Browsers): boolean =>
  feature !== undefined &&
  Object.entries(browsers).some(
    ([name, version]) => firstWith(feature, name as BrowserName) > Number(version),
  )

const builtins = javascript['builtins']
const intl = childrenOf(builtins?.['Intl']).filter(([name]) => /^[A-Z]/.test(name))
const classes = new Map([...childrenOf(api), ...childrenOf(builtins), ...intl])

/** The class of each global object. */
const objects: Record<string, string> = {
  globalThis: 'Window',
  window: 'Window',
  document: 'Document',
  navigator: 'Navigator',
  crypto: 'Crypto',
  performance: 'Performance',
  history: 'History',
  screen: 'Screen',
}

/** A script meets objects of these classes without naming them. */
const unnamed =
  /^(Array|String|TypedArray|RegExp|Function|Document|Node|Element|HTML\w*Element|EventTarget|(Keyboard|Mouse|Pointer|Input)?Event|AbortSignal|SubtleCrypto|Response|Headers|Blob|Selection|Range|CanvasRenderingContext2D)$/

const globalOf = (name: string): Identifier | undefined => classes.get(name) ?? childOf(api['Window'], name)

const memberOf = (owner: string, name: string): Identifier | undefined => {
  const feature = classes.get(objects[owner] ?? owner)
  return childOf(feature, `${name}_static`) ?? childOf(feature, name)
}

/**
 * A script that takes from a new browser every class and member that one of these lacks. It refuses lookbehinds in
 * `new RegExp`, which is what esbuild makes of a literal that its targets cannot read.
 */
export function takingAway(browsers: Browsers): string {
  const lacking = [...classes].flatMap(([owner, feature]) =>
    isLacking(feature, browsers)
      ? [['Window', owner]]
      : childrenOf(feature).flatMap(([name, member]) => (isLacking(member, browsers) ? [[owner, name]] : [])),
  )
  return `for (const [owner, name] of ${JSON.stringify(lacking)}) {
    const it = globalThis[owner] ?? Intl[owner]
    if (owner === 'Window') delete globalThis[name]
    else if (it && name === owner) globalThis[owner] = new Proxy(it, { construct() { throw new TypeError('Illegal constructor') } })
    else if (it) {
      delete it[name.replace(/_static$/, '')]
      delete it.prototype?.[name]
    }
  }
  RegExp = new Proxy(RegExp, { construct(real, given) {
    if (${patterns.lookbehind_assertion}.test(given[0])) throw new SyntaxError('invalid group specifier name')
    return new real(...given)
  } })`
}

const patterns = {
  lookbehind_assertion: /\(\?<[=!]/,
  modifier: /\(\?(?:[ims]+-?|-)[ims]*:/,
}
const flags = { d: 'hasIndices', v: 'unicodeSets' }

/** What a script uses that one of these browsers lacks, unless it asks first: by `?.`, `&&`, `typeof` or `in`. */
export function newInScript(script: string, browsers: Browsers): string[] {
  const tokens: (Token & { value?: unknown })[] = []
  parse(script, { ecmaVersion: 'latest', sourceType: 'module', onToken: tokens })
  const words = tokens.map(({ start, end }) => script.slice(start, end))
  const named = new Set(words)
  const inReach = [...classes].filter(([name]) => named.has(name) || unnamed.test(name))
  const isAsked = (at: number): boolean =>
    ['?.', '&&'].includes(words[at + 1] ?? '') ||
    words[at - 1] === 'typeof' ||
    (words[at - 1] === '.' && words[at - 3] === 'typeof')
  const askedFor = new Set(
    words.flatMap((word, at) => (words[at + 1] === 'in' ? word.slice(1, -1) : isAsked(at) ? word : [])),
  )
  // A name that the script defines as a method or a field is its own.
  const own = new Set(
    words.filter((_, at) => /^[{},;]$/.test(words[at - 1] ?? '') && /^[:(=]$/.test(words[at + 1] ?? '')),
  )
  const called = new Set(words.filter((_, at) => words[at - 1] === '.'))
  const found = new Set<string>()
  const check = (what: string, ...features: (Identifier | undefined)[]): void => {
    if (features.length > 0 && features.every((one) => isLacking(one, browsers))) found.add(what)
  }
  for (const [at, { type, value }] of tokens.entries()) {
    const word = words[at] ?? ''
    if (word.length < 3) continue
    const [owner = '', before, after] = [words[at - 2], words[at - 1], words[at + 1]]
    if (['regexp', 'string', 'template'].includes(type.label)) {
      for (const [name, pattern] of Object.entries(patterns))
        if (pattern.test(word)) check(`${name} in ${word}`, javascript['regular_expressions']?.[name])
      for (const [flag, name] of Object.entries(flags))
        if ((value as { flags?: string }).flags?.includes(flag)) check(word, memberOf('RegExp', name))
    } else if (!/^[a-z]/i.test(word) || askedFor.has(word)) continue
    else if (before !== '.' && before !== '?.') {
      if (after === '(' || after === '.' || before === 'new' || before === 'instanceof') {
        if (!own.has(word) || !called.has(word)) check(word, globalOf(word))
        if (before === 'new') check(`new ${word}`, memberOf(word, word))
      }
    } else if (words[at - 3] !== '.' && memberOf(owner, word))
      check(`${owner}.${word}`, memberOf(owner, word))
    else if (after === '(' && !own.has(word))
      check(`.${word}()`, ...inReach.flatMap(([, feature]) => childOf(feature, word) ?? []))
  }
  return [...found]
}

/** The features that have this name, at any depth. */
const allNamed = (feature: Identifier | undefined, name: string): Identifier[] =>
  childrenOf(feature).flatMap(([key, child]) => (key === name ? [child] : allNamed(child, name)))

const units = {
  viewport_percentage_units_dynamic: /\ddv(h|w|min|max)\b/,
  viewport_percentage_units_small: /\dsv(h|w|min|max)\b/,
  viewport_percentage_units_large: /\dlv(h|w|min|max)\b/,
  container_query_length_units: /\dcq[whib]\b/,
  lh: /\dlh\b/,
  rlh: /\drlh\b/,
}

/**
 * What a minified style uses that one of these browsers lacks, unless a prefixed or an older declaration of the same
 * property stands before it.
 */
export function newInStyle(style: string, browsers: Browsers): string[] {
  const found = new Set<string>()
  const check = (what: string, ...features: (Identifier | undefined)[]): void => {
    if (features.length > 0 && features.every((one) => isLacking(one, browsers))) found.add(what)
  }
  let previous = ''
  for (const [, text = '', end] of style.replaceAll(/"[^"]*"/g, '""').matchAll(/([^{};]+)([{};])/g)) {
    const [, property = '', value = ''] = (end !== '{' && /^([\w-]+):(.*)/s.exec(text)) || []
    const hasFallback = property !== '' && [property, `-webkit-${property}`].includes(previous)
    previous = property
    if (hasFallback || property.startsWith('-webkit-')) continue
    if (text.startsWith('@')) {
      const [rule = '', ...names] = text.match(/[a-z][a-z-]*/g) ?? []
      check(`@${rule}`, childOf(css['at-rules'], rule))
      for (const name of names) check(`@${rule} ${name}`, childOf(childOf(css['at-rules'], rule), name))
    } else if (end === '{')
      for (const [pseudo, name = ''] of text.matchAll(/::?([a-z][a-z-]*)/g))
        check(`${pseudo} in ${text}`, childOf(css['selectors'], name))
    else {
      const feature = childOf(css['properties'], property)
      check(property, feature)
      for (const [, name = '', bracket] of value.matchAll(/(?<![\w-])([a-z][a-z-]*)(\()?/g))
        if (bracket) check(`${name}()`, ...allNamed(css['types'], name))
        else if (!found.has(property)) check(`${property}: ${name}`, childOf(feature, name))
      for (const [name, unit] of Object.entries(units))
        if (unit.test(value)) check(text, ...allNamed(css['types'], name))
    }
  }
  return [...found]
}

/** A page works and can be read without these. Look at it without a feature before you add it here. */
export const harmlessInStyles = [
  /^(cursor|resize|scrollbar-gutter|field-sizing|overscroll-behavior|text-wrap|font-family)\b/,
  // It turns off what those browsers do not do.
  /^overflow-anchor$/,
  // For speed, paper and forced colors.
  /^(content-visibility|contain-intrinsic|break-|@page|::details-content)|forced-color/,
  // A field shows its own mark and focus, unless its label takes that over.
  /^:has in \.pick[^,]*$/,
  // These only share out the room.
  /^:has in (\.standing|\.member-top|main|\.hall-names)[^,]*$/,
]
