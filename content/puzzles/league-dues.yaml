title: Softball dues
level: easy
kind: expiry-race
story: A team that joins the softball league has an hour to pay its dues. After that, it is dropped from the schedule.
problem: |
  operation join (id): "A team signs up.", identified by id
  operation pay (id): "Records the team's payment.", only after join, can refuse with late
  call drop_team (id): "Takes a team off the schedule.", to scheduler, idempotent
  even after a pause "A team that never pays is dropped."
    for each join, in the end: exists (pay with the same id) or exists (drop_team with the same id)
  even after a pause "Only a late team that gets dropped is refused."
    for each pay refused with late: not exists (join with the same id in the last 59 min)
    for each pay refused with late, in the end: exists (drop_team with the same id)
  even after a pause "A team whose payment is accepted is never dropped."
    for each pay, in the end: not exists (drop_team with the same id)
  scenario "Team A signs up, and then sends its payment."
    A sends join
    A sends pay
design: |
  table teams in postgres, key (id)
  on join:
    insert into teams (:id, state = 'due') else return ok
    send to deadlines after 1 h
  on pay:
    update teams set state = 'paid'
      where id = :id and state != 'out' else return late
  on message in deadlines:
    select state from teams where id = :id
    if :state = 'paid': return
    update teams set state = 'out' where id = :id
    call drop_team
fixes:
  - label: Put the worker's read and update in a transaction
    design: |
      table teams in postgres, key (id)
      on join:
        insert into teams (:id, state = 'due') else return ok
        send to deadlines after 1 h
      on pay:
        update teams set state = 'paid'
          where id = :id and state != 'out' else return late
      on message in deadlines:
        transaction:
          select state from teams where id = :id
          if :state = 'paid': return
          update teams set state = 'out' where id = :id
        call drop_team
  - label: Lock the team while it pays
    design: |
      table teams in postgres, key (id)
      on join:
        insert into teams (:id, state = 'due') else return ok
        send to deadlines after 1 h
      on pay:
        transaction:
          select 1 from teams where id = :id for update
          update teams set state = 'paid'
            where id = :id and state != 'out' else return late
      on message in deadlines:
        select state from teams where id = :id
        if :state = 'paid': return
        update teams set state = 'out' where id = :id
        call drop_team
  - label: Add a five-minute grace period
    design: |
      table teams in postgres, key (id)
      on join:
        insert into teams (:id, state = 'due') else return ok
        send to deadlines after 65 min
      on pay:
        update teams set state = 'paid'
          where id = :id and state != 'out' else return late
      on message in deadlines:
        select state from teams where id = :id
        if :state = 'paid': return
        update teams set state = 'out' where id = :id
        call drop_team
  - label: Go on only if the update finds the team unpaid
    design: |
      table teams in postgres, key (id)
      on join:
        insert into teams (:id, state = 'due') else return ok
        send to deadlines after 1 h
      on pay:
        update teams set state = 'paid'
          where id = :id and state != 'out' else return late
      on message in deadlines:
        select state from teams where id = :id
        if :state = 'paid': return
        update teams set state = 'out'
          where id = :id and state != 'paid' else return
        call drop_team
takeaway: A payment can land between an expiry job's check and its write. I'd have both sides change the same row only if it is still unpaid, so exactly one of them wins.
answer: { requirement: 2, par: 3, fix: 3 }
