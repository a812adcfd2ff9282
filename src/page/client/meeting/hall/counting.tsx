import type { JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { PaperCountData } from '../../../../meeting/parts/hall/data.ts'
import { isSecretBallot, type Count } from '../../../../meeting/voting/data.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import { pagePath } from '../../live/addresses.ts'
import { useKept } from '../../live/hooks.ts'
import { useGive, useSend } from '../../live/send.ts'
import type { Poll } from '../../live/protocol.ts'
import { isChair, type State } from '../../live/state.ts'
import { Link, MainButton } from '../../ballot/step.tsx'
import { mayConfirm, isOwnEntry } from './duties.ts'
import { Entered } from '../../forms/count/entered.tsx'
import { papersIn } from '../../forms/count/entry.ts'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { RankingsEntry } from '../../forms/count/rankings.tsx'
import { NamesEntry, voterText, voteText } from './papers.tsx'
import { t } from './texts.ts'
import { Amount, noTotals, TotalsEntry } from '../../forms/count/totals.tsx'
import { Footer } from '../../ballot/footer.tsx'

type CountingProps = {
  state: State
  poll: Poll
  told: PaperCountData
  isAtDesk?: boolean
  onWriting?: (isWriting: boolean) => void
}

/** Enters the votes that were cast in the hall, and shows them to whoever confirms them. */
export function Counting(props: CountingProps): JSX.Element {
  const { state, told, isAtDesk = false } = props
  const isBesideDevices = told.form === 'totals' && props.poll.hallTotals === true
  // These totals are written down as in any show of hands.
  const poll: Poll = isBesideDevices ? { ...props.poll, manner: 'hands' } : props.poll
  const { count, entered, confirmedBy, size } = told
  const { perPaper } = poll.census?.shares ?? {}
  const give = useGive(state)
  const hasTellers = state.offices.some(({ role }) => role === 'teller')
  // A chair has the form at once if nobody else would count, or nobody votes online and there is nothing else to watch.
  const [isWanted, want] = useState<boolean | null>(null)
  const isWriting =
    confirmedBy === undefined &&
    (isWanted ?? (!count && (!isAtDesk || !hasTellers || props.poll.manner !== undefined)))
  const isOwn = entered ? isOwnEntry(state, entered) : false
  return (
    <section
      class={isAtDesk ? 'step card hall-count at-desk' : 'step hall-count'}
      aria-label={t('count.title')}
    >
      <p class="spread">
        <b>{t('count.title')}</b> <span class="hint">{t('count.size', { n: size })}</span>
      </p>
      {!isAtDesk && <p dir="auto">{poll.question}</p>}
      {isBesideDevices && !entered && <WhoseHands told={told} />}
      {poll.hallTotals && told.form === 'votes' && !entered && <p class="hint">{t('count.byName')}</p>}
      {isSecretBallot(poll) && !count && (
        <a class="link" target="_blank" href={`${pagePath}/ballot-papers/${poll.id}?count=${size}`}>
          {t('count.print')}
        </a>
      )}
      {isWriting ? (
        <Writing {...props} poll={poll} onDone={() => want(false)} />
      ) : (
        <>
          {count && <Entered poll={poll} count={count} named={namedRows(poll, told)} />}
          <p role="status">
            {confirmedBy !== undefined
              ? t('count.confirmed', { name: confirmedBy })
              : !entered
                ? t(told.outdated ? 'count.outdated' : 'count.awaited')
                : t(
                    mayConfirm(state, entered) ? 'count.check' : isChair(state) ? 'count.byTwo' : 'count.own',
                    { name: entered.name },
                  )}{' '}
            {confirmedBy === undefined && (
              <Link onPress={() => want(true)}>{t(count ? 'count.correct' : 'count.enter')}</Link>
            )}
          </p>
          {entered && confirmedBy === undefined && !isOwn && !isChair(state) && (
            <Footer class="step-foot">
              <MainButton
                label={t('count.confirm')}
                onPress={give({ type: 'confirmcount', poll: poll.id, version: entered.version })}
              />
            </Footer>
          )}
        </>
      )}
      {perPaper && <p>{t('count.perPaper', { shares: t.number(perPaper) })}</p>}
      {!isWriting && told.form !== 'votes' && told.voters.length > 0 && <Voters told={told} />}
    </section>
  )
}

const Voters = ({ told }: { told: PaperCountData }): JSX.Element => (
  <details>
    <summary>{t('count.who')}</summary>
    <p dir="auto">{t.list(told.voters.map(voterText))}</p>
  </details>
)

/** One hand can stand for several votes, and a phone's owner may raise theirs too. */
function WhoseHands({ told: { voters, notCounted } }: { told: PaperCountData }): JSX.Element {
  const proxies = voters.filter(({ by }) => by !== undefined).map(voterText)
  return (
    <p class="hint" dir="auto">
      {t('count.hands')} {notCounted && t('count.notCounted', { names: t.list(notCounted) })}{' '}
      {proxies.length > 0 && t('count.proxies', { names: proxies.join('; ') })}
    </p>
  )
}

function Writing({
  state,
  poll,
  told,
  onWriting,
  onDone,
}: CountingProps & { onDone: () => void }): JSX.Element {
  const { form, voters, count, size } = told
  useLayoutEffect(() => {
    onWriting?.(true)
    return () => onWriting?.(false)
  }, [])
  // A phone that sleeps while papers are counted may load the page anew.
  const [kept, keep] = useKept<{ poll: number; entry: Count } | null>('paperCount', null)
  const empty = form === 'totals' ? { totals: noTotals(poll) } : { [form]: [] }
  const begun = kept?.poll === poll.id ? kept.entry : count
  // An open vote can change from totals to names, and a program may have entered names.
  const typed: Count = begun?.[form] ? begun : empty
  // Somebody may have got their vote back since it was typed.
  const votes = typed.votes?.filter(({ member }) => voters.some((one) => one.member === member))
  const entry: Count = { ...typed, ...(votes && { votes }) }
  const close = (): void => {
    keep(null)
    onDone()
  }
  const { send, isBusy } = useSend(state, close)
  const onChange = (next: Count): void => keep({ poll: poll.id, entry: { ...entry, ...next } })
  const common = { poll, entry, onChange }
  const invalid = (form !== 'votes' || isRanked(poll.election?.method)) && poll.manner !== 'hands' && (
    <Amount
      label={t('totals.invalid')}
      value={entry.invalid ?? 0}
      onChange={(papers) => onChange({ invalid: papers })}
    />
  )
  return (
    <>
      {form !== 'votes' && voters.length > 0 && <Voters told={told} />}
      {form === 'votes' && <NamesEntry {...common} voters={voters} />}
      {form === 'totals' && <TotalsEntry {...common}>{invalid}</TotalsEntry>}
      {form === 'rankings' && <RankingsEntry {...common} />}
      {form !== 'totals' && invalid && <div class="hall-totals">{invalid}</div>}
      {told.entered &&
        (told.entered.name === state.you?.name && !told.isShared ? (
          <BoxAhead lead="box.countReversed" when="otherOutcome" />
        ) : (
          <BoxAhead lead="box.countChanged" when="close" />
        ))}
      <Footer class={papersIn(entry) > size ? 'step-foot wrong' : 'step-foot'}>
        {count && (
          <button type="button" class="big" onClick={close}>
            {t('count.cancel')}
          </button>
        )}
        <MainButton
          label={t('count.send', { n: Math.max(0, papersIn(entry)), of: size })}
          onPress={isBusy ? null : () => send({ type: 'papercount', poll: poll.id, ...entry })}
        />
      </Footer>
    </>
  )
}

const namedRows = (poll: Poll, { voters, count }: PaperCountData): [string, string][] =>
  voters.map((voter) => {
    const answer = count?.votes?.find(({ member }) => member === voter.member)?.answer
    return [voterText(voter), answer === undefined ? '–' : voteText(poll, answer)]
  })
