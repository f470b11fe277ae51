title: The lost key fob
level: hard
kind: failover-loss
story: An apartment building's smart doors check each key fob with a server. A tenant who loses a fob revokes it for good, and retries until the app says ok.
problem: |
  data fobs (fob)
  operation revoke (fob): "A tenant revokes a fob."
  operation check (fob): "Returns 1 to open the door, or else 0.", returns a number
  always "After a revoke gets an ok, no new check lets the fob in."
    for each check where exists (acknowledged revoke with the same fob): reply = 0
  always "A fob keeps working until someone asks to revoke it."
    for each check where reply != 1: exists (attempted revoke with the same fob)
  always "A door always gets a 0 or a 1."
    for each check: reply = 0 or reply = 1
  scenario "A revokes a fob while B tries it at a door."
    A sends revoke while B sends check
design: |
  db: postgres, standby
  fast: redis, 2 replicas
  table fobs in db, key (fob), starts with (:fob, live = 1)
  table hot in fast, key (fob), starts with (:fob, live = 1)
  on revoke:
    update fobs set live = 0 where fob = :fob
    update hot set live = 0 where fob = :fob
  on check:
    select live from hot where fob = :fob
    if found: return :live
    select live from fobs where fob = :fob
    return :live
fixes:
  - label: Delete the cached row instead of updating it
    design: |
      db: postgres, standby
      fast: redis, 2 replicas
      table fobs in db, key (fob), starts with (:fob, live = 1)
      table hot in fast, key (fob), starts with (:fob, live = 1)
      on revoke:
        update fobs set live = 0 where fob = :fob
        delete from hot where fob = :fob
      on check:
        select live from hot where fob = :fob
        if found: return :live
        select live from fobs where fob = :fob
        return :live
  - label: Write to Redis first
    design: |
      db: postgres, standby
      fast: redis, 2 replicas
      table fobs in db, key (fob), starts with (:fob, live = 1)
      table hot in fast, key (fob), starts with (:fob, live = 1)
      on revoke:
        update hot set live = 0 where fob = :fob
        update fobs set live = 0 where fob = :fob
      on check:
        select live from hot where fob = :fob
        if found: return :live
        select live from fobs where fob = :fob
        return :live
  - label: Read Redis back before replying
    design: |
      db: postgres, standby
      fast: redis, 2 replicas
      table fobs in db, key (fob), starts with (:fob, live = 1)
      table hot in fast, key (fob), starts with (:fob, live = 1)
      on revoke:
        update fobs set live = 0 where fob = :fob
        update hot set live = 0 where fob = :fob
        select 1 from hot where fob = :fob and live = 1
        if found: return retry
      on check:
        select live from hot where fob = :fob
        if found: return :live
        select live from fobs where fob = :fob
        return :live
  - label: Trust Redis only when it says 0
    design: |
      db: postgres, standby
      fast: redis, 2 replicas
      table fobs in db, key (fob), starts with (:fob, live = 1)
      table hot in fast, key (fob), starts with (:fob, live = 1)
      on revoke:
        update fobs set live = 0 where fob = :fob
        update hot set live = 0 where fob = :fob
      on check:
        select live from hot where fob = :fob
        if :live = 0: return :live
        select live from fobs where fob = :fob
        return :live
takeaway: A Redis failover can bring back an old value, which a fallback for missing rows never notices. I'd trust that copy only for the answer that can't go out of date, and confirm the other in the durable store.
answer: { requirement: 0, par: 3, fix: 3 }
