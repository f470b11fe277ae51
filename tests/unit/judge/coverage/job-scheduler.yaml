rejected:
  ready-queue:
    - rejected/9-wait-in-memory
    - rejected/1-advance-then-enqueue
  claim-run:
    - rejected/10-two-schedulers-without-a-claim
    - follow-up/rejected/3-no-claim-and-no-key
  worker-lease:
    - follow-up-2/rejected/1-short-timeout
    - follow-up-2/rejected/2-long-timeout
  run-id:
    - follow-up/rejected/1-key-per-job
    - follow-up/rejected/2-key-per-attempt
  "due-jobs: option A":
    - rejected/2-schedule-in-redis
  "due-jobs: option B":
    - rejected/8-delayed-messages-only
  "dead-worker: option A":
    - follow-up-2/rejected/1-short-timeout
    - follow-up-2/rejected/2-long-timeout
  "cancellation: option A":
    - rejected/3-cancel-by-deleting
notJudged:
  separate-scheduling: having enough workers
  fencing-token: reports from a worker that has been replaced
  dead-letter: limits on retries
  catch-up: the load of a backlog after an outage
  "noisy-team: option B": fairness between teams
notAboutCorrectness:
  - ask-timing
  - ask-guarantee
  - average-rate
  - peak-rate
  - time-buckets
  - scheduling-lag
  - weakest-point
