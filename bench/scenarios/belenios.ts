import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { build } from 'esbuild'
import { checkBallot, type Question } from '../../src/belenios/make.ts'
import { noTool, openElection, verifiedByTool } from '../../test/support/belenios-election.ts'
import { launchChromium } from '../../test/support/browser.ts'
import { runPlenum } from '../../test/support/server.ts'
import { median } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'

const upTo = (max: number, names: number): Question => ({
  type: 'summed',
  question: 'Board',
  answers: Array.from({ length: names }, (_, at) => `Candidate ${at + 1}`),
  blank: true,
  min: 1,
  max,
})

const marks = (count: number, names: number): number[] =>
  Array.from({ length: names }, (_, at) => Number(at < count))

async function heldElection(group: string, ballots: number) {
  const election = openElection({ group, questions: [upTo(1, 3)], weights: Array(ballots).fill(1) })
  for (let voter = 0; voter < ballots; voter++) await election.vote(voter, [marks(1, 3)])
  await election.count()
  return { uuid: election.uuid, bytes: election.archive() }
}

async function medianSeconds(stage: Stage, work: () => unknown): Promise<number> {
  const times = []
  for (let round = 0; round < stage.rounds; round++) {
    const begun = performance.now()
    await work()
    times.push((performance.now() - begun) / 1000)
  }
  return median(times)
}

function secondsToVerify(stage: Stage, bytes: Uint8Array): Promise<number> {
  const file = stage.socketPath('election.bel')
  writeFileSync(file, bytes)
  return medianSeconds(stage, async () => {
    const { code, stdout } = await runPlenum(['verify', file], { ...stage.program, seconds: 600 })
    assert.equal(code, 0, stdout)
  })
}

const [few, many] = [sized(100, 1), sized(400, 4)]

export const beleniosVerify: Scenario = {
  name: 'belenios-verify',
  about: `plenum verify with ${few} and ${many} ballots of 1 in 3 on ${availableParallelism()} cores; beside belenios-tool in the group that both have`,
  async play(stage) {
    const ofFew = await secondsToVerify(stage, (await heldElection('Ed25519', few)).bytes)
    const ofMany = await secondsToVerify(stage, (await heldElection('Ed25519', many)).bytes)
    const figures: Record<string, number> = { [`s for ${few}`]: ofFew, [`s for ${many}`]: ofMany }
    const goals = [
      {
        name: 'time for a ballot, of that with a quarter as many',
        value: ofMany / many / (ofFew / few),
        atMost: 1.1,
      },
    ]
    if (!noTool) {
      const { uuid, bytes } = await heldElection('BELENIOS-2048', few)
      const ours = await secondsToVerify(stage, bytes)
      const theirs = await medianSeconds(stage, () => assert.equal(verifiedByTool(uuid, bytes).status, 0))
      Object.assign(figures, {
        [`s for ${few} in BELENIOS-2048`]: ours,
        's of belenios-tool for the same': theirs,
      })
      goals.push({ name: "time, of belenios-tool's", value: ours / theirs, atMost: 1 })
    }
    return { figures, goals, lost: 0, repeated: 0 }
  },
}

const slowdown = 4

export const beleniosBallot: Scenario = {
  name: 'belenios-ballot',
  about: `a fresh page encrypts a ballot, with its CPU slowed ${slowdown} times; aims: 500 ms for 1 in 3, and 2,000 for 5 in 20`,
  async play(stage) {
    const { outputFiles } = await build({
      entryPoints: ['src/belenios/make-ballot.ts'],
      write: false,
      bundle: true,
      minify: true,
      globalName: 'ballots',
    })
    const browser = await launchChromium({ isMeasured: true })
    stage.after(() => browser.close())
    const figures: Record<string, number> = {}
    for (const [count, names] of [[1, 3], sized([5, 20], [2, 4])] as [number, number][]) {
      const { setup, credentials } = openElection({ questions: [upTo(count, names)], weights: [1] })
      const given = {
        election: setup.election,
        credential: credentials[0]?.secret,
        choices: [marks(count, names)],
      }
      const times = []
      for (let round = 0; round < stage.rounds; round++) {
        const page = await browser.newPage()
        await page.addScriptTag({ content: outputFiles[0]?.text ?? '' })
        const session = await page.context().newCDPSession(page)
        await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
        const { ballot, ms } = await page.evaluate<{ ballot: string; ms: number }>(`(async (begun) => {
          const { ballot } = await ballots.makeBallot(${JSON.stringify(given)})
          return { ballot, ms: performance.now() - begun }
        })(performance.now())`)
        await page.close()
        checkBallot(setup.election, ballot)
        times.push(ms)
      }
      figures[`ms for ${count} in ${names}`] = median(times)
    }
    return { figures, goals: [], lost: 0, repeated: 0 }
  },
}
