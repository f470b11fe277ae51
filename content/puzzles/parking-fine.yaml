title: Pay within the hour
level: hard
kind: expiry-race
story: A town waives its late fee if a driver pays a parking fine within an hour. A worker checks each fine five minutes after that deadline.
problem: |
  operation cite (id): "An officer issues a fine.", identified by id
  operation pay (id): "Records an on-time payment.", only after cite, can refuse with late
  call add_fee (id): "Adds the late fee.", to treasury, idempotent
  even after a pause "A fine that is never paid gets a late fee."
    for each cite, in the end: exists (pay with the same id) or exists (add_fee with the same id)
  even after a pause "An accepted payment never gets a late fee."
    for each pay, in the end: not exists (add_fee with the same id)
  when nothing fails "A payment in the first 50 minutes is never refused."
    for each pay refused with late: not exists (cite with the same id in the last 50 min)
  scenario "Driver A gets a fine, and then pays it."
    A sends cite
    A sends pay
design: |
  table fines in postgres, key (id)
  on cite:
    insert into fines (:id, due = now + 1 h) else return ok
    send to checks after 65 min
  on pay:
    transaction:
      select due from fines where id = :id for update
      if :due < now: return late
      update fines set paid = 1 where id = :id
  on message in checks:
    select 1 from fines where id = :id and paid is null
    if found: call add_fee
fixes:
  - label: Give payments ten more minutes to commit
    design: |
      table fines in postgres, key (id)
      on cite:
        insert into fines (:id, due = now + 1 h) else return ok
        send to checks after 75 min
      on pay:
        transaction:
          select due from fines where id = :id for update
          if :due < now: return late
          update fines set paid = 1 where id = :id
      on message in checks:
        select 1 from fines where id = :id and paid is null
        if found: call add_fee
  - label: Have the worker zero the deadline of an unpaid fine
    design: |
      table fines in postgres, key (id)
      on cite:
        insert into fines (:id, due = now + 1 h) else return ok
        send to checks after 65 min
      on pay:
        transaction:
          select due from fines where id = :id for update
          if :due < now: return late
          update fines set paid = 1 where id = :id
      on message in checks:
        update fines set due = 0
          where id = :id and paid is null
        if found: call add_fee
  - label: Check the deadline again in the payment's update
    design: |
      table fines in postgres, key (id)
      on cite:
        insert into fines (:id, due = now + 1 h) else return ok
        send to checks after 65 min
      on pay:
        transaction:
          select due from fines where id = :id for update
          if :due < now: return late
          update fines set paid = 1
            where id = :id and due >= now else return late
      on message in checks:
        select 1 from fines where id = :id and paid is null
        if found: call add_fee
  - label: Make the payment serializable
    design: |
      table fines in postgres, key (id)
      on cite:
        insert into fines (:id, due = now + 1 h) else return ok
        send to checks after 65 min
      on pay:
        transaction serializable:
          select due from fines where id = :id for update
          if :due < now: return late
          update fines set paid = 1 where id = :id
      on message in checks:
        select 1 from fines where id = :id and paid is null
        if found: call add_fee
takeaway: A payment can pass its deadline check and commit much later, so no grace period makes a plain read safe. I'd have the expiry write to the same row, which makes it wait for the payment or shut it out.
answer: { requirement: 1, par: 3, fix: 1 }
