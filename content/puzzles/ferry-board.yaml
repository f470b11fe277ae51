title: The ferry departure board
level: medium
kind: dual-write
story: A ferry line keeps each sailing's dock in PostgreSQL. Its departure board reads a copy in Redis.
problem: |
  field dock: tested with 4 or 5
  data trips (trip)
  operation move (trip, dock): "A clerk changes the dock."
  operation office (trip): "Reads the dock in PostgreSQL.", only after move, returns dock
  operation board (trip): "Reads the dock on the board.", only after move, returns dock
  when nothing fails "The board ends up with the latest dock."
    for each board, allowing any lag: reply = (select last(dock) from move with the same trip)
  when nothing fails "The office sees the latest dock."
    for each office: reply = (select last(dock) from move with the same trip)
  scenario "Clerk A moves a sailing to dock 4 while clerk B moves it to dock 5."
    A sends move (dock = 4) while B sends move (dock = 5)
design: |
  table trips in postgres, key (trip), starts with (:trip)
  table signs in redis, key (trip)
  on move:
    update trips set dock = :dock where trip = :trip
    insert into signs (:trip, :dock) on conflict do update
  on office:
    select dock from trips where trip = :trip
    return :dock
  on board:
    select dock from signs where trip = :trip
    return :dock
fixes:
  - label: Write to Redis first
    design: |
      table trips in postgres, key (trip), starts with (:trip)
      table signs in redis, key (trip)
      on move:
        insert into signs (:trip, :dock) on conflict do update
        update trips set dock = :dock where trip = :trip
      on office:
        select dock from trips where trip = :trip
        return :dock
      on board:
        select dock from signs where trip = :trip
        return :dock
  - label: Reread the dock before copying it
    design: |
      table trips in postgres, key (trip), starts with (:trip)
      table signs in redis, key (trip)
      on move:
        update trips set dock = :dock where trip = :trip
        select dock as fresh from trips where trip = :trip
        insert into signs (:trip, dock = :fresh) on conflict do update
      on office:
        select dock from trips where trip = :trip
        return :dock
      on board:
        select dock from signs where trip = :trip
        return :dock
  - label: Commit the update in a transaction, and then copy it
    design: |
      table trips in postgres, key (trip), starts with (:trip)
      table signs in redis, key (trip)
      on move:
        transaction:
          update trips set dock = :dock where trip = :trip
        insert into signs (:trip, :dock) on conflict do update
      on office:
        select dock from trips where trip = :trip
        return :dock
      on board:
        select dock from signs where trip = :trip
        return :dock
  - label: Move one sailing at a time, under a lease
    design: |
      table trips in postgres, key (trip), starts with (:trip)
      table signs in redis, key (trip)
      on move, with lease on :trip:
        update trips set dock = :dock where trip = :trip
        insert into signs (:trip, :dock) on conflict do update
      on office:
        select dock from trips where trip = :trip
        return :dock
      on board:
        select dock from signs where trip = :trip
        return :dock
takeaway: Two requests can write to two stores in opposite orders, and a lease across both writes makes them take turns. A crash or a lost lease can still leave the copy stale, so if that matters, I'd copy versioned rows from an outbox.
answer: { requirement: 0, par: 3, fix: 3 }
