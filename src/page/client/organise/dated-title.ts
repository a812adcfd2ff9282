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

/** The title of a meeting that is moved or copied to `when`. Only one that ends with its former day changes. */
export function redatedTitle(
  former: { title: string; when: string },
  when: string,
  language: string,
): string {
  const ending = dayEnding(former.when, language)
  if (ending === '' || !former.title.endsWith(ending)) return former.title
  return former.title.slice(0, -ending.length) + dayEnding(when, language)
}
