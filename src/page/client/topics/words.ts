import { textsFor } from './texts.ts'

/** The reader's texts and date locale. */
export const { texts, language, tag } = textsFor(navigator.languages)
