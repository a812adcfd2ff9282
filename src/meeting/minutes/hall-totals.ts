import type { MinutesPoll } from './facts.ts'

/** Whether the hall gave totals in an open vote that was also cast online. */
export const hasHandsBesideVotes = ({ hall, decision }: MinutesPoll): boolean =>
  hall?.totals !== undefined && decision !== undefined && !decision.manner && decision.mode !== 'secret'
