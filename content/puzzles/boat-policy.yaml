title: Insuring a boat
level: medium
kind: dual-write
story: An insurer issues boat policies, and a durable workflow reports each one to the state. A broker who gets an error doesn't always try again.
problem: |
  operation issue (boat): "A broker issues a policy.", identified by boat
  operation check (boat): "Returns 1 if the boat has a policy, or else 0.", returns a number
  call report (boat): "Tells the state.", to state, accepts an idempotency key
  always "A boat that was reported to the state has a policy."
    for each check: reply = 1 or not exists (report with the same boat)
  always "A boat that has a policy gets reported."
    for each check where reply != 0, in the end: exists (report with the same boat)
  always "After an ok, the boat gets reported exactly once."
    for each acknowledged issue, in the end: (select count(*) from report with the same boat) = 1
  scenario "Broker A issues a policy."
    A sends issue
design: |
  db: postgres, standby
  table policies in db, key (boat)
  on issue:
    insert into policies (:boat) on conflict do nothing
    start filing
  workflow filing, id (:boat):
    select 1 from policies where boat = :boat else return
    call report idempotency key :boat
  on check:
    select count(*) as n from policies where boat = :boat
    return :n
fixes:
  - label: Start the workflow before the insert
    design: |
      db: postgres, standby
      table policies in db, key (boat)
      on issue:
        start filing
        insert into policies (:boat) on conflict do nothing
      workflow filing, id (:boat):
        select 1 from policies where boat = :boat else return
        call report idempotency key :boat
      on check:
        select count(*) as n from policies where boat = :boat
        return :n
  - label: Have the workflow delete the policy if it fails
    design: |
      db: postgres, standby
      table policies in db, key (boat)
      on issue:
        insert into policies (:boat) on conflict do nothing
        start filing
      workflow filing, id (:boat):
        compensate: delete from policies where boat = :boat
        select 1 from policies where boat = :boat else return
        call report idempotency key :boat
      on check:
        select count(*) as n from policies where boat = :boat
        return :n
  - label: Start the workflow from a queue
    design: |
      db: postgres, standby
      table policies in db, key (boat)
      on issue:
        insert into policies (:boat) on conflict do nothing
        send to jobs
      on message in jobs:
        start filing
      workflow filing, id (:boat):
        select 1 from policies where boat = :boat else return
        call report idempotency key :boat
      on check:
        select count(*) as n from policies where boat = :boat
        return :n
  - label: Move the insert into the workflow
    design: |
      db: postgres, standby
      table policies in db, key (boat)
      on issue:
        start filing
      workflow filing, id (:boat):
        insert into policies (:boat) on conflict do nothing
        select 1 from policies where boat = :boat else return
        call report idempotency key :boat
      on check:
        select count(*) as n from policies where boat = :boat
        return :n
takeaway: A workflow is durable only once it has started, so saving a row and then starting one is still a dual write. I'd make the start the only write, and let the workflow save the row.
answer: { requirement: 1, par: 2, fix: 3 }
