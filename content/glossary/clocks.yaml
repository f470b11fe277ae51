terms:
  - term: Clock skew
    definition: >-
      Clock skew is the difference between two clocks at the same moment. It can give a later event an earlier
      timestamp, which causes last write wins to discard the newer write.
  - term: Happens-before
    synonyms: [happened-before, happens-before relation]
    definition: >-
      One event happens before another if it comes earlier in the same process or a chain of messages leads
      from it to the other. The relation captures which events could have influenced each other.
  - term: Concurrent events
    definition: >-
      Two events are concurrent if neither happens before the other. They may occur at different times, but
      neither could have known about the other.
  - term: Lamport clock
    synonyms: [Lamport timestamp]
    definition: >-
      A Lamport clock is a counter that a process increments for each event and advances past any counter that
      it receives. It orders causes before their effects but can't detect concurrent events.
  - term: Vector clock
    synonyms: [vector timestamp]
    definition: >-
      A vector clock is a timestamp with one counter for each process. Comparing two of them shows whether one
      event happened before the other or they were concurrent.
  - term: Version vector
    definition: >-
      A version vector tracks the history of a data item with one counter for each replica. A database uses it
      to tell whether one version replaces another or conflicts with it.
  - term: Hybrid logical clock
    synonyms: [HLC, hybrid clock]
    definition: >-
      A hybrid logical clock combines the highest physical time that a node has seen with a counter. Its
      timestamps order causes before effects, never go backward and stay close to real time.
  - term: TrueTime
    definition: >-
      TrueTime is the clock used by Google Spanner, which returns an interval that contains the true time.
      Knowing the error bound lets Spanner order transactions by real time.
  - term: Commit wait
    ambiguous: true
    definition: >-
      Commit wait delays the result of a write until its timestamp is certainly in the past. It takes about
      twice the clock uncertainty and ensures that later writes get higher timestamps.
  - term: External consistency
    synonyms: [externally consistent]
    definition: >-
      External consistency guarantees that a transaction that starts after another has finished is ordered
      after it. Spanner provides it with TrueTime and commit wait.
