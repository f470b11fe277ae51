title: Leak under the sink
level: easy
kind: replica-lag
story: A smart home's sensors report water leaks. A worker looks up each leak and texts the owner which room to run to.
problem: |
  operation report (leak, room): "A sensor reports a leak.", identified by leak
  call text (leak, room): "Texts the owner.", to phone, accepts an idempotency key
  always "No leak is texted twice."
    for each text: not exists (other text with the same leak)
  always "A text names the room that the sensor reported."
    for each text: exists (attempted report with the same leak and room)
  always "Every report that gets an ok leads to a text."
    for each acknowledged report, in the end: exists (text with the same leak)
  scenario "Sensor A reports a leak."
    A sends report
original:
  design: |
    db: postgres, standby, 1 replica
    table leaks in db, key (leak)
    on report:
      insert into leaks (:leak, :room)
        on conflict do nothing
      send to alerts
    on message in alerts:
      select room from leaks where leak = :leak
        else return
      call text idempotency key :leak
  change: To take load off the primary, a teammate moves the worker's read to the replica.
design: |
  db: postgres, standby, 1 replica
  table leaks in db, key (leak)
  on report:
    insert into leaks (:leak, :room)
      on conflict do nothing
    send to alerts
  on message in alerts:
    select room from leaks where leak = :leak
      on replica else return
    call text idempotency key :leak
fixes:
  - label: Delay the message by five seconds
    design: |
      db: postgres, standby, 1 replica
      table leaks in db, key (leak)
      on report:
        insert into leaks (:leak, :room)
          on conflict do nothing
        send to alerts after 5 s
      on message in alerts:
        select room from leaks where leak = :leak
          on replica else return
        call text idempotency key :leak
  - label: Add a second replica
    design: |
      db: postgres, standby, 2 replicas
      table leaks in db, key (leak)
      on report:
        insert into leaks (:leak, :room)
          on conflict do nothing
        send to alerts
      on message in alerts:
        select room from leaks where leak = :leak
          on replica else return
        call text idempotency key :leak
  - label: Retry on a miss
    design: |
      db: postgres, standby, 1 replica
      table leaks in db, key (leak)
      on report:
        insert into leaks (:leak, :room)
          on conflict do nothing
        send to alerts
      on message in alerts:
        select room from leaks where leak = :leak
          on replica else return retry
        call text idempotency key :leak
  - label: Send the message from the change stream
    design: |
      db: postgres, standby, 1 replica
      table leaks in db, key (leak)
      on report:
        insert into leaks (:leak, :room)
          on conflict do nothing
      on change in leaks:
        send to alerts
      on message in alerts:
        select room from leaks where leak = :leak
          on replica else return
        call text idempotency key :leak
takeaway: A message can reach its worker before the committed row reaches the replica. When I know that a row exists, I'd treat a miss as lag and retry, instead of dropping the work.
answer: { requirement: 2, par: 3, fix: 2 }
