title: Cash or credit
level: medium
kind: write-skew
story: A shop takes back a purchase for either cash or store credit. Two teams built the two options, and each has its own database.
problem: |
  operation cash (receipt): "Grants a cash refund.", can refuse with used
  operation credit (receipt): "Grants store credit.", can refuse with used
  when nothing fails "Cash is refused only after credit was granted."
    for each cash refused with used: exists (credit with the same receipt)
  when nothing fails "No receipt gets both cash and credit."
    for each cash, in the end: not exists (credit with the same receipt)
  when nothing fails "Credit is refused only after cash was granted."
    for each credit refused with used: exists (cash with the same receipt)
  scenario "A asks for cash while B asks for credit, with the same receipt."
    A sends cash while B sends credit
design: |
  till: postgres
  club: postgres
  table refunds in till, key (receipt)
  table credits in club, key (receipt)
  on cash:
    select 1 from credits where receipt = :receipt
    if found: return used
    insert into refunds (:receipt) on conflict do nothing
  on credit:
    select 1 from refunds where receipt = :receipt
    if found: return used
    insert into credits (:receipt) on conflict do nothing
fixes:
  - label: Have both flows hold a lease on the receipt
    design: |
      till: postgres
      club: postgres
      table refunds in till, key (receipt)
      table credits in club, key (receipt)
      on cash, with lease on :receipt:
        select 1 from credits where receipt = :receipt
        if found: return used
        insert into refunds (:receipt) on conflict do nothing
      on credit, with lease on :receipt:
        select 1 from refunds where receipt = :receipt
        if found: return used
        insert into credits (:receipt) on conflict do nothing
  - label: Have both flows insert first, and then check the other table
    design: |
      till: postgres
      club: postgres
      table refunds in till, key (receipt)
      table credits in club, key (receipt)
      on cash:
        insert into refunds (:receipt) on conflict do nothing
        select 1 from credits where receipt = :receipt
        if found: return used
      on credit:
        insert into credits (:receipt) on conflict do nothing
        select 1 from refunds where receipt = :receipt
        if found: return used
  - label: Lock the rows that both checks read
    design: |
      till: postgres
      club: postgres
      table refunds in till, key (receipt)
      table credits in club, key (receipt)
      on cash:
        select 1 from credits where receipt = :receipt for update
        if found: return used
        insert into refunds (:receipt) on conflict do nothing
      on credit:
        select 1 from refunds where receipt = :receipt for update
        if found: return used
        insert into credits (:receipt) on conflict do nothing
  - label: Refuse if the insert finds its key taken
    design: |
      till: postgres
      club: postgres
      table refunds in till, key (receipt)
      table credits in club, key (receipt)
      on cash:
        select 1 from credits where receipt = :receipt
        if found: return used
        insert into refunds (:receipt) else return used
      on credit:
        select 1 from refunds where receipt = :receipt
        if found: return used
        insert into credits (:receipt) else return used
takeaway: No transaction or unique key spans two databases, so the requests have to take turns somewhere else. I'd have both hold one lease, and move the rule into a single database if it must also survive a lost lease.
answer: { requirement: 1, par: 2, fix: 0 }
