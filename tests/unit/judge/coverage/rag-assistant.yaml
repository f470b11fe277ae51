rejected:
  ingestion: [rejected/8-index-once-an-hour, rejected/5-index-every-delivery]
  permission-filter: [rejected/9-leave-permissions-to-the-model, rejected/3-cache-by-question]
  recheck-access: [rejected/2-trust-the-index, rejected/7-recheck-on-a-replica]
  "permissions: option A": [rejected/1-filter-after-the-search]
  "permissions: option B": [rejected/2-trust-the-index]
  "deleted-document: option A": [rejected/6-apply-changes-as-they-arrive]
  "deleted-document: option B": [rejected/4-delete-the-row]
notJudged:
  access-fails-closed: refusing to answer when permissions cannot be checked
  citations: generating the answer
  retrieve-then-generate: generating the answer
notAboutCorrectness:
  - ask-permissions
  - ask-corpus
  - passage-count
  - vector-memory
  - chunking
  - vector-index
  - degrade
  - evaluation
