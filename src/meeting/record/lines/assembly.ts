import type { Translations } from '../system-lines.ts'

/** System lines about quorum, questions and proxies. */
export const assemblyLines: Translations = {
  'Members on the roll: #': {
    de: 'Stimmberechtigte Mitglieder: #',
    fr: 'Membres ayant droit de vote : #',
    sv: 'Röstberättigade medlemmar: #',
  },
  'Present or represented: # of # (# %), # of them represented; at least # are needed: there is a quorum': {
    de: 'Anwesend oder vertreten: # von # (# %), davon # vertreten; mindestens # sind nötig: beschlussfähig',
    fr: 'Présents ou représentés : # sur # (# %), dont # représentés ; il en faut au moins # : le quorum est atteint',
    sv: 'Närvarande eller företrädda: # av # (# %), varav # företrädda; minst # krävs: beslutfört',
  },
  'Present or represented: # of # (# %), # of them represented; at least # are needed: there is no quorum': {
    de: 'Anwesend oder vertreten: # von # (# %), davon # vertreten; mindestens # sind nötig: nicht beschlussfähig',
    fr: 'Présents ou représentés : # sur # (# %), dont # représentés ; il en faut au moins # : le quorum n’est pas atteint',
    sv: 'Närvarande eller företrädda: # av # (# %), varav # företrädda; minst # krävs: inte beslutfört',
  },
  'Present or represented: # of # (# %), # of them represented; the quorum of the opening holds': {
    de: 'Anwesend oder vertreten: # von # (# %), davon # vertreten; die Beschlussfähigkeit der Eröffnung gilt weiter',
    fr: 'Présents ou représentés : # sur # (# %), dont # représentés ; le quorum de l’ouverture reste acquis',
    sv: 'Närvarande eller företrädda: # av # (# %), varav # företrädda; beslutförheten vid öppnandet gäller',
  },
  'Present or represented: # of # (# %), # of them represented; second call: no quorum is needed': {
    de: 'Anwesend oder vertreten: # von # (# %), davon # vertreten; zweite Einberufung: immer beschlussfähig',
    fr: 'Présents ou représentés : # sur # (# %), dont # représentés ; deuxième convocation : aucun quorum requis',
    sv: 'Närvarande eller företrädda: # av # (# %), varav # företrädda; andra kallelsen: alltid beslutfört',
  },
  'Present or represented: # of # (# %), # of them represented; no quorum is needed': {
    de: 'Anwesend oder vertreten: # von # (# %), davon # vertreten; immer beschlussfähig',
    fr: 'Présents ou représentés : # sur # (# %), dont # représentés ; aucun quorum requis',
    sv: 'Närvarande eller företrädda: # av # (# %), varav # företrädda; alltid beslutfört',
  },
  'Present: # of # (# %); represented, and not counted: #; at least # are needed: there is a quorum': {
    de: 'Anwesend: # von # (# %); vertreten, aber nicht mitgezählt: #; mindestens # sind nötig: beschlussfähig',
    fr: 'Présents : # sur # (# %) ; représentés, mais non comptés : # ; il en faut au moins # : le quorum est atteint',
    sv: 'Närvarande: # av # (# %); företrädda, men inte medräknade: #; minst # krävs: beslutfört',
  },
  'Present: # of # (# %); represented, and not counted: #; at least # are needed: there is no quorum': {
    de: 'Anwesend: # von # (# %); vertreten, aber nicht mitgezählt: #; mindestens # sind nötig: nicht beschlussfähig',
    fr: 'Présents : # sur # (# %) ; représentés, mais non comptés : # ; il en faut au moins # : le quorum n’est pas atteint',
    sv: 'Närvarande: # av # (# %); företrädda, men inte medräknade: #; minst # krävs: inte beslutfört',
  },
  'Present: # of # (# %); represented, and not counted: #; the quorum of the opening holds': {
    de: 'Anwesend: # von # (# %); vertreten, aber nicht mitgezählt: #; die Beschlussfähigkeit der Eröffnung gilt weiter',
    fr: 'Présents : # sur # (# %) ; représentés, mais non comptés : # ; le quorum de l’ouverture reste acquis',
    sv: 'Närvarande: # av # (# %); företrädda, men inte medräknade: #; beslutförheten vid öppnandet gäller',
  },
  'Present: # of # (# %); represented, and not counted: #; second call: no quorum is needed': {
    de: 'Anwesend: # von # (# %); vertreten, aber nicht mitgezählt: #; zweite Einberufung: immer beschlussfähig',
    fr: 'Présents : # sur # (# %) ; représentés, mais non comptés : # ; deuxième convocation : aucun quorum requis',
    sv: 'Närvarande: # av # (# %); företrädda, men inte medräknade: #; andra kallelsen: alltid beslutfört',
  },
  'Proxies: {}': { de: 'Vollmachten: {}', fr: 'Procurations : {}', sv: 'Fullmakter: {}' },
  'Proxies that ended, as the rules or the roll do not allow them: {}': {
    de: 'Vollmachten, die endeten, weil die Regeln oder das Stimmverzeichnis sie nicht zulassen: {}',
    fr: 'Procurations échues, car les règles ou la liste des votants ne les permettent pas : {}',
    sv: 'Fullmakter som upphörde, eftersom reglerna eller röstlängden inte tillåter dem: {}',
  },
  'Not cast on question # by a proxy who may not vote on it: {}': {
    de: 'Bei Frage # nicht abgegeben, weil die Vertretung nicht mit abstimmt: {}',
    fr: 'Voix non exprimées sur la question #, faute d’un mandataire qui puisse voter : {}',
    sv: 'Röster som inte avges om fråga #, eftersom ombudet inte får rösta: {}',
  },
  "Votes held for others, to be cast on Plenum's page: {}": {
    de: 'Stimmen für andere, abzugeben auf der Seite von Plenum: {}',
    fr: 'Voix pour d’autres, à exprimer sur la page de Plenum : {}',
    sv: 'Röster för andra, att avge på Plenums sida: {}',
  },
  'Of all entitled members # were for it, # needed': {
    de: 'Von allen stimmberechtigten Mitgliedern waren # dafür, # nötig',
    fr: 'De tous les membres ayant droit de vote, # étaient pour, # requis',
    sv: 'Av alla röstberättigade medlemmar var # för, # krävdes',
  },
  '{} put this question without a quorum': {
    de: '{} ließ ohne Beschlussfähigkeit abstimmen',
    fr: '{} a mis cette question aux voix sans quorum',
    sv: '{} ställde frågan fast mötet inte var beslutfört',
  },
  'Question # is decided by the most votes; may vote: #': {
    de: 'Frage # entscheiden die meisten Stimmen; stimmberechtigt: #',
    fr: 'La question # se décide au plus de voix ; votants : #',
    sv: 'Fråga # avgörs av flest röster; röstberättigade: #',
  },
  'Question # needs [] # of []; may vote: #': {
    de: 'Frage # braucht [] # ([]); stimmberechtigt: #',
    fr: 'La question # demande [] # ([]) ; votants : #',
    sv: 'Fråga # kräver [] # ([]); röstberättigade: #',
  },
  'Question # also needs the yes of [] # of []': {
    de: 'Frage # braucht außerdem das Ja von [] # ([])',
    fr: 'La question # demande aussi le oui de [] # ([])',
    sv: 'Fråga # kräver dessutom ja från [] # ([])',
  },
  'Question # is a new vote on question #': {
    de: 'Frage # ist eine neue Abstimmung über Frage #',
    fr: 'La question # est un nouveau vote sur la question #',
    sv: 'Fråga # är en ny omröstning om fråga #',
  },
  '{} may not vote on question #': {
    de: '{} stimmt bei Frage # nicht mit ab',
    fr: '{} ne vote pas sur la question #',
    sv: '{} får inte rösta om fråga #',
  },
  'Question # is a secret ballot; its papers are signed by key {}': {
    de: 'Frage # wird geheim abgestimmt; die Stimmzettel unterschreibt der Schlüssel {}',
    fr: 'La question # est votée à bulletin secret ; les bulletins sont signés par la clé {}',
    sv: 'Fråga # avgörs med slutna röstsedlar; de undertecknas med nyckeln {}',
  },
  'Ballot papers of question # are signed by these tellers too: {}': {
    de: 'Die Stimmzettel zu Frage # unterschreibt auch die Zählkommission: {}',
    fr: 'Les bulletins de la question # sont signés aussi par ces scrutateurs : {}',
    sv: 'Röstsedlarna för fråga # skrivs också under av dessa rösträknare: {}',
  },
  'Question # is sealed with key {} of {}': {
    de: 'Frage # ist mit dem Schlüssel {} von {} versiegelt',
    fr: 'La question # est scellée avec la clé {} de {}',
    sv: 'Fråga # är förseglad med nyckeln {} av {}',
  },
  "The urn of question # is closed; it waits for a teller's key": {
    de: 'Die Urne zu Frage # ist geschlossen; sie wartet auf den Schlüssel der Zählkommission',
    fr: 'L’urne de la question # est fermée ; elle attend la clé d’un scrutateur',
    sv: 'Urnan för fråga # är stängd; den väntar på en rösträknares nyckel',
  },
  'The urn of question # was opened with the key of {}': {
    de: 'Die Urne zu Frage # wurde mit dem Schlüssel von {} geöffnet',
    fr: 'L’urne de la question # a été ouverte avec la clé de {}',
    sv: 'Urnan för fråga # öppnades med nyckeln från {}',
  },
  'Ballots of question # are stamped by key {}': {
    de: 'Die Stimmzettel zu Frage # stempelt der Schlüssel {}',
    fr: 'Les bulletins de la question # sont estampillés par la clé {}',
    sv: 'Röstsedlarna för fråga # stämplas med nyckeln {}',
  },
  "{} stopped waiting for a teller's key": {
    de: '{} wartet nicht länger auf einen Schlüssel der Zählkommission',
    fr: '{} a cessé d’attendre la clé d’un scrutateur',
    sv: '{} slutade vänta på en rösträknares nyckel',
  },
  'The urn was never opened: the vote has no result': {
    de: 'Die Urne wurde nie geöffnet: Die Abstimmung hat kein Ergebnis',
    fr: 'L’urne n’a jamais été ouverte : le vote est sans résultat',
    sv: 'Urnan öppnades aldrig: omröstningen har inget resultat',
  },
  'The rules do not allow the proxy of {}: {}': {
    de: 'Die Regeln lassen die Vertretung von {} nicht zu: {}',
    fr: 'Les règles n’admettent pas le mandataire de {} : {}',
    sv: 'Reglerna tillåter inte ombudet för {}: {}',
  },
  '{} was let in by {}': {
    de: '{} wurde eingelassen von {}',
    fr: 'L’entrée de {} a été autorisée par {}',
    sv: '{} släpptes in av {}',
  },
  "The urn cannot be opened: no teller's key is left": {
    de: 'Die Urne kann nicht geöffnet werden: Kein Schlüssel der Zählkommission ist mehr da',
    fr: 'L’urne ne peut pas être ouverte : il ne reste aucune clé de scrutateur',
    sv: 'Urnan kan inte öppnas: ingen rösträknares nyckel finns kvar',
  },
  'Question #: blank papers: #': {
    de: 'Frage #: leere Stimmzettel: #',
    fr: 'Question # : bulletins blancs : #',
    sv: 'Fråga #: blanka röstsedlar: #',
  },
  'Question #: void ballots, which no key can open: #': {
    de: 'Frage #: ungültige Stimmzettel, die kein Schlüssel öffnet: #',
    fr: 'Question # : bulletins nuls, qu’aucune clé n’ouvre : #',
    sv: 'Fråga #: ogiltiga röstsedlar, som ingen nyckel öppnar: #',
  },
  'The urn of question # is about to be closed': {
    de: 'Die Urne zu Frage # wird gleich geschlossen',
    fr: 'L’urne de la question # va être fermée',
    sv: 'Urnan för fråga # stängs strax',
  },
  'The urn of question # is open; papers given out: #': {
    de: 'Die Urne zu Frage # ist offen; ausgegebene Stimmzettel: #',
    fr: 'L’urne de la question # est ouverte ; bulletins distribués : #',
    sv: 'Urnan för fråga # är öppen; utdelade röstsedlar: #',
  },
  'Question #: no paper: {}': {
    de: 'Frage #: ohne Stimmzettel: {}',
    fr: 'Question # : sans bulletin : {}',
    sv: 'Fråga #: utan röstsedel: {}',
  },
  'Minutes by which this poll lasts longer: #': {
    de: 'Die Abstimmung dauert länger, in Minuten: #',
    fr: 'Le vote est prolongé, en minutes : #',
    sv: 'Omröstningen förlängs, i minuter: #',
  },
  'Votes for {}: {}': { de: 'Stimmen für {}: {}', fr: 'Voix pour {} : {}', sv: 'Röster för {}: {}' },
  'Question #: # of # did not vote': {
    de: 'Frage #: # von # haben nicht abgestimmt',
    fr: 'Question # : # sur # n’ont pas voté',
    sv: 'Fråga #: # av # röstade inte',
  },
  'Carried: # of # (# %), # needed of []; abstentions: #': {
    de: 'Angenommen: # von # (# %), # nötig ([]); Enthaltungen: #',
    fr: 'Adopté : # sur # (# %), # requis ([]) ; abstentions : #',
    sv: 'Bifallet: # av # (# %), # krävdes ([]); nedlagda: #',
  },
  'Not carried: # of # (# %), # needed of []; abstentions: #': {
    de: 'Nicht angenommen: # von # (# %), # nötig ([]); Enthaltungen: #',
    fr: 'Rejeté : # sur # (# %), # requis ([]) ; abstentions : #',
    sv: 'Avslaget: # av # (# %), # krävdes ([]); nedlagda: #',
  },
  'Tied: # yes, # no; the chair decides': {
    de: 'Stimmengleichheit: # Ja, # Nein; die Leitung entscheidet',
    fr: 'Égalité : # pour, # contre ; la présidence décide',
    sv: 'Lika röstetal: # ja, # nej; ordföranden avgör',
  },
  'Tied: # yes, # no; the lot decides': {
    de: 'Stimmengleichheit: # Ja, # Nein; das Los entscheidet',
    fr: 'Égalité : # pour, # contre ; le sort décide',
    sv: 'Lika röstetal: # ja, # nej; lotten avgör',
  },
  'Tied: # yes of # votes with abstentions; the chair decides': {
    de: 'Stimmengleichheit: # Ja von # Stimmen mit Enthaltungen; die Leitung entscheidet',
    fr: 'Égalité : # pour sur # voix, abstentions comprises ; la présidence décide',
    sv: 'Lika röstetal: # ja av # röster med nedlagda; ordföranden avgör',
  },
  'Tied: # yes of # votes with abstentions; the lot decides': {
    de: 'Stimmengleichheit: # Ja von # Stimmen mit Enthaltungen; das Los entscheidet',
    fr: 'Égalité : # pour sur # voix, abstentions comprises ; le sort décide',
    sv: 'Lika röstetal: # ja av # röster med nedlagda; lotten avgör',
  },
  '{} decided the tie as the chair: {}': {
    de: '{} hat bei Stimmengleichheit entschieden: {}',
    fr: '{} a départagé les voix : {}',
    sv: '{} avgjorde vid lika röstetal: {}',
  },
  '{} decided the tie by lot: {}': {
    de: '{} hat bei Stimmengleichheit losen lassen: {}',
    fr: '{} a départagé les voix par tirage au sort : {}',
    sv: '{} lät lotten avgöra vid lika röstetal: {}',
  },
  'Chosen: {}, with the most votes': {
    de: 'Gewählt: {}, mit den meisten Stimmen',
    fr: 'Choisi : {}, avec le plus de voix',
    sv: 'Valt: {}, med flest röster',
  },
  'Chosen: {}, by # of # (# %), # needed of []': {
    de: 'Gewählt: {}, mit # von # (# %), # nötig ([])',
    fr: 'Choisi : {}, par # sur # (# %), # requis ([])',
    sv: 'Valt: {}, med # av # (# %), # krävdes ([])',
  },
  'No answer has the most votes': {
    de: 'Keine Antwort hat die meisten Stimmen',
    fr: 'Aucune réponse n’a le plus de voix',
    sv: 'Inget svar har flest röster',
  },
  'No answer has the majority: # of # (# %), # needed of []': {
    de: 'Keine Antwort hat die Mehrheit: # von # (# %), # nötig ([])',
    fr: 'Aucune réponse n’a la majorité : # sur # (# %), # requis ([])',
    sv: 'Inget svar har majoritet: # av # (# %), # krävdes ([])',
  },
  'The roll was changed by {}: {} may vote ({})': {
    de: 'Stimmverzeichnis, geändert von {}: {} darf abstimmen ({})',
    fr: 'Liste des votants, modifiée par {} : {} peut voter ({})',
    sv: 'Röstlängden, ändrad av {}: {} får rösta ({})',
  },
  'The roll was changed by {}: {} may not vote any more ({})': {
    de: 'Stimmverzeichnis, geändert von {}: {} darf nicht mehr abstimmen ({})',
    fr: 'Liste des votants, modifiée par {} : {} ne peut plus voter ({})',
    sv: 'Röstlängden, ändrad av {}: {} får inte längre rösta ({})',
  },
  '{} gave {} a proxy (recorded by {}: {})': {
    de: '{} hat {} eine Vollmacht gegeben (eingetragen von {}: {})',
    fr: '{} a donné procuration à {} (enregistrée par {} : {})',
    sv: '{} gav {} fullmakt (införd av {}: {})',
  },
  '{} gave {} a proxy (recorded by {})': {
    de: '{} hat {} eine Vollmacht gegeben (eingetragen von {})',
    fr: '{} a donné procuration à {} (enregistrée par {})',
    sv: '{} gav {} fullmakt (införd av {})',
  },
  '{} gave {} a proxy': {
    de: '{} hat {} eine Vollmacht gegeben',
    fr: '{} a donné procuration à {}',
    sv: '{} gav {} fullmakt',
  },
  '{} took the proxy of {} back (recorded by {}: {})': {
    de: '{} hat die Vollmacht zurückgenommen von {} (eingetragen von {}: {})',
    fr: '{} a retiré sa procuration à {} (enregistré par {} : {})',
    sv: '{} tog tillbaka fullmakten från {} (infört av {}: {})',
  },
  '{} took the proxy of {} back (recorded by {})': {
    de: '{} hat die Vollmacht zurückgenommen von {} (eingetragen von {})',
    fr: '{} a retiré sa procuration à {} (enregistré par {})',
    sv: '{} tog tillbaka fullmakten från {} (infört av {})',
  },
  '{} took the proxy of {} back': {
    de: '{} hat die Vollmacht zurückgenommen von {}',
    fr: '{} a retiré sa procuration à {}',
    sv: '{} tog tillbaka fullmakten från {}',
  },
  '{} changed their vote for {}: {}': {
    de: '{} hat die Stimme geändert für {}: {}',
    fr: '{} a modifié la voix de {} : {}',
    sv: '{} ändrade rösten för {}: {}',
  },
  'Minutes: {} (KEY stands for your own key)': {
    de: 'Beschlussprotokoll: {} (KEY steht für Ihren eigenen Schlüssel)',
    fr: 'Procès-verbal des décisions : {} (KEY est à remplacer par votre clé)',
    sv: 'Beslutsprotokoll: {} (KEY står för din egen nyckel)',
  },
  'Digest up to here: {}': {
    de: 'Prüfsumme bis hierher: {}',
    fr: 'Empreinte jusqu’ici : {}',
    sv: 'Kontrollsumma hit: {}',
  },
  'Fingerprint of the rules and the roll: {}': {
    de: 'Fingerabdruck der Regeln und der Stimmberechtigten: {}',
    fr: 'Condensé des règles et de la liste des votants : {}',
    sv: 'Fingeravtryck av reglerna och röstlängden: {}',
  },
  'Fingerprint of this vote: {}': {
    de: 'Fingerabdruck dieser Abstimmung: {}',
    fr: 'Condensé de ce vote : {}',
    sv: 'Fingeravtryck av omröstningen: {}',
  },
  'Fingerprint of the minutes: {}': {
    de: 'Fingerabdruck des Beschlussprotokolls: {}',
    fr: 'Condensé du procès-verbal des décisions : {}',
    sv: 'Fingeravtryck av beslutsprotokollet: {}',
  },
  'The minutes are not valid: the stored facts do not match the record': {
    de: 'Das Beschlussprotokoll ist ungültig: Die gespeicherten Angaben passen nicht zum Protokoll',
    fr: 'Le procès-verbal des décisions n’est pas valable : les données enregistrées ne correspondent pas à la séance',
    sv: 'Beslutsprotokollet är ogiltigt: de sparade uppgifterna stämmer inte med mötesprotokollet',
  },
  'The record does not match its digest of line #': {
    de: 'Das Protokoll passt nicht mehr zu seiner Prüfsumme von Zeile #',
    fr: 'Le procès-verbal ne correspond plus à son empreinte de la ligne #',
    sv: 'Protokollet stämmer inte längre med sin kontrollsumma vid rad #',
  },
  '{} voted for {}: {}': {
    de: '{} hat abgestimmt für {}: {}',
    fr: '{} a voté pour {} : {}',
    sv: '{} röstade för {}: {}',
  },
}

/** Phrases for a required majority: the comparison, and the base that it applies to. */
export const assemblyPhrases: Translations = {
  'more than': { de: 'mehr als', fr: 'plus de', sv: 'mer än' },
  'at least': { de: 'mindestens', fr: 'au moins', sv: 'minst' },
  'the yes and no votes': { de: 'Ja- und Nein-Stimmen', fr: 'voix pour et contre', sv: 'ja- och nejröster' },
  'all votes with abstentions': {
    de: 'alle Stimmen mit Enthaltungen',
    fr: 'toutes les voix, abstentions comprises',
    sv: 'alla röster, nedlagda medräknade',
  },
  'those present or represented': {
    de: 'Anwesende und Vertretene',
    fr: 'présents et représentés',
    sv: 'närvarande och företrädda',
  },
  'all entitled members': {
    de: 'alle stimmberechtigten Mitglieder',
    fr: 'tous les membres ayant droit de vote',
    sv: 'alla röstberättigade medlemmar',
  },
}
