rejected:
  token-bucket:
    - rejected/8-bucket-without-a-cap
  atomic-update:
    - rejected/1-read-then-increment
    - rejected/5-read-then-reset
  window-boundary:
    - follow-up-2/rejected/2-fixed-window
    - follow-up-2/rejected/1-window-from-first-request
  local-counters:
    - rejected/6-count-in-each-gateway
  small-customers:
    - rejected/9-a-share-for-each-gateway
  rule-storage:
    - rejected/3-quotas-in-redis
  store-clock:
    - rejected/7-refill-by-the-gateways-clock
  "algorithm: option A":
    - follow-up-2/rejected/2-fixed-window
notJudged:
  fail-open: failing open
  counter-loss: the extra burst after counts are lost
notAboutCorrectness:
  - ask-limit-key
  - ask-accuracy
  - gateway-rate
  - shard-count
  - bucket-state
  - check-at-gateway
  - token-leases
  - accuracy-trade-off
