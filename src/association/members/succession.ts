// Who leaves the board after elections, as far as their titles and names show. It is only a proposal. Pure functions.

/** One election for the board. `isDue`: the board has yet to follow it. `hasRunOff`: the others may still win. */
export type BoardElection = Readonly<{
  meeting: number
  office: string
  winners: readonly string[]
  losers: readonly string[]
  hasRunOff: boolean
  isDue: boolean
}>

/** Somebody's seat, or candidacy, in the election of a meeting. */
export type Seat = Readonly<{ name: string; office: string; meeting: number; isDue: boolean }>

const filler =
  /\(.*?\)|\d{4}|[^\p{L}\d]|(?<!\p{L})(?:(?:re)?[eé]lect(?:ion)?|(?:neu)?wahl|elección|val|of|for|to|the|an?|de[lrs]?|eine[rs]|du|l[ae]|el|av)(?!\p{L})/giu

/** "Election of the Treasurer 2027" and "Treasurer" are one office. */
const officeKey = ({ office }: BoardElection): string => office.replace(filler, '').toLowerCase()

const body =
  /board|committee|council|member|director|trustee|beisitz|vorstand(?!s)|mitglied|beirat|conseil|membre|administrat|ledam|styrelse|suppleant|vocal|junta|miembro/i

/** The seats of a body are often up in turn, so only an office of one person has a known holder. */
const isSingleOffice = (election: BoardElection): boolean =>
  election.winners.length === 1 && officeKey(election) !== '' && !body.test(election.office)

/**
 * Plays the elections, the oldest first. Returns the winners of those that are due, and those whose seat was up: the
 * last holder of the office, and whoever stood in vain and is known to hold no other.
 */
export function planSuccession(elections: readonly BoardElection[]): Record<'winners' | 'leaving', Seat[]> {
  const holders = new Map<string, Seat>()
  const won: Seat[] = []
  const lost: Seat[] = []
  for (const election of elections) {
    const { meeting, office, isDue, hasRunOff } = election
    const seatOf = (name: string): Seat => ({ name, office, meeting, isDue })
    const [winner] = election.winners.map(seatOf)
    const former = holders.get(officeKey(election))
    if (winner && isSingleOffice(election)) {
      if (former && isDue && former.meeting !== meeting) lost.push(seatOf(former.name))
      if (former?.meeting === meeting) won.push(former)
      holders.set(officeKey(election), winner)
    } else won.push(...election.winners.map(seatOf))
    if (isDue && !hasRunOff) lost.push(...election.losers.map(seatOf))
  }
  const winners = [...holders.values(), ...won].filter(({ isDue }) => isDue)
  const staying = new Set([...holders.values(), ...winners].map(({ name }) => name))
  const leaving = lost.filter(
    ({ name }, at) => !staying.has(name) && lost.findIndex((one) => one.name === name) === at,
  )
  return { winners, leaving }
}
