import type { MemberId } from './member.ts'

/**
 * A map by the member whose vote it is, that also finds the entries of whoever holds the vote. Scanning for
 * those at each join and vote would cost time in proportion to the square of the members.
 */
export class ByHolder<Value> extends Map<MemberId, Value> {
  readonly #holderOf: (value: Value) => MemberId
  readonly #held = new Map<MemberId, MemberId[]>()

  constructor(holderOf: (value: Value) => MemberId, entries: Iterable<readonly [MemberId, Value]> = []) {
    super()
    this.#holderOf = holderOf
    for (const [member, value] of entries) this.set(member, value)
  }

  /** The members whose entries name this holder, the oldest first. */
  heldBy(holder: MemberId): readonly MemberId[] {
    return this.#held.get(holder) ?? []
  }

  override set(member: MemberId, value: Value): this {
    const [before, holder] = [this.get(member), this.#holderOf(value)]
    if (before !== undefined && this.#holderOf(before) === holder) return super.set(member, value)
    this.delete(member)
    this.#held.set(holder, [...this.heldBy(holder), member])
    return super.set(member, value)
  }

  override delete(member: MemberId): boolean {
    const before = this.get(member)
    if (before === undefined) return false
    const holder = this.#holderOf(before)
    this.#held.set(
      holder,
      this.heldBy(holder).filter((other) => other !== member),
    )
    return super.delete(member)
  }

  override clear(): void {
    this.#held.clear()
    super.clear()
  }
}

/** Mandates by their principals. */
export const mandatesOf = <One extends { principal: MemberId; holder: MemberId }>(
  mandates: readonly One[] = [],
): ByHolder<One> =>
  new ByHolder(
    ({ holder }) => holder,
    mandates.map((mandate) => [mandate.principal, mandate]),
  )
