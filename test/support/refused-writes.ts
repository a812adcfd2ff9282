import { randomBytes } from 'node:crypto'
import type { Sql } from 'postgres'

/**
 * Makes the database refuse rows that match an SQL condition on `new`, with the SQLSTATE `state`, until the returned
 * function is called: `refuseWrites(sql, 'insert on membership_meetingmessagelog', "new.message = 'x'")`.
 */
export async function refuseWrites(
  sql: Sql,
  what: string,
  condition: string,
  state = 'P0001',
): Promise<() => Promise<void>> {
  const name = `refuse_${randomBytes(4).toString('hex')}`
  await sql.unsafe(`
    create function ${name}() returns trigger language plpgsql as
      $$ begin raise exception 'refused by a test' using errcode = '${state}'; end $$;
    create trigger ${name} before ${what} for each row when (${condition}) execute function ${name}()`)
  return async () => {
    await sql.unsafe(`drop function if exists ${name} cascade`)
  }
}

/** Like `refuseWrites`, but silently skips the matching rows. For a deletion the condition uses `old`. */
export async function leaveOutRows(sql: Sql, what: string, condition = 'true'): Promise<() => Promise<void>> {
  const name = `leave_out_${randomBytes(4).toString('hex')}`
  await sql.unsafe(`
    create function ${name}() returns trigger language plpgsql as $$ begin return null; end $$;
    create trigger ${name} before ${what} for each row when (${condition}) execute function ${name}()`)
  return async () => {
    await sql.unsafe(`drop function if exists ${name} cascade`)
  }
}
