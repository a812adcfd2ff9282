// An answer on paper is entered for the version of the form on which it was given.

import type { ISql } from 'postgres'
import { formCode, type Printed, readPresentForm } from '../../preparation/advance/forms.ts'
import { readLongForms } from '../../store/sent/forms.ts'
import type { SentPaper } from '../data.ts'
import type { Question } from '../questions.ts'
import type { Vote } from '../read.ts'
import { refused } from '../refused.ts'
import { questionsOn } from './read.ts'

/** The present version, and then the others that were printed, the newest first. */
export async function readForms(
  sql: ISql,
  { meeting, kind, questions }: Vote,
): Promise<{ code: string; questions: Question[] }[]> {
  if (kind === 'long')
    return (await readLongForms(sql, meeting)).map(({ code, items }) => ({
      code,
      questions: questions.filter(({ item }) => items.includes(item)),
    }))
  const present = await readPresentForm(sql, meeting)
  if (!present) return []
  const code = formCode(present)
  const printed = await sql<{ code: string; printed: Printed }[]>`
    select code, printed from plenum.advance_form where meeting_id = ${meeting} and printed <> 'null' order by printed_at desc`
  return [{ code, printed: present }, ...printed.filter((one) => formCode(one.printed) !== code)].map(
    (one) => ({
      code: one.code,
      questions: questionsOn(one.printed),
    }),
  )
}

/** The vote as that form asked it. The version may be left out if the answered questions are the same on all forms. */
export async function asPrinted(sql: ISql, vote: Vote, { form: code, answers }: SentPaper): Promise<Vote> {
  const forms = await readForms(sql, vote)
  const printed = forms.flatMap(({ questions }) => questions)
  const isUnchanged = ({ item }: { item: number }): boolean => {
    const present = vote.questions.find((one) => one.item === item)?.wording?.version
    return printed.every((one) => one.item !== item || one.wording?.version === present)
  }
  if (code === undefined && answers.every(isUnchanged)) return vote
  const form = forms.find((one) => one.code === code)
  if (!form) throw refused('whichForm')
  return { ...vote, questions: form.questions }
}

/** Throws unless a paper of a long vote has asked what it answers. It need not name its form if all forms ask that alike. */
export async function requirePresentForm(
  sql: ISql,
  { meeting }: Vote,
  { form: code, answers }: SentPaper,
): Promise<void> {
  const forms = await readLongForms(sql, meeting)
  const named = forms.filter((one) => one.code === code)
  const outdated = answers.find(
    ({ item }) =>
      forms[0]?.items.includes(item) &&
      (named.length > 0 ? named : forms).some(({ items }) => !items.includes(item)),
  )
  if (outdated)
    throw named.length > 0 ? refused('outdatedForm', { item: outdated.item }) : refused('whichForm')
}
