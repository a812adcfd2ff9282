import type { Migrations } from '../db/schema.ts'
import type { DoorSchema } from '../hub/door.ts'

const migrations: Migrations = {
  // Rows refer to a document by number, so a deleted and recreated id is a different document. Bytes are
  // stored uncompressed, to allow range reads.
  4: `
  create table plenum.document (
    number bigint generated always as identity primary key,
    id text not null unique,
    length bigint not null,
    accessed_at timestamptz not null default now()
  ) with (fillfactor = 80);
  create index document_accessed on plenum.document (accessed_at);
  create table plenum.document_part (
    document bigint not null references plenum.document on delete cascade,
    at bigint not null,
    data bytea not null,
    primary key (document, at)
  );
  alter table plenum.document_part alter column data set storage external;
  create table plenum.document_key (
    document bigint not null references plenum.document on delete cascade,
    name bytea not null,
    value bytea not null,
    version bigint not null,
    primary key (document, name)
  );
  create table plenum.document_token (
    hash text primary key,
    document text not null,
    user_id text not null,
    permissions text not null,
    expires_at timestamptz not null
  );
  create index document_token_user on plenum.document_token (user_id);
  create index document_token_expires on plenum.document_token (expires_at);
  create table plenum.document_user (
    id text primary key,
    permissions text not null,
    changed_at timestamptz not null default now()
  );
  create table plenum.document_session (
    document bigint primary key references plenum.document on delete cascade,
    due_at timestamptz,
    failures integer not null default 0
  );
  create index document_session_due on plenum.document_session (due_at)`,
  // The quota usage of an anonymously created document; null if it was created with credentials.
  6: `alter table plenum.document add column quota_bytes bigint`,
}

/** The tables of the documents. */
export const documentSchema: DoorSchema = {
  migrations,
  noteLoss: async (tx) => await (await import('./store/restored.ts')).renumberDocuments(tx),
}
