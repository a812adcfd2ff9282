import { testRows } from '../../../../../test/support/rows.ts'
import { renumbered } from './numbers.ts'

const numbered = (text: string, numbers?: string) => ({ text: text.replaceAll('|', '\n'), numbers })

testRows(
  'a paragraph keeps its number, and an added one gets a letter',
  (known, text: string, others = []) => renumbered(known, numbered(text).text, others),
  [
    [numbered('A||B|C'), 'A||b|C', '1-3'],
    [numbered('A|B|C|D'), 'A|C|D', '1 3-4'],
    [numbered('A|B|C'), 'A|B|M|N|C', '1-2 2a 2b 3'],
    [numbered('A|B|C'), 'N|A|B|C', '0a 1-3'],
    [numbered('A|M|B', '1 1a 2'), 'A|N|M|B', '1 1b 1a 2'],
    [numbered('A|We pay 5|C'), 'A|N|We pay 6|C', '1 1a 2-3'],
    [numbered('A|B|C'), 'C|A|B', '3 1-2'],
    [numbered('A|B|C'), 'A|B|C|A', '1-3 3a'],
    [numbered('A|B', '1-2'), 'A|N|B', [numbered('A|M|B', '1 1a 2')], '1 1b 2'],
    [numbered('A|C', '1 3'), 'A|B|C', [numbered('A|B|C', '1-3')], '1-3'],
  ],
)
