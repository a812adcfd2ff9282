import type { Sql } from 'postgres'

/** Lets polls of one minute with this question last `seconds` instead. The server takes the deadline from the table. */
export async function shortenPolls(sql: Sql, question: string, seconds: number): Promise<void> {
  await sql.unsafe(`
    create function shorten_poll() returns trigger language plpgsql as
      $$ begin new.closes_at = now() + interval '${seconds} s'; return new; end $$;
    create trigger shorten_poll before insert on plenum.poll for each row
      when (new.question = '${question}' and new.closes_at = now() + interval '1 minute')
      execute function shorten_poll()`)
}
