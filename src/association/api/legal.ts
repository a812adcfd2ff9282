import * as v from 'valibot'
import { maxLegalText } from '../data.ts'
import { passage } from '../fields.ts'
import { readLegalTexts } from '../legal.ts'
import { route } from './route.ts'
import { BaseField, requireSeenTexts } from './seen-texts.ts'

export const legalRoutes = [
  route({
    method: 'GET',
    path: '/legal',
    summary: 'Gives the privacy notice and the imprint.',
    allows: ['administrator'],
    handle: ({ sql }) => readLegalTexts(sql),
  }),
  route({
    method: 'PUT',
    path: '/legal',
    summary: 'Changes the privacy notice and the imprint. An empty text removes its links.',
    allows: ['administrator'],
    log: 'settingsChanged',
    body: v.object({ privacy: passage(maxLegalText), imprint: passage(maxLegalText), base: BaseField }),
    handle: ({ transaction, body: { privacy, imprint, base } }) =>
      transaction(async (tx) => {
        await tx`select from plenum.association for update`
        requireSeenTexts({ privacy, imprint }, await readLegalTexts(tx), base)
        await tx`update plenum.association set privacy = ${privacy}, imprint = ${imprint}`
      }),
  }),
] as const
