rejected:
  accepted-and-status: [rejected/4-transcode-in-the-request, rejected/6-notify-on-first-publish]
  transcode-queue: [rejected/4-transcode-in-the-request]
  idempotent-jobs: [rejected/7-new-output-per-attempt, rejected/2-unconditional-publish]
  worker-crash: [rejected/5-claim-the-job-once]
  bad-files: [rejected/8-retry-a-bad-file]
  reliable-handoff: [rejected/3-save-then-enqueue]
notJudged:
  bad-files: reporting failures
  resumable-upload: resuming an upload
  "dropped-upload: option A": resuming an upload
notAboutCorrectness:
  - ask-volume
  - ask-publish-time
  - worker-count
  - daily-storage
  - presigned-upload
  - video-record
  - renditions-for-devices
  - async-trade-off
