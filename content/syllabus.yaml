# The order of the course, for a group's season and a learner's plan. See docs/contributing/syllabus.md.
units:
  - id: estimation-and-caching
    title: Estimation and caching
    problem: url-shortener
    background: [interview-method#the-agenda, estimation#traffic-from-users-to-peak-load, caching#caching, caching#cache-stampedes]
    questions:
      - { id: interview-method-question-that-matters, section: interview-method#requirements }
      - { id: daily-users-to-rate, section: estimation#traffic-from-users-to-peak-load }
      - { id: unique-ids-for-shipments, section: unique-ids#trade-offs }
      - { id: caching-what-if-coalescing }
      - { id: url-shortener-design-review, section: caching#the-stale-set-race }
    simulation: cache/stampede
    puzzle: station-elevator
    secondProblem: autocomplete
    exercises: [cache-aside]

  - id: rate-limits
    title: Rate limits and shared counters
    problem: rate-limiter
    background: [rate-limiting#the-token-bucket, rate-limiting#fixed-windows, rate-limiting#local-or-shared-counters, circuit-breaker#circuit-breaker]
    questions:
      - { id: rate-limiting-for-a-partner, section: rate-limiting#trade-offs }
      - { id: token-bucket-admits, section: rate-limiting#the-token-bucket }
      - { id: breaker-scope-for-profiles, section: circuit-breaker#flapping-and-breaker-scope }
      - { id: token-bucket-what-if-larger }
      - { id: rate-limiter-design-review, section: caching#pitfall-memory-as-the-only-copy }
    simulation: rate-limiter/token-bucket
    puzzle: gas-odor-report
    secondProblem: leaderboard
    exercises: [rate-limiter, circuit-breaker]

  - id: data-and-failover
    title: Failover, CAP and DynamoDB
    problem: amazon-locker
    background: [raft#raft, cap#what-c-a-and-p-mean, dynamodb#provisioned-and-on-demand-capaci, dynamodb#global-tables]
    questions:
      - { id: raft-zone-outage, section: raft#leader-election }
      - { id: dynamodb-site-update-rate, section: dynamodb#provisioned-and-on-demand-capaci }
      - { id: cap-who-may-book, section: cap#trade-offs }
      - { id: raft-what-if-faster-heartbeats }
      - { id: amazon-locker-design-review, section: isolation#phantoms-and-constraints }
    simulation: raft/leader-crash
    secondSimulation: cap/cp-partition
    puzzle: dumpster-rental
    secondProblem: promo-codes
    exercises: [dynamodb-reads, leader-election]

  - id: files-and-jobs
    title: Large files and background jobs
    problem: video-upload
    background: [s3#multipart-uploads, s3#presigned-urls, sqs#the-visibility-timeout, sqs#choosing-a-visibility-timeout]
    questions:
      - { id: s3-recordings-from-the-field, section: s3#trade-offs }
      - { id: lambda-concurrency-littles-law, section: lambda#the-concurrency-limit }
      - { id: s3-uploads-from-clinics, section: s3#presigned-urls }
      - { id: lambda-what-if-provisioned }
      - { id: video-upload-review-bug, section: sqs#at-least-once-delivery }
    simulation: lambda/cold-start
    puzzle: essay-hand-in
    secondProblem: file-sync
    exercises: [lambda-batch]

  - id: queues-and-bulkheads
    title: Queues, retries and bulkheads
    buildsOn: files-and-jobs
    problem: notifications
    background: [bulkhead#why-a-slow-dependency-is-dangero, bulkhead#one-pool-per-dependency]
    questions:
      - { id: timeout-retry-login-text, section: timeout-retry#trade-offs }
      - { id: sqs-catching-up-on-notifications, section: design-overview#queues-and-backlogs }
      - { id: sqs-late-codes-at-noon, section: sqs#pitfall-one-queue-for-everything }
      - { id: bulkhead-what-if-tight-timeout }
      - { id: notifications-review-bug, section: sqs#pitfall-marked-done-too-early }
    simulation: bulkhead/shared-pool-collapse
    puzzle: donor-receipts
    secondProblem: job-scheduler
    exercises: [bulkhead, idempotent-consumer]

  - id: sagas
    title: Sagas and the outbox
    buildsOn: queues-and-bulkheads
    problem: checkout
    background: [saga#saga, saga#step-order-and-the-pivot, saga#when-the-compensation-arrives-fi, saga#the-transactional-outbox, saga#worked-example-a-day-of-orders, saga#pitfall-publishing-too-early]
    questions:
      - { id: saga-gift-card-third-step, section: saga#step-order-and-the-pivot }
      - { id: saga-compensations-per-day, section: saga#worked-example-a-day-of-orders }
      - { id: saga-stock-and-store-credit, section: saga#trade-offs }
      - { id: saga-what-if-payment-stalls }
      - { id: checkout-review-bug, section: saga#when-the-compensation-arrives-fi }
    simulation: saga/orchestrated-compensate
    puzzle: magazine-list
    secondProblem: ticket-sales
    exercises: [saga, two-phase-commit]

  - id: feeds-and-consistency
    title: Fan-out and consistency
    buildsOn: estimation-and-caching
    problem: news-feed
    background: [consistency#strong-eventual-and-weak-consist, consistency#read-your-writes, event-sourcing#commands-queries-and-cqrs, event-sourcing#recovering-a-projection-after-a-]
    questions:
      - { id: consistency-thread-of-three, section: consistency#consistent-prefix-and-write-orde }
      - { id: real-time-delivery-wait-after-the-final, section: real-time-delivery#fan-out }
      - { id: real-time-delivery-feed-of-deals, section: real-time-delivery#fan-out }
      - { id: replication-what-if-monotonic-reads }
      - { id: news-feed-review-bug, section: real-time-delivery#fan-out }
    simulation: consistency/replication-lag
    puzzle: cloud-save
    secondProblem: distributed-cache

  - id: real-time-delivery
    title: Real-time delivery
    buildsOn: queues-and-bulkheads
    problem: chat
    background: [real-time-delivery#long-polling-sse-and-websockets, real-time-delivery#finding-the-user-s-connection, real-time-delivery#store-first-then-push, timeout-retry#jitter, clocks-overview#wall-clocks-and-monotonic-clocks]
    questions:
      - { id: real-time-delivery-election-night, section: real-time-delivery#trade-offs }
      - { id: real-time-delivery-zone-goes-dark, section: real-time-delivery#worked-example-sizing-a-chat-tie }
      - { id: real-time-delivery-routing-for-couriers, section: real-time-delivery#finding-the-user-s-connection }
      - { id: storm-what-if-backoff }
      - { id: chat-review-bug, section: real-time-delivery#store-first-then-push }
    simulation: timeout-retry/storm
    puzzle: river-gauge
    secondProblem: online-auction
    exercises: [timeout-retry]

  - id: streams
    title: Streams and top-K lists
    problem: best-sellers
    background: [kinesis#amazon-kinesis-data-streams, stream-processing#windows, kinesis#partition-keys-and-shards, kinesis#iterator-age-and-data-loss]
    questions:
      - { id: kinesis-key-for-a-waitlist, section: kinesis#partition-keys-and-shards }
      - { id: kinesis-shard-count, section: kinesis#partition-keys-and-shards }
      - { id: stream-processing-top-ten-marketplace, section: stream-processing#pitfall-merging-top-k-lists }
      - { id: kinesis-what-if-aggregation }
      - { id: best-sellers-review-bug, section: stream-processing#windows }
    simulation: kinesis/hot-shard
    puzzle: orchard-valves
    secondProblem: ad-clicks
    exercises: [shard-consumer]

  - id: idempotency-and-ledgers
    title: Idempotency and ledgers
    buildsOn: queues-and-bulkheads
    problem: payments
    background: [event-sourcing#event-sourcing-and-cqrs, api-design#making-post-safe-to-retry]
    questions:
      - { id: event-sourcing-audit-a-sale, section: event-sourcing#pitfall-an-unbalanced-ledger }
      - { id: event-sourcing-payout-rate, section: event-sourcing#worked-example-load-and-replay-t }
      - { id: event-sourcing-march-fees, section: event-sourcing#schema-evolution }
      - { id: event-sourcing-what-if-enough-money }
      - { id: payments-review-bug, section: api-design#pitfall-a-row-and-a-message }
    simulation: event-sourcing/two-withdrawals
    puzzle: poetry-journal
    secondProblem: inventory
    exercises: [event-store, projection]

  - id: quorums-and-hashing
    title: Quorums and consistent hashing
    buildsOn: data-and-failover
    problem: key-value-store
    background: [quorum#quorum-reads-and-writes, quorum#why-r-w-n-works, quorum#worked-example-choosing-w-and-r, quorum#read-repair-and-anti-entropy, sharding#the-hash-ring, sharding#virtual-nodes, quorum#pitfall-stale-quorum-reads]
    questions:
      - { id: quorum-for-tax-rates, section: quorum#worked-example-choosing-w-and-r }
      - { id: sharding-growing-before-a-sale, section: sharding#the-hash-ring }
      - { id: sharding-busy-profile-server, section: sharding#hot-keys }
      - { id: hash-ring-what-if-more-points }
      - { id: key-value-store-review-bug, section: quorum#read-repair-and-anti-entropy }
    simulation: consistent-hashing/virtual-nodes
    secondSimulation: dynamodb/hot-partition
    puzzle: front-page-headline
    secondProblem: sessions
    exercises: [consistent-hashing, quorum-register, vector-clock]

  - id: consensus
    title: Consensus and locks
    buildsOn: data-and-failover
    problem: metadata-service
    background: [consensus-overview#majority-quorums, consensus-overview#raft-and-paxos, paxos#the-two-phases, raft#split-votes-and-election-timeout, lock#fencing-tokens]
    questions:
      - { id: paxos-last-concert-seat, section: paxos#adopting-an-earlier-value }
      - { id: raft-commit-time-of-five, section: raft#worked-example-write-latency }
      - { id: coordination-records-for-compaction, section: consensus-overview#trade-offs }
      - { id: lock-what-if-renewal }
      - { id: metadata-service-review-bug, section: lock#implementing-fencing-correctly }
    simulation: lock/lease-expired-in-pause
    puzzle: tram-depot
    secondProblem: message-queue
    exercises: [lock-service, paxos, raft]

  - id: operations
    title: Operating a service
    problem: deployment-pipeline
    background: [deployments#deployments-and-rollbacks, deployments#readers-first-then-writers, deployments#promote-wait-or-roll-back, deployments#a-canary-s-share-of-the-traffic, deployments#old-code-meets-new-data]
    questions:
      - { id: deployments-checkout-alarm-clears, section: deployments#promote-wait-or-roll-back }
      - { id: deployments-canary-fails-fast, section: deployments#a-canary-s-share-of-the-traffic }
      - { id: cells-payroll-outages, section: deployments#choosing-what-to-isolate }
      - { id: dns-what-if-fewer-plans }
      - { id: deployment-pipeline-review-bug, section: deployments#making-a-rollback-last }
    simulation: dns-race/empty-record
    puzzle: pallet-count
    secondProblem: error-alerts

# A season with a date keeps as many units from the top as it has weeks, and posts them in the order above.
ranking: [
  data-and-failover, sagas, idempotency-and-ledgers, estimation-and-caching, consensus, files-and-jobs,
  queues-and-bulkheads, streams, quorums-and-hashing, rate-limits, feeds-and-consistency, real-time-delivery, operations,
  ]

# What a plan assigns at each level, most important first. A plan keeps as many entries as fit its time.
# What precedes lesson/leadership-principles is done before the last week of any plan that is longer than two weeks.
# An interview or a design follows its unit's reading and the lessons that its problem lists, so no plan has it without them.
priorities:
  # SDE II
  3: [
    # The first problem, and the subjects that Amazon's interviews keep coming back to.
    lesson/interview-method, simulation/cache/stampede, problem/url-shortener, simulation/raft/leader-crash,
    simulation/cap/cp-partition, questions/data-and-failover, simulation/kinesis/hot-shard, questions/streams,
    simulation/dynamodb/hot-partition, lesson/leadership-principles,
    # The most asked problems. Four weeks at six hours gets this far, and keeps most of them after a missed week.
    simulation/saga/orchestrated-compensate, problem/checkout, simulation/rate-limiter/token-bucket, problem/rate-limiter,
    problem/amazon-locker, problem/hotel-booking, problem/ride-hailing, problem/best-sellers,
    simulation/consistency/replication-lag, problem/news-feed, simulation/bulkhead/shared-pool-collapse,
    problem/notifications, simulation/timeout-retry/storm, problem/chat, reading/estimation-and-caching,
    lesson/caching, interview/estimation-and-caching, simulation/event-sourcing/two-withdrawals, problem/payments,
    # What those problems draw on, and the first judged design.
    questions/estimation-and-caching, reading/data-and-failover, reading/sagas, questions/sagas, reading/queues-and-bulkheads,
    questions/queues-and-bulkheads, reading/feeds-and-consistency, questions/feeds-and-consistency, reading/rate-limits,
    questions/rate-limits, reading/streams, simulation/lambda/cold-start, reading/files-and-jobs, lesson/s3, lesson/sqs,
    design/video-upload, interview/queues-and-bulkheads, puzzle/station-elevator, puzzle/magazine-list, reading/real-time-delivery,
    questions/real-time-delivery, reading/idempotency-and-ledgers, questions/idempotency-and-ledgers, questions/files-and-jobs,
    simulation/consistent-hashing/virtual-nodes, reading/quorums-and-hashing, questions/quorums-and-hashing, problem/key-value-store,
    problem/video-streaming, lesson/geospatial, design/proximity-search, lesson/dynamodb, lesson/data-modeling, lesson/isolation,
    interview/sagas, lesson/sharding,
    # The rest of the units, and the main lessons.
    lesson/estimation, lesson/api-design, lesson/timeout-retry, lesson/cap, lesson/load-balancing, lesson/cdn, puzzle/gas-odor-report,
    puzzle/dumpster-rental, puzzle/donor-receipts, puzzle/cloud-save, interview/rate-limits, lesson/consistency-overview,
    interview/idempotency-and-ledgers, simulation/lock/lease-expired-in-pause, reading/consensus, questions/consensus, lesson/rate-limiting,
    lesson/kafka, interview/files-and-jobs, interview/data-and-failover, puzzle/essay-hand-in, puzzle/river-gauge,
    puzzle/orchard-valves, puzzle/poetry-journal, exercise/cache-aside, follow-up/video-upload, lesson/consistency, lesson/saga,
    lesson/observability, lesson/circuit-breaker, lesson/real-time-delivery, lesson/unique-ids, interview/feeds-and-consistency,
    interview/real-time-delivery, lesson/stream-processing, interview/streams, problem/metadata-service,
    interview/quorums-and-hashing, interview/consensus, puzzle/front-page-headline, puzzle/tram-depot,
    simulation/dns-race/empty-record, reading/operations, questions/operations, problem/deployment-pipeline, interview/operations,
    puzzle/pallet-count,
    # More problems, follow-ups and code.
    design/order-fulfillment, problem/web-crawler, lesson/search, problem/product-search, design/digital-wallet, problem/metrics,
    exercise/rate-limiter, follow-up/proximity-search, design/food-delivery, problem/recommendations,
    exercise/idempotent-consumer, design/coding-contest, problem/dating-app, problem/device-telemetry, exercise/timeout-retry,
    exercise/circuit-breaker, exercise/dynamodb-reads, exercise/consistent-hashing, lesson/deployments, lesson/cells,
    problem/shared-documents, problem/rag-assistant, problem/llm-inference, problem/stock-exchange, follow-up/order-fulfillment,
    follow-up/digital-wallet, exercise/bulkhead, exercise/saga, exercise/lambda-batch,
    ]
  # Senior SDE
  4: [
    # The first problem, and the subjects that Amazon's interviews keep coming back to.
    lesson/interview-method, simulation/cache/stampede, problem/url-shortener, simulation/saga/orchestrated-compensate,
    problem/checkout, simulation/raft/leader-crash, simulation/cap/cp-partition, questions/data-and-failover,
    simulation/kinesis/hot-shard, questions/streams, simulation/dynamodb/hot-partition,
    simulation/dns-race/empty-record, reading/operations, questions/operations, lesson/leadership-principles,
    # The most asked problems. Four weeks at six hours gets this far, and keeps most of them after a missed week.
    simulation/event-sourcing/two-withdrawals, problem/payments, simulation/consistency/replication-lag, problem/news-feed,
    simulation/bulkhead/shared-pool-collapse, problem/notifications, simulation/timeout-retry/storm, problem/chat,
    problem/best-sellers, simulation/rate-limiter/token-bucket, problem/rate-limiter, reading/queues-and-bulkheads, lesson/sqs,
    interview/queues-and-bulkheads, problem/amazon-locker, problem/deployment-pipeline, problem/key-value-store,
    problem/ride-hailing,
    # What those problems draw on, and the first judged design.
    reading/estimation-and-caching, questions/estimation-and-caching, reading/data-and-failover, reading/sagas, questions/sagas,
    reading/streams, reading/idempotency-and-ledgers, questions/idempotency-and-ledgers, questions/queues-and-bulkheads,
    lesson/kafka, simulation/lambda/cold-start, lesson/s3, reading/files-and-jobs, design/video-upload, reading/feeds-and-consistency,
    lesson/caching, lesson/sharding, interview/feeds-and-consistency, questions/feeds-and-consistency, puzzle/magazine-list,
    puzzle/poetry-journal, simulation/consistent-hashing/virtual-nodes, reading/quorums-and-hashing, questions/quorums-and-hashing, reading/rate-limits,
    questions/rate-limits, reading/real-time-delivery, questions/real-time-delivery, lesson/observability, problem/metrics,
    problem/web-crawler, lesson/dynamodb,
    # The rest of the units, and the main lessons.
    lesson/data-modeling, lesson/isolation, interview/sagas, lesson/estimation, lesson/api-design, lesson/timeout-retry,
    lesson/saga, design/digital-wallet, lesson/consistency-overview, interview/idempotency-and-ledgers, lesson/stream-processing,
    interview/operations, lesson/deployments, puzzle/pallet-count, questions/files-and-jobs, simulation/lock/lease-expired-in-pause,
    reading/consensus, questions/consensus, puzzle/station-elevator, puzzle/gas-odor-report, puzzle/dumpster-rental,
    puzzle/donor-receipts, puzzle/cloud-save, interview/estimation-and-caching, interview/streams, lesson/consistency, lesson/cap,
    lesson/rate-limiting, design/order-fulfillment, follow-up/digital-wallet, interview/consensus, interview/files-and-jobs,
    puzzle/essay-hand-in, puzzle/river-gauge, puzzle/orchard-valves, puzzle/front-page-headline, puzzle/tram-depot,
    exercise/idempotent-consumer, lesson/cells, lesson/quorum, lesson/lock, problem/metadata-service, interview/rate-limits,
    interview/data-and-failover, lesson/real-time-delivery, interview/real-time-delivery, interview/quorums-and-hashing,
    # More problems, follow-ups and code.
    problem/video-streaming, lesson/geospatial, design/proximity-search, lesson/search, problem/product-search,
    design/hotel-booking, follow-up/order-fulfillment, lesson/rag, problem/rag-assistant, lesson/llm-serving,
    problem/llm-inference, lesson/storage-engines, lesson/microservices, lesson/load-balancing, exercise/rate-limiter,
    exercise/saga, follow-up/video-upload, problem/object-store, problem/shared-documents, problem/food-delivery,
    problem/recommendations, problem/device-telemetry, problem/stock-exchange, exercise/cache-aside, exercise/consistent-hashing,
    exercise/event-store, exercise/quorum-register, exercise/leader-election, exercise/lock-service,
    ]
  # Principal
  5: [
    # The first problem, and the subjects that Amazon's interviews keep coming back to.
    lesson/interview-method, simulation/dynamodb/hot-partition, problem/key-value-store, simulation/raft/leader-crash,
    simulation/cap/cp-partition, questions/data-and-failover, simulation/kinesis/hot-shard, questions/streams,
    simulation/dns-race/empty-record, reading/operations, questions/operations, problem/deployment-pipeline,
    lesson/leadership-principles,
    # The most asked problems. Four weeks at six hours gets this far, and keeps most of them after a missed week.
    simulation/saga/orchestrated-compensate, problem/checkout, simulation/event-sourcing/two-withdrawals, problem/payments,
    problem/object-store, problem/metrics, simulation/lock/lease-expired-in-pause, problem/metadata-service,
    simulation/bulkhead/shared-pool-collapse, problem/notifications, problem/best-sellers,
    simulation/consistency/replication-lag, problem/news-feed, reading/queues-and-bulkheads, lesson/sqs,
    interview/queues-and-bulkheads, simulation/rate-limiter/token-bucket, problem/rate-limiter, problem/ride-hailing,
    # What those problems draw on, and the first judged design.
    reading/data-and-failover, simulation/consistent-hashing/virtual-nodes, reading/quorums-and-hashing, questions/quorums-and-hashing,
    reading/sagas, questions/sagas, reading/idempotency-and-ledgers, questions/idempotency-and-ledgers, reading/consensus,
    questions/consensus, lesson/cells, simulation/timeout-retry/storm, reading/real-time-delivery,
    lesson/real-time-delivery, design/chat, reading/feeds-and-consistency, lesson/caching, lesson/sharding,
    interview/feeds-and-consistency, lesson/observability, reading/streams, questions/queues-and-bulkheads,
    questions/feeds-and-consistency, puzzle/magazine-list, puzzle/poetry-journal, follow-up/chat, lesson/consistency-overview,
    lesson/data-modeling, lesson/raft, lesson/isolation, interview/idempotency-and-ledgers, lesson/dynamodb,
    # The rest of the units, and the main lessons.
    lesson/cap, lesson/consistency, lesson/quorum, lesson/timeout-retry, interview/consensus, interview/quorums-and-hashing,
    simulation/cache/stampede, reading/estimation-and-caching, questions/estimation-and-caching, reading/rate-limits,
    questions/rate-limits, questions/real-time-delivery, simulation/lambda/cold-start, reading/files-and-jobs,
    questions/files-and-jobs, lesson/saga, design/digital-wallet, follow-up/digital-wallet, lesson/stream-processing,
    interview/operations, lesson/deployments, puzzle/pallet-count, lesson/estimation, lesson/api-design, lesson/kafka,
    lesson/lock, puzzle/dumpster-rental, puzzle/donor-receipts, puzzle/cloud-save, puzzle/orchard-valves,
    puzzle/front-page-headline, puzzle/tram-depot, interview/sagas, interview/streams, lesson/s3, interview/files-and-jobs,
    exercise/quorum-register, problem/url-shortener, design/amazon-locker, problem/video-upload, puzzle/station-elevator,
    puzzle/gas-odor-report, puzzle/essay-hand-in, puzzle/river-gauge, interview/estimation-and-caching, interview/real-time-delivery,
    interview/rate-limits, interview/data-and-failover,
    # More problems, follow-ups and code.
    problem/shared-documents, design/order-fulfillment, follow-up/order-fulfillment, lesson/llm-serving, problem/llm-inference,
    lesson/rag, problem/rag-assistant, problem/video-streaming, problem/product-search, lesson/storage-engines,
    lesson/microservices, lesson/event-sourcing, lesson/two-phase-commit, lesson/clocks, lesson/geospatial,
    design/proximity-search, follow-up/amazon-locker, exercise/leader-election, exercise/lock-service, problem/stock-exchange,
    problem/web-crawler, problem/recommendations, problem/device-telemetry, exercise/saga, exercise/event-store,
    exercise/two-phase-commit, exercise/raft, design/hotel-booking, follow-up/proximity-search, problem/food-delivery,
    ]
