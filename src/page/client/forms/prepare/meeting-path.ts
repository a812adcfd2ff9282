import { pagePath } from '../../live/addresses.ts'
import { useTools } from '../../live/hooks.ts'

/** The address of the meeting's page, which ends in a key or a pass. */
export const useMeetingPath = (): string => useTools().path ?? pagePath
