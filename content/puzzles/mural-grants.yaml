title: Money for murals
level: medium
kind: write-skew
story: An arts council has a $5,000 fund for murals. Several program officers award grants from it.
problem: |
  field cost: tested with 3000 or 2000
  data funds (fund)
  operation award (id, fund, cost): "An officer awards a grant.", identified by id, can refuse with over
  when nothing fails "A grant that fits the fund is never refused."
    for each award refused with over: (select sum(cost) from award with the same fund) + cost > 5000
  always "A fund's grants never add up to more than $5,000."
    for each award: (select sum(cost) from award with the same fund) <= 5000
  scenario "Officers A and B each award $3,000 from the same fund."
    A sends award while B sends award
original:
  design: |
    db: postgres, standby
    table funds in db, key (fund), starts with (:fund, n = 0)
    table grants in db, key (fund, id)
    on award:
      transaction repeatable read:
        insert into grants (:fund, :id, :cost) else return ok
        update funds set n = n + 1 where fund = :fund
        select sum(cost) as spent from grants
          where fund = :fund
        if :spent > 5000: return over
      return ok
  change: A teammate notices that nothing reads the fund's counter, and replaces its update with a plain row lock.
design: |
  db: postgres, standby
  table funds in db, key (fund), starts with (:fund)
  table grants in db, key (fund, id)
  on award:
    transaction repeatable read:
      insert into grants (:fund, :id, :cost) else return ok
      select 1 from funds where fund = :fund for update
      select sum(cost) as spent from grants
        where fund = :fund
      if :spent > 5000: return over
    return ok
fixes:
  - label: Lock the fund before the insert
    design: |
      db: postgres, standby
      table funds in db, key (fund), starts with (:fund)
      table grants in db, key (fund, id)
      on award:
        transaction repeatable read:
          select 1 from funds where fund = :fund for update
          insert into grants (:fund, :id, :cost) else return ok
          select sum(cost) as spent from grants
            where fund = :fund
          if :spent > 5000: return over
        return ok
  - label: Lock the fund's grants too
    design: |
      db: postgres, standby
      table funds in db, key (fund), starts with (:fund)
      table grants in db, key (fund, id)
      on award:
        transaction repeatable read:
          insert into grants (:fund, :id, :cost) else return ok
          select 1 from funds where fund = :fund for update
          select 1 from grants where fund = :fund for update
          select sum(cost) as spent from grants
            where fund = :fund
          if :spent > 5000: return over
        return ok
  - label: Add up the grants again before the commit
    design: |
      db: postgres, standby
      table funds in db, key (fund), starts with (:fund)
      table grants in db, key (fund, id)
      on award:
        transaction repeatable read:
          insert into grants (:fund, :id, :cost) else return ok
          select 1 from funds where fund = :fund for update
          select sum(cost) as spent from grants
            where fund = :fund
          if :spent > 5000: return over
          select sum(cost) as again from grants
            where fund = :fund
          if :again > 5000: return over
        return ok
  - label: Drop to read committed
    design: |
      db: postgres, standby
      table funds in db, key (fund), starts with (:fund)
      table grants in db, key (fund, id)
      on award:
        transaction:
          insert into grants (:fund, :id, :cost) else return ok
          select 1 from funds where fund = :fund for update
          select sum(cost) as spent from grants
            where fund = :fund
          if :spent > 5000: return over
        return ok
takeaway: In PostgreSQL, a repeatable read snapshot is taken before the wait for a lock, and a row that was only locked causes no abort. I'd use read committed with that lock, so the sum sees what the previous holder wrote.
answer: { requirement: 1, par: 2, fix: 3 }
