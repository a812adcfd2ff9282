// What the answers of a motion count as. A usual word keeps its meaning wherever it stands. If it is given another
// role all the same, it is "crossed", and ballots and results say so. Pages import this file.

import type { Role } from '../assembly/data.ts'
import type { Reason, ReasonTexts } from './reason-words.ts'

/** A row for each language, in lower case and without accents. */
const usualWords: Readonly<Record<Role, readonly string[]>> = {
  yes: [
    'yes, aye, yea, for, in favour, in favor, approve, accept, agree, adopt, approved, accepted, agreed',
    'ja, dafur, fur, zustimmung, zustimmen, annahme, annehmen, stimme zu, einverstanden',
    'oui, pour, favorable, approuver, accepter, adopter',
    'ja, for, bifall, bifaller',
    'si, a favor, de acuerdo, aprobar, aceptar',
  ],
  no: [
    'no, nay, against, oppose, opposed, reject, disagree, rejected, do not agree',
    'nein, dagegen, gegen, ablehnung, ablehnen, stimme nicht zu, lehne ab, nicht einverstanden',
    'non, contre, defavorable, rejeter, refuser',
    'nej, emot, mot, avslag, avslar',
    'no, en contra, contra, en desacuerdo, rechazar',
  ],
  abstain: [
    'abstain, abstention, abstentions, blank, no opinion',
    'enthaltung, enthaltungen, enthalten, stimmenthaltung, enthalte mich',
    'abstention, blanc, vote blanc, sans avis, m abstiens',
    'avstar, avsta, blank, blankt, nedlagd',
    'abstencion, abstenerse, me abstengo, en blanco',
  ],
}

/** It is made at its first use, so that a page that never asks does not carry the words. */
let roleByWord: Map<string, Role> | undefined

const indexWords = (): Map<string, Role> =>
  new Map(
    (['yes', 'no', 'abstain'] as const).flatMap((role) =>
      usualWords[role].flatMap((row) => row.split(', ')).map((word) => [word, role] as const),
    ),
  )

/** What can stand around a usual word without changing it, as in "2. I vote against the motion". */
const numbering = /^\W*(\d+|[a-z])[.)]/
const stockOpening = /^(i vote|i|ich stimme(?! (nicht )?zu)|ich|je vote|je|jag rostar|jag|voto) /
const stockEnding =
  / (please|thanks|the (motion|proposal)|bitte|danke|stimmen?|den antrag|merci|la (motion|proposition)|tack|forslaget|gracias|la (mocion|propuesta))$/

/** What an answer means by itself. An explanation may follow the word, as in "No, keep the fee". */
export function meaningOf(answer: string): Role | undefined {
  const plain = answer
    .normalize('NFKD')
    .replace(/[\p{M}\p{Cf}]/gu, '')
    .toLowerCase()
  const [lead = ''] = plain.replace(numbering, '').split(/[,:;!(/|–—]|\s-\s|\.\s+\p{L}/u)
  const words = lead.replace(/[^\p{L}\p{N}]+/gu, ' ').trim()
  roleByWord ??= indexWords()
  return roleByWord.get(words.replace(stockOpening, '').replace(stockEnding, ''))
}

/**
 * The roles of answers for which none are given. If no usual word says yes, or no, the first of the other answers
 * does. The rest abstain. A motion has one yes and one no, so "Yes, For, No" and "Yes, Abstain" come out crossed.
 */
export function usualRoles(answers: readonly string[]): Role[] {
  const meanings = answers.map(meaningOf)
  const roles = meanings.map((meaning, n): Role =>
    meaning && meanings.indexOf(meaning) === n ? meaning : 'abstain',
  )
  for (const side of ['yes', 'no'] as const) {
    const spare = [...roles.keys()].filter((n) => roles[n] === 'abstain')
    const place = spare.find((n) => meanings[n] === undefined) ?? spare[0]
    if (!roles.includes(side) && place !== undefined) roles[place] = side
  }
  return roles
}

type MotionAnswers = Readonly<{ answers: readonly string[]; roles?: readonly Role[] | null | undefined }>

const isCrossed = (answer: string, role: Role): boolean => (meaningOf(answer) ?? role) !== role

/** A sentence for each crossed answer, for a result. */
export const crossedReasons = ({ answers, roles }: MotionAnswers): Reason[] =>
  answers.flatMap((answer, n): Reason[] => {
    const role = roles?.[n]
    return role && isCrossed(answer, role) ? [{ type: 'crossed', values: { answer, role } }] : []
  })

export const hasCrossedAnswer = (motion: MotionAnswers): boolean => crossedReasons(motion).length > 0

/** An answer as a ballot shows it, such as "No (counts as yes)". */
export const answerLabel = (answer: string, role: Role | undefined, t: ReasonTexts): string =>
  role && isCrossed(answer, role) ? t('crossed.label', { answer, role }) : answer
