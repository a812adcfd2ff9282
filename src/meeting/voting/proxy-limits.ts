// How many proxies the rules allow a holder, and until when. Pages import this file.

import type { Rules } from '../assembly/rules.ts'

/** Whether somebody with so many votes of others may take no more. */
export const holdsAll = ({ allowed, perHolder }: Rules['mandates'], held: number): boolean =>
  !allowed || (perHolder !== null && held >= perHolder)

export const isTooLateForProxy = ({ until }: Rules['mandates'], state: string): boolean =>
  state === 'finished' || (state === 'open' && until === 'opening')
