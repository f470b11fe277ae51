title: Tonight's agenda
level: hard
kind: read-skew
story: The town clerk revises the council's agenda right up to the meeting. Only the latest revision is kept, and residents read it online.
problem: |
  operation post (rev, id, text): "The clerk posts a revision under a new rev.", identified by rev
  operation read (id): "A resident reads the agenda.", returns a value
  when nothing fails "No one gets text that was replaced before they asked."
    for each read: reply = 'none' or reply = (select last(text) from post with the same id)
  when nothing fails "Once an agenda is posted, readers always get one."
    for each read where exists (post with the same id): reply != 'none'
  scenario "An agenda is up. B posts a revision while C reads."
    A sends post
    B sends post while C sends read
design: |
  table heads in postgres, key (id)
  table docs in postgres, key (id, rev)
  on post:
    transaction serializable:
      insert into heads (:id, :rev) on conflict do update
      delete from docs where id = :id
      insert into docs (:id, :rev, :text) else return ok
  on read:
    select rev from heads where id = :id else return 'none'
    select text from docs where id = :id and rev = :rev
      else return 'none'
    return :text
fixes:
  - label: Put both reads in a transaction
    design: |
      table heads in postgres, key (id)
      table docs in postgres, key (id, rev)
      on post:
        transaction serializable:
          insert into heads (:id, :rev) on conflict do update
          delete from docs where id = :id
          insert into docs (:id, :rev, :text) else return ok
      on read:
        transaction:
          select rev from heads where id = :id else return 'none'
          select text from docs where id = :id and rev = :rev
            else return 'none'
        return :text
  - label: Update the head last
    design: |
      table heads in postgres, key (id)
      table docs in postgres, key (id, rev)
      on post:
        transaction serializable:
          delete from docs where id = :id
          insert into docs (:id, :rev, :text) else return ok
          insert into heads (:id, :rev) on conflict do update
      on read:
        select rev from heads where id = :id else return 'none'
        select text from docs where id = :id and rev = :rev
          else return 'none'
        return :text
  - label: Start over if the text is missing
    design: |
      table heads in postgres, key (id)
      table docs in postgres, key (id, rev)
      on post:
        transaction serializable:
          insert into heads (:id, :rev) on conflict do update
          delete from docs where id = :id
          insert into docs (:id, :rev, :text) else return ok
      on read:
        select rev from heads where id = :id else return 'none'
        select text from docs where id = :id and rev = :rev
          else return retry
        return :text
  - label: Delete the old revision only after the commit
    design: |
      table heads in postgres, key (id)
      table docs in postgres, key (id, rev)
      on post:
        transaction serializable:
          insert into heads (:id, :rev) on conflict do update
          insert into docs (:id, :rev, :text) else return ok
        delete from docs where id = :id and rev != :rev
      on read:
        select rev from heads where id = :id else return 'none'
        select text from docs where id = :id and rev = :rev
          else return 'none'
        return :text
takeaway: At read committed, each statement has its own snapshot, so a pointer from one can lead to a row that is gone in the next. I'd read both from one snapshot, or start over when they disagree.
answer: { requirement: 1, par: 5, fix: 2 }
