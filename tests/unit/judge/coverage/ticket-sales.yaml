rejected:
  reserve-then-confirm: [rejected/5-sale-ignores-the-owner]
  seat-record: [rejected/5-sale-ignores-the-owner]
  waiting-room:
    - follow-up-3/rejected/1-new-number-each-time
    - follow-up-3/rejected/2-trust-the-app
  conditional-hold: [rejected/1-check-then-write]
  one-winner:
    - rejected/1-check-then-write
    - rejected/2-redis-is-the-only-guard
  hold-expiration:
    - rejected/4-decline-blocks-the-seat
    - rejected/6-cleanup-job-frees-seats
  idempotent-charge:
    - rejected/7-no-idempotency-key
    - rejected/8-timeout-as-a-decline
  reconciliation:
    - rejected/3-no-refund
    - rejected/9-skip-a-redelivered-order
  "seat-race: option A": [rejected/1-check-then-write]
  "seat-race: option C": [rejected/2-redis-is-the-only-guard]
  "late-payment: option A": [rejected/3-no-refund]
notAboutCorrectness: [ask-demand, ask-hold, arrival-rate, write-rate, provider-outage, bottleneck]
