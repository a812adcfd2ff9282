// Finds the member whom an operator means by a name.
import { nearest } from '../../edge/text/nearest.ts'
import { printable } from '../../edge/text/printable.ts'
import type { MemberId } from './member.ts'
import { plain, spelled } from '../../edge/text/search-text.ts'

/** A member of a meeting, by their id or by their name. */
export type MemberName = MemberId | string

type Named = { id: MemberId; name: string }

/** Maximum number of members listed for an ambiguous or unknown name. */
const maxListed = 20

const wordsOf = (name: string): string[] =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .split(/[\s\p{Default_Ignorable_Code_Point}]+/u)
    .filter((word) => word !== '')

const plainWords = (name: string): string[] => wordsOf(plain(name).replace(/[,.]/g, ' '))

const spelledWords = (name: string): string[] => plainWords(spelled(name))

/**
 * Finds `member` by id, else by full name, else by names that contain all of its words. Case is ignored; accents and
 * punctuation only if nobody is found with them.
 */
export function matching<One extends Named>(all: readonly One[], member: MemberName): One[] {
  if (typeof member === 'number') return all.filter(({ id }) => id === member)
  for (const readings of [[wordsOf], [plainWords, spelledWords]]) {
    const by = (isSo: (words: string[], wanted: string[]) => boolean): One[] =>
      all.filter(({ name }) =>
        readings.some((read) => read(member).length > 0 && isSo(read(name), read(member))),
      )
    const whole = by((words, wanted) => words.join(' ') === wanted.join(' '))
    const found =
      whole.length > 0 ? whole : by((words, wanted) => wanted.every((word) => words.includes(word)))
    if (found.length > 0) return found
  }
  return []
}

/** The members in whose names most of the words are found, with a typing error or cut short. */
function near(all: readonly Named[], member: string): Named[] {
  const wanted = plainWords(member)
  const hits = all.map(({ name }) => wanted.filter((word) => nearest(word, plainWords(name)) !== null).length)
  const most = hits.reduce((max, count) => Math.max(max, count), 1)
  return all.filter((_, at) => hits[at] === most)
}

function listed(members: readonly Named[]): string {
  const shown = members.slice(0, maxListed).map(({ id, name }) => `${id} ${printable(name)}`)
  return `${shown.join(', ')}${members.length > maxListed ? ', and more' : ''}`
}

/** The one member who is meant, or a sentence that lists the candidates. A near name is offered, and never taken. */
export function chooseMember<One extends Named>(
  all: readonly One[],
  member: MemberName,
  meeting: number,
): One | string {
  const found = matching(all, member)
  const asked = typeof member === 'number' ? `the id ${member}` : `the name ${printable(member)}`
  if (found.length > 1) return `several members go by ${asked}, give the id of one: ${listed(found)}`
  if (found[0]) return found[0]
  const others = typeof member === 'number' ? [] : near(all, member)
  return `no member with ${asked} has a key of meeting ${meeting}${others.length > 0 ? `; did you mean ${listed(others)}?` : ''}`
}

/** No name has more words. */
const maxWords = 8

/** Splits words that are not quoted into the longest name at their start, and the rest. */
export function takeName(all: readonly Named[], words: readonly string[]): [string, string[]] {
  const fits = (count: number): boolean => {
    const taken = words.slice(0, count)
    return new Set(taken).size === count && matching(all, taken.join(' ')).length > 0
  }
  let count = 1
  while (count < Math.min(words.length, maxWords) && fits(count + 1)) count++
  return [words.slice(0, count).join(' '), words.slice(count)]
}
