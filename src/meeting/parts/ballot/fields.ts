import * as v from 'valibot'
import { MarksField } from '../../voting/marks-field.ts'
import { maxTellers } from './sealed.ts'
import { fromBase64url, toBase64url } from './texts.ts'

/** Requires canonical base64url, so that no value can be sent in two forms. */
const isCanonical = v.check(
  (text: string) =>
    /^[\w-]*$/.test(text) && text.length % 4 !== 1 && toBase64url(fromBase64url(text)) === text,
)

/** A schema for `length` bytes in unpadded base64url. */
export const bytes = (length: number) =>
  v.pipe(v.string(), v.length(Math.ceil((length * 4) / 3)), isCanonical)

/** A public key, as SPKI. */
export const der = v.pipe(v.string(), v.minLength(1), isCanonical)

/** A ballot (see `Ballot`), as it is cast and as it is published. */
export const BallotFields = {
  // The first byte must be 4. OpenSSL also accepts points that begin with 6 or 7, but browsers do not, and
  // would report the list as invalid.
  pk: v.pipe(bytes(65), v.regex(/^B[A-P]/)),
  prefix: bytes(32),
  paper: bytes(256),
  countersigned: v.exactOptional(v.pipe(v.array(bytes(256)), v.maxLength(maxTellers), v.readonly())),
  choice: v.nullable(
    v.union([
      v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
      v.pipe(MarksField, v.minLength(1)),
      v.pipe(v.string(), v.minLength(1), isCanonical),
    ]),
  ),
  signature: bytes(64),
}
