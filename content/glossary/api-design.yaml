terms:
  - term: API gateway
    definition: >-
      An API gateway is the single entry point through which clients reach a set of backend services. It
      handles shared concerns such as routing, authentication and rate limiting.
  - term: Cursor pagination
    synonyms: [cursor-based pagination, keyset pagination]
    definition: >-
      With cursor pagination, the client requests the items that come after the last one it received instead
      of giving an offset. It stays fast on deep pages and doesn't skip or repeat items when new rows are
      inserted.
  - term: REST
    synonyms: [REST API, RESTful API]
    definition: >-
      REST is an API style that exposes resources at URLs and operates on them with standard HTTP methods.
      Because the methods have known meanings, caches and proxies can tell which requests are safe to store or
      retry.
  - term: gRPC
    definition: >-
      The gRPC framework makes remote procedure calls over HTTP/2 with clients that are generated from a
      schema. It supports deadlines and streaming and is most often used between internal services.
  - term: Protocol Buffers
    synonyms: [protobuf]
    definition: >-
      Protocol Buffers is a schema language with a compact binary encoding. Fields are identified by number,
      so a schema can evolve as long as numbers are never reused.
  - term: GraphQL
    definition: >-
      GraphQL is a query language that lets a client choose the fields and related objects in a response. It
      saves round trips, but the server must limit the cost of each query.
  - term: Conditional request
    definition: >-
      A conditional request tells an HTTP server to act only if a precondition holds, such as the resource
      still having a given ETag. It prevents lost updates and lets caches revalidate their copies.
  - term: N+1 problem
    synonyms: [N+1 query]
    definition: >-
      The N+1 problem is fetching a list and then making a separate call for each of its items. A batch
      operation replaces those calls with one round trip.
  - term: Backend for frontend
    synonyms: [BFF]
    definition: >-
      A backend for frontend is a service that is tailored to one kind of client, such as a mobile app. It
      combines calls to internal services so that the client needs fewer round trips.
  - term: Offset pagination
    synonyms: [offset-based pagination]
    definition: >-
      Offset pagination selects a page by skipping a given number of rows. Deep pages are slow, and concurrent
      inserts or deletes cause items to be repeated or missed.
  - term: Webhook
    definition: >-
      A webhook is a URL that a service calls to notify another system of an event. The receiver should verify
      its signature and expect duplicate or out-of-order deliveries.
  - term: Backward compatible
    synonyms: [backward compatibility]
    definition: >-
      A change is backward compatible if existing clients keep working without modification. Adding an
      optional field usually qualifies, while removing one or changing its meaning doesn't.
  - term: API versioning
    definition: >-
      API versioning offers several contracts at once, selected by a path, header or date. It lets you make a
      breaking change while existing clients stay on the old behavior.
