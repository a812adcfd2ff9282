import { speak } from '../../../kit/language.ts'
import type { AgendaRefusals, AgendaTexts } from './en.ts'

const { plural } = speak('fr')

export const refusals: AgendaRefusals = {
  'An item needs a title': 'Il faut un titre à ce point.',
  'An amendment needs its motion': 'Un amendement porte sur une motion : choisissez-la.',
  'Too many items, at most #': 'Il y a trop de points : # au plus.',
  'The texts of all items are too long together, at most # characters':
    'Les textes de l’ordre du jour sont trop longs : # caractères au plus en tout.',
  'The notes of all items are too long together, at most # characters':
    'Les notes de l’ordre du jour sont trop longues : # caractères au plus en tout.',
  'There are too many proposals already: please tell the chair yours':
    'Il y a déjà beaucoup de propositions : dites la vôtre à la présidence.',
  'Too many have an office, at most #': 'Au plus # personnes peuvent avoir une fonction.',
  'The agenda can be replaced only before the opening':
    'L’ordre du jour ne peut être remplacé qu’avant l’ouverture.',
  'There is no such item': 'Ce point n’est pas (ou plus) à l’ordre du jour.',
  'This item has been voted on and cannot be changed': 'Ce point a été voté : il ne peut plus être modifié.',
  'An amendment is to be put first: put it to the vote, or withdraw it':
    'Il y a un amendement : mettez-le d’abord aux voix, ou retirez-le.',
  'An amendment was carried: confirm the text as amended first':
    'Un amendement est adopté : écrivez d’abord le nouveau texte de la motion.',
  'Your other proposals wait for the chair':
    'Vos autres propositions attendent la présidence : un peu de patience.',
  'There is no election to come on this item': 'À ce point, il n’y a pas (ou plus) d’élection à venir.',
  'Another candidate has this name':
    'Une autre candidature porte ce nom : la présidence peut l’écrire de façon à les distinguer.',
  'Too many candidates, at most #': 'Il y a trop de candidatures : # au plus.',
  '# does not stand for election':
    '# ne se présente pas : enregistrez son accord à ce point, ou retirez son nom.',
}

export const fr: AgendaTexts = {
  agenda: 'Ordre du jour',
  nowAndNext: 'En cours et ensuite',
  now: 'En cours :',
  next: 'Ensuite :',
  noneNow: 'Aucun point n’est en cours.',
  movedBy: 'proposé par',
  states: { done: 'clos', withdrawn: 'retiré', postponed: 'reporté', now: 'en cours', planned: '' },
  proposed: 'proposition',
  voted: 'voté',
  kinds: {
    other: 'Point',
    report: 'Rapport',
    motion: 'Motion',
    amendment: 'Amendement',
    election: 'Élection',
  },
  kind: 'Nature',
  proposeIt: 'Proposer un point',
  proposeMore: 'La présidence le voit, et l’inscrit ou non à l’ordre du jour.',
  propose: 'Proposer',
  title: 'Titre',
  text: 'Texte',
  mover: 'Proposé par',
  add: 'Inscrire à l’ordre du jour',
  amend: 'Ajouter un amendement',
  amendmentTo: (title) => `Amendement à « ${title} »`,
  paste: 'Ou collez la convocation : vous verrez ses points avant leur ajout.',
  understood: (n: number) => plural(n, 'Un point a été trouvé.', '# points ont été trouvés.'),
  leftOut: 'Le reste du texte est laissé de côté.',
  otherNumber: (n: number) => `${n} dans la convocation`,
  quoted: (text: string) => `« ${text} »`,
  several: (starts: string) =>
    `Le début de l’ordre du jour est ambigu : ${starts}. Collez seulement l’ordre du jour, numéroté de 1 jusqu’à la fin.`,
  noAgenda:
    'Aucun ordre du jour n’a été trouvé dans ce texte. Écrivez une ligne « Ordre du jour » au-dessus des points, et numérotez-les, un par ligne.',
  tooMuch: 'C’est trop à la fois. Collez le texte en plusieurs parties.',
  instead: 'À la place de l’ordre du jour actuel',
  replace: 'Remplacer l’ordre du jour',
  replaceAsk: 'Remplacer l’ordre du jour ?',
  keep: 'Le garder',
  removes: 'Ces points sont supprimés, avec leurs textes, questions, candidatures et notes :',
  addItem: 'Ajouter un point',
  empty: 'Il n’y a pas encore de points.',
  begin: 'Ouvrir',
  beginIt: (title) => `Ouvrir « ${title} »`,
  close: 'Clore ce point',
  putIt: 'Mettre aux voix',
  putItOf: (title) => `Mettre aux voix « ${title} »`,
  question: 'Question',
  amendmentOrder:
    'Les amendements sont mis aux voix avant la motion, en commençant par celui qui s’en éloigne le plus.',
  draftMinutes: 'Projet de procès-verbal',
  notes: 'Notes pour le procès-verbal',
  saving: 'Enregistrement …',
  saved: 'Enregistré',
  more: 'Texte, question et notes',
  confirmText: 'Un amendement est adopté. Écrivez ici le texte amendé, puis confirmez-le :',
  confirm: 'Confirmer le texte',
  change: 'Enregistrer le texte',
  takeUp: 'Inscrire',
  postpone: 'Reporter',
  withdraw: 'Retirer',
  up: (title) => `Monter « ${title} »`,
  down: (title) => `Descendre « ${title} »`,
  upload: (n) =>
    plural(
      n,
      'Une question est préparée dans ce navigateur.',
      '# questions sont préparées dans ce navigateur.',
    ),
  uploadMore: 'À l’ordre du jour, toute la présidence les voit.',
  uploadIt: 'Les mettre à l’ordre du jour',
  offices: 'Fonctions',
  roles: {
    secretary: 'Secrétariat de séance',
    teller: 'Scrutation',
    checker: 'Vérification du procès-verbal',
    chair: 'Présidence de séance',
  },
  role: 'Fonction',
  person: 'Membre',
  appoint: 'Désigner',
  dismiss: (name, role) => `${name} n’a plus cette fonction : ${role}`,
}
