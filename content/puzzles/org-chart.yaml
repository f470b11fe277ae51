title: Who reports to whom?
level: medium
kind: write-skew
story: Ann and Bob work at a small company, and neither has a manager yet. Anyone in HR can put one of them under the other.
problem: |
  field team: tested with 'team-1'
  field who: tested with 'ann' or 'bob'
  data staff (team, who): identified by team and who, tested with ('team-1', 'ann'), ('team-1', 'bob')
  operation place (team, who): "HR puts this person under the other.", can refuse with cycle
  always "Two people never report to each other."
    for each place: not exists (other place with the same team where who != this who)
  when nothing fails "Only a change that would close a loop is refused."
    for each place refused with cycle: exists (place with the same team where who != this who)
  scenario "A puts Ann under Bob while B puts Bob under Ann."
    A sends place (who = 'ann') while B sends place (who = 'bob')
design: |
  db: postgres, standby
  table staff in db, key (team, who),
    starts with (:team, :who, boss = 'none')
  on place:
    transaction repeatable read:
      select who as other, boss from staff
        where team = :team and who != :who
      if :boss = :who: return cycle
      update staff set boss = :other
        where team = :team and who = :who
    return ok
fixes:
  - label: Lock the row that is about to change
    design: |
      db: postgres, standby
      table staff in db, key (team, who),
        starts with (:team, :who, boss = 'none')
      on place:
        transaction repeatable read:
          select 1 from staff
            where team = :team and who = :who for update
          select who as other, boss from staff
            where team = :team and who != :who
          if :boss = :who: return cycle
          update staff set boss = :other
            where team = :team and who = :who
        return ok
  - label: Raise the isolation level to serializable
    design: |
      db: postgres, standby
      table staff in db, key (team, who),
        starts with (:team, :who, boss = 'none')
      on place:
        transaction serializable:
          select who as other, boss from staff
            where team = :team and who != :who
          if :boss = :who: return cycle
          update staff set boss = :other
            where team = :team and who = :who
        return ok
  - label: Drop to read committed, to see the latest rows
    design: |
      db: postgres, standby
      table staff in db, key (team, who),
        starts with (:team, :who, boss = 'none')
      on place:
        transaction:
          select who as other, boss from staff
            where team = :team and who != :who
          if :boss = :who: return cycle
          update staff set boss = :other
            where team = :team and who = :who
        return ok
takeaway: Each transaction checks a row that the other one changes, and snapshot isolation aborts only those that write the same row. A rule such as having no cycles can depend on any row, so I'd use serializable isolation.
answer: { requirement: 0, par: 2, fix: 1 }
