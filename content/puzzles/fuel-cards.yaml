title: A driver's last day
level: medium
kind: dual-write
story: When a driver leaves a trucking firm, payroll records it and the driver's fuel card is canceled. A clerk who gets an error doesn't always try again.
problem: |
  operation leave (driver): "A clerk records that a driver has left.", identified by driver
  operation check (driver): "Returns 1 if the driver is listed as gone, or else 0.", returns a number
  call revoke (driver): "Cancels the fuel card.", to bank, idempotent
  always "Only a driver who is listed as gone loses the card."
    for each check: reply = 1 or not exists (revoke with the same driver)
  always "A driver who is listed as gone loses the card."
    for each check where reply != 0, in the end: exists (revoke with the same driver)
  always "An accepted departure is listed at once."
    for each check: reply = 1 or not exists (acknowledged leave with the same driver)
  scenario "Clerk A records that a driver has left."
    A sends leave
original:
  design: |
    db: postgres, standby
    table gone in db, key (driver)
    on leave:
      insert into gone (:driver, card = 'on')
        on conflict do nothing
    on change in gone where card = 'on':
      call revoke
      update gone set card = 'off' where driver = :driver
    on check:
      select count(*) as n from gone where driver = :driver
      return :n
  change: To cancel cards sooner, a teammate calls the bank from the request itself.
design: |
  db: postgres, standby
  table gone in db, key (driver)
  on leave:
    insert into gone (:driver, card = 'on')
      on conflict do nothing
    call revoke
    update gone set card = 'off' where driver = :driver
  on check:
    select count(*) as n from gone where driver = :driver
    return :n
fixes:
  - label: Also sweep for cards that are still on
    design: |
      db: postgres, standby
      table gone in db, key (driver)
      on leave:
        insert into gone (:driver, card = 'on')
          on conflict do nothing
        call revoke
        update gone set card = 'off' where driver = :driver
      every 1 min, for each row in gone where card = 'on':
        call revoke
        update gone set card = 'off' where driver = :driver
      on check:
        select count(*) as n from gone where driver = :driver
        return :n
  - label: Cancel the card before the insert
    design: |
      db: postgres, standby
      table gone in db, key (driver)
      on leave:
        call revoke
        insert into gone (:driver, card = 'on')
          on conflict do nothing
        update gone set card = 'off' where driver = :driver
      on check:
        select count(*) as n from gone where driver = :driver
        return :n
  - label: Hand the cancellation to a durable queue
    design: |
      db: postgres, standby
      table gone in db, key (driver)
      on leave:
        insert into gone (:driver, card = 'on')
          on conflict do nothing
        send to jobs
      on message in jobs:
        call revoke
        update gone set card = 'off' where driver = :driver
      on check:
        select count(*) as n from gone where driver = :driver
        return :n
takeaway: My database and a third party can't commit together, whichever I write first. I'd record what is still owed in the same row, and have a reconciliation job finish it.
answer: { requirement: 1, par: 2, fix: 0 }
