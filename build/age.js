import { readFileSync } from 'node:fs'

/** Plenum's keys for age are X25519. The code for post-quantum keys would bring second copies of two libraries. */
export const leanAge = {
  name: 'age without post-quantum keys',
  setup({ onLoad }) {
    onLoad({ filter: /age-encryption[\\/]dist[\\/]recipients\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(
        /^import \{(.*)\} from "@noble\/post-quantum.*/m,
        'let $1',
      ),
    }))
  },
}
