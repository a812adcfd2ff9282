/** Type OIDs and their array OIDs (PostgreSQL's pg_type.dat), for the array types that statements may use. */
export const arrayTypes: readonly (readonly [type: number, array: number])[] = [
  [16, 1000], // boolean
  [17, 1001], // bytea
  [20, 1016], // bigint
  [21, 1005], // smallint
  [23, 1007], // integer
  [25, 1009], // text
  [27, 1010], // tid
  [701, 1022], // double precision
  [1043, 1015], // varchar
  [1184, 1185], // timestamptz
  [2950, 2951], // uuid
  [3802, 3807], // jsonb
]
