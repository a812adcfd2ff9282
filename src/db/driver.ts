import type postgres from 'postgres'
import type { ISql } from 'postgres'

/** Gives `sql` the driver's whole type (see build/narrow-driver.d.ts). A function that uses this cannot run in a thread. */
export const asDriver = (sql: Pick<ISql, 'unsafe'>): postgres.ISql => sql as postgres.ISql
