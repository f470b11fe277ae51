rejected:
  celebrity-hybrid: [rejected/1-push-everything, rejected/2-celebrities-skipped]
  read-your-writes: [rejected/3-own-post-missing]
  rebuild-timelines: [rejected/5-asynchronous-replica]
  "fan-out: option A": [rejected/1-push-everything]
  "own-post: option A": [rejected/3-own-post-missing]
  "publish-crash: option A": [follow-up/rejected/1-commit-then-send]
notJudged:
  cursor-pagination: pagination
notAboutCorrectness:
  - ask-traffic
  - ask-followers
  - request-rates
  - fan-out-rate
  - follow-graph
  - fan-out-on-write
  - media-cdn
  - fan-out-lag
  - core-trade-off
  - feed-calls
