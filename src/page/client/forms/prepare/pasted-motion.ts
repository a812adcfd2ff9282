// A motion's text is its wording. Invitations often have the proposal in the item's own line, and only its movers or a remark below.

import { guess, isBoardsDischarge, type Kind } from '../../../../meeting/voting/item-kinds.ts'

type Pasted = Readonly<{ title: string; text: string; kind: Kind }>

const formula = /(?:^|[:–-] )(?:that|dass|que|att) /i
/** A year only names a matter. */
const amount = /[\p{Sc}%]|(?<!\d)(?!(?:19|20)\d\d\b)\d+ ?(?:euros?|eur|kr|kronor|chf|pounds)\b/iu
const sentence = /(?: \S+){4}\.$/
const movers =
  /^\W*(?:(?:propose|move|seconde)(?:r|d by|d ?:)|antragstell|proposée? par|propuest[ao] por|förslagsställ|motionär)/i
const maxNameWords = 8

/** Whether the line proposes something that the text below it does not. */
function isProposal({ title, text, kind }: Pasted): boolean {
  if (text === '' || kind === 'election' || text.includes(title.replace(/ …$/, ''))) return false
  if (formula.test(title)) return true
  const hasOwnAmount = amount.test(title) && !amount.test(text)
  const hasOnlyMovers = text.split('\n').every((line) => movers.test(line))
  return kind === 'motion' && (sentence.test(title) || hasOwnAmount || hasOnlyMovers)
}

/** Its label, or else its first words. It ends before any figure, which an amendment could outdate. */
function nameOf(proposal: string): string {
  const [label = '', rest] = proposal.split(': ')
  if (rest && !amount.test(label)) return label
  const words = proposal.split(' ')
  const end = words.findIndex((word, at) => at >= maxNameWords || /[\d\p{Sc}]/u.test(word))
  return end > 0 ? `${words.slice(0, end).join(' ')} …` : proposal
}

/** A special majority and the board's bar go by the title. */
const hasSameTerms = (one: string, other: string): boolean =>
  guess({ title: one }).matter === guess({ title: other }).matter &&
  isBoardsDischarge(one) === isBoardsDischarge(other)

/** Moves a proposal from the title to the head of the text, where it is amended and resolved. */
export function withProposalInText(item: Pasted): Pick<Pasted, 'title' | 'text'> {
  const { title, text } = item
  if (!isProposal(item)) return { title, text }
  const name = nameOf(title)
  if (!hasSameTerms(name, title)) return { title, text: `${title}\n${text}` }
  return { title: name, text: `${title.replace(`${name}: `, '')}\n${text}` }
}
