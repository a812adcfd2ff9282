import { writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { type Compared, playAgainst, type Sides } from './against.ts'
import { draw } from './plot.ts'
import { median } from './process.ts'
import { type Rival, rivalAt } from './rival.ts'
import { isReached, type Outcome, type Scenario, defaultRounds } from './scenario.ts'
import { onlyNamed, usualScenarios } from './scenarios/all.ts'
import { defaultStress, stressAt } from './scenarios/document.ts'
import { Stage } from './stage.ts'

// Arguments: [--runtime node|deno] [--profile FOLDER, for the server's CPU profiles, on Node] [scenario ...]
//   --against FOLDER: runs each scenario alternately with that checkout's dist/plenum.js, [--rounds N] times
//   --against PROGRAM: the same with another server of the meeting protocol; without names, the four headline scenarios
//   --quick: one round of the main scenarios, in a minute
//   --tiny: a few clients and short times, to see that a scenario works; without names, every scenario
//   attack, optionally followed by a hyphen and the name of one attack; runs only when named
//   evening, evening-nodes, evening-default, minutes, long-vote, large-vote, unseen-votes, papers, turns, leftovers and stalled, which run only when named
//   growth, which takes minutes and runs only when named; it and nodes-tax accept [--plot FILE.svg]
//   document [--teachers N] [--students N] [--seconds N, per round] [--url ws://host:port/path, for any other server]
process.chdir(fileURLToPath(new URL('..', import.meta.url)))
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runtime: { type: 'string', default: 'node' },
    tiny: { type: 'boolean', default: false },
    quick: { type: 'boolean', default: false },
    profile: { type: 'string' },
    against: { type: 'string' },
    rounds: { type: 'string', default: '5' },
    plot: { type: 'string' },
    url: { type: 'string' },
    teachers: { type: 'string', default: String(defaultStress.teachers) },
    students: { type: 'string', default: String(defaultStress.students) },
    seconds: { type: 'string', default: String(defaultStress.seconds) },
  },
})
const stress = {
  teachers: Number(values.teachers),
  students: Number(values.students),
  seconds: Number(values.seconds),
}
const all = usualScenarios(stress)
const quickNames = ['start', 'fan-out', 'hot-room', 'join-storm-1000', 'burst-300', 'document-rate']
const headlineNames = ['fan-out', 'hot-room', 'join-storm-1000', 'vote']
const rival = values.against === undefined ? null : readRival(values.against)
const hasPeer = rival !== null && 'peer' in rival
const defaultNames = hasPeer ? headlineNames : values.quick ? quickNames : null
const known = [...all, ...onlyNamed]
/** An argument names one scenario, or else all scenarios whose names begin with it. */
const isNamed = ({ name }: Scenario, argument: string): boolean =>
  known.some((other) => other.name === argument) ? name === argument : name.startsWith(argument)
const chosen =
  positionals.length === 0
    ? (values.tiny ? known : all).filter(({ name }) => defaultNames?.includes(name) ?? true)
    : known.filter((scenario) => positionals.some((argument) => isNamed(scenario, argument)))
const isStress = stress.teachers >= 1 && stress.students >= 0 && stress.seconds > 0
if (!isStress) refuse('--teachers takes a number from 1 on, --students from 0 on, --seconds one above 0')
const { runtime, profile = null } = values
if (chosen.length === 0 || (runtime !== 'node' && runtime !== 'deno'))
  refuse(`scenarios: ${namesOf(known)}; --runtime takes node or deno`)
const rounds = Number(values.rounds)
if (!Number.isInteger(rounds) || rounds < 1) refuse('--rounds takes a whole number from 1 on')
const unsuited = chosen.filter(({ suitsPeers }) => !suitsPeers)
if (hasPeer && unsuited.length > 0)
  refuse(
    `only Plenum can play ${namesOf(unsuited)}; ` +
      `another server can play ${namesOf(known.filter(({ suitsPeers }) => suitsPeers))}`,
  )

let failures = 0
if (values.url !== undefined) {
  const { about, outcome } = await stressAt(values.url, stress)
  print({ name: 'document', about }, outcome)
  process.exit(failures > 0 ? 1 : 0)
}

const begun = performance.now()
const [cpu] = cpus()
console.log(
  `${cpus().length} cores (${cpu?.model.trim()}), server on ${runtime}, load and PostgreSQL beside it`,
)
const ours = await Stage.open({
  runtime,
  profileFolder: profile,
  rounds: rival === null && !values.quick && !values.tiny ? defaultRounds : 1,
})
const theirs =
  rival &&
  (await Stage.open({ ...rival, runtime, profileFolder: profile && join(profile, 'before'), rounds: 1 }))
const names = { ours: hasPeer ? 'Plenum' : 'this build', theirs: rival?.name ?? '' }
try {
  for (const scenario of chosen) {
    try {
      if (theirs) printRatios(scenario, names, await playAgainst(scenario, { ours, theirs }, names, rounds))
      else {
        const outcome = await scenario.play(ours)
        print(scenario, outcome)
        if (values.plot !== undefined && outcome.plots) writeFileSync(values.plot, draw(outcome.plots))
      }
    } catch (error) {
      failures++
      console.log(`\n${scenario.name}: failed:`, error)
    }
    await ours.clear()
  }
} finally {
  await ours.close()
  await theirs?.close()
}
console.log(`\n${((performance.now() - begun) / 1000).toFixed(0)} s in all`)
// Goals depend on the machine and its load, but a lost or repeated line is a failure anywhere.
process.exit(failures > 0 ? 1 : 0)

function refuse(why: string): never {
  console.error(why)
  process.exit(2)
}

function readRival(path: string): Rival {
  try {
    return rivalAt(resolve(path))
  } catch (error) {
    return refuse((error as Error).message)
  }
}

function namesOf(scenarios: readonly Scenario[]): string {
  return scenarios.map(({ name }) => name).join(', ')
}

function print(
  { name, about }: Pick<Scenario, 'name' | 'about'>,
  { figures, goals, lost, repeated }: Outcome,
): void {
  console.log(`\n${name}: ${about}`)
  const width = Math.max(...Object.keys(figures).map((key) => key.length))
  for (const [key, value] of Object.entries(figures)) console.log(`  ${key.padEnd(width)}  ${round(value)}`)
  for (const goal of goals) {
    const limit = 'atMost' in goal ? `at most ${goal.atMost}` : `at least ${goal.atLeast}`
    console.log(`  ${isReached(goal) ? 'reached' : 'MISSED '}  ${goal.name}: ${round(goal.value)} (${limit})`)
  }
  console.log(`  ${lost + repeated === 0 ? 'reached' : 'WRONG  '}  lost ${lost}, repeated ${repeated}`)
  if (lost + repeated > 0) failures++
  const rounded = Object.fromEntries(Object.entries(figures).map(([key, value]) => [key, round(value)]))
  const server = values.url === undefined ? { runtime: values.runtime } : { url: values.url }
  const reached = goals.every(isReached) && lost + repeated === 0
  console.log(JSON.stringify({ scenario: name, ...server, ...rounded, lost, repeated, reached }))
}

/** Prints each figure for both sides, with their ratio and its range over the rounds. */
function printRatios(
  { name, about }: Scenario,
  names: Sides<string>,
  { comparisons, wrong }: Compared,
): void {
  console.log(`\n${name}: ${about}`)
  const width = Math.max(...comparisons.map(({ name }) => name.length))
  const column = Math.max(10, names.theirs.length)
  const row = (name: string, theirs: string | number, ours: string | number, ratio: string): void =>
    console.log(
      `  ${name.padEnd(width)}  ${String(theirs).padStart(column)}  ${String(ours).padStart(10)}  ${ratio}`.trimEnd(),
    )
  row('', names.theirs, names.ours, `${names.ours} / ${names.theirs} (range)`)
  for (const { name, ours, theirs, ratios } of comparisons) {
    const [ratio, min, max] = [median(ratios), Math.min(...ratios), Math.max(...ratios)].map(round)
    row(name, round(theirs), round(ours), ratios.length === 0 ? '' : `${ratio} (${min} to ${max})`)
  }
  for (const side of ['theirs', 'ours'] as const) {
    const { lost, repeated } = wrong[side]
    const isWrong = lost + repeated > 0
    console.log(`  ${isWrong ? 'WRONG  ' : 'reached'}  ${names[side]} lost ${lost}, repeated ${repeated}`)
    // What a peer loses is a finding about it, and no failure of Plenum.
    if (isWrong && (side === 'ours' || !hasPeer)) failures++
  }
}

function round(value: number): number {
  return Number(value.toPrecision(value >= 1000 ? 6 : 3))
}
