rejected:
  atomic-swap: [rejected/6-delete-then-insert]
  "takedown: option A": [rejected/2-blocked-term-returns]
notJudged:
  warm-replicas: tries and snapshots
  "trending: option A": detecting trends
notAboutCorrectness:
  - ask-speed-and-load
  - ask-ranking
  - request-rate
  - index-size
  - suggest-endpoint
  - top-k-per-prefix
  - serve-from-memory
  - offline-pipeline
  - replicate
  - graceful-degradation
  - trade-offs
