import { digestText, shortHash } from '../../parts/ballot/texts.ts'
import type { Minutes } from '../../minutes/facts.ts'
import { hashOfKey } from '../../minutes/hashes.ts'
import { isWriteUp, newestCode } from '../../minutes/versions.ts'
import { type Block, lines } from './block.ts'
import { archiveBlocks, draftText } from './long.ts'
import type { Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

export const invalidity = ({ wrong }: Minutes, t: MinutesTexts): Block[] =>
  wrong.length > 0 ? [{ type: 'warning', texts: [t('invalid'), ...wrong] }] : []

/** The digest of the whole record, and where the record is known not to match it. */
export const checkCode = ({ facts: { seals } }: Minutes, t: MinutesTexts): string[] => [
  ...seals.slice(-1).map(({ hash }) => t('labelled', { label: t('checkCode'), text: digestText(hash) })),
  ...seals.flatMap(({ line, isChanged }) => (isChanged ? [t('changed', { line })] : [])),
]

export const versionCode = ({ hash, notes }: Minutes, t: MinutesTexts): string[] =>
  hash === null ? [] : [t('labelled', { label: t('fileCode'), text: digestText(newestCode(hash, notes)) })]

/** What vouches for the minutes, and how to check it. */
export function proof(minutes: Minutes, votes: readonly Vote[], t: MinutesTexts): Block[] {
  const { facts, hash, signature, notes, wrong } = minutes
  const writeUp = notes.findLast(isWriteUp)
  const replaced = writeUp?.replaces ?? facts.previous
  if (wrong.length > 0) return lines([t('invalid')])
  const unproven = votes.flatMap(({ poll, number }) =>
    poll.standing || poll.ending === null ? [] : [t('vote', { number })],
  )
  return [
    ...lines([
      ...checkCode(minutes, t),
      ...versionCode(minutes, t),
      ...(unproven.length > 0 ? [t('unproven', { votes: unproven.join(', ') })] : []),
      ...(replaced === null ? [] : [t('replaces', { code: digestText(replaced) })]),
      ...(writeUp ? [t('reportsLater')] : []),
      ...(hash === null
        ? [draftText(facts, t)]
        : [
            signature ? t('signedBy', { key: shortHash(hashOfKey(signature.key)) }) : t('notSigned'),
            t(facts.long ? 'long.checkSteps' : 'checkSteps'),
          ]),
    ]),
    ...(facts.long ? archiveBlocks(facts.long, t) : []),
    { type: 'link', path: 'check', label: t('check') },
  ]
}
