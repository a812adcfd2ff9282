import type { Minutes, Particulars } from '../../minutes/facts.ts'
import { formatsOf } from '../record/formats.ts'
import { winnersOf } from './acceptance.ts'
import { type Block, lines, table } from './block.ts'
import { type Vote, votesOf } from './votes.ts'
import type { MinutesTexts } from './wording.ts'
import { printedFacts } from '../../minutes/printed.ts'

/** Somebody who was elected on an item, which is 0 outside the agenda. */
export type Elected = Readonly<{ item: number; name: string; office: string }>

/** Those who were elected and have not declined, each once for an office. */
function electedBy(votes: readonly Vote[]): Elected[] {
  const all = votes.flatMap((vote) => {
    const { poll, item } = vote
    const own = poll.item === null ? undefined : item
    return winnersOf(vote)
      .filter((name) => !own?.acceptances?.some((one) => one.name === name && !one.accepts))
      .map((name) => ({ item: own?.id ?? 0, name, office: own?.title ?? poll.question }))
  })
  return [...new Map(all.map((one) => [JSON.stringify(one), one])).values()]
}

export const electedOf = (minutes: Minutes): Elected[] => electedBy(votesOf(printedFacts(minutes)))

export const particularsOf = (known: readonly Particulars[], { item, name }: Elected): Particulars =>
  known.find((one) => one.item === item && one.name === name) ?? { item, name, born: '', residence: '' }

/** Birth date and residence of those whom these votes have elected, as far as they are known. */
export function particulars(votes: readonly Vote[], known: readonly Particulars[], t: MinutesTexts): Block[] {
  const { date } = formatsOf(t)
  const rows = electedBy(votes).flatMap((one) => {
    const { born, residence } = particularsOf(known, one)
    return born === '' && residence === ''
      ? []
      : [[one.office, one.name, born ? date(born) : '–', residence || '–']]
  })
  return rows.length === 0
    ? []
    : [
        ...table([t('elected.office'), t('name'), t('elected.born'), t('elected.residence')], rows),
        ...lines([t('elected.source')]),
      ]
}
