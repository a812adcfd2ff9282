// The runner is loaded as TypeScript without flags, because test processes would inherit them and run compiled code.
import { register } from 'tsx/esm/api'

register()
await import('./run.ts')
