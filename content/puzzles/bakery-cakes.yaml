title: Cakes to order
level: easy
kind: dual-write
story: A bakery saves each cake order and prints a slip in the kitchen. A customer who gets an error may check the order page instead of trying again.
problem: |
  operation place (cake): "A customer orders a cake.", identified by cake
  operation check (cake): "The order page shows 1 if the order is saved, or else 0.", returns a number
  call print (cake): "Prints a slip.", to kitchen, accepts an idempotency key
  always "An order that gets an ok gets exactly one slip."
    for each acknowledged place, in the end: (select count(*) from print with the same cake) = 1
  always "An order that has a slip is on the order page."
    for each check: reply = 1 or not exists (print with the same cake)
  always "An order on the order page gets a slip."
    for each check where reply != 0, in the end: exists (print with the same cake)
  scenario "Customer A orders a cake."
    A sends place
design: |
  db: postgres, standby
  table cakes in db, key (cake)
  on place:
    insert into cakes (:cake) on conflict do nothing
    send to slips
  on message in slips:
    call print idempotency key :cake
  on check:
    select count(*) as n from cakes where cake = :cake
    return :n
fixes:
  - label: Send the message before saving the order
    design: |
      db: postgres, standby
      table cakes in db, key (cake)
      on place:
        send to slips
        insert into cakes (:cake) on conflict do nothing
      on message in slips:
        call print idempotency key :cake
      on check:
        select count(*) as n from cakes where cake = :cake
        return :n
  - label: Print directly, with no queue
    design: |
      db: postgres, standby
      table cakes in db, key (cake)
      on place:
        insert into cakes (:cake) on conflict do nothing
        call print idempotency key :cake
      on check:
        select count(*) as n from cakes where cake = :cake
        return :n
  - label: Print from the table's change stream
    design: |
      db: postgres, standby
      table cakes in db, key (cake)
      on place:
        insert into cakes (:cake) on conflict do nothing
      on change in cakes:
        call print idempotency key :cake
      on check:
        select count(*) as n from cakes where cake = :cake
        return :n
  - label: Commit the insert in a transaction, then send
    design: |
      db: postgres, standby
      table cakes in db, key (cake)
      on place:
        transaction:
          insert into cakes (:cake) on conflict do nothing
        send to slips
      on message in slips:
        call print idempotency key :cake
      on check:
        select count(*) as n from cakes where cake = :cake
        return :n
takeaway: A database write and a queue send can't commit together, so a crash can leave just one of them. I'd write only to the database, and drive the rest from its change stream or an outbox.
answer: { requirement: 2, par: 2, fix: 2 }
