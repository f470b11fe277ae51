title: Guild chronicle
level: hard
kind: skipping-cursor
story: An online game records every feat that a guild's members pull off. A herald bot announces the feats to the guild.
problem: |
  field guild: tested with 'owls'
  data guilds (guild): tested with ('owls')
  operation record (feat, guild): "A member completes a feat.", identified by feat
  call announce (feat, guild): "Announces a feat.", to herald, accepts an idempotency key
  when nothing fails "Every recorded feat is announced in the end."
    for each record, in the end: exists (announce with the same feat)
  always "No feat is announced twice."
    for each announce: not exists (other announce with the same feat)
  even after a pause "A feat is announced only to the guild that earned it."
    for each announce: exists (attempted record with the same feat and guild)
  scenario "A and B record feats for the same guild."
    A sends record while B sends record
design: |
  db: postgres, standby
  table feats in db, key (guild, feat)
  table guilds in db, key (guild),
    starts with (:guild, seen = 0)
  on record:
    insert into feats (:guild, :feat, n = nextval())
      on conflict do nothing
  every 1 min, for each row in guilds:
    select feat, n from feats where guild = :guild
      and n > :seen order by n limit 1 else return
    call announce idempotency key :feat
    update guilds set seen = :n where guild = :guild
fixes:
  - label: Use time-ordered UUIDs
    design: |
      db: postgres, standby
      table feats in db, key (guild, feat)
      table guilds in db, key (guild),
        starts with (:guild, seen = 0)
      on record:
        insert into feats (:guild, :feat, n = uuidv7())
          on conflict do nothing
      every 1 min, for each row in guilds:
        select feat, n from feats where guild = :guild
          and n > :seen order by n limit 1 else return
        call announce idempotency key :feat
        update guilds set seen = :n where guild = :guild
  - label: Read the guild and insert, in one snapshot
    design: |
      db: postgres, standby
      table feats in db, key (guild, feat)
      table guilds in db, key (guild),
        starts with (:guild, seen = 0)
      on record:
        transaction repeatable read:
          select 1 from guilds where guild = :guild
          insert into feats (:guild, :feat, n = nextval())
            on conflict do nothing
      every 1 min, for each row in guilds:
        select feat, n from feats where guild = :guild
          and n > :seen order by n limit 1 else return
        call announce idempotency key :feat
        update guilds set seen = :n where guild = :guild
  - label: Lock the guild's row while inserting
    design: |
      db: postgres, standby
      table feats in db, key (guild, feat)
      table guilds in db, key (guild),
        starts with (:guild, seen = 0)
      on record:
        transaction:
          select 1 from guilds where guild = :guild for update
          insert into feats (:guild, :feat, n = nextval())
            on conflict do nothing
      every 1 min, for each row in guilds:
        select feat, n from feats where guild = :guild
          and n > :seen order by n limit 1 else return
        call announce idempotency key :feat
        update guilds set seen = :n where guild = :guild
  - label: Lock the feat that the bot reads
    design: |
      db: postgres, standby
      table feats in db, key (guild, feat)
      table guilds in db, key (guild),
        starts with (:guild, seen = 0)
      on record:
        insert into feats (:guild, :feat, n = nextval())
          on conflict do nothing
      every 1 min, for each row in guilds:
        select feat, n from feats where guild = :guild
          and n > :seen order by n limit 1
          for update else return
        call announce idempotency key :feat
        update guilds set seen = :n where guild = :guild
takeaway: Sequence numbers are handed out in order but can commit out of order, so a cursor can pass a row that isn't visible yet. I'd have a feed's writers hold one lock from taking the number until the commit.
answer: { requirement: 0, par: 5, fix: 2 }
