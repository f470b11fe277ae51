terms:
  - term: Event sourcing
    synonyms: [event-sourced]
    definition: >-
      Event sourcing stores every change as an immutable event instead of overwriting the current state. The
      state is computed by applying the events in order.
  - term: Event store
    definition: >-
      An event store is a database that holds an append-only stream of events for each entity. It accepts an
      append only if the stream is still at the version that the writer expects.
  - term: CQRS
    synonyms: [command query responsibility segregation]
    definition: >-
      CQRS uses one data model to handle writes and separate models to answer queries. The read models are
      usually updated asynchronously, so they can be stale.
  - term: Projection
    definition: >-
      A projection is a process that consumes events and keeps a view of the data up to date. It must handle
      duplicates, because events can be delivered again after a crash.
  - term: Materialized view
    synonyms: [read model]
    definition: >-
      A materialized view is a stored, precomputed result that makes a query fast. It is derived from other
      data and can be rebuilt from that source.
  - term: Optimistic concurrency control
    synonyms: [OCC, optimistic locking, optimistic concurrency]
    definition: >-
      Optimistic concurrency control accepts a write only if the data hasn't changed since the writer read it.
      After a conflict, the writer reads the data again, revalidates its change and retries.
  - term: Event replay
    definition: >-
      Event replay processes stored events again to rebuild a view or create a new one. It must be
      deterministic and must not repeat side effects such as sending email.
  - term: Schema evolution
    definition: >-
      Schema evolution is changing a data format while keeping existing data readable. Common techniques are
      adding fields with defaults and converting old records as they are read.
  - term: Upcaster
    synonyms: [upcasting]
    definition: >-
      An upcaster converts an event from an old format to a newer one when it is read. The stored event
      doesn't change, and the application handles only the latest format.
