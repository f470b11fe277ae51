title: The empty pottery class
level: medium
kind: write-skew
story: A community center cancels classes that nobody has joined. Students can sign up until a class is canceled.
problem: |
  data classes (class)
  operation enroll (class, who): "A student signs up.", can refuse with closed
  operation cancel (class): "The office cancels an empty class.", can refuse with busy
  when nothing fails "A student is refused only if the class is canceled."
    for each enroll refused with closed: exists (cancel with the same class)
  when nothing fails "An empty class can be canceled."
    for each cancel refused with busy: exists (enroll with the same class)
  always "No student is in a canceled class."
    for each enroll, in the end: not exists (cancel with the same class)
  scenario "Student A signs up while B cancels the class."
    A sends enroll while B sends cancel
design: |
  table classes in postgres, key (class), starts with (:class, open = 1)
  table seats in postgres, key (class, who)
  on enroll:
    transaction:
      select open from classes where class = :class for update
      if :open = 0: return closed
      insert into seats (:class, :who) on conflict do nothing
  on cancel:
    transaction:
      select 1 from seats where class = :class
      if found: return busy
      update classes set open = 0 where class = :class
fixes:
  - label: Have cancel lock the seats that it looks for
    design: |
      table classes in postgres, key (class), starts with (:class, open = 1)
      table seats in postgres, key (class, who)
      on enroll:
        transaction:
          select open from classes where class = :class for update
          if :open = 0: return closed
          insert into seats (:class, :who) on conflict do nothing
      on cancel:
        transaction:
          select 1 from seats where class = :class for update
          if found: return busy
          update classes set open = 0 where class = :class
  - label: Run both transactions at repeatable read
    design: |
      table classes in postgres, key (class), starts with (:class, open = 1)
      table seats in postgres, key (class, who)
      on enroll:
        transaction repeatable read:
          select open from classes where class = :class for update
          if :open = 0: return closed
          insert into seats (:class, :who) on conflict do nothing
      on cancel:
        transaction repeatable read:
          select 1 from seats where class = :class
          if found: return busy
          update classes set open = 0 where class = :class
  - label: Make both serializable
    design: |
      table classes in postgres, key (class), starts with (:class, open = 1)
      table seats in postgres, key (class, who)
      on enroll:
        transaction serializable:
          select open from classes where class = :class for update
          if :open = 0: return closed
          insert into seats (:class, :who) on conflict do nothing
      on cancel:
        transaction serializable:
          select 1 from seats where class = :class
          if found: return busy
          update classes set open = 0 where class = :class
  - label: Cancel only a class that is still open
    design: |
      table classes in postgres, key (class), starts with (:class, open = 1)
      table seats in postgres, key (class, who)
      on enroll:
        transaction:
          select open from classes where class = :class for update
          if :open = 0: return closed
          insert into seats (:class, :who) on conflict do nothing
      on cancel:
        transaction:
          select 1 from seats where class = :class
          if found: return busy
          update classes set open = 0
            where class = :class and open = 1
takeaway: A lock protects a check only if it is taken before the check, and cancel looks for students before it touches the class. I'd run both transactions as serializable, or have both lock the class first.
answer: { requirement: 2, par: 2, fix: 2 }
