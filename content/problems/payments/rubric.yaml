points:
  - id: ask-processor
    formerId: clarify.1
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: payment processor
    text: Asks whether an external payment processor charges the cards and keeps the card numbers.
    facts: [processor, card-data]
    hints:
      - Someone has to talk to the banks.
      - Some companies do that for everyone.
    advice: Ask who charges the cards, because an external processor decides both your failure modes and your compliance scope.

  - id: ask-correctness
    formerId: clarify.2
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: double charge
    text: Asks whether a double charge is worse than a slow purchase.
    facts: [double-charge, priorities, consistency]
    hints:
      - Compare two unhappy readers.
      - One waited a while, and the other found a surprise on a statement.
    advice: Ask which error is worse, because that tells you what to do when an outcome is uncertain.

  - id: ask-refunds
    formerId: clarify.3
    stage: clarify
    weight: should
    term: refunds
    text: Asks about refunds, and whether the book opens before the payment completes.
    facts: [refunds, book-access]
    hints:
      - Not everyone likes the book.
      - Money can move in both directions.
    advice: Ask about refunds and delivery early, because they add states to every purchase.

  - id: ask-volume
    formerId: clarify.4
    stage: clarify
    weight: should
    term: purchase volume
    text: Asks about the purchase volume and its peak.
    facts: [traffic]
    hints:
      - Start with a daily total.
      - Every day has a busiest hour.
    advice: Ask for the volume and the peak, because they show whether scale is the hard part at all.

  - id: payment-rate
    formerId: estimate.1
    stage: estimate
    weight: must
    term: purchases per second
    text: There are about 230 purchases per second on average, and about 1,200 at the peak.
    estimates:
      - name: average purchase rate
        question: How many purchases per second are there on average?
        formula: purchases / day
        unit: per second
        keywords: [average, purchases, payments, transactions, tps]
        calculation: 20 million ÷ 86,400 s ≈ 230 per second.
      - name: peak purchase rate
        question: How many purchases per second are there in the busiest hour?
        formula: purchases / day * peakFactor
        unit: per second
        keywords: [peak, busiest, busy]
        calculation: 230 per second × 5 ≈ 1,200 per second.
    hints:
      - A day has 86,400 seconds.
      - Then account for the busiest hour.
    advice: Convert the daily total to a peak rate, because that is what you compare with a database's capacity.
    learn:
      - lesson estimation
      - question daily-users-to-rate

  - id: modest-load
    formerId: estimate.2
    stage: estimate
    weight: must
    term: single database
    text: That load fits a single database, so the hard part is correctness and not scale.
    hints:
      - Compare it with what one good database can write.
      - That is thousands of transactions per second.
    advice: Draw a conclusion from your estimate, because needless sharding makes financial transactions harder.
    learn:
      - question shard-or-not
    check:
      question: A single database takes 1,200 purchases per second with ease. A release makes every purchase also update one shared revenue row, whose lock is held for 5 ms until the commit. What is the most purchases per second that it can now commit?
      correct: "200"
      wrong:
        - option: "1,200"
          why: The purchases now take turns on one lock, whatever capacity is spare.
        - option: "600"
          why: The limit comes from the time that the lock is held, not from the extra write.
        - option: 200 per core
          why: More cores don't let two transactions hold the same row lock.
      explanation: One hot row serializes the whole load, so append entries and sum them later.

  - id: storage
    formerId: estimate.3
    stage: estimate
    weight: should
    term: storage
    text: At about 2 KB per purchase, storage grows by 40 GB per day and must be kept for years.
    estimates:
      - name: storage per day
        question: How much new data is stored per day, before replication?
        formula: purchases * purchaseSize
        unit: bytes
        keywords: [storage, data, disk, store]
        calculation: 20 million × 2 KB = 40 GB per day.
    hints:
      - Auditors want to see old payments.
      - Multiply the number of purchases by the size of one.
    advice: Estimate storage over the retention period, because it outgrows one database long before the write rate does.

  - id: idempotency-key
    formerId: design.2
    stage: api
    weight: must
    term: idempotency key
    text: Every purchase carries an idempotency key that the device creates and that follows it all the way to the processor.
    alternatives:
      - Create a payment intent first, and confirm it by its ID.
      - Derive the key from the reader, the book and a purchase sequence number.
    hints:
      - There are two requests but only one intention.
      - Something has to show that they belong together.
    advice: Have the client name each purchase, because only the client knows whether a request is a retry.
    learn:
      - question idempotency-key-design
    check:
      question: A device bought a $10 book with idempotency key K. Because of a bug, it now sends K again with a request for a different, $25 book. What should the API do?
      correct: Return an error, without making a new charge
      wrong:
        - option: Return the stored success, without making a new charge
          why: The device would believe that it had bought the second book.
        - option: Charge $25, and record it as a separate purchase
          why: One key would name two purchases, and the processor would see K reused.
        - option: Charge $15, and update the first purchase
          why: A key identifies a repeat. It isn't a way to edit a purchase.
      explanation: Store a fingerprint of the request with its key, and reject a reuse that doesn't match.

  - id: async-status
    stage: api
    weight: should
    term: pending status
    text: The purchase call returns a payment ID with a pending status, and the device polls or is notified of the result.
    alternatives:
      - Wait briefly for the result, and fall back to a pending response that can be polled.
    hints:
      - The outcome may not be known yet.
      - The device needs a way to ask again later.
    advice: Make "not known yet" part of the API, because clients otherwise show a slow charge as a failure.
    learn:
      - question queue-or-call
    check:
      question: A purchase returned a payment ID with a pending status. The device has polled for 30 seconds, the status is still pending, and the reader wants to leave the screen. What should the device do?
      correct: Show it as processing, and check the same ID later
      wrong:
        - option: Show it as failed, and offer the Buy button again
          why: The charge can still succeed, so the reader could pay twice.
        - option: Show it as paid, and stop checking on it
          why: The card can still be declined.
        - option: Show it as processing, and resubmit it with a new key
          why: A new key creates a second purchase.
      explanation: Only the server can end a pending payment, however long the device has waited.

  - id: ledger
    formerId: design.3
    stage: data
    weight: must
    term: double-entry ledger
    text: An append-only, double-entry ledger records each movement of money as entries that sum to zero.
    hints:
      - Accountants solved this centuries ago.
      - Money never appears or disappears. It only moves.
    advice: Record money as balanced, immutable entries, because errors then become visible and history can be audited.
    learn:
      - lesson event-sourcing
      - run event-sourcing/append-and-project
    check:
      question: A $10 sale was recorded as a debit to receivables and a credit to revenue. The reader returns the book. How do you record that?
      correct: Add a $10 debit and a $10 credit that reverse the sale
      wrong:
        - option: Set the $10 debit and the $10 credit to zero, with a timestamp
          why: That erases the fact that the money moved.
        - option: Add a single entry of minus $10 to the revenue account
          why: A single entry leaves the books out of balance.
        - option: Mark both original entries as deleted, and keep the rows
          why: Totals for a closed period would change after the fact.
      explanation: A refund is a new movement of money, so it gets its own balanced entries.

  - id: state-machine
    formerId: design.1
    stage: data
    weight: must
    term: state machine
    text: A purchase is a state machine (pending, charged, failed, refunded) that is saved before the processor is called.
    alternatives:
      - Append a PaymentRequested event to a durable log before calling the processor.
    hints:
      - Imagine a power failure during the call to the processor.
      - Record what you are about to do.
    advice: Save the intent before you charge, because a crash otherwise leaves a charge that you know nothing about.
    learn:
      - question saga-step-timeout
      - run saga/orchestrator-crash
    check:
      question: A server commits a purchase as pending, calls the processor and then commits it as charged. Which two moments for a crash leave the same state in your database, although only one of them took the reader's money?
      correct: Just before the call, and just after its success
      wrong:
        - option: Just before the first commit, and just after it
          why: Neither took any money, and only one leaves a row.
        - option: Just before the second commit, and just after it
          why: Both took the money, and the states differ.
        - option: Just before the call, and just after the second commit
          why: One leaves the row pending, and the other leaves it charged.
      explanation: The state machine records that a charge may exist, so recovery has to resolve it with the processor.

  - id: float-amounts
    stage: data
    weight: misconception
    term: floating-point amounts
    text: Floating-point amounts are accurate enough for money.
    advice: Store integer minor units or exact decimals with a currency, because binary floating point can't represent most prices.
    check:
      question: Amounts are stored in dollars as 64-bit floats. A nightly job checks that millions of debits and credits sum to exactly zero. The entries are all correct. What happens?
      correct: It can fail, because most cent values are stored inexactly
      wrong:
        - option: It passes, because doubles can hold two decimal places exactly
          why: A value such as 0.10 has no exact binary representation.
        - option: It passes, because every debit has an equal credit
          why: The running sum is rounded at each step, so the errors need not cancel.
        - option: It can fail, because the running total overflows a double
          why: Doubles reach about 10^308, so range isn't the problem.
      explanation: Rounding errors accumulate in a floating-point sum. Integer cents add up exactly.

  - id: outbox
    formerId: design.4
    stage: design
    weight: should
    term: outbox
    text: A transactional outbox saves the purchase and the message that starts its charge in one transaction.
    alternatives:
      - Workers poll the payments table for pending rows, so there is no separate message.
    hints:
      - Two systems don't share a transaction.
      - The message can start out in the same database.
    advice: Commit the record and its message together, because a crash between two writes strands the purchase.
    learn:
      - question outbox-dual-write
    check:
      question: An outbox relay reads unsent rows, publishes each to a standard queue and then marks it as sent. It crashes after publishing a purchase's message and before marking the row. What happens when it restarts?
      correct: It publishes that message a second time
      wrong:
        - option: It skips that row as already published
          why: The row is its only record, and that still says unsent.
        - option: It finds that the publish was rolled back
          why: The queue isn't part of the database transaction.
        - option: It finds that the purchase was rolled back
          why: The purchase committed before the relay ever saw the row.
      explanation: An outbox delivers at least once, so the worker that charges must be idempotent.

  - id: async-workers
    stage: design
    weight: must
    term: durable queue
    text: Workers call the processor from a durable queue, so its latency doesn't hold up purchase requests.
    alternatives:
      - A durable workflow engine makes the call.
      - Non-blocking calls with a short deadline, and background completion for the slow ones.
    hints:
      - The processor is sometimes slow.
      - The reader's request doesn't have to stay open.
    advice: Take the processor off the request path, because its slowest calls otherwise set your latency and use up your threads.
    learn:
      - question slow-partner-threads
    check:
      question: Purchases arrive at 1,200 per second, and each holds one of 1,000 threads while the processor responds. Its average latency rises from 0.6 s to 2 s. What happens?
      correct: Only 500 per second complete, since threads run out
      wrong:
        - option: All 1,200 per second complete, each about 1.4 s later
          why: That would take 2,400 threads.
        - option: Only 1,000 per second complete, one for each thread
          why: Each thread now finishes one purchase every two seconds.
        - option: All 1,200 per second complete, since waiting uses no CPU
          why: A waiting thread is still unavailable to other requests.
      explanation: By Little's law, 1,000 threads ÷ 2 s = 500 purchases per second.

  - id: store-cards
    formerId: design.5
    stage: design
    weight: misconception
    term: card number storage
    text: Card number storage belongs in our own database.
    advice: Keep only the processor's token, because any system that handles card numbers falls under PCI DSS.
    check:
      question: One-tap purchases need a saved card, and you want as few systems as possible in PCI DSS scope. What do you store?
      correct: A token that the processor issued after collecting the card
      wrong:
        - option: The card number, encrypted under a key that you keep in KMS
          why: Systems that can decrypt card numbers are still in scope.
        - option: A salted hash of the card number, along with the expiration date
          why: You can't charge a hash.
        - option: The card number and the security code in two separate databases
          why: The security code may not be stored after authorization at all.
      explanation: With tokenization, card numbers go straight to the processor and never reach your servers.

  - id: exactly-once-queue
    stage: design
    weight: misconception
    term: exactly-once delivery
    text: A queue with exactly-once delivery prevents double charges by itself.
    advice: Make the charge itself idempotent, because a broker's guarantees don't cover calls to other systems.
    learn:
      - question exactly-once-claim
    check:
      question: A worker takes a message from an SQS FIFO queue, charges the card with no deduplication key and crashes before deleting the message. What happens next?
      correct: Another worker receives it and charges the card again
      wrong:
        - option: The queue drops it, as it has already been delivered once
          why: A message stays in the queue until it is deleted.
        - option: The queue suppresses it within the deduplication window
          why: That window applies to sending, not receiving.
        - option: The queue moves it straight to the dead-letter queue
          why: That happens only after the configured number of receives.
      explanation: The queue can't know that the charge happened, so the processor has to recognize the repeat.

  - id: unknown-outcome
    formerId: dive.1
    stage: dive
    weight: must
    term: unknown outcome
    text: After a timeout, the charge has an unknown outcome, so we retry with the same key and the processor returns the original result.
    alternatives:
      - Look up the charge by our reference until the processor reports a final result.
    hints:
      - There are two possibilities, and you can't tell them apart.
      - Find an action that is right in both.
    advice: Treat a timeout as an unknown outcome, because guessing either way loses money or charges someone twice.
    learn:
      - question saga-step-timeout
      - run saga/late-original
    check:
      question: The processor deduplicates charges by key. A charge with key K times out. You look up K at once, and the processor says "not found". What is the safe next step?
      correct: Send the charge again with key K
      wrong:
        - option: Send the charge again with a new key
          why: The original may still be in transit, and then both would succeed.
        - option: Mark the purchase failed and close it
          why: The original may still arrive and charge the card.
        - option: Refund K and charge with a new key
          why: There is nothing to refund yet, and the original may still arrive.
      explanation: '"Not found" only describes that moment. Reusing K is safe whether or not the original arrives.'

  - id: unique-key
    formerId: dive.2
    stage: dive
    weight: must
    term: unique constraint
    text: A unique constraint on the key lets only one request in, and a duplicate gets the first one's stored response.
    alternatives:
      - Route each key to a single writer that records it durably before acting.
    hints:
      - Something has to decide which came first.
      - A database can refuse the second of two equal values.
    advice: Claim the key with one atomic insert, because checking first and writing later lets both duplicates through.
    learn:
      - question idempotency-key-design
      - question dynamodb-unique-email
    check:
      question: In PostgreSQL, request A inserts an idempotency key under a unique constraint and hasn't committed yet. Request B inserts the same key. A then rolls back. What happens to B's insert?
      correct: It waits for A, and then it succeeds
      wrong:
        - option: It fails at once as a duplicate
          why: The conflict isn't final until A commits.
        - option: It succeeds at once, without waiting
          why: The unique index takes uncommitted inserts into account.
        - option: It waits for A, and then it fails
          why: A's rollback leaves no row to conflict with.
      explanation: The constraint makes the duplicate wait for the first outcome, so a failed attempt doesn't use up the key.

  - id: refund-compensation
    formerId: dive.3
    stage: dive
    weight: should
    term: saga
    text: Charging and delivering form a saga, whose compensation is a refund that is retried until it succeeds.
    alternatives:
      - Authorize first, deliver the book and then capture, voiding the authorization if delivery fails.
    hints:
      - You can't roll back another company's system.
      - The corrective step can fail too.
    advice: Define a durable compensation for the charge, because no transaction spans the processor and the library.
    learn:
      - run saga/orchestrated-compensate
      - question saga-pivot-step
    check:
      question: A saga charges the card and then asks another service to deliver the book. That call times out, and you decide to refund. What must the compensation also do so that the reader doesn't keep a free book?
      correct: Revoke the delivery and block any late attempt
      wrong:
        - option: Check once that the book isn't delivered yet
          why: The request may still be in flight and succeed after the check.
        - option: Roll back the transaction that saved the charge
          why: It has committed, and it doesn't control the delivery service.
        - option: Close the connection that the delivery call used
          why: The service can finish a request after its caller has gone.
      explanation: A step that timed out may still take effect, so a saga has to compensate for it too.

  - id: webhooks
    formerId: dive.4
    stage: dive
    weight: should
    level: 4
    term: webhooks
    text: The processor's webhooks can arrive late, twice or out of order, so they are deduplicated and may only move a payment forward.
    alternatives:
      - Ignore the webhook's contents and fetch the charge's current state from the processor.
    hints:
      - They travel over the same unreliable network.
      - Consider their number and their order.
    advice: Apply webhooks through the state machine, because duplicates and reordering are normal.
    learn:
      - run saga/duplicate-message
    check:
      question: A payment is already marked refunded when a correctly signed "charge succeeded" webhook for it arrives. What should the handler do?
      correct: Return 200 and leave the payment as refunded
      wrong:
        - option: Return 200 and mark the payment as charged
          why: The newest delivery isn't necessarily the newest event.
        - option: Return 500 and let the processor resend it
          why: It will be just as outdated on every retry.
        - option: Return 200 and issue another refund for the charge
          why: This is old news about the same charge.
      explanation: A late or repeated event is acknowledged, and it must not move the state backward.

  - id: timeout-is-failure
    formerId: dive.5
    stage: dive
    weight: misconception
    term: payment timeout
    text: A payment timeout means that the charge failed, so the reader can be asked to pay again.
    advice: Keep a timed-out purchase pending, because the processor may have charged the card anyway.
    learn:
      - run saga/late-original
    check:
      question: Your call to the processor times out after ten seconds, and your HTTP client closes the connection. What do you know about the charge?
      correct: It may have happened, and if not, it still could
      wrong:
        - option: It was canceled, and the processor will undo it
          why: The processor can finish the work without you.
        - option: It failed, since a success would have been reported
          why: The acknowledgment can be lost.
        - option: It may have happened, but if not, it never will
          why: A delayed request can be processed after you give up.
      explanation: A timeout only tells you that you stopped waiting.

  - id: reconciliation
    formerId: failure.1
    stage: failure
    weight: must
    term: reconciliation
    text: Regular reconciliation of the processor's report against the ledger finds errors on either side.
    hints:
      - Two parties keep records.
      - Put them side by side.
    advice: Compare your books with the processor's, because internal checks can't see a charge that you never recorded.
    check:
      question: A bug charged some cards without writing anything to your database. Which check finds those charges?
      correct: Looking up each line of the processor's report in your records
      wrong:
        - option: Looking up each of your payments in the processor's report
          why: These charges aren't among your payments.
        - option: Verifying that your debits and credits add up to zero
          why: The books still balance when both entries are missing.
        - option: Querying the processor about each payment that is still pending
          why: There is no pending row for these charges.
      explanation: Only the processor knows about them, so reconciliation has to run in both directions.

  - id: processor-outage
    formerId: failure.2
    stage: failure
    weight: must
    term: exponential backoff
    text: While the processor is down, purchases stay pending and are retried with exponential backoff, so none are lost.
    hints:
      - The intent to pay is already saved.
      - Think about the moment when it comes back.
    advice: Hold the work durably and pace the retries, because a flood of them can take down a recovering processor.
    learn:
      - run timeout-retry/full-jitter
      - question retry-where
    check:
      question: After an outage, 800,000 purchases are pending. New ones arrive at 230 per second, and the processor allows 3,000 calls per second. How do you recover?
      correct: Send 2,500 calls per second until the backlog is gone
      wrong:
        - option: Send 6,000 calls per second and retry the rejections
          why: Half of the calls are rejected, and their retries add to the load on a recovering processor.
        - option: Send 230 calls per second until the backlog is gone
          why: New purchases use all of that, so the backlog never shrinks.
        - option: Fail the backlog and ask those readers to buy again
          why: Some may already have been charged, and the rest are lost sales.
      explanation: At 2,500 calls per second, the backlog clears in about six minutes without exceeding the limit.

  - id: second-processor
    formerId: failure.3
    stage: failure
    weight: should
    level: 4
    term: second processor
    text: A second processor takes only payments that certainly never reached the first.
    hints:
      - Think about the payments that are already on their way.
      - The two providers know nothing about each other.
    advice: Reroute only unsent payments, because one processor can't deduplicate another's charges.
    check:
      question: A payment may move to a second processor only if the first certainly didn't charge it. Which history at the first processor makes that safe?
      correct: One attempt, whose connection was refused
      wrong:
        - option: One attempt, which returned a 504
          why: A gateway can time out while the charge completes behind it.
        - option: One attempt, whose connection was reset after sending
          why: The request may have been processed before the reset.
        - option: A timeout, then a retry whose connection was refused
          why: The retry never arrived, but the first attempt may have.
      explanation: Every attempt must be known to have failed, because the two processors don't share idempotency keys.

  - id: alarms
    formerId: failure.4
    stage: failure
    weight: should
    term: pending payment age
    text: Alarm on the highest pending payment age, and page on any imbalance in the books.
    hints:
      - It isn't the load.
      - One number should stay at zero, and another should stay small.
    advice: Alarm on stuck payments and broken invariants, because neither shows up as an HTTP error.
    learn:
      - question what-deserves-a-page
    check:
      question: An alarm fires when any pending payment's updated_at is over 15 minutes old. A bug leaves one payment pending forever, and a retry sets its updated_at every five minutes. When does the alarm fire?
      correct: Not while the retries continue
      wrong:
        - option: About 15 minutes after the purchase
          why: Each retry resets the age that the alarm measures.
        - option: About 15 minutes after the first retry
          why: The later retries reset it as well.
        - option: Once on each of the retries
          why: The measured age never gets past five minutes.
      explanation: Measure a pending payment's age from its creation, because activity isn't progress.

  - id: region-failover
    stage: failure
    weight: should
    level: 5
    term: Regional failover
    text: After a Regional failover, payments in the replication gap are recovered from the processor, and keys that don't depend on lost state prevent second charges.
    alternatives:
      - Commit payments synchronously to a quorum of Regions.
    hints:
      - The standby may not know about a purchase that was charged.
      - The device will retry it there.
    advice: Design deduplication to survive lost writes, because a failover forgets the most recent purchases just as devices retry them.
    learn:
      - question home-region-per-account
      - question async-replication-loss
    check:
      question: A purchase is charged, and its Region fails before the row replicates. The device retries in the standby Region. Which key, sent to the processor, prevents a second charge?
      correct: A hash of the reader's ID and the device's request key
      wrong:
        - option: A random UUID that is saved in the payment's row
          why: The row was lost, so the standby generates a new UUID.
        - option: A hash of the reader's ID and the row's sequence number
          why: The standby may assign a different number.
        - option: A hash of the reader's ID and the time of arrival
          why: The retry arrives at a different time.
      explanation: A key that is derived only from the request comes out the same in any Region.

  - id: remaining-risk
    formerId: wrap.1
    stage: wrap
    weight: must
    term: remaining risk
    text: Names the greatest remaining risk, such as depending on one processor or retrying after its keys expire.
    hints:
      - Ask where someone could still pay twice.
      - Consider what you depend on and don't control.
    advice: Name the limits of your guarantees, because every safeguard rests on an assumption.
    learn:
      - question payment-api-retries
    check:
      question: The processor remembers idempotency keys for 24 hours. An operator replays three-day-old charge messages whose outcomes were never recorded. What is the risk?
      correct: The processor charges some of the cards a second time
      wrong:
        - option: The processor rejects the messages as having expired keys
          why: A forgotten key looks like a new one.
        - option: The processor returns the three-day-old results
          why: It no longer associates those results with the keys.
        - option: The ledger gets duplicates, but no money moves
          why: The processor treats each one as a new charge.
      explanation: Idempotency has a time limit, so look up an old charge before you resend it.

  - id: trade-off
    formerId: wrap.2
    stage: wrap
    weight: should
    term: consistency trade-off
    text: 'States the consistency trade-off: correctness over speed, so readers sometimes see "processing".'
    hints:
      - Think about what readers see when things are slow.
      - That wait buys you something.
    advice: Say what correctness costs, because a trade-off that you name is more convincing than a perfect design.
    learn:
      - question pacelc-else-branch
    check:
      question: The payments database is failing over, so you have nowhere durable to write for 40 seconds. The processor is healthy. No charge may go unrecorded, and no acknowledged purchase may be lost. What do you do with new purchases?
      correct: Refuse them with a 503, and let the devices send them again
      wrong:
        - option: Charge the cards, and write the records once the database is back
          why: A crash would leave charges with no record.
        - option: Accept them with a 202, and charge the cards after the failover
          why: Until then, the purchase exists only in memory, so a crash loses it.
        - option: Charge the cards, and write the records to a read replica
          why: A replica doesn't accept writes.
      explanation: Without a durable record, a short delay is better than an untracked charge.

  - id: ledger-migration
    stage: wrap
    weight: should
    level: 5
    term: shadow mode
    text: Changes to the money path run in shadow mode and are compared with the old system before a gradual, reversible cutover.
    hints:
      - You need evidence before you trust the new system.
      - Only one of the two may have real effects.
    advice: Prove a new money path against the old one first, because wrong charges can't be rolled back with a deployment.
    learn:
      - question move-a-live-table
    check:
      question: A new ledger runs in shadow mode, applying the same ordered events as the old one after a varying delay. Their balances differ on busy accounts whenever you look. Which comparison separates real bugs from that delay?
      correct: Balances as of the same event in both
      wrong:
        - option: Balances read at the same instant in both
          why: At any instant, the new ledger has applied fewer events.
        - option: Balances with a 1% tolerance between them
          why: That hides small bugs, and a delayed large payment still trips it.
        - option: Each ledger's debits against its own credits
          why: A ledger can balance while it posts to the wrong account.
      explanation: Compared at the same position in the stream, the two ledgers must match to the cent.
