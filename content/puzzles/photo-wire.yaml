title: Photo wire
level: hard
kind: stale-refill
story: A news agency serves its photos' usage rights through a regional cache and a central one. An editor can pull a photo that papers must no longer print.
problem: |
  data pics (pic)
  operation pull (pic): "An editor withdraws a photo."
  operation ask (pic): "A paper asks if it may print it.", returns a value
  when nothing fails "Once a pull is done, new requests get a no."
    for each ask where exists (pull with the same pic): reply = 'no'
  always "A photo that nobody pulls always gets a yes."
    for each ask where reply != 'yes': exists (attempted pull with the same pic)
  even after a pause "A paper gets a yes or a no even if both caches miss."
    for each ask: reply = 'yes' or reply = 'no'
  scenario "A photo is cached. A pulls it and then asks about it. B asks too."
    B sends ask
    A sends pull then ask while B sends ask
design: |
  db: postgres, standby
  table pics in db, key (pic),
    starts with (:pic, usable = 'yes')
  cache far of pics in redis, ttl 1 h, leases
  cache near of far in redis, ttl 5 min, leases
  on pull:
    update pics set usable = 'no' where pic = :pic
    delete from near where pic = :pic
    delete from far where pic = :pic
  on ask:
    select usable from near where pic = :pic
    return :usable
fixes:
  - label: Also clear both caches before the update
    design: |
      db: postgres, standby
      table pics in db, key (pic),
        starts with (:pic, usable = 'yes')
      cache far of pics in redis, ttl 1 h, leases
      cache near of far in redis, ttl 5 min, leases
      on pull:
        delete from near where pic = :pic
        delete from far where pic = :pic
        update pics set usable = 'no' where pic = :pic
        delete from near where pic = :pic
        delete from far where pic = :pic
      on ask:
        select usable from near where pic = :pic
        return :usable
  - label: Give both the same TTL
    design: |
      db: postgres, standby
      table pics in db, key (pic),
        starts with (:pic, usable = 'yes')
      cache far of pics in redis, ttl 5 min, leases
      cache near of far in redis, ttl 5 min, leases
      on pull:
        update pics set usable = 'no' where pic = :pic
        delete from near where pic = :pic
        delete from far where pic = :pic
      on ask:
        select usable from near where pic = :pic
        return :usable
  - label: Wait a second between the deletes
    design: |
      db: postgres, standby
      table pics in db, key (pic),
        starts with (:pic, usable = 'yes')
      cache far of pics in redis, ttl 1 h, leases
      cache near of far in redis, ttl 5 min, leases
      on pull:
        update pics set usable = 'no' where pic = :pic
        delete from near where pic = :pic
        wait 1 s
        delete from far where pic = :pic
      on ask:
        select usable from near where pic = :pic
        return :usable
  - label: Clear far first, and then near
    design: |
      db: postgres, standby
      table pics in db, key (pic),
        starts with (:pic, usable = 'yes')
      cache far of pics in redis, ttl 1 h, leases
      cache near of far in redis, ttl 5 min, leases
      on pull:
        update pics set usable = 'no' where pic = :pic
        delete from far where pic = :pic
        delete from near where pic = :pic
      on ask:
        select usable from near where pic = :pic
        return :usable
takeaway: If the outer cache is cleared first, a reader can refill it from the inner one, which still has the old value. I'd invalidate from the source outward, so that each layer can refill only from fresh data.
answer: { requirement: 0, par: 3, fix: 3 }
