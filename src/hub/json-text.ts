// Other people's JSON is passed on as text. Parsing it and writing it again would round every number to a double.
// All functions here take valid JSON: check it with JSON.parse first.

/** A member of a JSON object: `whole` is its name, colon and value with the white space around them. */
type Member = Readonly<{ name: string; value: string; whole: string }>

/** The text of a JSON object's member, as it was written. Of several with this name the last counts, as in JSON.parse. */
export function memberText(json: string, name: string): string | undefined {
  return membersOf(json).findLast((member) => member.name === name)?.value
}

/** Serializes `fields`, followed by a member whose value is the JSON text `value`. */
export function withMemberText(fields: object, name: string, value: string): string {
  const begin = JSON.stringify(fields).slice(0, -1)
  return `${begin}${begin === '{' ? '' : ','}${JSON.stringify(name)}:${value}}`
}

/** Removes some top-level keys from a JSON object's text, and leaves everything else as it was written. */
export function withoutKeys(json: string, keys: readonly string[]): string {
  const kept = membersOf(json).filter(({ name }) => !keys.includes(name))
  return `{${kept.map(({ whole }) => whole).join(',')}}`
}

/** The texts of a JSON array's elements, as they were written. */
export function elementTexts(json: string): string[] {
  const inner = json.trim().slice(1, -1)
  const elements: string[] = []
  for (let at = 0; at < inner.length;) {
    const end = memberEnd(inner, at)
    elements.push(inner.slice(at, end).trim())
    at = end + 1
  }
  return elements.filter((element) => element !== '')
}

/** Drops white space and needless escapes, as JSON.stringify would, and leaves the numbers as they were written. */
export function compact(json: string): string {
  if (!/[\s\\]/.test(json)) return json
  return json.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|\s+/g, (found) => {
    if (!found.startsWith('"')) return ''
    return found.includes('\\') ? JSON.stringify(JSON.parse(found)) : found
  })
}

function membersOf(json: string): Member[] {
  const members: Member[] = []
  for (let at = json.indexOf('{') + 1; at < json.length;) {
    const end = memberEnd(json, at)
    const whole = json.slice(at, end)
    const [begin = '', name] = /^\s*("[^"\\]*(?:\\.[^"\\]*)*")\s*:/s.exec(whole) ?? []
    if (name !== undefined)
      members.push({ name: JSON.parse(name) as string, value: whole.slice(begin.length).trim(), whole })
    at = end + 1
    if (json[end] === '}') break
  }
  return members
}

/** Finds the comma or closing brace that ends the object member starting at `at`. */
function memberEnd(json: string, at: number): number {
  const signs = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},]/g
  signs.lastIndex = at
  let depth = 0
  for (let found = signs.exec(json); found; found = signs.exec(json)) {
    const [sign] = found
    if (depth === 0 && (sign === ',' || sign === '}')) return found.index
    if (sign === '{' || sign === '[') depth++
    else if (sign === '}' || sign === ']') depth--
  }
  return json.length
}
