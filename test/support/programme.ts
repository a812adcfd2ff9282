// A long motion, as a federation's congress has it.

const topics = ['walks', 'maps', 'shelters', 'courses', 'talks', 'camps']

/** Each paragraph has a figure that no other has. */
export const paragraphOf = (n: number, sentences = 1): string =>
  `The federation pays for ${1000 + n} ${topics[n % topics.length]} a year.` +
  Array.from(
    { length: sentences },
    (_, k) =>
      ` Branch ${n}.${k} reports on this to the committee, which tells the next congress what it has cost.`,
  ).join('')

export const programme = (paragraphs: number, sentences = 1): string =>
  Array.from({ length: paragraphs }, (_, n) => paragraphOf(n + 1, sentences)).join('\n')
