// The words that a vote puts. Pages import this file, so it must import nothing server-only.

/** In characters: an item's text, a vote's text, or all of its wordings together. */
export const maxWords = 40_000

export const purposes = ['motion', 'clause', 'amendment', 'choice', 'side'] as const

/** What a vote is on. `choice` is among rival motions or wordings, and `side` a question that decides no item. */
export type Purpose = (typeof purposes)[number]

/** An item as it was named when it was put. `headings` are the titles above it, from the top. */
export type PutItem = { id: number; title: string; headings: string[] }

export type PutWords = {
  /** Absent for an election, in a long vote, and in votes that an earlier release has stored without one. */
  purpose?: Purpose
  /** The items that a vote with a purpose decides on. */
  subjects?: PutItem[]
  /** What a motion resolves if it is carried. It is empty if the question says all, and absent if nobody has named it. */
  text?: string
  /** The correction with which earlier minutes are approved. Voters read it as the end of `text`. */
  correction?: string
  /** What each answer of a choice resolves if it is chosen. An empty one resolves nothing. */
  wordings?: string[]
  /** The sub-items whose words these are. In a choice, they go with the first answers. */
  items?: number[]
}

export type StoredWords = { [Field in keyof PutWords]?: PutWords[Field] | null | undefined }

/** Leaves out what a vote does not have, because its fingerprint covers each field that is there. */
export const wordsIn = ({ purpose, subjects, text, correction, wordings, items }: StoredWords): PutWords => ({
  ...(purpose && { purpose }),
  ...(subjects && { subjects }),
  ...(typeof text === 'string' && { text }),
  ...(correction && { correction }),
  ...(wordings && { wordings }),
  ...(items && { items }),
})

export const withCorrection = (text: string | undefined, correction = ''): PutWords =>
  wordsIn({ text: text && correction ? `${text}\n${correction}` : text, correction })

export const textBeforeCorrection = ({ text, correction }: PutWords): string | undefined =>
  correction && text?.endsWith(`\n${correction}`) ? text.slice(0, -correction.length - 1) : text

export const areWordsTooLong = ({ text = '', wordings = [] }: PutWords): boolean =>
  Array.from(text + wordings.join('')).length > maxWords

/** Whether an item's text is there to be decided. That of any other item only explains it. */
export const isProposal = (item: { kind: string } | undefined): boolean =>
  item?.kind === 'motion' || item?.kind === 'amendment'

/** The words with which an item is put whole, if it has any. */
export const proposedText = (item: { kind: string; text: string } | undefined): string | undefined =>
  isProposal(item) && item?.text ? item.text : undefined

/** Whether a vote says that it puts something else than this text. */
export const putsOtherWords = ({ text, wordings }: PutWords, itemText: string): boolean =>
  wordings !== undefined || (text ?? itemText) !== itemText

type ShownText = { text: string; original?: string }

/** The text that voters see under a question. Each rival wording follows its answer. */
export function textToShow(
  vote: PutWords & { answers: readonly string[] },
  item: ShownText | undefined,
): ShownText {
  if (item && !putsOtherWords(vote, item.text)) return item
  const rivals = (vote.wordings ?? []).map((wording, n) => wording && `${vote.answers[n]}: ${wording}`)
  return { text: [vote.text, ...rivals].filter(Boolean).join('\n') }
}
