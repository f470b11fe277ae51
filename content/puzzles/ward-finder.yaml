title: Where is my father?
level: hard
kind: read-skew
story: Patients start in the emergency room, and some move on to a ward, never the other way. The front desk looks them up for visitors.
problem: |
  data patients (id)
  operation admit (id): "Moves a patient to a ward."
  operation find (id): "Says where a patient is: er or ward.", returns a value
  when nothing fails "After a move, the desk never says the ER."
    for each find: reply != 'er' or not exists (admit with the same id)
  always "Before a move, the desk never says the ward."
    for each find: reply != 'ward' or exists (attempted admit with the same id)
  always "The desk finds every patient."
    for each find: reply = 'er' or reply = 'ward'
  scenario "A moves a patient while B looks him up."
    A sends admit while B sends find
original:
  design: |
    table er in postgres, key (id), starts with (:id)
    table ward in postgres, key (id)
    on admit:
      transaction:
        delete from er where id = :id
        insert into ward (:id) on conflict do nothing
    on find:
      transaction repeatable read:
        select 1 from ward where id = :id
        if found: return 'ward'
        select 1 from er where id = :id else return 'unknown'
      return 'er'
  change: A teammate removes the transaction from find, because it only reads.
design: |
  table er in postgres, key (id), starts with (:id)
  table ward in postgres, key (id)
  on admit:
    transaction:
      delete from er where id = :id
      insert into ward (:id) on conflict do nothing
  on find:
    select 1 from ward where id = :id
    if found: return 'ward'
    select 1 from er where id = :id else return 'unknown'
    return 'er'
fixes:
  - label: Look in the ER before the ward
    design: |
      table er in postgres, key (id), starts with (:id)
      table ward in postgres, key (id)
      on admit:
        transaction:
          delete from er where id = :id
          insert into ward (:id) on conflict do nothing
      on find:
        select 1 from er where id = :id
        if found: return 'er'
        select 1 from ward where id = :id else return 'unknown'
        return 'ward'
  - label: Insert into the ward before deleting from the ER
    design: |
      table er in postgres, key (id), starts with (:id)
      table ward in postgres, key (id)
      on admit:
        transaction:
          insert into ward (:id) on conflict do nothing
          delete from er where id = :id
      on find:
        select 1 from ward where id = :id
        if found: return 'ward'
        select 1 from er where id = :id else return 'unknown'
        return 'er'
  - label: Make the move serializable
    design: |
      table er in postgres, key (id), starts with (:id)
      table ward in postgres, key (id)
      on admit:
        transaction serializable:
          delete from er where id = :id
          insert into ward (:id) on conflict do nothing
      on find:
        select 1 from ward where id = :id
        if found: return 'ward'
        select 1 from er where id = :id else return 'unknown'
        return 'er'
  - label: Lock both reads in a plain transaction
    design: |
      table er in postgres, key (id), starts with (:id)
      table ward in postgres, key (id)
      on admit:
        transaction:
          delete from er where id = :id
          insert into ward (:id) on conflict do nothing
      on find:
        transaction:
          select 1 from ward where id = :id for update
          if found: return 'ward'
          select 1 from er where id = :id for update
            else return 'unknown'
        return 'er'
takeaway: "An atomic move can still slip between two reads, so the row seems to be in neither place. Without a snapshot, I'd read in the direction that the data moves: the source first, and then the destination."
answer: { requirement: 2, par: 4, fix: 0 }
