// Named groups in the list of members. Pages import this file.

export type Group = Readonly<{ id: number; name: string; members: readonly number[] }>

/** Somebody who was elected, and holds the seat. `member` is null unless they are known to be one member. */
export type Winner = Readonly<{ name: string; office: string; member: number | null }>

/** What the board is called until it is renamed, or another group is chosen. */
export const boardNames = {
  en: 'Board',
  de: 'Vorstand',
  fr: 'Conseil',
  es: 'Junta directiva',
  sv: 'Styrelse',
}

/** `board` and `barred` are numbers of members, and so is `classInMeeting`. `name` is in characters. */
export const groupLimits = {
  groups: 200,
  name: 100,
  board: 100,
  barred: 100,
  classInMeeting: 5000,
  days: 3650,
} as const

type Chosen = { name: string; members: number[]; group?: number }

/** `barredGroup.members` are those in `barred` who are there only because of the group. */
export type GroupTerms = { barred?: number[]; class?: Chosen; barredGroup?: Chosen }

export const barredByName = ({ barred = [], barredGroup }: GroupTerms): number[] =>
  barred.filter((one) => !barredGroup?.members.includes(one))

/** A question with the present names and members of the groups that it names. */
export function withGroups<Terms extends GroupTerms>(terms: Terms, groups: readonly Group[]): Terms {
  const [only, barring] = [terms.class, terms.barredGroup].map((chosen) =>
    groups.find(({ id }) => id === chosen?.group),
  )
  const byName = barring ? barredByName(terms) : []
  const members = barring?.members.filter((one) => !byName.includes(one)) ?? []
  return {
    ...terms,
    ...(only && { class: { group: only.id, name: only.name, members: only.members } }),
    ...(barring && {
      barred: [...byName, ...members],
      barredGroup: { group: barring.id, name: barring.name, members },
    }),
  }
}
