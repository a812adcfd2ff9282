// Each code that Plenum redeems counts against its rate limit at the provider, and anybody can bring one.
import { BlockList, isIPv4 } from 'node:net'
import pLimit, { type LimitFunction } from 'p-limit'
import { clientNetwork } from '../../edge/http/remote.ts'

const minuteMs = 60_000
const hourMs = 60 * minuteMs

export const allowanceLimits = {
  /** The wasted codes that a network may bring. It earns one back each minute, and with each person let in. */
  perNetwork: 30,
  /** Above this many wasted codes in an hour, a network may waste only one a minute. */
  perHour: 300,
  /** From this many in an hour on, they may be what has used up the provider's limit. */
  flood: 10,
  atOnce: 8,
} as const

const maxNetworks = 10_000
const maxOutcomes = 2000

const privateRanges = new BlockList()
privateRanges.addSubnet('10.0.0.0', 8)
privateRanges.addSubnet('172.16.0.0', 12)
privateRanges.addSubnet('192.168.0.0', 16)
privateRanges.addSubnet('fc00::', 7, 'ipv6')

/** Without -behindproxy all members come from such an address, so turning it away would protect nobody. */
const mayBeProxy = (address: string): boolean =>
  clientNetwork(address) === null || privateRanges.check(address, isIPv4(address) ? 'ipv4' : 'ipv6')

/** `clearAt` is when it will have earned all its wasted codes back. */
type Network = { clearAt: number; inTurn: LimitFunction }

/** Limits the codes that let nobody in. It never turns away a network that has brought none. */
export class CodeAllowance {
  readonly #clock: () => number
  readonly #networks = new Map<string, Network>()
  readonly #outcomes: { at: number; isWasted: boolean }[] = []

  constructor(clock: () => number) {
    this.#clock = clock
  }

  /** Returns null if the network has no allowance. A crowd takes turns, so that it cannot outrun the count. */
  async run<T>(address: string, redeem: () => Promise<T>): Promise<T | null> {
    const network = this.#networkOf(address)
    return await network.inTurn(() => {
      const allowed = this.#lastHour().wasted > allowanceLimits.perHour ? 1 : allowanceLimits.perNetwork
      const owed = Math.ceil((network.clearAt - this.#clock()) / minuteMs)
      return owed < allowed || mayBeProxy(address) ? redeem() : null
    })
  }

  note(address: string, outcome: 'wasted' | 'admitted'): void {
    const at = this.#clock()
    const isWasted = outcome === 'wasted'
    const network = this.#networkOf(address)
    network.clearAt = Math.max(network.clearAt, at) + (isWasted ? minuteMs : -minuteMs)
    if (this.#outcomes.push({ at, isWasted }) > maxOutcomes) this.#outcomes.shift()
  }

  /** Whether strangers have used more of the provider's limit than members have. */
  get isFlooded(): boolean {
    const { wasted, admitted } = this.#lastHour()
    return wasted >= allowanceLimits.flood && wasted > admitted
  }

  #lastHour(): { wasted: number; admitted: number } {
    const since = this.#clock() - hourMs
    const recent = this.#outcomes.filter(({ at }) => at > since)
    const wasted = recent.filter(({ isWasted }) => isWasted).length
    return { wasted, admitted: recent.length - wasted }
  }

  #networkOf(address: string): Network {
    const name = clientNetwork(address) ?? address
    const network = this.#networks.get(name) ?? { clearAt: 0, inTurn: pLimit(allowanceLimits.atOnce) }
    this.#networks.delete(name)
    this.#networks.set(name, network)
    const [oldest = ''] = this.#networks.keys()
    if (this.#networks.size > maxNetworks) this.#networks.delete(oldest)
    return network
  }
}
