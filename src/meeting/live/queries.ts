import pLimit from 'p-limit'
import { usesShares } from '../voting/needed.ts'
import { findNominees } from '../parts/agenda/candidates.ts'
import { explainRefusal, isRefused, isSchemaFault } from '../../db/failure.ts'
import { readCode } from '../../edge/tokens/typed-code.ts'
import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { asleepIn } from '../assembly/asleep.ts'
import type { Client } from './client.ts'
import { isChairFull } from '../assembly/chair-proxies.ts'
import { noRules } from '../assembly/commands.ts'
import { missingIn } from '../assembly/missing.ts'
import { findMembers } from '../voting/roll.ts'
import { invitedTo, newcomersTo } from '../voting/names.ts'
import { isInAssembly, type Meeting } from '../model/view.ts'
import { hasOffice } from '../parts/office/data.ts'
import {
  type Absent,
  absentFrame,
  eventFrame,
  type Present,
  presentFrame,
  type Question,
} from '../commands/protocol.ts'
import { busy, notPermitted, refusedAs, unavailable } from '../model/rejections.ts'
import type { Namesake } from '../parts/hall/data.ts'
import { atDoor, onlineVoters } from '../parts/hall/door.ts'
import type { MemberId } from '../model/member.ts'
import { type Group, groupLimits } from '../../secretariat/group-data.ts'
import { isOrganiser } from '../../secretariat/organiser-id.ts'
import { findHolders } from '../voting/mandate.ts'

/** Database queries for a meeting's earlier lines, and for its present and absent members. */
type Queries = {
  earlier: (client: Client, before: number) => Promise<Buffer>
  absent: () => Promise<Absent>
  present: (search: string, skip: number) => Promise<Present>
  owners: (key: string) => Promise<MemberId[]>
  groups: () => Promise<Group[]>
  namesakes: () => Promise<Namesake[]>
  /** The meeting's connections at this node. */
  clients: () => Iterable<Client>
  /** Reports a schema or privilege error, which the client cannot fix. */
  failed: (error: unknown) => void
}

const maxSearches = 50

/** Answers the read-only queries of `plenum.v1` clients. */
export class Questions {
  readonly #queries: Queries
  /** The query in flight, shared by concurrent requests. */
  #absent: Promise<Absent> | null = null
  /** Searches run one at a time, because each scans the whole list. */
  readonly #searches = pLimit(1)
  /**
   * The clients for which earlier lines are being read. Each gets one page at a time, so that nobody fills
   * the read queue.
   */
  readonly #reading = new Set<Client>()

  constructor(queries: Queries) {
    this.#queries = queries
  }

  /** Answers the query whose command id is `id`. Never rejects. */
  async answer(
    client: Client,
    meeting: Meeting | null,
    question: Question,
    id: string | null,
  ): Promise<void> {
    try {
      const frame = await this.#ask(client, meeting, question)
      if (!client.open) return
      if (!Buffer.isBuffer(frame)) return client.reply(frame, id)
      client.send(frame)
      if (id !== null) client.acknowledge(id)
    } catch (error) {
      // The poller already logs database outages.
      if (isSchemaFault(error)) this.#queries.failed(error)
      if (client.open) client.reply(isRefused(error) ? refusedAs(explainRefusal(error)) : unavailable, id)
    }
  }

  /** The owner of a printed code, or else the text as a name: one of twelve letters looks like a code too. */
  async #typed(text: string): Promise<string | MemberId[]> {
    const code = readCode(text)
    const owners = code === null ? [] : await this.#queries.owners(code)
    return owners.length > 0 ? owners : text
  }

  async #ask(client: Client, meeting: Meeting | null, question: Question): Promise<Buffer | Rejection> {
    if (question.type === 'askEarlier') {
      if (this.#reading.has(client)) return busy
      this.#reading.add(client)
      return await this.#queries.earlier(client, question.before).finally(() => this.#reading.delete(client))
    }
    if (question.type === 'askDoor') {
      if (!meeting || !isInAssembly(meeting)) return noRules
      const isUsher = hasOffice(meeting.assembly.parts.office, client.member, 'usher')
      if (!isUsher && !meeting.attendees.get(client.member)?.admin) return notPermitted
      const { key, search, online } = question
      if (this.#searches.pendingCount >= maxSearches) return busy
      // All wait in one line, so that answers come in the order of the questions.
      const [wanted, namesakes] = await this.#searches(() =>
        Promise.all([
          key === undefined ? this.#typed(search) : this.#queries.owners(key),
          this.#queries.namesakes(),
        ]),
      )
      const found = online ? { ...atDoor(meeting, onlineVoters(meeting)), online } : atDoor(meeting, wanted)
      return eventFrame('door', { ...found, ...(namesakes.length > 0 && { namesakes }) })
    }
    if (question.type === 'askPresent') {
      if (this.#searches.pendingCount >= maxSearches) return busy
      const { search, skip } = question
      return presentFrame(await this.#searches(() => this.#queries.present(search, skip)))
    }
    if (question.type === 'askHolders' || question.type === 'askNominees') {
      const find = question.type === 'askHolders' ? findHolders : findNominees
      if (!meeting || !isInAssembly(meeting)) return noRules
      const found = find(meeting, client.member, question.search)
      if (isRejection(found)) return found
      const isFull = question.type === 'askHolders' && isChairFull(meeting, meeting.assembly)
      return eventFrame('members', { ...found, ...(isFull && { isChairFull: true }) })
    }
    // A secretary names candidates and barred members, too.
    const isForSecretary =
      question.type === 'askMembers' &&
      hasOffice(meeting?.assembly?.parts.office ?? [], client.member, 'secretary')
    if (!meeting || !(isForSecretary || meeting.attendees.get(client.member)?.admin)) return notPermitted
    if (question.type === 'askMissing') return eventFrame('missing', missingIn(meeting))
    if (question.type === 'askAsleep') return eventFrame('asleep', asleepIn(meeting, this.#queries.clients()))
    if (question.type === 'askMembers') {
      const { assembly, attendees, departed } = meeting
      if (!assembly) return noRules
      const guests = assembly.rules.mandates.guests ? invitedTo(assembly) : []
      const others = [...guests, ...newcomersTo(assembly), ...departed, ...attendees].filter(
        ([id]) => !isOrganiser(id),
      )
      const found = findMembers(assembly.roll, others, question.search, usesShares(assembly.rules))
      if (this.#searches.pendingCount >= maxSearches) return busy
      const all = await this.#searches(async () =>
        question.search === '' ? await this.#queries.groups() : [],
      )
      const groups = all.filter(
        ({ members: { length } }) => length > 0 && length <= groupLimits.classInMeeting,
      )
      return eventFrame('members', { ...found, ...(groups.length > 0 && { groups }) })
    }
    this.#absent ??= this.#queries.absent().finally(() => {
      this.#absent = null
    })
    return absentFrame(await this.#absent)
  }
}
