terms:
  - term: Cache-aside
    synonyms: [lazy loading, look-aside cache]
    definition: >-
      With cache-aside, the application checks the cache first and, on a miss, reads from the database and
      stores the result in the cache. Only requested data is cached, but an entry can be stale until it
      expires or is invalidated.
  - term: Write-through
    synonyms: [write-through cache, write-through caching]
    definition: >-
      A write-through cache updates both the cache and the database before it acknowledges a write. Reads stay
      fresh, but writes are slower and the cache fills with data that may never be read.
  - term: Write-behind
    synonyms: [write-behind cache, write-back cache]
    definition: >-
      A write-behind cache acknowledges a write immediately and updates the database asynchronously. Writes
      are fast and can be batched, but they are lost if the cache fails before it flushes them.
  - term: Cache invalidation
    definition: >-
      Cache invalidation means removing or updating a cached entry when the underlying data changes. It is
      hard to get right because a concurrent read can put the old value back, so most systems also set a TTL.
  - term: Cache eviction
    synonyms: [eviction, eviction policy]
    definition: >-
      Cache eviction removes entries to make room when a cache is full. The policy, such as least recently
      used (LRU) or least frequently used (LFU), decides which entries to remove.
  - term: LRU
    synonyms: [least recently used, LRU cache]
    definition: >-
      Least recently used (LRU) is the eviction policy that removes the entry that has gone unused the
      longest. It suits most workloads, but one large scan can push out all of the popular entries.
  - term: Cache hit ratio
    synonyms: [cache hit rate, hit ratio, hit rate]
    definition: >-
      The cache hit ratio is the fraction of requests that are served from the cache. A drop from 99% to 98%
      doubles the read load on the database behind it.
  - term: Cache
    synonyms: [caching]
    definition: >-
      A cache keeps copies of data where they are faster to read than at their source, usually in memory. It
      reduces latency and load, but its copies can be stale.
  - term: Local cache
    synonyms: [in-process cache, near cache]
    definition: >-
      A local cache lives in the memory of each application process. It needs no network call, but the
      servers' copies can disagree and are hard to invalidate.
  - term: Distributed cache
    synonyms: [remote cache]
    definition: >-
      A distributed cache spreads its keys over several nodes that all application servers share. It grows
      independently of the application, but each read costs a network round trip.
  - term: Read-through
    synonyms: [read-through cache]
    definition: >-
      A read-through cache loads a missing value from the database itself. The application talks only to the
      cache, which keeps the loading logic in one place.
  - term: Write-around
    synonyms: [write-around cache]
    definition: >-
      With write-around, a write goes to the database without storing the new value in the cache. Any cached
      copy must be invalidated or left to expire, and the next read reloads it.
  - term: Cache penetration
    definition: >-
      Cache penetration happens when requests for nonexistent keys always miss and reach the database. The
      defenses are to cache the empty result or to check a Bloom filter of valid keys.
  - term: Stale set
    synonyms: [stale-set race]
    definition: >-
      A stale set happens when a slow reader stores an old value in the cache after a writer has invalidated
      the key. The old value stays until the next write or until its TTL expires.
  - term: Cache lease
    synonyms: [memcache lease]
    definition: >-
      A cache lease is a token, issued on a miss, that a reader needs in order to fill the key. Revoking it on
      a delete prevents stale sets, and issuing one at a time prevents stampedes.
  - term: Cache avalanche
    definition: >-
      A cache avalanche is a surge of misses when many different keys expire or are lost together. TTL jitter
      spreads out the expirations, and replicas protect against a node failure.
  - term: Stale-while-revalidate
    definition: >-
      With stale-while-revalidate, a cache keeps serving an expired value while one request refreshes it.
      Readers don't wait, but they see data that is older than the TTL.
  - term: Refresh-ahead
    synonyms: [early refresh]
    definition: >-
      Refresh-ahead reloads a popular cache entry before it expires. Readers avoid a miss, at the cost of some
      reloads that nobody needed.
  - term: LFU
    synonyms: [least frequently used, LFU cache]
    definition: >-
      Least frequently used (LFU) is the eviction policy that removes the entry with the fewest reads. It
      resists scans, but its counts must decay or it keeps entries that are no longer popular.
  - term: Cache pollution
    definition: >-
      Cache pollution happens when entries that won't be read again push useful ones out of a cache. A batch
      job that scans through an LRU cache is the usual cause.
  - term: Working set
    definition: >-
      The working set is the data that a workload actively uses over a period. A cache needs to hold it, and
      not the whole dataset, to reach a high hit ratio.
  - term: Cache warming
    synonyms: [cache prewarming]
    definition: >-
      Cache warming loads popular entries into a cache before it takes traffic. It protects the database from
      the surge of misses that an empty cache would cause.
