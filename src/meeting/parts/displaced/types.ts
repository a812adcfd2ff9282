import type { MemberId } from '../../model/member.ts'

/** A proxy that has ended because its principal was checked in. */
export type DisplacedProxy = Readonly<{ principal: MemberId; holder: MemberId; toChair?: true }>

export type DisplacedTypes = {
  command: never
  fact: DisplacedProxy
  /** By principal. */
  state: Map<MemberId, DisplacedProxy>
  stored: DisplacedProxy[]
  write: never
}
