title: Yank a release
level: medium
kind: stale-refill
story: A package registry lets a maintainer yank a broken release. Installers look up a release's state before they download it.
problem: |
  data pkgs (pkg)
  operation yank (pkg): "A maintainer withdraws a release."
  operation look (pkg): "An installer asks for its state.", returns a value
  when nothing fails "A lookup during a yank still finds a state."
    for each look: reply = 'live' or reply = 'yanked'
  always "A release stays live until someone asks to yank it."
    for each look where reply != 'live': exists (attempted yank with the same pkg)
  when nothing fails "After a yank, no new lookup says live."
    for each look where exists (yank with the same pkg): reply != 'live'
  scenario "A yanks a release and then looks it up. B looks it up too."
    A sends yank then look while B sends look
design: |
  db: postgres, standby
  table pkgs in db, key (pkg),
    starts with (:pkg, state = 'live')
  cache hot of pkgs in redis, ttl 1 h, leases
  on yank:
    delete from hot where pkg = :pkg
    update pkgs set state = 'yanked' where pkg = :pkg
  on look:
    select state from hot where pkg = :pkg
    return :state
fixes:
  - label: Update the database first, and then clear the cache
    design: |
      db: postgres, standby
      table pkgs in db, key (pkg),
        starts with (:pkg, state = 'live')
      cache hot of pkgs in redis, ttl 1 h, leases
      on yank:
        update pkgs set state = 'yanked' where pkg = :pkg
        delete from hot where pkg = :pkg
      on look:
        select state from hot where pkg = :pkg
        return :state
  - label: "Let readers finish: wait before the update"
    design: |
      db: postgres, standby
      table pkgs in db, key (pkg),
        starts with (:pkg, state = 'live')
      cache hot of pkgs in redis, ttl 1 h, leases
      on yank:
        delete from hot where pkg = :pkg
        wait 1 s
        update pkgs set state = 'yanked' where pkg = :pkg
      on look:
        select state from hot where pkg = :pkg
        return :state
  - label: Cut the TTL to a minute
    design: |
      db: postgres, standby
      table pkgs in db, key (pkg),
        starts with (:pkg, state = 'live')
      cache hot of pkgs in redis, ttl 1 min, leases
      on yank:
        delete from hot where pkg = :pkg
        update pkgs set state = 'yanked' where pkg = :pkg
      on look:
        select state from hot where pkg = :pkg
        return :state
takeaway: If the cache is cleared before the write, a reader can refill it with the old value, and its lease is perfectly valid. I'd commit first and invalidate second, so that leases can cancel every fill that saw the old row.
answer: { requirement: 2, par: 3, fix: 0 }
