import { chooseTexts } from '../../kit/language.ts'
import { de } from './texts/de.ts'
import { en } from './texts/en.ts'
import type { ElectionTexts } from './texts/en.ts'
import { fr } from './texts/fr.ts'
import { sv } from './texts/sv.ts'

/** Chooses the election texts for the reader's preferred languages. */
export const electionTextsFor = (wanted: readonly string[]): ElectionTexts =>
  chooseTexts<ElectionTexts>({ en, de, fr, sv }, wanted).texts

export const words = electionTextsFor(navigator.languages)
