title: Tag a power line
level: easy
kind: replica-lag
story: A utility crew tags a power line before working on it. The control room checks for a tag before it switches the line back on.
problem: |
  data lines (line)
  operation tag (line, crew): "A crew tags a line.", can refuse with busy
  operation check (line): "Says if a line is clear or tagged.", returns a value
  always "Two crews never both tag a line."
    for each tag: not exists (other tag with the same line where crew != this crew)
  even after a pause "Once a tag is confirmed, new checks say tagged."
    for each check where exists (tag with the same line): reply = 'tagged'
  even after a pause "A line with no tag shows as clear, and refuses no crew."
    for each tag refused with busy: exists (tag with the same line)
    for each check where not exists (attempted tag with the same line): reply = 'clear'
  scenario "Crews A and B try to tag a line. If A succeeds, it has the line checked."
    A sends tag then check while B sends tag
design: |
  db: postgres, standby, 1 replica
  table lines in db, key (line),
    starts with (:line, state = 'clear')
  on tag:
    update lines set state = 'tagged', crew = :crew
      where line = :line and state = 'clear'
      else return busy
  on check:
    select state from lines where line = :line on replica
    return :state
fixes:
  - label: Read the primary
    design: |
      db: postgres, standby, 1 replica
      table lines in db, key (line),
        starts with (:line, state = 'clear')
      on tag:
        update lines set state = 'tagged', crew = :crew
          where line = :line and state = 'clear'
          else return busy
      on check:
        select state from lines where line = :line
        return :state
  - label: Wait two seconds before confirming a tag
    design: |
      db: postgres, standby, 1 replica
      table lines in db, key (line),
        starts with (:line, state = 'clear')
      on tag:
        update lines set state = 'tagged', crew = :crew
          where line = :line and state = 'clear'
          else return busy
        wait 2 s
      on check:
        select state from lines where line = :line on replica
        return :state
  - label: Ask the primary if the replica has no row
    design: |
      db: postgres, standby, 1 replica
      table lines in db, key (line),
        starts with (:line, state = 'clear')
      on tag:
        update lines set state = 'tagged', crew = :crew
          where line = :line and state = 'clear'
          else return busy
      on check:
        select state from lines where line = :line on replica
          else select state from lines where line = :line
        return :state
  - label: Read the replica twice
    design: |
      db: postgres, standby, 1 replica
      table lines in db, key (line),
        starts with (:line, state = 'clear')
      on tag:
        update lines set state = 'tagged', crew = :crew
          where line = :line and state = 'clear'
          else return busy
      on check:
        select state from lines where line = :line on replica
        if :state = 'tagged': return :state
        select state from lines where line = :line on replica
        return :state
takeaway: A replica can still show the old value after the write was confirmed, and its lag has no upper bound. I'd send any read that a safety decision depends on to the primary.
answer: { requirement: 1, par: 2, fix: 0 }
