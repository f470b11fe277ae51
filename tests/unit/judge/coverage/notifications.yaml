rejected:
  idempotency-key: [rejected/6-new-id-for-each-request, rejected/5-eventually-consistent-check]
  preferences: [rejected/3-check-opt-out-on-submit]
  priority-isolation: [rejected/1-one-queue, rejected/4-naive-one-table]
  provider-failover: [rejected/7-one-attempt]
  send-then-record: [rejected/2-mark-then-send]
  "duplicates: option A": [rejected/2-mark-then-send]
  "opt-out: option A": [rejected/3-check-opt-out-on-submit]
  "opt-out: option B": [rejected/8-withdraw-waiting-messages]
notJudged:
  expire-and-dead-letter: expired login codes
notAboutCorrectness: [ask-urgency, ask-channels, average-rate, campaign-rate, queue-per-channel, provider-limits, core-trade-off]
