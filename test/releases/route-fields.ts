import { describeRoutes, splitAnswer } from '../../release/route-fields.ts'

const needsWord = ' needs only:'

/** The lines of the interface for the fields of all declared routes. */
export function listRouteFields(): string[] {
  return Object.values(describeRoutes()).flatMap((table) =>
    table.flatMap((described) => {
      const name = described.name.replace(/:\w+/g, '*')
      const { like, more } = splitAnswer(described, table)
      const nothing = [{ path: '', needs: [] }]
      const parts = {
        query: described.query.length > 0 ? described.query : nothing,
        body: described.body.length > 0 ? described.body : nothing,
        answer: more,
      }
      const lines = Object.entries(parts).flatMap(([part, fields]) =>
        fields.map(({ path, type, needs }) =>
          needs
            ? [`${part} ${name} ${path || '.'}${needsWord}`, ...needs].join(' ')
            : `${part} ${name} ${path}: ${type}`,
        ),
      )
      return like ? [...lines, `answer ${name} is like ${like}`] : lines
    }),
  )
}

/** Whether a recorded line lists the fields that a request needed, and those are still enough. */
export function needsNoMore(recorded: string, present: ReadonlySet<string>): boolean {
  const [subject, enough] = recorded.split(needsWord)
  if (enough === undefined) return false
  return [...present]
    .filter((line) => line.startsWith(subject + needsWord))
    .some((line) =>
      line
        .split(needsWord)[1]
        .split(' ')
        .every((name) => enough.split(' ').includes(name)),
    )
}
