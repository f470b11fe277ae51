rejected:
  change-cursor: [follow-up-3/rejected/1-sequence-as-cursor, follow-up-3/rejected/2-number-after-the-commit]
  conflicted-copy: [rejected/1-last-writer-wins, rejected/5-check-then-commit]
  conflict-trade-off: [rejected/1-last-writer-wins]
  blocks-before-commit: [rejected/2-commit-first, rejected/3-overwrite-in-place]
  replicated-metadata: [rejected/6-asynchronous-replica]
  "conflicts: option A": [rejected/1-last-writer-wins]
  "interrupted-save: option A": [rejected/2-commit-first]
  "interrupted-save: option B": [rejected/3-overwrite-in-place]
notJudged:
  "duplicates: option A": who may read a block
notAboutCorrectness:
  - ask-conflicts
  - ask-sizes
  - total-storage
  - change-rate
  - metadata-and-blocks
  - content-addressed-blocks
  - reconnect-storm
