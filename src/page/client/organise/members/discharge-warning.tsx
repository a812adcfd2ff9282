import type { JSX } from 'preact'
import { useLoaded } from '../api.ts'
import { t } from './texts.ts'

/** A board that is replaced too early would vote on its own discharge, and its successors could not. */
export function DischargeWarning(): JSX.Element | null {
  const { data: titles } = useLoaded('/board/discharges')
  return titles?.length ? <p class="caution">{t('group.discharge', { titles: t.list(titles) })}</p> : null
}
