/**
 * The methods for ranked papers, by their names in terms and on the command line, and what each counts by. Only a
 * count by pairs heeds `unranked`. Pages import this without the counts themselves.
 */
export const countedBy = { scottish: 'stages', schulze: 'pairs', meek: 'stages', borda: 'points' } as const

export type RankedMethodName = keyof typeof countedBy
