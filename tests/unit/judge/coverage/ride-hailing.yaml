rejected:
  atomic-reservation:
    - rejected/3-find-then-reserve
    - rejected/6-accept-any-offer
  offer-expiration:
    - rejected/4-timer-in-the-matcher
    - rejected/5-offer-never-ends
  durable-trips: [rejected/8-trips-in-memory]
  consistency-trade-off: [rejected/2-redis-is-the-only-guard]
  neighbor-cells: [rejected/7-own-cell-only]
  "driver-race: option A": [rejected/3-find-then-reserve]
  "driver-race: option B": [rejected/2-redis-is-the-only-guard]
  "late-acceptance: option A": [rejected/4-timer-in-the-matcher]
notAboutCorrectness:
  - ask-scale
  - ask-exclusivity
  - update-rate
  - ride-rate
  - locations-in-memory
  - geospatial-index
  - hot-cells
  - index-rebuild
