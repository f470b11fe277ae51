title: Stage time
level: medium
kind: missing-row-lock
story: Theater groups share a community stage. A rehearsal lasts two hours and can start on any hour.
problem: |
  field hour: tested with 5 or 6
  data stages (stage)
  operation book (id, stage, hour): "A group books two hours.", identified by id, can refuse with busy
  always "Rehearsals on a stage never overlap."
    for each book where exists (other book with the same stage where hour > this hour - 2 and hour < this hour + 2): not exists (other book with the same stage)
  always "No two rehearsals on a stage start together."
    for each book: not exists (other book with the same stage and hour)
  when nothing fails "A free time is never refused."
    for each book refused with busy: exists (book with the same stage where hour > this hour - 2 and hour < this hour + 2)
  scenario "Group A asks for 5:00 and group B for 6:00, on one stage."
    A sends book (hour = 5) while B sends book (hour = 6)
design: |
  db: postgres, standby
  table stages in db, key (stage), starts with (:stage)
  table slots in db, key (stage, hour)
  on book:
    transaction:
      select 1 from slots where stage = :stage
        and hour > :hour - 2 and hour < :hour + 2
        for update
      if found: return busy
      insert into slots (:stage, :hour, :id)
        else return busy
fixes:
  - label: Lock all of the stage's slots first
    design: |
      db: postgres, standby
      table stages in db, key (stage), starts with (:stage)
      table slots in db, key (stage, hour)
      on book:
        transaction:
          select 1 from slots where stage = :stage for update
          select 1 from slots where stage = :stage
            and hour > :hour - 2 and hour < :hour + 2
            for update
          if found: return busy
          insert into slots (:stage, :hour, :id)
            else return busy
  - label: Lock the stage's own row before looking at slots
    design: |
      db: postgres, standby
      table stages in db, key (stage), starts with (:stage)
      table slots in db, key (stage, hour)
      on book:
        transaction:
          select 1 from stages where stage = :stage for update
          select 1 from slots where stage = :stage
            and hour > :hour - 2 and hour < :hour + 2
            for update
          if found: return busy
          insert into slots (:stage, :hour, :id)
            else return busy
  - label: Use repeatable read isolation
    design: |
      db: postgres, standby
      table stages in db, key (stage), starts with (:stage)
      table slots in db, key (stage, hour)
      on book:
        transaction repeatable read:
          select 1 from slots where stage = :stage
            and hour > :hour - 2 and hour < :hour + 2
            for update
          if found: return busy
          insert into slots (:stage, :hour, :id)
            else return busy
  - label: Look for overlaps again before the commit
    design: |
      db: postgres, standby
      table stages in db, key (stage), starts with (:stage)
      table slots in db, key (stage, hour)
      on book:
        transaction:
          select 1 from slots where stage = :stage
            and hour > :hour - 2 and hour < :hour + 2
            for update
          if found: return busy
          insert into slots (:stage, :hour, :id)
            else return busy
          select 1 from slots where stage = :stage
            and (hour = :hour - 1 or hour = :hour + 1)
          if found: return busy
takeaway: In PostgreSQL, a locking read that finds no rows locks nothing, so it can't keep a time range free. I'd lock a row that always exists, such as the stage, before looking for overlaps.
answer: { requirement: 0, par: 2, fix: 1 }
