import type { Context } from 'hono'
import { diskFullState, isUnavailable } from '../../db/failure.ts'
import { codeOf } from '../../db/pool.ts'
import { type InLanguages, isNavigation, respondWithNotice } from '../../edge/http/notice.ts'
import { Contested } from '../../hub/base-stamps.ts'
import type { Edge } from '../../hub/door.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/organise.json' with { type: 'json' }
import { Refusal } from '../refusal.ts'

const textsIn = catalogue('organise', english)

/** The words that the organiser's page has for a refusal. */
const wordsOf =
  ({ code, values, message }: Refusal): InLanguages =>
  (language) => {
    const t = textsIn(language)
    // A link has no origin that could be set up wrongly: it was followed from another site.
    const key = `refused.${code === 'origin' ? 'elsewhere' : code}`
    return [t('notOpened'), Object.hasOwn(english, key) ? t(key as keyof typeof english, values) : message]
  }

async function refusalOf(error: Error, { upkeep }: Edge): Promise<Refusal> {
  if (error instanceof Refusal) return error
  if (error instanceof Contested) return new Refusal(409, 'textChanged', error.message)
  if (!isUnavailable(error) && codeOf(error) !== '55P03') throw error
  if (codeOf(error) === diskFullState || (await upkeep.disk()) === 'full')
    return new Refusal(503, 'diskFull', "the server's disk is full")
  return new Refusal(503, 'unavailable', 'the database does not answer')
}

/** Answers with JSON, or with a page if a link was followed. Any other error goes on to the app, which logs it. */
export async function answerRefusal(error: Error, c: Context, edge: Edge): Promise<Response> {
  const refusal = await refusalOf(error, edge)
  const { status, code, values, message } = refusal
  const stored = error instanceof Contested && { stored: error.stored }
  return isNavigation(c)
    ? respondWithNotice(c, status, wordsOf(refusal), message, {})
    : c.json({ error: code, values, message, ...stored }, status)
}
