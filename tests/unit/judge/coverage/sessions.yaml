rejected:
  random-token: [rejected/7-trust-the-cookie]
  shared-store: [rejected/8-sessions-in-each-server]
  revocation-state: [rejected/1-tokens-only]
  "token-format: option A": [rejected/1-tokens-only]
  "lost-logout: option A": [rejected/3-long-lived-cache]
  "lost-logout: option B": [rejected/5-delete-and-replay, rejected/9-login-overwrites-the-tombstone]
notJudged:
  session-record: expiring and renewing sessions
  async-replication: replication and conflicts between Regions
  tombstones: replication and conflicts between Regions
  home-region-fallback: replication and conflicts between Regions
  region-failover: replication and conflicts between Regions
  core-trade-off: replication and conflicts between Regions
  "logout-conflict: option A": replication and conflicts between Regions
notAboutCorrectness:
  - ask-traffic
  - ask-revocation
  - ask-regions
  - request-rate
  - memory
  - local-reads
  - spare-capacity
  - token-kinds
