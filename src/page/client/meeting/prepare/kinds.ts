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
export const kindOf = (title: string): Kind =>
  signs.find(([, sign]) => sign.test(title))?.[0] ?? (mattersOf(title).length > 0 ? 'motion' : 'other')

const statutes =
  '(?:statutes?|constitution|by-?laws?|articles|satzung|statuten|statuts|stadgar(?:na)?|estatutos)'
const change =
  '(?:amend(?:ments?|ing)?|chang(?:es?|ing)|revision|new|änderung(?:en)?|neufassung|neue|modifications?|révision|' +
  'nouveaux|ändring(?:ar)?|nya|modificaci(?:ón|ones)|reforma|nuevos)'
const filler = "(?:of|to|in|the|our|der|des|av|i|de|los|club|association)(?:[’']s)?"

/** The names that the presets give to special majorities, and the titles that call for them. */
const matters: readonly (readonly [string, RegExp])[] = [
  [
    'dissolution',
    words(
      'dissolution of the (?:association|club|society)|auflösung des vereins|vereinsauflösung|' +
        'dissolution de l.association|upplösning av föreningen|föreningens upplösning|disolución de la asociación',
    ),
  ],
  ['purpose', words('zweckänderung|änderung des (?:vereins)?zwecks')],
  [
    'statutes',
    words(
      `${change} (?:${filler} )*(?:vereins)?${statutes}|${statutes} ${change}|` +
        '(?:satzungs|statuten)(?:änderung(?:en)?|neufassung|revision)|stadgeändring(?:ar)?',
    ),
  ],
]

/** The special majorities that a title may call for, the most specific first. */
export const mattersOf = (title: string): string[] =>
  matters.filter(([, sign]) => sign.test(title)).map(([name]) => name)

/** Whether a vote on the item is planned. */
export const hasVote = ({ kind, draft }: Pick<Item, 'kind' | 'draft'>): boolean =>
  (kind !== 'other' && kind !== 'report') || Boolean(draft)
