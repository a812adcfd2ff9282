import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { digestText } from '../../../../meeting/parts/ballot/texts.ts'
import { read } from '../../kit/request.ts'
import { linesAfter } from '../../kit/talk/log.ts'
import { checkAddress, minutesAddress, pagePath, recordAddress } from '../../live/addresses.ts'
import { loadPart } from '../../kit/part.ts'
import type * as part from '../parts/digest.ts'
import type { Computed, SealedLine } from './digest.ts'
import type { Seal } from '../../live/assembly/protocol.ts'
import * as hooks from '../../live/hooks.ts'
import { useKept } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { Alarm, Link, Title } from '../../ballot/step.tsx'
import { decisionsShown } from '../../proceedings/decisions.ts'
import { DecisionList } from '../../proceedings/outcome.tsx'
import { t } from '../../proceedings/texts.ts'
import { Footer } from '../../ballot/footer.tsx'
import { usePart } from '../use-part.ts'
import { s } from './sheet-texts.ts'

/** The last screen: what was decided, the check code, and the way to the minutes. */
export function Closing({ state }: { state: State }): JSX.Element {
  const { seal, meeting } = state
  // A finished meeting lets nobody in, so after a reload the page has only what the browser has kept.
  const [kept, keep] = useKept('checkCode', '')
  const given = seal && meeting?.state !== 'open' ? digestText(seal.hash) : ''
  useEffect(() => {
    if (given !== '') keep(given)
  }, [given])
  const { part: device } = usePart('device', true)
  const code = given || (state.wasIn ? '' : kept)
  return (
    <section class="step">
      <Title>{s('end.title')}</Title>
      {decisionsShown(state).length > 0 && <h3>{t('end.decisions')}</h3>}
      <DecisionList state={state} />
      {code !== '' && <CheckCode state={state} code={code} seal={given === '' ? null : seal} />}
      {device && <device.OwnDevice />}
      <Footer class="step-foot">
        <p class="step-links">
          <a class="link" href={code === '' ? checkAddress : `${checkAddress}#code=${code}`}>
            {s('end.check')}
          </a>
          <a class="link" href={recordAddress}>
            {s('transcript')}
          </a>
        </p>
        <a class="big" href={minutesAddress}>
          {s('end.minutes')}
        </a>
      </Footer>
    </section>
  )
}

/** `seal` is null if the page has only kept the code. */
type CodeProps = { state: State; code: string; seal: Seal | null }

/** The check code is folded, but a mismatch is not. */
export function CheckCode({ state, code, seal }: CodeProps): JSX.Element {
  const [found, checkAgain] = useOwnCheck(state, seal)
  const [copied, setCopied] = useState<'end.copied' | 'end.notCopied' | null>(null)
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code)
      setCopied('end.copied')
    } catch {
      setCopied('end.notCopied')
    }
  }
  return (
    <>
      {found === 'other' && <Alarm text={s('computed.other')} />}
      <details onToggle={() => found === 'unknown' && checkAgain()}>
        <summary>{s('end.code')}</summary>
        <p class="step-text check-code">
          <code>{code}</code>
          <button type="button" class="slim" onClick={() => void copy()}>
            {s('end.copy')}
          </button>
        </p>
        <p class="hint" role="status">
          {s(copied ?? 'end.codeMore')}
        </p>
        {seal && found !== 'other' && (
          <p class="hint">
            {s(`computed.${found}`)}{' '}
            {found === 'unknown' && <Link onPress={checkAgain}>{s('computed.again')}</Link>}
          </p>
        )}
      </details>
    </>
  )
}

async function check(state: State, seal: Seal): Promise<Computed> {
  const { meeting, log } = state
  const answer = await read(hooks.withKey(`${pagePath}/minutes.lines.json`))
  if (!answer.ok || !meeting) return { type: 'unknown' }
  const { computeDigest } = await loadPart<typeof part>('digest', hooks)
  return await computeDigest(meeting.id, seal, (await answer.json()) as SealedLine[], {
    ...state,
    lines: linesAfter(log, 0),
  })
}

/** Says whether this page has computed the check code itself, or has only the server's word. */
function useOwnCheck(state: State, seal: Seal | null): [found: Computed['type'] | 'busy', again: () => void] {
  // In a crowd thousands of pages would fetch the transcript at once, so there it waits until the code is unfolded.
  const [attempt, setAttempt] = useState(state.here === 0 ? 1 : 0)
  const [known, setKnown] = useState<{ of: string; found: Computed } | null>(null)
  const of = seal ? `${seal.hash} ${attempt} ${state.log.last >= seal.line}` : ''
  useEffect(() => {
    let isCurrent = true
    if (seal && attempt > 0)
      void check(state, seal)
        .catch((): Computed => ({ type: 'unknown' }))
        .then((found) => isCurrent && setKnown({ of, found }))
    return () => (isCurrent = false)
  }, [of])
  const found = attempt === 0 ? 'unknown' : known?.of === of ? known.found.type : 'busy'
  return [found, () => setAttempt(attempt + 1)]
}
