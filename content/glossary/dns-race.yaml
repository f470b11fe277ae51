terms:
  - term: Race condition
    definition: >-
      A race condition is a bug in which the result depends on the timing of concurrent operations. It can stay
      hidden for a long time, because the harmful order of events may be rare.
  - term: TTL
    synonyms: [time to live, DNS TTL]
    definition: >-
      A TTL, or time to live, is how long a value may be used before it expires. In DNS, it determines how long
      clients cache a response, and therefore how long a change takes to reach all of them.
  - term: DNS
    synonyms: [Domain Name System]
    definition: >-
      DNS, the Domain Name System, translates hostnames into IP addresses. If a service's DNS record is wrong or
      empty, clients can't open new connections to it even though its servers are healthy.
  - term: Check-then-act
    synonyms: [TOCTOU, time-of-check to time-of-use]
    definition: >-
      Check-then-act is a race condition in which the state changes after a process checks it but before the
      process acts on it. The fix is to make the check and the action one atomic operation, such as a
      conditional write.
  - term: Negative caching
    definition: >-
      Negative caching stores the fact that a lookup found nothing. It reduces repeated lookups, but clients
      keep failing for a while after the missing record is restored.
  - term: Congestive collapse
    synonyms: [congestion collapse]
    definition: >-
      Congestive collapse is a state in which an overloaded system is busy but completes almost no useful work.
      Work times out before it finishes, and the retries keep the system overloaded.
