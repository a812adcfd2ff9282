// Plays the same seeded meetings against each release and today's build.

import { createCluster } from '../../support/database.ts'
import { type Answers, answersOf } from './answers.ts'
import { generate, type Script } from './generator.ts'
import { describeMeeting, type Finding, judge } from './judge.ts'
import { readNoteCodes } from './note-codes.ts'
import { playAll } from './player.ts'
import { recordedScripts, writeRecord } from './recording.ts'
import { type Build, buildRelease, lastRelease, type Release, releases, today } from './releases.ts'

export async function answersFrom(
  { bundle, checkout }: Build,
  scripts: readonly Script[],
): Promise<Answers[]> {
  const codeOf = readNoteCodes(checkout)
  return (await playAll(bundle, scripts)).map((played) => answersOf(played, codeOf))
}

async function withCluster<Result>(work: () => Promise<Result>): Promise<Result> {
  const cluster = await createCluster()
  process.env['PLENUM_TEST_PG'] = cluster.postgres.url('postgres')
  try {
    return await work()
  } finally {
    delete process.env['PLENUM_TEST_PG']
    await cluster.remove()
  }
}

/** Prints the meetings that fail, and where each rule was needed. A single meeting is always printed. */
async function compareWith(release: Release, seeds: number[], folder: string): Promise<boolean> {
  console.log(`comparing ${seeds.length} meetings with ${release.version}`)
  const scripts = seeds.map((seed) => generate(seed, release.unknownFields))
  const build = await buildRelease(release, folder)
  const [was, now] = await Promise.all([answersFrom(build, scripts), answersFrom(today, scripts)])
  const findings = scripts.map((script, place) =>
    judge(script, { was: was[place], now: now[place] }, release.rules),
  )
  const seedsWith = (rule: Finding['rule']): number[] =>
    seeds.filter((_, place) => findings[place].some((finding) => finding.rule === rule))
  const failed = seedsWith(undefined)
  for (const [place, script] of scripts.entries())
    if (seeds.length === 1 || failed.includes(script.seed))
      console.log(describeMeeting(script, was[place], findings[place]))
  for (const rule of release.rules) {
    const found = seedsWith(rule)
    if (found.length > 0)
      console.log(`${rule.name}: in ${found.length}, such as seed ${found[0]}. ${rule.reason}`)
  }
  console.log(
    `${release.version}: ${failed.length} of ${seeds.length} meetings have a difference that no rule allows`,
  )
  return failed.length === 0
}

/** Returns whether a rule allows each difference. The releases are built below `folder`. */
export function compareReleases(seeds: number[], folder: string): Promise<boolean> {
  return withCluster(async () => {
    const agreements = []
    for (const release of releases) agreements.push(await compareWith(release, seeds, folder))
    return agreements.every(Boolean)
  })
}

export async function recordLastRelease(folder: string): Promise<void> {
  const build = await buildRelease(lastRelease, folder)
  await writeRecord(await withCluster(() => answersFrom(build, recordedScripts)))
}
