terms:
  - term: Invariant
    definition: >-
      An invariant is a rule about the data that must always hold, such as stock never being negative.
      Replicas must coordinate if their individually valid writes could break it together.
  - term: Derived data
    definition: >-
      Derived data is data that can be recomputed from another store, such as a cache or a search index.
      Losing it costs time but doesn't lose any information.
  - term: Source of truth
    synonyms: [system of record]
    definition: >-
      A source of truth is the authoritative store for a piece of data. It can't be rebuilt from other stores,
      so it needs durable replication and backups.
