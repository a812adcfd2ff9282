// The columns are `meeting` and `member`, because erasing deletes the rows that have a `meeting_id` or a `member_id`.
export const activityTables = `
  create table plenum.activity (
    id bigint generated always as identity primary key,
    done_at timestamptz not null default now(),
    actor_type text not null,
    actor text not null,
    act text not null,
    meeting bigint,
    title text,
    of_group integer,
    member bigint,
    name text,
    reason text,
    changes integer not null default 0,
    -- The notices about it that were queued, and those that could not be for want of a mail server.
    told integer not null default 0,
    untold integer not null default 0
  );
  create index activity_actor on plenum.activity (actor_type, actor, id);
  create index activity_act on plenum.activity (act, id);
  create index activity_meeting on plenum.activity (meeting, id) where meeting is not null;
  create index activity_group on plenum.activity (of_group, id) where of_group is not null;
  create index activity_member on plenum.activity (member, id) where member is not null;
  -- A row of the table "subject" that an act has changed. "before" is null if it was added, and "after" if it was removed.
  create table plenum.activity_change (
    activity_id bigint not null,
    subject text collate "C" not null,
    key text collate "C" not null,
    label text,
    meeting bigint,
    member bigint,
    before jsonb,
    after jsonb,
    primary key (activity_id, subject, key)
  );
  create index activity_change_member on plenum.activity_change (member, activity_id) where member is not null;

  create function plenum.differing(one jsonb, other jsonb) returns jsonb language sql immutable as $$
    select coalesce(jsonb_object_agg(key, value), '{}') from jsonb_each(one) where value is distinct from other -> key
  $$;
  create function plenum.without_text(whole jsonb, gone text) returns jsonb language plpgsql immutable as $$
  begin
    return case jsonb_typeof(whole)
      when 'object' then (select coalesce(jsonb_object_agg(key, plenum.without_text(value, gone)), '{}') from jsonb_each(whole))
      when 'array' then (select coalesce(jsonb_agg(plenum.without_text(value, gone)), '[]') from jsonb_array_elements(whole))
      else case when whole = to_jsonb(gone) then '"..."' else whole end end;
  end $$;
  -- Its arguments are the columns of the key, and the columns to leave out. It takes whole rows, so a new column is logged.
  create function plenum.note_changes() returns trigger language plpgsql as $$
  declare
    keys text[] := tg_argv[0];
    side text;
  begin
    foreach side in array case tg_op when 'INSERT' then '{after}' when 'DELETE' then '{before}' else '{before,after}'::text[] end loop
      execute format($note$
        insert into plenum.activity_change (activity_id, subject, key, label, meeting, member, %1$I)
        select $1, $2, concat_ws(' ', image ->> $3[1], image ->> $3[2]),
          case when not image ? 'member_id' then coalesce(image ->> 'title', image ->> 'name') end,
          (image ->> case $2 when 'membership_meeting' then 'id' else 'meeting_id' end)::bigint,
          coalesce(image ->> 'member_id', image ->> 'user_id', image ->> 'principal_id')::bigint, image - $3
        from (select jsonb_strip_nulls(to_jsonb(r) - $4) image from rows_%1$s r offset 0) images
        on conflict (activity_id, subject, key) do update set after = excluded.after, label = excluded.label $note$, side)
      using current_setting('plenum.activity')::bigint, tg_table_name::text, keys, tg_argv[1]::text[];
    end loop;
    return null;
  end $$;
  create function plenum.watch_table(watched regclass, keys text[], left_out text[] default '{}', events text[] default '{insert,update,delete}')
  returns void language plpgsql as $$
  declare
    event text;
  begin
    foreach event in array events loop
      execute format($watch$
        drop trigger if exists note_%1$s on %2$s;
        create trigger note_%1$s after %1$s on %2$s referencing %3$s %4$s for each statement
        when (current_setting('plenum.activity', true) <> '') execute function plenum.note_changes(%5$L, %6$L) $watch$,
        event, watched, case when event <> 'insert' then 'old table rows_before' end,
        case when event <> 'delete' then 'new table rows_after' end, keys, left_out);
    end loop;
  end $$;
  -- These exist only after "plenum init". A site's own tables get no trigger.
  create function plenum.watch_site_tables() returns void language plpgsql as $$
  begin
    perform plenum.watch_table('membership_member', '{user_id}', '{paiduntil}', '{update}');
    perform plenum.watch_table('membership_meeting', '{id}', '{meetingtype,state,botname}');
    perform plenum.watch_table('membership_meeting_meetingadmins', '{meeting_id,member_id}', '{id}');
    perform plenum.watch_table('membership_meeting_members', '{meeting_id,member_id}', '{id}');
  end $$;
  select plenum.watch_site_tables() from plenum.association;
  select plenum.watch_table('plenum.member', '{member_id}'),
    plenum.watch_table('plenum.member_group', '{id}', '{listed_as}'),
    plenum.watch_table('plenum.group_member', '{group_id,member_id}'),
    plenum.watch_table('plenum.organiser', '{id}', '{link_hash,seen_activity}'),
    plenum.watch_table('plenum.association', '{one}'),
    plenum.watch_table('plenum.mail_server', '{one}', '{password,next_at,trouble,warn_at,offsite_warn_at,lane,limited_at,doubted}'),
    plenum.watch_table('plenum.details', '{meeting_id}', '{unseen}'),
    plenum.watch_table('plenum.meeting_group', '{meeting_id}', '{group_id}'),
    plenum.watch_table('plenum.wording', '{meeting_id}'),
    plenum.watch_table('plenum.attachment', '{id}'),
    plenum.watch_table('plenum.assembly', '{meeting_id}', '{changed_by,changed_at,roll_fixed_at,quorate,opening,closing,record_after}'),
    plenum.watch_table('plenum.long_vote', '{meeting_id}',
      '{secret,seat_lot,phase,ending,planned_at,opened_at,closed_at,has_news,chair_id,in_charge}'),
    plenum.watch_table('plenum.item', '{meeting_id,id}', '{started_at,ended_at,whole_at,label}'),
    plenum.watch_table('plenum.mandate', '{id}', '{granted_by,ended_by,unsaid,told_void}'),
    plenum.watch_table('plenum.weight', '{meeting_id,member_id}', '{changed_by}'),
    plenum.watch_table('plenum.roll', '{meeting_id,member_id}', '{changed_by,reason,struck_too_late}', '{update}');

  -- seen_activity: the last entry that they have ticked off on their first page.
  alter table plenum.organiser
    add role text not null default 'administrator' check (role in ('administrator', 'organiser', 'groupOrganiser')),
    add group_id integer references plenum.member_group on delete set null,
    add seen_activity bigint not null default 0;
  -- A run-off or a copy that has a list of names in place of its source's group.
  create table plenum.inherited_group (
    meeting_id bigint primary key,
    group_id integer not null references plenum.member_group on delete cascade
  )`

/** Follows the making of the site's tables. A backup's schema may be older than the log, and its migration then does this. */
export const watchSiteTables = `
  do $$ begin if to_regproc('plenum.watch_site_tables') is not null then perform plenum.watch_site_tables(); end if; end $$`

export const unsweptActivity = `
  -- It has a row until the server has cleared the log of what was erased before this version.
  create table plenum.unswept_activity (one boolean primary key default true check (one));
  insert into plenum.unswept_activity select where exists (select from plenum.activity)`
