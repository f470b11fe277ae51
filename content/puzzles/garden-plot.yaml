title: The community garden
level: medium
kind: expiry-race
story: Gardeners pay a fee to keep their plots for another season. At the deadline, the parks office expires each unpaid plot and gives it away.
problem: |
  data plots (id)
  operation pay (id): "A gardener pays for a plot.", can refuse with late
  operation expire (id): "The deadline job takes a plot back.", can refuse with kept
  call charge (id): "Bills the gardener, and is never declined.", to billing, accepts an idempotency key
  always "A gardener who is told ok is charged exactly once."
    for each acknowledged pay, in the end: (select count(*) from charge with the same id) = 1
  when nothing fails "No one is charged for a plot that expires."
    for each expire, in the end: not exists (charge with the same id)
  when nothing fails "Pay or expire is refused only if the other succeeds."
    for each pay refused with late, in the end: exists (expire with the same id)
    for each expire refused with kept, in the end: exists (pay with the same id)
  scenario "Gardener A pays while the deadline job, B, expires the plot."
    A sends pay while B sends expire
design: |
  table plots in postgres, key (id),
    starts with (:id, state = 'due')
  on pay:
    select 1 from plots
      where id = :id and state != 'gone' else return late
    call charge idempotency key :id
    update plots set state = 'paid'
      where id = :id and state != 'gone' else return late
  on expire:
    update plots set state = 'gone'
      where id = :id and state in ('due', 'gone')
      else return kept
fixes:
  - label: Mark the plot as paying before the charge
    design: |
      table plots in postgres, key (id),
        starts with (:id, state = 'due')
      on pay:
        update plots set state = 'paying'
          where id = :id and state != 'gone' else return late
        call charge idempotency key :id
        update plots set state = 'paid'
          where id = :id and state != 'gone' else return late
      on expire:
        update plots set state = 'gone'
          where id = :id and state in ('due', 'gone')
          else return kept
  - label: Lock the plot for the check before the charge
    design: |
      table plots in postgres, key (id),
        starts with (:id, state = 'due')
      on pay:
        select 1 from plots
          where id = :id and state != 'gone'
          for update else return late
        call charge idempotency key :id
        update plots set state = 'paid'
          where id = :id and state != 'gone' else return late
      on expire:
        update plots set state = 'gone'
          where id = :id and state in ('due', 'gone')
          else return kept
  - label: Always mark a charged plot as paid
    design: |
      table plots in postgres, key (id),
        starts with (:id, state = 'due')
      on pay:
        select 1 from plots
          where id = :id and state != 'gone' else return late
        call charge idempotency key :id
        update plots set state = 'paid'
          where id = :id
      on expire:
        update plots set state = 'gone'
          where id = :id and state in ('due', 'gone')
          else return kept
  - label: Expire in a serializable transaction
    design: |
      table plots in postgres, key (id),
        starts with (:id, state = 'due')
      on pay:
        select 1 from plots
          where id = :id and state != 'gone' else return late
        call charge idempotency key :id
        update plots set state = 'paid'
          where id = :id and state != 'gone' else return late
      on expire:
        transaction serializable:
          update plots set state = 'gone'
            where id = :id and state in ('due', 'gone')
            else return kept
takeaway: A conditional write after a charge notices an expiry too late, because the money has already moved. I'd first put the row in a state that can't expire, and reconcile any payment that gets stuck there.
answer: { requirement: 1, par: 2, fix: 0 }
