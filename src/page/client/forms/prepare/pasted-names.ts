// Finds the members whom a pasted item names as its candidates, or as its mover and seconder.

import { nameKeys, readingsOf } from '../../../../edge/text/search-text.ts'
import { moversIn, namesMover } from '../../../../meeting/parts/agenda/invitation/labels.ts'
import { namesOffices } from '../../../../meeting/voting/item-kinds.ts'

export type Member = Readonly<{ id: number; name: string }>

/** `isWhole`: the name is written in full, and not as "Ada" or "A. Berg". `hasRemark`: a bracket follows it. */
type Match = Readonly<{ written: string; members: readonly Member[]; isWhole: boolean; hasRemark?: boolean }>

export type FindMember = (written: string) => Match

export type PastedName = Match & Readonly<{ role: 'candidate' | 'mover' | 'seconder' }>

/** `isLabelled`: the text says what these people are. */
export type Naming = Readonly<{ names: readonly PastedName[]; isLabelled: boolean }>

export const nobody: Naming = { names: [], isLabelled: false }

/** Whether each name is that of exactly one member. */
export const isClear = ({ names }: Naming): boolean =>
  names.length > 0 && names.every(({ members }) => members.length === 1)

/** A remark such as "(stands down)" is for a person to judge, and stays in the item's words. */
export const hasRemarks = ({ names }: Naming): boolean => names.some(({ hasRemark }) => hasRemark)

export const isSure = (naming: Naming): boolean =>
  naming.isLabelled && !hasRemarks(naming) && naming.names.every(({ isWhole }) => isWhole)

const address =
  /^(?:(?:Mrs?|Ms|Miss|Dr|Prof|Herrn?|Frau|Mme|Madame|Monsieur|Sra?|Dña|Doña)\.? |[MD]\. (?=\p{Lu}\S* \S))+/u

export function memberFinder(all: readonly Member[]): FindMember {
  const known = all.map((member) => ({
    member,
    keys: nameKeys(member.name.replace(address, '')),
    own: readingsOf(member.name).flat(),
  }))
  const find: FindMember = (given) => {
    const written = given.replace(address, '').replace(/\.$/, '')
    const sought = nameKeys(written)
    const [parts = []] = readingsOf(written)
    const isPartOf = (own: string[]): boolean =>
      parts.some(({ length }) => length > 1) &&
      parts.every((part) => own.some((word) => part === word || part === word[0]))
    const whole = known.filter(({ keys }) => keys.some((key) => sought.includes(key)))
    const found = whole.length > 0 ? whole : known.filter(({ own }) => isPartOf(own))
    return { written, members: found.map(({ member }) => member), isWhole: whole.length > 0 }
  }
  return (given) => {
    const match = find(given)
    const [, name] = /^(.+) \([^()]*\)\.?$/.exec(given) ?? []
    return name && !match.isWhole ? { ...find(name), hasRemark: true } : match
  }
}

/** An item has one field for each, so two movers are one name that fits nobody. */
export function readMovers(lines: readonly string[], find: FindMember): Naming {
  const named = lines.flatMap(moversIn)
  const names = (['mover', 'seconder'] as const).flatMap((role) => {
    const written = named.flatMap((one) => (one.role === role ? one.name : []))
    return written.length > 0 ? { ...find(written.join(', ')), role } : []
  })
  return { names, isLabelled: true }
}

const candidateLabel =
  '(?:[ck]andid\\p{L}+|nominee?s?|nominat(?:ed|ions?)|nominerade?|standing|(?:wahl)?vorschl\\p{L}+|valberedningens förslag) ?:'
const labelledLine = new RegExp(`^(?:[-•*] )?${candidateLabel} *`, 'imu')
const labelledTitle = new RegExp(`^(.+?)[ ,.:(–—-]+${candidateLabel} (.+?)\\)?$`, 'iu')
const bullet = /^(?:[-–•*]|\(?\w\)|[a-z\d]\.) /
const separator = /(?:,? (?:and|or|und|oder|et|ou|och|eller|[yeo&/]) |[,;] )(?![^(]*\))/
const fullName = /^\p{Lu}[\p{L}.’'-]*(?: \p{Ll}{2,3}){0,2}(?: \p{Lu}[\p{L}.’'-]*){1,3}(?: \(.*\))?$/u

export const namesCandidates = (text: string): boolean => labelledLine.test(text)

export const mayBeName = (written: string): boolean => fullName.test(written) && !namesOffices(written)

/** Empty unless these words seem to list people. */
function listedIn(list: string, find: FindMember): Match[] {
  // "Berg, Ada" and "Ortega y Gasset" are one name each.
  const single = find(list)
  const matches = single.isWhole ? [single] : list.split(separator).map((written) => find(written.trim()))
  return matches.some(({ written, members }) => members.length > 0 || mayBeName(written)) ? matches : []
}

/** The candidates of an election, and its title and text without them. A name in brackets or after a dash may be anybody's. */
export function readCandidates(
  title: string,
  text: string,
  find: FindMember,
): Naming & { title: string; text: string } {
  const afterLabel = labelledTitle.exec(title)
  const afterColon = afterLabel ?? /^([^(]+?(?: \([^()]*\))?) ?: ([^:]+)$/.exec(title)
  const [, office = title, list = ''] =
    afterColon ?? /^(.+?) [–—-] (.+)$/.exec(title) ?? /^(.+?) \((.+)\)$/.exec(title) ?? []
  const lines = text.split('\n').map((written) => {
    const words = written.replace(labelledLine, '').replace(bullet, '')
    const isLabelled = namesCandidates(written)
    const listed = (words.includes(':') && !isLabelled) || namesMover(written) ? [] : listedIn(words, find)
    return { written, isLabelled, listed, stays: listed.length === 0 && !(isLabelled && words === '') }
  })
  const inText = lines.flatMap(({ listed }) => listed)
  const inTitle = afterColon || inText.length === 0 ? listedIn(list, find) : []
  const rest = lines.filter(({ stays }) => stays)
  // Below "Retiring:" or a sentence, bare names need not be candidates.
  const isPlain =
    rest.every(({ written }) => written === '') || lines.every(({ stays, isLabelled }) => stays || isLabelled)
  const isBelowLabel =
    inText.length === 0 ||
    lines.some(({ isLabelled }, at) => isLabelled && lines.slice(0, at).every(({ stays }) => stays))
  return {
    names: [...inTitle, ...inText].map((match) => ({ ...match, role: 'candidate' })),
    isLabelled: isPlain && isBelowLabel && (afterLabel !== null || inTitle.length === 0),
    title: inTitle.length > 0 ? office : title,
    text:
      inText.length > 0
        ? rest
            .map(({ written }) => written)
            .join('\n')
            .trim()
        : text,
  }
}
