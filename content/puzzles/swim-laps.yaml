title: The swim-a-thon
level: easy
kind: lost-update
story: Sponsors pay a swim club for every lap that its team finishes. A touch pad in each lane reports laps, and a scoreboard shows the total.
problem: |
  data teams (team)
  operation touch (lap, team): "A pad reports a lap.", identified by lap
  operation total (team): "The scoreboard reads the total.", returns a number
  always "A lap that is reported twice counts at most once."
    for each total: reply <= (select count(distinct lap) from attempted touch with the same team)
  always "Once a lap is accepted, the total is above zero."
    for each total: reply > 0 or not exists (acknowledged touch with the same team)
  when nothing fails "The total includes every lap."
    for each total: reply >= (select count(*) from touch with the same team)
  scenario "Pads A and B each report a lap for the same team."
    A sends touch while B sends touch
design: |
  table laps in postgres, key (lap)
  table teams in postgres, key (team),
    starts with (:team, n = 0)
  on touch:
    transaction:
      insert into laps (:lap) else return ok
      select n as old from teams where team = :team
      update teams set n = :old + 1 where team = :team
  on total:
    select n from teams where team = :team
    return :n
fixes:
  - label: Skip the update if the total has changed
    design: |
      table laps in postgres, key (lap)
      table teams in postgres, key (team),
        starts with (:team, n = 0)
      on touch:
        transaction:
          insert into laps (:lap) else return ok
          select n as old from teams where team = :team
          update teams set n = :old + 1
            where team = :team and n = :old
      on total:
        select n from teams where team = :team
        return :n
  - label: Add 1 to the column inside the update
    design: |
      table laps in postgres, key (lap)
      table teams in postgres, key (team),
        starts with (:team, n = 0)
      on touch:
        transaction:
          insert into laps (:lap) else return ok
          update teams set n = n + 1 where team = :team
      on total:
        select n from teams where team = :team
        return :n
  - label: Lock the lap's row
    design: |
      table laps in postgres, key (lap)
      table teams in postgres, key (team),
        starts with (:team, n = 0)
      on touch:
        transaction:
          insert into laps (:lap) else return ok
          select 1 from laps where lap = :lap for update
          select n as old from teams where team = :team
          update teams set n = :old + 1 where team = :team
      on total:
        select n from teams where team = :team
        return :n
  - label: Never let the total go down
    design: |
      table laps in postgres, key (lap)
      table teams in postgres, key (team),
        starts with (:team, n = 0)
      on touch:
        transaction:
          insert into laps (:lap) else return ok
          select n as old from teams where team = :team
          update teams set n = max(n, :old + 1)
            where team = :team
      on total:
        select n from teams where team = :team
        return :n
takeaway: At read committed, two transactions can read the same total, and the second write erases the first. I'd let the database do the addition in one update.
answer: { requirement: 2, par: 4, fix: 1 }
