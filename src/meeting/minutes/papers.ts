import { printable } from '../../edge/text/printable.ts'
import type { MinutesCheck, MinutesFacts } from './facts.ts'

/** Names each paper with its hash, and checks that those which voters were told of are listed as added. */
export function checkPapers({ papers = [], long }: MinutesFacts): MinutesCheck[] {
  const found = (ok: boolean, name: string, text: string): MinutesCheck => ({
    check: 'facts',
    ok,
    text: `The paper ${printable(name)} ${text}`,
  })
  const told = long?.incidents.filter((one) => one.type === 'paperAdded') ?? []
  return [
    ...papers.map(({ name, sha256 }) =>
      /^[0-9a-f]{64}$/.test(sha256)
        ? found(true, name, `has the SHA-256 ${sha256}`)
        : found(false, name, 'has no hash'),
    ),
    ...told
      .filter(
        ({ file, sha256 }) => !papers.some((one) => one.added && one.name === file && one.sha256 === sha256),
      )
      .map(({ file }) => found(false, file, 'was added during the vote, and is not listed so')),
  ]
}
