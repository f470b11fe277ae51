title: Ten violins
level: easy
kind: read-skew
story: A school owns ten violins, and each is either on the shelf or on loan. An audit for the insurer adds up the two counts.
problem: |
  data stock (id)
  operation lend (loan, id): "A student borrows a violin.", identified by loan, can refuse with none_left
  operation audit (id): "Counts the violins of the school with this ID.", returns a number
  when nothing fails "An audit never finds more than ten."
    for each audit: reply <= 10
  always "An audit never finds fewer than ten."
    for each audit: reply >= 10
  when nothing fails "A loan is refused exactly when all ten are out."
    for each lend refused with none_left: (select count(*) from lend with the same id) >= 10
    for each lend: (select count(*) from lend with the same id) <= 10
  scenario "A borrows a violin while B runs an audit."
    A sends lend while B sends audit
design: |
  table shelf in postgres, key (id), starts with (:id, n = 10)
  table lent in postgres, key (id), starts with (:id, n = 0)
  on lend:
    transaction:
      update shelf set n = n - 1 where id = :id and n > 0
        else return none_left
      update lent set n = n + 1 where id = :id
  on audit:
    select n as here from shelf where id = :id
    select n as away from lent where id = :id
    return :here + :away
fixes:
  - label: Put the audit in a plain transaction
    design: |
      table shelf in postgres, key (id), starts with (:id, n = 10)
      table lent in postgres, key (id), starts with (:id, n = 0)
      on lend:
        transaction:
          update shelf set n = n - 1 where id = :id and n > 0
            else return none_left
          update lent set n = n + 1 where id = :id
      on audit:
        transaction:
          select n as here from shelf where id = :id
          select n as away from lent where id = :id
        return :here + :away
  - label: Run the audit in a repeatable read transaction
    design: |
      table shelf in postgres, key (id), starts with (:id, n = 10)
      table lent in postgres, key (id), starts with (:id, n = 0)
      on lend:
        transaction:
          update shelf set n = n - 1 where id = :id and n > 0
            else return none_left
          update lent set n = n + 1 where id = :id
      on audit:
        transaction repeatable read:
          select n as here from shelf where id = :id
          select n as away from lent where id = :id
        return :here + :away
  - label: Lend in a serializable transaction
    design: |
      table shelf in postgres, key (id), starts with (:id, n = 10)
      table lent in postgres, key (id), starts with (:id, n = 0)
      on lend:
        transaction serializable:
          update shelf set n = n - 1 where id = :id and n > 0
            else return none_left
          update lent set n = n + 1 where id = :id
      on audit:
        select n as here from shelf where id = :id
        select n as away from lent where id = :id
        return :here + :away
  - label: Count the loans first
    design: |
      table shelf in postgres, key (id), starts with (:id, n = 10)
      table lent in postgres, key (id), starts with (:id, n = 0)
      on lend:
        transaction:
          update shelf set n = n - 1 where id = :id and n > 0
            else return none_left
          update lent set n = n + 1 where id = :id
      on audit:
        select n as away from lent where id = :id
        select n as here from shelf where id = :id
        return :here + :away
takeaway: Two reads can fall on either side of a commit and add up to a state that never existed. I'd read both from one snapshot, which a transaction at read committed doesn't give me.
answer: { requirement: 0, par: 4, fix: 1 }
