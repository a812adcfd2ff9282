/** Some languages have no name for Greenwich time, and write its offset as "GMT+0". */
export const withoutZeroOffset = (time: string): string => time.replace(/\b(GMT|UTC)\+0\b/, '$1')
