// The build runs this before all else in every page. build/browsers.js names the oldest browsers.

/** What came last to those browsers. An older one lacks at least one of these. */
const needed = [Object.hasOwn, Array.prototype.at, Array.prototype.findLast]
const globals = ['structuredClone', 'HTMLDialogElement', 'CSSLayerBlockRule']

// Whoever connects is counted present, so a browser that could not vote must not get that far.
if (!needed.every(Boolean) || !globals.every((name) => name in globalThis)) {
  document.getElementById('unready')?.classList.add('too-old')
  throw new Error('this browser is too old')
}

/** The methods of arrays that return a changed copy, by the change. Pages share code with the server, which uses them. */
const changes: Record<string, (copy: unknown[], ...given: never[]) => unknown> = {
  toSorted: (copy, compare?: (one: unknown, other: unknown) => number) => copy.sort(compare),
  toReversed: (copy) => copy.reverse(),
  toSpliced: (copy, ...given) => copy.splice(...(given as unknown as [number])),
  with: (copy, index: number, value: unknown) => copy.splice(index, 1, value),
}
for (const [name, change] of Object.entries(changes))
  if (!(name in Array.prototype))
    // oxlint-disable-next-line no-extend-native
    Object.defineProperty(Array.prototype, name, {
      value(this: unknown[], ...given: never[]): unknown[] {
        const copy = [...this]
        change(copy, ...given)
        return copy
      },
    })
