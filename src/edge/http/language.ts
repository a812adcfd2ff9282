/**
 * Picks the offered language that Accept-Language prefers (RFC 9110, 12.5.4), by primary subtag. Defaults to
 * the first one offered.
 */
export function preferredLanguage<Language extends string>(
  accepted: string,
  offered: readonly [Language, ...Language[]],
): Language {
  let [best] = offered
  let bestWeight = 0
  for (const item of accepted.split(',')) {
    const [range = '', ...parameters] = item.split(';').map((part) => part.trim().toLowerCase())
    const language = offered.find((one) => one === range.split('-')[0])
    const weight = Number(parameters.find((part) => part.startsWith('q='))?.slice(2) ?? '1')
    // With equal weights the first language wins.
    if (language === undefined || !(weight > bestWeight)) continue
    best = language
    bestWeight = weight
  }
  return best
}
