/** Builds the bundle now and after each change. It yields, for each build that succeeds, `performance.now()` at its start. */
export function watchBuilds(bundle: string): AsyncGenerator<number>
