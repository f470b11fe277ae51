rejected:
  per-host-queues: [rejected/1-delay-each-url, rejected/3-check-then-fetch]
  seen-urls: [rejected/4-look-up-then-enqueue]
  fetcher-crash: [rejected/5-mark-then-fetch]
  frontier: [rejected/2-mark-then-enqueue]
  "seen-urls: option B": [rejected/6-fingerprints-only]
notJudged:
  content-dedup: duplicate content
  crawler-traps: crawler traps
  slow-sites: sites that fail or stall
  fetch-deadline: sites that fail or stall
notAboutCorrectness: [ask-scale, ask-politeness, fetch-rate, data-volume, submit-seeds, page-storage, trade-offs]
