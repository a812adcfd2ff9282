import { chooseTexts } from '../../../kit/language.ts'
import { de } from './de.ts'
import { en } from './en.ts'
import type { AssemblyTexts } from './en.ts'
import { fr } from './fr.ts'
import { sv } from './sv.ts'

export type { AssemblyTexts } from './en.ts'

/** Chooses the texts for quorum, rules and proxies by the reader's preferred languages. */
export const assemblyTextsFor = (wanted: readonly string[]): AssemblyTexts =>
  chooseTexts<AssemblyTexts>({ en, de, fr, sv }, wanted).texts
