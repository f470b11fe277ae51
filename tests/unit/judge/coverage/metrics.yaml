rejected:
  batch-write: [rejected/5-new-id-for-each-point]
  storage-failure: [rejected/4-acknowledge-first, rejected/6-asynchronous-replica]
  "history: option B": [follow-up/rejected/1-keep-the-average]
notJudged:
  buffer: a slow store
  cardinality: tags and their cardinality
  "cardinality: option A": tags and their cardinality
notAboutCorrectness:
  - ask-scale
  - ask-retention
  - write-rate
  - data-volume
  - series-key
  - collection
  - batched-storage
  - downsampling
  - meta-monitoring
  - trade-offs
  - series-explosion
