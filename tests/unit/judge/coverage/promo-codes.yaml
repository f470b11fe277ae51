rejected:
  one-per-customer: [rejected/5-look-up-the-history-first, rejected/6-key-by-order]
  idempotent-redeem: [rejected/7-retry-takes-another-use]
  trade-off: [rejected/3-redis-counter]
  redemption-records: [rejected/3-redis-counter]
  conditional-take: [rejected/4-check-then-decrement, rejected/2-count-when-paid]
  "exact-count: option A": [rejected/3-redis-counter]
  "one-per-customer: option A": [rejected/5-look-up-the-history-first]
  "one-per-customer: option B": [rejected/6-key-by-order]
notJudged:
  validate-and-redeem: checking a code without redeeming it
  empty-shard: how a split counter finds its last uses
  reconciliation: reconciliation with paid orders
  "last-uses: option A": how a split counter finds its last uses
notAboutCorrectness:
  - ask-limits
  - ask-exactness
  - hot-code-rate
  - time-to-exhaustion
  - sharded-counter
  - fallback
