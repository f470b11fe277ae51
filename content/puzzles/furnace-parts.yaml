title: Parts for a furnace
level: medium
kind: early-mark
story: Heating technicians request spare parts from their vans. A background job orders them, except for those over $500, which a manager handles.
problem: |
  field cost: tested with 80 or 900
  operation ask (job, cost): "A technician requests the part for a job.", identified by job
  call buy (job): "Orders the part.", to supplier, accepts an idempotency key
  always "No part is ordered twice."
    for each buy: not exists (other buy with the same job)
  always "Every accepted part up to $500 is ordered."
    for each acknowledged ask where cost <= 500, in the end: exists (buy with the same job)
  always "The background job never orders a part over $500."
    for each buy: cost <= 500
  scenario "Technician A requests an $80 part."
    A sends ask
design: |
  db: postgres, standby
  table parts in db, key (job)
  on ask:
    insert into parts (:job, :cost, state = 'new')
      else return ok
  every 1 min, for each row in parts
      where cost <= 500 and state = 'new':
    update parts set state = 'taken'
      where job = :job and state = 'new' else return
    call buy idempotency key :job
    update parts set state = 'done' where job = :job
fixes:
  - label: Let the timer pick up taken rows too
    design: |
      db: postgres, standby
      table parts in db, key (job)
      on ask:
        insert into parts (:job, :cost, state = 'new')
          else return ok
      every 1 min, for each row in parts
          where cost <= 500 and state != 'done':
        update parts set state = 'taken'
          where job = :job and state != 'done' else return
        call buy idempotency key :job
        update parts set state = 'done' where job = :job
  - label: Take a lease before claiming the row
    design: |
      db: postgres, standby
      table parts in db, key (job)
      on ask:
        insert into parts (:job, :cost, state = 'new')
          else return ok
      every 1 min, for each row in parts
          where cost <= 500 and state = 'new':
        lease :job
        update parts set state = 'taken'
          where job = :job and state = 'new' else return
        call buy idempotency key :job
        update parts set state = 'done' where job = :job
  - label: Use the change stream instead of a timer
    design: |
      db: postgres, standby
      table parts in db, key (job)
      on ask:
        insert into parts (:job, :cost, state = 'new')
          else return ok
      on change in parts
          where cost <= 500 and state = 'new':
        update parts set state = 'taken'
          where job = :job and state = 'new' else return
        call buy idempotency key :job
        update parts set state = 'done' where job = :job
takeaway: An in-progress state that nothing revisits is the same as marking the work done before it starts. I'd keep retrying every unfinished row, and let the idempotency key absorb the repeats.
answer: { requirement: 1, par: 4, fix: 0 }
