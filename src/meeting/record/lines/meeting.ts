import type { Translations } from '../system-lines.ts'

/** System lines common to all meetings. */
export const meetingLines: Translations = {
  'This meeting is now open': {
    de: 'Die Versammlung ist eröffnet',
    fr: 'La réunion est ouverte',
    sv: 'Mötet är öppnat',
  },
  'Anything sent from now on will be part of the permanent record': {
    de: 'Alles, was ab jetzt gesagt wird, kommt in das Protokoll',
    fr: 'Tout ce qui est dit à partir de maintenant figure au procès-verbal',
    sv: 'Allt som sägs från och med nu protokollförs',
  },
  'This meeting is being re-opened by {}': {
    de: 'Die Versammlung wird wieder eröffnet von {}',
    fr: 'La réunion est rouverte par {}',
    sv: 'Mötet öppnas på nytt av {}',
  },
  'This meeting is now finished': {
    de: 'Die Versammlung ist beendet',
    fr: 'La réunion est terminée',
    sv: 'Mötet är avslutat',
  },
  'The proxy of {} was cancelled: {}': {
    de: 'Die Vertretung von {} wurde widerrufen: {}',
    fr: 'La procuration de {} a été révoquée : {}',
    sv: 'Fullmakten från {} har återkallats: {}',
  },
  'Member {} joined the meeting (through proxy {})': {
    de: '{} ist eingetreten (vertreten durch {})',
    fr: '{} a rejoint la réunion (par procuration : {})',
    sv: '{} kom till mötet (genom ombudet {})',
  },
  'Member {} joined the meeting': {
    de: '{} ist eingetreten',
    fr: '{} a rejoint la réunion',
    sv: '{} kom till mötet',
  },
  'Member {} re-joined the meeting (through proxy {})': {
    de: '{} ist wieder eingetreten (vertreten durch {})',
    fr: '{} a de nouveau rejoint la réunion (par procuration : {})',
    sv: '{} kom tillbaka till mötet (genom ombudet {})',
  },
  'Member {} re-joined the meeting': {
    de: '{} ist wieder eingetreten',
    fr: '{} a de nouveau rejoint la réunion',
    sv: '{} kom tillbaka till mötet',
  },
  'Member {} left the meeting': {
    de: '{} ist gegangen',
    fr: '{} a quitté la réunion',
    sv: '{} lämnade mötet',
  },
  'User {} has been disconnected by the operator': {
    de: '{} wurde von der technischen Leitung entfernt',
    fr: 'L’équipe technique a exclu {}',
    sv: '{} avlägsnades av den tekniska ledningen',
  },
  'User {} has been disconnected by {}': {
    de: '{} wurde entfernt von {}',
    fr: 'Exclusion de {} par {}',
    sv: '{} avlägsnades av {}',
  },
  'A new poll has been posted for {}': {
    de: 'Neue Abstimmung: {}',
    fr: 'Nouveau vote : {}',
    sv: 'Ny omröstning: {}',
  },
  'All attendees have voted, poll has completed.': {
    de: 'Alle Anwesenden haben abgestimmt, die Abstimmung ist beendet.',
    fr: 'Toutes les personnes présentes ont voté, le vote est terminé.',
    sv: 'Alla närvarande har röstat, omröstningen är avslutad.',
  },
  'Poll has completed': {
    de: 'Die Abstimmung ist beendet',
    fr: 'Le vote est terminé',
    sv: 'Omröstningen är avslutad',
  },
  'The current poll has been aborted': {
    de: 'Die Abstimmung wurde abgebrochen',
    fr: 'Le vote a été annulé',
    sv: 'Omröstningen har avbrutits',
  },
  'Answer "{}": {} votes': {
    de: 'Antwort „{}“: {} Stimmen',
    fr: 'Réponse « {} » : {} voix',
    sv: 'Svar ”{}”: {} röster',
  },
  'Answer "{}": {} vote': {
    de: 'Antwort „{}“: {} Stimme',
    fr: 'Réponse « {} » : {} voix',
    sv: 'Svar ”{}”: {} röst',
  },
  '{} changed their vote to {}': {
    de: '{} hat die Stimme geändert: {}',
    fr: '{} a modifié son vote : {}',
    sv: '{} ändrade sin röst: {}',
  },
  '{} voted {}': { de: '{} hat abgestimmt: {}', fr: '{} a voté : {}', sv: '{} röstade: {}' },
}
