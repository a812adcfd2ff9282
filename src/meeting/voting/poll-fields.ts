import * as v from 'valibot'
import { maxNames } from './marks.ts'
import { atMost, foldText, textField } from '../model/fields.ts'
import { fault, missing } from '../model/rejections.ts'

// The fields that every poll has, whether or not rules decide it.

export const maxQuestion = 500
const minAnswers = 2
export const maxAnswers = 5
export const maxAnswer = 200
export const maxMinutes = 120

const folded = (invalid: string) => v.pipe(textField(invalid), v.transform(foldText))

const pollFields = (minAnswers: number, maxAnswers: number) =>
  v.object({
    question: v.pipe(
      folded(missing('question')),
      v.nonEmpty(missing('question')),
      atMost(maxQuestion, fault('questionTooLong', { max: maxQuestion })),
    ),
    answers: v.pipe(
      // Check the length first, to avoid validating thousands of answers.
      v.array(v.unknown(), missing('answers')),
      v.maxLength(maxAnswers, fault('tooManyAnswers', { max: maxAnswers })),
      v.array(
        v.pipe(
          folded(fault('invalidAnswer')),
          v.nonEmpty(fault('invalidAnswer')),
          atMost(maxAnswer, fault('answerTooLong', { max: maxAnswer })),
        ),
      ),
      v.minLength(minAnswers, fault('tooFewAnswers', { min: minAnswers })),
      v.check((answers) => new Set(answers).size === answers.length, fault('sameAnswers')),
    ),
    minutes: v.pipe(
      v.number(missing('minutes')),
      v.integer(missing('minutes')),
      v.minValue(1, fault('minutesOutOfRange', { min: 1, max: maxMinutes })),
      v.maxValue(maxMinutes, fault('minutesOutOfRange', { min: 1, max: maxMinutes })),
    ),
  })

export const PollFields = pollFields(minAnswers, maxAnswers)
export const ElectionFields = pollFields(1, maxNames)
export const LongChoiceFields = pollFields(minAnswers, maxNames)
