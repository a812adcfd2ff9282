// The minutes as a secretary sends them. Whoever doubts a result has the full version.

import type { Minutes } from '../../minutes/facts.ts'
import { attendance } from '../minutes/attendance.ts'
import { asides, type Printed, section } from '../minutes/block.ts'
import { listTitle, minutesDocument, type Printing } from '../minutes/document.ts'
import { particulars } from '../minutes/elected.ts'
import { entriesOf } from '../minutes/entries.ts'
import { footOf } from '../minutes/head.ts'
import { invalidity } from '../minutes/proof.ts'
import type { MinutesTexts } from '../minutes/wording.ts'
import { codeLines, laterBlocks, signatureBlock } from './end.ts'
import { headBlocks, letterheadOf } from './head.ts'
import { itemBlocks, typed } from './items.ts'
import { isForFrenchCoOwners, isOnLetterPaper } from './law.ts'
import { shortWording } from './texts.ts'

function shortDocument(
  minutes: Minutes,
  t: MinutesTexts,
  { persons = [], withAttendance }: Printing,
): Printed {
  const wording = shortWording(minutes, t.language, 'member')
  const { facts, votes } = wording
  const papers = (facts.papers ?? []).filter(({ item }) => item === null).map(({ name }) => name)
  const blocks = [
    ...invalidity(minutes, t),
    ...headBlocks(votes, wording),
    ...typed(facts.long?.text ?? ''),
    ...asides(papers.length > 0 ? [t('labelled', { label: t('attached'), text: papers.join(', ') })] : []),
    ...itemBlocks(entriesOf(facts, votes), wording),
    ...particulars(votes, persons, t),
    ...laterBlocks(minutes, wording),
    signatureBlock(wording),
    ...section(
      'annex-1',
      listTitle(facts, 'attendance', t),
      withAttendance || isForFrenchCoOwners(facts) ? attendance(facts, wording) : [],
    ),
  ]
  return {
    above: letterheadOf(wording),
    title: t('labelled', { label: t('minutes'), text: facts.meeting.name }),
    blocks,
    foot: footOf(facts, wording),
    codes: codeLines(minutes, wording),
  }
}

/** The minutes in the form that `printing` asks for. */
export const printedMinutes = (minutes: Minutes, t: MinutesTexts, printing: Printing): Printed => ({
  ...(printing.isShort ? shortDocument : minutesDocument)(minutes, t, printing),
  isOnLetter: isOnLetterPaper(minutes.facts),
})
