import { chooseTexts } from '../../kit/language.ts'
import { de } from './texts/de.ts'
import { en } from './texts/en.ts'
import type { AgendaTexts } from './texts/en.ts'
import { fr } from './texts/fr.ts'
import { sv } from './texts/sv.ts'

/** The texts for agenda and offices, in the reader's language. */
export const words = chooseTexts<AgendaTexts>({ en, de, fr, sv }, navigator.languages).texts
