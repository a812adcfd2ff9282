import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '../../demo/port.ts'
import { Association, createEmptyDatabase } from '../support/association.ts'
import { connect } from '../support/database.ts'
import { Electorate } from '../support/election.ts'
import { LongVote } from '../support/long-vote.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { verifyBoth } from '../support/verifiers.ts'
import { dumpPath, listDumps, readDump } from './dump-files.ts'
import type { Access } from './running-votes.ts'

// Opens the associations that make-dump.ts has saved.

/** That release brought sub-items, warnings and the short minutes. */
export const schemaOf050 = 136

/** That release brought purposes, relations, and edits of more than the minutes' notes. */
export const schemaOf060 = 149

/** That release brought backgrounds, and corrections of a decision's words. */
export const schemaOf070 = 155

/** That release brought majorities that a person has chosen. */
export const schemaOf080 = 158

/** That release brought offices and the club rules. */
export const schemaOf090 = 163

/** That release brought adjournments, substitutes, and postal ballots in the box. */
export const schemaOf0100 = 179

/** That release brought offices under one item, and a vote's final attendance. */
export const schemaOf0110 = 189

const lastSchema = schemaOf0110

/** The dumps of the `last` release are played in the first tier, and `older` ones in the second. */
export type DumpAge = 'last' | 'older'

export function dumpsOf(
  kind: 'schema' | 'votes' | 'stages' | 'settled' | 'clauses',
  age: DumpAge,
  ending = 'sql',
): string[] {
  const names = listDumps().flatMap((file) => {
    const [, name, version] = new RegExp(`^(${kind}-(?:\\d+-via-)?(\\d+))\\.${ending}$`).exec(file) ?? []
    return name && age === (Number(version) < lastSchema ? 'older' : 'last') ? [name] : []
  })
  assert.notEqual(names.length, 0)
  return names
}

/** What people had in hand when the dump was made. */
export const leftBy = (name: string) => JSON.parse(readDump(`${name}.json`))

export const sources = ['dump', 'backup'] as const

/** Each fills the empty database, and puts the server's key into `folder`. */
export const load = {
  async dump(club: Association, name: string, folder: string): Promise<void> {
    // A dump changes the settings of its session.
    const restoring = connect(club.db.url)
    await restoring.unsafe(readDump(`${name}.sql`))
    await restoring.end()
    await writeFile(join(folder, 'signing.pem'), leftBy(name).signingKey)
  },
  async backup(club: Association, name: string, folder: string): Promise<void> {
    const { code, stderr } = await club.run('restore', dumpPath(`${name}.backup`), '-files', folder)
    assert.equal(code, 0, stderr)
  },
}

/** Starts the built server on a dump, and signs the organiser in. */
export async function upgrade(
  t: { after: (end: () => Promise<void>) => void },
  name: string,
  flags: string[],
): Promise<Association> {
  const folder = await presenceFolder()
  const origin = `http://127.0.0.1:${await freePort()}`
  const club = new Association(await createEmptyDatabase(), origin, leftBy(name).link)
  t.after(async () => {
    await club.plenum?.kill()
    await club.db.drop()
  })
  await load.dump(club, name, folder)
  await club.start([...flags, '-signkey', join(folder, 'signing.pem')])
  club.cookie = await club.signIn()
  return club
}

/** The vote as people reach it with the links that the release gave them. */
export function voteOf(club: Association, { id, officers, keys }: Access): LongVote {
  const vote = new LongVote(club, id, officers)
  vote.keys = new Map(keys)
  return vote
}

export function electorateOf(club: Association, access: Access): Electorate {
  const people = new Electorate(voteOf(club, access), access.kept !== undefined)
  for (const [member, code] of access.codes ?? []) people.codes.set(member, code)
  for (const [name, value] of access.kept ?? []) people.kept.set(name, value)
  return people
}

/** Returns the outcomes in these minutes, once both verifiers have accepted them as signed. */
export async function verifiedOutcomes(text: string) {
  const minutes = JSON.parse(text)
  const { status, texts } = await verifyBoth(minutes)
  assert.equal(status, 0, texts.join('\n'))
  assert.match(texts[0], /^ok +Signed by key/m)
  return minutes.facts.polls.map(({ decision }) => decision.outcome)
}

export const outcomesOf = async (vote: LongVote) => await verifiedOutcomes((await vote.minutes()).text)
