title: Drawing a trail map
level: medium
kind: check-then-act
story: A hiking app has a paid service draw each trail's map when someone first asks for it. A second drawing does no harm, but it costs money.
problem: |
  operation view (trail): "A hiker asks for a map."
  call draw (trail): "Draws the map and publishes it.", to renderer
  always "A hiker who gets a reply has a map to see."
    for each acknowledged view, in the end: exists (draw with the same trail)
  when nothing fails "No map is drawn twice."
    for each draw: not exists (other draw with the same trail)
  scenario "Hikers A and B ask for the same new map."
    A sends view while B sends view
design: |
  db: postgres, standby
  table maps in db, key (trail)
  on view:
    select 1 from maps where trail = :trail
    if found: return ok
    call draw
    insert into maps (:trail) on conflict do nothing
fixes:
  - label: Claim the row first, and stop if it is taken
    design: |
      db: postgres, standby
      table maps in db, key (trail)
      on view:
        insert into maps (:trail) else return ok
        call draw
  - label: Lock the row that the check looks for
    design: |
      db: postgres, standby
      table maps in db, key (trail)
      on view:
        select 1 from maps where trail = :trail for update
        if found: return ok
        call draw
        insert into maps (:trail) on conflict do nothing
  - label: Take turns, with a lease on the trail
    design: |
      db: postgres, standby
      table maps in db, key (trail)
      on view, with lease on :trail:
        select 1 from maps where trail = :trail
        if found: return ok
        call draw
        insert into maps (:trail) on conflict do nothing
takeaway: A marker that is written first outlives a crash and blocks the work forever, whereas a lease expires. When a rare duplicate costs only money, I'd use a lease and need no fencing.
answer: { requirement: 1, par: 2, fix: 2 }
