/** Whether the value of Accept-Encoding allows this coding (RFC 9110, 12.5.3). */
export function acceptsEncoding(accepted: string, wanted: string): boolean {
  const weights = new Map(
    accepted.split(',').map((item) => {
      const [coding = '', ...parameters] = item.split(';').map((part) => part.trim().toLowerCase())
      const weight = parameters.find((part) => part.startsWith('q='))?.slice(2) ?? '1'
      return [coding, Number(weight)]
    }),
  )
  return (weights.get(wanted) ?? weights.get('*') ?? 0) > 0
}
