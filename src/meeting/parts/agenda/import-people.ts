// The members whom imported items name: candidates, movers and seconders.

import type { Rejection } from '../../../hub/rejection.ts'
import type { MemberId } from '../../model/member.ts'
import { refuse } from '../../model/rejections.ts'
import { paperName } from './candidates.ts'
import type { Candidate, ItemPeople } from './data.ts'
import { itemOf } from './items.ts'
import type { ActOnItem, Agenda, Item } from './types.ts'

export type NamedFields = Partial<Pick<Item, 'candidates' | 'mover' | 'seconder'>>

export const idsIn = ({ candidates = [], mover, seconder }: ItemPeople = {}): MemberId[] =>
  [...candidates, mover, seconder].filter((id) => typeof id === 'number')

/** Replaces each item's `people` by the fields that name them. */
export function withPeople<Given extends { people?: ItemPeople }>(
  items: readonly Given[],
  nameOf: (member: MemberId) => string | undefined,
): (Omit<Given, 'people'> & NamedFields)[] | Rejection {
  if (items.flatMap(({ people }) => idsIn(people)).some((id) => nameOf(id) === undefined))
    return refuse('noMember')
  const named = (member: MemberId): string => paperName(nameOf(member) ?? '')
  const standing = (person: MemberId | string): Candidate =>
    typeof person === 'string'
      ? { user: null, name: paperName(person), stands: true }
      : { user: person, name: named(person), stands: true }
  return items.map(({ people: { candidates, mover, seconder } = {}, ...item }) => ({
    ...item,
    ...(candidates && { candidates: candidates.map(standing) }),
    ...(mover !== undefined && { mover: named(mover) }),
    ...(seconder !== undefined && { seconder: named(seconder) }),
  }))
}

/** The minutes list an election's nominees by such acts. */
export const newCandidacies = (before: Agenda, after: Agenda, by: string): ActOnItem[] =>
  after.flatMap(({ id, candidates }) =>
    candidates
      .filter((one) => !itemOf(before, id)?.candidates.includes(one))
      .map(({ user, name }): ActOnItem => ({ item: id, member: user, act: { type: 'stood', by, name } })),
  )
