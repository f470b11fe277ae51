rejected:
  client-message-id:
    - rejected/3-no-deduplication
    - rejected/6-number-every-retry
  store-then-ack:
    - rejected/7-acknowledge-then-store
    - rejected/8-alert-then-store
  sequence-numbers:
    - rejected/1-counter-then-insert
    - rejected/2-device-clock
    - rejected/5-popular-snowflake-ids
  "ordering: option A":
    - rejected/2-device-clock
    - rejected/5-popular-snowflake-ids
notJudged:
  stale-registry: a gateway that dies
  "delivery: option A": how the app resends
notAboutCorrectness:
  - ask-groups
  - ask-offline
  - message-rate
  - connection-servers
  - partition-by-conversation
  - persistent-connections
  - reconnect-storm
  - core-trade-off
