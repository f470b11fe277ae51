rejected:
  report-api: [rejected/5-running-total]
  stream-to-evaluators: [rejected/1-each-host-alone]
  "delivery: option A": [rejected/2-page-for-every-report]
  "delivery: option B": [rejected/3-open-the-incident-first]
notJudged:
  baseline: learning what is usual
  error-rate: error rates
  hysteresis: flapping
  missing-data: monitoring the monitor
  "anomaly: option A": learning what is usual
  "anomaly: option B": error rates
  "flapping: option A": flapping
  "flapping: option B": flapping
  "alert-storm: option B": grouping windows or services into one incident
notAboutCorrectness: [ask-condition, ask-speed-and-errors, raw-volume, counter-volume, count-series, count-on-host, independence, trade-offs]
