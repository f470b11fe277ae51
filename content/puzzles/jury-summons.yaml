title: Jury duty
level: easy
kind: check-then-act
story: Court clerks work through a shared list of residents who were drawn for jury duty. One click has a print shop mail the summons.
problem: |
  data jurors (juror)
  operation summon (juror, clerk): "A clerk summons a juror."
  call mail (juror): "Mails a letter.", to printer, accepts an idempotency key
  always "If a clerk is told ok, the letter was mailed."
    for each acknowledged summon, in the end: exists (mail with the same juror)
  when nothing fails "No juror gets two letters."
    for each mail: not exists (other mail with the same juror)
  always "Only jurors whom a clerk picked get a letter."
    for each mail: exists (attempted summon with the same juror)
  scenario "Clerks A and B summon the same juror."
    A sends summon while B sends summon
design: |
  db: postgres, standby
  table jurors in db, key (juror),
    starts with (:juror, sent = 0)
  on summon:
    select sent from jurors where juror = :juror
    if :sent = 1: return ok
    call mail
    update jurors set sent = 1 where juror = :juror
    return ok
fixes:
  - label: Set the flag before mailing
    design: |
      db: postgres, standby
      table jurors in db, key (juror),
        starts with (:juror, sent = 0)
      on summon:
        select sent from jurors where juror = :juror
        if :sent = 1: return ok
        update jurors set sent = 1 where juror = :juror
        call mail
        return ok
  - label: Update the flag only if it is still 0
    design: |
      db: postgres, standby
      table jurors in db, key (juror),
        starts with (:juror, sent = 0)
      on summon:
        select sent from jurors where juror = :juror
        if :sent = 1: return ok
        call mail
        update jurors set sent = 1
          where juror = :juror and sent = 0
        return ok
  - label: Use the juror as an idempotency key
    design: |
      db: postgres, standby
      table jurors in db, key (juror),
        starts with (:juror, sent = 0)
      on summon:
        select sent from jurors where juror = :juror
        if :sent = 1: return ok
        call mail idempotency key :juror
        update jurors set sent = 1 where juror = :juror
        return ok
  - label: Use a unique, random idempotency key
    design: |
      db: postgres, standby
      table jurors in db, key (juror),
        starts with (:juror, sent = 0)
      on summon:
        select sent from jurors where juror = :juror
        if :sent = 1: return ok
        select uuid() as id
        call mail idempotency key :id
        update jurors set sent = 1 where juror = :juror
        return ok
takeaway: A flag that is checked before a call can't stop a second request that has already passed the check. I'd give the call an idempotency key that names the juror, so the check happens where the effect does.
answer: { requirement: 1, par: 2, fix: 2 }
