terms:
  - term: Bulkhead
    synonyms: [bulkhead pattern, bulkheading]
    definition: >-
      A bulkhead gives each dependency or class of work its own limit on concurrent calls. A slow dependency
      can then use up only its own share of threads or connections.
  - term: Load shedding
    synonyms: [shed load, shedding load]
    definition: >-
      Load shedding is rejecting some incoming requests during an overload so that the rest can finish in
      time. It works best when the rejections are cheap and low-priority requests go first.
  - term: Backpressure
    synonyms: [back pressure]
    definition: >-
      Backpressure is a signal from an overloaded consumer that makes its producer slow down. It keeps queues
      from growing without discarding work, but it requires a producer that can wait.
  - term: Bounded queue
    definition: >-
      A bounded queue holds a fixed number of waiting items and rejects or blocks any more. It absorbs short
      bursts while limiting memory use and waiting time.
  - term: Semaphore
    definition: >-
      A semaphore is a counter of permits that limits how many operations can run at once. Each operation
      takes a permit before it starts and returns it when it finishes.
  - term: Erlang B
    synonyms: [Erlang loss formula]
    definition: >-
      Erlang B is a formula for the share of calls that a pool with no queue rejects when calls arrive
      randomly and independently. With an average load of 10 concurrent calls, 10 permits reject 21% and 20
      permits reject 0.2%.
  - term: Noisy neighbor
    synonyms: [noisy neighbour]
    definition: >-
      A noisy neighbor is a customer or workload that uses so much of a shared resource that the others
      suffer. Per-customer limits and separate pools reduce its impact.
