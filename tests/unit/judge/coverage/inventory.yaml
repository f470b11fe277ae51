rejected:
  read-path: [rejected/7-reserve-from-a-cached-count]
  conditional-update: [rejected/4-read-then-write, rejected/6-lock-around-the-count]
  hold-expiry: [rejected/5-expire-without-rechecking]
  warehouse-events: [rejected/3-count-every-event, rejected/8-forget-events-too-soon]
  consistency-choice: [rejected/2-redis-decides, rejected/7-reserve-from-a-cached-count]
  "last-unit: option A": [rejected/4-read-then-write, rejected/6-lock-around-the-count]
  "last-unit: option B": [rejected/2-redis-decides]
  "warehouse-feed: option A": [rejected/3-count-every-event]
notJudged:
  stock-record: the choice of warehouse
  reconciliation: transfers and recounts
  "warehouse-feed: option B": transfers and recounts
notAboutCorrectness:
  - ask-overselling
  - ask-contention
  - write-rate
  - reservation-api
  - sourcing
