// What pages, mails and minutes say of nominations. Pages import this file.

import type english from '../../../texts/en/participation.json'
import type { Texts } from '../../../texts/texts.ts'

export type NominationTerms = Readonly<{ seconders?: number; acceptDays?: number; hidesStatements?: boolean }>
type Backing = Readonly<{ proposer?: { name: string }; seconders?: { name: string }[]; isRevised?: true }>

export const nominationRules = (
  { seconders, acceptDays, hidesStatements }: NominationTerms,
  t: Texts<typeof english>,
): string[] => [
  ...(seconders ? [t('rule.seconders', { n: seconders })] : []),
  ...(acceptDays ? [t('rule.acceptDays', { n: acceptDays })] : []),
  ...(hidesStatements ? [t('rule.hidden')] : []),
]

export const backingText = (
  { proposer, seconders = [], isRevised }: Backing,
  t: Texts<typeof english>,
): string =>
  [
    ...(proposer ? [t('proposer', proposer)] : []),
    ...(seconders.length > 0 ? [t('seconders', { names: t.list(seconders.map(({ name }) => name)) })] : []),
    ...(isRevised ? [t('revised')] : []),
  ].join(' ')
