rejected:
  state-machine:
    - rejected/6-status-moves-back
    - rejected/2-free-the-door-on-every-report
  late-assignment:
    - rejected/3-check-without-reserving
  async-notify:
    - rejected/5-notify-after-the-reply
  atomic-claim:
    - rejected/4-check-then-count
  best-fit:
    - follow-up/rejected/1-first-door-that-fits
  "capacity: option A":
    - rejected/3-check-without-reserving
  "door-choice: option A":
    - rejected/1-find-a-door-then-take-it
  "offline-kiosk: option A":
    - rejected/2-free-the-door-on-every-report
notJudged:
  pickup-code: pickup codes
  event-sync: offline kiosks
  broken-door: jammed doors
  "offline-kiosk: option B": the history of each door
notAboutCorrectness:
  - ask-sizes
  - ask-offline
  - request-rate
  - endpoints
  - offline-tradeoff
