rejected:
  async-submit:
    - rejected/1-save-then-send
  solve-key:
    - rejected/2-point-per-submission
    - rejected/4-solve-then-score
    - rejected/6-last-count-wins
  worker-crash:
    - rejected/5-skip-a-running-job
  "score-once: option A":
    - rejected/2-point-per-submission
notJudged:
  sandbox: the sandbox
  limits: the sandbox
notAboutCorrectness:
  - ask-code
  - ask-scoring
  - cores
  - job-queue
  - sorted-board
  - monitoring
