import type { JSX } from 'preact'
import { defaultMajority } from '../../../../meeting/voting/usual-rules.ts'
import { moreThanHalf } from '../../../../meeting/voting/needed.ts'
import { isAlike } from '../rules/rules.ts'
import type { Majority, Rules } from '../../live/assembly/protocol.ts'
import type { Draft } from '../../live/protocol.ts'
import { List } from '../choice-fields.tsx'
import { t } from './texts.ts'
import { majoritiesForMotions } from '../../../../meeting/voting/motion-majorities.ts'

type FieldProps = {
  id: string
  rules: Rules
  terms: Draft
  /** The words for what carries a question that names no majority, if that is not the rules' usual one. */
  inherited?: string | undefined
  /** Set for a motion that is being prepared. */
  isAskedLater?: boolean
  onChange: (terms: Draft) => void
}

/** The option for a majority that the rules do not name. No name has a line break. */
const unnamed = '\n'
/** The option for more than half in an election that has no majority by default. */
const half = '\nhalf'

/** A majority in a few words. The share comes first, because a narrow list of options may cut off the end. */
export function shareOf({ need: [part, whole], atLeast, base, by, and }: Omit<Majority, 'tie'>): string {
  if (part === whole && base === 'entitled' && by !== 'shares') return t('majority.everybody')
  const share = whole === 100 || part === whole ? t.percent(part / whole) : `${part}/${whole}`
  const isSimple = base === 'decided' && part * 2 === whole && !atLeast
  const first = t(by === 'shares' ? 'majority.shares' : isSimple ? 'majority.simple' : 'majority.share', {
    share,
    atLeast: String(atLeast),
    base,
  })
  return and ? `${first} + ${shareOf(and)}` : first
}

/** The majorities of the rules, by their names, each with its words. */
export const namedMajorities = ({ majorities }: Rules): (readonly [string, string])[] =>
  Object.entries(majorities).map(([name, one]) => {
    const key = `majority.named.${name}`
    return [name, `${shareOf(one)} (${t.has(key) ? t(key) : name})`]
  })

/** The choice of a question's majority. That of a repeated question is spelled out, and may have no name. */
export function MajorityField({
  id,
  rules,
  terms,
  isAskedLater,
  onChange,
  ...props
}: FieldProps): JSX.Element {
  const isOpen = isAskedLater && majoritiesForMotions(rules.majorities).length > 1
  const inherited = isOpen ? t('majority.later') : props.inherited
  const { election, majority = null } = terms
  const named = Object.entries(rules.majorities)
  const ofRules = defaultMajority(rules.majorities, terms)
  const spelled = typeof majority === 'object' ? majority : null
  const byDefault = ofRules && !inherited ? ofRules : ''
  const hasHalf = !ofRules && (election?.method === 'limited' || election?.method === 'approval')
  const chosen =
    spelled && election && !ofRules && isAlike(spelled, moreThanHalf)
      ? hasHalf
        ? half
        : ''
      : spelled
        ? (named.find(([, one]) => isAlike(one, spelled))?.[0] ?? unnamed)
        : typeof majority === 'string'
          ? majority
          : byDefault
  // A program may have prepared the item with any name.
  const isUnknown = typeof majority === 'string' && named.every(([name]) => name !== majority)
  const usual = inherited ?? t(election?.method === 'single' ? 'majority.half' : 'majority.most')
  return (
    <List
      id={id}
      label={t('form.majority')}
      value={chosen}
      isWrapped
      options={[
        ...(spelled && chosen === unnamed ? [[unnamed, shareOf(spelled)] as const] : []),
        ...(isUnknown ? [[majority, t('majority.unknown', { name: majority })] as const] : []),
        ...(byDefault ? [] : [['', usual] as const]),
        ...(hasHalf ? [[half, t('majority.half')] as const] : []),
        ...namedMajorities(rules),
      ]}
      onChange={(name) =>
        name !== unnamed && onChange({ ...terms, majority: name === half ? moreThanHalf : name || null })
      }
    />
  )
}
