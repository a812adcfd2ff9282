import { speak } from '../../../kit/language.ts'
import type { AgendaRefusals, AgendaTexts } from './en.ts'

const { plural } = speak('sv')

export const refusals: AgendaRefusals = {
  'An item needs a title': 'Punkten behöver en rubrik.',
  'An amendment needs its motion': 'Ett ändringsyrkande behöver den motion som det gäller.',
  'Too many items, at most #': 'Det är för många punkter: högst #.',
  'The texts of all items are too long together, at most # characters':
    'Dagordningens texter är för långa tillsammans: högst # tecken.',
  'The notes of all items are too long together, at most # characters':
    'Dagordningens anteckningar är för långa tillsammans: högst # tecken.',
  'There are too many proposals already: please tell the chair yours':
    'Det finns redan många förslag: säg ditt till ordföranden.',
  'Too many have an office, at most #': 'Högst # personer kan ha ett uppdrag.',
  'The agenda can be replaced only before the opening':
    'Dagordningen kan bara ersättas innan mötet har öppnats.',
  'There is no such item': 'Punkten finns inte på dagordningen (längre).',
  'This item has been voted on and cannot be changed':
    'Punkten har gått till omröstning och kan inte ändras.',
  'An amendment is to be put first: put it to the vote, or withdraw it':
    'Det finns ett ändringsyrkande: låt rösta om det först, eller dra tillbaka det.',
  'An amendment was carried: confirm the text as amended first':
    'Ett ändringsyrkande bifölls: skriv först motionens nya lydelse.',
  'Your other proposals wait for the chair': 'Dina andra förslag väntar på ordföranden: ha lite tålamod.',
  'There is no election to come on this item': 'På den här punkten väljs ingen (längre).',
  'Another candidate has this name':
    'En annan kandidat har det namnet: ordföranden kan skriva det så att man kan skilja dem åt.',
  'Too many candidates, at most #': 'Det är för många kandidater: högst #.',
  '# does not stand for election':
    '# kandiderar inte: för in vid punkten att personen ställer upp, eller ta bort namnet.',
}

export const sv: AgendaTexts = {
  agenda: 'Dagordning',
  nowAndNext: 'Nu och sedan',
  now: 'Nu:',
  next: 'Sedan:',
  noneNow: 'Ingen punkt behandlas just nu.',
  movedBy: 'förslag av',
  states: { done: 'avslutad', withdrawn: 'tillbakadragen', postponed: 'uppskjuten', now: 'nu', planned: '' },
  proposed: 'föreslagen',
  voted: 'avgjord',
  kinds: {
    other: 'Punkt',
    report: 'Rapport',
    motion: 'Motion',
    amendment: 'Ändringsyrkande',
    election: 'Val',
  },
  kind: 'Typ',
  proposeIt: 'Föreslå en punkt',
  proposeMore: 'Ordföranden ser den, och tar upp den på dagordningen eller inte.',
  propose: 'Föreslå',
  title: 'Rubrik',
  text: 'Lydelse',
  mover: 'Förslag av',
  add: 'Sätt på dagordningen',
  amend: 'Lägg till ett ändringsyrkande',
  amendmentTo: (title) => `Ändringsyrkande till ”${title}”`,
  paste: 'Eller klistra in kallelsen: du ser punkterna innan de läggs till.',
  understood: (n: number) => plural(n, 'En punkt hittades.', '# punkter hittades.'),
  leftOut: 'Övrig text utelämnas.',
  otherNumber: (n: number) => `${n} i kallelsen`,
  quoted: (text: string) => `”${text}”`,
  several: (starts: string) =>
    `Det är oklart var dagordningen börjar: ${starts}. Klistra bara in dagordningen, numrerad från 1 till slutet.`,
  noAgenda:
    'Ingen dagordning hittades i texten. Skriv en rad ”Dagordning” ovanför punkterna och numrera dem, en per rad.',
  tooMuch: 'Det är för mycket på en gång. Klistra in det i delar.',
  instead: 'I stället för den nuvarande dagordningen',
  replace: 'Ersätt dagordningen',
  replaceAsk: 'Ersätta dagordningen?',
  keep: 'Behåll den',
  removes: 'Dessa punkter tas bort, med sina texter, frågor, kandidater och anteckningar:',
  addItem: 'Lägg till en punkt',
  empty: 'Det finns inga punkter än.',
  begin: 'Ta upp',
  beginIt: (title) => `Ta upp ”${title}”`,
  close: 'Avsluta punkten',
  putIt: 'Låt rösta',
  putItOf: (title) => `Låt rösta om ”${title}”`,
  question: 'Fråga',
  amendmentOrder: 'Ändringsförslagen prövas före huvudförslaget, det mest långtgående först.',
  draftMinutes: 'Utkast till protokoll',
  notes: 'Anteckningar för protokollet',
  saving: 'Sparar …',
  saved: 'Sparat',
  more: 'Lydelse, fråga och anteckningar',
  confirmText: 'Ett ändringsyrkande bifölls. Skriv den ändrade lydelsen här, och bekräfta den:',
  confirm: 'Bekräfta lydelsen',
  change: 'Spara lydelsen',
  takeUp: 'Godta',
  postpone: 'Skjut upp',
  withdraw: 'Dra tillbaka',
  up: (title) => `Flytta upp ”${title}”`,
  down: (title) => `Flytta ner ”${title}”`,
  upload: (n) =>
    plural(
      n,
      'En fråga är förberedd i den här webbläsaren.',
      '# frågor är förberedda i den här webbläsaren.',
    ),
  uploadMore: 'På dagordningen ser alla ordförande dem.',
  uploadIt: 'Sätt dem på dagordningen',
  offices: 'Uppdrag',
  roles: { secretary: 'Sekreterare', teller: 'Rösträknare', checker: 'Justerare', chair: 'Mötesordförande' },
  role: 'Uppdrag',
  person: 'Medlem',
  appoint: 'Utse',
  dismiss: (name, role) => `${name} har inte längre uppdraget: ${role}`,
}
