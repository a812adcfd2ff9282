import { chooseTexts } from '../kit/language.ts'
import { refusalsIn } from '../kit/refusals.ts'
import { technical } from './protocol.ts'

/** The keys are errors of the server (src/meeting/) and of the page itself; # stands for a number. */
const refusals = {
  en: {
    'The poll was over before your vote could be sent': 'The poll was over before your vote could be sent.',
    'Permission denied': 'You may not do this: only the chair may.',
    'This text is reserved for the meeting record':
      'This text is reserved for the meeting record: please word it differently.',
    'This meeting is closed': 'The meeting is closed: nothing more can be said or done.',
    'There is no active poll': 'No poll is under way (any more).',
    'Vote for the wrong question received': 'Another poll is under way by now: please vote in that one.',
    'Another poll is under way': 'Another poll is under way by now: nothing was done to it.',
    'Meeting is already open': 'The meeting is open already.',
    'Meeting is already finished': 'The meeting is finished already.',
    'Meeting is not open': 'The meeting is not open: it has to be opened first.',
    'There is already an active poll': 'A poll is under way already: wait for its end, or abort it.',
    'This question was just asked, please word it differently or wait a moment':
      'This question was just asked: please word it differently, or wait a moment.',
    'User to kick not found': 'This person is not here any more.',
    'You cannot disconnect yourself': 'You cannot remove yourself.',
    'The meeting database is not available, please try again':
      'The database of the meeting does not answer: please try again in a moment.',
    'The meeting is very busy, please try again':
      'Too much is being said at the moment: please try again in a moment.',
    'Question too long, at most # characters':
      'The question is too long: at most # characters. Please make it shorter.',
    'Answer too long, at most # characters':
      'An answer is too long: at most # characters. Please make it shorter.',
    'Too many answers, at most #': 'There are too many answers: at most # are possible.',
    'Too few answers, at least #': 'There are too few answers: at least # are needed.',
    'The answers must be different': 'The answers must be different.',
    'Invalid or no minutes, from # to #': 'The time is # to # minutes.',
  },
  de: {
    'The poll was over before your vote could be sent':
      'Die Abstimmung war vorbei, bevor Ihre Stimme gesendet werden konnte.',
    'Permission denied': 'Dazu sind Sie nicht berechtigt: Das darf nur die Leitung.',
    'This text is reserved for the meeting record':
      'Dieser Text ist dem Protokoll vorbehalten: Bitte formulieren Sie ihn anders.',
    'This meeting is closed':
      'Die Versammlung ist geschlossen: Es kann nichts mehr gesagt oder getan werden.',
    'There is no active poll': 'Es läuft keine Abstimmung (mehr).',
    'Vote for the wrong question received':
      'Inzwischen läuft eine andere Abstimmung: Bitte stimmen Sie dort ab.',
    'Another poll is under way': 'Inzwischen läuft eine andere Abstimmung: An ihr wurde nichts geändert.',
    'Meeting is already open': 'Die Versammlung ist bereits eröffnet.',
    'Meeting is already finished': 'Die Versammlung ist bereits beendet.',
    'Meeting is not open': 'Die Versammlung ist nicht eröffnet: Sie muss erst eröffnet werden.',
    'There is already an active poll':
      'Es läuft bereits eine Abstimmung: Warten Sie ihr Ende ab, oder brechen Sie sie ab.',
    'This question was just asked, please word it differently or wait a moment':
      'Diese Frage wurde gerade erst gestellt: Warten Sie einen Moment oder formulieren Sie sie anders.',
    'User to kick not found': 'Diese Person ist nicht mehr da.',
    'You cannot disconnect yourself': 'Sie können sich nicht selbst entfernen.',
    'The meeting database is not available, please try again':
      'Die Datenbank der Versammlung antwortet nicht: Versuchen Sie es gleich noch einmal.',
    'The meeting is very busy, please try again':
      'Gerade wird zu viel gesagt: Versuchen Sie es gleich noch einmal.',
    'Question too long, at most # characters':
      'Die Frage ist zu lang: höchstens # Zeichen. Bitte kürzen Sie sie.',
    'Answer too long, at most # characters':
      'Eine Antwort ist zu lang: höchstens # Zeichen. Bitte kürzen Sie sie.',
    'Too many answers, at most #': 'Es sind zu viele Antworten: höchstens # sind möglich.',
    'Too few answers, at least #': 'Es sind zu wenige Antworten: mindestens # werden gebraucht.',
    'The answers must be different': 'Die Antworten müssen verschieden sein.',
    'Invalid or no minutes, from # to #': 'Die Zeit beträgt # bis # Minuten.',
  },
  fr: {
    'The poll was over before your vote could be sent':
      'Le vote était terminé avant que votre voix ait pu être envoyée.',
    'Permission denied': 'Vous n’en avez pas le droit : seule la présidence l’a.',
    'This text is reserved for the meeting record':
      'Ce texte est réservé au procès-verbal : formulez-le autrement.',
    'This meeting is closed': 'La réunion est close : on ne peut plus rien y dire ni y faire.',
    'There is no active poll': 'Aucun vote n’est (ou n’est plus) en cours.',
    'Vote for the wrong question received': 'Un autre vote est en cours entre-temps : votez dans celui-là.',
    'Another poll is under way': 'Un autre vote est en cours : rien n’y a été changé.',
    'Meeting is already open': 'La réunion est déjà ouverte.',
    'Meeting is already finished': 'La réunion est déjà terminée.',
    'Meeting is not open': 'La réunion n’est pas ouverte : il faut d’abord l’ouvrir.',
    'There is already an active poll': 'Un vote est déjà en cours : attendez sa fin, ou interrompez-le.',
    'This question was just asked, please word it differently or wait a moment':
      'Cette question vient d’être posée : attendez un instant ou formulez-la autrement.',
    'User to kick not found': 'Cette personne n’est plus là.',
    'You cannot disconnect yourself': 'Vous ne pouvez pas vous exclure vous-même.',
    'The meeting database is not available, please try again':
      'La base de données de la réunion ne répond pas : réessayez dans un instant.',
    'The meeting is very busy, please try again': 'La réunion est surchargée : réessayez dans un instant.',
    'Question too long, at most # characters':
      'La question est trop longue : # caractères au plus. Raccourcissez-la.',
    'Answer too long, at most # characters':
      'Une réponse est trop longue : # caractères au plus. Raccourcissez-la.',
    'Too many answers, at most #': 'Il y a trop de réponses : # au plus.',
    'Too few answers, at least #': 'Il y a trop peu de réponses : il en faut au moins #.',
    'The answers must be different': 'Les réponses doivent être différentes.',
    'Invalid or no minutes, from # to #': 'La durée est de # à # minutes.',
  },
  sv: {
    'The poll was over before your vote could be sent': 'Omröstningen var slut innan din röst kunde skickas.',
    'Permission denied': 'Det har du inte rätt till: bara ordföranden får det.',
    'This text is reserved for the meeting record':
      'Den texten är förbehållen protokollet: formulera om den.',
    'This meeting is closed': 'Mötet är stängt: inget mer kan sägas eller göras.',
    'There is no active poll': 'Ingen omröstning pågår (längre).',
    'Vote for the wrong question received': 'En annan omröstning pågår nu: rösta i den.',
    'Another poll is under way': 'En annan omröstning pågår nu: inget har ändrats i den.',
    'Meeting is already open': 'Mötet är redan öppnat.',
    'Meeting is already finished': 'Mötet är redan avslutat.',
    'Meeting is not open': 'Mötet är inte öppet: det måste öppnas först.',
    'There is already an active poll':
      'En omröstning pågår redan: vänta tills den är slut, eller avbryt den.',
    'This question was just asked, please word it differently or wait a moment':
      'Frågan ställdes alldeles nyss: vänta ett ögonblick eller formulera om den.',
    'User to kick not found': 'Personen är inte kvar.',
    'You cannot disconnect yourself': 'Du kan inte ta bort dig själv.',
    'The meeting database is not available, please try again':
      'Mötets databas svarar inte: försök igen om ett ögonblick.',
    'The meeting is very busy, please try again': 'Mötet är överbelastat: försök igen om ett ögonblick.',
    'Question too long, at most # characters': 'Frågan är för lång: högst # tecken. Gör den kortare.',
    'Answer too long, at most # characters': 'Ett svar är för långt: högst # tecken. Gör det kortare.',
    'Too many answers, at most #': 'Det är för många svar: högst # är möjliga.',
    'Too few answers, at least #': 'Det är för få svar: minst # behövs.',
    'The answers must be different': 'Svaren måste vara olika.',
    'Invalid or no minutes, from # to #': 'Tiden är # till # minuter.',
  },
}

/** Translates an error of the server for a reader of these languages. */
export function explain(said: string, wanted = navigator.languages): string {
  const { texts, language } = chooseTexts(refusals, wanted)
  return refusalsIn(language, texts, technical)(said)
}
