rejected:
  webhook: [rejected/5-acknowledge-the-scan-first]
  workflow: [rejected/6-orders-wait-in-memory]
  out-of-order: [rejected/1-last-arrival-wins, rejected/7-rank-the-statuses]
  ship-once: [rejected/4-ship-then-record]
  compensation: [rejected/3-stop-and-refund-in-the-request]
  eventual-tracking: [rejected/9-late-cancellation-hides-the-package]
  "ship-once: option A": [rejected/4-ship-then-record]
  "ship-once: option B": [rejected/2-mark-then-ship]
  "late-scan: option A": [rejected/1-last-arrival-wins]
  "cancellation: option A": [rejected/8-cancel-from-our-own-record]
  "cancellation: option B": [rejected/3-stop-and-refund-in-the-request]
notJudged:
  shipment-model: split shipments
  notify-transitions: notifications
  stuck-orders: lost packages and stuck orders
  "silent-package: option A": lost packages and stuck orders
  "silent-package: option B": lost packages and stuck orders
notAboutCorrectness:
  - ask-lifecycle
  - ask-carriers
  - scan-rate
  - buffered-scans
  - customer-calls
