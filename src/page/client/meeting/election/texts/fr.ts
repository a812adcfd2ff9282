import { speak } from '../../../kit/language.ts'
import type { ElectionTexts } from './en.ts'

const { number, plural, list } = speak('fr')

export const fr: ElectionTexts = {
  list,
  voted: (votes, against) =>
    against === null ? `${number(votes)} voix` : `${number(votes)} pour, ${number(against)} contre`,
  howTo: {
    single: () => 'Cochez un nom.',
    limited: (seats) => plural(seats, 'Cochez un nom.', 'Cochez # noms au plus.'),
    approval: () => 'Cochez autant de noms que vous voulez.',
    each: () => 'Votez oui ou non pour chaque nom.',
  },
  seatsOf: (seats) => plural(seats, 'Un siège est à pourvoir.', '# sièges sont à pourvoir.'),
  mostElected: 'Le plus grand nombre de voix décide.',
  needs: (share) => `Pour être élu, il faut ${share}.`,
  ofPapers: { decided: 'des bulletins avec un nom', cast: 'de tous les bulletins' },
  pattern:
    'Un bulletin où beaucoup de noms sont cochés peut se reconnaître, comme une écriture : qui s’est fait promettre une certaine combinaison la retrouve dans la liste des bulletins.',
  marks: { yes: 'Oui', no: 'Non', none: 'Abstention' },
  blank: 'Blanc : aucun de ces noms',
  blankPaper: 'blanc',
  left: (n) =>
    n === 0
      ? 'Vous avez coché autant de noms que possible.'
      : plural(n, 'Vous pouvez encore cocher un nom.', 'Vous pouvez encore cocher # noms.'),
  tooMany: (n) =>
    plural(n, 'Un nom de trop est coché : décochez-en un.', '# noms de trop sont cochés : décochez-les.'),
  marked: (n) => plural(n, '# nom est coché.', '# noms sont cochés.'),
  answered: (yes, no, none) => `${number(yes)} oui, ${number(no)} non, ${number(none)} sans vote.`,
  markFirst: 'Remplissez d’abord le bulletin',
  review: 'Vérifier votre vote …',
  stored: 'Enregistré. Vous pouvez modifier votre vote tant que le scrutin dure.',
  ask: 'Voter ainsi ?',
  askMore: 'Vous pouvez modifier votre vote tant que le scrutin dure.',
  yes: 'Voter',
  elected: (people) => `Élection de ${list(people)}.`,
  nobody: 'Personne n’est élu.',
  byLot: (people) => `Le tirage au sort a désigné ${list(people)}.`,
  equal: (people) =>
    `Égalité des voix pour le dernier siège : ${list(people)}. Aucune de ces personnes n’est élue.`,
  runOffOf: (people) => `En tête pour un second tour : ${list(people)}.`,
  empty: (n) => plural(n, 'Un siège reste vacant.', '# sièges restent vacants.'),
  needed: (n) => `il en fallait ${number(n)}`,
  withheld: 'voix non indiquées',
  isElected: 'élection',

  method: 'Comment remplir le bulletin',
  methods: {
    single: 'un nom',
    limited: 'au plus autant de noms que de sièges',
    approval: 'autant de noms que l’on veut',
    each: 'oui ou non pour chaque nom',
    scottish: 'classement : VUT écossais',
    schulze: 'classement : Schulze',
    meek: 'classement : VUT de Meek',
  },
  seats: 'Sièges',
  half: 'plus de la moitié des bulletins avec un nom',
  names: 'Noms, un par ligne',
  sorted: 'Sur le bulletin, ils sont classés par nom de famille.',
  drawOrder: 'Tirer au sort l’ordre des noms',
  faults: {
    names: (max) => `Il faut de 1 à ${number(max)} noms.`,
    equal: 'Un nom figure deux fois.',
    long: (max) => 'Un nom est trop long : # caractères au plus.'.replace('#', number(max)),
  },
  undecided: 'Des sièges restent à pourvoir',
  typeLot:
    'Organisez un second tour ; ou tirez au sort devant tout le monde, et indiquez ici qui a été tiré :',
  runOff: 'Préparer un second tour entre ces personnes',

  ranked: {
    howTo: 'Touchez les noms dans l’ordre de votre préférence, autant que vous voulez.',
    countedBy: {
      scottish: 'Décompte par VUT écossais.',
      schulze: 'Décompte par la méthode de Schulze.',
      meek: 'Décompte par VUT de Meek.',
    },
    about: {
      scottish: 'Décompte par vote unique transférable écossais : proportionnel, et vérifiable à la main.',
      schulze:
        'Décompte par la méthode de Schulze : les noms sont comparés deux à deux, et une majorité peut prendre tous les sièges.',
      meek: 'Décompte par vote unique transférable de Meek : proportionnel et plus exact, mais vérifiable seulement par ordinateur.',
    },
    unranked: 'Un nom non classé',
    unrankedIs: { last: 'vient après tous les noms classés', 'no-opinion': 'n’est pas comparé' },
    unrankedRule: {
      last: 'Les noms que vous omettez viennent en dernier.',
      'no-opinion': 'Les noms que vous omettez ne sont pas comparés : en omettre un n’est pas voter contre.',
    },
    rank: (rank) => `rang ${number(rank)}`,
    lastRanked: (name, rank) =>
      `${name} a le rang ${number(rank)}. Touchez de nouveau un nom pour le retirer.`,
    tie: {
      exclusion: (people) => `${list(people)} sont à égalité : le sort désigne la personne éliminée.`,
      surplus: (people) =>
        `${list(people)} sont à égalité : le sort désigne l’excédent à transférer en premier.`,
      seat: (people) => `${list(people)} sont à égalité : le sort désigne la personne élue.`,
    },
    typeLot:
      'Tirez au sort devant tout le monde, et indiquez ici qui a été tiré. Le décompte reprend ensuite.',
    drawn: (pick) => `Par tirage au sort : ${pick} ?`,
    lot: (pick) => `Par tirage au sort : ${pick}.`,
    picked: {
      exclusion: (name) => `Élimination de ${name}`,
      surplus: (name) => `Transfert de l’excédent de ${name}`,
      seat: (name) => `Élection de ${name}`,
    },
    settledBy: {
      lot: 'par tirage au sort',
      'earlier-stage': 'd’après les voix d’une étape précédente',
      order: 'd’après l’ordre du bulletin, tout tirage élisant les mêmes personnes',
    },
    level: (people) => `${list(people)} étaient à égalité.`,
    stages: 'Les étapes du décompte',
    first: 'Premiers choix',
    balance: 'Transfert des excédents',
    decimalPoint: ',',
    quota: 'Quotient',
    exhausted: 'Non attribuées',
    pairs: 'Le tableau des duels',
    pairsMore: 'Chaque nombre dit combien de bulletins placent le nom de sa ligne avant celui de sa colonne.',
    blt: 'Enregistrer les bulletins (BLT)',
  },

  candidates: {
    title: 'Candidatures',
    standing: (people) => `Candidatures : ${list(people)}.`,
    nobody: 'Personne ne se présente encore.',
    waiting: (people) => `Candidatures proposées, sans réponse pour l’instant : ${list(people)}.`,
    stand: 'Me présenter',
    youStand: 'Vous vous présentez.',
    youAreNominated: (title) => `Votre candidature est proposée pour « ${title} ».`,
    accept: 'Accepter',
    decline: 'Refuser',
    withdraw: 'Me retirer',
    nominateIt: 'Proposer quelqu’un',
    member: 'Membre',
    nominate: 'Proposer',
    name: 'Nom à proposer',
    addStanding: 'Ajouter, a accepté',
    isNominated: 'sans réponse',
    accepted: 'A accepté',
    acceptedBy: (name) => `A accepté : ${name}`,
    withdrawnBy: (name) => `Ne se présente pas : ${name}`,
  },
}
