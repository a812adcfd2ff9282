/** Such as ", 3 March"; empty while the date is incomplete. */
function dayEnding(when: string, language: string): string {
  const start = new Date(`${when}Z`)
  if (Number.isNaN(start.getTime())) return ''
  const locale = language === 'en' ? 'en-GB' : language
  return `, ${start.toLocaleDateString(locale, { day: 'numeric', month: 'long', timeZone: 'UTC' })}`
}

/** Such as "Committee, 3 March". */
export const datedTitle = (name: string, when: string, language: string): string =>
  Array.from(name).slice(0, 75).join('') + dayEnding(when, language)

/** The title of a meeting that is moved or copied to `when`. Only its former year, and its former day at the end, change. */
export function redatedTitle(
  former: { title: string; when: string },
  when: string,
  language: string,
): string {
  const ending = dayEnding(former.when, language)
  const [formerYear, year] = [former.when.slice(0, 4), when.slice(0, 4)]
  // A title such as "Season 2026/27" is left to its author.
  const title = /^[12]\d{3}$/.test(year)
    ? former.title.replace(/(?<=^| )\d{4}(?=$|[ ,])/g, (found) => (found === formerYear ? year : found))
    : former.title
  if (ending === '' || !title.endsWith(ending)) return title
  return title.slice(0, -ending.length) + dayEnding(when, language)
}
