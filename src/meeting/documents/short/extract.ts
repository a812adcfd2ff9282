// An extract is the short minutes with fewer entries, so a decision's warnings stay with it.

import { digestText } from '../../parts/ballot/texts.ts'
import { relationOf, wholeOf } from '../../parts/agenda/standing/relations.ts'
import { ancestorsOf, isAmendment } from '../../parts/agenda/tree.ts'
import { codeOfExtract, type ExtractFile, extractFormat } from '../../minutes/extract.ts'
import type { Minutes, MinutesFacts, MinutesItem, Particulars } from '../../minutes/facts.ts'
import { canonical } from '../../minutes/hashes.ts'
import { breakBefore, pauseBefore } from '../../minutes/sittings.ts'
import type { Signer } from '../../minutes/sign.ts'
import { newestCode } from '../../minutes/versions.ts'
import { asides, type Block, lines, type Printed } from '../minutes/block.ts'
import { particulars } from '../minutes/elected.ts'
import { type Entry, entriesOf, mainItems, printedItems } from '../minutes/entries.ts'
import { footOf } from '../minutes/head.ts'
import { isPutIn } from '../minutes/joint.ts'
import { textOf } from '../minutes/text.ts'
import { type Vote, votesOf } from '../minutes/votes.ts'
import type { MinutesTexts } from '../minutes/wording.ts'
import { codeLines, laterBlocks, signatureBlock } from './end.ts'
import { headBlocks, letterheadOf } from './head.ts'
import { itemBlocks, typed, votesAmong } from './items.ts'
import { isOnLetterPaper } from './law.ts'
import { type ShortWording, shortWording } from './texts.ts'

/** Stands for the votes outside the agenda, among the ids of items. */
export const outside = 0

/** An amendment, a clause or a rival would mislead without the vote on the item above it. */
function standsAlone(item: MinutesItem, items: readonly MinutesItem[], votes: readonly Vote[]): boolean {
  const isRival =
    relationOf(items, item) === 'rival' ||
    votes.some((vote) => isPutIn(vote, item) && vote.poll.decision?.kind === 'choice')
  return !isAmendment(item) && !item.isTask && !isRival && !wholeOf(items, item)
}

/** What can be chosen for an extract, in the order of the agenda. */
export function choicesOf(facts: MinutesFacts): (MinutesItem | typeof outside)[] {
  const votes = votesOf(facts)
  const items = printedItems(facts)
  const withSubItems = (parent: MinutesItem): MinutesItem[] => [
    parent,
    ...items
      .filter((item) => item.parent === parent.id && standsAlone(item, items, votes))
      .flatMap(withSubItems),
  ]
  return [
    ...mainItems(facts).flatMap(withSubItems),
    ...(votes.some(({ item }) => !item) ? [outside as typeof outside] : []),
  ]
}

/** `checkAt` is the address of the page "Check", if it is known. */
export type Excerpt = Readonly<{
  items: ReadonlySet<number>
  persons: readonly Particulars[]
  signer: Signer | null
  checkAt: string | null
}>

function bodyOf(minutes: Minutes, { items, persons }: Excerpt, wording: ShortWording): Block[] {
  const { facts, t } = wording
  const chosen = facts.items.filter((item) =>
    [item, ...ancestorsOf(facts.items, item)].some(({ id }) => items.has(id)),
  )
  const headings = chosen
    .flatMap((item) => ancestorsOf(facts.items, item))
    .filter((item) => !chosen.includes(item))
  const isChosen = (entry: Entry): boolean => {
    const { type, item } = entry
    // The head of an extract has the convening, whichever items are chosen.
    if (type === 'formalAct' && entry.act.type !== 'appointed') return false
    if (!item) return type === 'vote' && items.has(outside)
    if (!headings.includes(item)) return chosen.includes(item)
    if (type === 'vote' && chosen.some((one) => isPutIn(entry.vote, one))) return true
    // A decision may depend on the motion above it.
    if (item.kind !== 'motion') return type === 'opening'
    if (type === 'vote')
      return entry.vote.poll.item === item.id && entry.vote.poll.decision?.purpose !== 'side'
    return type === 'opening' || type === 'lastText' || type === 'fate'
  }
  const all = entriesOf(facts, wording.votes)
  const votes = votesAmong(all.filter(isChosen))
  // The head has the attendance of the first sitting, so a later decision brings that of its own.
  const breaks = new Set(votes.flatMap(({ poll }) => [breakBefore(facts, poll), pauseBefore(facts, poll)]))
  const entries = all.filter((one) => (one.type === 'break' ? breaks.has(one.pause) : isChosen(one)))
  return [
    ...headBlocks(votes, wording),
    ...typed(facts.long?.text ?? ''),
    ...itemBlocks(entries, wording, headings),
    ...particulars(votes, persons, t),
    ...laterBlocks(minutes, wording),
  ]
}

type PrintedExtract = { printed: Printed; file: ExtractFile }

/** An extract of finished minutes. Its file has the same text, signed. */
export function extractOf(minutes: Minutes, excerpt: Excerpt, t: MinutesTexts): PrintedExtract {
  const { facts, hash, notes } = minutes
  const { signer, checkAt } = excerpt
  const wording = shortWording(minutes, t.language, 'extract')
  const body = {
    above: letterheadOf(wording),
    title: t('extract'),
    blocks: bodyOf(minutes, excerpt, wording),
    foot: footOf(wording.facts, wording),
    codes: [],
    isOnLetter: isOnLetterPaper(facts),
  }
  // Another key would vouch for minutes that it has not signed.
  const own = signer?.key === facts.key ? signer : null
  const extract = {
    format: extractFormat,
    meeting: { id: facts.meeting.id, name: facts.meeting.name },
    minutes: newestCode(hash ?? '', notes),
    digest: facts.seals.at(-1)?.hash ?? '',
    language: t.language,
    text: textOf(body, t),
    key: own?.key ?? null,
  } as const
  const howToCheck = [t('extract.check'), checkAt].filter(Boolean).join(' ')
  return {
    file: { format: extractFormat, extract, signature: own?.sign(canonical(extract)) ?? null },
    printed: {
      ...body,
      blocks: [
        ...body.blocks,
        ...lines([t('extract.agrees')]),
        signatureBlock(wording),
        ...asides([howToCheck]),
      ],
      codes: [
        ...codeLines(minutes, wording),
        t('labelled', { label: t('extract.code'), text: digestText(codeOfExtract(extract)) }),
      ],
    },
  }
}
