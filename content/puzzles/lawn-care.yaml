title: Billing for a mowed lawn
level: easy
kind: new-key-retry
story: A lawn service bills a home after each visit. The crew's app reports the visit, and retries until it gets an answer.
problem: |
  operation finish (visit, home): "A crew reports a visit.", identified by visit
  call bill (visit, home): "Sends a bill.", to biller, accepts an idempotency key
  always "No visit is billed twice."
    for each bill: not exists (other bill with the same visit)
  always "Every accepted visit to a home is billed."
    for each acknowledged finish, in the end: exists (bill with the same home and visit)
  scenario "Crew A reports a visit."
    A sends finish
design: |
  db: postgres, standby
  table visits in db, key (visit)
  on finish:
    select 1 from visits where visit = :visit
    if found: return ok
    select uuid() as ref
    call bill idempotency key :ref
    insert into visits (:visit, :home)
      on conflict do nothing
    return ok
fixes:
  - label: Use the home as the key
    design: |
      db: postgres, standby
      table visits in db, key (visit)
      on finish:
        select 1 from visits where visit = :visit
        if found: return ok
        call bill idempotency key :home
        insert into visits (:visit, :home)
          on conflict do nothing
        return ok
  - label: Use the visit as the key
    design: |
      db: postgres, standby
      table visits in db, key (visit)
      on finish:
        select 1 from visits where visit = :visit
        if found: return ok
        call bill idempotency key :visit
        insert into visits (:visit, :home)
          on conflict do nothing
        return ok
  - label: Insert first, and stop if the key is taken
    design: |
      db: postgres, standby
      table visits in db, key (visit)
      on finish:
        insert into visits (:visit, :home) else return ok
        select uuid() as ref
        call bill idempotency key :ref
        return ok
takeaway: A key that is made fresh on each attempt makes every retry look like a new request. I'd derive it from the one thing that must happen once, which here is the visit.
answer: { requirement: 0, par: 2, fix: 1 }
