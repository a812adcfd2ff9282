import { UsageError } from '../../config/flag.ts'
import type { LocalCommand } from '../../hub/door.ts'
import { makeKey } from '../minutes/sign.ts'

/** `plenum keygen`: generates the key that signs minutes. */
export const keygenCommand: LocalCommand<null> = {
  name: 'keygen',
  args: '',
  help: 'generate and print a key for signing minutes (-signkey)',
  manual:
    'Generates an Ed25519 key for signing the minutes of assemblies, and prints it in PEM, to be saved in the file that -signkey names. Only the server should be able to read that file. The public key is then served at /.well-known/plenum-signing-key. The command takes no flags.',
  parse(args) {
    if (args.length > 0)
      throw new UsageError('keygen takes nothing: it prints the key, as in "plenum keygen > signing.pem"')
    return null
  },
  run: () => Promise.resolve({ text: makeKey().trimEnd(), status: 0 }),
}
