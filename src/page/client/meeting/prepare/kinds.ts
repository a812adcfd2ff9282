import type { Item } from '../agenda/items.ts'

export const kinds = ['other', 'report', 'motion', 'election'] as const
export type Kind = (typeof kinds)[number]

const words = (list: string): RegExp => new RegExp(`(?<!\\p{L})(?:${list})(?!\\p{L})`, 'iu')

/** In the order in which they win: the approval of a report is a motion. */
const signs: readonly (readonly [Kind, RegExp])[] = [
  [
    'motion',
    words(
      'motion|resolution|approval|adoption|discharge|antrag|\\p{L}*änderung|entlastung|genehmigung|beschluss(?:fassung)?|' +
        'résolution|approbation|quitus|ansvarsfrihet|fastställande|godkännande|beslut|moción|aprobación|propuesta',
    ),
  ],
  [
    'election',
    words('(?:re-?)?elections?|(?:neu|nach|vorstands)?wahl(?:en)?|élections?|val av|elecci(?:ón|ones)'),
  ],
  ['report', words('reports?|\\p{L}*berichte?|rapports?|\\p{L}*berättelsen?|informes?|memoria')],
]

/** Guesses an item's kind from its title, in any of the page's languages. */
export const kindOf = (title: string): Kind => signs.find(([, sign]) => sign.test(title))?.[0] ?? 'other'

/** Whether a vote on the item is planned. */
export const hasVote = ({ kind, draft }: Pick<Item, 'kind' | 'draft'>): boolean =>
  (kind !== 'other' && kind !== 'report') || Boolean(draft)
