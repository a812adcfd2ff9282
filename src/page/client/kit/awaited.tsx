import type { JSX } from 'preact'

/** Stands in for something that is loading. What follows it is not drawn meanwhile, because it is about to move. */
export const Awaited = (): JSX.Element => <div class="awaited" aria-busy="true" hidden />
