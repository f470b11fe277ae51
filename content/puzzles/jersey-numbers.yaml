title: Pick a jersey
level: easy
kind: check-then-act
story: New players at a soccer club choose their jersey numbers online. Each player sends in one choice, and the club prints it.
problem: |
  operation pick (player, num): "A player asks for a number.", identified by player, can refuse with taken
  when nothing fails "No two players get the same number."
    for each pick: not exists (other pick with the same num)
  always "A number that no one else asked for is granted."
    for each pick refused with taken: exists (attempted pick with the same num where player != this player)
  scenario "Players A and B ask for the same number."
    A sends pick while B sends pick
original:
  design: |
    db: postgres, standby
    table jerseys in db, key (num)
    on pick:
      select 1 from jerseys
        where num = :num and player != :player
      if found: return taken
      insert into jerseys (:player, :num)
        on conflict do nothing
      select 1 from jerseys where player = :player
        else return taken
      return ok
  change: A teammate keys the table by player instead of by number, to speed up the profile page.
design: |
  db: postgres, standby
  table jerseys in db, key (player)
  on pick:
    select 1 from jerseys
      where num = :num and player != :player
    if found: return taken
    insert into jerseys (:player, :num)
      on conflict do nothing
    select 1 from jerseys where player = :player
      else return taken
    return ok
fixes:
  - label: Index the number
    design: |
      db: postgres, standby
      table jerseys in db, key (player), index (num)
      on pick:
        select 1 from jerseys
          where num = :num and player != :player
        if found: return taken
        insert into jerseys (:player, :num)
          on conflict do nothing
        select 1 from jerseys where player = :player
          else return taken
        return ok
  - label: Check and insert in one atomic transaction
    design: |
      db: postgres, standby
      table jerseys in db, key (player)
      on pick:
        transaction:
          select 1 from jerseys
            where num = :num and player != :player
          if found: return taken
          insert into jerseys (:player, :num)
            on conflict do nothing
        select 1 from jerseys where player = :player
          else return taken
        return ok
  - label: Add the number to the primary key
    design: |
      db: postgres, standby
      table jerseys in db, key (player, num)
      on pick:
        select 1 from jerseys
          where num = :num and player != :player
        if found: return taken
        insert into jerseys (:player, :num)
          on conflict do nothing
        select 1 from jerseys where player = :player
          else return taken
        return ok
  - label: Make the number unique
    design: |
      db: postgres, standby
      table jerseys in db, key (player), unique (num)
      on pick:
        select 1 from jerseys
          where num = :num and player != :player
        if found: return taken
        insert into jerseys (:player, :num)
          on conflict do nothing
        select 1 from jerseys where player = :player
          else return taken
        return ok
takeaway: Looking for a duplicate and then inserting leaves a gap in which another request can do the same. I'd have the database enforce uniqueness on exactly the column that must be unique.
answer: { requirement: 0, par: 2, fix: 3 }
