import { readFileSync } from 'node:fs'

/** The statements that define ciphers' modes, keys from passwords, two encodings, and the primes of elliptic curves. */
const unused =
  /^(?=sjcl\.(mode\.ccm|misc\.\w+|json|encrypt|decrypt|codec\.(arrayBuffer|hex)|bn\.pseudoMersennePrime|bn\.prime)\b[\w.]* = )/gm

/** The random generator's methods that gather entropy from a page's events. Nobody starts them: its seed comes from Web Crypto. */
const collectors = /^ {4}(?:\w+Collectors?|_addCurrentTimeToEntropy): function [^]*?^ {4}\},\n/gm

/**
 * The library of blind signatures brings SJCL as one object, of which a bundler can drop nothing. It uses the big numbers
 * and the random generator; this leaves out what neither of them calls, and changes nothing in the rest.
 */
export const leanSjcl = {
  name: 'SJCL without what is never called',
  setup({ onLoad }) {
    onLoad({ filter: /blindrsa-ts[\\/].*[\\/]sjcl[\\/]index\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll(unused, 'if (false) ').replaceAll(collectors, ''),
    }))
  },
}
