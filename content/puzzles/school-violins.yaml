title: Ten violins
level: easy
kind: read-skew
story: Each school in a district owns up to ten violins, which are either on the shelf or on loan. An audit for the insurer adds up the two counts.
problem: |
  field owned: tested with 10 or 1
  data stock (id, owned)
  operation lend (loan, id): "A student borrows a violin.", identified by loan, can refuse with none_left
  operation audit (id): "Counts the violins of the school with this ID.", returns a number
  when nothing fails "An audit never finds more than the school owns."
    for each audit: reply <= owned
  always "An audit never finds fewer than the school owns."
    for each audit: reply >= owned
  when nothing fails "A loan is refused exactly when all violins are out."
    for each lend refused with none_left: (select count(*) from lend with the same id) >= owned
    for each lend: (select count(*) from lend with the same id) <= owned
  scenario "A borrows a violin while B runs an audit."
    A sends lend while B sends audit
design: |
  table shelf in postgres, key (id), starts with (:id, n = :owned)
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
      table shelf in postgres, key (id), starts with (:id, n = :owned)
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
      table shelf in postgres, key (id), starts with (:id, n = :owned)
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
      table shelf in postgres, key (id), starts with (:id, n = :owned)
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
      table shelf in postgres, key (id), starts with (:id, n = :owned)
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
