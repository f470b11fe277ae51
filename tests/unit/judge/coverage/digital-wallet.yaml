rejected:
  idempotency-key:
    - rejected/4-new-id-for-each-request
    - rejected/5-same-payment-is-a-retry
  conditional-debit:
    - rejected/1-check-then-debit
  durable-credit:
    - rejected/2-two-commits
  idempotent-credit:
    - rejected/3-credit-every-delivery
  return-undeliverable:
    - follow-up/rejected/1-keep-a-rejected-transfer
  synchronous-standby:
    - rejected/6-asynchronous-replica
  trade-off:
    - rejected/7-approve-from-a-replica
  "double-spend: option A":
    - rejected/1-check-then-debit
  "undelivered: option A":
    - rejected/8-refund-after-a-timeout
notJudged:
  ledger: history
notAboutCorrectness:
  - ask-overdraft
  - ask-arrival
  - transfer-rate
