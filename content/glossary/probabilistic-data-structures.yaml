terms:
  - term: Bloom filter
    definition: >-
      A Bloom filter is a compact bit array that tells you whether an item is definitely not in a set or might
      be in it. It has false positives but no false negatives, so databases use it to skip unnecessary disk
      reads.
  - term: HyperLogLog
    synonyms: [HLL]
    definition: >-
      HyperLogLog estimates the number of distinct items in a stream using a small, fixed amount of memory.
      About 12 KB is enough to count billions of unique visitors with a typical error of under 1%.
  - term: Count-min sketch
    definition: >-
      A count-min sketch estimates how often each item occurs in a stream by using a small table of hashed
      counters. It can overestimate but never underestimates, and it is often used to find the most frequent
      items.
  - term: Probabilistic data structure
    definition: >-
      A probabilistic data structure answers one kind of question from a small summary of the data. It trades
      a known amount of error for a large saving in memory.
  - term: False positive
    synonyms: [false positive rate]
    definition: >-
      A false positive is a test saying yes when the true answer is no. In a Bloom filter, it happens when
      other items have already set all of an item's bits.
  - term: Counting Bloom filter
    definition: >-
      A counting Bloom filter replaces each bit with a small counter so that items can be removed. It takes
      about four times the memory of a plain Bloom filter.
  - term: Cuckoo filter
    definition: >-
      A cuckoo filter tests set membership by storing a short fingerprint of each item in one of two buckets.
      It has false positives like a Bloom filter, but it supports deletion.
  - term: Mergeable sketch
    definition: >-
      A mergeable sketch is a summary that can be built separately for parts of the data and then combined.
      Servers can send their sketches to an aggregator instead of sending every event.
  - term: Heavy hitters
    synonyms: [top-k]
    definition: >-
      Heavy hitters are the items that occur most often in a stream. A count-min sketch with a small heap
      finds them without keeping a counter for every item.
  - term: Quantile sketch
    definition: >-
      A quantile sketch summarizes a distribution so that you can estimate its percentiles. Sketches from
      different servers can be merged, whereas their percentiles can't be averaged.
  - term: t-digest
    definition: >-
      A t-digest is a quantile sketch that groups nearby values into clusters, with smaller clusters at the
      extremes. It is usually accurate for tail percentiles but has no worst-case error bound.
