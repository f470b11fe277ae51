title: Postcards from the chimney sweep
level: easy
kind: duplicate-delivery
story: A chimney sweep records each inspection. If the chimney failed, a print shop mails the owner a warning.
problem: |
  field result: tested with 'fail' or 'pass'
  operation inspect (job, result): "The sweep records a pass or a fail.", identified by job
  call mail (job): "Mails a warning.", to printer, accepts an idempotency key
  always "Every accepted report of a failure leads to a warning."
    for each acknowledged inspect where result = 'fail', in the end: exists (mail with the same job)
  always "A chimney that passed gets no warning."
    for each mail: result = 'fail'
  always "No inspection leads to two warnings."
    for each mail: not exists (other mail with the same job)
  scenario "Sweep A records a failed inspection."
    A sends inspect
design: |
  db: postgres, standby
  table jobs in db, key (job)
  on inspect:
    insert into jobs (:job, :result) else return ok
  on change in jobs where result = 'fail':
    call mail
fixes:
  - label: Record the job as sent, then mail it
    design: |
      db: postgres, standby
      table jobs in db, key (job)
      table sent in db, key (job)
      on inspect:
        insert into jobs (:job, :result) else return ok
      on change in jobs where result = 'fail':
        insert into sent (:job) else return
        call mail
  - label: Skip sent jobs, and record each after mailing
    design: |
      db: postgres, standby
      table jobs in db, key (job)
      table sent in db, key (job)
      on inspect:
        insert into jobs (:job, :result) else return ok
      on change in jobs where result = 'fail':
        select 1 from sent where job = :job
        if found: return
        call mail
        insert into sent (:job) on conflict do nothing
  - label: Hold a lease on the job
    design: |
      db: postgres, standby
      table jobs in db, key (job)
      on inspect:
        insert into jobs (:job, :result) else return ok
      on change in jobs where result = 'fail':
        lease :job
        call mail
  - label: Pass the job as an idempotency key
    design: |
      db: postgres, standby
      table jobs in db, key (job)
      on inspect:
        insert into jobs (:job, :result) else return ok
      on change in jobs where result = 'fail':
        call mail idempotency key :job
takeaway: Even a row that is written once can reach its consumer twice. No marker of mine can commit together with an outside call, so I'd give the receiver an idempotency key.
answer: { requirement: 2, par: 2, fix: 3 }
