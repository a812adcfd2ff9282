import { isMisread } from '../../edge/files/text-file.ts'

/** The letters beyond a to z of the languages that Windows-1252 was made for. A word keeps to those of one. */
const alphabets = [
  'äöüßé',
  'åäöéü',
  'åæøéóü',
  'àâæçéèêëîïôœùûüÿ',
  'áéíóúñüç',
  'áàâãçéêíóôõú',
  'àèéìíòóùúïüç',
  'áéíóúýþæöð',
].map((letters) => new RegExp(`^[\\0-\\x7f’´${letters}]*$`, 'i'))

/** What Mac Roman, DOS and the encodings of Eastern Europe leave in a word when they are read as Windows-1252. */
const strays = [
  /[ƒ„…†‡ˆ‰‹›•˜™¡-§©¬®¯±-³µ¶¸¹¼-¿×÷]\p{L}|\p{L}[ƒ„…†‡ˆ‰‹›•˜¡-§¬¯±³µ¶¸¹¼-¿×÷]/u,
  /\p{Ll}[À-ÞŠŽŸŒ]|\p{Lu}[À-ÞŠŽŸŒ]\p{Ll}|\p{Ll}[‚‘“”–—]\p{Ll}|\p{L}{2}’\p{Ll}(?<!’s)/u,
  /[À-ÿ]{4}|[ìù]\p{Ll}|[^aeoul]æ$/u,
]

/** Whether a name shows that it was saved in one encoding and read in another. */
export function hasDamagedLetters(name: string, isWindows1252: boolean): boolean {
  if (/[?\ufffd]|\p{Ll}[ŠŸ€†…]/u.test(name) || isMisread(name)) return true
  if (!isWindows1252 || !/[^\0-\x7f]/.test(name)) return false
  return (
    strays.some((stray) => stray.test(name)) ||
    name
      .split(/\P{L}+/u)
      .some((word) => !alphabets.some((alphabet) => alphabet.test(word.replace(/[ºª]/g, ''))))
  )
}
