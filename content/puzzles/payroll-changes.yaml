title: A raise and new hours
level: medium
kind: out-of-order
story: An HR system tells payroll when an employee's rate or hours change. Each event carries only what changed, plus a version v that rises with every edit to that employee.
problem: |
  examples (v, item, amount): (1, 'rate', 30), (2, 'hours', 40), (3, 'rate', 35)
  data staff (who)
  operation edit (who, v, item, amount): "HR delivers a change to one item.", identified by who and v
  operation show (who, item): "Reads the rate or the hours.", returns amount
  when nothing fails "Each item ends up showing its newest change."
    for each show, allowing any lag: not exists (edit with the same who and item) or reply = (select amount from edit with the same who and item order by v desc limit 1)
  when nothing fails "An item never shows a value that was meant for another."
    for each show: reply = null or reply in (select amount from attempted edit with the same who and item)
  scenario "A sends a new rate (v1), and then new hours (v2)."
    A sends edit (v = 1, item = 'rate', amount = 30) then edit (v = 2, item = 'hours', amount = 40)
design: |
  table staff in postgres, key (who), starts with (:who, v = 0)
  table terms in postgres, key (who, item)
  on edit:
    send to events
  on message in events:
    transaction:
      update staff set v = :v
        where who = :who and v < :v else return
      insert into terms (:who, :item, :amount, :v) on conflict do update
  on show:
    select amount from terms where who = :who and item = :item
    return :amount
fixes:
  - label: Apply every event, whatever its version
    design: |
      table staff in postgres, key (who), starts with (:who, v = 0)
      table terms in postgres, key (who, item)
      on edit:
        send to events
      on message in events:
        transaction:
          insert into terms (:who, :item, :amount, :v) on conflict do update
      on show:
        select amount from terms where who = :who and item = :item
        return :amount
  - label: Compare versions per item instead
    design: |
      table staff in postgres, key (who), starts with (:who, v = 0)
      table terms in postgres, key (who, item)
      on edit:
        send to events
      on message in events:
        transaction:
          insert into terms (:who, :item, :amount, :v) on conflict do update where v < :v
      on show:
        select amount from terms where who = :who and item = :item
        return :amount
  - label: Make the transaction serializable
    design: |
      table staff in postgres, key (who), starts with (:who, v = 0)
      table terms in postgres, key (who, item)
      on edit:
        send to events
      on message in events:
        transaction serializable:
          update staff set v = :v
            where who = :who and v < :v else return
          insert into terms (:who, :item, :amount, :v) on conflict do update
      on show:
        select amount from terms where who = :who and item = :item
        return :amount
  - label: Accept only the next version, and drop others
    design: |
      table staff in postgres, key (who), starts with (:who, v = 0)
      table terms in postgres, key (who, item)
      on edit:
        send to events
      on message in events:
        transaction:
          update staff set v = :v
            where who = :who and v = :v - 1 else return
          insert into terms (:who, :item, :amount, :v) on conflict do update
      on show:
        select amount from terms where who = :who and item = :item
        return :amount
takeaway: Dropping an older event is safe only if the newer one contains everything that it said. With partial updates, I'd keep a version per field, or else send the whole record each time.
answer: { requirement: 0, par: 2, fix: 1 }
