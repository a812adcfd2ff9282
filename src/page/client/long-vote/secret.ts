import { useEffect, useState } from 'preact/hooks'
import { lastChange, type SentAnswers, type VoteData } from '../../../meeting/long/data.ts'
import { steadyNow } from '../kit/clock.ts'
import { loadPart } from '../kit/part.ts'
import { pause } from '../kit/request.ts'
import type { Change } from './client.ts'
import * as hooks from './hooks.ts'
import type * as part from './parts/secret.ts'

/** The page gets its turn to draw after this much work. */
const sliceMs = 80

type Encrypting = {
  /** How much of the ballot is encrypted, from 0 to 1; null unless that is under way. */
  progress: number | null
  /** Whether the cryptography has failed to load so far. */
  isUnloaded: boolean
  /** Makes one ballot of all answers, and returns how to send it; null if this browser cannot. */
  encrypt: (answers: SentAnswers['answers']) => Promise<(Change & { tracker: string }) | null>
}

/** Encrypts the ballot of a secret vote. For any other vote it loads nothing. */
export function useEncrypting({ secret, questions }: VoteData): Encrypting {
  const [progress, setProgress] = useState<number | null>(null)
  const [isUnloaded, setUnloaded] = useState(false)
  const load = (): Promise<typeof part> =>
    loadPart<typeof part>('secret', hooks, () => setUnloaded(true)).finally(() => setUnloaded(false))
  // It is loaded while the member reads, and the network is there.
  useEffect(() => void (secret?.credential && load()), [secret?.credential])

  async function encrypt(answers: SentAnswers['answers']): ReturnType<Encrypting['encrypt']> {
    if (!secret?.election || !secret.credential) return null
    const { election, credential, cast } = secret
    let drawnAt = -Infinity
    const draw = async (done: number, of: number): Promise<void> => {
      // A hidden page's timers are slow, and it has nothing to draw.
      if (steadyNow() - drawnAt < sliceMs || document.visibilityState === 'hidden') return
      setProgress(done / of)
      await pause(0)
      drawnAt = steadyNow()
    }
    setProgress(0)
    try {
      const { makeBallot, plaintextOf } = await load()
      await draw(0, 1)
      const choices = plaintextOf(questions, answers)
      const { ballot, tracker } = await makeBallot({ election, credential, choices }, draw)
      const fateIn: Change['fateIn'] = (now) => {
        const code = now.secret?.cast?.code
        return code === tracker
          ? 'stored'
          : code === undefined || code === cast?.code
            ? 'missing'
            : 'overtaken'
      }
      const body = { ballot, replaces: cast?.code ?? null, changedAt: lastChange(questions) }
      return { route: 'vote.ballot', body, fateIn, tracker }
    } catch {
      return null
    } finally {
      setProgress(null)
    }
  }
  return { progress, isUnloaded, encrypt }
}
