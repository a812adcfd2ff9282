import * as v from 'valibot'
import { maxNames } from './election/marks.ts'
import { atMost, foldText, textField } from './fields.ts'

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
      folded('Invalid or no question'),
      v.nonEmpty('Invalid or no question'),
      atMost(maxQuestion, `Question too long, at most ${maxQuestion} characters`),
    ),
    answers: v.pipe(
      // Check the length first, to avoid validating thousands of answers.
      v.array(v.unknown(), 'Invalid or no answers'),
      v.maxLength(maxAnswers, `Too many answers, at most ${maxAnswers}`),
      v.array(
        v.pipe(
          folded('Invalid or unparsable answer'),
          v.nonEmpty('Invalid or unparsable answer'),
          atMost(maxAnswer, `Answer too long, at most ${maxAnswer} characters`),
        ),
      ),
      v.minLength(minAnswers, `Too few answers, at least ${minAnswers}`),
      v.check((answers) => new Set(answers).size === answers.length, 'The answers must be different'),
    ),
    minutes: v.pipe(
      v.number('Invalid or no minutes'),
      v.integer('Invalid or no minutes'),
      v.minValue(1, `Invalid or no minutes, from 1 to ${maxMinutes}`),
      v.maxValue(maxMinutes, `Invalid or no minutes, from 1 to ${maxMinutes}`),
    ),
  })

export const PollFields = pollFields(minAnswers, maxAnswers)
export const ElectionFields = pollFields(1, maxNames)
