/** Writes out a day that is given as YYYY-MM-DD. */
export const dayText = (day: string, language: string): string =>
  new Date(day).toLocaleDateString(language === 'en' ? 'en-GB' : language, {
    dateStyle: 'long',
    timeZone: 'UTC',
  })
