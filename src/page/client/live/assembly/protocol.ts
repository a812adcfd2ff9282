// The frames and commands of an assembly (docs/clients/assembly-protocol.md). Frames use the server's own types.

import type {
  AssemblyData,
  CountersignData,
  MandatesData,
  MissingData,
  PartEvent,
  PaperData,
  QuestionData,
  Rules,
  SealData,
  VisitData,
  VotesData,
} from '../../../../meeting/assembly/data.ts'

import type { ChosenElection } from '../../../../meeting/voting/chosen-terms.ts'
import type { Terms } from '../../../../meeting/voting/repeat.ts'
import type { FloorCommand, FloorData } from './floor.ts'
import type { Item } from './items.ts'
import type { ItemPatch } from '../../../../meeting/parts/agenda/types.ts'

export type {
  Census,
  Choice,
  Election,
  Fraction,
  Majority,
  Marks,
  Mode,
  Outcome,
  QuestionResult,
  Role,
  Rules,
} from '../../../../meeting/assembly/data.ts'
import type { FollowUp } from '../../../../meeting/parts/agenda/data.ts'
import type { DoorData, Way } from '../../../../meeting/parts/hall/data.ts'
import type { Count } from '../../../../meeting/voting/data.ts'
import type { BaseStamps } from '../../../../hub/base-stamps.ts'
import type { Purpose } from '../../../../meeting/voting/words.ts'

export type Assembly = AssemblyData
export type Mandate = MandatesData[number]
export type Question = QuestionData
export type Votes = VotesData
export type Vote = Votes['votes'][number]
/** The ballot papers that the page has received for secret votes. */
export type Papers = {
  /** The user's own signed papers. */
  papers: readonly PaperData[]
  /** The papers that the user was asked to countersign as a teller, in any vote. */
  unsigned?: readonly CountersignData[]
}
export type Seal = SealData
export type Missing = MissingData
export type MissingPersons = Missing['persons']
export type SilentPeople = NonNullable<Missing['silent']>
export type MissingPerson = MissingPersons['people'][number]

export type Waiting = Extract<PartEvent, { type: 'lobby' }>['data'][number]

export type Details = Extract<PartEvent, { type: 'details' }>['data']

/** The last of each event about the hall. */
export type Hall = {
  [
    Frame in Extract<
      AssemblyFrame,
      { type: 'hall' | 'checkin' | 'papercount' | 'door' | 'booth' | 'visit' | 'visitors' }
    > as Frame['type']
  ]?: Frame['data']
}

export type Officer = Extract<PartEvent, { type: 'offices' }>['data'][number]

export type { ItemPatch }

/** The chair's options for deciding a question. `plain` is an ordinary poll, for which no rule is sent. */
export type QuestionDraft = Omit<Terms, 'question' | 'answers' | 'minutes' | 'kind'> & {
  kind: Terms['kind'] | 'plain'
  purpose?: Purpose
  isWorded?: boolean
  chosenElection?: ChosenElection
  gone?: readonly number[]
  isMajorityChosen?: boolean
  anyway: boolean
  fewAgree?: boolean
  advanceKnown?: boolean
}

export type OwnerAndDay = { user?: number; owner?: string; due?: string | null }

export type AssemblyCommand =
  | { type: 'rules'; rules: Partial<Rules>; base?: BaseStamps }
  | { type: 'roll'; user: number; entitled: boolean; reason: string; weight?: string }
  | { type: 'roll'; user: number; entitled: true; replaces: number; confirmed: boolean }
  | { type: 'weights'; weights: { user: number; weight: string }[] }
  | { type: 'census' | 'unopen' | 'adjourn' | 'resume' | 'back' }
  | { type: 'wasadjourned'; yes: boolean; minutes?: number }
  | { type: 'delegate'; holder: number | 'chair' | null }
  | { type: 'decline'; principal: number }
  | { type: 'mandate'; principal: number; holder: number | 'chair' | null; note: string; waiver?: string }
  | { type: 'visitor'; name: string; present: boolean }
  | { type: 'extendpoll'; poll: number; minutes: number }
  | { type: 'endpoll'; poll: number; to: 'count' | 'giveup'; gone?: readonly number[] }
  | { type: 'gone'; gone: readonly number[] }
  | { type: 'admit'; user: number }
  | {
      type: 'paper'
      poll: number
      for: number
      blinded: string
      more?: readonly string[]
      countersign?: readonly string[]
    }
  | { type: 'openurn'; poll: number; gone?: readonly number[] }
  | { type: 'sealurn'; poll: number; key: string; signs?: string }
  | { type: 'countersign'; poll: number; papers: { for: number; signed: string }[] }
  | {
      type: 'appoint'
      user: number
      role: Officer['role']
      appointed: boolean
      replacesOthers?: boolean
      keepsDesk?: boolean
    }
  | ({ type: 'item' } & ItemPatch)
  | {
      type: 'items'
      items: { title: string; text: string; kind?: Item['kind']; draft?: object; level?: number }[]
      parent?: number
      replace: boolean
    }
  | ({ type: 'task'; parent: number | null; title: string } & OwnerAndDay)
  | ({ type: 'keepopen'; item: number; status: Required<FollowUp>['status'] | null } & OwnerAndDay)
  | { type: 'minute'; text: string; item?: number | null; note?: number; base?: BaseStamps }
  | { type: 'minute'; hands: true }
  | { type: 'goto'; item: number | null }
  | { type: 'propose' | 'motion'; title: string; text: string; background?: string }
  | {
      type: 'amend'
      item: number
      text: string
      original: string
      title?: string
      background?: string
      mover?: string
      seconder?: string
    }
  | { type: 'reword'; item: number; text: string; original: string }
  | { type: 'removeitem' | 'unpropose' | 'fall'; item: number }
  | ({ type: 'details'; seen?: 'agenda'; base?: BaseStamps } & Partial<Details>)
  | ({ type: 'convened' } & Required<Details>['convened'])
  | { type: 'nominate'; item: number; user?: number; name?: string; proposer?: string; seconder?: string }
  /** With `user` or `name`, the desk answers for somebody else. */
  | { type: 'stand'; item: number; accept: boolean; user?: number; name?: string }
  | { type: 'accept'; item: number; name: string; accepts: boolean }
  | { type: 'annul'; poll?: number; item?: number; reason: string; isSlip?: true; isMistyped?: boolean }
  | { type: 'tiebreak'; poll: number; answer: number; by: 'chair' | 'lot' }
  | { type: 'checkin'; user: number; way: Way | null; fewAgree?: boolean; wasMistake?: boolean }
  | { type: 'byhand'; poll: number; user: number; undo?: boolean }
  | ({ type: 'papercount'; poll: number } & Count)
  | { type: 'confirmcount'; poll: number; version: number; gone?: readonly number[] }
  | { type: 'adopt' | 'object'; poll: number }
  | { type: 'demandcount'; poll: number; name?: string }
  | { type: 'setbooth'; key: string }
  | { type: 'openbooth' | 'closebooth'; user: number; anyway?: true }
  | { type: 'leavebooth' }
  | FloorCommand

/** A search result: the number of matches, and the first few by name. */
export type Found = {
  count: number
  isChairFull?: true
  people: { id: number; name: string; weight?: string }[]
}

export type AssemblyFrame =
  | { type: 'assembly'; data: Assembly | null }
  | { type: 'mandates'; data: Mandate[] }
  | { type: 'votes'; data: Votes }
  | { type: 'paper'; data: PaperData }
  | { type: 'countersign'; data: CountersignData }
  | { type: 'floor'; data: FloorData }
  | { type: 'members'; data: Found }
  | { type: 'door'; data: DoorData }
  | { type: 'visit'; data: VisitData }
  | { type: 'missing'; data: Missing | null }
  | { type: 'seal'; data: Seal }
  | PartEvent
