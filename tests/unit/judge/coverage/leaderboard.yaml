rejected:
  source-of-truth: [rejected/2-only-redis]
  write-path: [rejected/4-overwrite-the-board, rejected/5-add-every-retry, rejected/6-cache-the-top-for-a-minute, follow-up/rejected/2-write-the-board-after-the-commit]
  rebuild: [follow-up/rejected/1-no-rebuild]
  two-stores: [rejected/6-cache-the-top-for-a-minute]
  "durability: option A": [rejected/2-only-redis]
  "updates: option A": [rejected/3-increment-the-board]
  "updates: option B": [rejected/4-overwrite-the-board]
notJudged:
  trusted-submission: forged scores
  degrade: taking results while the board is down
notAboutCorrectness:
  - ask-scale
  - ask-queries
  - write-rate
  - memory
  - endpoints
  - sorted-set
  - single-node-first
