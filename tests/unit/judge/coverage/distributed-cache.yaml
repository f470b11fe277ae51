rejected:
  invalidate-on-write:
    - rejected/7-write-through
    - rejected/8-invalidate-then-write
    - follow-up/rejected/1-only-the-writer-invalidates
  stale-set:
    - rejected/1-invalidate-once
    - rejected/5-delete-twice
  freshness-trade-off:
    - rejected/4-checkout-from-cache
  "invalidation: option A":
    - rejected/5-delete-twice
notJudged:
  consistent-hashing: consistent hashing
  stampede: stampedes
notAboutCorrectness:
  - ask-staleness
  - ask-load
  - node-count
  - hit-ratio
  - key-value-api
  - cache-aside
  - hot-key
  - node-failure
  - cold-start
