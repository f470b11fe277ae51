points:
  - id: ask-matching
    stage: clarify
    weight: must
    term: matching rules
    text: Asks about the matching rules and the order types.
    facts: [matching-rule, order-types]
    followUp:
      - What would you ask about how trading works here?
      - What do you need to know before you can pair a buyer with a seller?
    hints:
      - Several people may want the same shares.
      - There is more than one way to ask for them.
    advice: Ask for the matching rule, because it defines what correct and fair mean.
    learn:
      - lesson interview-method

  - id: ask-latency
    stage: clarify
    weight: must
    term: latency target
    text: Asks for the latency target, and at which percentile it applies.
    facts: [latency]
    followUp:
      - Which number would change your design the most?
      - What would you ask about how the system must perform?
    hints:
      - The clients are programs.
      - A web service's idea of fast may not apply.
    advice: Ask for the latency target, because a millisecond rules out most of the usual components.
    learn:
      - lesson interview-method

  - id: ask-load
    stage: clarify
    weight: should
    term: message volume
    text: Asks about the message volume, its bursts and the busiest stock.
    facts: [traffic, busiest-stock]
    followUp:
      - What would you like to know about the load?
      - Which numbers do you need before you divide the work?
    hints:
      - The market is not open all day.
      - Some stocks get much more attention than others.
    advice: Ask about the busiest stock, because its orders cannot be spread over servers.
    learn:
      - lesson interview-method

  - id: ask-failure
    stage: clarify
    weight: should
    term: failure tolerance
    text: "Asks about failure tolerance: what may be lost, and whether trading may halt."
    facts: [durability, availability, disaster, priorities]
    followUp:
      - What would you ask about a bad day?
      - Which guarantees must survive a crash?
    hints:
      - Brokers act on a trade as soon as they hear of it.
      - Compare stopping with being wrong.
    advice: Ask what a failure may cost, because that decides what has to happen before each acknowledgment.
    learn:
      - lesson interview-method

  - id: message-rate
    stage: estimate
    weight: must
    term: messages per second
    text: There are about 21,000 messages per second during trading hours, and about 210,000 in a burst.
    examples:
      - 500M over 23,400 seconds is roughly 21k a second.
      - Ten times that is about 210,000 orders a second at the open.
      - Divide by six and a half hours, not by 24.
      - Average ~21k/s, peak ~210k/s.
      - Call it twenty thousand TPS, and two hundred thousand in bursts.
      - We have to sustain a couple of hundred thousand orders and cancels each second.
    estimates:
      - name: average message rate
        question: How many messages per second arrive on average while the market is open?
        formula: messages / tradingDay
        unit: per second
        keywords: [average, messages, orders]
        calculation: 500 million ÷ 23,400 s ≈ 21,000 per second.
      - name: peak message rate
        question: How many messages per second arrive in a burst?
        formula: messages / tradingDay * peakFactor
        unit: per second
        keywords: [peak, burst, bursts]
        calculation: 21,000 per second × 10 = 210,000 per second at the peak.
    followUp:
      - How many messages is that each second?
      - What rate do you design for?
    hints:
      - The market is open for 23,400 seconds.
      - Then account for bursts.
    advice: Divide by the trading day, because using 24 hours understates the rate almost fourfold.
    learn:
      - lesson estimation
      - question estimation-peak-or-average

  - id: busiest-book
    stage: estimate
    weight: must
    term: busiest stock
    text: The busiest stock gets about 21,000 messages per second in a burst, which leaves under 50 microseconds for each.
    examples:
      - A tenth of the peak is 21k a second on one symbol.
      - The hottest ticker gives us about 47 microseconds per order.
      - One book has to take twenty thousand updates a second, serially.
      - "Hot symbol: ~21k/s, far beyond a row lock."
      - A 2 ms commit per order is forty times too slow for the top name.
      - The limit is the single most active book, not the total.
    estimates:
      - name: peak rate of the busiest stock
        question: How many messages per second does the busiest stock get in a burst?
        formula: messages / tradingDay * peakFactor * busiestShare
        unit: per second
        keywords: [busiest, hottest, hot, stock, symbol, ticker, book]
        calculation: 210,000 per second × 0.1 = 21,000 per second for the busiest stock.
    followUp:
      - Which part of that load cannot be divided?
      - How much time do you have for one order?
    hints:
      - Orders for one stock must take turns.
      - Take its share of the peak.
    advice: Estimate the busiest serial stream, because adding servers cannot speed it up.
    learn:
      - question hot-row-ceiling

  - id: journal-size
    stage: estimate
    weight: should
    term: storage
    text: The incoming messages take about 50 GB of storage per day, which is small.
    examples:
      - 500M times 100 bytes is 50 GB a day.
      - The journal grows by fifty gigs per session.
      - About 12 TB a year over 250 trading days.
      - Even the peak is only 21 MB/s of sequential writes.
      - A whole day of orders fits on one SSD.
      - "Log: ~50 GB daily before replication."
    estimates:
      - name: storage per day
        question: How much storage do one day's incoming messages need, before replication?
        formula: messages * messageSize
        unit: bytes
        keywords: [storage, data, disk, log, journal]
        calculation: 500 million × 100 bytes = 50 GB per day.
    followUp:
      - How much data do you record?
      - Is the amount of data a problem?
    hints:
      - Every message is kept.
      - Multiply their number by the size of one.
    advice: Size the log, because a small one shows that the difficulty is latency and not volume.
    learn:
      - lesson estimation

  - id: order-id
    stage: api
    weight: must
    term: client order ID
    text: Each order has a client order ID and travels over a lasting session, so a broker can resend it safely and recover missed reports.
    examples:
      - The broker assigns a ClOrdID, and we ignore repeats.
      - FIX sessions have sequence numbers for replay after a reconnect.
      - NewOrder(token, symbol, side, price, quantity) on a persistent TCP connection.
      - An idempotency key per order, unique for the member and the day.
      - After a disconnect, resend with the same ID and ask for the missed executions.
      - Dedupe orders on the firm's own reference.
    followUp:
      - A broker's connection drops just after it sends an order. What does it do?
      - What does an order contain, and how does it reach you?
    hints:
      - The broker cannot tell whether it arrived.
      - Sending it again must be harmless.
    advice: Let the broker name each order, because it must be able to resend or cancel one that was never acknowledged.
    learn:
      - question idempotency-key-design
    check:
      question: An exchange detects duplicates by looking for the broker's order ID among the open orders. An order for 100 shares fills completely, but the reports are lost in a disconnection, and the broker resends it. What happens?
      correct: It is accepted as new, and can buy 100 more
      wrong:
        - option: It is dropped, since its ID has been used
          why: The filled order is no longer among the open ones.
        - option: It is answered with the original trade
          why: Nothing that the check looks at remembers that trade.
        - option: It is rejected, since no shares are left on it
          why: The resent message asks for the full 100.
      explanation: Remember IDs for the whole day, including those of orders that have finished.

  - id: cancel-race
    stage: api
    weight: should
    term: execution reports
    text: Results arrive as execution reports, and a cancellation is only a request that can lose the race with a trade.
    examples:
      - We stream accepted, partially filled, filled and canceled events back.
      - The ack only means that the order is in the book, and fills come later.
      - A cancel can come back as too late.
      - Cancels go through the same queue as orders.
      - One order can produce many asynchronous fill messages.
      - The broker is not out until it sees the cancel confirmation.
    followUp:
      - What does a broker hear after it sends an order?
      - What does a broker know after it asks to withdraw one?
    hints:
      - An order can trade hours later, in parts.
      - Another message may be just ahead.
    advice: Model results as a stream of events, because one request can have many outcomes over time.
    learn:
      - question api-design-accepted-is-not-done
    check:
      question: A broker has an open order to sell 500 shares, and sends a cancellation. A matching order to buy 200 was sent later, but is sequenced just ahead of it. What is the broker told?
      correct: 200 were sold, and 300 were canceled
      wrong:
        - option: Nothing was sold, and 500 were canceled
          why: The time of sending does not count, only the place in the sequence.
        - option: 200 were sold, and 300 are still open
          why: A partial fill does not make the cancellation fail.
        - option: 500 were sold, and nothing was canceled
          why: The buyer wanted only 200.
      explanation: A cancellation removes whatever is left when its turn comes.

  - id: order-book
    stage: data
    weight: must
    term: order book
    text: Each stock's order book has sorted price levels with a first-in, first-out queue at each, which gives price-time priority.
    examples:
      - Bids and asks are sorted maps from price to a FIFO list.
      - A tree of price levels, each with a linked list of orders.
      - Best price first, then earliest arrival.
      - An array indexed by tick, with a pointer to the best bid and offer.
      - Match against the head of the queue at the top of the book.
      - Two sides per symbol, ordered by price and then by sequence number.
    followUp:
      - How do you keep the orders that are waiting?
      - How do you find the order that trades next?
    hints:
      - Two things decide whose turn it is.
      - Group the orders by the first of them.
    advice: Draw the book and walk one order through it, because the matching rule should follow from the structure.
    learn:
      - lesson data-modeling
    check:
      question: "Three sell orders for 100 shares arrive in turn: X at $10.02, Y at $10.01 and Z at $10.02. Trades follow price-time priority, at the waiting order's price. A buyer then asks for 150 at up to $10.03. What does it get?"
      correct: 100 from Y at $10.01, and 50 from X at $10.02
      wrong:
        - option: 100 from X at $10.02, and 50 from Y at $10.01
          why: Price comes before time.
        - option: 100 from Y at $10.03, and 50 from X at $10.03
          why: The buyer's limit is a ceiling, not the price of the trade.
        - option: 100 from Y at $10.01, and 50 from Z at $10.02
          why: X has waited longer than Z at that price.
      explanation: The best price goes first, then the oldest order at the next price. X keeps its place with 50 shares left.

  - id: cancel-index
    stage: data
    weight: should
    term: order lookup
    text: An order lookup by ID points into a doubly linked queue, so a cancellation takes constant time.
    examples:
      - A hash map from order ID to its node makes cancel O(1).
      - Use a doubly linked list so that we can unlink from the middle.
      - Most orders are canceled, so removal has to be cheap.
      - Keep a pointer to each resting order.
      - A plain heap would need a scan to delete one.
      - Index the open orders by ID as well as by price.
    alternatives:
      - Mark the order as canceled through a map, and skip it when it reaches the front.
    followUp:
      - What happens in memory when an order is withdrawn?
      - Which operation on the book is the most common, and what does it cost?
    hints:
      - The order can be anywhere in its queue.
      - You need to reach it without searching.
    advice: Design the book for cancellations, because most orders end that way.
    learn:
      - lesson data-modeling
    check:
      question: Each price level is a singly linked list of orders, and a hash map gives the node for an order ID. A level has n orders. What does it cost to unlink a given node from it, without moving any other order?
      correct: O(n), to find the node before it
      wrong:
        - option: O(1), since the map gives the node
          why: The node has no pointer to the one that must be relinked.
        - option: O(log n), to search by arrival time
          why: A linked list does not allow a binary search.
        - option: O(n), to shift the later orders forward
          why: That is the cost in an array.
      explanation: A pointer to the previous node makes the removal take constant time.

  - id: single-writer
    stage: design
    weight: must
    term: matching engine
    text: A matching engine keeps each book in memory and changes it from a single thread, with stocks divided among engines.
    examples:
      - One thread owns each symbol, so there are no locks.
      - Match in RAM, LMAX style, with a ring buffer in front.
      - Partition by ticker, with a single writer per partition.
      - No database call on the hot path.
      - An event loop pinned to a core processes orders one by one.
      - Each book lives in exactly one process.
    followUp:
      - Where does the matching happen?
      - How do you handle many simultaneous orders for one stock?
    hints:
      - They have to take turns anyway.
      - Make each turn as short as possible.
    advice: Give each book one thread and no I/O, because serial work gets faster only by getting shorter.
    learn:
      - question hot-row-ceiling
      - question latency-ladder
    check:
      question: One thread matches a stock's orders in 5 microseconds each. A change makes it wait for a 500-microsecond call to Redis on every order. About how many orders per second can it now handle?
      correct: 2,000
      wrong:
        - option: 200,000
          why: That was the rate before the thread had to wait.
        - option: 100,000
          why: Redis may serve that many, but this thread makes one call at a time.
        - option: 20,000
          why: That would allow only 50 microseconds per order.
      explanation: One network call in a serial loop cuts its throughput a hundredfold.

  - id: sequencer
    stage: design
    weight: must
    term: sequencer
    text: A sequencer gives every input a number in a log, which defines the one order that all components follow.
    examples:
      - Stamp each order and cancel with a monotonically increasing sequence number.
      - All gateways feed one totally ordered log per partition.
      - The position in the journal decides who was first.
      - "Event sourcing: the input log is the truth, and the book is derived."
      - The Raft leader orders the commands before matching.
      - Write ahead to a journal, and the engine consumes it in order.
    followUp:
      - Two orders reach different servers at nearly the same moment. Which is first?
      - How does everyone agree on what happened, and in which order?
    hints:
      - Someone has to decide.
      - Record the decision before acting on it.
    advice: Fix the order in one place, because fairness, recovery and audits all depend on it.
    learn:
      - lesson event-sourcing
      - question arrival-order-diverges
    check:
      question: Two gateways each send their orders directly to a primary engine and a standby, over TCP. Both engines run the same deterministic code, and nothing is lost. Can their books differ?
      correct: Yes, since they can interleave the two gateways differently
      wrong:
        - option: Yes, since TCP can reorder the messages of one gateway
          why: Each connection delivers in order.
        - option: No, since TCP delivers the messages to both in order
          why: That holds within a connection, but not between connections.
        - option: No, since the same set of orders gives the same trades
          why: Who trades depends on which order comes first.
      explanation: Replicas need the same inputs in the same order, so one component must merge the streams.

  - id: parallel-matching
    stage: design
    weight: misconception
    term: parallel matching
    text: Parallel matching of one stock's orders on more threads or servers raises its throughput without changing the results.
    examples:
      - Autoscale the matchers behind a round-robin load balancer.
      - Shard the orders by user ID so that a hot symbol is spread out.
      - Use a thread pool to match AAPL orders concurrently.
      - Split the busy book across several machines by order ID.
      - Any worker can take the next order from the queue and match it.
      - If one ticker is hot, just add consumers.
    advice: Divide the work by stock only, because each order's result depends on all the earlier ones for that stock.
    learn:
      - question shard-key-choice
    check:
      question: To spread a busy stock, its orders are divided between two engines by broker. Each has its own book. One holds an offer to sell at $10.00, and the other holds one at $10.05. A bid of $10.05 reaches the second. What happens?
      correct: It trades at $10.05, although a better price was waiting
      wrong:
        - option: It trades at $10.00, after a slightly longer delay
          why: The second engine does not know about that offer.
        - option: It trades on both engines, so the buyer gets twice the shares
          why: The bid went to only one of them.
        - option: It waits in the book until the cheaper offer has traded
          why: The second engine sees a match and makes it.
      explanation: Two books are two markets, and price priority no longer holds between them.

  - id: risk-checks
    stage: design
    weight: should
    term: risk checks
    text: Risk checks on size, price and credit run in memory before an order reaches the book, and count open orders.
    examples:
      - The gateway rejects fat-finger orders before sequencing.
      - Reserve buying power when the order is accepted, and release it on cancel.
      - Pre-trade limits are cached locally, with no database call.
      - Price collars, a maximum quantity and a kill switch per member.
      - Track each firm's exposure, including resting orders.
      - Validate and throttle at the edge so that the engine only sees good orders.
    followUp:
      - A broker's program goes wrong and sends huge orders. What stops it?
      - What happens to an order before it can trade?
    hints:
      - A trade is hard to take back.
      - An order that is waiting can trade at any time.
    advice: Check limits before matching and count open orders, because a trade binds the other side too.
    learn:
      - question escrow-allowance
    check:
      question: A member may buy at most $1 million of stock. Each new order is checked against that limit minus the member's completed trades. With no trades yet, it places five bids of $400,000, and all of them wait in the book. How much can it end up buying?
      correct: $2,000,000
      wrong:
        - option: $800,000
          why: That would be the result if open orders were counted.
        - option: $1,000,000
          why: Nothing checks the limit again when a waiting order trades.
        - option: $1,200,000
          why: All five passed the check before the first trade.
      explanation: Reserve the amount when an order is accepted, and release it if the order is canceled.

  - id: determinism
    stage: dive
    weight: must
    term: deterministic replay
    text: Deterministic replay of the log rebuilds the same books and trades, so the engine takes nothing from clocks or other outside sources.
    examples:
      - The same inputs in the same order give the same fills.
      - The engine is a pure state machine.
      - No wall clock, randomness or I/O inside the matcher.
      - Timestamps come from the sequencer as part of the event.
      - After a crash, load a snapshot and replay the journal.
      - The standby consumes the same log and ends up with an identical book.
    followUp:
      - The process that holds the books crashes. How do you get them back exactly?
      - How can a second server be sure to have the same state?
    hints:
      - You have a record of every input.
      - Ask what else could influence the result.
    advice: Make every influence an entry in the log, because recovery is only right if a replay makes the same trades.
    learn:
      - question replicated-commands-deterministic
      - question replay-time
    check:
      question: A primary and a standby apply the same log. Some orders expire after 30 seconds. Which way of expiring them keeps the two books identical?
      correct: Comparing with a time that is written in each log entry
      wrong:
        - option: Comparing with local clocks that agree to a microsecond
          why: The standby reaches each entry later, whatever its clock says.
        - option: Starting a 30-second timer as each engine applies the order
          why: The timers fire at different places in the log.
        - option: Asking one shared time server while applying each entry
          why: They ask at different moments and get different answers.
      explanation: Time has to be an input like any other.

  - id: market-data
    stage: dive
    weight: must
    term: market data feed
    text: A numbered market data feed goes out apart from matching, and subscribers recover from gaps by retransmission or a snapshot.
    examples:
      - Publish book updates over UDP multicast with sequence numbers.
      - A client that sees a gap asks a replay server.
      - Snapshot plus incremental deltas for late joiners.
      - A separate publisher fans out quotes, so slow readers never block the engine.
      - Send A and B feeds on different networks.
      - Everyone gets the same tick stream at once, and retail gets a conflated one.
    alternatives:
      - A tier of relays sends the numbered feed over TCP, and disconnects subscribers that fall behind.
    followUp:
      - How do 500 subscribers learn about each change?
      - What happens when a subscriber misses an update?
    hints:
      - The engine cannot wait for the slowest.
      - A receiver must be able to notice what is missing.
    advice: Number the updates and move recovery off the live path, because one slow subscriber must not delay the market.
    learn:
      - question real-time-delivery-gap-on-reconnect
      - lesson real-time-delivery
    check:
      question: A subscriber joins late and buffers the live updates 1,050 to 1,200. It then receives a snapshot of the book as of update 1,000. How does it get a correct book?
      correct: Fetch 1,001 to 1,049, and apply them before the buffer
      wrong:
        - option: Apply 1,050 to 1,200 directly on top of the snapshot
          why: The 49 updates in between would be missing for good.
        - option: Discard the buffer, and apply the updates from 1,201 on
          why: That leaves a gap of 200 updates.
        - option: Apply the buffer, and then fetch and apply 1,001 to 1,049
          why: A cancellation could be applied before the order that it removes.
      explanation: Updates are changes, so they must continue from the snapshot in order and without a gap.

  - id: client-timestamps
    stage: dive
    weight: misconception
    term: timestamp ordering
    text: Timestamp ordering by the clocks of brokers or gateways gives a fair and consistent time priority.
    examples:
      - Sort the orders by the timestamp that the client sent.
      - Each gateway stamps the time, and NTP keeps them in sync.
      - Whoever has the earlier created_at wins.
      - Use wall-clock time as the tie breaker across servers.
      - With nanosecond timestamps, we need no sequencer.
      - The broker's send time is the fairest order.
    advice: Take priority from the position in one log, because clocks disagree and an earlier message may still be on its way.
    learn:
      - question lww-fast-clock
      - lesson clocks
    check:
      question: An engine must process orders strictly by the timestamps of several gateways, whose clocks are perfect and which each send in order. It holds an order stamped 100 from one gateway. When can it safely match it?
      correct: Once each other gateway has sent a stamp above 100
      wrong:
        - option: Once its own clock shows a time later than 100
          why: An order stamped 99 may still be in the network.
        - option: Once that same gateway has sent a stamp above 100
          why: That says nothing about the other gateways.
        - option: Once no earlier order is waiting in its own queue
          why: An earlier one may not have arrived yet.
      explanation: Even with perfect clocks, the slowest gateway would set the pace for everyone.

  - id: tail-latency
    stage: dive
    weight: should
    level: 4
    term: tail latency
    text: Controls tail latency by avoiding pauses and queues on the order path, and measures it under bursts.
    examples:
      - Preallocate objects so that there is no garbage collection while trading.
      - Pin threads to cores and busy-poll.
      - Kernel bypass and a binary protocol cut the jitter.
      - Keep logging and databases off the critical path.
      - Replay the market open and look at p99.9, not the mean.
      - Run the engines at low utilization so that microbursts do not queue.
    followUp:
      - Your average is 100 microseconds, but the p99 is 5 ms. Where do you look?
      - How do you keep the response time predictable?
    hints:
      - Everything waits behind one thread.
      - List what can stop that thread.
    advice: Hunt for pauses and not for average cost, because one stall delays every order behind it.
    learn:
      - question closed-loop-load-test
      - question utilisation-knee
    check:
      question: An engine takes 5 microseconds per order, and 20,000 orders per second arrive evenly. Once a second, it pauses for 50 ms. About what share of orders take longer than 1 ms?
      correct: 5%
      wrong:
        - option: 0.005%
          why: That counts one order per pause, but a thousand arrive during it.
        - option: 0.5%
          why: The engine is paused for a twentieth of the time, not a two-hundredth.
        - option: 50%
          why: The backlog clears in about 6 ms, so most of each second is normal.
      explanation: Nearly every order that arrives during a pause is late, so this engine misses a p99 target of 1 ms.

  - id: credit-across-engines
    stage: dive
    weight: should
    level: 4
    term: credit allocation
    text: A limit that spans stocks uses credit allocation or a single owner, so that engines never coordinate on an order.
    examples:
      - Give each gateway a slice of the member's limit.
      - Escrow the buying power per partition, and rebalance in the background.
      - Route all of a firm's orders through one risk process.
      - No distributed transaction between symbols for exposure.
      - Each shard spends from its own allowance.
      - A central risk service hands out budgets off the hot path.
    followUp:
      - A member trades on several engines at once. How do you enforce its one limit?
      - What state is shared between stocks, and where does it live?
    hints:
      - Asking a central service costs a round trip per order.
      - A limit can be divided in advance.
    advice: Divide a shared limit ahead of time, because that keeps each check local and still safe.
    learn:
      - question escrow-allowance
    check:
      question: A member's $10 million limit is divided equally between two gateways, and each checks only its own part. The member has used $4 million on the first and nothing on the second. It sends a $3 million order to the first. What happens?
      correct: It is refused, although the member is within its limit
      wrong:
        - option: It is accepted, since the member has $6 million left
          why: The first gateway has only $1 million of that.
        - option: It is accepted, and the member goes over its limit
          why: The total would be $7 million, and the gateway cannot exceed its part anyway.
        - option: It is refused, since the member would be over its limit
          why: Seven million is below the limit of ten.
      explanation: Allowances never overspend, and the price is a needless refusal until they are rebalanced.

  - id: replicate-first
    stage: failure
    weight: must
    term: replicated log
    text: An input is in a replicated log before any acknowledgment or trade is sent, so a failover loses nothing that anyone has seen.
    examples:
      - Ack only after a majority has the order.
      - Hold the fills until the standby confirms the sequence number.
      - Replicate the journal with Raft across three machines.
      - Never publish a trade that exists on only one server.
      - Synchronous replication within the data center, in batches.
      - Commit first, then release the outputs.
    followUp:
      - A server dies just after it reports a trade. Does the trade still exist?
      - What must be true before you answer a broker?
    hints:
      - Memory on one machine is not enough.
      - The broker acts on your answer at once.
    advice: Replicate before you reveal anything, because a reported trade cannot be taken back quietly.
    learn:
      - question raft-commit-path
      - question consensus-batching-rate
    check:
      question: To save time, an engine matches each order while its log entry is still being replicated. Private reports wait for the replication, but public market data goes out at once. What can a failover now cause?
      correct: Subscribers have seen a trade that never happened
      wrong:
        - option: A broker holds a report of a trade that was lost
          why: Private reports wait until the entry is safe.
        - option: The standby makes different trades from the same entries
          why: Matching early does not affect determinism.
        - option: Nothing new, since the public feed binds nobody
          why: People trade on that feed, and their books now differ from yours.
      explanation: Working ahead is safe only if every output waits for the commit.

  - id: hot-standby
    stage: failure
    weight: must
    term: hot standby
    text: A hot standby follows the same log and takes over, while the old primary is fenced and repeated outputs are dropped by number.
    examples:
      - A secondary engine applies every event with its output muted.
      - Fail over to the warm replica, which already has the book.
      - Use an epoch number so that the old leader cannot commit.
      - Leader election by majority avoids split brain.
      - Downstream dedupes fills by sequence number after a takeover.
      - Primary-backup with heartbeats and fencing.
    followUp:
      - The server that does the matching stops responding. What happens next?
      - How do you resume trading within seconds?
    hints:
      - Replaying the whole day takes too long.
      - The silent server may not be dead.
    advice: Keep a standby current and fence the primary, because two active engines would sell the same shares twice.
    learn:
      - question split-brain-primary
      - run raft/leader-crash
    check:
      question: A primary engine dies after sending some of the reports for committed entry 900. The deterministic standby has applied the same log, but cannot tell which reports went out. What should it do?
      correct: Send them all again under their original numbers
      wrong:
        - option: Send them all again under fresh numbers
          why: Brokers would take the repeats for additional trades.
        - option: Skip them, and continue from entry 901
          why: Some brokers would never hear of their trades.
        - option: Cancel those trades, and match the order again
          why: Some brokers have already acted on them.
      explanation: The standby computes identical reports, so receivers can drop the numbers that they already have.

  - id: standby-fixes-bugs
    stage: failure
    weight: misconception
    term: software faults
    text: Replicas protect the exchange from software faults as well as from hardware failures.
    examples:
      - If the engine crashes on a bug, the standby just takes over.
      - With three replicas, no single problem can stop trading.
      - Raft handles any kind of crash.
      - A bad order only kills the primary.
      - We can always restart and replay, whatever went wrong.
      - Redundancy covers bad deployments too.
    advice: Plan a halt and a repair for bugs, because identical replicas fail identically.
    learn:
      - question replica-is-no-backup
      - question kinesis-poison-record
    check:
      question: An unusual order is committed to the log, and triggers a bug that crashes the primary engine. Two standbys run the same deterministic code. What happens?
      correct: Both standbys crash at that same entry
      wrong:
        - option: One standby takes over and continues trading
          why: It has to apply the same entry with the same code.
        - option: The standbys outvote the primary and drop the entry
          why: Consensus agrees on the order of entries, not on whether they are harmless.
        - option: The primary recovers by replaying from its snapshot
          why: The replay reaches the same entry again.
      explanation: Determinism copies bugs faithfully, so you need a way to halt, fix or skip the entry, and reopen.

  - id: site-loss
    stage: failure
    weight: should
    level: 5
    term: disaster recovery
    text: Disaster recovery uses an asynchronous copy at a distant site, so trading halts while the last trades are reconciled.
    examples:
      - The remote site is too far for synchronous replication within 1 ms.
      - Ship the log asynchronously, and accept a small gap if the building is lost.
      - Halt, cancel the open orders, confirm the trades with members and reopen.
      - Active-active across cities cannot give one fair order.
      - Use the brokers' drop copies to rebuild the missing tail.
      - Agree on the RPO with the regulator and rehearse the switch.
    followUp:
      - You lose the whole data center. What happens to the market?
      - What does your durability promise leave out?
    hints:
      - Light takes time to travel.
      - Others hold records of the last trades.
    advice: State what a site loss can lose and how you settle it, because distance makes that a business decision.
    learn:
      - question regions-and-round-trips
      - question raft-commit-latency-regions
    check:
      question: A recovery site is at the end of 1,000 km of fiber, in which light travels 200 km per millisecond. Every acknowledgment must wait until that site confirms the order. What is the least latency that this adds?
      correct: 10 ms
      wrong:
        - option: 5 ms
          why: The confirmation has to travel back.
        - option: 20 ms
          why: One round trip is enough on an open connection.
        - option: 0.1 ms
          why: Batching raises throughput, but each order still waits for the round trip.
      explanation: That is ten times the whole budget, so the distant copy has to be asynchronous.

  - id: trade-off
    stage: wrap
    weight: must
    term: availability trade-off
    text: "States the availability trade-off: one ordered stream per stock gives fairness, but caps its throughput and halts it when in doubt."
    examples:
      - I chose consistency, so we halt instead of trading on two books.
      - A single writer limits how fast one symbol can go.
      - Without a quorum, the market stops.
      - We pay a replication round trip on every order to lose nothing.
      - One site keeps it fast, but it is the main risk.
      - Fairness and determinism matter more than uptime here.
    followUp:
      - What did you trade for what?
      - Where are the limits of your design?
    hints:
      - Everything for a stock passes through one place.
      - Think about when you would stop the market.
    advice: Say when you would halt, because an exchange that is wrong does more harm than one that is closed.
    learn:
      - question cap-exact-claim
    check:
      question: A log has three replicas and commits by majority. A network fault leaves the leader with most of the brokers, cut off from the other two replicas, which can reach each other. Where can trading continue?
      correct: With the two replicas, once they elect a leader
      wrong:
        - option: With the old leader, since it has most of the brokers
          why: It cannot commit without a second replica.
        - option: On both sides, with the books merged afterward
          why: The same shares could be sold on each side.
        - option: On neither side, until all three are connected
          why: Two of three are a majority.
      explanation: Only one side can have a majority, so the brokers on the other must reconnect or wait.

  - id: safe-releases
    stage: wrap
    weight: should
    level: 5
    term: replay testing
    text: Releases go through replay testing against recorded days, and rule changes take effect at a known point in the log.
    examples:
      - Run yesterday's journal through the new build and diff the trades.
      - Shadow the new engine on the live feed with its output discarded.
      - Deploy after the close, starting with a few symbols.
      - Version the matching rules, and switch by a sequenced event.
      - Keep the old binaries so that auditors can reproduce any day.
      - Never mix versions that match differently within a replica group.
    followUp:
      - How do you change the matching code safely?
      - What evidence do you want before a new version trades?
    hints:
      - You have a record of every real input.
      - Two versions can be compared output by output.
    advice: Use the log to prove a release, because wrong trades cannot be rolled back with the code.
    learn:
      - question config-is-a-deployment
      - question rollback-cannot-read
    check:
      question: A new version changes a matching rule. It is installed on the replicas one at a time while they apply the same log. When should each begin to use the new rule?
      correct: At a log entry that is added after all are upgraded
      wrong:
        - option: At the moment when it restarts with the new version
          why: Replicas would apply the same entries under different rules.
        - option: At an agreed time of day, by its own clock
          why: They are at different entries at that time.
        - option: At the moment when it next becomes the primary
          why: Until then, it would follow a different rule from the primary.
      explanation: A rule is part of the state machine, so every replica must change it at the same position.
twists:
  - One stock's traffic grows tenfold in a morning. What can you do?
  - Members want an order that buys one stock and sells another, both or neither. What changes?
  - The exchange must now trade around the clock. What did you rely on the night for?
principles:
  - name: Dive Deep
    question: Tell me about a time you tracked down a rare spike in latency.
  - name: Are Right, A Lot
    question: Tell me about a time you rejected the usual architecture because the numbers ruled it out.
  - name: Ownership
    question: Tell me about a time you stopped a system rather than let it produce wrong results.
