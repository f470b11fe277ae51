rejected:
  cdn-offload: [rejected/1-no-cdn, rejected/4-cache-in-the-api]
  cdn-delivery: [rejected/1-no-cdn]
notJudged:
  adaptive-bitrate: adaptive bitrate
  multi-cdn: failover between CDNs
notAboutCorrectness:
  - ask-viewers
  - ask-content
  - peak-bandwidth
  - segments-and-renditions
  - separate-paths
  - parallel-encoding
  - prewarm-release
  - graceful-degradation
  - delivery-cost
  - playback-call
