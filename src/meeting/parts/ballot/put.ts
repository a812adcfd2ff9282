import type { QuestionTerms, Signer } from '../../assembly/data.ts'
import { listLines, type SystemLine, systemLine } from '../../model/lines.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import type { QuestionDraft } from '../../model/question.ts'
import type { Meeting } from '../../model/view.ts'
import { maxTellers } from './sealed.ts'
import { keyLines, tooFew, tooManyTellers } from './state.ts'
import { refuse } from '../../model/rejections.ts'
import { minVoters } from '../../voting/secrecy.ts'

const minMinutes = 2

type SecretTerms = Pick<QuestionTerms, 'seal' | 'signers'>

/** The tellers who are present. */
const tellersIn = ({ attendees, assembly }: Meeting): Signer[] =>
  (assembly?.parts.office ?? []).flatMap(({ user, role }) => {
    const attendee = role === 'teller' ? attendees.get(user) : undefined
    return attendee ? [{ member: user, name: attendee.name }] : []
  })

/**
 * Returns the extra fields of a secret question, or why it cannot be put. `people` is the number of those who cast
 * votes: somebody who holds several hides among no more people for that.
 */
export function putSecretly(
  meeting: Meeting,
  { mode, seal, signers }: QuestionDraft,
  { people, minutes }: { people: number; minutes: number },
): SecretTerms | Rejection {
  if (mode !== 'secret') return {}
  if (people < minVoters) return tooFew
  const tellers = tellersIn(meeting)
  if (seal && tellers.length === 0) return refuse('noTeller')
  if (signers && tellers.length > maxTellers) return tooManyTellers
  if (minutes < minMinutes) return refuse('secretTooShort', { min: minMinutes })
  return { ...(seal && { seal }), ...(signers && { signers: tellers }) }
}

/** The lines that announce the signers of a question's papers, so that voters can check the keys they get. */
export const signingLines = ({ number, signers = [] }: SecretTerms & { number: number }): SystemLine[] => [
  ...keyLines(number),
  ...listLines(
    signers.map(({ name }) => name),
    (people) => systemLine('signers', { number, people }),
  ),
]
