/** A name that will stand beside `date`, without an ending that repeats it, as in "Committee, 15 December". */
export function undated(name: string, date: string): string {
  const at = name.lastIndexOf(', ')
  const ending = name.slice(at + 2)
  const isDay = at > 0 && /\d/.test(ending) && /\p{L}/u.test(ending)
  return isDay && ` ${date} `.includes(` ${ending} `) ? name.slice(0, at) : name
}

/** A name and its details, such as the date, with commas between them. No comma follows a name's own full stop. */
export const withDetails = (name: string, details: readonly string[]): string =>
  [name, details.filter(Boolean).join(', ')].filter(Boolean).join(name.endsWith('.') ? ' ' : ', ')
