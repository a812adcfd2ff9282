import { speak } from '../../../kit/language.ts'
import { sealTexts } from './sealed.ts'
import type { AssemblyTexts } from './en.ts'

const { number, percent, plural, list } = speak('fr')

/** The forms used after « au moins » and after « plus ». */
const parts: Record<string, readonly [atLeast: string, moreThan: string]> = {
  '1/2': ['la moitié', 'de la moitié'],
  '1/3': ['un tiers', 'd’un tiers'],
  '2/3': ['les deux tiers', 'des deux tiers'],
  '1/4': ['un quart', 'd’un quart'],
  '3/4': ['les trois quarts', 'des trois quarts'],
}

export const fr: AssemblyTexts = {
  number,
  percent,
  list,
  share([n, d], atLeast) {
    const other = d === 100 ? `${n} %` : `${n}/${d}`
    const [least, more] = parts[`${n}/${d}`] ?? [other, `de ${other}`]
    return atLeast ? `au moins ${least}` : `plus ${more}`
  },
  ofBase: {
    votes: 'des voix',
    decided: 'des voix pour et contre',
    cast: 'de toutes les voix, abstentions comprises',
    present: 'des membres présents et représentés',
    entitled: 'de tous les membres ayant droit de vote',
  },
  base: {
    votes: 'voix',
    decided: 'voix pour et contre',
    cast: 'voix, abstentions comprises',
    present: 'présents et représentés',
    entitled: 'membres ayant droit de vote',
  },

  quorum: 'Quorum',
  hereAlone: (n, all) => `${number(n)} sur ${number(all)} présents`,
  here: (n, all) => `${number(n)} sur ${number(all)} présents ou représentés`,
  needed: (n) => plural(n, '# requis', '# requis'),
  reached: 'quorum',
  notReached: 'quorum pas encore atteint',
  noneNeeded: 'aucun quorum requis',
  tellReached: (n, all) =>
    `Le quorum est atteint : ${number(n)} membres sur ${number(all)} sont présents ou représentés.`,
  tellLost: (n, needed) =>
    `Le quorum n’est plus atteint : ${number(n)} membres sont présents ou représentés, il en faut ${number(needed)}.`,

  numbered: (n) => `Question ${number(n)}`,
  asked: 'votez',
  done: 'vous avez voté',
  notAsked: 'vous ne votez pas sur celle-ci',
  needs: (answer, share) => `« ${answer} » l’emporte avec ${share}.`,
  besides: (share) => `Il faut aussi ${share}.`,
  mostWins: 'La réponse qui a le plus de voix l’emporte.',
  oneNeeds: (share) => `Une réponse l’emporte avec ${share}.`,
  ties: {
    chair: 'En cas d’égalité, la présidence décide.',
    lot: 'En cas d’égalité, on tire au sort.',
    fails: '',
  },
  modes: {
    named: 'Votre nom et votre réponse figurent au procès-verbal.',
    hidden:
      'Personne ne voit les votes avant la fin ; ensuite, chacun voit qui a voté quoi. L’exploitant du serveur peut les voir à tout moment.',
    secret: 'Aucune liste ne dit qui a voté quoi.',
  },
  forYou: 'Pour vous-même',
  forOther: (name) => `Pour ${name}`,
  forAll: 'Pour tous :',
  sameForAll: 'La même réponse pour tous',
  takenBy: 'Quelqu’un d’autre a déjà exprimé cette voix.',
  castVotes: (n) => plural(n, 'Exprimer la voix', 'Exprimer # voix'),
  changeVotes: (n) => plural(n, 'Modifier la voix', 'Modifier # voix'),
  stored: (answers) =>
    `Enregistré : ${list(answers.map((answer) => `« ${answer} »`))}. Vous pouvez changer tant que le vote dure.`,
  goneUnvoted: (n) => `Ne sont plus là et n’ont pas voté : ${number(n)}`,
  waitsForLost:
    'Le vote attend les membres qui ont perdu leur connexion, jusqu’à la fin du temps ou jusqu’à ce que vous y mettiez fin.',
  votedSoFar: (n, all) => `${number(n)} sur ${number(all)} ont voté.`,

  carried: 'Adopté',
  notCarried: 'Rejeté',
  tied: 'Égalité',
  sum: (votes, of, base, part) => `${number(votes)} sur ${number(of)} ${base} (${part})`,
  andOfAll: (n) => `et ${number(n)} parmi tous les membres ayant droit de vote`,
  wereNeeded: (n) => `il en fallait ${number(n)}`,
  nobodyVoted: 'personne n’a voté pour ou contre',
  equal: (n) => `${number(n)} pour et ${number(n)} contre`,
  decides: { chair: 'La présidence décide.', lot: 'On tire au sort.', fails: '' },
  decidedBy: (name, answer) => `${name} a départagé les voix : ${answer}.`,
  drawn: (answer) => `Le sort a départagé les voix : ${answer}.`,
  wins: (answer) => `« ${answer} » l’emporte`,
  noWinner: 'Aucune réponse n’a la majorité',
  leads: (answers, sum) => `Le plus de voix pour ${list(answers.map((answer) => `« ${answer} »`))} : ${sum}`,
  answers: (answer, votes) => `${answer} ${number(votes)}`,
  turnout: (n, all) => `${number(n)} sur ${number(all)} ont voté.`,
  blank: (n) => plural(n, 'Un bulletin était blanc.', '# bulletins étaient blancs.'),

  proxies: 'Procurations',
  giveIt: 'Donner procuration',
  giveMore: 'Cette personne vote pour vous en votre absence. Vous pouvez la lui retirer.',
  giveTo: 'Votre mandataire',
  give: 'Donner procuration',
  takeBack: 'Retirer la procuration',
  yours: (name) => `${name} vote pour vous en votre absence.`,
  youHold: 'Vous votez pour :',
  counts: 'compte maintenant',
  rests: 'suspendue tant que la personne est là',

  rules: 'Règles',
  noRules:
    'Quorum, majorités et procurations ne sont pas encore comptés. Choisissez les règles de votre association :',
  useRules: 'Appliquer ces règles…',
  changeRules: 'Modifier les règles',
  ask: {
    rules: 'Appliquer ces règles ?',
    rulesMore:
      'Tout le monde en est informé. Vous pouvez les modifier jusqu’à l’ouverture, mais plus les supprimer.',
    rulesYes: 'Appliquer',
    anyway: 'Lancer le vote sans quorum ?',
    anywayMore: (n, needed) =>
      `${number(n)} membres sont présents ou représentés, il en faut ${number(needed)}. Le procès-verbal dira que vous avez passé outre. La décision peut être contestée.`,
    anywayYes: 'Lancer quand même',
    end: 'Clore le vote maintenant ?',
    endMore: (n) =>
      n === 0
        ? 'Il est compté en l’état. Aucune voix ne manque.'
        : plural(
            n,
            'Il est compté en l’état. Une voix manque encore.',
            'Il est compté en l’état. # voix manquent encore.',
          ),
    endYes: 'Clore et compter',
    tie: (answer) => `Départager par « ${answer} » ?`,
    tieMore: 'Votre décision figure à votre nom au procès-verbal et ne peut plus changer.',
    tieYes: 'Décider',
    strike: (name) => `Rayer ${name} de la liste des votants ?`,
    add: (name) => `Ajouter ${name} à la liste des votants ?`,
    rollMore: (reason) => `Le procès-verbal le dit, avec votre nom et le motif : ${reason}`,
    rollYes: 'Modifier la liste',
    endProxy: (principal) => `Mettre fin à la procuration de ${principal} ?`,
    endProxyMore: (holder) =>
      `${holder} ne votera plus pour cette personne. Le procès-verbal le dit. Une autre procuration peut être enregistrée.`,
    endProxyYes: 'Y mettre fin',
  },
  presets: {
    pgeu: 'PostgreSQL Europe',
    de: 'Allemagne : usage d’un Verein',
    fr: 'France : usage d’une association 1901',
    sv: 'Suède : usage d’une ideell förening',
    own: 'Les nôtres',
  },
  explain: {
    atLeast: (n) => `au moins ${number(n)}`,
    butSomeQuorum: 'Certaines questions ont tout de même leur propre quorum.',
    quorum: (share, opening) =>
      `${share} des membres doivent être présents ou représentés ${opening ? 'à l’ouverture' : 'à chaque vote'}.`,
    noQuorum: 'Les membres venus peuvent décider.',
    secondCall: 'C’est une deuxième convocation : aucun quorum n’est requis.',
    proxies: (n) =>
      n === null
        ? 'Un membre peut voter pour autant d’autres qu’on veut.'
        : plural(n, 'Un membre peut voter pour un autre.', 'Un membre peut voter pour # autres.'),
    noProxies: 'Personne ne vote pour d’autres.',
    ordinary: (share) => `Une décision demande ${share}.`,
    latecomers: 'Les retardataires peuvent voter.',
    noLatecomers: 'Qui arrive après le début d’un vote n’y prend pas part.',
    secretVotes: 'Une question peut être soumise à un vote secret.',
  },
  own: {
    asFraction: 'En fraction, un tiers par exemple',
    part: 'Quorum : tant de membres',
    whole: 'sur',
    wholeMore: 'un tiers, c’est 1 sur 3',
    persons: 'Quorum, en nombre de membres',
    named: (name) => `« ${name} » demande`,
    tie: 'En cas d’égalité',
    ties: { fails: 'la motion est rejetée', chair: 'la présidence décide', lot: 'on tire au sort' },
    secretVotes: 'Autoriser les votes secrets',
    quorum: 'Quorum, en pour cent des membres',
    quorumMore: '0 : aucun',
    at: 'Il est requis',
    opening: 'à l’ouverture',
    vote: 'à chaque vote',
    ordinary: 'Une décision ordinaire demande',
    statutes: 'Une modification des statuts demande',
    secondCall: 'C’est une deuxième convocation',
    firstCallDate: 'Date de la première assemblée',
    untimely: (n, min, max) =>
      `Jours depuis la première assemblée : ${n}. Les règles en demandent de ${min} à ${max} : les décisions pourraient être contestées.`,
    perHolder: 'Procurations par membre, au plus',
    perHolderMore: '0 : aucune',
    latecomers: 'Les retardataires peuvent voter',
  },

  roll: 'Liste des votants et quorum',
  rollForecast: 'La liste est arrêtée à l’ouverture. La voici telle qu’elle serait maintenant.',
  rollFixed: (n) => plural(n, 'Un membre a le droit de vote.', '# membres ont le droit de vote.'),
  hereAndFor: (present, represented) =>
    `Présents : ${number(present)}, représentés : ${number(represented)}.`,
  lobby: {
    title: 'À la porte',
    admit: 'Faire entrer',
    later: 'Plus tard',
    notOnRoll: '(sans droit de vote)',
    more: (n) => plural(n, 'Une autre personne est à la porte', '# autres sont à la porte'),
  },
  whoIsMissing: 'Qui manque ?',
  missing: (n) => plural(n, 'Il manque une personne :', 'Il manque # personnes :'),
  nobodyMissing: 'Personne ne manque.',
  writeCount: 'Porter le décompte au procès-verbal',
  changeRoll: 'Modifier la liste des votants',
  person: 'Membre',
  choosePerson: 'Choisir un membre',
  namesFit: (n) =>
    n === 0 ? 'Aucun nom ne correspond.' : plural(n, 'Un nom correspond.', '# noms correspondent.'),
  reason: 'Motif',
  addToRoll: 'Ajouter…',
  strikeFromRoll: 'Rayer…',

  noProxies: 'Personne n’a donné procuration.',
  votesFor: (holder, principal) => `${holder} vote pour ${principal}`,
  endProxy: (principal) => `Mettre fin à la procuration de ${principal}…`,
  paperProxy: 'Enregistrer une procuration sur papier',
  principal: 'Qui est représenté',
  holder: 'Mandataire',
  note: 'Ce que vous avez vu (lettre du 3 mars)',
  recordProxy: 'Enregistrer la procuration',

  kind: 'De quoi il s’agit',
  kinds: {
    motion: 'Une motion',
    choice: 'Un choix',
    election: 'Une élection de personnes',
    plain: 'Un sondage',
  },
  kindsMore: {
    motion: 'La première réponse est le pour, la deuxième le contre, toute autre une abstention.',
    choice: 'L’une des réponses l’emporte.',
    election: 'On coche des noms sur un bulletin.',
    plain: 'Il n’a que des nombres et ne décide rien.',
  },
  majority: 'Ce qu’il faut',
  most: 'le plus de voix',
  majorityNames: {
    ordinary: 'ordinaire',
    statutes: 'modification des statuts',
    dissolution: 'dissolution',
    purpose: 'modification de l’objet',
    persons: 'une personne',
  },
  mode: 'Qui voit les votes',
  modeNames: { named: 'Tous, tout de suite', hidden: 'Tous, après la fin', secret: 'Personne' },
  barred: 'Qui ne peut pas voter',
  barredMore: 'Les personnes que la question concerne, si vos règles le veulent.',
  admit: (name) => `Laisser voter ${name}`,
  extend: (n) => plural(n, '# minute de plus', '# minutes de plus'),
  endIt: 'Clore et compter…',
  decideTie: 'Selon vos règles, la présidence décide :',
  typeLot: 'Tirez au sort à la vue de tous, et dites ici ce qui est sorti :',
  runOffOf: (question) => `Second tour : ${question}`,
  review: {
    title: 'Mettre ceci aux voix ?',
    belongsTo: (item) => `Sur le point « ${item} »`,
    time: 'Durée du vote',
    modes: {
      named: 'Vote public, visible tout de suite.',
      hidden: 'Vote public, visible après la fin.',
      secret: 'Vote secret.',
    },
    sealed: 'Les scrutateurs scellent l’urne.',
    signed: 'Les scrutateurs scellent l’urne et signent les bulletins.',
    barred: (names) => `Sans droit de vote : ${list(names)}.`,
    silent: (n) =>
      `${plural(n, 'Une personne proposée n’a pas répondu et ne serait', '# personnes proposées n’ont pas répondu et ne seraient')} pas sur le bulletin. Attendez, notez l’accord donné, ou continuez ainsi.`,
    unopposed:
      'Demander oui ou non pour chaque nom. Il n’y a pas plus de noms que de sièges : sinon, personne ne peut dire non.',
  },

  seal: {
    computed: {
      busy: 'Cette page la recalcule…',
      same: (lines: number) =>
        `Cette page l’a recalculée. Le procès-verbal contient les lignes que cette page a reçues (${lines}).`,
      other:
        'Ce n’est pas l’empreinte de ce que cette page a reçu. Prévenez la présidence et enregistrez la discussion.',
      unknown: 'C’est la parole du serveur : cette page n’a pas encore pu la recalculer.',
      check: 'Recalculer',
    },
    title: 'Empreinte du procès-verbal :',
    more: 'Conservez-la : elle permet de vérifier plus tard que le procès-verbal est bien celui de cette soirée.',
    minutes: 'Procès-verbal des décisions',
  },
  secret: {
    phases: {
      papers: 'distribution des bulletins',
      urn: 'l’urne est ouverte',
      closed: 'ouverture de l’urne',
    },
    what: 'Ce que « secret » veut dire ici',
    stay: 'Gardez cet appareil et cette fenêtre jusqu’à votre vote : votre bulletin n’est conservé qu’ici. Une fenêtre privée l’oublie à sa fermeture.',
    storesNothing:
      'Cette fenêtre ne garde rien. Si vous la fermez ou la rechargez, votre bulletin est perdu, et il n’y en a pas de second.',
    drawAnyway: 'Prendre le bulletin ici quand même',
    drawing: 'Votre bulletin est en préparation…',
    ready: 'Votre bulletin est prêt. Vous pourrez voter dès que l’urne sera ouverte.',
    withProxy: (name) =>
      `${name} a retiré votre bulletin avec votre procuration, et vote pour vous sur cette question. Si vous ne lui avez pas donné procuration, prévenez aussitôt la présidence.`,
    withOther: (name) => `${name} a le bulletin de cette voix.`,
    inYourName:
      'Un bulletin a été remis en votre nom, mais cette page ne l’a pas reçu. Si ce n’était ni vous, sur une autre page ou un autre appareil, ni votre mandataire, prévenez aussitôt la présidence : quelqu’un d’autre pourrait voter avec.',
    tooLate: 'Les bulletins avaient été distribués avant.',
    review: 'Vérifier le vote…',
    ask: 'Mettre ceci dans l’urne ?',
    yes: 'Dans l’urne',
    forGood: 'Ensuite, rien ne peut plus changer, comme un papier dans une urne.',
    keepOpen: 'Gardez cette page ouverte jusqu’à ce qu’elle affiche « Il est dans l’urne ».',
    sealed:
      'C’est choisi. Le bulletin arrive dans l’urne en une demi-minute au plus, pour que l’heure ne dise pas de qui il vient. Gardez cette page ouverte d’ici là : si vous la fermez ou la rechargez, il part aussitôt, et l’heure peut vous trahir.',
    cast: 'Il est dans l’urne.',
    showCode: 'Montrer le code du bulletin',
    code: 'Code :',
    blankPaper: 'Blanc',
    wrongKey:
      'Cette page a reçu une autre clé que celle du procès-verbal. Elle ne demande pas de bulletin, car il pourrait se distinguer des autres. Prévenez la présidence.',
    wrong: 'Cette page a trouvé une erreur dans le décompte. Prévenez la présidence, et gardez la liste.',
    unlisted:
      'Ce vote n’a pas de liste de bulletins : il s’est donc terminé sans résultat. Si un résultat a été annoncé, prévenez la présidence.',
    unread: 'Cette page n’a pas pu lire les bulletins pour les compter.',
    list: 'Tous les bulletins',
    proof: 'Ce qui le prouve',
    open: 'Ouvrir l’urne…',
    openAsk: 'Ouvrir l’urne ?',
    openMore: 'Plus aucun bulletin n’est distribué. Qui n’en a pas ne vote pas.',
    openYes: 'Ouvrir l’urne',
    fit: 'Pas pour les élections que la loi règle, ni là où l’on pourrait voter sous surveillance. Il faut au moins 5 votants et 2 minutes. Si l’exploitant du serveur ou son supérieur est candidat et que la confiance manque, il vaut mieux voter autrement.',
    limits: [
      'Aucune liste ne dit qui a voté quoi : ni le procès-verbal ni la base de données, qui que ce soit qui les lise plus tard.',
      'L’exploitant du serveur pourrait tout de même l’apprendre pendant le vote, en modifiant le serveur ou cette page, ou en observant qui envoie quand.',
      'L’exploitant pourrait aussi ajouter des bulletins, ou compter avant la fin. Les scrutateurs parent au premier risque s’ils signent aussi les bulletins, au second s’ils scellent l’urne.',
      'Si l’exploitant du serveur ou son supérieur est candidat et que la confiance manque, il vaut mieux voter autrement.',
      'Qui regarde par-dessus votre épaule voit votre choix, et si tous votent de même, chacun le sait.',
      'Gardez le code de votre bulletin pour vous jusqu’à la fin : il montre ce que vous avez voté.',
    ],
    seal: sealTexts.fr,
    failures: {
      closed: 'Votre bulletin n’est pas arrivé à temps dans l’urne.',
      refused: 'L’urne n’a pas accepté votre bulletin. Prévenez la présidence.',
      unsealed:
        'Cette page a reçu des clés que le procès-verbal ne nomme pas. Elle n’envoie rien, et votre bulletin reste valable. Prévenez la présidence.',
      unsigned: 'La signature de votre bulletin est fausse. Prévenez la présidence.',
      unstamped: 'Le reçu de l’urne est faux. Prévenez la présidence.',
    },
    recounted: (n, all) =>
      (
        [
          'Cette page a compté elle-même les # bulletins, avec le même résultat.',
          'Votre bulletin est l’un des # comptés ; cette page a compté la même chose.',
        ][n] ?? 'Vos bulletins sont parmi les # comptés ; cette page a compté la même chose.'
      ).replace('#', number(all)),
    papers: (n, all) => `${number(n)} sur ${number(all)} ont un bulletin.`,
    without: (n) => plural(n, 'Encore sans bulletin :', '# n’en ont pas encore :'),
  },
}
