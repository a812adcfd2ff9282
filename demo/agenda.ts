import type { ItemKind } from '../src/meeting/parts/agenda/data.ts'

/** An item, and what the sample members do about it. People are named by their `id`. */
export type SampleItem = Readonly<{
  kind: ItemKind
  title: string
  text: string
  mover?: string
  /** The secretary's notes for the minutes. */
  notes?: string
  /** Its question, as far as it differs from the usual one. */
  draft?: Readonly<{ question: string } & Record<string, unknown>>
  /** Who may not vote, because it concerns them. */
  barred?: string
  standing?: readonly string[]
  /** They answer when the item begins. */
  nominated?: readonly string[]
  amendment?: Readonly<{ by: string; text: string }>
  /** Who raises a hand, and what they say when they are called. */
  speeches?: Readonly<Record<string, string>>
  /** What people write without being called. */
  remarks?: Readonly<Record<string, string>>
}>

const fee = (euros: number): string =>
  `From next year the annual fee is ${euros} euros for adults. Members under 18 pay half. The increase goes into a fund for a new boathouse roof.`

export const agenda: readonly SampleItem[] = [
  {
    kind: 'report',
    title: 'Report of the board',
    text: 'We rowed 9,400 kilometres, taught twelve beginners and bought a second-hand four. The boathouse roof leaks, and will not last two more winters.',
    speeches: {
      siobhan: 'Thank you for the beginners’ course. Will there be another in spring?',
      haruto: 'Two firms have looked at the roof. Both say about 8,000 euros.',
    },
  },
  {
    kind: 'motion',
    title: 'Approval of the accounts',
    text: 'Last year’s accounts, with a surplus of 1,240 euros, are approved, as is the treasurer’s work.',
    mover: 'grete',
    draft: { question: 'Approve the accounts and the treasurer’s work?' },
    barred: 'jose',
    speeches: { oksana: 'I have audited the books, and found a receipt for everything.' },
    remarks: { jose: 'I kept the books, so I’m not voting on this one.' },
  },
  {
    kind: 'motion',
    title: 'Annual fee',
    text: fee(120),
    mover: 'jose',
    draft: { question: 'Approve the new annual fee?' },
    amendment: { by: 'lukasz', text: fee(110) },
    speeches: {
      jose: 'The fee has been 90 euros for eight years. With 120 we can pay for the roof.',
      lukasz: 'That’s a third more in one go. I propose 110, and we do some of the work ourselves.',
      eleni: 'Even 110 is a lot for students.',
    },
    remarks: { haruto: 'Both quotes for the roof are pinned up in the boathouse.' },
  },
  {
    kind: 'motion',
    title: 'Honorary membership',
    text: 'Margit Holm, who coached our juniors for thirty years, becomes an honorary member.',
    mover: 'siobhan',
    draft: { question: 'Make Margit Holm an honorary member?', mode: 'secret', majority: 'statutes' },
    speeches: { siobhan: 'Half of this room learned to row from Margit.' },
  },
  {
    kind: 'election',
    title: 'Election of the treasurer',
    text: 'For two years.',
    draft: { question: 'Who should be treasurer?', mode: 'secret', election: { method: 'single', seats: 1 } },
    standing: ['jose'],
    nominated: ['oksana'],
    speeches: { jose: 'I’d be happy to keep the books for two more years.' },
  },
  {
    kind: 'election',
    title: 'Election of the committee',
    text: 'Two members for the regatta committee. Rank the candidates in your order of preference.',
    draft: {
      question: 'Who should be on the committee?',
      mode: 'hidden',
      election: { method: 'scottish', seats: 2 },
    },
    standing: ['grete', 'siobhan', 'haruto', 'lukasz'],
  },
  {
    kind: 'other',
    title: 'Any other business',
    text: '',
    speeches: { eleni: 'The boats go back on the water on the first Saturday of April. Bring gloves!' },
    remarks: { grete: 'Thank you for chairing, Åsa.' },
  },
]

/** Of the meeting that is over when the visitor comes. */
export const pastAgenda: readonly SampleItem[] = [
  {
    kind: 'report',
    title: 'Storm damage',
    text: '',
    notes:
      'The storm has torn the jetty from its posts. The insurer pays half of a new one. No boat was damaged.',
  },
  {
    kind: 'motion',
    title: 'A new jetty',
    text: 'The club buys a floating jetty, and takes up to 3,000 euros from its reserves for it.',
    mover: 'jose',
    notes: 'Two members would rather repair the old jetty.',
    draft: { question: 'Approve a new jetty?' },
  },
  {
    kind: 'election',
    title: 'Election of the safety officer',
    text: 'For two years.',
    draft: {
      question: 'Who should be safety officer?',
      mode: 'hidden',
      election: { method: 'single', seats: 1 },
    },
    standing: ['haruto', 'eleni'],
  },
]
