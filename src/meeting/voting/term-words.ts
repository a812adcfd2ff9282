// Puts the terms of a long vote into words, as term-kinds.ts says. Pages import this file.

import type { Values } from '../../texts/texts.ts'
import type { LongTerms } from '../long/data.ts'
import {
  kindOfTerm,
  type Sentence,
  type SentenceKeys,
  type TermName,
  termsAbout,
  type TermSentences,
} from './term-kinds.ts'

type Words<Key> = (key: Key, values?: Values) => string

/** A term's number, or the name of its group. */
export function termValue(terms: LongTerms, name: TermName): string | number {
  const value = name === 'standingGroup' ? terms[name]?.name : terms[name]
  return typeof value === 'number' || typeof value === 'string' ? value : ''
}

/** Returns no sentence, or one. */
export function sayTerm<Key extends string>(
  terms: LongTerms,
  name: TermName,
  sentence: Sentence<Key> | undefined,
  t: Words<Key>,
): string[] {
  const key = typeof sentence === 'function' ? sentence(terms) : terms[name] && sentence
  const value = termValue(terms, name)
  return key ? [t(key, { n: value, days: value, name: value })] : []
}

/** What one reader is told of these terms, from that reader's catalogue. */
export const termSentences = <Reader extends keyof SentenceKeys>(
  terms: LongTerms,
  names: readonly TermName[],
  reader: Reader,
  t: Words<SentenceKeys[Reader]>,
): string[] =>
  names.flatMap((name) => {
    const sentences: TermSentences = kindOfTerm(name)
    return sayTerm<SentenceKeys[Reader]>(terms, name, sentences[reader], t)
  })

export const nominationRules = (terms: LongTerms, t: Words<SentenceKeys['shared']>): string[] =>
  termSentences(terms, termsAbout('nominations'), 'shared', t)
