import type { Parts } from './archive.ts'
import { isSet } from './styles.ts'
import { type Listener, readXml } from './xml.ts'

/** Collects the text of one string or cell, which may come in runs of several fonts. */
export type TextCollector = Required<Listener> &
  Readonly<{ take: () => Readonly<{ text: string; isStruck: boolean; isText: boolean }> }>

/** Excel's limit for a cell. */
const maxLength = 32_767

export function collectText(): TextCollector {
  let [isStruck, isPhonetic] = [false, false]
  let inside: 't' | 'v' | null = null
  const found = { t: '', v: '' }
  return {
    open(name, attributes) {
      if (name === 't' || name === 'v') inside = isPhonetic ? null : name
      else if (name === 'rPh') isPhonetic = true
      else if (name === 'strike') isStruck ||= isSet(attributes())
    },
    close(name) {
      inside = null
      if (name === 'rPh') isPhonetic = false
    },
    text(more) {
      if (inside && found[inside].length < maxLength) found[inside] += more
    },
    take() {
      // Some programs write a value beside a cell's text.
      const unescaped = (found.t || found.v).replace(/_x([\da-f]{4})_/gi, (_, code: string) =>
        String.fromCharCode(Number.parseInt(code, 16)),
      )
      // A copy: a slice of the XML would keep all of that in memory.
      const taken = { text: ` ${unescaped}`.slice(1), isStruck, isText: found.t !== '' }
      ;[found.t, found.v, isStruck] = ['', '', false]
      return taken
    },
  }
}

/** The strings that cells name by their place, and the places of those with something struck out. */
export type Strings = Readonly<{ texts: string[]; struck: Set<number> }>

export function readStrings(parts: Parts, path: string | undefined, spend: (cells: number) => void): Strings {
  const strings: Strings = { texts: [], struck: new Set() }
  const collector = collectText()
  if (path !== undefined)
    readXml(parts, path, {
      ...collector,
      close(name) {
        collector.close(name)
        if (name !== 'si') return
        const { text, isStruck } = collector.take()
        spend(2)
        if (isStruck) strings.struck.add(strings.texts.length)
        strings.texts.push(text)
      },
    })
  return strings
}
