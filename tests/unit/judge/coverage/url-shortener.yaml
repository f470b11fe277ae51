rejected:
  id-ranges: [rejected/1-check-then-insert, follow-up-2/rejected/2-assume-no-collision, follow-up-2/rejected/3-read-then-count]
  conditional-alias: [rejected/1-check-then-insert]
  ttl-deadline: [rejected/3-long-ttl, rejected/6-stacked-caches]
  "codes: option A": [follow-up-2/rejected/1-hash-the-url]
  "takedown: option A": [rejected/3-long-ttl]
notJudged:
  temporary-redirect: 301 or 302
  redirect-availability: losing a Region
notAboutCorrectness:
  - ask-traffic
  - ask-link-options
  - request-rate
  - endpoints
  - key-lookup
  - cache
  - cold-cache
  - read-optimized
  - hot-counter
  - alarms
