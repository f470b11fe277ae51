terms:
  - term: Idempotency
    synonyms: [idempotent, idempotence]
    definition: >-
      Idempotency means that running an operation twice has the same effect as running it once. It makes
      retries and duplicate messages safe.
  - term: Idempotency key
    synonyms: [idempotency token]
    definition: >-
      An idempotency key is a unique ID that a client sends with every attempt at the same request. The server
      stores it atomically with the change and returns the saved response if it sees the key again.
  - term: Graceful degradation
    synonyms: [degrade gracefully]
    definition: >-
      Graceful degradation means continuing to provide the most important features when part of a system
      fails. For example, a product page can load without its reviews.
  - term: Cascading failure
    definition: >-
      A cascading failure is a failure in one component that overloads or blocks others, until much of the
      system is down. It often spreads through shared thread pools and retries.
  - term: Hedged request
    synonyms: [request hedging, hedging]
    definition: >-
      A hedged request is a second copy of a slow request that is sent to another replica, and the caller uses
      whichever response arrives first. It reduces tail latency at the cost of some extra load.
  - term: Cache stampede
    synonyms: [thundering herd, dogpile effect]
    definition: >-
      A cache stampede happens when a popular cache entry expires and many requests try to reload it at once.
      The burst of identical queries can overload the database.
  - term: Request coalescing
    synonyms: [request collapsing, single flight]
    definition: >-
      Request coalescing combines concurrent requests for the same data into one call and shares the result.
      It is the main defense against a cache stampede.
  - term: Hard dependency
    definition: >-
      A hard dependency is a service that a request can't succeed without. Each one that you add lowers your
      availability.
  - term: Soft dependency
    definition: >-
      A soft dependency is a service whose failure the caller can work around. It needs a short timeout and a
      tested fallback.
