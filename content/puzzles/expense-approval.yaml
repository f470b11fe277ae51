title: Small expenses
level: medium
kind: check-then-act
story: A bot approves expense claims of up to $100 and leaves larger ones to a manager. Employees can correct a claim until it is approved.
problem: |
  field cost: tested with 900
  data claims (id)
  operation edit (id, cost): "An employee raises a $40 claim to $900.", can refuse with closed
  operation approve (id): "The bot reviews a claim.", can refuse with too_big
  when nothing fails "An edit is refused only after approval."
    for each edit refused with closed: exists (approve with the same id)
  always "No claim over $100 ends up approved."
    for each approve, in the end: (select max(cost) from edit with the same id) <= 100
  when nothing fails "The bot never refuses a claim of $100 or less."
    for each approve refused with too_big: exists (edit with the same id)
  scenario "A runs the bot while employee B raises the claim to $900."
    A sends approve while B sends edit
design: |
  table claims in postgres, key (id),
    starts with (:id, cost = 40, state = 'open')
  on edit:
    update claims set cost = :cost
      where id = :id and state = 'open' else return closed
  on approve:
    transaction:
      select cost from claims where id = :id
      if :cost > 100: return too_big
      update claims set state = 'approved'
        where id = :id and state = 'open'
fixes:
  - label: Have edits lock the claim first
    design: |
      table claims in postgres, key (id),
        starts with (:id, cost = 40, state = 'open')
      on edit:
        transaction:
          select 1 from claims where id = :id for update
          update claims set cost = :cost
            where id = :id and state = 'open' else return closed
      on approve:
        transaction:
          select cost from claims where id = :id
          if :cost > 100: return too_big
          update claims set state = 'approved'
            where id = :id and state = 'open'
  - label: Retry the approval if the cost has changed
    design: |
      table claims in postgres, key (id),
        starts with (:id, cost = 40, state = 'open')
      on edit:
        update claims set cost = :cost
          where id = :id and state = 'open' else return closed
      on approve:
        transaction:
          select cost from claims where id = :id
          if :cost > 100: return too_big
          update claims set state = 'approved'
            where id = :id and cost = :cost else return retry
  - label: Lock the claim between the check and the update
    design: |
      table claims in postgres, key (id),
        starts with (:id, cost = 40, state = 'open')
      on edit:
        update claims set cost = :cost
          where id = :id and state = 'open' else return closed
      on approve:
        transaction:
          select cost from claims where id = :id
          if :cost > 100: return too_big
          select 1 from claims where id = :id for update
          update claims set state = 'approved'
            where id = :id and state = 'open'
  - label: Run one approval of a claim at a time
    design: |
      table claims in postgres, key (id),
        starts with (:id, cost = 40, state = 'open')
      on edit:
        update claims set cost = :cost
          where id = :id and state = 'open' else return closed
      on approve, with lease on :id:
        transaction:
          select cost from claims where id = :id
          if :cost > 100: return too_big
          update claims set state = 'approved'
            where id = :id and state = 'open'
takeaway: A conditional write protects only the columns in its condition. I'd make the write depend on everything that the decision was based on, which here includes the amount.
answer: { requirement: 1, par: 2, fix: 1 }
