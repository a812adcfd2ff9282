import { floorTextsFor } from './texts.ts'

/** The floor texts in the reader's language. */
export const words = floorTextsFor(navigator.languages)
