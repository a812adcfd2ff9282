import { type ActClass, actKinds } from '../src/meeting/minutes/acts/kinds.ts'

const headings: Record<ActClass, string> = {
  irregular: 'Always a box',
  byMargin: 'A box, if it could matter',
  ordinary: 'A plain sentence, if it could matter',
  always: 'Always a plain sentence',
  nothing: 'Only in the full version',
}

function section([name, heading]: [string, string]): string {
  const entries = Object.entries<string>(actKinds[name as ActClass]).map(
    ([kind, text]) => `- ${text} (\`${kind}\`)\n`,
  )
  return `## ${heading}\n\n${entries.join('')}`
}

/** Generates docs/reference/acts.md from the table of the kinds of act. */
export const actsDocument = (): string => `# What the minutes say of each act

This page is generated from the table in the code by \`npm run docs\`. [The notes at a decision](../member/notes.md) explains when an act
could matter. The word in brackets is the act's \`kind\` in the minutes' file.

${Object.entries(headings).map(section).join('\n')}`
