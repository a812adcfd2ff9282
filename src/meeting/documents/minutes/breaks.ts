import type { Census } from '../../assembly/data.ts'
import type { Pause } from '../../minutes/sittings.ts'
import { isQuorate } from '../../voting/census.ts'
import { capitalised } from '../warnings/sentences.ts'
import { type Block, closing, lines } from './block.ts'
import { censusText } from './census.ts'
import type { MinutesTexts, Wording } from './wording.ts'

function attendanceText(census: Census, t: MinutesTexts): string {
  const isNeeded = census.needed > 0 || census.shares?.quorum !== undefined
  const standing = isQuorate(census) ? 'met' : census.quorate ? 'held' : 'missed'
  return t('sitting.attendance', { census: censusText(census, t), quorum: isNeeded ? standing : 'none' })
}

/** A sitting on another day begins with that day as its heading. */
export function breakBlocks(pause: Pause, { t, times }: Wording): Block[] {
  const { at } = pause
  const stamp = { day: times.date(at), time: times.short(at, at) }
  if ('by' in pause) return closing([t('sitting.stayed', { ...stamp, by: pause.by })])
  const { statedBy, resumed, attendance } = pause
  const isOvernight = resumed !== undefined && times.day(resumed) !== times.day(at) && !times.areOfTyping
  const when = times.areOfTyping ? 'never' : isOvernight ? 'day' : 'time'
  const values = { when, ...stamp }
  const adjourned =
    statedBy === undefined ? t('sitting.adjourned', values) : t('sitting.stated', { ...values, by: statedBy })
  if (!resumed) return closing([adjourned])
  const sitting = [
    t('sitting.resumed', { when, time: times.short(resumed, resumed) }),
    ...(attendance ? [attendanceText(attendance, t)] : []),
  ].join(' ')
  if (!isOvernight) return closing([`${adjourned} ${sitting}`])
  return [
    ...closing([adjourned]),
    { type: 'item', number: '', title: capitalised(times.day(resumed)) },
    ...lines([sitting]),
  ]
}
