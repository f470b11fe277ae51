title: The scholarship letter
level: medium
kind: publish-before-commit
story: A community foundation lists its scholarship winners and sends each a letter. A trustee who gets an error while entering a winner might not try again.
problem: |
  operation award (who): "A trustee names a winner.", identified by who
  operation check (who): "Returns 1 if the student is listed, or else 0.", returns a number
  call write (who): "Sends the letter.", to mailer, accepts an idempotency key
  always "A listed student gets exactly one letter."
    for each check where reply != 0, in the end: exists (write with the same who)
    for each write: not exists (other write with the same who)
  always "Every accepted award is on the list right away."
    for each check: reply = 1 or not exists (acknowledged award with the same who)
  always "A student who has a letter is on the list."
    for each check: reply = 1 or not exists (write with the same who)
  scenario "Trustee A names a winner."
    A sends award
design: |
  db: postgres, standby
  table winners in db, key (who)
  on award:
    send to letters after 10 s
    transaction:
      insert into winners (:who) on conflict do nothing
  on message in letters:
    call write idempotency key :who
  on check:
    select count(*) as n from winners where who = :who
    return :n
fixes:
  - label: Have the worker insert too, before it mails
    design: |
      db: postgres, standby
      table winners in db, key (who)
      on award:
        send to letters after 10 s
        transaction:
          insert into winners (:who) on conflict do nothing
      on message in letters:
        insert into winners (:who) on conflict do nothing
        call write idempotency key :who
      on check:
        select count(*) as n from winners where who = :who
        return :n
  - label: Send the message after the commit
    design: |
      db: postgres, standby
      table winners in db, key (who)
      on award:
        transaction:
          insert into winners (:who) on conflict do nothing
        send to letters
      on message in letters:
        call write idempotency key :who
      on check:
        select count(*) as n from winners where who = :who
        return :n
  - label: Have the worker skip a student who isn't listed
    design: |
      db: postgres, standby
      table winners in db, key (who)
      on award:
        send to letters after 10 s
        transaction:
          insert into winners (:who) on conflict do nothing
      on message in letters:
        select 1 from winners where who = :who else return
        call write idempotency key :who
      on check:
        select count(*) as n from winners where who = :who
        return :n
  - label: Delay the letter by an hour
    design: |
      db: postgres, standby
      table winners in db, key (who)
      on award:
        send to letters after 1 h
        transaction:
          insert into winners (:who) on conflict do nothing
      on message in letters:
        call write idempotency key :who
      on check:
        select count(*) as n from winners where who = :who
        return :n
takeaway: A message that is sent before the commit can announce something that never happens. I'd either publish from an outbox, or treat the message as the decision and have its consumer finish the write.
answer: { requirement: 2, par: 2, fix: 0 }
