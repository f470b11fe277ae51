rejected:
  indexing-pipeline: [rejected/6-table-then-index, rejected/1-last-write-wins, rejected/2-no-tombstone, rejected/7-order-by-arrival-time, rejected/9-short-lived-tombstone]
  "freshness: option B": [rejected/8-invalidate-a-long-cache]
notJudged:
  facets: facets
  reindex: rebuilding the index
  "reindex: option A": rebuilding the index
notAboutCorrectness:
  - ask-features
  - ask-freshness
  - query-rate
  - index-size
  - search-endpoint
  - document-model
  - inverted-index
  - ranking
  - query-understanding
  - partial-results
  - derived-data
  - zone-replicas
