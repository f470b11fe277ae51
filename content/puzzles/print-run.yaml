title: Off to the printer
level: medium
kind: publish-before-commit
story: A small press sends each book to the printer once its editor signs off on the final file. Until then, the book's row points to a draft.
problem: |
  field file: tested with 'final' or 'draft'
  data books (book)
  operation sign (book): "An editor signs off on a book's one final file.", identified by book
  call print (book, file): "Orders a print run.", to printer, accepts an idempotency key
  always "Every accepted sign-off leads to a print run."
    for each acknowledged sign, in the end: exists (print with the same book)
  always "No book is printed twice."
    for each print: not exists (other print with the same book)
  always "The printer never gets a draft."
    for each print: file = 'final'
  scenario "Editor A signs off on a book."
    A sends sign
original:
  design: |
    db: postgres, standby
    table books in db, key (book),
      starts with (:book, file = 'draft')
    table outbox in db, key (book)
    on sign:
      transaction:
        insert into outbox (:book) on conflict do nothing
        update books set file = 'final' where book = :book
    on change in outbox:
      select file from books where book = :book for update
      call print idempotency key :book
  change: To shorten the transaction, a teammate moves the outbox insert out of it.
design: |
  db: postgres, standby
  table books in db, key (book),
    starts with (:book, file = 'draft')
  table outbox in db, key (book)
  on sign:
    insert into outbox (:book) on conflict do nothing
    transaction:
      update books set file = 'final' where book = :book
  on change in outbox:
    select file from books where book = :book for update
    call print idempotency key :book
fixes:
  - label: Have the worker wait before it reads
    design: |
      db: postgres, standby
      table books in db, key (book),
        starts with (:book, file = 'draft')
      table outbox in db, key (book)
      on sign:
        insert into outbox (:book) on conflict do nothing
        transaction:
          update books set file = 'final' where book = :book
      on change in outbox:
        wait 5 s
        select file from books where book = :book for update
        call print idempotency key :book
  - label: Have the worker skip drafts
    design: |
      db: postgres, standby
      table books in db, key (book),
        starts with (:book, file = 'draft')
      table outbox in db, key (book)
      on sign:
        insert into outbox (:book) on conflict do nothing
        transaction:
          update books set file = 'final' where book = :book
      on change in outbox:
        select file from books where book = :book for update
        if :file = 'draft': return
        call print idempotency key :book
  - label: Lock the book in a serializable transaction
    design: |
      db: postgres, standby
      table books in db, key (book),
        starts with (:book, file = 'draft')
      table outbox in db, key (book)
      on sign:
        insert into outbox (:book) on conflict do nothing
        transaction:
          update books set file = 'final' where book = :book
      on change in outbox:
        transaction serializable:
          select file from books
            where book = :book for update
        call print idempotency key :book
  - label: Watch the books table for final files
    design: |
      db: postgres, standby
      table books in db, key (book),
        starts with (:book, file = 'draft')
      on sign:
        transaction:
          update books set file = 'final' where book = :book
      on change in books where file = 'final':
        select file from books where book = :book for update
        call print idempotency key :book
takeaway: An outbox row that commits on its own announces a change that isn't there yet, so the worker reads the old data. I'd make the event part of the same commit as the data.
answer: { requirement: 2, par: 2, fix: 3 }
