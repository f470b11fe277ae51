title: Adopt a dog
level: easy
kind: check-then-act
story: An animal shelter lets families adopt a dog online. A family that is told yes drives over to pick it up.
problem: |
  data dogs (dog)
  operation adopt (dog, family): "A family asks for a dog.", can refuse with taken
  when nothing fails "A family is refused only if the dog is taken."
    for each adopt refused with taken: exists (adopt with the same dog)
  always "No dog is promised to two families."
    for each adopt: not exists (other adopt with the same dog where family != this family)
  scenario "Families A and B ask for the same dog."
    A sends adopt while B sends adopt
design: |
  db: postgres, standby
  table dogs in db, key (dog), starts with (:dog)
  on adopt:
    select owner from dogs where dog = :dog
    if :owner is not null: return taken
    update dogs set owner = :family where dog = :dog
    return ok
fixes:
  - label: Put the read and the update in one transaction
    design: |
      db: postgres, standby
      table dogs in db, key (dog), starts with (:dog)
      on adopt:
        transaction:
          select owner from dogs where dog = :dog
          if :owner is not null: return taken
          update dogs set owner = :family where dog = :dog
        return ok
  - label: Read the owner again after the update
    design: |
      db: postgres, standby
      table dogs in db, key (dog), starts with (:dog)
      on adopt:
        select owner from dogs where dog = :dog
        if :owner is not null: return taken
        update dogs set owner = :family where dog = :dog
        select 1 from dogs where dog = :dog and owner = :family else return taken
        return ok
  - label: Update only a dog that has no owner
    design: |
      db: postgres, standby
      table dogs in db, key (dog), starts with (:dog)
      on adopt:
        select owner from dogs where dog = :dog
        if :owner is not null: return taken
        update dogs set owner = :family where dog = :dog and owner is null else return taken
        return ok
  - label: Wait before reading the owner
    design: |
      db: postgres, standby
      table dogs in db, key (dog), starts with (:dog)
      on adopt:
        wait 1 s
        select owner from dogs where dog = :dog
        if :owner is not null: return taken
        update dogs set owner = :family where dog = :dog
        return ok
takeaway: Two requests can both pass the check before either one writes. I'd move the condition into the update, so that the database checks and writes in one atomic step.
answer: { requirement: 1, par: 2, fix: 2 }
