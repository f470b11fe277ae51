rejected:
  click-redirect:
    - rejected/10-one-click-per-user
  durable-stream:
    - rejected/8-redirect-then-record
    - rejected/11-buffer-in-memory
  two-paths:
    - rejected/9-bill-from-the-live-count
  deduplicate:
    - rejected/1-count-every-message
    - rejected/5-remember-then-count
    - rejected/7-remember-for-a-day
  replay:
    - rejected/11-buffer-in-memory
  "exactly-once: option A":
    - rejected/2-deduplicate-in-redis
    - rejected/6-count-then-remember
notJudged:
  event-time: the period in which a late click counts
  "late-clicks: option A": the period in which a late click counts
  reconciliation: noticing a miscount
notAboutCorrectness:
  - ask-accuracy
  - ask-volume
  - shard-count
  - daily-volume
  - minute-rollups
  - hot-ad
  - trade-offs
