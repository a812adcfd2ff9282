// What pages, mails and minutes say of nominations. Pages import this file.

import type english from '../../../texts/en/participation.json'
import type { Texts } from '../../../texts/texts.ts'

type Backing = Readonly<{ proposer?: { name: string }; seconders?: { name: string }[]; isRevised?: true }>

export const backingText = (
  { proposer, seconders = [], isRevised }: Backing,
  t: Texts<typeof english>,
): string =>
  [
    ...(proposer ? [t('proposer', proposer)] : []),
    ...(seconders.length > 0 ? [t('seconders', { names: t.list(seconders.map(({ name }) => name)) })] : []),
    ...(isRevised ? [t('revised')] : []),
  ].join(' ')
