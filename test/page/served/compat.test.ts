import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { brotliDecompressSync } from 'node:zlib'
import { oldestBrowsers } from '../../../build/browsers.js'
import { harmlessInStyles, newInScript, newInStyle } from '../../support/compat.ts'
import { secondBuild } from '../../support/second-build.ts'

// Holds the built pages against browser-compat-data. old-phone.test.ts runs them without what is newer.

/** What only the chair, the organiser or the operator loads, and the pages of the other doors. */
const notForMembers =
  /^(desk|organise|vote part|prepare part|yaml part|status|screen page|topics|sketch|presence)\b/
const officeBrowsers = { safari_ios: '16.4', chrome: '111', firefox: '121' }

/** kit/old-browsers.ts cannot tell Firefox 104 from 115, so scripts have to run there too. */
const admitted = { ...oldestBrowsers, firefox: '104', firefox_android: '104' }

const harmlessInScripts = [
  // kit/old-browsers.ts adds these.
  /^\.(toSorted|toReversed|toSpliced|with)\(\)$/,
  // These are behind a test that the scan does not recognize.
  /^\.detect\(\)$|^window\.orientation$|fullscreen|^Error\.captureStackTrace$/i,
]

const except = (harmless: RegExp[], found: string[]): string[] =>
  found.filter((one) => !harmless.some((pattern) => pattern.test(one)))

suite('the built pages in the oldest browsers', async () => {
  const { contents: built } = await secondBuild()
  const open = (brotli: string): string => brotliDecompressSync(Buffer.from(brotli, 'base64')).toString()
  const pages = Object.entries<{ brotli: string }>(built.pages).map(([name, { brotli }]) => {
    const html = open(brotli)
    const all = (tag: string): string =>
      Array.from(html.matchAll(new RegExp(`<${tag}[^>]*>(.*?)</${tag}>`, 'gs')), ([, text]) => text).join(
        '\n',
      )
    return { name: `${name} page`, script: all('script'), style: all('style') }
  })
  const parts = Object.entries<string>(built.parts)
    .filter(([file]) => !file.startsWith('texts-'))
    .map(([file, brotli]) => {
      const script = open(brotli)
      const [, style = '""'] = /insertRule\((".*")/.exec(script) ?? []
      return { name: file.replace(/-.*/, ' part'), script, style: JSON.parse(style) as string }
    })

  for (const { name, script, style } of [...pages, ...parts])
    test(`the ${name} uses nothing newer`, () => {
      const isForMembers = !notForMembers.test(name)
      const found = newInScript(script, isForMembers ? admitted : officeBrowsers)
      assert.deepEqual(except(harmlessInScripts, found), [])
      if (isForMembers) assert.deepEqual(except(harmlessInStyles, newInStyle(style, oldestBrowsers)), [])
    })

  test('no link has a bare `download`, by which WebKit would save a file as "true"', () => {
    for (const { name, script } of [...pages, ...parts]) assert.ok(!script.includes('download:!0'), name)
  })

  test("the style of a member's part is among what is looked at", () => {
    assert.match(parts.find(({ name }) => name === 'assembly part')?.style ?? '', /\.member-tabs/)
  })

  test('the scan finds new functions, patterns and styles, but not those that are asked for first', () => {
    const scripts = {
      'URL.canParse(a)': 'URL.canParse',
      'AbortSignal.timeout(1)': 'AbortSignal.timeout',
      'Object.groupBy(a,b)': 'Object.groupBy',
      'Map.groupBy(a,b)': 'Map.groupBy',
      'Promise.withResolvers()': 'Promise.withResolvers',
      'new Map().getOrInsert(a,b)': '.getOrInsert()',
      'new Set(a).union(b)': '.union()',
      'a.requestSubmit()': '.requestSubmit()',
      'navigator.vibrate(1)': 'navigator.vibrate',
      'requestIdleCallback(a)': 'requestIdleCallback',
      'new CSSStyleSheet': 'new CSSStyleSheet',
      'new RegExp("(?<=a)b")': 'lookbehind_assertion in "(?<=a)b"',
      '/[a]/v': '/[a]/v',
    }
    for (const [script, found] of Object.entries(scripts))
      assert.deepEqual(newInScript(script, oldestBrowsers), [found])
    const asking = 'navigator.vibrate?.(1);"wakeLock"in navigator&&navigator.wakeLock.request();a.at(-1)'
    assert.deepEqual(newInScript(asking, oldestBrowsers), [])
    assert.deepEqual(
      newInStyle(
        'a:has(b){height:1dvh;rotate:1turn;color:color-mix(in srgb,red,blue)}@container (width>1px){b{width:1vh;width:1dvh}}',
        oldestBrowsers,
      ),
      [':has in a:has(b)', 'height:1dvh', 'rotate', 'color-mix()', '@container'],
    )
  })
})
