terms:
  - term: ACID
    synonyms: [ACID transaction]
    definition: >-
      ACID stands for atomicity, consistency, isolation and durability, the four guarantees of a database
      transaction. A transaction takes effect completely or not at all, preserves the application's
      invariants, is shielded from concurrent transactions and survives a crash once it commits.
  - term: Isolation level
    synonyms: [transaction isolation]
    definition: >-
      An isolation level defines which effects of concurrent transactions a transaction may see. Weaker levels
      allow more concurrency but also permit anomalies such as lost updates and write skew.
  - term: Read committed
    definition: >-
      Read committed is the isolation level at which a transaction sees only data that has been committed. It
      prevents dirty reads, but reading the same row twice can return different values.
  - term: Snapshot isolation
    definition: >-
      Under snapshot isolation, a transaction reads from a consistent snapshot taken when it starts, and only
      one of two concurrent writers to the same row can commit. It prevents dirty reads and lost updates but
      allows write skew.
  - term: MVCC
    synonyms: [multiversion concurrency control, multi-version concurrency control]
    definition: >-
      Multiversion concurrency control (MVCC) keeps several versions of each row so that a transaction can
      read a consistent snapshot. Readers don't block writers, but old versions have to be cleaned up.
  - term: Dirty read
    definition: >-
      A dirty read happens when a transaction sees data that another transaction has written but not yet
      committed. If the writer rolls back, the reader has acted on a value that was never valid.
  - term: Lost update
    definition: >-
      A lost update happens when two transactions read the same value, modify it and write it back, so that
      the second write overwrites the first. Atomic updates, row locks and conditional writes all prevent it.
  - term: Write skew
    definition: >-
      Write skew happens when two transactions read the same data and then update different rows, breaking a
      rule that each of them checked. For example, two doctors both go off call because each sees that the
      other is still on call.
  - term: Phantom read
    definition: >-
      A phantom read happens when a transaction repeats a query and gets a different set of rows because
      another transaction inserted or deleted some. Row locks can't prevent it, because a row that doesn't
      exist yet can't be locked.
  - term: Two-phase locking
    synonyms: [2PL]
    definition: >-
      Under two-phase locking, a transaction locks everything that it reads or writes and acquires no new
      locks after it has released one. With range locks it guarantees serializability, at the cost of blocking
      and deadlocks.
  - term: Pessimistic locking
    synonyms: [pessimistic concurrency control]
    definition: >-
      Pessimistic locking means locking data before changing it, for example with `SELECT FOR UPDATE`, so that
      other transactions have to wait. It works better than optimistic concurrency control when conflicts are
      frequent.
  - term: Read uncommitted
    definition: >-
      Read uncommitted is the weakest isolation level, at which a transaction may see changes that haven't
      been committed. PostgreSQL accepts the name but provides read committed instead.
  - term: Repeatable read
    definition: >-
      Repeatable read is the isolation level at which rereading a row doesn't show other transactions' changes
      to it. In PostgreSQL it is snapshot isolation, while MySQL's version still allows lost updates.
  - term: Dirty write
    definition: >-
      A dirty write happens when a transaction overwrites a value that another transaction has written but not
      yet committed. Databases prevent it by holding write locks until the transaction ends.
  - term: Non-repeatable read
    synonyms: [nonrepeatable read, fuzzy read]
    definition: >-
      A non-repeatable read happens when a transaction reads a row twice and gets different values because
      another transaction committed a change in between. Read committed allows it, and repeatable read doesn't.
  - term: Read skew
    definition: >-
      Read skew happens when a transaction reads one row before another transaction commits and a related row
      afterward, so it sees values that were never true together. Reading from one snapshot prevents it.
  - term: Read-only anomaly
    synonyms: [read-only transaction anomaly]
    definition: >-
      The read-only anomaly happens under snapshot isolation when a transaction that only reads sees a state
      that no serial order could produce. The transactions that write would be serializable without it.
  - term: Serializable snapshot isolation
    synonyms: [SSI]
    definition: >-
      Serializable snapshot isolation (SSI) runs transactions on snapshots, tracks what they read and aborts
      one when their dependencies could form a cycle. PostgreSQL uses it for its serializable level, so
      applications must retry aborted transactions.
  - term: Strict serializability
    synonyms: [strict serializable, strictly serializable]
    definition: >-
      Strict serializability means that transactions appear to run one at a time, in an order that respects
      real time. A transaction therefore sees every transaction that committed before it began.
  - term: Gap lock
    definition: >-
      A gap lock covers the space between two index entries and blocks other transactions from inserting
      there. MySQL's InnoDB engine uses gap locks to prevent phantoms in locking reads.
