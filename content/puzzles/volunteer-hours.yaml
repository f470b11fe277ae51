title: Volunteer hours
level: medium
kind: duplicate-delivery
story: A soup kitchen adds up the hours that each volunteer has worked. The time clock saves each shift, and a worker updates the total.
problem: |
  field hours: tested with 3
  data people (who)
  operation clock (shift, who, hours): "The time clock reports a shift.", identified by shift
  operation total (who): "Reads a volunteer's hours.", returns a number
  always "Every accepted shift is counted in the end."
    for each total, allowing any lag: reply >= (select sum(hours) from acknowledged clock with the same who)
  always "No shift is counted twice."
    for each total: reply <= (select sum(hours) from attempted clock with the same who)
  scenario "A reports a shift of three hours."
    A sends clock
design: |
  table shifts in postgres, key (shift)
  table people in postgres, key (who), starts with (:who, n = 0)
  on clock:
    insert into shifts (:shift, :who, :hours, done = 0)
      else return ok
  on change in shifts where done = 0:
    transaction:
      update shifts set done = 1 where shift = :shift
      update people set n = n + :hours where who = :who
  on total:
    select n from people where who = :who
    return :n
fixes:
  - label: Stop unless the update changes done from 0
    design: |
      table shifts in postgres, key (shift)
      table people in postgres, key (who), starts with (:who, n = 0)
      on clock:
        insert into shifts (:shift, :who, :hours, done = 0)
          else return ok
      on change in shifts where done = 0:
        transaction:
          update shifts set done = 1 where shift = :shift
            and done = 0 else return
          update people set n = n + :hours where who = :who
      on total:
        select n from people where who = :who
        return :n
  - label: Make the transaction serializable
    design: |
      table shifts in postgres, key (shift)
      table people in postgres, key (who), starts with (:who, n = 0)
      on clock:
        insert into shifts (:shift, :who, :hours, done = 0)
          else return ok
      on change in shifts where done = 0:
        transaction serializable:
          update shifts set done = 1 where shift = :shift
          update people set n = n + :hours where who = :who
      on total:
        select n from people where who = :who
        return :n
  - label: Read done again before the transaction starts
    design: |
      table shifts in postgres, key (shift)
      table people in postgres, key (who), starts with (:who, n = 0)
      on clock:
        insert into shifts (:shift, :who, :hours, done = 0)
          else return ok
      on change in shifts where done = 0:
        select 1 from shifts
          where shift = :shift and done = 0 else return
        transaction:
          update shifts set done = 1 where shift = :shift
          update people set n = n + :hours where who = :who
      on total:
        select n from people where who = :who
        return :n
  - label: Lock the volunteer's row first
    design: |
      table shifts in postgres, key (shift)
      table people in postgres, key (who), starts with (:who, n = 0)
      on clock:
        insert into shifts (:shift, :who, :hours, done = 0)
          else return ok
      on change in shifts where done = 0:
        transaction:
          select 1 from people where who = :who for update
          update shifts set done = 1 where shift = :shift
          update people set n = n + :hours where who = :who
      on total:
        select n from people where who = :who
        return :n
takeaway: A redelivered change still carries the old row, so filtering on its flag stops nothing. I'd flip the flag with a conditional update, in the same transaction as the increment.
answer: { requirement: 1, par: 2, fix: 0 }
