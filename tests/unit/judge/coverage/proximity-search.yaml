rejected:
  one-review: [rejected/5-check-then-review]
  neighbor-cells: [rejected/2-own-cell-only]
  atomic-rating: [rejected/4-read-then-write-rating]
  "moves: option A": [rejected/6-write-to-both-stores]
  "moves: option B": [rejected/8-nightly-rebuild]
  "ratings: option B": [rejected/4-read-then-write-rating]
notJudged:
  exact-distance: exact distances
notAboutCorrectness:
  - ask-movement
  - ask-radius
  - search-rate
  - index-size
  - search-endpoint
  - spatial-index
  - replicate-index
  - zone-headroom
  - trade-off
  - business-records
