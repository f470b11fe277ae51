terms:
  - term: Apache Kafka
    synonyms: [Kafka]
    definition: >-
      Apache Kafka is a distributed log that stores each topic as ordered, replicated partitions. Reading a record
      doesn't delete it, so many consumer groups can read and replay the same topic independently.
  - term: Pub/sub
    synonyms: [publish-subscribe, pubsub]
    definition: >-
      In publish-subscribe (pub/sub) messaging, a producer sends a message to a topic and every subscriber
      receives its own copy. This differs from a queue, where each message is processed by only one of the
      consumers.
  - term: SNS fan-out
    synonyms: [SNS fanout]
    definition: >-
      In SNS fan-out, an Amazon SNS topic copies each message into one SQS queue per subscribing service. Each
      service then has its own backlog, retries and dead-letter queue.
  - term: In-sync replicas
    synonyms: [ISR]
    definition: >-
      The in-sync replicas (ISR) of a Kafka partition are the leader and the followers that are caught up with
      it. With `acks=all`, a write is acknowledged only after all of them have it.
  - term: High watermark
    definition: >-
      The high watermark is the offset below which every in-sync replica of a Kafka partition has the log.
      Records below it are committed, and consumers can read only those.
  - term: acks
    definition: >-
      The `acks` setting says what a Kafka producer waits for: nothing (0), the leader (1) or every in-sync replica
      (all). With 0 or 1, a leader failure can lose records that the producer believes were written.
  - term: min.insync.replicas
    synonyms: [min ISR]
    definition: >-
      `min.insync.replicas` is the smallest number of in-sync replicas with which a Kafka partition accepts
      `acks=all` writes, up to its number of replicas. It is usually 2 with three replicas, so writes continue through one broker failure.
  - term: Unclean leader election
    synonyms: [unclean election]
    definition: >-
      In an unclean leader election, Kafka makes an out-of-sync replica the leader because no in-sync one is
      alive. The partition becomes available sooner, but it loses the committed records that this replica lacks.
  - term: Idempotent producer
    definition: >-
      An idempotent Kafka producer numbers its records so that the leader can recognize a retry and store it only
      once. It doesn't prevent duplicates from a restarted application or a consumer that reprocesses records.
  - term: Consumer group
    synonyms: [Kafka consumer group, KCL application]
    definition: >-
      A consumer group is a set of consumers that divide a stream's partitions among themselves, while other
      groups read the same records independently. The term comes from Kafka, and the Kinesis equivalent is a KCL
      application.
  - term: Consumer rebalance
    synonyms: [consumer group rebalance, Kafka rebalance]
    definition: >-
      A consumer rebalance reassigns partitions when a member joins or leaves a consumer group. An eager rebalance
      pauses every partition, while a cooperative one pauses only those that move, often for longer.
  - term: Consumer lag
    definition: >-
      Consumer lag is the number of records between a group's committed offset and the end of a partition. If it
      keeps growing, the consumers are too slow or stuck, and records may expire unread.
  - term: Log compaction
    synonyms: [compacted topic]
    definition: >-
      Log compaction removes a Kafka topic's older records for each key and keeps at least the latest one. A new
      consumer can then rebuild the current state without reading the entire history.
  - term: Amazon MSK
    synonyms: [MSK, Managed Streaming for Apache Kafka]
    definition: >-
      Amazon Managed Streaming for Apache Kafka (MSK) runs Kafka brokers for you across Availability Zones. You
      still choose the keys, partition counts and client settings.
