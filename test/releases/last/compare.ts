export type Failure = { file: string; test: string; message: string }

/** Here `message` is a part of the error, so that another failure of the same test is not excused. */
export type ExpectedFailure = Failure & { reason: string }

type Comparison = { unexpected: Failure[]; expected: ExpectedFailure[]; passing: ExpectedFailure[] }

/** Holds the output of a release's test runner against the list. Throws if the run did not reach its end. */
export function compareRun(output: string, list: readonly ExpectedFailure[]): Comparison {
  const failures = Array.from(
    output.matchAll(/^failed: (.+?), server on [^:]+: (.*)((?:\n {4}.*)*)/gm),
    ([, file, test, message]): Failure => ({ file, test, message: message.replaceAll(/\s+/g, ' ').trim() }),
  )
  const counted = /^\d+ passed, (\d+) failed/m.exec(output)?.[1]
  if (Number(counted) !== failures.length || /^interrupted$/m.test(output))
    throw new Error('the run did not reach its end, or its list of failures cannot be read')
  const isSameTest = (one: Failure, other: Failure): boolean =>
    one.file === other.file && one.test === other.test
  const excuses = (entry: ExpectedFailure, failure: Failure): boolean =>
    isSameTest(entry, failure) && failure.message.includes(entry.message)
  const ran = list.filter(({ file }) => output.includes(`\n${file}, server on `))
  return {
    unexpected: failures.filter((failure) => !list.some((entry) => excuses(entry, failure))),
    expected: ran.filter((entry) => failures.some((failure) => excuses(entry, failure))),
    passing: ran.filter((entry) => !failures.some((failure) => isSameTest(entry, failure))),
  }
}
