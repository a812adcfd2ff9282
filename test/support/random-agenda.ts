import type { Random } from './random.ts'

/** An agenda with slips in its numbers. Each line has a word of its own, such as `w3w`. */
export function randomAgenda(random: Random): string {
  const marks = ['@. ', '@ ', '@\t', '@) ', 'TOP @ ', '§ @ ', '## @. ', '## ', '- ', '']
  const slips = [
    ...marks,
    '@.1 ',
    '@.1.1 ',
    '@a. ',
    'a) ',
    'b) ',
    'I. ',
    '1. ',
    '### ',
    '> ',
    'Item\t',
    '@.\n',
    '<!-- ',
    '--> ',
    'Page 2\n',
  ]
  const words = [
    'Report',
    'Election of the',
    'Motion:',
    'Motion: That we',
    'Fees – Motion 2: That we',
    'Reason:',
    'It is so. Reason:',
    'Fees',
    'and so on',
    'Kind regards',
    'Annex',
    'Long '.repeat(45),
  ]
  const usual = random.pick(marks)
  let number = 0
  const lines = Array.from({ length: 2 + random.below(12) }, (_, at) => {
    const isSlip = random.chance(0.4)
    number += isSlip ? random.pick([0, 0, 0, 1]) : 1
    const mark = isSlip ? random.pick(['', '', '   ', '\t\t']) + random.pick(slips) : usual
    return `${mark.replace('@', `${number}`)}${random.pick(words)} w${at}w${random.pick(['', '', '.', ':', '\n'])}`
  })
  const text = random.pick(['', 'Agenda\n', 'Dear w99w,\n\n# Agenda\n']) + lines.join('\n')
  return text.replaceAll('\n', random.pick(['\n', '\r\n', '\r']))
}
