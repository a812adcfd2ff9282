// What the minutes say of an officer's later statements, where those stand.

import type { MinutesFacts } from '../../minutes/facts.ts'
import { heldOf } from '../../minutes/restated/held.ts'
import { onOneLine } from '../../minutes/restated/wordings.ts'
import type { Reader } from '../decision/texts.ts'
import { formatsOf } from '../record/formats.ts'
import type { Vote } from './votes.ts'
import type { MinutesTexts, Wording } from './wording.ts'

/** The meeting's hours as an officer has given them; null if they are the clock's. */
export function statedHours(facts: MinutesFacts, { times }: Wording): string | null {
  const { start, end, isStated } = heldOf(facts)
  if (!isStated) return null
  const span = end === '' ? start : `${start || '…'}–${end}`
  return span && span + times.oClock
}

export const enteredTexts = ({ typedUp, opened }: MinutesFacts, { t, times }: Wording): string[] =>
  typedUp ? [t('later.entered', { day: times.date(opened), name: typedUp.by })] : []

/** The few words in the head on a restated day or attendance. */
export function restatedHeadTexts({ restated }: MinutesFacts, t: MinutesTexts): string[] {
  if (!restated) return []
  const { sealed, hasDay, hasAttendance, about } = restated
  const attendance = about === null ? t('later.attendance') : t('later.about', { n: about })
  return [
    ...(hasDay ? [t('later.day', { day: formatsOf(t).date(heldOf(sealed).day) })] : []),
    ...(hasAttendance ? [attendance] : []),
  ]
}

/** `full` is the reader of the full version. */
type AnyReader = Reader | 'full'

/** A correction can name anybody, so the public learns only that there is one. On one line, no part of it can pass for an outcome. */
export function correctionTexts({ restated }: Vote, t: MinutesTexts, reader: AnyReader): string[] {
  const texts = (restated?.corrections ?? []).map(({ text, by, at }) =>
    t('later.correction', { name: by, day: formatsOf(t).date(at), text: onOneLine(text) }),
  )
  return reader === 'public' && texts.length > 0 ? [t('later.hasCorrection')] : texts
}

/** A slip that went to nobody is quoted only where the minutes serve as proof. */
export function correctedWordingTexts({ restated }: Vote, t: MinutesTexts, reader: AnyReader): string[] {
  if (!restated?.wording) return []
  const { by: name, at, earlier, sent } = restated.wording
  return [
    t(reader === 'public' ? 'later.wording' : 'later.wordingBy', { name, day: formatsOf(t).date(at) }),
    ...(reader === 'extract' || reader === 'full' ? earlier : sent).map((words) =>
      t('later.formerWording', { words: onOneLine(words) }),
    ),
  ]
}

export function restatedVoteTexts(vote: Vote, t: MinutesTexts, reader: AnyReader): string[] {
  const { restated, poll } = vote
  if (!restated) return []
  const { putAs, shortfalls } = restated
  // An amendment changes the name of a motion of one line, but not its sealed title.
  const names = new Map(poll.decision?.subjects?.map(({ id, title }) => [id, title]))
  return [
    ...correctedWordingTexts(vote, t, reader),
    ...putAs.map(({ field, id, sealed, value }) =>
      field === 'title'
        ? t(id === poll.item ? 'later.formerTitle' : 'later.formerTitleOf', {
            sealed: names.get(Number(id)) || sealed,
            value,
          })
        : t('later.partPutAs', { sealed, value }),
    ),
    ...shortfalls.map((shortfall) => t(`later.${shortfall}`)),
    ...correctionTexts(vote, t, reader),
  ]
}
