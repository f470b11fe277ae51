rejected:
  idempotency-key: [rejected/2-server-generated-key]
  state-machine: [rejected/4-charge-then-save]
  unknown-outcome: [rejected/8-timeout-as-decline, rejected/5-look-then-charge-again]
  unique-key: [rejected/6-look-for-the-key-then-insert, rejected/9-refuse-the-duplicate]
  processor-outage: [rejected/7-purchases-wait-in-memory, rejected/10-flood-after-an-outage]
  processor-key: [rejected/5-look-then-charge-again]
  stay-pending: [rejected/8-timeout-as-decline]
  durable-acceptance: [rejected/7-purchases-wait-in-memory, rejected/3-save-then-send]
  "double-charge: option A": [rejected/2-server-generated-key]
  "timeout: option A": [rejected/8-timeout-as-decline]
  "timeout: option B": [rejected/5-look-then-charge-again]
notJudged:
  ledger: double-entry accounting
  reconciliation: reconciliation
  "books: option A": double-entry accounting
notAboutCorrectness:
  - ask-processor
  - ask-correctness
  - payment-rate
  - modest-load
  - async-workers
  - remaining-risk
  - purchase-calls
