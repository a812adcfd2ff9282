// The majorities among which a person chooses before a motion is counted. Pages import this file.

const forPersons: readonly string[] = ['persons', 'toBeElected']

/** Stored rules have lost their order. A club's own names follow these. */
const usualOrder: readonly string[] = ['ordinary', 'statutes', 'purpose', 'dissolution']

export function majoritiesForMotions(majorities: object): string[] {
  const names = Object.keys(majorities).filter((name) => !forPersons.includes(name))
  return [...new Set([...usualOrder.filter((name) => names.includes(name)), ...names])]
}

type Question = Readonly<{ kind?: string; purpose?: string; bloc?: unknown }>

/** Whether a question resolves words, as a motion or as a choice among wordings. An amendment only changes them. */
export const resolvesWords = ({ kind, purpose, bloc }: Question): boolean =>
  kind === 'motion' ? !bloc && purpose !== 'amendment' : kind === 'choice' && purpose === 'choice'
