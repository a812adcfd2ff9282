import type { LogEntry } from '../log/log.ts'

type Labels = Readonly<Record<string, string>>

/** A counter, exported as `plenum_NAME_total`. Doors that use the same name share it. */
type CounterDefinition = Readonly<{
  help: string
  labels?: readonly string[]
  /** Whether the status page shows it, as `NAMEPerSecond`. */
  perSecond?: true
}>

/** A number or, if it has a label, one number per label value. `stats` is null if the door is not served here. */
type FigureDefinition<Stats> = Readonly<{
  help: string
  label?: string
  read(stats: Stats | null): number | Readonly<Record<string, number>>
}>

/**
 * A door's metrics. Label values must be our own constants, never text from clients or the database. (Method
 * syntax makes every door's table assignable to plain `MetricTable`.)
 */
export type MetricTable<
  Entry extends LogEntry = LogEntry,
  Stats = unknown,
  Counter extends string = string,
> = Readonly<{
  counters: Readonly<Record<Counter, CounterDefinition>>
  /** The counter that a log entry increments, if any. */
  counted?(entry: Entry): readonly [counter: NoInfer<Counter>, labels: Labels] | null
  /** Gauges, exported as `plenum_NAME`. */
  gauges: Readonly<Record<string, FigureDefinition<Stats>>>
  /** Counters that the door maintains itself, exported as `plenum_NAME_total`. */
  totals?: Readonly<Record<string, FigureDefinition<Stats>>>
  /** What the status page shows over time. */
  series?: SeriesTable<Stats>
}>

export type SeriesTable<Stats> = Readonly<Record<string, SeriesDefinition<Stats>>>
type SeriesDefinition<Stats> = { read(stats: Stats | null): number }['read']

/** Creates a table and infers its counter names: `metricTable<Entry, Stats>()({ ... })`. */
export const metricTable =
  <Entry extends LogEntry, Stats>() =>
  <const Counter extends string>(table: MetricTable<Entry, Stats, Counter>) =>
    table
