title: Telescope log
level: medium
kind: skipping-cursor
story: Several servers log the images that an observatory's cameras take. A job mirrors each camera's images to a partner university.
problem: |
  field cam: tested with 'wide'
  data cams (cam): tested with ('wide')
  operation add (img, cam): "Logs a new image.", identified by img
  call mirror (img, cam): "Sends an image to the partner.", to partner, accepts an idempotency key
  always "The partner never gets an image twice."
    for each mirror: not exists (other mirror with the same img)
  when nothing fails "Every image is mirrored in the end."
    for each add, in the end: exists (mirror with the same img)
  when nothing fails "Only images that were logged are mirrored."
    for each mirror: exists (attempted add with the same img and cam)
  scenario "A and B log images from the same camera."
    A sends add while B sends add
original:
  design: |
    db: postgres, standby
    table log in db, key (cam, img)
    table cams in db, key (cam), starts with (:cam, n = 0, pos = 0)
    on add:
      transaction:
        update cams set n = n + 1 where cam = :cam returning n
        insert into log (:cam, :img, id = :n) else return
    every 1 s, for each row in cams:
      select img, id from log where cam = :cam
        and id > :pos order by id limit 1 else return
      call mirror idempotency key :img
      update cams set pos = :id where cam = :cam
  change: A teammate wants IDs that are unique across cameras, and has each server make Snowflake IDs.
design: |
  db: postgres, standby
  table log in db, key (cam, img)
  table cams in db, key (cam), starts with (:cam, n = 0, pos = 0)
  on add:
    transaction:
      update cams set n = n + 1 where cam = :cam
      insert into log (:cam, :img, id = snowflake()) else return
  every 1 s, for each row in cams:
    select img, id from log where cam = :cam
      and id > :pos order by id limit 1 else return
    call mirror idempotency key :img
    update cams set pos = :id where cam = :cam
fixes:
  - label: Use UUIDv7 instead
    design: |
      db: postgres, standby
      table log in db, key (cam, img)
      table cams in db, key (cam), starts with (:cam, n = 0, pos = 0)
      on add:
        transaction:
          update cams set n = n + 1 where cam = :cam
          insert into log (:cam, :img, id = uuidv7()) else return
      every 1 s, for each row in cams:
        select img, id from log where cam = :cam
          and id > :pos order by id limit 1 else return
        call mirror idempotency key :img
        update cams set pos = :id where cam = :cam
  - label: Make the transaction serializable
    design: |
      db: postgres, standby
      table log in db, key (cam, img)
      table cams in db, key (cam), starts with (:cam, n = 0, pos = 0)
      on add:
        transaction serializable:
          update cams set n = n + 1 where cam = :cam
          insert into log (:cam, :img, id = snowflake()) else return
      every 1 s, for each row in cams:
        select img, id from log where cam = :cam
          and id > :pos order by id limit 1 else return
        call mirror idempotency key :img
        update cams set pos = :id where cam = :cam
  - label: Take a sequence number before the transaction
    design: |
      db: postgres, standby
      table log in db, key (cam, img)
      table cams in db, key (cam), starts with (:cam, n = 0, pos = 0)
      on add:
        select nextval() as id
        transaction:
          update cams set n = n + 1 where cam = :cam
          insert into log (:cam, :img, :id) else return
      every 1 s, for each row in cams:
        select img, id from log where cam = :cam
          and id > :pos order by id limit 1 else return
        call mirror idempotency key :img
        update cams set pos = :id where cam = :cam
  - label: Take a sequence number in the insert
    design: |
      db: postgres, standby
      table log in db, key (cam, img)
      table cams in db, key (cam), starts with (:cam, n = 0, pos = 0)
      on add:
        transaction:
          update cams set n = n + 1 where cam = :cam
          insert into log (:cam, :img, id = nextval()) else return
      every 1 s, for each row in cams:
        select img, id from log where cam = :cam
          and id > :pos order by id limit 1 else return
        call mirror idempotency key :img
        update cams set pos = :id where cam = :cam
takeaway: A cursor is safe only if IDs rise in commit order, and IDs from different servers' clocks don't, even under a lock. I'd take the number from the database while the lock is held.
answer: { requirement: 1, par: 7, fix: 3 }
