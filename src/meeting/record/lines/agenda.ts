import type { Translations } from '../system-lines.ts'

/** System lines about the agenda and offices. */
export const agendaLines: Translations = {
  'Item #: {}': { de: 'Punkt #: {}', fr: 'Point # : {}', sv: 'Punkt #: {}' },
  'Item # is closed': { de: 'Punkt # ist beendet', fr: 'Le point # est clos', sv: 'Punkt # är avslutad' },
  'Item # was postponed': {
    de: 'Punkt # wurde vertagt',
    fr: 'Le point # est reporté',
    sv: 'Punkt # sköts upp',
  },
  'Item # was withdrawn': {
    de: 'Punkt # wurde zurückgezogen',
    fr: 'Le point # est retiré',
    sv: 'Punkt # drogs tillbaka',
  },
  'The text of item # is confirmed as amended': {
    de: 'Der geänderte Wortlaut von Punkt # ist bestätigt',
    fr: 'Le texte amendé du point # est confirmé',
    sv: 'Den ändrade lydelsen av punkt # är bekräftad',
  },
  '{} nominated {} on item #': {
    de: '{} schlägt zur Wahl vor: {}, Punkt #',
    fr: '{} propose la candidature de {} au point #',
    sv: '{} nominerar {} på punkt #',
  },
  '{} stands for election on item #': {
    de: '{} kandidiert bei Punkt #',
    fr: '{} se présente à l’élection du point #',
    sv: '{} kandiderar på punkt #',
  },
  '{} recorded that {} stands for election on item #': {
    de: '{} hat eingetragen: {} kandidiert bei Punkt #',
    fr: '{} a enregistré : {} se présente à l’élection du point #',
    sv: '{} har infört: {} kandiderar på punkt #',
  },
  '{} does not stand for election on item #': {
    de: '{} kandidiert nicht bei Punkt #',
    fr: '{} ne se présente pas à l’élection du point #',
    sv: '{} kandiderar inte på punkt #',
  },
  '{} recorded that {} does not stand for election on item #': {
    de: '{} hat eingetragen: {} kandidiert nicht bei Punkt #',
    fr: '{} a enregistré : {} ne se présente pas à l’élection du point #',
    sv: '{} har infört: {} kandiderar inte på punkt #',
  },
  'Candidates on item #: {}': {
    de: 'Zur Wahl bei Punkt # stehen: {}',
    fr: 'Candidatures au point # : {}',
    sv: 'Kandidater på punkt #: {}',
  },
  '{} is secretary': {
    de: 'Das Protokoll führt {}',
    fr: 'Secrétaire de séance : {}',
    sv: 'Sekreterare: {}',
  },
  '{} is secretary no more': {
    de: 'Das Protokoll führt nicht mehr {}',
    fr: 'N’est plus secrétaire de séance : {}',
    sv: 'Inte längre sekreterare: {}',
  },
  '{} is teller': { de: 'Die Stimmen zählt {}', fr: 'Scrutation : {}', sv: 'Rösträknare: {}' },
  '{} is teller no more': {
    de: 'Die Stimmen zählt nicht mehr {}',
    fr: 'Ne participe plus à la scrutation : {}',
    sv: 'Inte längre rösträknare: {}',
  },
  '{} is checker': { de: 'Das Protokoll prüft {}', fr: 'Vérifie le procès-verbal : {}', sv: 'Justerare: {}' },
  '{} is checker no more': {
    de: 'Das Protokoll prüft nicht mehr {}',
    fr: 'Ne vérifie plus le procès-verbal : {}',
    sv: 'Inte längre justerare: {}',
  },
}
