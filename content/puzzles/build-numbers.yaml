title: Build numbers
level: medium
kind: failover-loss
story: A CI service stamps a number on each build of a mobile app. Gaps are fine, but crash reports use the number to tell builds apart.
problem: |
  data apps (app)
  field n: tested with 1
  operation number (build, app): "Asks for a build's number.", identified by build
  call stamp (build, app, n): "Stamps the number.", to signer, idempotent
  always "A retried build never gets a second number."
    for each stamp: not exists (other stamp with the same build where n != this n)
  always "No two builds of an app share a number."
    for each stamp: (select count(*) from stamp with the same app and n) = 1
  always "A build that got an ok is stamped."
    for each acknowledged number, in the end: exists (stamp with the same build and app)
  scenario "A and B start builds of the same app."
    A sends number while B sends number
original:
  design: |
    db: postgres, standby
    table apps in db, key (app), starts with (:app, n = 0)
    table builds in db, key (build)
    on number:
      update apps set n = n + 1 where app = :app returning n
      insert into builds (:build, :app, :n)
        on conflict do nothing
      select n from builds where build = :build
        else return retry
      call stamp
  change: The counter's row is busy, so a teammate moves it to Redis.
design: |
  db: postgres, standby
  fast: redis, 1 replica
  table apps in fast, key (app), starts with (:app, n = 0)
  table builds in db, key (build)
  on number:
    update apps set n = n + 1 where app = :app returning n
    insert into builds (:build, :app, :n)
      on conflict do nothing
    select n from builds where build = :build
      else return retry
    call stamp
fixes:
  - label: Give Redis a second replica
    design: |
      db: postgres, standby
      fast: redis, 2 replicas
      table apps in fast, key (app), starts with (:app, n = 0)
      table builds in db, key (build)
      on number:
        update apps set n = n + 1 where app = :app returning n
        insert into builds (:build, :app, :n)
          on conflict do nothing
        select n from builds where build = :build
          else return retry
        call stamp
  - label: Have Postgres refuse a used number
    design: |
      db: postgres, standby
      fast: redis, 1 replica
      table apps in fast, key (app), starts with (:app, n = 0)
      table builds in db, key (build), unique (app, n)
      on number:
        update apps set n = n + 1 where app = :app returning n
        insert into builds (:build, :app, :n)
          on conflict do nothing
        select n from builds where build = :build
          else return retry
        call stamp
  - label: Increment in a Redis transaction
    design: |
      db: postgres, standby
      fast: redis, 1 replica
      table apps in fast, key (app), starts with (:app, n = 0)
      table builds in db, key (build)
      on number:
        transaction:
          update apps set n = n + 1 where app = :app returning n
        insert into builds (:build, :app, :n)
          on conflict do nothing
        select n from builds where build = :build
          else return retry
        call stamp
takeaway: Redis replicates asynchronously, so a failover can rewind a counter and hand out a number again. I'd back the counter with a unique constraint in the durable store, and retry on a collision.
answer: { requirement: 1, par: 2, fix: 1 }
