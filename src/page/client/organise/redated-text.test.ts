import { testRows } from '../../../../test/support/rows.ts'
import { redatedText } from './redated-text.ts'

testRows(
  'a text that names the former day of a meeting gets the new one',
  (language, text, when = '2027-04-03T18:00') => redatedText(text, '2027-03-28T19:00', when, language),
  [
    ['en', 'We meet on 28 March 2027 at 7 pm.', 'We meet on 3 April 2027 at 7 pm.'],
    [
      'en',
      'Sunday, 28th March; March 28, 2027; 28/03/2027',
      'Saturday, 3rd April; April 3, 2027; 03/04/2027',
    ],
    [
      'en',
      'the minutes of 28 March 2026, and 128 March hares',
      'the minutes of 28 March 2026, and 128 March hares',
    ],
    ['en', 'on 28 March', '', 'on 28 March'],
    ['de', 'am Sonntag, den 28. März 2027 (28.03.2027)', 'am Samstag, den 3. April 2027 (03.04.2027)'],
    ['fr', 'le dimanche 28 mars 2027', 'le samedi 3 avril 2027'],
    ['sv', 'söndag 28 mars, 2027-03-28', 'lördag 3 april, 2027-04-03'],
    [
      'es',
      'el 28 de marzo de 2027, no el 28 de marzo de 2026',
      'el 3 de abril de 2027, no el 28 de marzo de 2026',
    ],
  ],
)
