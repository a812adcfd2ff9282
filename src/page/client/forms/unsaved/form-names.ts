// The names of a meeting's forms. Each says where its draft belongs.

const agendaKinds = ['item', 'subItem', 'offices', 'newItems', 'details'] as const
const entryKinds = ['task', 'note', 'keep'] as const

export type EntryKind = (typeof entryKinds)[number]
export type FormKind = EntryKind | (typeof agendaKinds)[number]

/** `item` is null for a form that belongs to none. `entry` is the saved task or note that it changes. */
export type FormPlace = Readonly<{ kind: FormKind; item: number | null; entry: number | null }>

export const formName = (kind: FormKind, item: number | null = null, entry: number | null = null): string =>
  [kind, item, entry].join(':')

/** Null for a name that `formName` has not made. */
export function placeOfForm(name: string): FormPlace | null {
  const [first, item, entry] = name.split(':')
  const kind = [...agendaKinds, ...entryKinds].find((one) => one === first)
  return kind ? { kind, item: item ? Number(item) : null, entry: entry ? Number(entry) : null } : null
}

export const isEntry = (kind: string): boolean => entryKinds.some((one) => one === kind)
export const isOfPreparation = (kind: string): boolean => agendaKinds.some((one) => one === kind)
