// PrefLib's files of orders (soc, soi, toc, toi), in today's form and in that before 2022.
import { type BallotFile, BrokenFile, refuseTooMany, shown, weighed, weightIn } from './ballot-file.ts'

const nameLine = /^#\s*ALTERNATIVE NAME (\d+):(.*)/
/** The older form has the number of names, and then each name behind its number and a comma. */
const olderStart = /^\s*(\d{1,6})\s*[\r\n]\s*\d+,\s*[^\d\s,]/

/** A BLT file may have the same comments, but it has no colon behind a number of papers. */
export const isPrefLib = (text: string): boolean =>
  olderStart.test(text.slice(0, 1000)) || (/^# ?ALTERNATIVE NAME \d+:/m.test(text) && /^\d+ ?:/m.test(text))

function paperOf(order: string, places: ReadonlyMap<string, number>, line: number): number[] {
  const paper = Array<number>(places.size).fill(0)
  let rank = 0
  for (const [equals] of order.matchAll(/\{[^{}]*\}|[^,\s]+/g)) {
    rank++
    for (const id of equals.split(/[{},\s]+/).filter(Boolean)) {
      const place = places.get(id)
      if (place === undefined) throw new BrokenFile(line, `${shown(id)} is not the number of an alternative`)
      if (paper[place] !== 0) throw new BrokenFile(line, `alternative ${id} is ranked twice`)
      paper[place] = rank
    }
  }
  return paper
}

/** @throws BrokenFile */
export function readPrefLib(text: string): BallotFile {
  const older = Number(olderStart.exec(text.slice(0, 1000))?.[1] ?? 0)
  const [names, places] = [new Array<string>(), new Map<string, number>()]
  const read: Parameters<typeof weighed>[0][number][] = []
  let title: string | null = null
  let stated: { voters: number; line: number } | null = null
  let written = 0
  for (const [index, raw] of text.split(/\r\n?|\n/).entries()) {
    const [line, said] = [index + 1, raw.trim()]
    if (said === '' || (written++ === 0 && older > 0)) continue
    const [, id, name = ''] = (names.length < older ? /^(\d+),(.*)/ : nameLine).exec(said) ?? []
    if (id !== undefined) {
      if (places.has(id) || read.length > 0)
        throw new BrokenFile(line, `alternative ${id} is named twice, or after the orders`)
      places.set(id, names.push(name.trim()) - 1)
    } else if (said.startsWith('#')) {
      const [, field, value = ''] = /^#\s*([A-Z ]{1,40}):(.*)/.exec(said) ?? []
      if (field === 'TITLE') title = value.trim() || null
      if (field === 'NUMBER VOTERS') stated = { voters: Number(value), line }
      if (field === 'DATA TYPE' && !/^[st]o[ci]$/.test(value.trim()))
        throw new BrokenFile(
          line,
          `the type ${shown(value.trim())} has no orders; soc, soi, toc and toi can be counted`,
        )
    } else if (older > 0 && !stated) stated = { voters: Number(said.split(',')[1]), line }
    else {
      const [, count = '', order = ''] = /^([^:,]*)[:,]?(.*)/.exec(said) ?? []
      const times = weightIn(count.trim(), line)
      if (!times) throw new BrokenFile(line, `${shown(count)} is not a number of papers`)
      read.push({ paper: paperOf(order, places, line), line, ...times })
    }
    refuseTooMany(line, names.length, read.length)
  }
  const found = read.reduce((all, { units, fraction }) => all + Number(`${units}.${fraction}`), 0)
  if (stated && Math.abs(found - stated.voters) >= 1)
    throw new BrokenFile(
      stated.line,
      `this line announces ${stated.voters} papers, and the file has ${found}`,
    )
  return { title, names, seats: null, withdrawn: [], ...weighed(read) }
}
