title: Hours behind the wheel
level: medium
kind: missing-row-lock
story: A freight company lets no driver be booked for more than ten hours in a day. Several dispatchers assign trips.
problem: |
  field hours: tested with 6 or 4
  operation assign (trip, driver, hours): "A dispatcher assigns a trip.", identified by trip, can refuse with over
  always "No driver is booked for more than ten hours."
    for each assign: (select sum(hours) from assign with the same driver) <= 10
  when nothing fails "A trip that fits the driver's day is never refused."
    for each assign refused with over: (select sum(hours) from assign with the same driver) + hours > 10
  scenario "Dispatchers A and B each give one driver a six-hour trip."
    A sends assign while B sends assign
design: |
  db: postgres, standby
  table trips in db, key (driver, trip)
  on assign:
    transaction:
      insert into trips (:driver, :trip, :hours)
        else return ok
      select sum(hours) as booked from trips
        where driver = :driver
      if :booked > 10: return over
    return ok
fixes:
  - label: Run it at serializable isolation
    design: |
      db: postgres, standby
      table trips in db, key (driver, trip)
      on assign:
        transaction serializable:
          insert into trips (:driver, :trip, :hours)
            else return ok
          select sum(hours) as booked from trips
            where driver = :driver
          if :booked > 10: return over
        return ok
  - label: Run it at repeatable read isolation
    design: |
      db: postgres, standby
      table trips in db, key (driver, trip)
      on assign:
        transaction repeatable read:
          insert into trips (:driver, :trip, :hours)
            else return ok
          select sum(hours) as booked from trips
            where driver = :driver
          if :booked > 10: return over
        return ok
  - label: Lock the driver's trips before the insert
    design: |
      db: postgres, standby
      table trips in db, key (driver, trip)
      on assign:
        transaction:
          select 1 from trips where driver = :driver for update
          insert into trips (:driver, :trip, :hours)
            else return ok
          select sum(hours) as booked from trips
            where driver = :driver
          if :booked > 10: return over
        return ok
  - label: Commit the trip first, and delete it if it doesn't fit
    design: |
      db: postgres, standby
      table trips in db, key (driver, trip)
      on assign:
        insert into trips (:driver, :trip, :hours)
          else return ok
        select sum(hours) as booked from trips
          where driver = :driver
        if :booked <= 10: return ok
        delete from trips where driver = :driver and trip = :trip
        return over
takeaway: A limit on a sum depends on rows that another transaction has yet to commit, and I can neither see nor lock those. With no parent row to lock, I'd use serializable isolation and retry the transaction that aborts.
answer: { requirement: 0, par: 4, fix: 0 }
