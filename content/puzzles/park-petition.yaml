title: Save the park
level: medium
kind: lost-update
story: Residents sign petitions on the city's website, and a signature can't be withdrawn. Each petition's page shows a stored count.
problem: |
  data totals (id)
  operation sign (id, name): "A resident signs a petition."
  operation show (id): "Reads the count.", returns a number
  when nothing fails "Everyone who was told ok is counted."
    for each show: reply >= (select count(distinct name) from sign with the same id)
  always "No resident is counted twice."
    for each show: reply <= (select count(distinct name) from attempted sign with the same id)
  always "Once anyone is told ok, the count is above zero."
    for each show: reply > 0 or not exists (acknowledged sign with the same id)
  scenario "Residents A and B sign the same petition."
    A sends sign (name = 'ann') while B sends sign (name = 'bob')
original:
  design: |
    db: postgres, standby
    table names in db, key (id, name)
    table totals in db, key (id), starts with (:id, n = 0)
    on sign:
      transaction repeatable read:
        insert into names (:id, :name) on conflict do nothing
        select count(*) as c from names where id = :id
        update totals set n = :c where id = :id
      return ok
    on show:
      select n from totals where id = :id
      return :n
  change: To avoid aborted transactions, a teammate drops to read committed and makes sure that the count can only rise.
design: |
  db: postgres, standby
  table names in db, key (id, name)
  table totals in db, key (id), starts with (:id, n = 0)
  on sign:
    transaction:
      insert into names (:id, :name) on conflict do nothing
      select count(*) as c from names where id = :id
      update totals set n = max(n, :c) where id = :id
    return ok
  on show:
    select n from totals where id = :id
    return :n
fixes:
  - label: Remove the transaction
    design: |
      db: postgres, standby
      table names in db, key (id, name)
      table totals in db, key (id), starts with (:id, n = 0)
      on sign:
        insert into names (:id, :name) on conflict do nothing
        select count(*) as c from names where id = :id
        update totals set n = max(n, :c) where id = :id
        return ok
      on show:
        select n from totals where id = :id
        return :n
  - label: Lock the total just before updating it
    design: |
      db: postgres, standby
      table names in db, key (id, name)
      table totals in db, key (id), starts with (:id, n = 0)
      on sign:
        transaction:
          insert into names (:id, :name) on conflict do nothing
          select count(*) as c from names where id = :id
          select 1 from totals where id = :id for update
          update totals set n = max(n, :c) where id = :id
        return ok
      on show:
        select n from totals where id = :id
        return :n
  - label: Commit the name first, then store the exact count
    design: |
      db: postgres, standby
      table names in db, key (id, name)
      table totals in db, key (id), starts with (:id, n = 0)
      on sign:
        insert into names (:id, :name) on conflict do nothing
        transaction:
          select count(*) as c from names where id = :id
          update totals set n = :c where id = :id
        return ok
      on show:
        select n from totals where id = :id
        return :n
  - label: Lock the petition's names before counting
    design: |
      db: postgres, standby
      table names in db, key (id, name)
      table totals in db, key (id), starts with (:id, n = 0)
      on sign:
        transaction:
          insert into names (:id, :name) on conflict do nothing
          select 1 from names where id = :id for update
          select count(*) as c from names where id = :id
          update totals set n = max(n, :c) where id = :id
        return ok
      on show:
        select n from totals where id = :id
        return :n
takeaway: A recount inside a transaction misses the rows that others haven't committed, so two writers can store the same total. If each one commits before it counts and the total only rises, the fullest count wins.
answer: { requirement: 0, par: 4, fix: 0 }
