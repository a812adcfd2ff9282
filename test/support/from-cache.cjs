// Runs the built server from V8's code cache, because compiling it is half of every start. Arguments: CACHE BUNDLE
// [the server's arguments]. If the cache is missing, it is written at the exit, with all that has been compiled by then.
const { existsSync, readFileSync, writeFileSync } = require('node:fs')
const { Script } = require('node:vm')

const [, cache] = process.argv.splice(1, 2)
const [, bundle] = process.argv
const isCached = existsSync(cache)
// A script from a cache cannot use import(), and the bundle has just this one.
process.builtinForBundle = require
const source = readFileSync(bundle, 'latin1').replace(
  "(await import('node:module'))",
  "process.builtinForBundle('node:module')",
)
const script = new Script(source, {
  filename: bundle,
  cachedData: isCached ? readFileSync(cache) : undefined,
})
if (!isCached) process.on('exit', () => writeFileSync(cache, script.createCachedData()))
script.runInThisContext()
