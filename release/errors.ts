import { invalidFields, missingFields, refusalCodes } from '../src/meeting/model/refusal-codes.ts'

const fieldsOf = (begin: string, fields: Readonly<Record<string, string>>): string[] =>
  Object.entries(fields).map(([field, when]) => `- \`${begin} ${field}\`: ${when}`)

/** docs/reference/errors.md */
export function errorsDocument(): string {
  const errors = Object.entries(refusalCodes).map(
    ([code, { english, when, isPassing }]) =>
      `- \`${english.replaceAll(':n}', '}')}\` (\`${code}\`${isPassing ? ', again' : ''}): ${when}`,
  )
  return `# Errors of the meeting protocol

\`npm run docs\` makes this page from \`src/meeting/model/refusal-codes.ts\`.

Every client gets an error's text as \`msg\`. A client of \`plenum.v1\` also gets its \`code\`, which is in brackets here, and
\`values\` with what stands in braces. A command that is refused with "again" was valid, and may be sent again.

## Errors

${errors.join('\n')}

## Fields

These errors have the code \`missing\` or \`invalid\`, and their last word as the value \`field\`.

${[...fieldsOf('Invalid or no', missingFields), ...fieldsOf('Invalid', invalidFields)].join('\n')}
`
}
