title: Ban a cheater
level: hard
kind: stale-refill
story: A game's moderators ban cheaters for good. Every lobby checks its players, with help from a Redis server that has room for them all.
problem: |
  data users (player)
  operation ban (player): "A moderator bans a player."
  operation check (player): "Returns 1 if banned, or else 0.", returns a number
  always "Nobody shows as banned unless a moderator asked."
    for each check where reply = 1: exists (attempted ban with the same player)
  when nothing fails "Once a ban is done, every new check shows it."
    for each check where exists (ban with the same player): reply = 1
  even after a pause "A player who isn't cached still gets a 0 or a 1."
    for each check: reply = 0 or reply = 1
  scenario "A bans a player while lobby B checks that player."
    A sends ban while B sends check
original:
  design: |
    db: postgres, standby
    table users in db, key (player), starts with (:player, banned = 0)
    table hot in redis, key (player)
    on ban:
      update users set banned = 1 where player = :player
      insert into hot (:player, banned = 1) on conflict do update
    on check:
      select banned from hot where player = :player
      if found: return :banned
      select banned from users where player = :player
      if :banned = 1: insert into hot (:player, :banned) on conflict do update
      return :banned
  change: Most players aren't banned, so most checks reach the database. A teammate caches those answers too.
design: |
  db: postgres, standby
  table users in db, key (player), starts with (:player, banned = 0)
  table hot in redis, key (player)
  on ban:
    update users set banned = 1 where player = :player
    insert into hot (:player, banned = 1) on conflict do update
  on check:
    select banned from hot where player = :player
    if found: return :banned
    select banned from users where player = :player
    insert into hot (:player, :banned) on conflict do update
    return :banned
fixes:
  - label: Have a ban delete the cached row instead
    design: |
      db: postgres, standby
      table users in db, key (player), starts with (:player, banned = 0)
      table hot in redis, key (player)
      on ban:
        update users set banned = 1 where player = :player
        delete from hot where player = :player
      on check:
        select banned from hot where player = :player
        if found: return :banned
        select banned from users where player = :player
        insert into hot (:player, :banned) on conflict do update
        return :banned
  - label: Let a check fill the cache only if it has no row yet
    design: |
      db: postgres, standby
      table users in db, key (player), starts with (:player, banned = 0)
      table hot in redis, key (player)
      on ban:
        update users set banned = 1 where player = :player
        insert into hot (:player, banned = 1) on conflict do update
      on check:
        select banned from hot where player = :player
        if found: return :banned
        select banned from users where player = :player
        insert into hot (:player, :banned) on conflict do nothing
        return :banned
  - label: Write a ban to Redis first
    design: |
      db: postgres, standby
      table users in db, key (player), starts with (:player, banned = 0)
      table hot in redis, key (player)
      on ban:
        insert into hot (:player, banned = 1) on conflict do update
        update users set banned = 1 where player = :player
      on check:
        select banned from hot where player = :player
        if found: return :banned
        select banned from users where player = :player
        insert into hot (:player, :banned) on conflict do update
        return :banned
  - label: Look in the cache again just before filling it
    design: |
      db: postgres, standby
      table users in db, key (player), starts with (:player, banned = 0)
      table hot in redis, key (player)
      on ban:
        update users set banned = 1 where player = :player
        insert into hot (:player, banned = 1) on conflict do update
      on check:
        select banned from hot where player = :player
        if found: return :banned
        select banned from users where player = :player
        select 1 from hot where player = :player else
          insert into hot (:player, :banned) on conflict do update
        return :banned
takeaway: Writing through to the cache doesn't help if a slow reader can overwrite the new value with the one that it loaded earlier. As long as nothing is evicted, I'd let writers overwrite, and let readers fill only an empty slot, as SET NX does.
answer: { requirement: 1, par: 4, fix: 1 }
