rejected:
  swipe-api:
    - rejected/5-count-the-likes
  detect-match:
    - rejected/1-read-then-write
    - rejected/4-write-skew
    - rejected/6-likes-meet-in-redis
  consistent-read:
    - rejected/2-eventually-consistent-read
  seen-filter:
    - rejected/7-passes-after-the-reply
  finish-match:
    - rejected/3-stop-at-a-duplicate
    - rejected/8-announce-only-if-new
  "half-match: option A":
    - rejected/3-stop-at-a-duplicate
  "half-match: option B":
    - rejected/8-announce-only-if-new
notJudged:
  geo-index: finding and ranking candidates
notAboutCorrectness:
  - ask-matching
  - ask-deck
  - swipe-rate
  - swipe-key
  - monitoring
