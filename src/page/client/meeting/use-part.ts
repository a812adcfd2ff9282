import { useEffect, useState } from 'preact/hooks'
import { loadPart } from '../kit/part.ts'
import * as hooks from '../live/hooks.ts'
import type * as assembly from './parts/assembly.ts'
import type * as desk from './parts/desk.ts'
import type * as device from './parts/device.ts'
import type * as forms from './parts/forms.ts'
import type * as hall from './parts/hall.ts'
import type * as passages from './parts/passages.ts'
import type * as polls from './parts/polls.ts'
import type * as ranked from './parts/ranked.ts'

/** The member's page of an assembly and its forms, its desk, the pages of ushers and tellers, and the polls of a meeting without rules. */
type Parts = {
  assembly: typeof assembly
  desk: typeof desk
  device: typeof device
  forms: typeof forms
  hall: typeof hall
  passages: typeof passages
  polls: typeof polls
  ranked: typeof ranked
}

/** What has been loaded is there from a component's first drawing on. */
const loaded: Partial<Parts> = {}

/** Loads a part once it is needed. */
export function usePart<Name extends keyof Parts>(
  name: Name,
  isNeeded: boolean,
): { part: Parts[Name] | null } {
  const [part, set] = useState<Parts[Name] | null>(loaded[name] ?? null)
  useEffect(() => {
    if (isNeeded) void loadPart<Parts[Name]>(name, hooks).then((found) => set((loaded[name] = found)))
  }, [isNeeded])
  return { part }
}
