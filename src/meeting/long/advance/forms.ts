// An answer on paper is entered for the version of the form on which it was given.

import type { ISql } from 'postgres'
import { formCode, type Printed, readPresentForm } from '../../preparation/advance/forms.ts'
import type { SentPaper } from '../data.ts'
import type { Question } from '../questions.ts'
import type { Vote } from '../read.ts'
import { refused } from '../refused.ts'
import { questionsOn } from './read.ts'

/** The present version, and then the others that were printed, the newest first. */
export async function readForms(
  sql: ISql,
  { meeting, kind }: Vote,
): Promise<{ code: string; questions: Question[] }[]> {
  const present = kind === 'advance' && (await readPresentForm(sql, meeting))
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
