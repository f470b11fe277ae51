terms:
  - term: Monolith
    synonyms: [monolithic architecture]
    definition: >-
      A monolith is an application that is built and deployed as one unit. Its parts share a release and a
      process, and it can still run on many servers.
  - term: Microservices
    synonyms: [microservice architecture]
    definition: >-
      Microservices are independently deployed services that each cover a business capability and own their
      data. They let teams release separately, at the cost of network calls and harder consistency.
  - term: Modular monolith
    definition: >-
      A modular monolith is one deployment that is divided into modules with enforced interfaces and private
      data. It provides clear boundaries without network calls between them.
  - term: Bounded context
    definition: >-
      A bounded context is a part of a business within which each term has one meaning and one model. It is a
      good candidate for a module or a service.
  - term: Conway's law
    definition: >-
      Conway's law says that a system's structure tends to mirror how its organization communicates. Service
      boundaries work best when they match the teams that own them.
  - term: Distributed monolith
    definition: >-
      A distributed monolith is a set of services that have to be changed and released together. It has the
      costs of a distributed system without independent deployment.
  - term: Database per service
    definition: >-
      With a database per service, only the owning service reads and writes its tables. Others use its API or
      events, so it can change its schema on its own.
  - term: API composition
    definition: >-
      API composition answers a query by calling several services and combining their results. It replaces a
      join, and it depends on all of those services being available.
  - term: Temporal coupling
    definition: >-
      Temporal coupling means that two services must be available at the same moment for an operation to
      succeed. A queue between them removes it, at the cost of a delayed result.
  - term: Contract test
    synonyms: [contract testing, consumer-driven contract]
    definition: >-
      A contract test checks that a service still provides what its callers rely on. It catches breaking changes
      without running all the services together.
  - term: Strangler fig pattern
    synonyms: [strangler fig, strangler pattern]
    definition: >-
      The strangler fig pattern replaces an old system one capability at a time, behind a proxy. Each step
      delivers something and can be tested before the next.
  - term: Anti-corruption layer
    definition: >-
      An anti-corruption layer translates between two systems' data models. It keeps an old system's concepts
      from spreading into a new one.
