import type { Translations } from '../system-lines.ts'

/** System lines about the floor. */
export const floorLines: Translations = {
  '{} has the floor': {
    de: '{} hat das Wort',
    fr: '{} a la parole',
    sv: '{} har ordet',
  },
  '{} raised a point of order: {}': {
    de: '{} meldet sich zur Geschäftsordnung: {}',
    fr: '{} soulève une motion d’ordre : {}',
    sv: '{} väcker en ordningsfråga: {}',
  },
  '{} raised a point of order': {
    de: '{} meldet sich zur Geschäftsordnung',
    fr: '{} soulève une motion d’ordre',
    sv: '{} väcker en ordningsfråga',
  },
}
