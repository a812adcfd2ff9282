import * as v from 'valibot'
import { maxLegalText } from '../data.ts'
import { passage } from '../fields.ts'
import { readLegalTexts } from '../legal.ts'
import { lockSettings } from '../settings.ts'
import { route } from './route.ts'
import { changesTo, mergeSave } from './saves.ts'

const LegalFields = v.object({ privacy: passage(maxLegalText), imprint: passage(maxLegalText) })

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
    body: v.object(changesTo(LegalFields)),
    handle: ({ transaction, body }) =>
      transaction(async (tx) => {
        await lockSettings(tx)
        const { privacy, imprint } = mergeSave(LegalFields, await readLegalTexts(tx), body)
        await tx`update plenum.association set privacy = ${privacy}, imprint = ${imprint}`
      }),
  }),
] as const
