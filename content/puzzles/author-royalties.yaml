title: Royalty day
level: hard
kind: new-key-retry
story: A publisher pays out each royalty statement by bank transfer. Authors can switch bank accounts at any time, and either account is fine for a payout under way.
problem: |
  field bank: tested with 'new'
  field author: tested with 'ann'
  data authors (author)
  operation settle (bill, author): "An accountant releases a statement, and may retry.", identified by bill
  operation switch (author, bank): "An author switches accounts."
  call pay (bill, bank): "Sends the money.", to payer, accepts an idempotency key
  always "Every accepted statement gets paid."
    for each acknowledged settle, in the end: exists (pay with the same bill)
  always "No statement is paid twice."
    for each pay: not exists (other pay with the same bill)
  when nothing fails "The new account is paid after a switch, and not before."
    for each settle where exists (earlier switch with the same author), in the end: exists (pay with the same bill where bank = 'new')
    for each pay where bank = 'new': exists (attempted switch with the same author)
  scenario "A releases a statement while its author, B, switches accounts."
    A sends settle while B sends switch (author = 'ann')
design: |
  db: postgres, standby
  table authors in db, key (author),
    starts with (:author, bank = 'old')
  table bills in db, key (bill)
  on switch:
    update authors set bank = :bank where author = :author
  on settle, with lease on :author:
    select bank from authors where author = :author
    insert into bills (:bill, :bank) on conflict do update
    select hash(:bill, :bank) as ref
    call pay idempotency key :ref
fixes:
  - label: Make a switch take the author's lease too
    design: |
      db: postgres, standby
      table authors in db, key (author),
        starts with (:author, bank = 'old')
      table bills in db, key (bill)
      on switch, with lease on :author:
        update authors set bank = :bank where author = :author
      on settle, with lease on :author:
        select bank from authors where author = :author
        insert into bills (:bill, :bank) on conflict do update
        select hash(:bill, :bank) as ref
        call pay idempotency key :ref
  - label: Stop if the statement has a row
    design: |
      db: postgres, standby
      table authors in db, key (author),
        starts with (:author, bank = 'old')
      table bills in db, key (bill)
      on switch:
        update authors set bank = :bank where author = :author
      on settle, with lease on :author:
        select bank from authors where author = :author
        insert into bills (:bill, :bank) else return ok
        select hash(:bill, :bank) as ref
        call pay idempotency key :ref
  - label: Reuse the account that was saved first
    design: |
      db: postgres, standby
      table authors in db, key (author),
        starts with (:author, bank = 'old')
      table bills in db, key (bill)
      on switch:
        update authors set bank = :bank where author = :author
      on settle, with lease on :author:
        select bank from authors where author = :author
        insert into bills (:bill, :bank) on conflict do nothing
        select bank from bills where bill = :bill
        select hash(:bill, :bank) as ref
        call pay idempotency key :ref
  - label: Mark it paid at the end, and check that first
    design: |
      db: postgres, standby
      table authors in db, key (author),
        starts with (:author, bank = 'old')
      table bills in db, key (bill)
      on switch:
        update authors set bank = :bank where author = :author
      on settle, with lease on :author:
        select 1 from bills where bill = :bill and paid = 1
        if found: return ok
        select bank from authors where author = :author
        insert into bills (:bill, :bank) on conflict do update
        select hash(:bill, :bank) as ref
        call pay idempotency key :ref
        update bills set paid = 1 where bill = :bill
takeaway: A hash is a stable idempotency key only if its inputs can't change between attempts. I'd freeze the payout's details on the first attempt, so that every retry sends the same key and the same request.
answer: { requirement: 1, par: 4, fix: 2 }
