rejected:
  state-machine: [rejected/6-repeat-reopens-the-order, rejected/7-repeat-frees-the-courier]
  single-assignment: [rejected/4-check-then-assign, rejected/5-lock-the-order, rejected/2-refuse-the-retry]
  "assignment: option A": [rejected/1-guard-only-the-order]
notJudged:
  events: push notifications
  timed-offers: the timing of dispatch
  state-timeouts: couriers who vanish
  "offline-tablet: option A": push notifications
notAboutCorrectness:
  - ask-parties
  - ask-volume
  - order-rate
  - location-rate
  - role-endpoints
  - location-store
  - tracking-isolated
  - weakest-part
