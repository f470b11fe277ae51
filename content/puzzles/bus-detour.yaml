title: Bus detour
level: medium
kind: clock-skew
story: A transit agency's dispatch servers post a detour when a bus route is blocked, and lift it when the street clears. Signs at the stops check for one, and every read and write uses a quorum.
problem: |
  operation post (route): "Starts a detour."
  operation lift (route): "Ends the detour."
  operation check (route): "Returns 1 during a detour, or else 0.", returns a number
  always "No detour shows unless someone has posted one."
    for each check where reply != 0: exists (attempted post with the same route)
  when nothing fails "On a route with no lift yet, a posted detour shows."
    for each check where exists (post with the same route) and not exists (attempted lift with the same route): reply = 1
  when nothing fails "A lift ends any detour posted before it."
    for each check where exists (lift with the same route) and not exists (post with the same route where not exists (later lift with the same route)): reply = 0
  scenario "A posts a detour, and lifts it right away."
    A sends post then lift
design: |
  db: cassandra, 3 nodes
  table detours in db, key (route)
  on post, with lease on :route:
    insert into detours (:route, active = 1)
      on conflict do update
  on lift, with lease on :route:
    delete from detours where route = :route
  on check:
    select active from detours where route = :route
      else return 0
    return :active
fixes:
  - label: Overwrite the row with a 0 instead of deleting it
    design: |
      db: cassandra, 3 nodes
      table detours in db, key (route)
      on post, with lease on :route:
        insert into detours (:route, active = 1)
          on conflict do update
      on lift, with lease on :route:
        insert into detours (:route, active = 0)
          on conflict do update
      on check:
        select active from detours where route = :route
          else return 0
        return :active
  - label: Run six nodes
    design: |
      db: cassandra, 6 nodes
      table detours in db, key (route)
      on post, with lease on :route:
        insert into detours (:route, active = 1)
          on conflict do update
      on lift, with lease on :route:
        delete from detours where route = :route
      on check:
        select active from detours where route = :route
          else return 0
        return :active
  - label: Make both writes conditional
    design: |
      db: cassandra, 3 nodes
      table detours in db, key (route)
      on post, with lease on :route:
        insert into detours (:route, active = 1)
          on conflict do nothing
      on lift, with lease on :route:
        delete from detours where route = :route and active = 1
      on check:
        select active from detours where route = :route
          else return 0
        return :active
  - label: Read the row under the lease before deleting
    design: |
      db: cassandra, 3 nodes
      table detours in db, key (route)
      on post, with lease on :route:
        insert into detours (:route, active = 1)
          on conflict do update
      on lift, with lease on :route:
        select 1 from detours where route = :route else return
        delete from detours where route = :route
      on check:
        select active from detours where route = :route
          else return 0
        return :active
takeaway: Cassandra keeps the plain write with the highest timestamp, so a delete from a server with a slow clock loses to an earlier insert, even under a lock. I'd make every write to that row a lightweight transaction, which Paxos puts in order.
answer: { requirement: 2, par: 2, fix: 2 }
