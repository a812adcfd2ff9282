/** A piece of safe HTML. Untrusted text must go through `markup`. */
export class Markup {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

type Part = Markup | string | number | null | readonly Part[]

/**
 * Template tag that escapes every value except `Markup`; null renders as nothing. (If it were named `html`,
 * the formatter would insert unwanted whitespace.)
 */
export function markup(strings: TemplateStringsArray, ...parts: Part[]): Markup {
  return new Markup(
    strings.map((text, index) => (index === 0 ? text : show(parts[index - 1] ?? null) + text)).join(''),
  )
}

/** An element with an end tag. The names of the tag and of its attributes must not be a user's. */
export function element(tag: string, attributes: Record<string, string>, ...children: Part[]): Markup {
  const written = Object.entries(attributes).map(([name, value]) => markup` ${name}="${value}"`)
  return markup`<${tag}${written}>${children}</${tag}>`
}

function show(part: Part): string {
  if (part === null) return ''
  if (part instanceof Markup) return part.text
  if (typeof part === 'object') return part.map(show).join('')
  return String(part).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)
}
