import { useEffect, useReducer, useRef, useState } from 'preact/hooks'
import { hasOffice } from '../../../meeting/parts/office/data.ts'
import { loadPart } from '../kit/part.ts'
import type { Countersigner, TellerKeys } from '../ballot-box/teller.ts'
import * as hooks from '../live/hooks.ts'
import type * as part from '../meeting/parts/teller.ts'
import type { Poll } from '../live/protocol.ts'
import type { State } from '../live/state.ts'
import { sealOf, urnAddress } from './secret.ts'

const load = (): Promise<typeof part> => loadPart<typeof part>('teller', hooks)

/**
 * A teller's state in a vote. The key is `named` if the record lists it as theirs, and `unnamed` if not, in which case
 * somebody could have replaced it. `signed` tracks countersigned papers, if the vote has them.
 */
export type TellerStanding = {
  key: 'named' | 'unnamed' | 'none'
  signed: Countersigner | null
  t: typeof part.tellerTexts
}

/**
 * Performs a teller's duties in a sealed vote: creates keys while papers are issued, countersigns papers if required,
 * and opens the closed urn. Returns null if the user is not a teller, or that is not known yet.
 */
export function useTeller(state: State, poll: Poll): TellerStanding | null {
  const { vault, client } = hooks.useTools()
  const [found, know] = useState<{ keys: TellerKeys | null; t: TellerStanding['t'] }>()
  const keys = found?.keys
  const { id, phase, tellers = [], signers } = poll
  const you = state.you?.id ?? -1
  const own = tellers.find(({ member }) => member === you)
  const isTeller = signers
    ? signers.some(({ member }) => member === you)
    : own !== undefined || (poll.seal !== undefined && hasOffice(state.offices, you, 'teller'))
  const isGiven = keys !== null && keys !== undefined && tellers.some(({ key }) => key === keys.key)
  useEffect(() => {
    if (!isTeller) return
    // A countersigning teller has one key for the whole vote, even if it is in another browser.
    const mayMake = phase === 'papers' && !(signers && own)
    void load().then(async ({ tellerKeysOf, makeTellerKeys, tellerTexts }) =>
      know({
        keys:
          tellerKeysOf(vault, id) ??
          (mayMake ? await makeTellerKeys(vault, id, signers !== undefined) : null),
        t: tellerTexts,
      }),
    )
  }, [id, isTeller])
  useEffect(() => {
    if (!keys) return
    const { key, signs } = keys
    if (!isGiven && phase === 'papers')
      client.give({ type: 'sealurn', poll: id, key, ...(signs !== undefined && { signs }) })
    if (isGiven && phase === 'closed') void load().then(({ openUrn }) => openUrn(urnAddress(id), keys))
  }, [keys, isGiven, phase])
  const isNamed = useNamed(state, poll, isGiven ? keys : null)
  const signed = useCountersigner(state, poll, isNamed && keys ? keys : null)
  if (!isTeller || !found) return null
  return { key: keys === null ? 'none' : isNamed ? 'named' : 'unnamed', signed, t: found.t }
}

/** Whether the record, which is the same for everybody, names these keys. */
function useNamed(state: State, poll: Poll, keys: TellerKeys | null): boolean {
  const [isNamed, know] = useState(false)
  const announced = sealOf(state, poll)?.announced ?? []
  useEffect(() => {
    if (keys) void load().then(async (part) => know(await part.isAnnounced({ tellers: [keys], announced })))
  }, [keys, announced.length])
  return isNamed
}

/** Countersigns the papers that the server requests, once the keys are known. */
function useCountersigner(
  { unsigned = [] }: State,
  { id: poll, phase }: Poll,
  keys: TellerKeys | null,
): Countersigner | null {
  const { vault, client } = hooks.useTools()
  const [, redraw] = useReducer((n: number) => n + 1, 0)
  const [signer, use] = useState<Countersigner | null>(null)
  const taken = useRef(new Set<object>())
  useEffect(() => {
    const { signs, signer } = keys ?? {}
    if (signs === undefined || !signer) return
    void load().then(({ Countersigner }) =>
      use(
        new Countersigner({
          ...{ vault, keys: { poll, signs, signer } },
          give: (papers) => void client.give({ type: 'countersign', ...papers }),
          changed: () => redraw(null),
        }),
      ),
    )
  }, [keys])
  useEffect(() => {
    if (!signer || phase !== 'papers') return
    for (const asked of unsigned) {
      if (asked.poll !== poll || taken.current.has(asked)) continue
      taken.current.add(asked)
      signer.take(asked.papers)
    }
  }, [signer, unsigned])
  return signer
}
