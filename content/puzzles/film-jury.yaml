title: The festival jury
level: medium
kind: write-skew
story: A film festival invites local directors to enter a film or to serve on its jury. Nobody may do both.
problem: |
  operation enter (who): "A director enters a film.", can refuse with barred
  operation serve (who): "A director joins the jury.", can refuse with barred
  always "No juror has a film in the festival."
    for each enter, in the end: not exists (serve with the same who)
  when nothing fails "Only a juror's film is refused."
    for each enter refused with barred: exists (serve with the same who)
  when nothing fails "Only entrants are kept off the jury."
    for each serve refused with barred: exists (enter with the same who)
  scenario "A enters a director's film while B puts her on the jury."
    A sends enter while B sends serve
design: |
  table films in postgres, key (who)
  table jury in postgres, key (who)
  on enter:
    transaction serializable:
      select 1 from jury where who = :who
      if found: return barred
      insert into films (:who) on conflict do nothing
  on serve:
    transaction repeatable read:
      select 1 from films where who = :who
      if found: return barred
      insert into jury (:who) on conflict do nothing
fixes:
  - label: Take row locks in both transactions' checks
    design: |
      table films in postgres, key (who)
      table jury in postgres, key (who)
      on enter:
        transaction serializable:
          select 1 from jury where who = :who for update
          if found: return barred
          insert into films (:who) on conflict do nothing
      on serve:
        transaction repeatable read:
          select 1 from films where who = :who for update
          if found: return barred
          insert into jury (:who) on conflict do nothing
  - label: Have serve insert before it checks
    design: |
      table films in postgres, key (who)
      table jury in postgres, key (who)
      on enter:
        transaction serializable:
          select 1 from jury where who = :who
          if found: return barred
          insert into films (:who) on conflict do nothing
      on serve:
        transaction repeatable read:
          insert into jury (:who) on conflict do nothing
          select 1 from films where who = :who
          if found: return barred
  - label: Make serve serializable
    design: |
      table films in postgres, key (who)
      table jury in postgres, key (who)
      on enter:
        transaction serializable:
          select 1 from jury where who = :who
          if found: return barred
          insert into films (:who) on conflict do nothing
      on serve:
        transaction serializable:
          select 1 from films where who = :who
          if found: return barred
          insert into jury (:who) on conflict do nothing
  - label: Run both at repeatable read
    design: |
      table films in postgres, key (who)
      table jury in postgres, key (who)
      on enter:
        transaction repeatable read:
          select 1 from jury where who = :who
          if found: return barred
          insert into films (:who) on conflict do nothing
      on serve:
        transaction repeatable read:
          select 1 from films where who = :who
          if found: return barred
          insert into jury (:who) on conflict do nothing
takeaway: PostgreSQL prevents write skew only among transactions that are all serializable. I'd check every code path that touches the rule, because one at a weaker level voids the guarantee.
answer: { requirement: 0, par: 2, fix: 2 }
