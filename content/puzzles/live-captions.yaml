title: Live captions
level: medium
kind: skipping-cursor
story: Captioners type the lines of a live broadcast, and the server numbers them. A job copies the lines to the show's searchable archive.
problem: |
  field show: tested with 'news'
  data shows (show): tested with ('news')
  operation add (line, show): "A captioner adds a line.", identified by line
  call copy (line, show): "Copies a line to the archive.", to archive, accepts an idempotency key
  when nothing fails "No line is archived twice."
    for each copy: not exists (other copy with the same line)
  always "The archive gets only lines that a captioner typed."
    for each copy: exists (attempted add with the same line and show)
  when nothing fails "Every line that is added reaches the archive in the end."
    for each add, in the end: exists (copy with the same line)
  scenario "A and B each add a line to the same show."
    A sends add while B sends add
design: |
  db: postgres, standby
  table lines in db, key (show, line)
  table shows in db, key (show), starts with (:show, n = 0, pos = 0)
  on add:
    transaction:
      update shows set n = n + 1 where show = :show returning n
      insert into lines (:show, :line, :n) else return ok
  every 1 s, for each row in shows where pos < n:
    select line from lines
      where show = :show and n = :pos + 1
    call copy idempotency key :line
    update shows set pos = n where show = :show
fixes:
  - label: Advance pos just past the copied line
    design: |
      db: postgres, standby
      table lines in db, key (show, line)
      table shows in db, key (show), starts with (:show, n = 0, pos = 0)
      on add:
        transaction:
          update shows set n = n + 1 where show = :show returning n
          insert into lines (:show, :line, :n) else return ok
      every 1 s, for each row in shows where pos < n:
        select line from lines
          where show = :show and n = :pos + 1
        call copy idempotency key :line
        update shows set pos = :pos + 1 where show = :show
  - label: Set pos to the n that the job saw when it started
    design: |
      db: postgres, standby
      table lines in db, key (show, line)
      table shows in db, key (show), starts with (:show, n = 0, pos = 0)
      on add:
        transaction:
          update shows set n = n + 1 where show = :show returning n
          insert into lines (:show, :line, :n) else return ok
      every 1 s, for each row in shows where pos < n:
        select line from lines
          where show = :show and n = :pos + 1
        call copy idempotency key :line
        update shows set pos = :n where show = :show
  - label: Make adding serializable
    design: |
      db: postgres, standby
      table lines in db, key (show, line)
      table shows in db, key (show), starts with (:show, n = 0, pos = 0)
      on add:
        transaction serializable:
          update shows set n = n + 1 where show = :show returning n
          insert into lines (:show, :line, :n) else return ok
      every 1 s, for each row in shows where pos < n:
        select line from lines
          where show = :show and n = :pos + 1
        call copy idempotency key :line
        update shows set pos = n where show = :show
  - label: Move pos only if no other run has moved it
    design: |
      db: postgres, standby
      table lines in db, key (show, line)
      table shows in db, key (show), starts with (:show, n = 0, pos = 0)
      on add:
        transaction:
          update shows set n = n + 1 where show = :show returning n
          insert into lines (:show, :line, :n) else return ok
      every 1 s, for each row in shows where pos < n:
        select line from lines
          where show = :show and n = :pos + 1
        call copy idempotency key :line
        update shows set pos = n
          where show = :show and pos = :pos
takeaway: The job handles one row and then moves its cursor to the end of the log, past anything else that has arrived. I'd advance a cursor only as far as the last row that was really processed.
answer: { requirement: 2, par: 2, fix: 0 }
