-- Plenum's tables after all migrations, grouped by the door that owns them.
-- "npm run docs" generates this file from a migrated PostgreSQL. It is for reading: "plenum migrate" sets up a database.
-- The migrations in the source (schema.ts) have the functions, and comments on what the columns mean.

--
-- The server (src/db).
--

CREATE TABLE plenum.acme (
  name text NOT NULL,
  body text NOT NULL,
  PRIMARY KEY (name)
);

CREATE TABLE plenum.cluster (
  id uuid NOT NULL DEFAULT gen_random_uuid(),
  secret bytea NOT NULL DEFAULT uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())
);

CREATE TABLE plenum.lease (
  door text NOT NULL,
  epoch bigint NOT NULL,
  PRIMARY KEY (door)
);

CREATE TABLE plenum.migration (
  version integer NOT NULL,
  applied_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (version)
);

CREATE TABLE plenum.node (
  number integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  name text NOT NULL,
  started_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (number)
);

CREATE TABLE plenum.offsite (
  one boolean NOT NULL DEFAULT true,
  url text NOT NULL,
  region text,
  login text NOT NULL,
  password text NOT NULL,
  recipient text NOT NULL,
  copied_at timestamp with time zone,
  activity text,
  next_at timestamp with time zone NOT NULL DEFAULT now(),
  failure text,
  milestone text,
  inventory jsonb NOT NULL DEFAULT '{}'::jsonb,
  PRIMARY KEY (one),
  CHECK (one)
);

CREATE TABLE plenum.owed_rewrite (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  table_name text NOT NULL,
  owed_at timestamp with time zone NOT NULL DEFAULT now(),
  old_file oid,
  PRIMARY KEY (id)
);

CREATE TABLE plenum.restore (
  lost_since timestamp with time zone NOT NULL,
  is_copy boolean NOT NULL,
  takeover_url text,
  real_at timestamp with time zone,
  is_reviewed boolean NOT NULL DEFAULT false
);

CREATE TABLE plenum.room (
  name text NOT NULL,
  node integer NOT NULL,
  term bigint NOT NULL DEFAULT 1,
  PRIMARY KEY (name)
);
CREATE INDEX room_node ON plenum.room (node);

CREATE TABLE plenum.secret_backup (
  name text NOT NULL,
  place text NOT NULL,
  location text NOT NULL,
  made timestamp with time zone NOT NULL,
  PRIMARY KEY (name),
  CHECK (place = ANY (ARRAY['local'::text, 'offsite'::text]))
);

--
-- The meeting door (src/meeting).
--

CREATE TABLE plenum.act (
  meeting_id bigint NOT NULL,
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  act jsonb NOT NULL,
  done_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (meeting_id, id)
);

CREATE TABLE plenum.adjournment (
  meeting_id bigint NOT NULL,
  adjourned_at timestamp with time zone NOT NULL,
  stated_by text,
  resumed_at timestamp with time zone,
  attendance jsonb,
  PRIMARY KEY (meeting_id, adjourned_at)
);

CREATE TABLE plenum.advance_form (
  meeting_id bigint NOT NULL,
  code text NOT NULL,
  printed jsonb,
  printed_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (meeting_id, code)
);

CREATE TABLE plenum.advance_question (
  meeting_id bigint NOT NULL,
  version text NOT NULL,
  asked jsonb NOT NULL,
  PRIMARY KEY (meeting_id, version)
);

CREATE TABLE plenum.apology (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  sent_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (meeting_id, member_id)
);

CREATE TABLE plenum.assembly (
  meeting_id bigint NOT NULL,
  rules jsonb NOT NULL,
  changed_by bigint NOT NULL,
  changed_at timestamp with time zone NOT NULL DEFAULT now(),
  roll_fixed_at timestamp with time zone,
  quorate boolean,
  opening jsonb,
  closing text,
  record_after bigint NOT NULL DEFAULT 0,
  opened_agenda jsonb,
  deleted_item integer NOT NULL DEFAULT 0,
  silent_since timestamp with time zone,
  silence_noted_at timestamp with time zone,
  stayed_at timestamp with time zone,
  opened_board integer[],
  former_board integer[],
  PRIMARY KEY (meeting_id)
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.assembly REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda,deleted_item,silent_since,silence_noted_at,stayed_at,opened_board,former_board}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.assembly REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda,deleted_item,silent_since,silence_noted_at,stayed_at,opened_board,former_board}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.assembly REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after,opened_agenda,deleted_item,silent_since,silence_noted_at,stayed_at,opened_board,former_board}');

CREATE TABLE plenum.attendance (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  entered_at timestamp with time zone NOT NULL DEFAULT now(),
  left_at timestamp with time zone,
  attended_at timestamp with time zone,
  acted_at timestamp with time zone,
  is_gone boolean NOT NULL DEFAULT false,
  is_not_back boolean NOT NULL DEFAULT false,
  PRIMARY KEY (meeting_id, member_id)
);
CREATE INDEX attendance_present ON plenum.attendance (meeting_id) WHERE left_at IS NULL;

CREATE TABLE plenum.ballot (
  poll_id integer NOT NULL,
  hash bytea NOT NULL,
  body bytea NOT NULL,
  stamp bytea NOT NULL,
  PRIMARY KEY (poll_id, hash),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE
);

CREATE TABLE plenum.ballot_key (
  poll_id integer NOT NULL,
  public_key bytea NOT NULL,
  private_key bytea,
  stamp_public bytea NOT NULL,
  stamp_private bytea,
  PRIMARY KEY (poll_id),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE
);

CREATE TABLE plenum.ban (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  banned_by bigint NOT NULL,
  banned_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (meeting_id, member_id)
);

CREATE TABLE plenum.booth (
  meeting_id bigint NOT NULL,
  key_hash text NOT NULL,
  PRIMARY KEY (meeting_id)
);

CREATE TABLE plenum.booth_visit (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  poll_id integer NOT NULL,
  member_id bigint NOT NULL,
  opened_by bigint NOT NULL,
  closed boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE
);
CREATE INDEX booth_visit_poll ON plenum.booth_visit (poll_id);

CREATE TABLE plenum.candidacy (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  item_id integer NOT NULL,
  changed_at timestamp with time zone NOT NULL,
  PRIMARY KEY (meeting_id, member_id, item_id)
);

CREATE TABLE plenum.check_in (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  way text NOT NULL,
  checked_by bigint NOT NULL,
  came timestamp with time zone NOT NULL DEFAULT clock_timestamp(),
  went timestamp with time zone,
  undone_by bigint,
  undone_before bigint,
  PRIMARY KEY (meeting_id, member_id, came),
  CHECK (way = ANY (ARRAY['device'::text, 'paper'::text, 'booth'::text]))
);
CREATE UNIQUE INDEX check_in_present ON plenum.check_in (meeting_id, member_id) WHERE went IS NULL;

CREATE TABLE plenum.circumstances (
  meeting_id bigint NOT NULL,
  facts jsonb NOT NULL,
  PRIMARY KEY (meeting_id)
);

CREATE TABLE plenum.command (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  id text NOT NULL,
  done_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (meeting_id, member_id, id)
);

CREATE TABLE plenum.comment (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  member_id bigint,
  name text NOT NULL,
  is_officer boolean NOT NULL,
  text text NOT NULL,
  tag text,
  hidden jsonb,
  written_at timestamp with time zone NOT NULL DEFAULT now(),
  mail_at timestamp with time zone NOT NULL,
  PRIMARY KEY (id)
);
CREATE INDEX comment_meeting ON plenum.comment (meeting_id);

CREATE TABLE plenum.count_demand (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  poll_id integer NOT NULL,
  member_id bigint,
  name text NOT NULL,
  recorded_by text,
  demanded_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (id),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE
);
CREATE INDEX count_demand_poll ON plenum.count_demand (poll_id);

CREATE TABLE plenum.decision (
  meeting_id bigint NOT NULL,
  version integer NOT NULL,
  place integer NOT NULL,
  decided_at timestamp with time zone NOT NULL,
  day date NOT NULL,
  subject text NOT NULL,
  wording text NOT NULL,
  verdict text NOT NULL,
  score text NOT NULL,
  result jsonb NOT NULL,
  is_corrected boolean NOT NULL,
  words tsvector NOT NULL,
  figures jsonb,
  worded jsonb,
  ranked jsonb,
  PRIMARY KEY (meeting_id, place),
  FOREIGN KEY (meeting_id, version) REFERENCES plenum.minutes(meeting_id, version) ON DELETE CASCADE
);
CREATE INDEX decision_order ON plenum.decision (decided_at DESC, meeting_id DESC, place);
CREATE INDEX decision_words ON plenum.decision USING gin (words) WITH (fastupdate=off);

CREATE TABLE plenum.details (
  meeting_id bigint NOT NULL,
  association text NOT NULL DEFAULT ''::text,
  kind text NOT NULL DEFAULT ''::text,
  place text NOT NULL DEFAULT ''::text,
  timezone text NOT NULL DEFAULT ''::text,
  call_url text NOT NULL DEFAULT ''::text,
  register text NOT NULL DEFAULT ''::text,
  convened jsonb,
  unseen text[] NOT NULL DEFAULT '{}'::text[],
  at_table boolean NOT NULL DEFAULT false,
  typed_up_by text,
  PRIMARY KEY (meeting_id),
  CHECK (call_url = ''::text OR call_url ~* '^https?://'::text)
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.details REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.details REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.details REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{unseen}');

CREATE TABLE plenum.elected (
  meeting_id bigint NOT NULL,
  item_id integer NOT NULL,
  name text NOT NULL,
  born_on date,
  residence text NOT NULL,
  PRIMARY KEY (meeting_id, item_id, name)
);

CREATE TABLE plenum.election (
  meeting_id bigint NOT NULL,
  stage text NOT NULL,
  group_name text NOT NULL DEFAULT 'Ed25519'::text,
  tellers integer NOT NULL,
  threshold integer NOT NULL,
  attempt integer NOT NULL DEFAULT 1,
  description text,
  fingerprint text,
  seconds bigint,
  server_key text,
  is_ranked boolean NOT NULL DEFAULT false,
  per_paper numeric,
  result text,
  codes text[],
  lot uuid NOT NULL DEFAULT gen_random_uuid(),
  uuid text,
  trustee text,
  statement text,
  setup_code text,
  basis text,
  trustees text,
  has_proofs boolean NOT NULL DEFAULT false,
  tally_event text,
  server_proofs text,
  round text,
  round_due timestamp with time zone,
  remind_at timestamp with time zone,
  reminders integer NOT NULL DEFAULT 0,
  watched_at timestamp with time zone NOT NULL DEFAULT '-infinity'::timestamp with time zone,
  PRIMARY KEY (meeting_id),
  CHECK (stage = ANY (ARRAY['keys'::text, 'ready'::text, 'voting'::text, 'tallying'::text, 'shuffling'::text, 'decrypting'::text, 'finishing'::text, 'done'::text, 'abandoned'::text]))
);

CREATE TABLE plenum.election_credential (
  meeting_id bigint NOT NULL,
  credential text NOT NULL,
  secret text,
  shares numeric,
  member_id bigint,
  code text,
  cast_at timestamp with time zone,
  ballots integer NOT NULL DEFAULT 0,
  PRIMARY KEY (meeting_id, credential),
  UNIQUE (meeting_id, member_id)
);

CREATE TABLE plenum.election_event (
  meeting_id bigint NOT NULL,
  height integer NOT NULL,
  hash text NOT NULL,
  code text,
  bytes bytea NOT NULL,
  PRIMARY KEY (meeting_id, height),
  UNIQUE (meeting_id, code)
);

CREATE TABLE plenum.election_teller (
  meeting_id bigint NOT NULL,
  place integer NOT NULL,
  member_id bigint NOT NULL,
  certificate text,
  polynomial text,
  output text,
  shuffle text,
  decryption text,
  signs boolean NOT NULL DEFAULT false,
  setup text,
  tally text,
  shuffle_proof text,
  decryption_proof text,
  refusal text,
  PRIMARY KEY (meeting_id, place)
);

CREATE TABLE plenum.elector (
  poll_id integer NOT NULL,
  member_id bigint NOT NULL,
  holder_id bigint,
  barred boolean NOT NULL DEFAULT false,
  PRIMARY KEY (poll_id, member_id),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE
);

CREATE TABLE plenum.erased_run_off (
  meeting bigint NOT NULL,
  run_off_of bigint NOT NULL,
  title text NOT NULL,
  code text NOT NULL,
  contests jsonb NOT NULL,
  winners jsonb NOT NULL,
  repeated_in bigint,
  PRIMARY KEY (meeting)
);

CREATE TABLE plenum.floor (
  meeting_id bigint NOT NULL,
  open boolean NOT NULL DEFAULT true,
  question text,
  seconds integer,
  PRIMARY KEY (meeting_id)
);

CREATE TABLE plenum.guest (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  name text NOT NULL,
  PRIMARY KEY (meeting_id, member_id)
);

CREATE TABLE plenum.hand (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  yes boolean NOT NULL,
  PRIMARY KEY (meeting_id, member_id)
);

CREATE TABLE plenum.item (
  meeting_id bigint NOT NULL,
  id integer NOT NULL,
  "position" integer NOT NULL,
  label text NOT NULL,
  kind text NOT NULL,
  parent_id integer,
  title text NOT NULL,
  text text NOT NULL DEFAULT ''::text,
  mover text NOT NULL DEFAULT ''::text,
  proposed_by bigint,
  proposed boolean NOT NULL DEFAULT false,
  draft jsonb,
  state text NOT NULL DEFAULT 'planned'::text,
  started_at timestamp with time zone,
  ended_at timestamp with time zone,
  notes text NOT NULL DEFAULT ''::text,
  whole_at timestamp with time zone NOT NULL DEFAULT now(),
  candidates jsonb NOT NULL DEFAULT '[]'::jsonb,
  moved_text text,
  original_text text,
  nominations_closed boolean,
  withdrawals jsonb,
  vote_id bigint,
  seconder text,
  approves bigint,
  moved_title text,
  is_task boolean,
  follow_up jsonb,
  followed_up_at timestamp with time zone,
  origin jsonb,
  relation text,
  separately boolean,
  was_heading boolean,
  attached_at timestamp with time zone,
  background text,
  as_moved jsonb,
  has_fallen boolean,
  recommends text,
  recommended_by text,
  recommended_for text,
  numbers text,
  original_numbers text,
  is_declined boolean,
  present_wording text,
  PRIMARY KEY (meeting_id, id),
  CHECK (kind = ANY (ARRAY['report'::text, 'motion'::text, 'amendment'::text, 'election'::text, 'other'::text])),
  CHECK (recommends = ANY (ARRAY[''::text, 'accept'::text, 'reject'::text, 'refer'::text])),
  CHECK (relation = ANY (ARRAY['clause'::text, 'rival'::text, 'independent'::text])),
  CHECK (state = ANY (ARRAY['planned'::text, 'now'::text, 'done'::text, 'withdrawn'::text, 'postponed'::text]))
);
CREATE INDEX item_approves ON plenum.item (approves) WHERE approves IS NOT NULL;
CREATE TRIGGER detach_papers AFTER DELETE ON plenum.item FOR EACH ROW EXECUTE FUNCTION plenum.detach_papers();
CREATE TRIGGER note_delete AFTER DELETE ON plenum.item REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.item REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.item REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id,id}', '{started_at,ended_at,whole_at,label,is_task,follow_up,followed_up_at,origin}');

CREATE TABLE plenum.item_act (
  meeting_id bigint NOT NULL,
  item_id integer NOT NULL,
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  member_id bigint,
  act jsonb NOT NULL,
  acted_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (meeting_id, item_id, id)
);

CREATE TABLE plenum.line (
  meeting_id bigint NOT NULL,
  line_id bigint NOT NULL,
  code text NOT NULL,
  "values" json NOT NULL,
  PRIMARY KEY (meeting_id, line_id)
);

CREATE TABLE plenum.long_backlog (
  node uuid NOT NULL,
  oldest_at timestamp with time zone NOT NULL,
  seen_at timestamp with time zone NOT NULL,
  PRIMARY KEY (node)
);

CREATE TABLE plenum.long_clock (
  one boolean NOT NULL DEFAULT true,
  seen_at timestamp with time zone NOT NULL,
  refused_at timestamp with time zone,
  PRIMARY KEY (one),
  CHECK (one)
);

CREATE TABLE plenum.long_form (
  meeting_id bigint NOT NULL,
  code text NOT NULL,
  versions jsonb NOT NULL,
  PRIMARY KEY (meeting_id, code)
);

CREATE TABLE plenum.long_incident (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  happened_at timestamp with time zone NOT NULL DEFAULT now(),
  incident jsonb NOT NULL,
  ids jsonb,
  PRIMARY KEY (id)
);
CREATE INDEX long_incident_type ON plenum.long_incident (meeting_id, (incident ->> 'type'::text));

CREATE TABLE plenum.long_vote (
  meeting_id bigint NOT NULL,
  phase text NOT NULL DEFAULT 'draft'::text,
  until timestamp with time zone NOT NULL,
  nominations_until timestamp with time zone,
  text text NOT NULL DEFAULT ''::text,
  terms jsonb,
  planned_at timestamp with time zone NOT NULL DEFAULT now(),
  has_news boolean NOT NULL DEFAULT false,
  opened_at timestamp with time zone,
  closed_at timestamp with time zone,
  ending text,
  secret jsonb,
  chair_id bigint,
  in_charge bigint[],
  held_until timestamp with time zone,
  seat_lot uuid NOT NULL DEFAULT gen_random_uuid(),
  run_off_of bigint,
  made_as text,
  PRIMARY KEY (meeting_id),
  CHECK (ending = ANY (ARRAY['time'::text, 'decided'::text, 'calledOff'::text])),
  CHECK (made_as = ANY (ARRAY['board'::text, 'members'::text, 'election'::text])),
  CHECK (phase = ANY (ARRAY['draft'::text, 'waiting'::text, 'open'::text, 'collecting'::text, 'interrupted'::text, 'counting'::text, 'counted'::text, 'over'::text]))
);
CREATE INDEX long_vote_running ON plenum.long_vote (until) WHERE phase <> 'over'::text;
CREATE TRIGGER note_delete AFTER DELETE ON plenum.long_vote REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.long_vote REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.long_vote REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}');

CREATE TABLE plenum.mandate (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  principal_id bigint NOT NULL,
  holder_id bigint NOT NULL,
  source text NOT NULL,
  note text,
  granted_by bigint NOT NULL,
  granted_at timestamp with time zone NOT NULL DEFAULT now(),
  ended_by bigint,
  ended_at timestamp with time zone,
  unsaid boolean NOT NULL DEFAULT false,
  told_void boolean NOT NULL DEFAULT false,
  to_chair boolean NOT NULL DEFAULT false,
  is_exception boolean NOT NULL DEFAULT false,
  is_resting boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  CHECK (source = ANY (ARRAY['self'::text, 'chair'::text, 'operator'::text]))
);
CREATE INDEX mandate_resting ON plenum.mandate (meeting_id) WHERE is_resting;
CREATE UNIQUE INDEX mandate_valid ON plenum.mandate (meeting_id, principal_id) WHERE ended_at IS NULL;
CREATE TRIGGER note_delete AFTER DELETE ON plenum.mandate REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.mandate REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.mandate REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{granted_by,ended_by,unsaid,told_void,is_exception,is_resting}');

CREATE TABLE plenum.minutes (
  meeting_id bigint NOT NULL,
  version integer NOT NULL,
  line_id bigint NOT NULL,
  facts text NOT NULL,
  key text,
  signature text,
  made_at timestamp with time zone NOT NULL DEFAULT now(),
  is_listed boolean NOT NULL DEFAULT false,
  rewording text,
  was_approved_in_full boolean NOT NULL DEFAULT false,
  rereading text,
  PRIMARY KEY (meeting_id, version),
  CHECK (rereading = ANY (ARRAY['possible'::text, 'found'::text])),
  CHECK (rewording = ANY (ARRAY['possible'::text, 'found'::text]))
);
CREATE INDEX minutes_made ON plenum.minutes (made_at);
CREATE INDEX minutes_unlisted ON plenum.minutes (meeting_id) WHERE NOT is_listed;

CREATE TABLE plenum.minutes_note (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  version integer NOT NULL,
  kind text NOT NULL,
  member_id bigint NOT NULL,
  name text NOT NULL,
  text text NOT NULL,
  key text,
  signature text,
  added text NOT NULL,
  written jsonb,
  made_at timestamp with time zone DEFAULT clock_timestamp(),
  PRIMARY KEY (id),
  CHECK (kind = ANY (ARRAY['correction'::text, 'approval'::text, 'writeup'::text, 'supplement'::text]))
);

CREATE TABLE plenum.office (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  name text NOT NULL,
  role text NOT NULL,
  appointed_by bigint NOT NULL,
  from_at timestamp with time zone NOT NULL DEFAULT clock_timestamp(),
  to_at timestamp with time zone,
  replaced jsonb,
  CHECK (role = ANY (ARRAY['chair'::text, 'secretary'::text, 'teller'::text, 'checker'::text, 'usher'::text, 'signer'::text]))
);
CREATE UNIQUE INDEX office_held ON plenum.office (meeting_id, member_id, role) WHERE to_at IS NULL;

CREATE TABLE plenum.paper (
  poll_id integer NOT NULL,
  member_id bigint NOT NULL,
  drawn_by bigint NOT NULL,
  blinded bytea NOT NULL,
  signed bytea NOT NULL,
  countersigned jsonb,
  PRIMARY KEY (poll_id, member_id),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE
);

CREATE TABLE plenum.poll (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  question text NOT NULL,
  answers text[] NOT NULL,
  opened_by bigint NOT NULL,
  opened_at timestamp with time zone NOT NULL DEFAULT now(),
  closes_at timestamp with time zone NOT NULL,
  ended_at timestamp with time zone,
  ending text,
  present integer,
  number integer,
  kind text NOT NULL DEFAULT 'plain'::text,
  mode text NOT NULL DEFAULT 'named'::text,
  roles text[],
  majority jsonb,
  repeats integer,
  census jsonb,
  outcome jsonb,
  urn_opened_at timestamp with time zone,
  item_id integer,
  election jsonb,
  seal text,
  urn_closed_at timestamp with time zone,
  signers jsonb,
  last_call boolean NOT NULL DEFAULT false,
  standing jsonb,
  superseded jsonb NOT NULL DEFAULT '[]'::jsonb,
  minutes integer,
  manner text,
  hall jsonb,
  bloc text[],
  office jsonb,
  annulled jsonb,
  totals jsonb,
  held jsonb,
  advance jsonb,
  text text,
  wordings text[],
  items integer[],
  declared jsonb,
  demands_closed_at timestamp with time zone,
  hall_totals boolean,
  purpose text,
  subjects jsonb,
  correction text,
  is_time_up boolean NOT NULL DEFAULT false,
  is_majority_chosen boolean,
  finding jsonb,
  left_out jsonb,
  PRIMARY KEY (id),
  CHECK ((ended_at IS NULL) = (ending IS NULL)),
  CHECK (ending = ANY (ARRAY['voted'::text, 'time'::text, 'ended'::text, 'finished'::text, 'aborted'::text])),
  CHECK (kind = ANY (ARRAY['plain'::text, 'motion'::text, 'choice'::text, 'election'::text])),
  CHECK (manner = ANY (ARRAY['hands'::text, 'paper'::text, 'assent'::text, 'declared'::text])),
  CHECK (mode = ANY (ARRAY['named'::text, 'hidden'::text, 'secret'::text])),
  CHECK (purpose = ANY (ARRAY['motion'::text, 'clause'::text, 'amendment'::text, 'choice'::text, 'side'::text])),
  CHECK (seal = 'tellers'::text)
);
CREATE INDEX poll_meeting ON plenum.poll (meeting_id, ended_at);
CREATE UNIQUE INDEX poll_number ON plenum.poll (meeting_id, number) WHERE number IS NOT NULL;
CREATE UNIQUE INDEX poll_under_way ON plenum.poll (meeting_id) WHERE ended_at IS NULL;

CREATE TABLE plenum.postal_count (
  meeting_id bigint NOT NULL,
  version integer NOT NULL,
  envelopes integer NOT NULL,
  counts jsonb,
  entered_by text NOT NULL,
  entered_by_chair bigint,
  is_confirmed boolean NOT NULL DEFAULT false,
  is_shared boolean NOT NULL DEFAULT false,
  encrypts_up_to integer NOT NULL DEFAULT 0,
  PRIMARY KEY (meeting_id)
);

CREATE TABLE plenum.postal_slip (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  is_opened boolean NOT NULL DEFAULT false,
  PRIMARY KEY (meeting_id, member_id)
);

CREATE TABLE plenum.request (
  meeting_id bigint NOT NULL,
  number integer NOT NULL,
  member_id bigint NOT NULL,
  item_id integer,
  kind text NOT NULL,
  note text NOT NULL,
  asked_at timestamp with time zone NOT NULL DEFAULT now(),
  called_at timestamp with time zone,
  left_ms integer,
  running_since timestamp with time zone,
  ended_at timestamp with time zone,
  ended_by bigint,
  PRIMARY KEY (meeting_id, number),
  CHECK (kind = ANY (ARRAY['speak'::text, 'order'::text, 'reply'::text, 'question'::text]))
);
CREATE UNIQUE INDEX request_open ON plenum.request (meeting_id, member_id, kind) WHERE ended_at IS NULL;
CREATE UNIQUE INDEX request_speech ON plenum.request (meeting_id) WHERE called_at IS NOT NULL AND ended_at IS NULL;

CREATE TABLE plenum.roll (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  name text NOT NULL,
  struck boolean NOT NULL DEFAULT false,
  reason text,
  changed_by bigint,
  weight numeric(18,6) NOT NULL DEFAULT 1,
  is_voteless boolean NOT NULL DEFAULT false,
  struck_too_late boolean NOT NULL DEFAULT false,
  place_of bigint,
  PRIMARY KEY (meeting_id, member_id),
  CHECK (weight >= 0::numeric)
);
CREATE TRIGGER note_update AFTER UPDATE ON plenum.roll REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by,reason,struck_too_late}');

CREATE TABLE plenum.roll_change (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  entitled boolean NOT NULL,
  reason text NOT NULL,
  changed_at timestamp with time zone DEFAULT now(),
  replaces bigint,
  former_weight numeric(18,6),
  after_item integer,
  after_poll integer,
  PRIMARY KEY (id)
);
CREATE INDEX roll_change_meeting ON plenum.roll_change (meeting_id);

CREATE TABLE plenum.seal (
  meeting_id bigint NOT NULL,
  line_id bigint NOT NULL,
  t timestamp with time zone NOT NULL,
  hash bytea NOT NULL,
  changed_at timestamp with time zone,
  PRIMARY KEY (meeting_id, line_id)
);

CREATE TABLE plenum.secret_period (
  vote_id bigint NOT NULL,
  since timestamp with time zone NOT NULL,
  until timestamp with time zone,
  are_answers_lost boolean NOT NULL DEFAULT false,
  PRIMARY KEY (vote_id)
);

CREATE TABLE plenum.sent_plan (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  since text NOT NULL,
  plan jsonb NOT NULL,
  voters jsonb NOT NULL,
  last_entry bigint NOT NULL,
  is_difference boolean NOT NULL DEFAULT false,
  is_links_only boolean NOT NULL DEFAULT false,
  kept_at timestamp with time zone,
  PRIMARY KEY (id),
  CHECK (since = ANY (ARRAY['invitation'::text, 'source'::text]))
);
CREATE INDEX sent_plan_meeting ON plenum.sent_plan (meeting_id, id);

CREATE TABLE plenum.short_outage (
  meeting_id bigint NOT NULL,
  since timestamp with time zone NOT NULL,
  until timestamp with time zone NOT NULL,
  PRIMARY KEY (meeting_id, since)
);

CREATE TABLE plenum.stay (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  via text,
  came timestamp with time zone NOT NULL DEFAULT now(),
  went timestamp with time zone,
  PRIMARY KEY (meeting_id, member_id, came)
);

CREATE TABLE plenum.taken_back (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  taken_at timestamp with time zone NOT NULL,
  PRIMARY KEY (meeting_id, member_id)
);

CREATE TABLE plenum.teller_key (
  poll_id integer NOT NULL,
  member_id bigint NOT NULL,
  name text NOT NULL,
  public_key text NOT NULL,
  private_key text,
  signing_key text,
  PRIMARY KEY (poll_id, member_id),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE
);

CREATE TABLE plenum.timed_note (
  meeting_id bigint NOT NULL,
  id integer NOT NULL,
  item_id integer,
  text text NOT NULL,
  hands jsonb,
  noted_by text NOT NULL,
  noted_at timestamp with time zone NOT NULL DEFAULT now(),
  corrected_by text,
  after_item integer,
  after_poll bigint,
  PRIMARY KEY (meeting_id, id)
);

CREATE TABLE plenum.told_loss (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  questions integer NOT NULL,
  PRIMARY KEY (meeting_id, member_id)
);

CREATE TABLE plenum.urn (
  poll_id integer NOT NULL,
  hash bytea NOT NULL,
  body bytea NOT NULL,
  PRIMARY KEY (poll_id, hash),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE
);

CREATE TABLE plenum.visitor (
  meeting_id bigint NOT NULL,
  name text NOT NULL,
  came timestamp with time zone NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (meeting_id, name)
);

CREATE TABLE plenum.vote (
  poll_id integer NOT NULL,
  member_id bigint NOT NULL,
  answer integer,
  cast_at timestamp with time zone NOT NULL DEFAULT now(),
  by_id bigint,
  choices smallint[],
  PRIMARY KEY (poll_id, member_id),
  FOREIGN KEY (poll_id) REFERENCES plenum.poll(id) ON DELETE CASCADE,
  CHECK ((answer IS NULL) <> (choices IS NULL))
);

CREATE TABLE plenum.weight (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  weight numeric(18,6) NOT NULL,
  changed_by bigint NOT NULL,
  PRIMARY KEY (meeting_id, member_id),
  CHECK (weight >= 0::numeric)
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.weight REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.weight REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.weight REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id,member_id}', '{changed_by}');

CREATE TABLE plenum.written_vote (
  meeting_id bigint NOT NULL,
  member_id bigint NOT NULL,
  item_id integer NOT NULL,
  choice jsonb,
  cast_at timestamp with time zone NOT NULL DEFAULT now(),
  received_on date,
  entered_by text,
  version text,
  fate text,
  tag text,
  is_fate_inherited boolean NOT NULL DEFAULT false,
  PRIMARY KEY (meeting_id, member_id, item_id)
);

--
-- The chat door (src/chat).
--

CREATE TABLE plenum.chat_command (
  room integer NOT NULL,
  id text NOT NULL,
  done_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (room, id)
);
CREATE INDEX chat_command_done ON plenum.chat_command (done_at);

--
-- The document door (src/document).
--

CREATE TABLE plenum.document (
  number bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  id text NOT NULL,
  length bigint NOT NULL,
  accessed_at timestamp with time zone NOT NULL DEFAULT now(),
  quota_bytes bigint,
  PRIMARY KEY (number),
  UNIQUE (id)
);
CREATE INDEX document_accessed ON plenum.document (accessed_at);

CREATE TABLE plenum.document_key (
  document bigint NOT NULL,
  name bytea NOT NULL,
  value bytea NOT NULL,
  version bigint NOT NULL,
  PRIMARY KEY (document, name),
  FOREIGN KEY (document) REFERENCES plenum.document(number) ON DELETE CASCADE
);

CREATE TABLE plenum.document_part (
  document bigint NOT NULL,
  at bigint NOT NULL,
  data bytea NOT NULL,
  PRIMARY KEY (document, at),
  FOREIGN KEY (document) REFERENCES plenum.document(number) ON DELETE CASCADE
);

CREATE TABLE plenum.document_session (
  document bigint NOT NULL,
  due_at timestamp with time zone,
  failures integer NOT NULL DEFAULT 0,
  PRIMARY KEY (document),
  FOREIGN KEY (document) REFERENCES plenum.document(number) ON DELETE CASCADE
);
CREATE INDEX document_session_due ON plenum.document_session (due_at);

CREATE TABLE plenum.document_token (
  hash text NOT NULL,
  document text NOT NULL,
  user_id text NOT NULL,
  permissions text NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  PRIMARY KEY (hash)
);
CREATE INDEX document_token_expires ON plenum.document_token (expires_at);
CREATE INDEX document_token_user ON plenum.document_token (user_id);

CREATE TABLE plenum.document_user (
  id text NOT NULL,
  permissions text NOT NULL,
  changed_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (id)
);

--
-- The presence door (src/presence).
--

CREATE TABLE plenum.presence (
  domain text COLLATE "C" NOT NULL,
  user_id text COLLATE "C" NOT NULL,
  client text COLLATE "C" NOT NULL,
  node integer NOT NULL,
  since timestamp with time zone NOT NULL DEFAULT now(),
  expires_at timestamp with time zone,
  PRIMARY KEY (domain, user_id, client, node)
);
CREATE INDEX presence_expires ON plenum.presence (expires_at) WHERE expires_at IS NOT NULL;

CREATE TABLE plenum.presence_cutoff (
  domain text COLLATE "C" NOT NULL,
  user_id text COLLATE "C" NOT NULL,
  client text COLLATE "C" NOT NULL,
  at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (domain, user_id, client)
);
CREATE INDEX presence_cutoff_at ON plenum.presence_cutoff (at);

CREATE TABLE plenum.presence_event (
  domain text COLLATE "C" NOT NULL,
  seq bigint NOT NULL,
  at timestamp with time zone NOT NULL,
  kind text NOT NULL,
  user_id text COLLATE "C" NOT NULL,
  client text COLLATE "C",
  why text,
  timeline integer NOT NULL DEFAULT plenum.presence_timeline(),
  PRIMARY KEY (domain, seq)
);
CREATE INDEX presence_event_at ON plenum.presence_event (at);

CREATE TABLE plenum.presence_link (
  token text NOT NULL,
  domain text COLLATE "C" NOT NULL,
  a_user text COLLATE "C" NOT NULL,
  a_client text COLLATE "C" NOT NULL,
  b_user text COLLATE "C" NOT NULL,
  b_client text COLLATE "C" NOT NULL,
  a_query text NOT NULL,
  b_query text NOT NULL,
  asker text,
  PRIMARY KEY (token),
  UNIQUE (domain, a_user, a_client, b_user, b_client),
  CHECK ((ROW(a_user, a_client) < ROW(b_user, b_client)))
);
CREATE INDEX presence_link_b ON plenum.presence_link (domain, b_user);

CREATE TABLE plenum.presence_node (
  number integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  member integer,
  beat_at timestamp with time zone NOT NULL DEFAULT now(),
  timeline integer NOT NULL DEFAULT plenum.presence_timeline(),
  PRIMARY KEY (number)
);

CREATE UNLOGGED TABLE plenum.presence_posted (
  name bytea NOT NULL,
  sealed text NOT NULL,
  at timestamp with time zone NOT NULL DEFAULT now()
);

CREATE TABLE plenum.presence_reader (
  domain text COLLATE "C" NOT NULL,
  seq bigint NOT NULL,
  holder text,
  held_until timestamp with time zone,
  PRIMARY KEY (domain)
);

CREATE TABLE plenum.presence_session (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  domain text COLLATE "C" NOT NULL,
  user_id text COLLATE "C" NOT NULL,
  client text COLLATE "C" NOT NULL,
  hash text NOT NULL,
  domestic_hash text NOT NULL,
  old_hash text,
  old_domestic_hash text,
  salt text,
  remember boolean NOT NULL,
  login_at timestamp with time zone NOT NULL DEFAULT now(),
  renewed_at timestamp with time zone NOT NULL DEFAULT now(),
  active_at timestamp with time zone NOT NULL DEFAULT now(),
  ended_at timestamp with time zone,
  PRIMARY KEY (id),
  UNIQUE (hash),
  UNIQUE (old_hash)
);
CREATE INDEX presence_session_ended ON plenum.presence_session (ended_at) WHERE ended_at IS NOT NULL;
CREATE INDEX presence_session_user ON plenum.presence_session (domain, user_id);

--
-- The association door (src/association).
--

CREATE TABLE plenum.activity (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  done_at timestamp with time zone NOT NULL DEFAULT now(),
  actor_type text NOT NULL,
  actor text NOT NULL,
  act text NOT NULL,
  meeting bigint,
  title text,
  of_group integer,
  member bigint,
  name text,
  reason text,
  changes integer NOT NULL DEFAULT 0,
  told integer NOT NULL DEFAULT 0,
  untold integer NOT NULL DEFAULT 0,
  actor_id bigint,
  PRIMARY KEY (id)
);
CREATE INDEX activity_act ON plenum.activity (act, id);
CREATE INDEX activity_actor ON plenum.activity (actor_type, actor, id);
CREATE INDEX activity_group ON plenum.activity (of_group, id) WHERE of_group IS NOT NULL;
CREATE INDEX activity_meeting ON plenum.activity (meeting, id) WHERE meeting IS NOT NULL;
CREATE INDEX activity_member ON plenum.activity (member, id) WHERE member IS NOT NULL;

CREATE TABLE plenum.activity_change (
  activity_id bigint NOT NULL,
  subject text COLLATE "C" NOT NULL,
  key text COLLATE "C" NOT NULL,
  label text,
  meeting bigint,
  member bigint,
  before jsonb,
  after jsonb,
  PRIMARY KEY (activity_id, subject, key)
);
CREATE INDEX activity_change_member ON plenum.activity_change (member, activity_id) WHERE member IS NOT NULL;

CREATE TABLE plenum.api_request (
  key text NOT NULL,
  body_hash text NOT NULL,
  meeting integer NOT NULL,
  mailed integer NOT NULL,
  PRIMARY KEY (key)
);

CREATE TABLE plenum.api_token (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  name text NOT NULL,
  hash text NOT NULL,
  may_write boolean NOT NULL,
  organiser_id integer,
  created_at timestamp with time zone NOT NULL DEFAULT now(),
  used_at timestamp with time zone,
  reads_groups boolean NOT NULL DEFAULT true,
  reads_members boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  UNIQUE (hash),
  UNIQUE (name),
  FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.api_token REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.api_token REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.api_token REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{hash,organiser_id,created_at,used_at}');

CREATE TABLE plenum.association (
  one boolean NOT NULL DEFAULT true,
  name text NOT NULL DEFAULT ''::text,
  language text NOT NULL DEFAULT 'en'::text,
  zone text,
  url text,
  created_at timestamp with time zone NOT NULL DEFAULT now(),
  mails_only boolean NOT NULL DEFAULT false,
  privacy text NOT NULL DEFAULT ''::text,
  imprint text NOT NULL DEFAULT ''::text,
  postal_address text NOT NULL DEFAULT ''::text,
  PRIMARY KEY (one),
  CHECK (one)
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.association REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.association REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.association REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{}');

CREATE TABLE plenum.attachment (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint NOT NULL,
  item_id integer,
  name text NOT NULL,
  sha256 text NOT NULL,
  added_at timestamp with time zone NOT NULL DEFAULT now(),
  bytes integer NOT NULL,
  is_late boolean NOT NULL DEFAULT false,
  is_filed_later boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id)
);
CREATE INDEX attachment_meeting ON plenum.attachment (meeting_id);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.attachment REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.attachment REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.attachment REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{}');

CREATE TABLE plenum.attachment_piece (
  attachment_id integer NOT NULL,
  start integer NOT NULL,
  body bytea NOT NULL,
  PRIMARY KEY (attachment_id, start),
  FOREIGN KEY (attachment_id) REFERENCES plenum.attachment(id) ON DELETE CASCADE
);

CREATE TABLE plenum.club_rules (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  name text NOT NULL,
  dated_on date NOT NULL,
  bytes integer NOT NULL,
  PRIMARY KEY (id)
);

CREATE TABLE plenum.club_rules_piece (
  attachment_id integer NOT NULL,
  start integer NOT NULL,
  body bytea NOT NULL,
  PRIMARY KEY (attachment_id, start),
  FOREIGN KEY (attachment_id) REFERENCES plenum.club_rules(id) ON DELETE CASCADE
);

CREATE TABLE plenum.code_tries (
  one boolean NOT NULL DEFAULT true,
  minute timestamp with time zone NOT NULL,
  tries integer NOT NULL,
  PRIMARY KEY (one),
  CHECK (one)
);

CREATE TABLE plenum.delivery (
  meeting_id bigint NOT NULL,
  member_id integer NOT NULL,
  version integer NOT NULL,
  way text NOT NULL,
  address text NOT NULL DEFAULT ''::text,
  sent_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (meeting_id, member_id, version, way, address),
  CHECK (way = ANY (ARRAY['mail'::text, 'letter'::text, 'link'::text]))
);

CREATE TABLE plenum.erased_meeting (
  meeting bigint NOT NULL,
  title text NOT NULL,
  decided_at timestamp with time zone NOT NULL,
  day date NOT NULL,
  code text,
  erased_by text,
  body text,
  of_group integer,
  is_of_all boolean NOT NULL,
  is_shared boolean NOT NULL,
  readers integer[] NOT NULL,
  words tsvector NOT NULL,
  PRIMARY KEY (meeting)
);

CREATE TABLE plenum.form_request (
  id text NOT NULL,
  made integer,
  meeting_id bigint,
  member_id bigint,
  done_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (id)
);

CREATE TABLE plenum.former_identity (
  subject text NOT NULL,
  issuer text NOT NULL,
  member_id integer NOT NULL,
  ended_at timestamp with time zone NOT NULL,
  PRIMARY KEY (subject, issuer, member_id)
);

CREATE TABLE plenum.group_member (
  group_id integer NOT NULL,
  member_id integer NOT NULL,
  PRIMARY KEY (member_id, group_id),
  FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE CASCADE
);
CREATE INDEX group_member_group ON plenum.group_member (group_id);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.group_member REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.group_member REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.group_member REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{}');

CREATE TABLE plenum.home_pass (
  hash text NOT NULL,
  identity_id uuid NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  PRIMARY KEY (hash),
  FOREIGN KEY (identity_id) REFERENCES plenum.identity(id) ON DELETE CASCADE
);

CREATE TABLE plenum.identity (
  id uuid NOT NULL DEFAULT gen_random_uuid(),
  issuer text NOT NULL,
  subject text NOT NULL,
  member_id integer,
  organiser_id integer,
  way text NOT NULL,
  bound_on date NOT NULL DEFAULT CURRENT_DATE,
  client text,
  claim text,
  shown_as text NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (member_id),
  UNIQUE (organiser_id),
  FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE,
  CHECK (num_nonnulls(member_id, organiser_id) = 1),
  CHECK (way = ANY (ARRAY['account'::text, 'address'::text, 'connected'::text]))
);
CREATE INDEX identity_subject ON plenum.identity (subject, issuer);

CREATE TABLE plenum.import_column (
  heading text NOT NULL,
  choice jsonb NOT NULL,
  used_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (heading)
);

CREATE TABLE plenum.import_left_out (
  checksum bigint NOT NULL,
  is_caption boolean NOT NULL,
  PRIMARY KEY (checksum)
);

CREATE TABLE plenum.import_notice (
  kind text NOT NULL,
  since timestamp with time zone NOT NULL DEFAULT now(),
  reason text NOT NULL DEFAULT ''::text,
  members bigint[] NOT NULL DEFAULT '{}'::bigint[],
  PRIMARY KEY (kind)
);

CREATE TABLE plenum.inherited_group (
  meeting_id bigint NOT NULL,
  group_id integer NOT NULL,
  PRIMARY KEY (meeting_id),
  FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE CASCADE
);

CREATE TABLE plenum.invitation (
  key_id integer NOT NULL,
  meeting_id bigint NOT NULL,
  member_id integer NOT NULL,
  code text,
  exported_at timestamp with time zone,
  printed_at timestamp with time zone,
  used_at timestamp with time zone,
  sent_at timestamp with time zone,
  sent_to text,
  due_at timestamp with time zone,
  claim uuid,
  is_reminder boolean NOT NULL DEFAULT false,
  tries integer NOT NULL DEFAULT 0,
  refusal text,
  address text,
  is_private boolean NOT NULL DEFAULT false,
  unconfirmed integer NOT NULL DEFAULT 0,
  blocked_at timestamp with time zone,
  occasion text,
  minutes_sent integer,
  by_sign_in boolean NOT NULL DEFAULT false,
  minutes_first_sent_at timestamp with time zone,
  PRIMARY KEY (key_id),
  UNIQUE (code),
  CHECK (occasion = ANY (ARRAY['change'::text, 'minutes'::text]))
);
CREATE INDEX invitation_due ON plenum.invitation (due_at, key_id) WHERE due_at IS NOT NULL;
CREATE INDEX invitation_meeting ON plenum.invitation (meeting_id);
CREATE INDEX invitation_member ON plenum.invitation (member_id);

CREATE TABLE plenum.invited_guest (
  member_id integer NOT NULL,
  meeting_id bigint NOT NULL,
  email text,
  PRIMARY KEY (member_id)
);
CREATE INDEX invited_guest_meeting ON plenum.invited_guest (meeting_id);

CREATE TABLE plenum.link_log (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  action text NOT NULL,
  meeting_id bigint,
  member_id bigint,
  organiser text,
  done_at timestamp with time zone NOT NULL DEFAULT now(),
  members integer,
  PRIMARY KEY (id)
);
CREATE INDEX link_log_backup ON plenum.link_log (done_at) WHERE action = 'backup'::text;
CREATE INDEX link_log_meeting ON plenum.link_log (meeting_id);

CREATE TABLE plenum.link_log_said (
  meeting_id bigint NOT NULL,
  entry_id bigint NOT NULL,
  PRIMARY KEY (meeting_id)
);

CREATE TABLE plenum.link_request (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  address text NOT NULL,
  caller text NOT NULL,
  asked_at timestamp with time zone NOT NULL DEFAULT now(),
  is_answered boolean NOT NULL DEFAULT false,
  is_organisers boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id)
);

CREATE TABLE plenum.list_link (
  hash text NOT NULL,
  member_id integer NOT NULL,
  address text NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  PRIMARY KEY (hash)
);

CREATE TABLE plenum.lockout (
  member_id integer,
  organiser_id integer,
  account text NOT NULL,
  cause text NOT NULL,
  noted_on date NOT NULL DEFAULT CURRENT_DATE,
  UNIQUE (member_id),
  UNIQUE (organiser_id),
  FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE,
  CHECK (num_nonnulls(member_id, organiser_id) = 1)
);

CREATE TABLE plenum.mail_refusal (
  queue text NOT NULL,
  id bigint NOT NULL,
  key_id integer,
  address integer NOT NULL,
  pattern text NOT NULL,
  PRIMARY KEY (queue, id)
);

CREATE TABLE plenum.mail_sent (
  claim uuid NOT NULL,
  sent_at timestamp with time zone NOT NULL DEFAULT now(),
  PRIMARY KEY (claim)
);
CREATE INDEX mail_sent_time ON plenum.mail_sent (sent_at);

CREATE TABLE plenum.mail_server (
  one boolean NOT NULL DEFAULT true,
  sender text NOT NULL,
  host text NOT NULL,
  port integer NOT NULL,
  security text NOT NULL,
  username text NOT NULL,
  password text NOT NULL,
  per_hour integer NOT NULL,
  next_at timestamp with time zone NOT NULL DEFAULT now(),
  trouble jsonb,
  warn_at timestamp with time zone,
  lane integer NOT NULL DEFAULT 0,
  per_day integer,
  limited_at timestamp with time zone,
  doubted integer[] NOT NULL DEFAULT '{}'::integer[],
  offsite_warn_at timestamp with time zone,
  PRIMARY KEY (one),
  CHECK (one),
  CHECK (per_day > 0),
  CHECK (per_hour > 0),
  CHECK (security = ANY (ARRAY['starttls'::text, 'tls'::text, 'none'::text]))
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.mail_server REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.mail_server REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.mail_server REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}');

CREATE TABLE plenum.meeting_group (
  meeting_id bigint NOT NULL,
  group_id integer,
  name text NOT NULL,
  PRIMARY KEY (meeting_id),
  FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE SET NULL
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.meeting_group REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.meeting_group REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.meeting_group REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{group_id}');

CREATE TABLE plenum.member (
  member_id integer NOT NULL,
  number text,
  email text,
  entitled boolean NOT NULL DEFAULT true,
  left_on date,
  weight numeric(18,6) NOT NULL DEFAULT 1,
  is_unlisted boolean NOT NULL DEFAULT false,
  born_on date,
  street text,
  postcode text,
  town text,
  country text,
  is_voteless boolean NOT NULL DEFAULT false,
  joined_on date,
  legacy_joined_on date,
  account text,
  PRIMARY KEY (member_id),
  UNIQUE (number) DEFERRABLE INITIALLY DEFERRED,
  CHECK (weight >= 0::numeric)
);
CREATE INDEX member_account ON plenum.member (lower(account COLLATE "C")) WHERE account IS NOT NULL;
CREATE TRIGGER note_delete AFTER DELETE ON plenum.member REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.member REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.member REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{member_id}', '{}');

CREATE TABLE plenum.member_group (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  name text NOT NULL,
  listed_as text,
  is_board boolean NOT NULL DEFAULT false,
  offices text[] NOT NULL DEFAULT '{}'::text[],
  PRIMARY KEY (id),
  UNIQUE (name)
);
CREATE UNIQUE INDEX member_group_board ON plenum.member_group (is_board) WHERE is_board;
CREATE TRIGGER note_delete AFTER DELETE ON plenum.member_group REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as,offices}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.member_group REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as,offices}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.member_group REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{listed_as,offices}');

CREATE TABLE plenum.minutes_pass (
  hash text NOT NULL,
  meeting_id bigint NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  PRIMARY KEY (hash),
  FOREIGN KEY (meeting_id) REFERENCES plenum.shared_minutes(meeting_id) ON DELETE CASCADE
);

CREATE TABLE plenum.namesake (
  member_id integer NOT NULL,
  other_id integer NOT NULL,
  PRIMARY KEY (member_id, other_id),
  FOREIGN KEY (member_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE,
  FOREIGN KEY (other_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE
);

CREATE TABLE plenum.notice (
  meeting_id bigint NOT NULL,
  version integer NOT NULL,
  told jsonb NOT NULL,
  uid text,
  PRIMARY KEY (meeting_id, version)
);

CREATE TABLE plenum.operator_link (
  hash text NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  PRIMARY KEY (hash)
);

CREATE TABLE plenum.organiser (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  name text NOT NULL,
  link_hash text NOT NULL,
  linked_at timestamp with time zone NOT NULL DEFAULT now(),
  email text,
  role text NOT NULL DEFAULT 'administrator'::text,
  group_id integer,
  seen_activity bigint NOT NULL DEFAULT 0,
  account text,
  stays_on boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  UNIQUE (link_hash),
  UNIQUE (name),
  FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE SET NULL,
  CHECK (role = ANY (ARRAY['administrator'::text, 'organiser'::text, 'groupOrganiser'::text]))
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.organiser REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.organiser REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.organiser REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{id}', '{link_hash,seen_activity}');

CREATE TABLE plenum.organiser_link (
  hash text NOT NULL,
  organiser_id integer NOT NULL,
  address text NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  PRIMARY KEY (hash),
  FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE
);

CREATE TABLE plenum.organiser_session (
  hash text NOT NULL,
  organiser_id integer NOT NULL,
  created_at timestamp with time zone NOT NULL DEFAULT now(),
  expires_at timestamp with time zone NOT NULL,
  by_sign_in boolean NOT NULL DEFAULT false,
  PRIMARY KEY (hash),
  FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE
);

CREATE TABLE plenum.post (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  meeting_id bigint,
  member_id integer,
  kind text NOT NULL,
  occurrence text,
  details jsonb NOT NULL,
  is_bulk boolean NOT NULL DEFAULT false,
  due_at timestamp with time zone,
  claim uuid,
  tries integer NOT NULL DEFAULT 0,
  unconfirmed integer NOT NULL DEFAULT 0,
  blocked_at timestamp with time zone,
  refusal text,
  sent_at timestamp with time zone,
  organiser_id integer,
  PRIMARY KEY (id),
  UNIQUE (meeting_id, member_id, kind, occurrence),
  FOREIGN KEY (organiser_id) REFERENCES plenum.organiser(id) ON DELETE CASCADE
);
CREATE INDEX post_due ON plenum.post (is_bulk, due_at, id) WHERE due_at IS NOT NULL;
CREATE UNIQUE INDEX post_organiser ON plenum.post (organiser_id, occurrence) WHERE organiser_id IS NOT NULL;

CREATE TABLE plenum.provider (
  one boolean NOT NULL DEFAULT true,
  issuer text NOT NULL,
  label text NOT NULL,
  claim text NOT NULL,
  is_only_way boolean NOT NULL,
  down_since timestamp with time zone,
  down_cause text,
  evidence text NOT NULL DEFAULT 'probe'::text,
  is_provoked boolean NOT NULL DEFAULT false,
  flooded_at timestamp with time zone,
  usual_faults jsonb,
  client text,
  PRIMARY KEY (one),
  CHECK (evidence = ANY (ARRAY['probe'::text, 'signIn'::text, 'refuted'::text])),
  CHECK (one)
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.provider REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.provider REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.provider REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{one}', '{label,down_since,down_cause,evidence,is_provoked,flooded_at,usual_faults}');

CREATE TABLE plenum.published_result (
  meeting_id bigint NOT NULL,
  code text NOT NULL,
  has_words boolean NOT NULL DEFAULT false,
  has_counts boolean NOT NULL DEFAULT false,
  PRIMARY KEY (meeting_id)
);

CREATE TABLE plenum.reading_pass (
  hash text NOT NULL,
  meeting_id bigint NOT NULL,
  session text NOT NULL,
  may_act boolean NOT NULL DEFAULT false,
  member_id integer,
  may_edit boolean NOT NULL DEFAULT false,
  PRIMARY KEY (hash),
  UNIQUE (meeting_id, member_id),
  FOREIGN KEY (session) REFERENCES plenum.organiser_session(hash) ON DELETE CASCADE
);

CREATE TABLE plenum.reminded (
  meeting_id bigint NOT NULL,
  PRIMARY KEY (meeting_id)
);

CREATE TABLE plenum.seat (
  group_id integer NOT NULL,
  member_id integer NOT NULL,
  office text,
  held_since date,
  due_year integer,
  elected_in integer,
  PRIMARY KEY (member_id, group_id),
  FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE CASCADE
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.seat REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{elected_in}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.seat REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{elected_in}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.seat REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{group_id,member_id}', '{elected_in}');

CREATE TABLE plenum.seating (
  meeting_id bigint NOT NULL,
  group_id integer NOT NULL,
  winners jsonb NOT NULL,
  PRIMARY KEY (meeting_id, group_id),
  FOREIGN KEY (group_id) REFERENCES plenum.member_group(id) ON DELETE CASCADE
);

CREATE TABLE plenum.shared_minutes (
  meeting_id bigint NOT NULL,
  PRIMARY KEY (meeting_id)
);

CREATE TABLE plenum.sign_in (
  member_id integer NOT NULL,
  day date NOT NULL,
  account text NOT NULL,
  times integer NOT NULL DEFAULT 1,
  PRIMARY KEY (member_id, day, account)
);

CREATE TABLE plenum.site_member (
  member_id integer NOT NULL,
  number text NOT NULL,
  PRIMARY KEY (member_id),
  FOREIGN KEY (member_id) REFERENCES plenum.member(member_id) ON DELETE CASCADE
);

CREATE TABLE plenum.suspended_key (
  meeting_id bigint NOT NULL,
  member_id integer NOT NULL,
  key_id integer NOT NULL,
  key text NOT NULL,
  allowrejoin boolean NOT NULL,
  PRIMARY KEY (meeting_id, member_id)
);

CREATE TABLE plenum.unswept_activity (
  one boolean NOT NULL DEFAULT true,
  PRIMARY KEY (one),
  CHECK (one)
);

CREATE TABLE plenum.webhook (
  one boolean NOT NULL DEFAULT true,
  since timestamp with time zone NOT NULL DEFAULT now(),
  groups_since timestamp with time zone,
  failing_since timestamp with time zone,
  failed_at timestamp with time zone,
  failure text,
  PRIMARY KEY (one),
  CHECK (one)
);

CREATE TABLE plenum.webhook_event (
  meeting_id bigint NOT NULL,
  type text NOT NULL,
  happened_at timestamp with time zone NOT NULL,
  due_at timestamp with time zone DEFAULT now(),
  tries integer NOT NULL DEFAULT 0,
  incident_id bigint,
  PRIMARY KEY (meeting_id, type, happened_at)
);
CREATE INDEX webhook_event_due ON plenum.webhook_event (due_at) WHERE due_at IS NOT NULL;

CREATE TABLE plenum.wording (
  meeting_id bigint NOT NULL,
  opening text NOT NULL DEFAULT ''::text,
  closing text NOT NULL DEFAULT ''::text,
  signature text NOT NULL DEFAULT ''::text,
  PRIMARY KEY (meeting_id)
);
CREATE TRIGGER note_delete AFTER DELETE ON plenum.wording REFERENCING OLD TABLE AS rows_before FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');
CREATE TRIGGER note_insert AFTER INSERT ON plenum.wording REFERENCING NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');
CREATE TRIGGER note_update AFTER UPDATE ON plenum.wording REFERENCING OLD TABLE AS rows_before NEW TABLE AS rows_after FOR EACH STATEMENT WHEN (current_setting('plenum.activity'::text, true) <> ''::text) EXECUTE FUNCTION plenum.note_changes('{meeting_id}', '{}');

--
-- The site's tables. Without pgeu-system, the association door creates and fills them.
--

CREATE TABLE auth_user (
  id integer NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  username character varying(150) NOT NULL,
  first_name character varying(150) NOT NULL DEFAULT ''::character varying,
  last_name character varying(150) NOT NULL DEFAULT ''::character varying,
  email character varying(254) NOT NULL DEFAULT ''::character varying,
  is_superuser boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  UNIQUE (username)
);

CREATE TABLE country (
  iso character(2) NOT NULL,
  printable_name character varying(80) NOT NULL,
  PRIMARY KEY (iso)
);

CREATE TABLE membership_meeting (
  id integer NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  name character varying(100) NOT NULL,
  dateandtime timestamp with time zone NOT NULL,
  allmembers boolean NOT NULL,
  meetingtype integer NOT NULL DEFAULT 0,
  state integer NOT NULL DEFAULT 0,
  botname character varying(50) NOT NULL DEFAULT ''::character varying,
  PRIMARY KEY (id)
);

CREATE TABLE membership_meeting_meetingadmins (
  id integer NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  meeting_id integer NOT NULL,
  member_id integer NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (meeting_id, member_id),
  FOREIGN KEY (meeting_id) REFERENCES membership_meeting(id) DEFERRABLE INITIALLY DEFERRED,
  FOREIGN KEY (member_id) REFERENCES membership_member(user_id) DEFERRABLE INITIALLY DEFERRED
);
CREATE INDEX membership_meeting_meetingadmins_meeting_id ON membership_meeting_meetingadmins (meeting_id);
CREATE INDEX membership_meeting_meetingadmins_member_id ON membership_meeting_meetingadmins (member_id);

CREATE TABLE membership_meeting_members (
  id integer NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  meeting_id integer NOT NULL,
  member_id integer NOT NULL,
  PRIMARY KEY (id),
  UNIQUE (meeting_id, member_id),
  FOREIGN KEY (meeting_id) REFERENCES membership_meeting(id) DEFERRABLE INITIALLY DEFERRED,
  FOREIGN KEY (member_id) REFERENCES membership_member(user_id) DEFERRABLE INITIALLY DEFERRED
);

CREATE TABLE membership_meetingmessagelog (
  id integer NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  t timestamp with time zone NOT NULL,
  message text NOT NULL,
  meeting_id integer NOT NULL,
  sender_id integer,
  PRIMARY KEY (id),
  FOREIGN KEY (meeting_id) REFERENCES membership_meeting(id) DEFERRABLE INITIALLY DEFERRED,
  FOREIGN KEY (sender_id) REFERENCES membership_member(user_id) DEFERRABLE INITIALLY DEFERRED
);
CREATE INDEX membership__meeting_84cc48_idx ON membership_meetingmessagelog (meeting_id, t);
CREATE INDEX membership_meetingmessagelog_sender_id ON membership_meetingmessagelog (sender_id);

CREATE TABLE membership_member (
  user_id integer NOT NULL,
  fullname character varying(500) NOT NULL,
  country_id character(2) NOT NULL,
  listed boolean NOT NULL DEFAULT true,
  paiduntil date,
  membersince date,
  expiry_warning_sent timestamp with time zone,
  country_exception boolean NOT NULL DEFAULT false,
  PRIMARY KEY (user_id),
  FOREIGN KEY (country_id) REFERENCES country(iso) DEFERRABLE INITIALLY DEFERRED,
  FOREIGN KEY (user_id) REFERENCES auth_user(id) DEFERRABLE INITIALLY DEFERRED
);

CREATE TABLE membership_membermeetingkey (
  id integer NOT NULL GENERATED BY DEFAULT AS IDENTITY,
  key character varying(100) NOT NULL,
  meeting_id integer NOT NULL,
  member_id integer NOT NULL,
  proxyname character varying(200),
  proxyaccesskey character varying(100),
  allowrejoin boolean NOT NULL DEFAULT false,
  PRIMARY KEY (id),
  UNIQUE (member_id, meeting_id),
  FOREIGN KEY (meeting_id) REFERENCES membership_meeting(id) DEFERRABLE INITIALLY DEFERRED,
  FOREIGN KEY (member_id) REFERENCES membership_member(user_id) DEFERRABLE INITIALLY DEFERRED
);
CREATE INDEX membership_membermeetingkey_meeting_id ON membership_membermeetingkey (meeting_id);
CREATE INDEX membership_membermeetingkey_member_id ON membership_membermeetingkey (member_id);

--
-- The chat door's tables in the schema of -chat-schema. They exist only with -chat.
--

CREATE TABLE chat.log (
  message_id integer NOT NULL DEFAULT nextval('chat.message_id_sequence'::regclass),
  room integer NOT NULL,
  "time" timestamp without time zone NOT NULL,
  "user" text NOT NULL,
  message text NOT NULL,
  UNIQUE (message_id)
);
CREATE INDEX log_room ON chat.log (room, message_id);

CREATE TABLE chat.sessions (
  key text NOT NULL,
  "user" text NOT NULL,
  room integer NOT NULL,
  UNIQUE (key)
);
