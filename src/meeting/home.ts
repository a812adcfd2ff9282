import type { InLanguages } from '../edge/notice.ts'

/** The home page's text for visitors who arrive without their link. */
export const home: InLanguages = {
  en: [
    'General assemblies are held here',
    'To take part in one, open the link that your association has given you. It leads to your own place.',
  ],
  de: [
    'Hier finden Versammlungen statt',
    'Um teilzunehmen, öffnen Sie den Link, den Sie von Ihrem Verein bekommen haben. Er führt zu Ihrem eigenen Platz.',
  ],
  fr: [
    'Ici se tiennent des assemblées générales',
    'Pour participer, ouvrez le lien que votre association vous a donné. Il mène à votre propre place.',
  ],
  sv: [
    'Här hålls möten',
    'För att delta, öppna länken som du har fått av din förening. Den leder till din egen plats.',
  ],
}
