import { writeFileSync } from 'node:fs'
import { errorsDocument } from './errors.ts'
import { eventsDocument } from './events.ts'
import { flagsDocument } from './flags.ts'

// Writes the pages of docs/ that are made from tables in the code.
writeFileSync(new URL('../docs/reference/flags.md', import.meta.url), flagsDocument())
writeFileSync(new URL('../docs/reference/events.md', import.meta.url), eventsDocument())
writeFileSync(new URL('../docs/reference/errors.md', import.meta.url), errorsDocument())
