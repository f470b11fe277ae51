title: Who's watching the pool?
level: easy
kind: write-skew
story: Ann and Bob are the lifeguards at the town pool. Either one can sign out early, as long as the other is still on duty.
problem: |
  field pool: tested with 'pool-1'
  field name: tested with 'ann' or 'bob'
  data guards (pool, name): identified by pool and name, tested with ('pool-1', 'ann'), ('pool-1', 'bob')
  operation leave (pool, name): "A lifeguard signs out.", can refuse with needed
  when nothing fails "Only the last lifeguard on duty is refused."
    for each leave refused with needed: exists (leave with the same pool where name != this name)
  when nothing fails "At least one lifeguard stays on duty."
    for each leave: not exists (other leave with the same pool where name != this name)
  scenario "Ann (A) and Bob (B) both ask to leave."
    A sends leave (name = 'ann') while B sends leave (name = 'bob')
design: |
  db: postgres, standby
  table guards in db, key (pool, name),
    starts with (:pool, :name, duty = 1)
  on leave:
    transaction repeatable read:
      select 1 from guards
        where pool = :pool and name != :name and duty = 1
        else return needed
      update guards set duty = 0
        where pool = :pool and name = :name
    return ok
fixes:
  - label: Lock both lifeguards' rows first
    design: |
      db: postgres, standby
      table guards in db, key (pool, name),
        starts with (:pool, :name, duty = 1)
      on leave:
        transaction repeatable read:
          select 1 from guards
            where pool = :pool order by name for update
          select 1 from guards
            where pool = :pool and name != :name and duty = 1
            else return needed
          update guards set duty = 0
            where pool = :pool and name = :name
        return ok
  - label: Lock your own row first
    design: |
      db: postgres, standby
      table guards in db, key (pool, name),
        starts with (:pool, :name, duty = 1)
      on leave:
        transaction repeatable read:
          select 1 from guards
            where pool = :pool and name = :name for update
          select 1 from guards
            where pool = :pool and name != :name and duty = 1
            else return needed
          update guards set duty = 0
            where pool = :pool and name = :name
        return ok
  - label: Sign out only if you are still on duty
    design: |
      db: postgres, standby
      table guards in db, key (pool, name),
        starts with (:pool, :name, duty = 1)
      on leave:
        transaction repeatable read:
          select 1 from guards
            where pool = :pool and name != :name and duty = 1
            else return needed
          update guards set duty = 0
            where pool = :pool and name = :name and duty = 1
        return ok
  - label: Check again before the transaction commits
    design: |
      db: postgres, standby
      table guards in db, key (pool, name),
        starts with (:pool, :name, duty = 1)
      on leave:
        transaction repeatable read:
          select 1 from guards
            where pool = :pool and name != :name and duty = 1
            else return needed
          update guards set duty = 0
            where pool = :pool and name = :name
          select 1 from guards where pool = :pool and duty = 1
            else return needed
        return ok
takeaway: In write skew, each transaction reads a row that the other changes, and their writes never collide. I'd lock all the rows that the rule depends on, in a fixed order.
answer: { requirement: 1, par: 2, fix: 0 }
