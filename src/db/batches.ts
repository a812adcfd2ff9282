const rowsAtOnce = 10_000

/** Cuts rows into batches, so that no statement that stores them comes near its time limit. */
export function* inBatches<Row>(rows: readonly Row[], size = rowsAtOnce): Generator<Row[]> {
  for (let from = 0; from < rows.length; from += size) yield rows.slice(from, from + size)
}
