import { assemblyTextsFor } from './texts/texts.ts'

/** The assembly texts in the reader's language. */
export const words = assemblyTextsFor(navigator.languages)
