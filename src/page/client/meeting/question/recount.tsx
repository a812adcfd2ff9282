import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import { hasOffice } from '../../../../meeting/parts/office/data.ts'
import { loadPart } from '../../kit/part.ts'
import type { Vault } from '../../kit/vault.ts'
import { checkAddress } from '../../live/addresses.ts'
import {
  lastEnded,
  listAddress,
  redrawSecretViews,
  rootAddress,
  urnAddress,
  useSecretChanges,
  useSpentSecrets,
} from '../../ballot/secret.ts'
import { type Announced, type Finding, type KeptVote, keptVotes, votePrefix } from '../../ballot-box/types.ts'
import * as hooks from '../../live/hooks.ts'
import type * as part from '../parts/recount.ts'
import type { Result } from '../../live/protocol.ts'
import { isChair } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { Alarm, Link } from '../../ballot/step.tsx'
import { t } from '../../ballot/texts.ts'

/**
 * `found` is null while the count is under way. `isLate`: the page has no result card for it. `countAll` is set if the
 * page began by checking only its own ballots.
 */
type Count = {
  vote: KeptVote
  found: Finding | null
  isLate: boolean
  isDismissed: boolean
  /** Whether the result has votes on paper that it does not show apart. */
  hasHidden: boolean
  countAll?: () => void
}

/** Recounts by poll id. They outlive the result card, which the next question removes. */
const counts = new Map<number, Count>()
/** The polls whose result is on the page. */
const shown = new Set<number>()

const isAlarming = ({ found }: Count): boolean =>
  typeof found === 'string' || (found !== null && (!found.isRight || found.isStray || found.isUnsent))

/** Whether a finding stands at the top of the page. An alarm does, because the end of a result may be out of sight. */
function standsApart(count: Count): boolean {
  const isUnshown = count.isLate && Boolean(count.found ?? count.countAll) && !shown.has(count.vote.poll)
  return !count.isDismissed && (isAlarming(count) || isUnshown)
}

/** Lets `useSpentSecrets` delete the vote's ballots. */
function forget(vault: Vault, poll: number): void {
  vault.write(`${votePrefix}${poll}`, null)
  redrawSecretViews()
}

/** Marks a count as wrong if a ranked election's result does not follow from its ballots. Returns whether it did so. */
function compareRanks(count: Count, result: Result | null): boolean {
  const { found, vote } = count
  if (found === null || typeof found === 'string' || !found.isRight) return false
  if (result?.id !== vote.poll || !isRanked(vote.election?.method)) return false
  // Only the minutes have all the rankings then, and too few ballots are not counted by ranks.
  if (result.outcome?.hall?.isHidden || result.outcome?.leastCast?.met === false) return false
  const ranked = result.outcome?.election?.ranked
  if (ranked && found.gives(ranked, result.outcome?.hall?.rankings)) return false
  count.found = { ...found, isRight: false }
  return true
}

/** The list of ballots has only those that were cast online. Of a hidden part, any paper may be for any answer. */
function onlineTally({ tally, outcome }: Result): Announced {
  const { hall } = outcome ?? {}
  return (tally ?? []).map((votes, n) =>
    votes !== null && hall?.isHidden
      ? { least: votes - hall.cast, most: votes }
      : votes && votes - (hall?.tally[n] ?? 0),
  )
}

/** What shows a fault stays in the browser until the user has dismissed it. `result` is null if it is not known. */
async function countAgain(
  { vault, client }: hooks.Tools,
  vote: KeptVote,
  result: Result | null,
): Promise<void> {
  const { state } = client
  const { poll, member } = vote
  const isLate = !result || state.poll !== null || state.meeting?.state !== 'open'
  const count: Count = {
    vote,
    found: null,
    isLate,
    isDismissed: false,
    hasHidden: result?.outcome?.hall?.isHidden === true,
  }
  counts.set(poll, count)
  const take = (found: Count['found']): void => {
    count.found = found
    compareRanks(count, result)
    if (isAlarming(count)) redrawSecretViews()
    else forget(vault, poll)
  }
  const { checkVote } = await loadPart<typeof part>('recount', hooks)
  const { found, all } = await checkVote({
    ...{ vote, vault, log: () => client.state.log, announced: result && onlineTally(result) },
    sawEnd: state.endedDuring?.poll === poll,
    isOfficer:
      isChair(state) ||
      hasOffice(state.offices, member, 'chair') ||
      hasOffice(state.offices, member, 'teller'),
    addresses: {
      list: hooks.withKey(listAddress(poll)),
      root: hooks.withKey(rootAddress(poll)),
      urn: urnAddress(poll),
    },
  })
  if (all)
    count.countAll = () => {
      count.found = null
      redrawSecretViews()
      void all().then(take)
    }
  take(found)
}

/**
 * Recounts each secret vote that this browser took part in, also one that ended while the page was closed. Shows the
 * alarms, and the findings that no result card shows.
 */
export function Recounts({ state }: { state: State }): JSX.Element {
  const tools = hooks.useTools()
  const { vault } = tools
  useSpentSecrets(state)
  const changes = useSecretChanges()
  const ended = lastEnded(state)
  useEffect(() => {
    // The record's lines and the offices come after the result.
    if (state.joining) return
    for (const poll of keptVotes(vault)) {
      const vote = vault.read<KeptVote | null>(`${votePrefix}${poll}`, null)
      if (!vote || poll > ended || counts.has(poll)) continue
      const result = state.result?.id === poll ? state.result : null
      if (result && !result.outcome) forget(vault, poll)
      else void countAgain(tools, vote, result)
    }
  }, [ended, changes, state.joining])
  // Each lot takes the count on, and brings a new result.
  const last = counts.get(state.result?.id ?? 0)
  useEffect(() => {
    if (last && compareRanks(last, state.result)) redrawSecretViews()
  }, [state.result, last?.found])
  const dismiss = (count: Count): void => {
    count.isDismissed = true
    forget(vault, count.vote.poll)
  }
  return (
    <>
      {Array.from(counts.values())
        .filter(standsApart)
        .map((count) => (
          <section key={count.vote.poll} class="recounted apart" aria-label={count.vote.question}>
            <strong dir="auto">{count.vote.question}</strong>
            <Findings poll={count.vote.poll} />
            <button type="button" class="slim" onClick={() => dismiss(count)}>
              {t('recount.close')}
            </button>
          </section>
        ))}
    </>
  )
}

/** Shows this page's own recount beside a result. */
export function OwnRecount({ poll }: { poll: number }): JSX.Element {
  useSecretChanges()
  useEffect(() => {
    shown.add(poll)
    redrawSecretViews()
    return () => {
      shown.delete(poll)
      redrawSecretViews()
    }
  }, [poll])
  const count = counts.get(poll)
  return <div class="recounted">{!(count && standsApart(count)) && <Findings poll={poll} />}</div>
}

function Findings({ poll }: { poll: number }): JSX.Element {
  const { found, countAll, hasHidden } = counts.get(poll) ?? {}
  if (found === 'unlisted') return <Alarm text={t('recount.unlisted')} />
  const recount = found === 'unread' ? null : found
  return (
    <>
      {found === 'unread' && <Alarm text={t('recount.unread')} />}
      {recount?.isStray && <Alarm text={t('secret.inYourName')} />}
      {recount?.isUnsent && (
        <Alarm
          text={t(recount.counted.length > 0 ? 'recount.partly' : 'failed.closed', {
            n: recount.counted.length,
          })}
        />
      )}
      {recount?.isRight === false && <Alarm text={t('recount.wrong')} />}
      <p class="hint" role="status">
        {found === null && t('recount.busy')}
        {recount?.isRight && !recount.isUnsent && recount.counted.length > 0 && (
          <span class="badge">✓ {t('recount.counted', { n: recount.counted.length })}</span>
        )}{' '}
        {recount?.isRight &&
          t(!recount.isWhole ? 'recount.own' : hasHidden ? 'recount.online' : 'recount.same', {
            n: recount.ballots,
          })}
      </p>
      <p class="step-links">
        {countAll && found && !recount?.isWhole && <Link onPress={countAll}>{t('recount.all')}</Link>}
        {recount?.proof && (
          <a
            class="link"
            download="ballots-missing.json"
            href={`data:application/json,${encodeURIComponent(recount.proof)}`}
          >
            {t('recount.proof')}
          </a>
        )}
        <a class="link" href={`${checkAddress}#poll=${poll}`} target="_blank" rel="noopener">
          {t('recount.check')}
        </a>
        <a class="link" href={listAddress(poll)} download="">
          {t('recount.list')}
        </a>
      </p>
    </>
  )
}
