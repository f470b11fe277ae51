title: Free test kits
level: medium
kind: missing-row-lock
story: The county health department gives each home up to four free test kits. Residents can pick them up at any pharmacy.
problem: |
  field qty: tested with 3 or 1
  operation give (visit, home, qty): "A pharmacy hands out kits.", identified by visit, can refuse with over
  when nothing fails "A request that fits the limit is never refused."
    for each give refused with over: (select sum(qty) from give with the same home) + qty > 4
  when nothing fails "No home gets more than four kits."
    for each give: (select sum(qty) from give with the same home) <= 4
  scenario "A and B each ask for three kits for a home that has none."
    A sends give while B sends give
original:
  design: |
    db: postgres, standby
    table kits in db, key (home)
    on give:
      transaction:
        insert into kits (:home, n = :qty)
          on conflict do update set n = n + :qty
        select n from kits where home = :home
        if :n > 4: return over
      return ok
  change: A teammate dislikes writing and then rolling back, and checks the limit first, under a lock.
design: |
  db: postgres, standby
  table kits in db, key (home)
  on give:
    transaction:
      select n from kits where home = :home for update
      if coalesce(:n, 0) + :qty > 4: return over
      insert into kits (:home, n = :qty)
        on conflict do update set n = n + :qty
    return ok
fixes:
  - label: Take the lock with an update that changes nothing
    design: |
      db: postgres, standby
      table kits in db, key (home)
      on give:
        transaction:
          update kits set n = n + 0 where home = :home
          select n from kits where home = :home for update
          if coalesce(:n, 0) + :qty > 4: return over
          insert into kits (:home, n = :qty)
            on conflict do update set n = n + :qty
        return ok
  - label: Cap the stored count at four
    design: |
      db: postgres, standby
      table kits in db, key (home)
      on give:
        transaction:
          select n from kits where home = :home for update
          if coalesce(:n, 0) + :qty > 4: return over
          insert into kits (:home, n = :qty)
            on conflict do update set n = min(4, n + :qty)
        return ok
  - label: Start by inserting a row with zero kits
    design: |
      db: postgres, standby
      table kits in db, key (home)
      on give:
        transaction:
          insert into kits (:home, n = 0)
            on conflict do nothing
          select n from kits where home = :home for update
          if coalesce(:n, 0) + :qty > 4: return over
          insert into kits (:home, n = :qty)
            on conflict do update set n = n + :qty
        return ok
  - label: Store the total that was checked
    design: |
      db: postgres, standby
      table kits in db, key (home)
      on give:
        transaction:
          select n from kits where home = :home for update
          if coalesce(:n, 0) + :qty > 4: return over
          insert into kits (:home, n = :qty)
            on conflict do update
            set n = coalesce(:n, 0) + :qty
        return ok
takeaway: In PostgreSQL, a row lock can't protect the first request for a key, because there is no row to lock yet. I'd insert an empty row if it is missing, and only then lock and check it.
answer: { requirement: 1, par: 2, fix: 2 }
