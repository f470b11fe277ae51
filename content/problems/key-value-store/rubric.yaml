points:
  - id: ask-consistency
    formerId: clarify.1
    stage: clarify
    weight: must
    term: network partition
    text: Asks whether availability or consistency comes first during a network partition.
    facts: [partition-behavior, consistency, priorities]
    hints:
      - There are two guarantees that you cannot always have together.
      - A cart is not a bank account.
    advice: Ask which guarantee wins in a partition, because it decides between a leaderless and a consensus-based design.
    learn:
      - lesson cap
      - question cap-exact-claim

  - id: ask-scale
    formerId: clarify.2
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: request rate
    text: Asks about the value size, the request rate and the latency target.
    facts: [traffic, data-size, latency, value-limits]
    hints:
      - A store for photos looks different from a store for carts.
      - Think about size, volume and speed.
    advice: Ask for the size, rate and latency, because they determine the storage engine and the number of machines.

  - id: ask-operations
    formerId: clarify.3
    stage: clarify
    weight: should
    term: single-key operations
    text: Asks whether single-key operations are enough, or whether scans and conditional writes are needed.
    facts: [operations, features, out-of-scope]
    hints:
      - Keeping keys in order has a cost.
      - Hashed keys cannot be listed by range.
    advice: Ask which operations are required, because range scans and conditions each rule out a simple design.

  - id: cluster-size
    formerId: estimate.1
    stage: estimate
    weight: must
    learn: [lesson estimation]
    term: replicated storage
    text: With three-way replication, 100 TB becomes 300 TB of replicated storage, which takes 75 machines, or about 100 with headroom.
    estimates:
      - name: replicated storage
        question: How much storage do you need, including all copies?
        formula: dataSize * replicas
        unit: bytes
        keywords: [storage, disk, replica, copies, raw]
        calculation: 100 TB × 3 copies = 300 TB.
      - name: minimum number of machines
        question: How many machines does it take to hold all copies, before headroom?
        formula: dataSize * replicas / diskSize
        unit: count
        keywords: [machines, nodes, servers, hosts]
        calculation: 300 TB ÷ 4 TB = 75 machines.
    hints:
      - Each value is stored more than once.
      - Leave room for the day when some machines are missing.
    advice: Include replication and headroom when you size a cluster, because together they quadruple the raw figure.

  - id: node-load
    formerId: estimate.2
    stage: estimate
    weight: should
    term: per-node load
    text: Each request reaches several replicas, so the per-node load is up to 15,000 operations per second.
    estimates:
      - name: peak load per machine
        question: If you use all 100 machines and every request goes to every copy, how many operations per second does each machine run at the peak?
        formula: peakRequests * replicas / fleetSize
        unit: per second
        keywords: [node, machine, server, host, each]
        calculation: 500,000 × 3 ÷ 100 = 15,000 per second.
    hints:
      - A write goes to every copy.
      - Multiply by the copies, and divide by the machines.
    advice: Count replica operations and not client requests, because the replicas do the work.
    learn:
      - question replicas-and-writes

  - id: version-context
    stage: api
    weight: must
    term: version context
    text: A get returns the value with a version context, which the next put passes back to say what it replaces.
    hints:
      - The store must tell an update from a conflicting write.
      - Only the client knows what it had seen.
    advice: Carry a version through the API, because the store cannot otherwise know which values a write replaces.
    learn:
      - question siblings-meaning
    check:
      question: A client's get returns cart versions X and Y with a version context. Another client then writes Z, a concurrent version. The first client puts M, its merge of X and Y, with the context that it got. Which versions does the store keep?
      correct: M and Z
      wrong:
        - option: M alone
          why: The context doesn't cover Z, so M can't replace it.
        - option: Z alone
          why: A context isn't a compare-and-set, so the put isn't rejected.
        - option: X, Y, Z and M
          why: The context says that M replaces X and Y.
      explanation: A put replaces only the versions that its writer saw, so Z stays as a sibling.

  - id: unknown-outcome
    stage: api
    weight: should
    level: 4
    term: timed-out write
    text: A timed-out write may still take effect, so updates must be safe to retry.
    hints:
      - Some replicas may have stored it.
      - Nothing undoes a partial write.
    advice: Document that an error means an unknown outcome, because callers otherwise retry updates that already happened.
    learn:
      - question failed-quorum-write-stays
    check:
      question: In a leaderless store with N=3, R=2 and W=2, a put reaches one replica, and the client gets a timeout. Nobody writes the key again. What do later reads return?
      correct: The old value at times, until repair spreads the new one
      wrong:
        - option: The new value at times, until the coordinator rolls it back
          why: There is no rollback. The replica keeps what it stored.
        - option: The old value every time, as two copies outvote one
          why: Reads choose by version and not by majority vote.
        - option: The new value every time, as one copy is enough to win
          why: A read of the other two replicas returns the old value until repair runs.
      explanation: A failed quorum write is not undone, so the caller must treat its outcome as unknown.

  - id: lsm-tree
    formerId: design.4
    stage: data
    weight: should
    learn: [lesson storage-engines]
    term: LSM tree
    text: Each node stores data in an LSM tree, with a write-ahead log, a memtable and sorted files that are compacted later.
    alternatives:
      - Use an append-only log with an in-memory hash index, as Bitcask does.
      - Use a B-tree with a write-ahead log.
    hints:
      - Disks are fastest when they write sequentially.
      - Think of a log, then memory, then files.
    advice: Describe the local write path, because it explains both durability and write throughput.
    check:
      question: A node syncs each write to a log, applies it to a memtable and acknowledges it. The power fails before the memtable is flushed to an SSTable. What happens to those writes on this node?
      correct: They are replayed from the log at startup
      wrong:
        - option: They are lost until another replica sends them
          why: They were synced to the log before they were acknowledged.
        - option: They are recovered by the next compaction
          why: Compaction merges SSTables, and these writes never reached one.
        - option: They are rebuilt from the Bloom filters on disk
          why: A Bloom filter holds no values. It only says whether a file may contain a key.
      explanation: The log makes a write durable, so the memtable can be flushed later in one large sequential write.

  - id: vector-clocks
    formerId: dive.1
    stage: data
    weight: must
    term: vector clocks
    text: Vector clocks detect concurrent writes, and both versions are kept for the application to merge.
    alternatives:
      - Store the cart as a CRDT, such as an observed-remove set.
    hints:
      - Neither write came after the other.
      - Keep both, and let something that understands carts combine them.
    advice: Track causality and merge conflicts, because an always-writable store will accept concurrent updates.
    learn:
      - run clocks/vector
      - question shopping-cart-merge
    check:
      question: "A read finds three versions of a cart, with the vector clocks X = {A: 3, B: 1}, Y = {A: 2, B: 4} and Z = {A: 3, B: 2}. The store discards every version that another supersedes. Which remain?"
      correct: Y and Z
      wrong:
        - option: X and Y
          why: Z is at least as high as X in every counter, so it supersedes X.
        - option: Y alone
          why: Y has the highest sum, but Z includes a write at A that Y lacks.
        - option: X, Y and Z
          why: X and Z aren't concurrent, because X is ahead in no counter.
      explanation: Z supersedes X, while Y and Z are each ahead in one counter, so they are concurrent.

  - id: consistent-hashing
    formerId: design.1
    stage: design
    weight: must
    term: consistent hashing
    text: Keys are partitioned by consistent hashing with virtual nodes, so a new machine takes a little data from many others.
    alternatives:
      - Hash keys into many fixed partitions, and keep a map from partitions to nodes.
      - Use rendezvous hashing.
    hints:
      - Most keys should stay where they are when the cluster grows.
      - Put keys and machines on the same circle.
    advice: Use consistent hashing with virtual nodes, because it keeps rebalancing small and spreads it over the cluster.
    learn:
      - lesson sharding
      - question consistent-hashing-virtual-nodes
      - question modulo-rehash-cost
    check:
      question: A ring has 20 equal machines with many virtual nodes each, and every machine holds 3 TB. You add five more of the same kind. About how much data does each old machine hand over?
      correct: 600 GB
      wrong:
        - option: 120 GB
          why: That is what it gives to each one of the five new machines.
        - option: 1.5 TB
          why: A new node takes about half of one neighbor's data only without virtual nodes.
        - option: 2.4 TB
          why: That is how much each machine keeps.
      explanation: The 60 TB spread over 25 machines is 2.4 TB each, so every old machine gives up a fifth.

  - id: replication
    formerId: design.2
    stage: design
    weight: must
    term: replica placement
    text: Replica placement gives each key three replicas in different zones, and any of them can coordinate a request.
    hints:
      - The copies shouldn't share a building.
      - Continue around the ring, and skip machines that fail together.
    advice: Place replicas in separate failure domains, because copies that fail together count as one.
    check:
      question: A ring with virtual nodes spans three zones. Each key is stored on the next three distinct machines, regardless of zone. Requests need two replicas. What happens when one zone fails?
      correct: About a quarter of the keys lose their quorum
      wrong:
        - option: About 1% of the keys lose their quorum
          why: Nothing keeps two of a key's replicas out of the same zone.
        - option: About two-thirds of the keys lose their quorum
          why: That is roughly the share that lose at least one replica, and losing one is harmless.
        - option: About 99% of the keys lose their quorum
          why: Most keys have at most one replica in the failed zone.
      explanation: With random placement, 7 in 27 keys have two or three replicas in a given zone. Placement has to be zone-aware.

  - id: quorum
    formerId: design.3
    stage: design
    weight: must
    term: quorum
    text: Reads and writes each use a quorum of two out of three replicas, so the two sets overlap.
    hints:
      - Waiting for all is slow, and waiting for one is often stale.
      - The readers should meet the writers.
    advice: State N, R and W, because those three numbers set the balance of latency, durability and freshness.
    learn:
      - run quorum/r2w2
      - question quorum-minimum-read
    check:
      question: A team stores five replicas of each key and acknowledges a write after two have it. What is the smallest number of replicas that a read must consult to be sure of including that write?
      correct: Four replicas
      wrong:
        - option: Three replicas
          why: Those could be exactly the three that missed the write.
        - option: Two replicas
          why: Matching W isn't enough, because R + W must exceed N.
        - option: Five replicas
          why: That works, but any four already include one of the two.
      explanation: The sets must overlap, so R + W > N gives R = 4.

  - id: modulo-hashing
    formerId: design.5
    stage: design
    weight: misconception
    term: modulo hashing
    text: Modulo hashing over the number of machines is a good way to place keys in a growing cluster.
    advice: Decouple placement from the machine count, because changing the modulus moves nearly every key.
    learn:
      - lesson sharding
      - question modulo-rehash-cost
    check:
      question: Keys are placed by hash(key) mod 100 across 100 machines. You add one machine and switch to mod 101. About what share of the keys must move?
      correct: About 99%
      wrong:
        - option: About 1%
          why: That is the ideal, which consistent hashing achieves, but here almost every remainder changes.
        - option: About 50%
          why: Half would move if you doubled the machines. With 101, few keys keep their remainder.
        - option: About 2%
          why: The movement isn't limited to neighbors, because every key is divided by a new number.
      explanation: A key stays only if both remainders are equal, which is true for about 1 key in 101.

  - id: last-writer-wins
    formerId: dive.2
    stage: dive
    weight: must
    term: last-writer-wins
    text: With last-writer-wins, concurrent updates and clock skew silently discard acknowledged writes.
    hints:
      - Ask whose clock decides what is newest.
      - Both customers were told that their write succeeded.
    advice: Explain what last-writer-wins loses, because that loss is the reason for the complexity of versioning.
    learn: [run quorum/last-writer-wins-loss, question lww-fast-clock]
    check:
      question: A store keeps the write with the highest wall-clock timestamp. Node A's clock is five seconds fast. A cart is written through A, and two seconds later through B, whose clock is right. What happens to the second write?
      correct: It is acknowledged and then lost
      wrong:
        - option: It is rejected with a retryable error
          why: The store doesn't report a losing timestamp as an error.
        - option: It is applied, as it arrives later
          why: Replicas compare timestamps and ignore the order of arrival.
        - option: It is hidden until B's clock catches up
          why: Its timestamp never changes, so it keeps losing.
      explanation: The first write's timestamp is three seconds higher, so the newer write loses even though it succeeded.

  - id: hinted-handoff
    formerId: dive.3
    stage: dive
    weight: should
    term: hinted handoff
    text: With a sloppy quorum and hinted handoff, another node accepts a missing replica's writes and delivers them later.
    hints:
      - Another machine can stand in.
      - It needs to remember whom the data belongs to.
    advice: Describe hinted handoff, because a strict quorum alone rejects writes on the minority side of a partition.
    learn:
      - run quorum/hinted-handoff
    check:
      question: A key's replicas are A, B and C, with R=2 and W=2. During a partition, a write is acknowledged by A and by D, which holds a hint for B. Before the hint is delivered, a read reaches B and C. What does it return?
      correct: The old value, because B and C both missed the write
      wrong:
        - option: The new value, because R + W is greater than N
          why: The overlap holds only if both operations use the same three nodes.
        - option: The new value, because B fetches it from D
          why: B doesn't know that D holds a hint for it.
        - option: An error, because the hint is still pending
          why: B and C form a valid read quorum and agree with each other.
      explanation: A sloppy quorum keeps writes available and durable, but it gives up the overlap with reads.

  - id: anti-entropy
    formerId: dive.4
    stage: dive
    weight: should
    term: Merkle trees
    text: Replicas converge through read repair and through anti-entropy, which compares Merkle trees and sends only the differences.
    hints:
      - Almost all of the data is already the same.
      - Compare hashes of whole ranges first.
    advice: Include background repair, because hints get lost and rarely read keys are never fixed by reads.
    learn:
      - question merkle-anti-entropy
      - run quorum/read-repair
    check:
      question: Two replicas have already built binary Merkle trees over a billion keys, with about a million leaves each. They differ in one key. Starting at the root, about how many hashes do they compare to find the leaf that differs?
      correct: "40"
      wrong:
        - option: "2"
          why: The top of the tree shows that something differs, but not which leaf.
        - option: "1,000"
          why: That is the number of keys in a leaf, not the length of the path to it.
        - option: "1,000,000"
          why: A matching hash rules out its whole subtree, so most leaves are skipped.
      explanation: They compare two children at each of about 20 levels.

  - id: quorum-is-strong
    stage: dive
    weight: misconception
    term: quorum overlap
    text: With quorum overlap (R + W > N), the store is strongly consistent, so concurrent updates cannot be lost.
    advice: Say only that quorums overlap, because they neither order concurrent writes nor make a read and a write atomic.
    learn:
      - question quorum-is-not-linearizable
    check:
      question: A leaderless store of opaque values uses N=3, R=2 and W=2, with no failures. Two clients each read a counter as 10 and then write 11. What happens?
      correct: Both succeed, and a later read finds 11
      wrong:
        - option: One fails, and its client has to read again
          why: The shared replica accepts both writes, because nothing is conditional.
        - option: Both succeed, and a later read finds 12
          why: The store sees two opaque values and doesn't know that they were increments.
        - option: One waits for the other, and then it sees 11
          why: A quorum read takes no lock.
      explanation: Overlapping quorums don't make read-modify-write atomic. That takes consensus or a mergeable data type.

  - id: vnodes-fix-hot-keys
    stage: dive
    weight: misconception
    term: hot keys
    text: Consistent hashing spreads the load evenly, so hot keys are not a problem.
    advice: Handle hot keys with caching or throttling, because hashing spreads keys and not the requests for one key.
    learn:
      - question hot-shard-share
    check:
      question: A bot reads one cart 100,000 times per second in a 100-node ring with three replicas and 256 virtual nodes per machine. How many machines' disks and caches serve those reads?
      correct: About 3
      wrong:
        - option: About 100
          why: The key always hashes to the same place, however many requests there are.
        - option: About 33
          why: Replication spans three zones, but it uses one machine in each.
        - option: About 1
          why: A leaderless store can read from any of the key's replicas.
      explanation: One key lives on its three replicas, so only caching or throttling takes the load off them.

  - id: gossip
    formerId: failure.1
    stage: failure
    weight: must
    term: gossip
    text: Nodes track membership through gossip, and a suspected failure reroutes requests without moving any data.
    alternatives:
      - Keep membership in a small coordination service, and cache it on every node.
    hints:
      - No single machine should have to be asked.
      - Most silent machines are back within minutes.
    advice: Separate suspicion from removal, because moving terabytes after every pause can overload the cluster.
    learn:
      - run gossip/failure-suspicion
      - lesson gossip
    check:
      question: In each round of gossip, every node that knows about a failure tells one random peer. The news takes about 12 rounds to reach all of 100 nodes. About how many rounds does it take to reach all of 1,000?
      correct: "18"
      wrong:
        - option: "12"
          why: The informed group can at most double each round, so more nodes take more rounds.
        - option: "120"
          why: Every informed node spreads the news, so the time doesn't grow linearly.
        - option: "1,200"
          why: The number of pairs grows a hundredfold, but gossip doesn't need every pair to talk.
      explanation: Gossip spreads in a logarithmic number of rounds, and nodes disagree about membership until it has.

  - id: node-failure
    formerId: failure.2
    stage: failure
    weight: must
    term: node failure
    text: After a node failure, the two remaining replicas still form a quorum, so clients notice nothing.
    hints:
      - Count the answers that you wait for.
      - You ask three and need two.
    advice: Walk through a node failure with your quorum numbers, because that shows why no failover is needed.
    learn:
      - run quorum/r2w2
    check:
      question: A coordinator sends each write to a key's three replicas and needs two acknowledgments, with no stand-in nodes. They answer in 2, 5 and 40 ms. The fastest one crashes. How does the write latency change?
      correct: From 5 ms to 40 ms
      wrong:
        - option: From 2 ms to 5 ms
          why: The coordinator waits for the second answer, not the first.
        - option: From 7 ms to 45 ms
          why: The replicas are contacted in parallel, so their times don't add up.
        - option: It stays at 40 ms
          why: Before the crash, the coordinator didn't wait for the third answer.
      explanation: The quorum survives a node failure, but it now has to wait for the slowest survivor.

  - id: slow-node
    formerId: failure.3
    stage: failure
    weight: should
    level: 4
    term: tail latency
    text: A slow node hurts tail latency more than a dead one, so the coordinator asks all three replicas and takes the fastest two.
    alternatives:
      - Send a hedged request to the third replica after a short delay.
    hints:
      - It still passes its health checks.
      - You don't have to wait for it.
    advice: Design for slow nodes, because failure detectors miss them and they dominate the tail.
    learn:
      - question fan-out-tail
    check:
      question: To cut tail latency, a coordinator stops asking two of a key's three replicas and asks all three, using the first two answers. Requests aren't canceled, and reads kept the disks 70% busy before. What happens to the disks?
      correct: They saturate, as reads rise by half
      wrong:
        - option: They stay at 70%, as only two answers are used
          why: The third replica does the read even though its answer is ignored.
        - option: They reach about 93%, as reads rise by a third
          why: Going from two reads to three is an increase of 50%.
        - option: They get less busy, as three replicas share the work
          why: Each replica performs the whole read.
      explanation: Demand would be 105% of capacity, so without headroom, send the third request only after a short delay.

  - id: tombstones
    formerId: failure.4
    stage: failure
    weight: should
    level: 4
    term: tombstones
    text: Deletes are written as tombstones and kept longer than any replica can be away, or deleted data comes back.
    hints:
      - The returning replica still has the data.
      - The absence of a value has to be recorded too.
    advice: Explain tombstones and their grace period, because repair cannot otherwise tell deleted data from missing data.
    learn:
      - question tombstone-too-early
    check:
      question: Tombstones are purged after 10 days. A replica goes offline, a cart is deleted the next day, and the replica returns after 14 days with its disk intact. What should you do?
      correct: Wipe its disk and stream fresh data from its peers
      wrong:
        - option: Run a full repair after it rejoins
          why: The tombstone is gone, so repair copies the deleted cart back to the others.
        - option: Use quorum reads to outvote it after it rejoins
          why: A value beats no value, so the read returns the deleted cart.
        - option: Extend the grace period to 20 days before it rejoins
          why: That doesn't bring back the tombstones that were already purged.
      explanation: Once the tombstone is purged, the old copy looks like a write that the others missed.

  - id: safe-operations
    stage: failure
    weight: should
    level: 5
    term: zonal deployments
    text: Zonal deployments and rebalancing are throttled and proceed one zone at a time, so that no key loses two replicas.
    hints:
      - With virtual nodes, most pairs of machines share some keys.
      - Use the same failure domains that replica placement uses.
    advice: Align maintenance with failure domains, because planned work uses up the same redundancy as a failure.
    learn:
      - question headroom-zone-and-deploy
    check:
      question: Each key has one replica in each of three zones, and requests need two of those replicas. While a deployment has ten machines in zone A down, one machine in zone B crashes. Which keys lose their quorum?
      correct: Those on both the crashed machine and one of the ten
      wrong:
        - option: All of those that are on the crashed machine
          why: A key whose zone A replica is up still has two.
        - option: All of those that are on any of the ten machines in zone A
          why: A key whose zone B replica is up still has two.
        - option: None of those on any of the 11 machines
          why: A key can have a replica down in each of the two zones.
      explanation: A zonal deployment uses up the spare replica, so it should pause when another zone is unhealthy.

  - id: replicas-are-backups
    stage: failure
    weight: misconception
    term: backups
    text: Three replicas make backups unnecessary.
    advice: Keep point-in-time backups, because replication copies mistakes as faithfully as good writes.
    learn:
      - question replica-is-no-backup
    check:
      question: A bug in the cart service overwrites a million carts with empty values, and you notice an hour later. The store keeps three replicas in three zones. What brings the carts back?
      correct: Restoring them from a snapshot that predates the bug
      wrong:
        - option: Running anti-entropy repair across the zones
          why: All replicas agree on the empty values, so there is nothing to repair.
        - option: Reading them with all three replicas required
          why: All three have the overwrite.
        - option: Rolling their vector clocks back by one version
          why: A vector clock records order but doesn't hold old values.
      explanation: The overwrites were valid writes and reached every replica, so only a copy from before them helps.

  - id: not-linearizable
    formerId: wrap.1
    stage: wrap
    weight: must
    term: linearizability
    text: The store lacks linearizability, even with overlapping quorums, which is the price of always accepting writes.
    hints:
      - Think about what two successive reads can return.
      - Consider someone who wants to keep account balances in it.
    advice: State the guarantee that you don't offer, because other teams will otherwise assume it.
    learn:
      - question quorum-is-not-linearizable
      - run quorum/new-then-old
    check:
      question: With N=3, R=2 and W=2, a write in progress has reached one replica. A read returns the new value, and read repair runs in the background. What is guaranteed about a second read that starts afterward?
      correct: It returns one of the two values, possibly the old one
      wrong:
        - option: It returns the new value, as the read quorums overlap
          why: They may overlap on a replica that doesn't have the write yet.
        - option: It returns the old value, as the write lacks a quorum
          why: A read that includes the updated replica returns the new value.
        - option: It waits for the write, and then returns the new value
          why: Replicas answer with what they have and don't wait for writes in progress.
      explanation: The second read may reach the two replicas without the write, so reads can go backward in time.

  - id: consensus-alternative
    formerId: wrap.2
    stage: wrap
    weight: should
    level: 5
    term: consensus
    text: Workloads that need conditional writes call for consensus, with a leader for each range of keys.
    hints:
      - Something has to decide the order of writes.
      - Each range can have its own leader, elected by a majority.
    advice: Know when to switch to consensus, because no choice of R and W provides a conditional write.
    learn:
      - lesson raft
    check:
      question: For compare-and-set, each key range becomes a Raft group with one replica in each of three zones. The zone that holds a range's leader is cut off from the other two. After an election, who can complete a compare-and-set on that range?
      correct: Clients that can reach the two connected zones
      wrong:
        - option: Clients that can reach the old leader's zone
          why: The old leader can't reach a majority, so it can't commit.
        - option: Clients on either side of the partition
          why: Both sides could then succeed against the same old value.
        - option: No clients at all until the partition has healed
          why: Two of the three replicas can elect a leader and commit.
      explanation: Consensus provides conditional writes by giving up writes on the minority side.
