title: Two signatures
level: medium
kind: write-skew
story: A student needs two signatures for a field trip, one from a parent and one from a teacher. The office is told once both are in.
problem: |
  field role: tested with 'parent' or 'teacher'
  operation sign (form, role): "The parent or the teacher signs."
  call notify (form): "Tells the office.", to office, accepts an idempotency key
  let signatures = (select count(distinct role) from sign with the same form)
  always "The office never hears of a form twice."
    for each notify: not exists (other notify with the same form)
  always "One person who signs twice can't complete a form."
    for each notify: (select count(distinct role) from attempted sign with the same form) > 1
  when nothing fails "The office hears of every fully signed form."
    for each sign where signatures > 1, in the end: exists (notify with the same form)
  scenario "Parent A and teacher B sign the same form."
    A sends sign (role = 'parent') while B sends sign (role = 'teacher')
design: |
  db: postgres, standby
  table signs in db, key (form, role)
  on sign:
    transaction repeatable read:
      insert into signs (:form, :role)
        on conflict do nothing
      select count(*) as n from signs where form = :form
    if :n = 2: call notify idempotency key :form
    return ok
fixes:
  - label: Drop to read committed isolation
    design: |
      db: postgres, standby
      table signs in db, key (form, role)
      on sign:
        transaction:
          insert into signs (:form, :role)
            on conflict do nothing
          select count(*) as n from signs where form = :form
        if :n = 2: call notify idempotency key :form
        return ok
  - label: Count the signatures only after the insert commits
    design: |
      db: postgres, standby
      table signs in db, key (form, role)
      on sign:
        transaction repeatable read:
          insert into signs (:form, :role)
            on conflict do nothing
        select count(*) as n from signs where form = :form
        if :n = 2: call notify idempotency key :form
        return ok
  - label: Lock the form's signatures before counting
    design: |
      db: postgres, standby
      table signs in db, key (form, role)
      on sign:
        transaction repeatable read:
          insert into signs (:form, :role)
            on conflict do nothing
          select 1 from signs where form = :form for update
          select count(*) as n from signs where form = :form
        if :n = 2: call notify idempotency key :form
        return ok
  - label: Add the role to the idempotency key
    design: |
      db: postgres, standby
      table signs in db, key (form, role)
      on sign:
        transaction repeatable read:
          insert into signs (:form, :role)
            on conflict do nothing
          select count(*) as n from signs where form = :form
        if :n = 2: call notify idempotency key (:form, :role)
        return ok
takeaway: Write skew can also leave work undone, when each transaction misses the other's write and neither sees itself as the last. I'd commit first and count afterward, so at least one request sees both rows.
answer: { requirement: 2, par: 2, fix: 1 }
