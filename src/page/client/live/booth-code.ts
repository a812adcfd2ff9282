/** The signs of a booth's code: 80 bits. */
export const codeLength = 16

/** The booth's key, which has the form of a member's. */
export const keyOf = (code: string): string => code.padEnd(54, '-')
