rejected:
  place-order-once:
    - rejected/6-new-id-for-each-request
  accept-then-process:
    - rejected/9-thank-then-save
    - rejected/5-naive-all-in-the-request
  saga:
    - rejected/3-charge-first
    - rejected/4-compensate-at-once
  idempotent-steps:
    - rejected/7-charge-without-a-key
    - rejected/10-timeout-as-decline
  durable-progress:
    - rejected/1-save-then-publish
    - rejected/8-skip-a-started-order
  "step-order: option A":
    - rejected/3-charge-first
  "cancel-race: option A":
    - rejected/2-check-then-ship
notJudged:
  price-snapshot: price changes
  conditional-decrement: how inventory counts its stock
notAboutCorrectness:
  - ask-dependencies
  - ask-invariants
  - order-rate
  - in-flight
  - payment-outage
  - stuck-orders
  - eventual-outcome
