/** A name that will stand beside `date`, without an ending that repeats it, as in "Committee, 15 December". */
export function undated(name: string, date: string): string {
  const at = name.lastIndexOf(', ')
  const ending = name.slice(at + 2)
  const isDay = at > 0 && /\d/.test(ending) && /\p{L}/u.test(ending)
  return isDay && ` ${date} `.includes(` ${ending} `) ? name.slice(0, at) : name
}
