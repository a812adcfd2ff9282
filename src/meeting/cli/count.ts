import { parseArgs } from 'node:util'
import { UsageError } from '../../config/flag.ts'
import { type BallotFile, BrokenFile } from '../../counting/ballot-file.ts'
import { isBlt, readBlt } from '../../counting/blt.ts'
import { atOnce, hasEqualRanks, type RankedTerms } from '../../counting/ranked.ts'
import { type RankedMethodName, rankedMethods } from '../../counting/ranked-methods.ts'
import { countedBy } from '../../counting/ranked-names.ts'
import { WrongLot } from '../../counting/ties.ts'
import { printable } from '../../edge/printable.ts'
import { decodeText, FileError, mib } from '../../edge/text-file.ts'
import type { LocalCommand } from '../../hub/door.ts'
import { asJson, asText, type Counted } from './count-report.ts'

type Input = Readonly<{
  path: string
  method: RankedMethodName
  seats: number | null
  unranked: NonNullable<RankedTerms['unranked']>
  lots: number[]
  json: boolean
}>

const maxBytes = 16 * mib
const methodNames = Object.keys(rankedMethods) as RankedMethodName[]
const usage = `count takes FILE -method ${methodNames.join('|')}, and perhaps -seats N, -unranked last|no-opinion, -lots N,N and -json`
const text = { type: 'string' } as const
const options = { method: text, seats: text, unranked: text, lots: text, json: { type: 'boolean' } } as const

function split(
  args: readonly string[],
): ReturnType<typeof parseArgs<{ options: typeof options; allowPositionals: true }>> {
  try {
    // A flag takes one dash or two, like those of the server.
    return parseArgs({
      args: args.map((arg) => arg.replace(/^-(?=[a-z])/, '--')),
      allowPositionals: true,
      options,
    })
  } catch (error) {
    throw new UsageError(usage, { cause: error })
  }
}

function parse(args: readonly string[]): Input {
  const { values, positionals } = split(args)
  const { seats, lots, unranked = 'last', json = false } = values
  const [path, ...others] = positionals
  const method = methodNames.find((name) => name === values.method)
  if (path === undefined || others.length > 0 || !method) throw new UsageError(usage)
  if (seats !== undefined && !/^[1-9]\d{0,5}$/.test(seats))
    throw new UsageError('-seats takes a number from 1')
  if (unranked !== 'last' && unranked !== 'no-opinion')
    throw new UsageError('-unranked takes last or no-opinion')
  if (values.unranked !== undefined && countedBy[method] !== 'pairs')
    throw new UsageError(`-unranked does not apply to ${method}: a paper ends with its last rank`)
  if (lots !== undefined && !/^\d+(?:,\d+)*$/.test(lots))
    throw new UsageError("-lots takes candidates' numbers with commas between them, one for each lot")
  const drawn = lots?.split(',').map((number) => Number(number) - 1) ?? []
  return { path, method, seats: seats === undefined ? null : Number(seats), unranked, lots: drawn, json }
}

async function readElection(path: string, content: string): Promise<BallotFile> {
  if (isBlt(content) || /\.blt$/i.test(path)) return readBlt(content)
  const { readRanksCsv } = await import('../../counting/ranks-csv.ts')
  return readRanksCsv(content)
}

function countFile(file: BallotFile, { method, unranked, lots, ...input }: Input): Counted {
  const { names, withdrawn, places, papers } = file
  const seats = input.seats ?? file.seats ?? 1
  if (seats > names.length)
    throw new UsageError(`${seats} seats cannot be filled from ${names.length} candidates`)
  const level = rankedMethods[method].equalRanks
    ? undefined
    : papers.find(({ paper }) => hasEqualRanks(paper))
  if (level) throw new BrokenFile(level.line, `this paper has equal ranks, which ${method} cannot count`)
  const terms = { candidates: names.length, seats, withdrawn, places, unranked, lots }
  return { file, method, seats, count: atOnce(rankedMethods[method].count(terms, papers)) }
}

/** `plenum count`: counts ranked papers from a file. */
export const countCommand: LocalCommand<Input> = {
  name: 'count',
  args: 'FILE',
  help: 'count ranked ballots from a BLT or CSV file (-method)',
  manual: `Counts the ranked ballots in a BLT file, or in a CSV file with the candidates' names above a row of ranks for each paper. If FILE is -, it reads standard input. -method is required, and is one of ${methodNames.join(', ')}. -seats N overrides the file's number of seats; for CSV the default is 1. For schulze, -unranked last (the default) or no-opinion says how to read a candidate without a rank. With -json the output is one JSON object. A tie that needs a lot stops the count: draw it, and give the numbers of those drawn as -lots N,N. It exits with 0 if the count is complete, 1 if it has stopped at a tie, and 2 if the file cannot be counted. It needs neither settings nor a database.`,
  parse,
  async run(input, { read }) {
    try {
      const content = decodeText(read(input.path, maxBytes), { maxBytes }).text
      const counted = countFile(await readElection(input.path, content), input)
      return { text: input.json ? asJson(counted) : asText(counted), status: counted.count.tie ? 1 : 0 }
    } catch (error) {
      if (error instanceof FileError) return { text: `${printable(input.path)} ${error.message}`, status: 2 }
      if (error instanceof WrongLot) return { text: `-lots: ${error.message}`, status: 2 }
      if (!(error instanceof BrokenFile || error instanceof UsageError)) throw error
      return { text: `${printable(input.path)}: ${error.message}`, status: 2 }
    }
  },
}
