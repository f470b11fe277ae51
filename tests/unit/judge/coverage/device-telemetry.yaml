rejected:
  deduplicate-reports:
    - rejected/4-new-id-for-each-report
  event-time:
    - rejected/9-order-by-arrival
  ingest-stream:
    - rejected/6-buffer-in-the-gateway
  independent-consumers:
    - rejected/2-alert-from-the-slow-path
  checkpoint-and-replay:
    - rejected/7-hand-off-to-memory
  "alert-crash: option A":
    - rejected/3-remember-and-then-alert
  "alert-crash: option B":
    - rejected/5-alert-and-then-remember
  "mass-reconnect: option B":
    - rejected/8-drop-old-reports
notJudged:
  poison-record: reports that can never be processed
notAboutCorrectness:
  - ask-load
  - ask-uses
  - report-rate
  - bandwidth-and-shards
  - time-series-layout
  - reconnect-storm
  - resolution-trade-off
