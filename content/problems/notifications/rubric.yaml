points:
  - id: ask-urgency
    formerId: clarify.1
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: notification priority
    text: "Asks about notification priority: whether some notifications are urgent while others can wait."
    facts: [urgency, latency]
    followUp:
      - What would you like to know about the messages themselves?
      - Would you treat everything that the teams send alike?
    hints:
      - Compare a login code with a newsletter.
      - One of them is worthless after five minutes.
    advice: Ask which messages are urgent, because that decides what must be isolated from what.

  - id: ask-channels
    formerId: clarify.2
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: delivery channels
    text: Asks which delivery channels are needed and how many notifications they carry.
    facts: [channels, traffic, campaigns]
    followUp:
      - What would you ask about how much we send, and how?
      - What do you need to know to size this?
    hints:
      - There are several ways to reach a customer.
      - A campaign looks very different from a normal day.
    advice: Ask for the channels and the volume, because each channel has its own provider, speed and price.

  - id: ask-duplicates
    formerId: clarify.3
    stage: clarify
    weight: should
    term: duplicate notifications
    text: Asks whether duplicate notifications are worse than lost ones.
    facts: [duplicates, durability]
    followUp:
      - What would you ask about the guarantees that we give?
      - Which mistakes can this service afford?
    hints:
      - After a timeout, you either send again or you don't.
      - One risks too many messages, and the other too few.
    advice: Ask whether loss or duplication is worse, because a timeout forces you to risk one of them.

  - id: ask-preferences
    formerId: clarify.4
    stage: clarify
    weight: should
    term: opt-outs
    text: Asks whether customers can set opt-outs and quiet hours.
    facts: [preferences]
    followUp:
      - What would you ask from the recipient's point of view?
      - Does the customer have any say in this?
    hints:
      - Some messages are unwanted, and others are unwanted right now.
      - It may be 3 a.m. where they live.
    advice: Ask about opt-outs and quiet hours, because they are legal and product requirements on every send.

  - id: average-rate
    formerId: estimate.1
    stage: estimate
    weight: must
    learn: [lesson estimation]
    term: average send rate
    text: Three hundred million notifications a day give an average send rate of about 3,500 per second.
    examples:
      - 300M over 86,400 is about 3,500 a second.
      - Baseline is roughly 3.5K TPS.
      - On a normal day we send three to four thousand each second.
      - 300 million / 100k seconds ≈ 3k QPS on average.
      - "Steady state: 3,472 notifications/s."
      - That's about 12.5 million an hour, or 3,500 per second.
    estimates:
      - name: average rate
        question: How many notifications are sent per second on average on a day without a campaign?
        formula: dailyNotifications / day
        unit: per second
        keywords: [average, normal, baseline, steady, day]
        calculation: 300 million ÷ 86,400 seconds ≈ 3,500 per second.
    followUp:
      - What is the load on a normal day?
      - What rate does the service handle most of the time?
    hints:
      - Start from the daily total.
      - A day has 86,400 seconds.
    advice: Convert the daily volume to a rate, because provider limits are stated per second.

  - id: campaign-rate
    formerId: estimate.2
    stage: estimate
    weight: must
    learn: [lesson estimation]
    term: peak send rate
    text: A campaign sets the peak send rate, because 50 million in an hour adds about 14,000 per second.
    examples:
      - 50M in an hour is about 14K a second on top of the baseline.
      - The marketing blast is four times the normal load.
      - Peak = 3,500 + 14,000 = 17,500/s.
      - 50,000,000 / 3,600 ≈ 13,900 per second during a bulk send.
      - Campaigns dominate, so I size for roughly 18 thousand a second.
      - The burst from a promotion adds around 14k TPS.
    estimates:
      - name: campaign rate
        question: How many notifications per second does a campaign add by itself?
        formula: campaignSize / hour
        unit: per second
        keywords: [campaign, marketing, bulk, blast, burst]
        calculation: 50 million ÷ 3,600 seconds ≈ 14,000 per second.
    followUp:
      - When is the load highest, and how high is it?
      - What do you size the system for?
    hints:
      - The daily average hides one event.
      - An hour has 3,600 seconds.
    advice: Calculate the campaign's rate separately, because it is four times the normal load.

  - id: sms-cost
    formerId: estimate.3
    stage: estimate
    weight: should
    term: SMS cost
    text: At a cent each, the SMS cost is about $30,000 per day, so choosing the channel is a cost decision.
    examples:
      - 3 million texts at a cent each is $30K a day.
      - SMS is 1% of the volume and most of the bill.
      - Texting runs about 11 million dollars a year, so prefer push.
      - Push is nearly free while text messages are expensive.
      - The carrier fees dwarf our server costs.
      - 300M × 1% × $0.01 = $30,000 daily.
    estimates:
      - name: SMS cost per day
        question: How many dollars do text messages cost on a normal day?
        formula: dailyNotifications * smsShare * smsPrice
        unit: dollars
        keywords: [sms, text, texts, cost, bill]
        calculation: 300 million × 1% × $0.01 = $30,000 per day.
    followUp:
      - What does a day of this cost?
      - Where does the money go in this system?
    hints:
      - Two of the channels are cheap.
      - Multiply the third one's volume by its price.
    advice: Estimate provider fees, because they can be far larger than the cost of your servers.

  - id: idempotency-key
    formerId: dive.1
    stage: api
    weight: must
    term: idempotency key
    text: Each notification has an idempotency key that is recorded with a conditional write, so retries and redeliveries rarely send it twice.
    examples:
      - The caller passes an event ID, and we put it only if it doesn't exist.
      - Dedupe on notification ID with SETNX before sending.
      - The worker checks whether this ID is already marked sent and skips it.
      - A unique constraint on the request key makes retries safe.
      - At-least-once queue plus an idempotent consumer, and we pass the same key to the provider.
      - If the order service retries, it gets back the original notification rather than a second one.
    followUp:
      - The same notification reaches you twice. What does the customer get?
      - What happens when a caller or a worker retries?
    hints:
      - Callers time out, and queues redeliver.
      - You need to recognize it, even when two copies arrive at once.
    advice: Claim each key with one conditional write, because a separate check and write lets two copies through.
    learn: [question exactly-once-consumer, run sqs/duplicate]
    check:
      question: A worker records a notification's idempotency key with a conditional write and then calls the provider. It skips any message whose key is already recorded. It crashes between the two steps, and the message is redelivered. What does the customer get?
      correct: No notification at all
      wrong:
        - option: One notification, slightly late
          why: The next worker finds the key and skips the message.
        - option: Two identical notifications
          why: The first worker never called the provider.
        - option: One notification, on time
          why: Recording the key doesn't send anything.
      explanation: A key alone can't tell a claim from a send, so record a state and let unfinished claims expire.

  - id: accepted-status
    stage: api
    weight: should
    term: 202 Accepted
    text: The API returns 202 Accepted with a notification ID, and callers learn the outcome from a status endpoint or an event.
    examples:
      - POST /notifications responds 202 and an ID.
      - GET /notifications/{id} shows queued, sent, delivered or failed.
      - Callers subscribe to status events for the final result.
      - Provider webhooks update the delivery state, which teams can query.
      - The response means accepted rather than delivered.
      - We return a tracking handle and call back on a bounce.
    followUp:
      - What does a calling team get back, and what does it mean?
      - How does a team find out what became of its message?
    hints:
      - The outcome isn't known when you respond.
      - Give them something to ask about later.
    advice: Separate accepted, sent and delivered in the API, because each is known at a different time.
    check:
      question: Your worker hands an email to the provider and gets HTTP 200. What can the status endpoint truthfully report at this point?
      correct: The provider has it, with delivery still unconfirmed
      wrong:
        - option: The recipient's mail server has it, and it is unread
          why: The provider hasn't necessarily contacted that server yet.
        - option: The mailbox has it, though it may be in the spam folder
          why: The address may not even exist.
        - option: The provider has it, and its retries will get it delivered
          why: Retries don't help with an invalid address or a rejection.
      explanation: Providers deliver asynchronously and report deliveries and bounces later, through callbacks.

  - id: preferences
    formerId: design.3
    stage: data
    weight: must
    term: customer preferences
    text: Addresses and customer preferences are kept in one place and checked before every send.
    examples:
      - A user preferences table has opt-outs per category and channel.
      - Workers look up device tokens and consent right before sending.
      - Teams pass a user ID, and we resolve the email address and phone number.
      - Check the unsubscribe list centrally so no team can skip it.
      - Contact info and settings live in one store with a short-lived cache.
      - If the customer has opted out, we suppress the message.
    followUp:
      - Who knows that this customer wants no email?
      - What do you store about each customer, and when do you read it?
    hints:
      - It shouldn't be the twenty teams.
      - It can change while a message is waiting.
    advice: Check preferences centrally and just before sending, because they can change while a message waits.
    check:
      question: Workers check preferences just before each send. They cache them for 45 seconds, after reading from a replica that lags by up to 30 seconds. A promotion has been queued for 40 minutes. At most how long after an opt-out can it still be sent?
      correct: 75 seconds
      wrong:
        - option: 45 seconds
          why: The value can already be 30 seconds old when it is cached.
        - option: 30 seconds
          why: The cache keeps the old value after the replica has caught up.
        - option: 40 minutes
          why: The check happens at send time, so the wait in the queue doesn't count.
      explanation: The staleness of each layer adds up, and the total must fit within the opt-out deadline.

  - id: status-keys
    stage: data
    weight: should
    level: 4
    term: partition key
    text: Delivery records use the notification ID as their partition key and expire, so a campaign doesn't create a hot partition.
    examples:
      - Status table keyed by notification_id with a 30-day TTL.
      - Don't partition by campaign, or all the writes hit one shard.
      - One row per message in DynamoDB with its state and attempts.
      - The delivery log is sharded by a hash of the message ID.
      - Campaign totals come from a stream rather than one counter row.
      - notifications(id, user, channel, status), spread evenly by ID.
    alternatives:
      - Partition the records by customer ID, which spreads a campaign just as well.
    followUp:
      - How do you store what happened to each message?
      - What is the key of your busiest table?
    hints:
      - A campaign writes 14,000 records per second.
      - All of them have some attributes in common.
    advice: Pick a key with many values, because a campaign's writes all share one campaign, status and hour.
    learn: [lesson data-modeling, question dynamodb-index-on-status]
    check:
      question: Status records are partitioned by random notification ID. You add a global index partitioned by campaign ID. Each partition key value allows 1,000 writes per second, and one campaign writes 14,000 records per second. What happens?
      correct: The index falls behind or throttles on that campaign's key
      wrong:
        - option: The index spreads the writes by using the table's random IDs
          why: A global index is partitioned by its own key.
        - option: The table develops a hot partition for that campaign
          why: The table's key is still random.
        - option: The index stays idle until someone queries that campaign
          why: An index is maintained on every write.
      explanation: An index can bring back the hot partition that the table avoids, so its key needs sharding too.

  - id: priority-isolation
    formerId: design.1
    stage: design
    weight: must
    term: priority queues
    text: Urgent and bulk notifications have separate priority queues and workers, so a login code never waits behind a campaign.
    examples:
      - OTPs get their own high-priority queue and worker pool.
      - Transactional and marketing traffic use different Kafka topics.
      - A bulkhead between campaigns and security alerts.
      - Reserve capacity for urgent messages so a blast can't starve them.
      - "Priority lanes: critical, normal and bulk."
      - Password resets skip the promotional backlog entirely.
    alternatives:
      - A scheduler that always takes urgent work first and reserves provider capacity for it.
    followUp:
      - A campaign of 50 million is under way, and someone asks for a login code. When does it arrive?
      - How do different kinds of messages affect each other?
    hints:
      - A queue serves the oldest messages first.
      - The code must not stand behind the ads.
    advice: Give urgent traffic its own queue, workers and provider quota, because any shared backlog delays it.
    learn: [run bulkhead/isolated, run sqs/fair-queues]
    check:
      question: Nine million promotions are waiting in an SQS queue, and the provider is running at its rate limit. Login codes use the same provider. What gets them out within seconds?
      correct: A second queue and a reserved share of the quota
      wrong:
        - option: A high-priority attribute on their messages in that queue
          why: SQS doesn't order messages by an attribute.
        - option: More consumers and larger batches on that queue
          why: The provider's limit sets the pace, not the consumers.
        - option: A shorter visibility timeout for their messages
          why: That affects redelivery, not the first delivery.
      explanation: Urgent messages need their own share of every contended resource, including the provider's quota.

  - id: queue-per-channel
    formerId: design.2
    stage: design
    weight: must
    term: asynchronous delivery
    text: With asynchronous delivery, callers hand over a notification and return, while a queue and workers for each channel do the sending.
    examples:
      - The API validates, enqueues to SQS and returns.
      - One queue per channel, with push, email and SMS workers behind them.
      - Services publish an event to Kafka, and senders consume it asynchronously.
      - SNS fans out to per-channel queues.
      - Decouple producers from providers with a message broker.
      - Each channel has its own consumer fleet, so a slow vendor only backs up its own lane.
    alternatives:
      - A durable table of pending notifications that workers for each channel poll.
    followUp:
      - What happens between a team's call and the customer's phone?
      - What does a calling team wait for?
    hints:
      - Nobody should wait for a mail server.
      - The providers fail independently of each other.
    advice: Buffer each channel separately, because one provider's outage shouldn't affect callers or other channels.
    learn: [lesson sqs, question queue-overload-policy]
    check:
      question: Push, email and SMS share one queue and 2,000 worker threads. The SMS provider starts hanging until a 30-second timeout, and 175 texts arrive per second. What happens to push?
      correct: It backs up, because texts soon hold nearly all the threads
      wrong:
        - option: It is unaffected, because its own provider is healthy
          why: It needs a free thread, and the hung calls take them.
        - option: It slows by about 1%, because that is the share of texts
          why: Threads are used in proportion to time, and each text now takes 30 seconds.
        - option: It is rejected at the API, because the queue is blocked
          why: The queue keeps accepting messages. They just wait.
      explanation: The texts would need 175 × 30 = 5,250 threads. Separate pools confine the damage to one channel.

  - id: paced-campaigns
    formerId: design.4
    stage: design
    weight: should
    term: checkpointed batches
    text: A campaign is expanded in checkpointed batches, at a pace that the providers can take.
    examples:
      - A campaign job pages through the audience a thousand users at a time.
      - Chunk the recipient list and save progress after each chunk.
      - Throttle the bulk fan-out to the provider's rate.
      - Drip the 50 million into the queue over the hour.
      - Split the segment into shards that workers expand and can resume.
      - Marketing submits one request, and we unfold it gradually.
    followUp:
      - How does one campaign become 50 million messages?
      - What produces a campaign's messages, and how fast?
    hints:
      - It can't be one loop in one machine's memory.
      - Think about a restart halfway through.
    advice: Expand campaigns in resumable batches, because that lets you pace, pause and recover them.
    learn: [lesson stream-processing, question campaign-behind-a-limit]
    check:
      question: A job pages through 50 million recipients and enqueues a message for each. Senders drop any message whose key they have already seen. The job may crash at any point. Which approach skips nobody and avoids double sends?
      correct: Save the position after each page, with keys from campaign and customer
      wrong:
        - option: Save the position before each page, with keys from campaign and customer
          why: A crash after saving skips the rest of that page.
        - option: Save the position after each page, with a new random key for each message
          why: The repeated page gets new keys, so it is sent again.
        - option: Save the position before each page, with a new random key for each message
          why: A crash after saving skips the rest of that page.
      explanation: Checkpointing afterward repeats at most one page, and deterministic keys make the repeat harmless.

  - id: synchronous-send
    formerId: design.5
    stage: design
    weight: misconception
    term: synchronous provider calls
    text: The service can make synchronous provider calls while the calling team's request waits.
    examples:
      - The API calls Twilio directly and returns the result.
      - Checkout makes a REST call, and we send the email inline.
      - Providers are fast, so no queue is needed.
      - We just loop over the users and call SES for each in the request.
      - Sending synchronously is more reliable because the caller knows it went out.
      - If the vendor is slow, we add more threads to the API.
    advice: Enqueue and return, because otherwise every caller inherits the provider's latency and outages.
    learn: [question slow-partner-threads]
    check:
      question: Checkout waits while your API calls the email provider, 1,000 times per second. The provider slows from 200 ms to 5 seconds. Your API has 1,000 threads. What happens?
      correct: About 80% of the calls can't get a thread
      wrong:
        - option: Every call succeeds, just 5 seconds later
          why: That would take 5,000 threads.
        - option: About 20% of the calls can't get a thread
          why: Twenty percent is the share that can still be served.
        - option: Calls fail briefly, until retries catch up
          why: Retries add load to a pool that is already full.
      explanation: A thousand threads at 5 seconds each complete 200 calls per second, so the provider's problem becomes checkout's.

  - id: provider-limits
    formerId: dive.2
    stage: dive
    weight: must
    term: exponential backoff
    text: Senders stay within each provider's rate limit and retry with exponential backoff and jitter.
    examples:
      - A token bucket per provider, shared by the workers.
      - On a 429 we back off exponentially with some randomness.
      - Retry transient errors after 1, 2 and 4 seconds, plus jitter.
      - Cap the concurrency toward each vendor so we never exceed the quota.
      - Honor Retry-After and requeue with a growing delay.
      - Drain the queue only as fast as SES allows.
    followUp:
      - The email provider answers "too many requests." What does a sender do?
      - How do you treat a provider that can't keep up?
    hints:
      - Trying again at once makes it worse.
      - So does every worker trying again at the same moment.
    advice: Limit your own rate and randomize retries, because a throttled provider only gets worse under more attempts.
    learn: [run timeout-retry/full-jitter, question jitter-purpose]
    check:
      question: A provider allows 10,000 emails per second. Each of 20 workers limits itself to 500 per second. A backlog makes autoscaling add 20 more, and 429 errors begin. What is the fix?
      correct: Have the workers draw from one shared token bucket
      wrong:
        - option: Have the workers retry each rejection up to three times
          why: That adds attempts to a provider that is already at its limit.
        - option: Have the workers scale on the age of the oldest email
          why: The backlog is still old, so that adds workers and rejections.
        - option: Move rejected emails to the dead-letter queue
          why: They are valid messages, and the overload would continue.
      explanation: The limit applies to the whole account, so it must hold however many workers there are.

  - id: quiet-hours
    formerId: dive.3
    stage: dive
    weight: should
    term: quiet hours
    text: A message that falls in quiet hours is scheduled for later in the customer's time zone rather than dropped.
    examples:
      - Store it with a not-before time and release it in the morning.
      - Defer non-urgent sends until 8 a.m. local time.
      - A scheduler table indexed by due time holds the night's messages.
      - Do-not-disturb delays the notification, except for OTPs.
      - Use the user's time zone to compute the next allowed window.
      - Park it until they wake up, and spread out the release.
    followUp:
      - It is 3 a.m. where the customer lives. What becomes of the message?
      - How do you handle a message that shouldn't go out yet?
    hints:
      - Later is different from never.
      - It needs somewhere durable to wait.
    advice: Store deferred messages with a due time, because workers and short queue delays can't hold them for hours.
    learn: [question dynamodb-ttl-is-not-a-timer]
    check:
      question: Ten million promotions must wait seven hours for quiet hours to end and then go out within minutes. Where should they wait?
      correct: In a table by due time that a scheduler polls
      wrong:
        - option: In SQS, with a delivery delay of seven hours
          why: An SQS delay can be at most 15 minutes.
        - option: In DynamoDB, sent when their TTL deletes them
          why: TTL deletion can lag by days, so it isn't a timer.
        - option: In the workers, on timers in an in-memory heap
          why: A restart or a deployment would lose them.
      explanation: Long delays need durable storage that can be queried by time.

  - id: exactly-once
    stage: dive
    weight: misconception
    term: exactly-once delivery
    text: A FIFO queue or a deduplication table guarantees exactly-once delivery of each notification to the customer.
    examples:
      - SQS FIFO gives us exactly-once delivery to the user.
      - Kafka transactions mean an SMS can never be sent twice.
      - With a dedupe table, duplicates are impossible.
      - We mark it sent in the same transaction as the Twilio call.
      - I guarantee exactly-once end to end.
      - A distributed lock around the send rules out both loss and duplicates.
    advice: Promise at-least-once delivery with rare duplicates, because you can't commit a provider's send and your record together.
    learn: [question exactly-once-claim]
    check:
      question: A worker reads from a FIFO queue, calls an SMS provider that has no idempotency keys or status lookups, and crashes before recording the result. What can the system guarantee for such texts?
      correct: At least once, by calling the provider again
      wrong:
        - option: Exactly once, through the queue's deduplication ID
          why: That removes duplicate enqueues. It doesn't cover what a consumer did.
        - option: Exactly once, by checking your table of sent messages
          why: The table looks the same whether or not the call went through.
        - option: At most once, by rolling back and retrying
          why: A rollback can't take back a text, so the retry may be a second one.
      explanation: Nothing on your side shows whether the provider sent it. Only the provider's cooperation can close that gap.

  - id: retry-everything
    stage: dive
    weight: misconception
    term: unlimited retries
    text: Every failed send should get unlimited retries until it succeeds.
    examples:
      - We keep retrying until the provider accepts it.
      - Any error goes back on the queue, so nothing is ever lost.
      - Unlimited retries guarantee delivery.
      - Treat 4xx and 5xx the same and try again.
      - A hard bounce just gets retried with backoff.
      - With exponential backoff it's safe to retry forever.
    advice: Retry only transient errors, because permanent ones waste quota and can damage your reputation as a sender.
    learn: [question which-errors-to-retry]
    check:
      question: The push provider answers that a device token is no longer registered. What should the worker do?
      correct: Delete the token and stop using that device
      wrong:
        - option: Retry with exponential backoff and jitter
          why: The error is permanent, so waiting changes nothing.
        - option: Count it toward opening the circuit breaker
          why: The provider is healthy, and an open breaker would block valid sends.
        - option: Dead-letter it and redrive it the next day
          why: The token will still be invalid, and later sends will fail too.
      explanation: This error describes the address, so the fix is to stop using that address.

  - id: team-quotas
    stage: dive
    weight: should
    level: 4
    term: per-team quotas
    text: Callers have per-team quotas, so one team's bug can't use up the capacity or the SMS budget of the others.
    examples:
      - Rate limit per producer so a noisy neighbor can't flood us.
      - Every tenant gets its own token bucket and spending cap.
      - Fair queuing across the twenty teams.
      - A retry loop in one service should only throttle that service.
      - Only approved templates may use the urgent lane, with per-client limits.
      - Charge SMS back to each team and cut it off at its budget.
    followUp:
      - One team ships a bug that calls you in a loop. Who is affected?
      - How do twenty teams share this service safely?
    hints:
      - The loop may create a new key each time.
      - Count by who is calling.
    advice: Limit each caller separately, because a shared limit lets the noisiest one crowd out the rest.
    learn: [run sqs/fair-queues]
    check:
      question: A team's quota is a token bucket that holds 5,000 tokens and refills at 100 per second. The bucket is full when a bug starts submitting 50,000 notifications per second. About how many are accepted in the first minute?
      correct: "11,000"
      wrong:
        - option: "6,000"
          why: That leaves out the 5,000 tokens that were already in the bucket.
        - option: "5,000"
          why: The bucket keeps refilling after the burst.
        - option: "300,000"
          why: The bucket's size is a one-time burst, not an allowance per second.
      explanation: A quota admits the burst plus the refill, so both numbers bound the damage.

  - id: provider-failover
    formerId: failure.1
    stage: failure
    weight: must
    term: circuit breaker
    text: When a provider is down, a circuit breaker sends urgent messages through another provider or channel while the rest wait.
    examples:
      - Fail over to a secondary SMS vendor.
      - Trip the breaker and route OTPs by email or push instead.
      - Keep two providers per channel and shift traffic on errors.
      - If Twilio is down, codes go through the backup and marketing stays queued.
      - Stop calling the failing vendor, probe it, and use a fallback meanwhile.
      - Multi-vendor routing based on health.
    followUp:
      - The SMS provider is down, and people want to log in. What do you do?
      - How does an outage at a provider affect customers?
    hints:
      - There is more than one way to reach a customer.
      - Not everything needs to take that way.
    advice: Fail over only what is urgent, because the backup's capacity is limited and the rest can wait.
    learn: [run circuit-breaker/trip-and-recover]
    check:
      question: A circuit breaker fails over once half of the last 100 finished calls have failed. You start 1,000 calls per second, with a 30-second timeout and no concurrency limit. The provider begins to hang on every call. About when does the breaker open?
      correct: After 30 seconds
      wrong:
        - option: After 50 milliseconds
          why: Fifty calls have started by then, but none has failed yet.
        - option: After 15 seconds
          why: The threshold is half of the calls, not half of the timeout.
        - option: After 25 minutes
          why: The calls run concurrently, so their timeouts don't add up.
      explanation: A hung call counts only when it times out, so urgent messages need a short timeout to fail over quickly.

  - id: expire-and-dead-letter
    formerId: failure.2
    stage: failure
    weight: must
    term: dead-letter queue
    text: Expired messages are dropped, and those that keep failing go to a dead-letter queue.
    examples:
      - Each notification has a TTL, and stale OTPs are discarded.
      - After five attempts it moves to the DLQ.
      - Don't send a twenty-minute-old code when the provider recovers.
      - Poison messages get parked for inspection instead of retried forever.
      - Check expiresAt before sending.
      - Permanent failures such as invalid tokens are set aside and the token is removed.
    followUp:
      - The provider comes back after twenty minutes. What do you send?
      - Does every accepted message eventually go out?
    hints:
      - Some messages are worthless by now.
      - Others will never succeed.
    advice: Give messages an expiration time and a retry limit, because dead work delays the messages that still matter.
    learn: [run sqs/dead-letter, question backlog-after-outage]
    check:
      question: Login codes last five minutes, so workers drop any whose queue message was created more than five minutes ago. An operator republishes yesterday's dead-letter queue as new messages. What happens to the login codes in it?
      correct: They are sent, although they no longer work
      wrong:
        - option: They are dropped, since the codes are a day old
          why: The workers look at the age of the message, which is new.
        - option: They are sent, and they work for five more minutes
          why: Republishing a message doesn't renew the code in it.
        - option: They go straight back to the dead-letter queue
          why: Nothing makes the send fail, because the provider doesn't validate codes.
      explanation: Put an absolute expiration time in the payload so that it survives retries and replays.

  - id: monitor-and-stop
    formerId: failure.3
    stage: failure
    weight: should
    term: kill switch
    text: Delivery time is monitored for each type of message, and a kill switch can stop a campaign that is under way.
    examples:
      - Alarm on event-to-delivery latency per priority and channel.
      - Operators can pause a campaign with a flag that workers check.
      - Watch queue age, bounce rate and provider errors.
      - We need a big red button for a bad template.
      - Dashboards per category, so slow OTPs aren't hidden by bulk traffic.
      - Cancel by campaign ID, and the queued messages are dropped at send time.
    followUp:
      - The wrong text has gone to a million people, and it is still going out. What do you wish you had built?
      - What does the on-call engineer need to see and control?
    hints:
      - You want to know before customers tell you.
      - Many messages are already in the queues.
    advice: Build a stop control that workers check, because a sent notification can't be recalled.
    check:
      question: Workers check a campaign's kill switch before each send, but each caches it for ten seconds. The campaign sends 14,000 messages per second and has two million queued. At worst, about how many more are sent after you flip the switch?
      correct: "140,000"
      wrong:
        - option: "14,000"
          why: A cached value can be used for ten seconds, not one.
        - option: "2,000,000"
          why: Queued messages are checked before they are sent.
        - option: None
          why: Workers keep sending until their cached value expires.
      explanation: The cache lifetime times the send rate bounds the damage after a kill switch is flipped.

  - id: warm-backup
    stage: failure
    weight: should
    level: 5
    term: backup provider
    text: The backup provider carries some real traffic all the time, so that failover is proven before it is needed.
    examples:
      - Run both vendors active-active at 90/10.
      - Keep the secondary's IPs warm with a steady share of mail.
      - An untested fallback won't work, so we exercise it continuously.
      - Contract enough quota at the second vendor and run game days.
      - Always send a slice through the standby and compare delivery rates.
      - Failover should just change weights on paths that are already live.
    followUp:
      - How do you know that your contingency plans will work on the day?
      - What could go wrong the first time you switch vendors in an emergency?
    hints:
      - Credentials, quotas and reputation all decay when they are unused.
      - A path that runs every day is a tested path.
    advice: Keep fallback paths in constant use, because a cold one tends to fail when you need it.
    learn: [question fallback-never-used]
    check:
      question: For months, a backup email provider has successfully carried a random 1% of all your mail. You now have to send it everything. Which risk has that traffic done the least to rule out?
      correct: Throttling at your full sending rate
      wrong:
        - option: Credentials that have quietly expired
          why: The daily traffic uses the same credentials.
        - option: A sender domain that fails authentication
          why: That would already have affected the 1%.
        - option: A change in the provider's request format
          why: The daily traffic would have hit that change.
      explanation: A trickle proves the integration but not the capacity, so test the backup at volume too.

  - id: core-trade-off
    formerId: wrap.1
    stage: wrap
    weight: must
    term: traffic isolation
    text: The core of the design is traffic isolation between urgent and bulk messages, at the price of more queues and idle capacity.
    examples:
      - The key idea is that marketing can never delay a login code.
      - I traded utilization for keeping critical traffic apart.
      - "In one sentence: separate lanes, with reserved capacity that mostly sits idle."
      - The cost of the bulkheads is more things to operate.
      - The weak point is whatever urgent and bulk still share, like the provider account.
      - To sum up, we let campaigns be late so that transactional messages never are.
    followUp:
      - How would you summarize this design in one sentence?
      - What matters most in your design, and what does it cost?
    hints:
      - Think about what must never wait behind what.
      - Also say what the two still share.
    advice: Close with the property that the design protects and what it costs, because that is what the interviewer remembers.
    check:
      question: Login codes and campaigns have separate queues and worker fleets, but they use the same provider account. During campaigns, codes are still late. What is the likely cause?
      correct: Campaigns use up the rate limit that codes need
      wrong:
        - option: Codes wait behind campaigns in the queue
          why: They are in different queues.
        - option: Campaigns occupy the threads that codes need
          why: The worker fleets are separate.
        - option: Campaigns hide codes until a visibility timeout ends
          why: A visibility timeout hides only the message that was received, in its own queue.
      explanation: Isolation is only as good as the last shared resource.

  - id: frequency-caps
    formerId: wrap.2
    stage: wrap
    weight: should
    term: frequency caps
    text: The next step is fewer and better messages, through frequency caps and digests for each customer.
    examples:
      - Limit each user to a few promotions a day across all teams.
      - Combine several updates into one digest.
      - Per-recipient rate limiting to avoid notification fatigue.
      - Collapse similar alerts into a single summary.
      - A counter per customer stops us from spamming them.
      - Next I'd batch low-priority items into a daily email.
    followUp:
      - Customers say that they get too many messages. What would you add?
      - What would you build next for the people who receive all this?
    hints:
      - Twenty teams write to the same person.
      - Count by recipient, and combine what you can.
    advice: Cap messages per customer in the shared service, because no single team sees the total.
    check:
      question: A frequency cap allows three promotions per customer per day. Each worker reads the shared count, sends if it is below three and then increments it. A customer has had two when five workers each pick up another. At worst, how many does she get that day?
      correct: "7"
      wrong:
        - option: "3"
          why: That needs the check and the increment to be one atomic step.
        - option: "4"
          why: All five workers can read the old count, not just two of them.
        - option: "5"
          why: That leaves out the two that she already had.
      explanation: All five can read a count of two, so a worker must reserve its slot atomically before it sends.

  - id: migrate-teams
    stage: wrap
    weight: should
    level: 5
    term: incremental migration
    text: In an incremental migration, teams move one message type at a time, with opt-outs imported first and a shadow run before the cutover.
    examples:
      - Import every team's unsubscribe list before sending anything.
      - Run in shadow mode, rendering but not delivering, and compare.
      - Move one low-risk template at a time behind a flag.
      - Ramp by customer percentage so exactly one system sends each message.
      - Login codes move last, with the old path kept for rollback.
      - Strangler pattern for the twenty legacy senders.
    followUp:
      - How do you get twenty teams off their own senders?
      - What is your rollout plan?
    hints:
      - The old systems know things that yours doesn't.
      - Running both in full has a visible side effect.
    advice: Plan the migration explicitly, because double sends and lost opt-outs are visible to customers and regulators.
    check:
      question: In a shadow run, the new service processes a team's real requests but makes no provider calls. Its recipients and rendered messages match the old sender's for a week. Which problem could still be hidden?
      correct: Its provider credentials are invalid
      wrong:
        - option: Its import missed many of the opt-outs
          why: It would have chosen recipients that the old sender skipped.
        - option: Its templates drop the customer's name
          why: The rendered messages would have differed.
        - option: Its address lookup returns old addresses
          why: The recipients would have differed.
      explanation: A shadow run tests decisions but not delivery, so the cutover should still start with a small share.

twists:
  - A bank wants proof that each message was delivered. What can you offer?
  - A customer gets a new phone, and the old push token stops working. How do you find out?
  - One customer has forty devices. What changes?

principles:
  - name: Customer Obsession
    question: Tell me about a time the business wanted something that customers didn't. What did you do?
  - name: Earn Trust
    question: Tell me about a time a wrong message went out to customers. What did you do next?
  - name: Frugality
    question: Tell me about a time you significantly reduced a bill.

