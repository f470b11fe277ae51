rejected:
  count-from-stream:
    - rejected/3-hourly-job
  partition-and-merge:
    - rejected/6-each-worker-ranks-its-share
  hot-product:
    - rejected/1-one-write-per-purchase
    - rejected/4-read-then-write
  serve-stale:
    - rejected/5-lists-that-expire
  "top-k: option A":
    - rejected/6-each-worker-ranks-its-share
  "count-storage: option A":
    - rejected/2-only-redis
notJudged:
  minute-buckets: rolling windows
  "rolling-window: option B": rolling windows
notAboutCorrectness:
  - ask-scope
  - ask-freshness
  - stream-size
  - list-size
  - list-endpoint
  - precomputed-lists
  - recover-and-watch-lag
  - trade-offs
