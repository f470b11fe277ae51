title: Clearing customs
level: hard
kind: early-mark
story: A freight forwarder files a customs entry for each shipment. Its queue redelivers a message within seconds if a worker crashes.
problem: |
  operation ship (cargo): "A clerk submits a shipment.", identified by cargo
  call file (cargo): "Files the entry.", to customs, accepts an idempotency key
  always "Every accepted shipment is filed."
    for each acknowledged ship, in the end: exists (file with the same cargo)
  always "No shipment is filed twice."
    for each file: not exists (other file with the same cargo)
  scenario "Clerk A submits a shipment."
    A sends ship
design: |
  db: postgres, standby
  table done in db, key (cargo)
  table busy in redis, key (cargo)
  on ship:
    send to jobs
  on message in jobs:
    select 1 from done where cargo = :cargo
    if found: return
    insert into busy (:cargo) ttl 5 min else return
    call file idempotency key :cargo
    insert into done (:cargo) on conflict do nothing
fixes:
  - label: Let the busy row expire after one minute
    design: |
      db: postgres, standby
      table done in db, key (cargo)
      table busy in redis, key (cargo)
      on ship:
        send to jobs
      on message in jobs:
        select 1 from done where cargo = :cargo
        if found: return
        insert into busy (:cargo) ttl 1 min else return
        call file idempotency key :cargo
        insert into done (:cargo) on conflict do nothing
  - label: Record an owner, who clears busy at the end
    design: |
      db: postgres, standby
      table done in db, key (cargo)
      table busy in redis, key (cargo)
      on ship:
        send to jobs
      on message in jobs:
        select 1 from done where cargo = :cargo
        if found: return
        select uuid() as me
        insert into busy (:cargo, :me) ttl 5 min else return
        call file idempotency key :cargo
        insert into done (:cargo) on conflict do nothing
        delete from busy where cargo = :cargo and me = :me
  - label: If it is busy, send the job again later
    design: |
      db: postgres, standby
      table done in db, key (cargo)
      table busy in redis, key (cargo)
      on ship:
        send to jobs
      on message in jobs:
        select 1 from done where cargo = :cargo
        if found: return
        insert into busy (:cargo) ttl 5 min else
          send to jobs after 6 min; return
        call file idempotency key :cargo
        insert into done (:cargo) on conflict do nothing
  - label: Keep the busy rows in a durable store
    design: |
      db: postgres, standby
      table done in db, key (cargo)
      table busy in cassandra, key (cargo)
      on ship:
        send to jobs
      on message in jobs:
        select 1 from done where cargo = :cargo
        if found: return
        insert into busy (:cargo) ttl 5 min else return
        call file idempotency key :cargo
        insert into done (:cargo) on conflict do nothing
takeaway: A worker that drops a message because it looks busy treats started as finished, and an expiry can't bring that message back. I'd discard a message only when the work is done, and otherwise try it again later.
answer: { requirement: 0, par: 4, fix: 2 }
