import type { JSX } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { MemberElection, TrackingCodes } from '../../../meeting/long/secret/data.ts'
import { read } from '../kit/request.ts'
import { Alarm, Link } from '../ballot/step.tsx'
import { linkPath } from './addresses.ts'
import type { VoteClient } from './client.ts'
import { readJson, type Signed } from './signed.tsx'
import { t } from './texts.ts'
import { timeOf } from './times.ts'

/** `isOpen`: the member is about to leave a device that will forget the code. */
type TrackingProps = { client: VoteClient; isOpen: boolean; cast: NonNullable<MemberElection['cast']> }

/** The tracking code of a member's secret ballot, and its place in the list of those that count. */
export function Tracking({ client, isOpen, cast: { code, at } }: TrackingProps): JSX.Element {
  const [codes, set] = useState<string[] | 'finding' | 'unlisted' | null>(null)
  const find = async (): Promise<void> => {
    set('finding')
    try {
      const answer = await read(`${linkPath}/vote.codes`)
      if (!answer.ok) return set('unlisted')
      const { codes: all } = (await answer.json()) as TrackingCodes
      // A later ballot from another device has another code, which is no cause for alarm.
      if (!all.includes(code)) await client.refresh()
      set(all)
    } catch {
      set('unlisted')
    }
  }
  const list = Array.isArray(codes) ? codes : null
  const place = list?.indexOf(code) ?? -1
  return (
    <details open={isOpen}>
      <summary>{t('secret.code')}</summary>
      <div class="tracking">
        <p class="step-text answer">
          <code translate={false}>{code}</code>
        </p>
        <p class="hint">{t('secret.stored', { time: timeOf(at) })}</p>
        <p role="status" class="found">
          {typeof codes === 'string' && t(`secret.${codes}`)}
          {list && place >= 0 && `✓ ${t('secret.found', { n: list.length })}`}
        </p>
        {list && place < 0 && <Alarm text={t('secret.missing')} />}
        {(codes === null || codes === 'unlisted') && (
          <Link onPress={() => void find()}>{t('secret.find')}</Link>
        )}
        {list && <CodeList list={list} code={code} />}
      </div>
    </details>
  )
}

function CodeList({ list, code }: { list: string[]; code: string | null }): JSX.Element {
  const place = list.indexOf(code ?? '')
  return (
    <details>
      <summary>{t('secret.list')}</summary>
      <code class="codes" translate={false}>
        {list
          .slice(0, Math.max(0, place))
          .map((one) => `${one}\n`)
          .join('')}
        {place >= 0 && <mark>{`${code}\n`}</mark>}
        {list.slice(place + 1).join('\n')}
      </code>
    </details>
  )
}

/** `sent` is the tracking code of the last ballot from this device. */
type CountedProps = { hasVoted: boolean; sent: string | null; signed: Signed }

/** Whether a ballot was counted for this member, and on whose word. */
export function Counted({ hasVoted, sent, signed }: CountedProps): JSX.Element | null {
  const [list, setList] = useState<string[] | null>(null)
  useEffect(() => void readJson<TrackingCodes>('vote.codes').then(({ codes }) => setList(codes)), [])
  const isTally = typeof signed === 'object' ? signed.isTally : null
  const isSigned = useMemo(() => list && isTally?.(list), [list, isTally])
  if (signed === 'wrong') return null
  if (!list || signed === 'checking') return <p class="hint">{t('secret.finding')}</p>
  if (isSigned === false) return <Alarm text={t('counted.forged')} />
  return (
    <div class="tracking">
      {sent !== null && !list.includes(sent) ? (
        <Alarm text={t('secret.lost', { code: sent })} />
      ) : (
        <p class="step-text answer">
          <b>{sent !== null || hasVoted ? t('counted') : t('counted.none')}</b>{' '}
          <span class="hint">
            {sent === null
              ? hasVoted && t('counted.said')
              : t(isSigned ? 'counted.signed' : 'counted.listed')}
          </span>
        </p>
      )}
      <CodeList list={list} code={sent} />
    </div>
  )
}
