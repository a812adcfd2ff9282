import { chooseTexts } from '../../kit/language.ts'
import { de } from './de.ts'
import { en } from './en.ts'
import type { Texts } from './en.ts'
import { fr } from './fr.ts'
import { sv } from './sv.ts'

export type { Texts } from './en.ts'

/** Chooses the page's texts for the reader's preferred languages. */
export const textsFor = (wanted: readonly string[]) => chooseTexts<Texts>({ en, de, fr, sv }, wanted)
