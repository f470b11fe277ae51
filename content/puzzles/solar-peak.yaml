title: Solar record
level: hard
kind: unfenced-lease
story: A solar farm keeps its record for one day's output. Servers take turns updating it, and each new lease has a higher token.
problem: |
  field kwh: tested with 90 or 70
  data sites (site)
  operation report (site, kwh): "Reports one day's output."
  operation best (site): "Returns the record.", returns a number
  always "The record is never above the best day that was sent in."
    for each best: reply <= (select max(kwh) from attempted report with the same site)
  always "The record is never below a finished report."
    for each best: reply >= (select max(kwh) from report with the same site)
  always "The record never goes back to 0."
    for each best where exists (report with the same site): reply > 0
  scenario "A reports 90 kWh while B reports 70."
    A sends report (kwh = 90) while B sends report (kwh = 70)
design: |
  db: postgres, standby
  table sites in db, key (site),
    starts with (:site, kwh = 0, fence = 0)
  on report, with lease on :site:
    select kwh as old from sites where site = :site
    if :old >= :kwh: return ok
    update sites set kwh = :kwh, fence = :token
      where site = :site and fence <= :token
      else return retry
  on best:
    select kwh from sites where site = :site
    return :kwh
fixes:
  - label: Lock the row for the read
    design: |
      db: postgres, standby
      table sites in db, key (site),
        starts with (:site, kwh = 0, fence = 0)
      on report, with lease on :site:
        select kwh as old from sites where site = :site for update
        if :old >= :kwh: return ok
        update sites set kwh = :kwh, fence = :token
          where site = :site and fence <= :token
          else return retry
      on best:
        select kwh from sites where site = :site
        return :kwh
  - label: Check the lease's token just before the update
    design: |
      db: postgres, standby
      table sites in db, key (site),
        starts with (:site, kwh = 0, fence = 0)
      on report, with lease on :site:
        select kwh as old from sites where site = :site
        if :old >= :kwh: return ok
        select 1 from leases where name = :site
          and token = :token else return retry
        update sites set kwh = :kwh, fence = :token
          where site = :site and fence <= :token
          else return retry
      on best:
        select kwh from sites where site = :site
        return :kwh
  - label: Check the fence in the read as well
    design: |
      db: postgres, standby
      table sites in db, key (site),
        starts with (:site, kwh = 0, fence = 0)
      on report, with lease on :site:
        select kwh as old from sites where site = :site
          and fence <= :token else return retry
        if :old >= :kwh: return ok
        update sites set kwh = :kwh, fence = :token
          where site = :site and fence <= :token
          else return retry
      on best:
        select kwh from sites where site = :site
        return :kwh
  - label: Raise the fence before the read, too
    design: |
      db: postgres, standby
      table sites in db, key (site),
        starts with (:site, kwh = 0, fence = 0)
      on report, with lease on :site:
        update sites set fence = :token
          where site = :site and fence < :token
        select kwh as old from sites where site = :site
        if :old >= :kwh: return ok
        update sites set kwh = :kwh, fence = :token
          where site = :site and fence <= :token
          else return retry
      on best:
        select kwh from sites where site = :site
        return :kwh
takeaway: A fencing token stops the old holder only once the store has seen a newer one, so a late write can still land between the new holder's read and write. I'd have each holder raise the fence before it reads anything.
answer: { requirement: 1, par: 6, fix: 3 }
