import { speak } from '../../../kit/language.ts'

// Texts for sealed urns and countersigned papers.

const enSpeech = speak('en')
const en = {
  option: 'Seal the urn: only a teller can open it',
  more: 'Then nobody can count before the end, unless a teller helps them. Somebody has to be teller, be here when it begins, and have this page at its end.',
  by: (names: string) => `The urn is sealed. It can be opened by: ${names}.`,
  none: 'The urn will be sealed. No teller’s page has given a key yet.',
  kept: 'You are a teller: this browser keeps a key of the urn. Please stay until the votes are counted.',
  opening: 'The urn is being opened with your key.',
  noKey: 'You are a teller, but this browser has no key of the urn.',
  unnamed:
    'The record does not name the key of this page as yours. If that stays so, tell everybody: somebody else could have a key in your name.',
  waits: (names: string) => `The urn is closed, and is opened by the page of one of: ${names}.`,
  giveUp: 'Give up the urn …',
  giveUpAsk: 'Give up the urn?',
  giveUpMore:
    'Do so only if no teller’s page comes back. The votes in it are lost, and the question has to be put once more.',
  giveUpYes: 'The vote is void',
  again: 'Prepare the question once more',
  signers: 'Have the tellers sign each ballot paper too',
  signersMore:
    'Then whoever runs the server cannot add ballots without all of them. Every teller who is here has to have this page open until all papers are signed. It takes half a second for each.',
  signedBy: (names: string) => `Each ballot paper is signed by: ${names}.`,
  awaited: (names: string) => `Waiting for the page of: ${names}.`,
  signed: (n: number) =>
    enSpeech.plural(n, 'Your page has signed one ballot paper', 'Your page has signed # ballot papers'),
  signedMore:
    'They are for the votes of these members. Tell everybody if one of them is neither here nor represented, or if the record names another number when the urn is opened.',
  twice: (name: string) =>
    `The server wanted a second ballot paper for ${name}. Your page has not signed it. Please tell everybody.`,
  unread: (n: number) => enSpeech.plural(n, 'One paper was void.', '# papers were void.'),
}

type SealTexts = typeof en

const deSpeech = speak('de')
const de: SealTexts = {
  option: 'Urne versiegeln: Nur die Zählkommission kann sie öffnen',
  more: 'Dann kann niemand vor dem Ende zählen, außer mit Hilfe der Zählkommission. Jemand aus ihr muss zu Beginn da sein und am Ende diese Seite offen haben.',
  by: (names) => `Die Urne ist versiegelt. Öffnen können sie: ${names}.`,
  none: 'Die Urne wird versiegelt. Noch keine Seite der Zählkommission hat einen Schlüssel gegeben.',
  kept: 'Sie gehören zur Zählkommission: Dieser Browser bewahrt einen Schlüssel der Urne. Bitte bleiben Sie, bis gezählt ist.',
  opening: 'Die Urne wird mit Ihrem Schlüssel geöffnet.',
  noKey: 'Sie gehören zur Zählkommission, aber dieser Browser hat keinen Schlüssel der Urne.',
  unnamed:
    'Das Protokoll nennt den Schlüssel dieser Seite nicht als Ihren. Bleibt das so, sagen Sie es allen: Jemand anderes könnte einen Schlüssel in Ihrem Namen haben.',
  waits: (names) => `Die Urne ist geschlossen. Eine dieser Seiten öffnet sie: ${names}.`,
  giveUp: 'Urne aufgeben …',
  giveUpAsk: 'Die Urne aufgeben?',
  giveUpMore:
    'Nur wenn keine Seite der Zählkommission zurückkommt. Die Stimmen darin sind verloren, und die Frage muss noch einmal gestellt werden.',
  giveUpYes: 'Abstimmung ungültig',
  again: 'Die Frage noch einmal vorbereiten',
  signers: 'Die Zählkommission unterschreibt jeden Stimmzettel mit',
  signersMore:
    'Dann kann, wer den Server betreibt, ohne sie alle keine Stimmzettel hinzufügen. Alle Anwesenden aus der Zählkommission müssen diese Seite offen haben, bis alle Stimmzettel unterschrieben sind. Jeder braucht eine halbe Sekunde.',
  signedBy: (names) => `Jeden Stimmzettel unterschreiben: ${names}.`,
  awaited: (names) => `Es fehlt noch die Seite von: ${names}.`,
  signed: (n) =>
    deSpeech.plural(
      n,
      'Ihre Seite hat einen Stimmzettel unterschrieben',
      'Ihre Seite hat # Stimmzettel unterschrieben',
    ),
  signedMore:
    'Sie sind für die Stimmen dieser Mitglieder. Sagen Sie es allen, wenn jemand davon weder da noch vertreten ist oder wenn das Protokoll beim Öffnen der Urne eine andere Zahl nennt.',
  twice: (name) =>
    `Der Server wollte einen zweiten Stimmzettel für ${name}. Ihre Seite hat ihn nicht unterschrieben. Bitte sagen Sie es allen.`,
  unread: (n) => deSpeech.plural(n, 'Ein Stimmzettel war ungültig.', '# Stimmzettel waren ungültig.'),
}

const frSpeech = speak('fr')
const fr: SealTexts = {
  option: 'Sceller l’urne : seul un scrutateur peut l’ouvrir',
  more: 'Personne ne peut alors compter avant la fin, sauf avec l’aide d’un scrutateur. Il en faut un qui soit présent au début, et qui ait cette page ouverte à la fin.',
  by: (names) => `L’urne est scellée. Peuvent l’ouvrir : ${names}.`,
  none: 'L’urne sera scellée. Aucune page de scrutateur n’a encore donné de clé.',
  kept: 'Vous êtes scrutateur : ce navigateur garde une clé de l’urne. Restez jusqu’à la fin du dépouillement.',
  opening: 'L’urne s’ouvre avec votre clé.',
  noKey: 'Vous êtes scrutateur, mais ce navigateur n’a pas de clé de l’urne.',
  unnamed:
    'Le procès-verbal ne nomme pas la clé de cette page comme la vôtre. Si cela ne change pas, dites-le à tous : quelqu’un d’autre pourrait avoir une clé à votre nom.',
  waits: (names) => `L’urne est fermée. L’une de ces pages l’ouvre : ${names}.`,
  giveUp: 'Abandonner l’urne…',
  giveUpAsk: 'Abandonner l’urne ?',
  giveUpMore:
    'Seulement si aucune page de scrutateur ne revient. Les voix qu’elle contient sont perdues, et la question est à poser de nouveau.',
  giveUpYes: 'Le vote est nul',
  again: 'Préparer de nouveau la question',
  signers: 'Faire signer chaque bulletin aussi par les scrutateurs',
  signersMore:
    'Qui gère le serveur ne peut alors pas ajouter de bulletins sans eux tous. Chaque scrutateur présent doit garder cette page ouverte jusqu’à ce que tous les bulletins soient signés. Chacun prend une demi-seconde.',
  signedBy: (names) => `Chaque bulletin est signé par : ${names}.`,
  awaited: (names) => `On attend la page de : ${names}.`,
  signed: (n) => frSpeech.plural(n, 'Votre page a signé un bulletin', 'Votre page a signé # bulletins'),
  signedMore:
    'Ils sont pour les voix de ces membres. Dites-le à tous si l’un d’eux n’est ni présent ni représenté, ou si le procès-verbal donne un autre nombre à l’ouverture de l’urne.',
  twice: (name) =>
    `Le serveur a voulu un second bulletin pour ${name}. Votre page ne l’a pas signé. Dites-le à tous.`,
  unread: (n) => frSpeech.plural(n, 'Un bulletin était nul.', '# bulletins étaient nuls.'),
}

const svSpeech = speak('sv')
const sv: SealTexts = {
  option: 'Försegla urnan: bara en rösträknare kan öppna den',
  more: 'Då kan ingen räkna före slutet, utom med en rösträknares hjälp. En rösträknare måste vara här från början och ha den här sidan öppen i slutet.',
  by: (names) => `Urnan är förseglad. Den kan öppnas av: ${names}.`,
  none: 'Urnan ska förseglas. Ingen rösträknares sida har gett någon nyckel än.',
  kept: 'Du är rösträknare: den här webbläsaren har en nyckel till urnan. Stanna tills rösterna är räknade.',
  opening: 'Urnan öppnas med din nyckel.',
  noKey: 'Du är rösträknare, men den här webbläsaren har ingen nyckel till urnan.',
  unnamed:
    'Protokollet nämner inte den här sidans nyckel som din. Om det förblir så, säg till alla: någon annan kan ha en nyckel i ditt namn.',
  waits: (names) => `Urnan är stängd. Någon av dessa sidor öppnar den: ${names}.`,
  giveUp: 'Ge upp urnan …',
  giveUpAsk: 'Ge upp urnan?',
  giveUpMore:
    'Bara om ingen rösträknares sida kommer tillbaka. Rösterna i den går förlorade, och frågan måste ställas igen.',
  giveUpYes: 'Omröstningen är ogiltig',
  again: 'Förbered frågan en gång till',
  signers: 'Låt rösträknarna skriva under varje röstsedel också',
  signersMore:
    'Då kan den som sköter servern inte lägga till röstsedlar utan dem alla. Varje rösträknare som är här måste ha den här sidan öppen tills alla röstsedlar är underskrivna. Var och en tar en halv sekund.',
  signedBy: (names) => `Varje röstsedel skrivs under av: ${names}.`,
  awaited: (names) => `Väntar på sidan hos: ${names}.`,
  signed: (n) =>
    svSpeech.plural(n, 'Din sida har skrivit under en röstsedel', 'Din sida har skrivit under # röstsedlar'),
  signedMore:
    'De är för de här medlemmarnas röster. Säg till alla om någon av dem varken är här eller företrädd, eller om protokollet nämner ett annat antal när urnan öppnas.',
  twice: (name) =>
    `Servern ville ha en andra röstsedel för ${name}. Din sida har inte skrivit under den. Säg till alla.`,
  unread: (n) => svSpeech.plural(n, 'En röstsedel var ogiltig.', '# röstsedlar var ogiltiga.'),
}

export const sealTexts = { en, de, fr, sv }
