rejected:
  idempotent-booking: [rejected/4-retry-takes-another-room]
  inventory-rows: [rejected/5-count-apart-from-the-booking]
  last-room: [rejected/1-check-then-book]
  expiring-hold: [rejected/2-late-payment-wins, rejected/6-holds-never-end, rejected/7-expire-without-rechecking]
  payment-recovery: [rejected/3-charge-then-confirm, rejected/8-capture-in-the-request, rejected/9-timeout-as-decline]
  "last-room: option A": [rejected/1-check-then-book]
  "slow-payment: option A": [rejected/2-late-payment-wins]
  "slow-payment: option B": [rejected/3-charge-then-confirm]
notJudged:
  all-nights: stays of several nights
  trade-off: search
notAboutCorrectness:
  - ask-traffic
  - ask-consistency
  - booking-rate
  - search-rate
  - separate-search
  - search-outage
