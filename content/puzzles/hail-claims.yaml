title: Paying for hail damage
level: hard
kind: new-key-retry
story: A crop insurer pays each claim that an adjuster approves. The money goes to the farmer by bank transfer.
problem: |
  operation approve (claim): "An adjuster approves a claim, and may retry.", identified by claim
  call pay (claim): "Pays the farmer.", to bank, accepts an idempotency key
  always "Every accepted approval leads to a payment."
    for each acknowledged approve, in the end: exists (pay with the same claim)
  always "No claim is paid twice."
    for each pay: not exists (other pay with the same claim)
  scenario "Adjuster A approves a claim."
    A sends approve
original:
  design: |
    db: postgres, standby
    table claims in db, key (claim)
    on approve, with lease on :claim:
      insert into claims (:claim, paid = 0)
        on conflict do nothing
      select paid from claims where claim = :claim
      if :paid = 1: return ok
      call pay idempotency key :claim
      update claims set paid = 1 where claim = :claim
  change: A teammate gives each payment a random reference, to keep claim numbers private.
design: |
  db: postgres, standby
  table claims in db, key (claim)
  on approve, with lease on :claim:
    select uuid() as ref
    insert into claims (:claim, :ref, paid = 0)
      on conflict do nothing
    select paid from claims where claim = :claim
    if :paid = 1: return ok
    call pay idempotency key :ref
    update claims set paid = 1 where claim = :claim
fixes:
  - label: Save the new reference on a conflict
    design: |
      db: postgres, standby
      table claims in db, key (claim)
      on approve, with lease on :claim:
        select uuid() as ref
        insert into claims (:claim, :ref, paid = 0)
          on conflict do update set ref = :ref
        select paid from claims where claim = :claim
        if :paid = 1: return ok
        call pay idempotency key :ref
        update claims set paid = 1 where claim = :claim
  - label: Stop if the claim already has a row
    design: |
      db: postgres, standby
      table claims in db, key (claim)
      on approve, with lease on :claim:
        select uuid() as ref
        insert into claims (:claim, :ref, paid = 0)
          else return ok
        select paid from claims where claim = :claim
        if :paid = 1: return ok
        call pay idempotency key :ref
        update claims set paid = 1 where claim = :claim
  - label: Lock the row while checking that it is unpaid
    design: |
      db: postgres, standby
      table claims in db, key (claim)
      on approve, with lease on :claim:
        select uuid() as ref
        insert into claims (:claim, :ref, paid = 0)
          on conflict do nothing
        transaction:
          select paid from claims
            where claim = :claim for update
          if :paid = 1: return ok
        call pay idempotency key :ref
        update claims set paid = 1 where claim = :claim
  - label: Pay with the reference in the row
    design: |
      db: postgres, standby
      table claims in db, key (claim)
      on approve, with lease on :claim:
        select uuid() as ref
        insert into claims (:claim, :ref, paid = 0)
          on conflict do nothing
        select paid, ref as saved from claims
          where claim = :claim
        if :paid = 1: return ok
        call pay idempotency key :saved
        update claims set paid = 1 where claim = :claim
takeaway: Saving an idempotency key helps only if the retry reads it back. I'd let the first insert win, and always call with the stored key.
answer: { requirement: 1, par: 4, fix: 3 }
