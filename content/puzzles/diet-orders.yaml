title: Doctor's orders
level: medium
kind: missing-row-lock
story: A hospital kitchen cooks from each patient's diet order. A new order replaces the old one, and patients arrive without any.
problem: |
  operation prescribe (id, patient): "A doctor writes a new order.", identified by id
  operation orders (patient): "The kitchen counts a patient's orders.", returns a number
  always "After the first order, there is always one."
    for each orders: reply >= 1 or not exists (acknowledged prescribe with the same patient)
  always "There is no order until a doctor writes one."
    for each orders: reply = 0 or exists (attempted prescribe with the same patient)
  always "The kitchen never sees two orders for one patient."
    for each orders: reply <= 1
  scenario "Doctors A and B each write an order for a new patient."
    A sends prescribe while B sends prescribe
design: |
  db: postgres, standby
  table diets in db, key (patient, id)
  on prescribe:
    transaction repeatable read:
      select 1 from diets
        where patient = :patient for update
      delete from diets where patient = :patient
      insert into diets (:patient, :id)
        on conflict do nothing
  on orders:
    select count(*) as n from diets where patient = :patient
    return :n
fixes:
  - label: Use read committed, so the delete sees new rows
    design: |
      db: postgres, standby
      table diets in db, key (patient, id)
      on prescribe:
        transaction:
          select 1 from diets
            where patient = :patient for update
          delete from diets where patient = :patient
          insert into diets (:patient, :id)
            on conflict do nothing
      on orders:
        select count(*) as n from diets where patient = :patient
        return :n
  - label: Insert first, then delete the rest
    design: |
      db: postgres, standby
      table diets in db, key (patient, id)
      on prescribe:
        transaction repeatable read:
          select 1 from diets
            where patient = :patient for update
          insert into diets (:patient, :id) else return ok
          delete from diets
            where patient = :patient and id != :id
      on orders:
        select count(*) as n from diets where patient = :patient
        return :n
  - label: Commit the delete before inserting
    design: |
      db: postgres, standby
      table diets in db, key (patient, id)
      on prescribe:
        transaction repeatable read:
          select 1 from diets
            where patient = :patient for update
          delete from diets where patient = :patient
        insert into diets (:patient, :id)
          on conflict do nothing
      on orders:
        select count(*) as n from diets where patient = :patient
        return :n
  - label: Make the transaction serializable
    design: |
      db: postgres, standby
      table diets in db, key (patient, id)
      on prescribe:
        transaction serializable:
          select 1 from diets
            where patient = :patient for update
          delete from diets where patient = :patient
          insert into diets (:patient, :id)
            on conflict do nothing
      on orders:
        select count(*) as n from diets where patient = :patient
        return :n
takeaway: In PostgreSQL, locks and deletes reach only the rows that a statement can see, so neither stops a concurrent insert. Serializable isolation also watches for rows that would have matched, and makes one transaction start over.
answer: { requirement: 2, par: 2, fix: 3 }
