// Plants small faults in the rules, one at a time, and prints those that no pure unit test notices.
// Arguments: [--seed N] [--size N] [parts of the paths to change]
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { compileTests } from '../support/compile.ts'
import { marksOf, testFiles } from '../support/jobs.ts'
import { importsOf, isPureTest } from '../support/pure-tests.ts'
import { describeMutant, drawMutants, type Mutant } from './mutants.ts'
import { filesInScope } from './scope.ts'
import { type Order, type Report, TrialProcess } from './trial-process.ts'

type Verdict = 'caught' | 'survived' | 'unreached'
type MeasuredTest = Report & { file: string }

/** Tests with these helpers play hundreds of meetings, which would take minutes for each survivor. */
const seededModel = /^test\/support\/seeded-/

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string', default: '1' }, size: { type: 'string', default: '200' } },
})
if (![values.seed, values.size].every((text) => /^[1-9]\d*$/.test(text)))
  fail('--seed and --size take a positive number')
const files = filesInScope().filter(
  (file) => positionals.length === 0 || positionals.some((part) => file.includes(part)),
)
const { mutants, sources, total } = await drawMutants(files, Number(values.size), Number(values.seed))
if (total === 0) fail('these names match no code of test/mutation/scope.ts')
console.log(`${mutants.length} of ${total} possible changes to ${files.length} files, seed ${values.seed}`)

const folder = mkdtempSync(join(tmpdir(), 'plenum-mutation-'))
process.on('exit', () => rmSync(folder, { recursive: true }))
const unitTests = testFiles().filter((file) =>
  /^src\/(counting|meeting|association|page\/client)\//.test(file),
)
const compiled = await compileTests([...unitTests, ...sources.keys()], folder, sources)
const trials = new TrialProcess()

/** The mutants in constants, which take effect only as their module loads. */
const inConstants = new Set<string>()
for (const file of sources.keys())
  for (const id of Object.keys((await measure(file)).static)) inConstants.add(id)
const measured: MeasuredTest[] = []
for (const file of unitTests.filter(isSuitable)) measured.push(await measure(file))

const counts = { caught: 0, survived: 0, unreached: 0 }
for (const [index, mutant] of mutants.entries()) {
  const verdict = await (inConstants.has(mutant.id) ? judgeConstant(mutant) : judge(mutant))
  counts[verdict]++
  if (verdict !== 'caught') console.log(`${index + 1}. ${verdict}: ${describeMutant(mutant)}`)
}
trials.stop()
console.log(`${counts.caught} caught, ${counts.survived} survived, ${counts.unreached} unreached`)

function fail(message: string): never {
  console.error(message)
  process.exit(1)
}

function isSuitable(file: string): boolean {
  const imports = [...importsOf(file, compiled.inputs)]
  const isSlow = marksOf(file).includes('slow') || imports.some((one) => seededModel.test(one))
  return !isSlow && isPureTest(file, compiled.inputs) && imports.some((one) => sources.has(one))
}

/** Runs a file without a fault, to learn how long it takes and which mutants its tests reach. */
async function measure(file: string): Promise<MeasuredTest> {
  const report = await trials.run({ address: compiled.address(file) })
  if (report.failure) fail(`${file} fails without a fault: ${report.failure}`)
  return { ...report, file }
}

/** The quickest come first, with a bonus for those beside the changed file, which are the likeliest to fail. */
function testsInOrder({ fileName }: Mutant): MeasuredTest[] {
  const cost = ({ file, ms }: MeasuredTest): number => (dirname(file) === dirname(fileName) ? ms / 10 : ms)
  return measured.toSorted((a, b) => cost(a) - cost(b))
}

async function judge(mutant: Mutant): Promise<Verdict> {
  let verdict: Verdict = 'unreached'
  for (const { file, static: onLoad, perTest } of testsInOrder(mutant)) {
    const hits = [onLoad, ...Object.values(perTest)].reduce((sum, one) => sum + (one[mutant.id] ?? 0), 0)
    if (hits === 0) continue
    const titles = onLoad[mutant.id]
      ? undefined
      : Object.keys(perTest).filter((title) => perTest[title][mutant.id])
    const order: Order = { address: compiled.address(file), titles }
    // Stryker ends an endless loop at this limit.
    const { failure } = await trials.run({ ...order, mutant: mutant.id, hitLimit: 1000 + 100 * hits })
    // A test may also fail because it needs another, or because an earlier mutant has left something behind.
    if (failure && !(await trials.run(order)).failure) return 'caught'
    verdict = 'survived'
  }
  return verdict
}

/** Nothing tells which tests read a constant, so those beside and above it run, in a new process. */
async function judgeConstant(mutant: Mutant): Promise<Verdict> {
  const fresh = new TrialProcess()
  try {
    for (const { file } of testsInOrder(mutant)) {
      if (
        !dirname(mutant.fileName).startsWith(dirname(file)) ||
        !importsOf(file, compiled.inputs).has(mutant.fileName)
      )
        continue
      if ((await fresh.run({ address: compiled.address(file), mutant: mutant.id })).failure) return 'caught'
    }
    return 'survived'
  } finally {
    fresh.stop()
  }
}
