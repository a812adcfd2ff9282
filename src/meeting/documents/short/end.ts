// What follows the items: later changes, and the lines to sign on.

import type { Minutes } from '../../minutes/facts.ts'
import { enteredTexts } from '../minutes/afterwards.ts'
import { type Block, closing } from '../minutes/block.ts'
import { draftText } from '../minutes/long.ts'
import { checkCode } from '../minutes/proof.ts'
import { corrections, laterChanges, signersOf } from '../minutes/signatures.ts'
import type { ShortWording } from './texts.ts'

export function laterBlocks(minutes: Minutes, wording: ShortWording): Block[] {
  // A correction of one decision stands at that decision.
  const notes = minutes.notes.filter(({ poll }) => poll === undefined)
  const isByPerson = ({ kind, text }: Minutes['notes'][number]): boolean =>
    kind === 'correction' || (kind === 'approval' && text === '')
  const added = corrections(minutes, wording, notes.filter(isByPerson))
  const others = laterChanges(
    { ...minutes, notes: notes.filter((note) => !isByPerson(note)) },
    wording,
    false,
  )
  const history = [...enteredTexts(wording.facts, wording), ...others.map(([, text]) => text)]
    .join(' ')
    .trim()
  const heading: Block = { type: 'item', number: '', title: wording.t('corrections'), id: 'corrections' }
  return [
    ...(notes.some(({ kind }) => kind === 'correction') ? [heading] : []),
    ...added,
    ...closing(history === '' ? [] : [history]),
  ]
}

/** A vote without a meeting has no secretary, unless one is named. */
export function signatureBlock({ facts, t, short }: ShortWording): Block {
  const signers = signersOf(facts).filter(({ role, name }) => !facts.long || role === 'inCharge' || name)
  return {
    type: 'signatures',
    roles: signers.map(({ role, name }) => (name ? `${name}, ${short('as', { role })}` : t(`role.${role}`))),
  }
}

export function codeLines(minutes: Minutes, { t }: ShortWording): string[] {
  if (minutes.wrong.length > 0) return [t('invalid')]
  return minutes.hash === null ? [draftText(minutes.facts, t)] : checkCode(minutes, t)
}
