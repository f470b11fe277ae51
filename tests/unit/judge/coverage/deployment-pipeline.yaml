rejected:
  waves:
    - rejected/8-no-canary-without-a-good-version
  desired-state:
    - rejected/6-announce-for-an-hour
  release-history:
    - rejected/2-unconditional-promotion
    - rejected/5-check-under-a-lease
  automatic-rollback:
    - rejected/1-current-and-previous
  orchestrator-recovery:
    - rejected/3-delete-the-bad-release
    - rejected/4-release-overwrites
    - rejected/7-skip-a-recorded-step
  "promotion-race: option A":
    - rejected/1-current-and-previous
  "promotion-race: option B":
    - rejected/2-unconditional-promotion
    - rejected/3-delete-the-bad-release
    - rejected/5-check-under-a-lease
notJudged:
  immutable-artifact: distributing artifacts
  compatible-changes: compatibility between versions
  "data-format: option A": compatibility between versions
  canary-analysis: deciding whether a canary is healthy
  "bad-release: option A": deciding whether a canary is healthy
  "bad-release: option B": deciding whether a canary is healthy
notAboutCorrectness:
  - ask-fleet
  - ask-safety
  - transfer-volume
  - poll-rate
  - build-workers
  - static-stability
