terms:
  - term: Two-phase commit
    synonyms: [2PC, 2-phase commit]
    definition: >-
      Two-phase commit (2PC) makes a transaction atomic across databases by having each one prepare and vote
      before a coordinator decides to commit or abort. If the coordinator fails after they vote yes, they must
      hold their locks until it recovers.
  - term: Deadlock
    synonyms: [deadlocked]
    definition: >-
      A deadlock occurs when transactions wait for each other's locks in a cycle, so none of them can
      continue. Systems break it by aborting a transaction, or they prevent it by acquiring locks in a fixed
      order.
  - term: Atomic commit
    synonyms: [atomic commitment]
    definition: >-
      An atomic commit guarantees that a transaction spanning several servers either commits on all of them or
      aborts on all of them. Unlike consensus, it needs a yes vote from every participant in order to commit.
  - term: In doubt
    synonyms: [in-doubt transaction, in-doubt participant]
    definition: >-
      A participant in two-phase commit is in doubt after it has voted yes and before it learns the outcome.
      It can't commit or abort on its own, so it keeps its locks and waits.
  - term: Presumed abort
    definition: >-
      Presumed abort is the convention that a two-phase commit coordinator treats a transaction as aborted if
      it has no record of it. Aborts therefore don't have to be forced to disk or acknowledged.
  - term: Three-phase commit
    synonyms: [3PC]
    definition: >-
      Three-phase commit (3PC) adds a round to two-phase commit so that the participants can finish if the
      coordinator crashes. It is rarely used because a network partition can lead them to different decisions.
  - term: XA
    synonyms: [XA transaction]
    definition: >-
      XA is a standard interface through which a coordinator runs two-phase commit across databases and other
      resources. A prepared XA transaction holds its locks until it is explicitly committed or rolled back.
  - term: Wound-wait
    definition: >-
      Wound-wait prevents deadlocks by comparing the ages of two transactions that need the same lock. An
      older transaction aborts a younger lock holder, while a younger transaction waits for an older one.
