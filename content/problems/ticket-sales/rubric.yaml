points:
  - id: ask-demand
    formerId: clarify.1
    stage: clarify
    weight: must
    term: peak demand
    text: Asks how peak demand compares with the number of seats, and how suddenly the fans arrive.
    facts: [traffic, users, demand]
    followUp:
      - What would you like to know about the crowd?
      - Is there anything about the load that would shape your design?
    hints:
      - Picture the moment when the sale opens.
      - Compare the number of people with the number of seats.
    advice: Ask how many fans arrive and how quickly, because the opening spike drives the whole design.
    learn:
      - question flash-sale-counter-design

  - id: ask-hold
    formerId: clarify.2
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: seat hold
    text: Asks whether there is a seat hold while the fan pays, and for how long.
    facts: [seat-hold]
    followUp:
      - What do you need to know about the steps of a purchase?
      - A fan has picked a seat and is looking for a credit card. What would you ask me?
    hints:
      - Picking takes a second, but paying takes minutes.
      - Other fans want that seat in the meantime.
    advice: Ask what happens to a seat during payment, because the answer adds a state and a deadline to your data model.

  - id: ask-seating
    formerId: clarify.3
    stage: clarify
    weight: should
    term: assigned seating
    text: Asks whether this is assigned seating or general admission, which decides between a row per seat and a counter.
    facts: [assigned-seating]
    followUp:
      - What would you like to know about the inventory?
      - What exactly is a fan buying?
    hints:
      - Some venues have a standing floor, and others have rows.
      - The inventory is either one number or thousands of items.
    advice: Ask whether seats are numbered, because a counter and individual seats have different contention problems.

  - id: ask-limits
    formerId: clarify.4
    stage: clarify
    weight: should
    term: purchase limits and bots
    text: Asks about purchase limits and bots.
    facts: [purchase-limit, bots]
    followUp:
      - Who besides fans will show up at 10 a.m.?
      - What would you ask about the rules for buyers?
    hints:
      - Some people make money on tickets.
      - A script clicks faster than a person.
    advice: Ask about limits and bots, because scalpers add load and make the sale unfair.

  - id: ask-consistency
    formerId: clarify.5
    stage: clarify
    weight: should
    term: double booking
    text: Asks whether double booking is worse than an occasional error or wait.
    facts: [double-booking, consistency, priorities]
    followUp:
      - Which kind of mistake would you ask the business about?
      - What do you need to know about the guarantees?
    hints:
      - Picture two people at the same seat.
      - Under stress, you may have to choose between refusing and being wrong.
    advice: Ask which invariant must hold, because it tells you where to choose consistency over availability.
    learn:
      - lesson cap

  - id: arrival-rate
    formerId: estimate.1
    stage: estimate
    weight: must
    term: opening peak
    text: Fans arrive at 2,000 per second on average, and the opening peak is about 20,000 per second.
    examples:
      - 1.2M users over 600 seconds is 2k a second, and maybe 20k right at the start.
      - Average arrivals are about 2,000 per second.
      - I'd plan for a 10x spike at the opening, so 20,000 QPS.
      - "Peak load: ~20k rps in the first seconds."
      - Over a million people in ten minutes works out to a couple thousand every second.
      - Everyone refreshes at 10:00 sharp, so the burst is ten times the 2,000/s mean.
    estimates:
      - name: average arrival rate
        question: On average, how many fans arrive per second during those ten minutes?
        formula: fans / saleWindow
        unit: per second
        keywords: [average, arrive, arrivals, fans, users]
        calculation: 1.2 million fans ÷ 600 s = 2,000 per second.
      - name: peak arrival rate
        question: How many fans arrive per second at the opening peak?
        formula: fans / saleWindow * peakFactor
        unit: per second
        keywords: [peak, spike, burst, opening, first seconds]
        calculation: 2,000 per second × 10 = 20,000 per second.
    followUp:
      - What request rate do you plan for?
      - How busy is the front door when the sale opens?
    hints:
      - Divide the crowd by the length of the sale.
      - Fans don't arrive evenly.
    advice: Estimate the peak as well as the average, because a system sized for the average fails in the first seconds.
    learn:
      - lesson estimation
      - question seat-rush-numbers

  - id: write-rate
    formerId: estimate.2
    stage: estimate
    weight: must
    term: write rate
    text: The write rate is only about 100 seats per second, so the problem is the crowd rather than the sales.
    examples:
      - 60k seats in ten minutes is just 100 sales a second.
      - Writes are tiny, since we can't sell more seats than exist.
      - One Postgres instance easily handles a hundred bookings per second.
      - Only 5% of visitors can buy anything, so this is dominated by reads.
      - "Successful purchases: ~100/s, trivial next to the browsing load."
      - The database isn't the bottleneck for sales, because there are only 60,000 rows to update.
    estimates:
      - name: seats sold per second
        question: If the concert sells out in those ten minutes, how many seats are sold per second on average?
        formula: seats / saleWindow
        unit: per second
        keywords: [seats, sold, sales, writes, bookings, tickets]
        calculation: 60,000 seats ÷ 600 s = 100 per second.
    followUp:
      - How many of those requests change anything?
      - How much work does the system of record have to do?
    hints:
      - Nobody can buy a seat that doesn't exist.
      - Divide the seats by the length of the sale.
    advice: Estimate the writes separately, because a small number means that you don't need to shard the inventory.
    learn:
      - lesson estimation
      - question shard-or-not

  - id: reserve-then-confirm
    stage: api
    weight: must
    term: hold API
    text: The hold API has one call that creates a hold with an ID and an expiration time, and another that pays for it.
    examples:
      - POST /holds with the seat IDs returns a holdId and expiresAt, then POST /orders confirms it.
      - Booking is two steps, reserve and then confirm.
      - "Endpoints: GET seats, POST reserve, POST purchase with the reservation ID."
      - The reserve call gives back a reservation token and a deadline, or 409 if the seat is gone.
      - The client first claims seats and later submits payment in a separate request.
      - I'd expose /bookings/reserve and /bookings/confirm.
    alternatives:
      - Create an order in a pending state with a deadline, and pay for it in a second call.
    followUp:
      - Which calls does a client make to buy a seat?
      - Walk me through the endpoints from the seat map to the ticket.
    hints:
      - Minutes pass between choosing and paying.
      - The second call needs something that the first one returned.
    advice: Separate reserving from paying, because fans should learn that a seat is gone before they enter a card.
    check:
      question: A fan has reserved two seats and is ready to pay. Besides the payment token, what should the purchase request carry?
      correct: The hold ID, which the server checks against the signed-in user
      wrong:
        - option: The seat IDs and the price, which the server charges as submitted
          why: A client can edit the price, so the server must look it up.
        - option: The seat IDs and the deadline, which the server checks against its clock
          why: A client can send any expiration time that it likes.
        - option: The seat IDs alone, which the server checks for a status of held
          why: The seats may be held by someone else by now.
      explanation: The server keeps the owner, seats, price and deadline, so the client only needs to name the reservation.

  - id: admission-token
    stage: api
    weight: should
    level: 4
    term: signed token
    text: Booking calls require a short-lived signed token that is tied to the account, so bots can't skip the line or share a place.
    examples:
      - Admitted users get a JWT that the booking API validates.
      - The pass is HMAC-signed, bound to the user ID and good for ten minutes.
      - Without a valid queue token, the reserve endpoint returns 403.
      - We verify a signed cookie at the edge so that nobody can call the backend directly.
      - One admission pass per verified account keeps scripts from jumping the line.
      - Gateway checks the entry ticket's signature and expiry on every call.
    alternatives:
      - Keep the admitted accounts in a server-side set, and check it on every booking call.
    followUp:
      - What stops a script from calling your booking endpoint directly?
      - How does the backend know that a caller is allowed to buy right now?
    hints:
      - Bots don't use your web page.
      - The caller needs proof that can't be forged or handed around.
    advice: Enforce admission in the API, because a line that exists only in the page doesn't stop bots.
    check:
      question: A signed admission token names an account and lasts ten minutes. Booking servers check only its signature, expiration and account. A scalper has one admitted account. Which abuse still works?
      correct: Using it from 500 bots logged in to that account
      wrong:
        - option: Using it from 500 bots with their own accounts
          why: The token names one account, so the others fail the check.
        - option: Editing its expiration so that it lasts all day
          why: Any edit invalidates the signature.
        - option: Saving it to use again in tomorrow's sale
          why: It expires after ten minutes.
      explanation: A signature doesn't limit how often a token is used, so also cap the holds and requests for each account.

  - id: seat-record
    formerId: design.2
    stage: data
    weight: must
    term: seat status
    text: Each seat is one row with a seat status of available, held or sold, plus the hold's owner and expiration time.
    examples:
      - "Seats table: event_id, seat_id, status, held_by, expires_at."
      - A ticket goes from available to reserved to booked.
      - One DynamoDB item per seat, with its state and who has it until when.
      - I store the reservation's owner and deadline right on the seat.
      - Every seat for the show gets its own record, with an enum for free, held and sold.
      - Key by event and seat number, and track state plus a reserved_until column.
    alternatives:
      - Keep holds as Redis keys with an owner and a TTL, and sales as rows that are unique per event and seat.
    followUp:
      - What do you store about a seat?
      - Which fields does your inventory need?
    hints:
      - There is something between available and sold.
      - That state needs an owner and an end.
    advice: Model each seat's state, owner and deadline explicitly, because every booking rule is a condition on those fields.
    check:
      question: Each seat row has a status, a hold owner and an expiration time. Ana's hold expired, and Ben now holds the seat. Ana's delayed cancel request sets the seat to available where its status is held. What happens?
      correct: Ben loses his hold, as the owner isn't tested
      wrong:
        - option: Ben keeps his hold, as Ana's has expired
          why: The update doesn't look at Ana's hold at all.
        - option: Ben keeps his hold, as the update is atomic
          why: It is atomic, but its condition is true for Ben's hold too.
        - option: Ben loses his hold, as Ana's is restored
          why: The update makes the seat available and restores nothing.
      explanation: The status doesn't say whose hold it is, so every release and sale must also match the owner.

  - id: multi-seat-transaction
    stage: data
    weight: should
    term: multi-seat transaction
    text: All the seats in an order are claimed in one multi-seat transaction, so a group gets all of them or none.
    examples:
      - Reserve the four seats atomically and roll back if any is taken.
      - TransactWriteItems across the selected seats, all or nothing.
      - I lock the rows in seat ID order to avoid deadlocks on group bookings.
      - If fewer rows were updated than seats requested, abort the whole thing.
      - Keep an event's seats in one database so that a multi-seat booking is a single ACID commit.
      - "No partial reservations: a family gets every seat or none."
    alternatives:
      - Claim all the seats in one Lua script, or through a single writer per section.
    followUp:
      - What happens when someone picks several seats and one is gone?
      - How do you handle two groups whose choices overlap?
    hints:
      - A family doesn't want three of four seats.
      - Several rows have to change together.
    advice: Claim an order's seats atomically, because partial holds block other fans and help nobody.
    learn:
      - question dynamodb-transaction-or-condition
    check:
      question: One transaction locks seat 5 and then seat 6. At the same moment, another locks seat 6 and then seat 5, and they deadlock. What prevents this and keeps orders all or nothing?
      correct: Always acquiring the seats in ascending numerical order
      wrong:
        - option: Running both transactions at the serializable isolation level
          why: Serializable transactions can still deadlock on row locks.
        - option: Committing after each seat so that no lock is held for long
          why: Each group could end up with one of its two seats.
        - option: Raising the lock timeout so that one transaction has time to finish
          why: Each waits for the other, so more time doesn't help.
      explanation: With one global lock order, the second transaction waits at the first seat and no cycle can form.

  - id: waiting-room
    formerId: design.1
    stage: design
    weight: must
    term: waiting room
    text: A virtual waiting room admits fans only as fast as the booking service can serve them.
    examples:
      - Put a virtual queue in front and let people in a batch at a time.
      - "Admission control: only a few thousand users can be on the booking page at once."
      - Everyone gets a place in line in a Redis sorted set, and we release them gradually.
      - Most visitors sit on a static page that shows their position until it's their turn.
      - Something like Queue-it shields the backend from the stampede.
      - We throttle entry to match checkout capacity, and the rest wait.
    alternatives:
      - Run a lottery in advance and give the winners staggered time slots.
      - Queue purchase requests and process them at a fixed rate while fans see their position.
    followUp:
      - What does fan number 900,000 see one second after the sale opens?
      - How does your system cope with the opening rush?
    hints:
      - Most fans won't get a ticket, however fast you are.
      - Think of what a store does at its door on Black Friday.
    advice: Control admission at the front, because extra capacity only lets more fans fight over the same seats.
    learn:
      - question queue-overload-policy
      - run bulkhead/queue-bound
    check:
      question: A waiting room keeps 5,000 fans in the booking flow, and each stays for 4 minutes on average. Seats remain. About how long does the fan at position 50,000 in line wait?
      correct: 40 minutes
      wrong:
        - option: 10 minutes
          why: That admits 5,000 per minute, but each place is occupied for four minutes.
        - option: 4 minutes
          why: Only about 5,000 fans are admitted in that time.
        - option: 160 minutes
          why: That counts the four-minute stay twice.
      explanation: By Little's law, the room admits 5,000 ÷ 4 = 1,250 fans per minute.

  - id: conditional-hold
    formerId: design.3
    stage: design
    weight: must
    term: conditional write
    text: A hold is one conditional write that succeeds only if the seat is available or its hold has expired, and the loser is told at once.
    examples:
      - UPDATE seats SET status='held' WHERE id=? AND status='available'.
      - I'd use a DynamoDB condition expression to claim the seat only if it's free.
      - Optimistic locking with a version column on the ticket.
      - Compare-and-swap from available to reserved.
      - Check and reserve in one atomic statement instead of reading first.
      - Take the seat only if nobody has it or the previous reservation ran out.
    alternatives:
      - SELECT FOR UPDATE and the update in one short transaction.
      - Redis SET NX with a TTL for the hold, backed by a unique constraint on the sale.
      - A single writer per section that processes claims in order.
    followUp:
      - How does a click on a seat become a reservation?
      - What exactly do you send to the data store when a fan picks a seat?
    hints:
      - Checking and writing can't be two separate steps.
      - The data store can do the check for you.
    advice: Put the availability check inside the write, because any gap between them lets two fans take one seat.
    learn:
      - question dynamodb-optimistic-lock
    check:
      question: In PostgreSQL at Read Committed, two requests each begin a transaction, SELECT a seat, see that it's free, UPDATE it by ID and commit. What happens?
      correct: Both commit, and both fans are told that they have the seat
      wrong:
        - option: The second UPDATE waits for the first and then matches no rows
          why: It does wait, but its only condition is the ID, which still matches.
        - option: The second fails at commit with a serialization error
          why: Read Committed doesn't detect this lost update.
        - option: The database detects a deadlock and rolls one of them back
          why: One update simply waits for the other, so there is no cycle.
      explanation: A transaction alone doesn't close the gap. The UPDATE needs the condition, or the SELECT needs FOR UPDATE.

  - id: cached-seat-map
    formerId: design.4
    stage: design
    weight: should
    term: cached seat map
    text: The cached seat map may be a second or two old, because the write decides who gets a seat.
    examples:
      - Serve availability from Redis, and it's fine if it's slightly stale.
      - The seating chart is a bitmap on the CDN with a one-second TTL.
      - Browsing never touches the primary database.
      - The map is only a hint, and the real check happens when you reserve.
      - We publish a snapshot of open seats every second for all viewers.
      - Seat map reads are eventually consistent and cached at the edge.
    alternatives:
      - Push seat changes to viewers over SSE or WebSockets from an in-memory view.
    followUp:
      - Where does the seat map come from when everyone is looking at it?
      - How do you serve the browsing traffic?
    hints:
      - Ask yourself whether the map has to be exact.
      - Everyone is looking at the same thing.
    advice: Serve the map from a short-lived cache, because it is out of date by the time a fan clicks anyway.
    learn:
      - question cache-stampede
    check:
      question: A cached seat map is 2 seconds old, and holds are conditional writes. Fans take 100 seats per second, and the map shows 1,000 as open. None are released. A fan instantly picks one of those at random. How likely is the hold to be refused?
      correct: About 20%
      wrong:
        - option: About 10%
          why: That counts one second of holds, but the map is two seconds old.
        - option: About 2%
          why: In two seconds, 200 seats have gone and not 20.
        - option: About 0%
          why: The write prevents a double sale precisely by refusing stale choices.
      explanation: About 200 of the 1,000 seats are gone. Staleness costs refused clicks, which become more common as seats run out.

  - id: lock-during-payment
    formerId: design.5
    stage: design
    weight: misconception
    term: row lock
    text: Keep a row lock on the seat while the fan enters payment details.
    examples:
      - SELECT FOR UPDATE on the seat and keep it until the payment finishes.
      - The transaction stays open while the user checks out.
      - I hold a pessimistic database lock for the whole eight minutes.
      - Begin, lock the seat, wait for the card, then commit.
      - The row remains locked until they pay, so nobody else can grab it.
      - If they leave checkout, the open transaction rolls back and frees the seat.
    advice: Record the hold as data and commit at once, because an open transaction ties up a connection for minutes.
    learn:
      - question pool-throughput
    check:
      question: Each checkout runs SELECT FOR UPDATE on its seat and commits when the fan pays, about three minutes later. A hundred checkouts start per second, and the pool has 500 connections. What happens?
      correct: It stalls in five seconds, because the connections are all taken
      wrong:
        - option: It works, because each fan locks a different row
          why: Each open transaction occupies a connection, whichever row it locks.
        - option: It works, because idle transactions give their connections back
          why: A transaction keeps its connection until it ends.
        - option: It stalls in three minutes, because the commits arrive together
          why: The 500 connections are gone long before the first fan pays.
      explanation: At 100 per second, 500 connections last five seconds. This design would need 18,000.

  - id: autoscaling-absorbs-spike
    stage: design
    weight: misconception
    term: reactive autoscaling
    text: Reactive autoscaling will absorb the opening spike.
    examples:
      - The auto scaling group will just add servers when the sale starts.
      - Kubernetes HPA handles the surge, so we don't need a queue.
      - We scale out on CPU when the traffic hits.
      - The cloud is elastic, so the 10 a.m. rush takes care of itself.
      - No need to provision ahead, since instances spin up on demand.
      - Once the load jumps, more pods come up and nobody sees errors.
    advice: Scale up before a scheduled sale, because the spike is over before new instances are ready.
    learn:
      - question scaling-comes-late
    check:
      question: A fleet scales on one-minute CPU metrics, and instances take three minutes to start. At 10:00:00, traffic jumps to 50 times its capacity for 90 seconds. What do fans experience?
      correct: Mostly errors, since the spike ends before help arrives
      wrong:
        - option: A few slow seconds, since new instances soon take the load
          why: Detection and startup take about four minutes.
        - option: Longer waits, since the load balancer buffers the requests
          why: A load balancer doesn't hold minutes of traffic.
        - option: Normal service, since target tracking scales in proportion
          why: However many instances it requests, they still take three minutes.
      explanation: Reactive scaling takes minutes, so a known spike needs capacity in advance and admission control.

  - id: one-winner
    formerId: dive.1
    stage: dive
    weight: must
    term: write serialization
    text: When two fans click the same seat, the database's write serialization means that the second one's condition fails.
    examples:
      - The first update wins, and the second affects zero rows.
      - The loser gets ConditionalCheckFailedException and sees that the seat is taken.
      - Writes to one row are applied one at a time, so only one click can succeed.
      - The second transaction waits on the row, rechecks the status and fails.
      - In a race for a seat, exactly one request commits and the other gets a 409.
      - Check the affected row count to see who won.
    alternatives:
      - A unique constraint on event and seat rejects the second insert.
      - A single-threaded owner of the seat handles one claim first and refuses the other.
    followUp:
      - Two fans click the same seat in the same millisecond. What happens, step by step?
      - How is a tie between two buyers resolved?
    hints:
      - Something has to decide who was first.
      - Think about what the second request finds.
    advice: Walk through the race and name the losing request's result, because that proves there is no double booking.
    learn:
      - question flash-sale-counter-design
      - run dynamodb/transaction-conflict
    check:
      question: In PostgreSQL at Read Committed, two requests run UPDATE seats SET status = 'held' WHERE id = 7 AND status = 'available' at once. Both commit. The app reports success unless the database raises an error. What happens?
      correct: One changes the row, and both fans hear success
      wrong:
        - option: One changes the row, and one fan hears success
          why: Updating zero rows isn't an error, so the loser hears success too.
        - option: Both change the row, and both fans hear success
          why: The second update waits, rechecks its condition and matches nothing.
        - option: Both change the row, and one fan hears success
          why: Only one update matches, and neither raises an error.
      explanation: The database picks one winner, but the app learns who it is only by checking the number of updated rows.

  - id: hold-expiration
    formerId: dive.2
    stage: dive
    weight: must
    term: hold expiration
    text: Hold expiration is automatic, because the deadline is stored with the seat and the next buyer may take it over without a cleanup job.
    examples:
      - If expires_at is in the past, we treat the seat as available.
      - Abandoned reservations lapse after eight minutes.
      - "Lazy expiration: the next claim overwrites a stale hold."
      - The Redis lock has a TTL, so the seat frees itself if the user walks away.
      - No cron job is needed, since the query compares the deadline with now.
      - Unpaid seats go back on sale automatically when the timer runs out.
    alternatives:
      - A delayed message releases the seat if the same hold is still unpaid.
      - A Redis key with a TTL represents the hold.
    followUp:
      - A fan closes the browser halfway through. What happens to the seat?
      - How do abandoned seats get back on sale?
    hints:
      - The browser won't tell you that it left.
      - The record can say how long it is valid.
    advice: Make expiration part of the claim's condition, because a late cleanup job then can't keep seats off the market.
    learn:
      - question dynamodb-ttl-is-not-a-timer
    check:
      question: A claim may take over a hold whose stored deadline has passed, and there is no cleanup job. The seat map shows a seat as open only if its stored status is available, and fans can pick only open seats. What happens to an abandoned seat?
      correct: It is claimable, but no fan is offered it
      wrong:
        - option: It reappears on the map at its deadline
          why: Time passing doesn't change the stored status.
        - option: It reappears when the map's cache expires
          why: A fresh read still finds the status held.
        - option: It is offered to fans, but their claims fail
          why: A claim would succeed. It is the map that hides the seat.
      explanation: With lazy expiration, every reader has to apply the deadline, including the query behind the map.

  - id: idempotent-charge
    formerId: dive.3
    stage: dive
    weight: must
    term: idempotency key
    text: A charge that timed out may have succeeded, so it is retried with the same idempotency key.
    examples:
      - Pass the order ID to Stripe as the idempotency key.
      - Retries reuse the same payment reference, so the card is charged once.
      - A timeout doesn't mean failure, so I ask the provider what happened to that charge.
      - Payment calls are idempotent per reservation.
      - The provider dedupes on our request ID and returns the original result.
      - If we hear nothing, we resend with the identical token, which can't double charge.
    alternatives:
      - Look up the charge by the order's reference until the provider gives a final result.
    followUp:
      - You ask the provider to charge a card and hear nothing for ten seconds. What now?
      - How do you handle a payment call that times out?
    hints:
      - A timeout says nothing about the outcome.
      - Asking again is safe if the second request is harmless.
    advice: Reuse one key for every attempt at a charge, because you can't tell a lost request from a lost response.
    learn:
      - question saga-step-timeout
      - run saga/late-original
    check:
      question: A provider remembers idempotency keys for 24 hours. A charge succeeds, but its response is lost. The job sits in a dead-letter queue for three days and is then replayed with the same key. What happens?
      correct: The card is charged a second time
      wrong:
        - option: The original result is returned
          why: The provider forgot that result two days ago.
        - option: The key is rejected as expired
          why: A forgotten key looks the same as a new one.
        - option: The first charge is replaced by the second
          why: Nothing links the two charges any longer.
      explanation: A key protects retries only while it is remembered. After that, look the charge up before trying again.

  - id: late-payment
    formerId: dive.4
    stage: dive
    weight: should
    level: 4
    term: grace period
    text: A payment gets a grace period, and the sale is confirmed only if the hold still belongs to that order, with a refund otherwise.
    examples:
      - If the money arrives after the reservation lapsed and the seat is gone, refund it.
      - Mark it sold only where hold_id is still mine.
      - Extend the hold by a couple of minutes once payment starts.
      - Authorize first, confirm the seat, then capture, and void if we lost the seat.
      - The hold ID works as a fencing token against a late confirmation.
      - A slow payment webhook must not overwrite the next buyer's reservation.
    alternatives:
      - Move the seat to a state that can't expire while the charge is in flight, and resolve it from the provider's result.
    followUp:
      - The payment succeeds nine minutes after the seat was chosen. What happens?
      - What if the provider's answer and the fan's deadline cross?
    hints:
      - Two clocks are running, yours and the provider's.
      - The seat may belong to someone else by now.
    advice: Check ownership again when you confirm, because a hold can expire while a charge is in flight.
    learn:
      - run saga/orchestrated-compensate
    check:
      question: A sale is confirmed if the seat still has the order's hold ID, and is refunded otherwise. Expired holds stay in the row until another fan claims the seat. Ana's charge succeeds a minute after her hold expires, and nobody has claimed it. What happens?
      correct: She gets the seat, because the hold ID still matches
      wrong:
        - option: She gets a refund, because the deadline has passed
          why: The condition tests the hold ID and not the deadline.
        - option: She gets a refund, because the hold ID was cleared
          why: Nothing changes the row until another fan claims it.
        - option: She gets the seat, because a charge overrides any hold
          why: If another fan had claimed the seat, she would be refunded.
      explanation: Expiration only lets others take the seat. If nobody has, confirming the sale is safe and avoids a refund.

  - id: ttl-is-a-timer
    stage: dive
    weight: misconception
    term: DynamoDB TTL
    text: DynamoDB TTL deletes a hold at the moment that it expires.
    examples:
      - Set a TTL on the DynamoDB item and it disappears after exactly eight minutes.
      - Dynamo's time to live releases the seat right on time.
      - I'll use the TTL delete event in DynamoDB Streams as the checkout timer.
      - DynamoDB removes expired holds instantly, so no timestamp check is needed.
      - As soon as the TTL attribute passes, the table drops the reservation.
      - Checking attribute_not_exists is enough, because DynamoDB TTL clears old holds immediately.
    advice: Compare the deadline in your own condition, because DynamoDB can take days to delete an expired item.
    learn:
      - question dynamodb-ttl-is-not-a-timer
    check:
      question: A hold is a DynamoDB item with a TTL of 10:08, and new holds require attribute_not_exists. The first fan leaves. Another tries the seat at 10:10. What should you expect?
      correct: The write likely fails, because the old item is still there
      wrong:
        - option: The write likely succeeds, because the old item was deleted at 10:08
          why: TTL deletion runs in the background and can take days.
        - option: The write likely succeeds, because conditions ignore expired items
          why: An expired item is visible until it is actually deleted.
        - option: The write likely fails, because the key stays locked for five minutes
          why: DynamoDB doesn't lock a key after deleting it.
      explanation: TTL is for cleanup. The condition must also accept an item whose deadline has passed.

  - id: redis-lock-is-enough
    stage: dive
    weight: misconception
    term: Redis lock
    text: A Redis lock alone guarantees that a seat is never sold twice.
    examples:
      - With Redlock, double booking is impossible, so the database needs no check.
      - SETNX guarantees a single owner no matter what fails.
      - Whoever has the distributed lock can just write the sale unconditionally.
      - Redis is single-threaded, so two people can never have the same lock.
      - The replica takes over with all the locks, so failover is safe.
      - We don't need a constraint, because the cache lock is the source of truth.
    advice: Enforce uniqueness in the system of record, because a lock can expire or be lost in a failover.
    learn:
      - run lock/lease-expired-in-pause
      - question lock-with-pauses
    check:
      question: A seat is guarded only by a lock in Redis with its default replication, and the sale is an unconditional database write. The primary grants Ana the lock and crashes a moment later, and a replica takes over. Can Ben buy the seat too?
      correct: Yes, because Redis grants a lock before it has been replicated
      wrong:
        - option: No, because Redis replicates a write before acknowledging it
          why: By default, Redis replicates asynchronously.
        - option: No, because SET NX is atomic on Redis's single thread
          why: It is atomic on one node, which says nothing about the replica.
        - option: Yes, because a promoted replica clears every key that has a TTL
          why: It keeps the keys that it has received.
      explanation: A lock reduces contention, but only a condition or constraint in the database protects the sale.

  - id: provider-outage
    formerId: failure.1
    stage: failure
    weight: must
    term: fault isolation
    text: Fault isolation through timeouts, a bulkhead and a circuit breaker keeps a slow payment provider from taking every thread, while orders wait as pending.
    examples:
      - If Stripe hangs, we time out, trip the breaker and leave the order pending.
      - Payment calls get their own bounded pool, so browsing isn't affected.
      - Queue the charges and extend the holds until the provider recovers.
      - Fail fast on the payment dependency instead of piling up threads.
      - Bulkhead around the PSP, with retries and backoff in the background.
      - During a payment outage, fans keep their seats and see "processing".
    alternatives:
      - Charge from a queue with a fixed number of workers, and pause admissions while the backlog grows.
    followUp:
      - At 10:03, the payment provider starts taking 30 seconds per call. What happens to your service?
      - How does your design behave when charges become very slow?
    hints:
      - Count the threads that are waiting.
      - A fan who has a seat can hear about the charge later.
    advice: Bound the time and concurrency of provider calls, because a slow dependency otherwise takes down unrelated requests.
    learn:
      - run circuit-breaker/trip-and-recover
      - run bulkhead/shared-pool-collapse
    check:
      question: A bulkhead allows 300 concurrent charges, and other orders wait as pending. Orders arrive at 100 per second, and the provider slows to 30 seconds per charge. How fast does the backlog grow once the bulkhead is full?
      correct: 90 orders per second
      wrong:
        - option: 10 orders per second
          why: That is the rate at which charges finish.
        - option: 70 orders per second
          why: The 30 is a duration. Only 300 ÷ 30 charges finish per second.
        - option: 0 orders per second
          why: The 300 is a number of slots and not a rate per second.
      explanation: Only 10 charges finish per second. The bulkhead protects the threads, but admissions must slow down too.

  - id: reconciliation
    formerId: failure.2
    stage: failure
    weight: must
    term: reconciliation
    text: A reconciliation job compares the provider's charges with the orders, and completes or refunds any that a crash left unfinished.
    examples:
      - A sweeper looks for orders stuck in pending and asks the provider about them.
      - Every few minutes, match Stripe's records against our bookings.
      - If we charged but never issued the ticket, a background job finishes it or refunds.
      - Reconcile payments with seats sold.
      - The order is saved before the charge, so another worker can pick it up after a crash.
      - A periodic audit catches people who paid and have no seat.
    alternatives:
      - A durable workflow or a redelivered message resumes the order after the crash.
    followUp:
      - A server dies right after the card is charged. Who notices?
      - How do you find fans who paid and have no ticket?
    hints:
      - Two systems each know half of the truth.
      - Something has to compare them regularly.
    advice: Plan for a crash between the charge and the sale, because no transaction covers both systems.
    learn:
      - run saga/orchestrator-crash
      - question saga-step-timeout
    check:
      question: A reconciliation job asks the provider about every pending order, and cancels the order and frees its seat if there is no charge. It examines a 1-second-old order whose charge request is still on its way. What can result?
      correct: A fan who is charged for a canceled order
      wrong:
        - option: A fan who is charged twice for one order
          why: The job only looks charges up, so there is just one charge.
        - option: A fan who gets a ticket without a charge
          why: The job frees the seat and issues no ticket.
        - option: A fan whose charge the provider blocks
          why: The provider doesn't know that you canceled the order.
      explanation: Finding no charge doesn't mean that none is coming. Wait until attempts have ended, and check canceled orders for charges too.

  - id: sale-metrics
    formerId: failure.3
    stage: failure
    weight: should
    term: sale monitoring
    text: Sale monitoring covers the age of pending orders, failed reservations and the admission rate.
    examples:
      - I'd alarm on the oldest unpaid order.
      - "Dashboard: users admitted per second, hold failures and payment backlog."
      - Watch the reservation error rate and p99 latency.
      - Page on-call if seats sold per minute drops while people are still waiting.
      - Track queue length, conversion and charge success in CloudWatch.
      - One metric for the crowd, one for the seats and one for the money.
    followUp:
      - Which three numbers are on your screen at 10 a.m.?
      - How would you know that the sale is going wrong?
    hints:
      - Think of the crowd, the seats and the money.
      - Ask what grows first when something is stuck.
    advice: Watch the progress of orders, because servers can look healthy while nobody gets a ticket.
    learn:
      - lesson observability
      - question what-deserves-a-page
    check:
      question: You alarm when the oldest pending order is over 2 minutes old, and also when over 1,000 orders are pending. Orders arrive at 2 per second, and none are waiting when the payment workers hang. When do the alarms fire?
      correct: Age after 2 minutes, and count after about 8
      wrong:
        - option: Age after 2 minutes, and count after about 17
          why: Two orders arrive per second, so 1,000 take 500 seconds.
        - option: Count after about 8 minutes, and age after 10
          why: The first stuck order starts aging at once.
        - option: Count after about 8 minutes, and age not at all
          why: An order ages whether or not a worker touches it.
      explanation: Age detects a stall in the same time at any volume, while a count is slow when traffic is light.

  - id: load-test
    formerId: failure.4
    stage: failure
    weight: should
    level: 4
    term: load test
    text: Rehearse with a load test above the expected crowd, and scale up before the sale.
    examples:
      - Run a game day at twice the expected traffic.
      - Pre-warm the fleet, caches and tables the day before.
      - We simulate the on-sale spike with synthetic users ahead of time.
      - Stress test to 40k rps and fix whatever breaks.
      - Schedule capacity in advance and do a dry run.
      - Replay last tour's opening minute against a production-sized stack.
    followUp:
      - This sale happens only once. How do you know on Thursday that Friday will work?
      - What do you do in the week before the sale?
    hints:
      - You can create a crowd yourself.
      - Make it larger and more sudden than you expect.
    advice: Rehearse the spike itself, because a sale that lasts minutes leaves no time to fix anything.
    learn:
      - question closed-loop-load-test
      - question dynamodb-launch-day
    check:
      question: A load test uses 10,000 virtual users, each of which sends its next request as soon as the last one is answered. Responses slow from 100 ms to 2 seconds. What happens to the load that the test offers?
      correct: It falls to 5,000 per second
      wrong:
        - option: It stays at 100,000 per second
          why: That takes a generator that sends at a fixed rate without waiting.
        - option: It falls to 20,000 per second
          why: Each user sends one request every two seconds and not two per second.
        - option: It rises to 200,000 per second
          why: These users wait for a response and don't retry.
      explanation: A closed-loop test backs off when the system struggles, while real fans keep arriving. Test with a fixed arrival rate.

  - id: home-region
    stage: failure
    weight: should
    level: 5
    term: home Region
    text: Each event has one home Region for writes, and a failover pauses sales until the old writer is fenced and recent orders are reconciled.
    examples:
      - Seat inventory has a single writer Region, never active-active.
      - Global tables with last writer wins could sell a seat in both Regions.
      - If we lose the Region, stop selling, promote the replica and check the last charges first.
      - Async replication has a nonzero RPO, so some sold seats would look free after failover.
      - Pin each concert to one Region and fence the old primary before resuming.
      - I'd rather pause the on-sale than risk split brain across data centers.
    alternatives:
      - Replicate synchronously across three Regions with consensus, and accept the extra latency.
    followUp:
      - The whole Region goes down at 10:04. Which seats are sold?
      - How would you run this in more than one Region?
    hints:
      - The last few writes may not have left the Region.
      - Someone else has a record of who paid.
    advice: Decide who may write after a Regional failure, because a lagging replica shows sold seats as available.
    learn:
      - question design-ticket-sale-regions
      - question mrsc-versus-mrec
    check:
      question: An event's home Region fails while selling 50 seats per second, and its replica is 2 seconds behind. You fence the old writer and resume sales from the replica without reconciling. What is at risk?
      correct: About 100 seats, whose sales the replica never saw
      wrong:
        - option: No seats, since the old writer has been fenced
          why: Fencing stops new writes but doesn't recover the missing ones.
        - option: No seats, since every sale is a conditional write
          why: The condition is tested against a copy that lacks those sales.
        - option: About 100 seats, which the old writer can still sell
          why: The old writer is fenced. The risk comes from what it had already sold.
      explanation: The replica doesn't show the last two seconds of sales, so those seats can be sold again.

  - id: bottleneck
    formerId: wrap.1
    stage: wrap
    weight: must
    term: weakest point
    text: Names the weakest point of the design, such as the admission path, the seat database or the payment provider.
    examples:
      - The biggest risk is the payment provider, which we don't control.
      - My bottleneck is contention on the front-row seats.
      - The queue service is a single point of failure, since everyone passes through it.
      - What worries me most is a database failover in the middle of the sale.
      - The first thing to break at 10x would be the line itself.
      - "Weak spot: one primary for all of the inventory."
    followUp:
      - Which part of this design would keep you up on Thursday night?
      - Where is this most likely to break?
    hints:
      - Look for what every fan has to pass through.
      - Pick the component whose loss would stop the sale.
    advice: Name your design's weakest part yourself, because it shows that you know where to invest next.
    learn:
      - question first-bottleneck
    check:
      question: A waiting room shields a booking service that is sized for 1% of the crowd. The component that admits fans fails mid-sale. What should the system do?
      correct: Admit nobody new, and let the fans who are inside finish
      wrong:
        - option: Let everybody through, and rely on autoscaling to catch up
          why: A hundred times the planned load would take booking down too.
        - option: Cancel the current holds, and restart the line from the beginning
          why: That punishes fans whose purchases are unaffected.
        - option: Let everybody through, and serve seat maps from a replica
          why: Their reservations would still overwhelm the service.
      explanation: The waiting room is a critical dependency, and failing closed keeps the damage to a pause.

  - id: trade-off
    formerId: wrap.2
    stage: wrap
    weight: should
    term: consistency trade-off
    text: "States the consistency trade-off: fans wait and see a slightly stale map so that the sale stays up and correct."
    examples:
      - I chose consistency over availability for booking, and the opposite for browsing.
      - We make people wait rather than show them errors.
      - The price of caching is that you sometimes click a seat that's gone.
      - I gave up a real-time map to protect the database.
      - Longer holds are friendlier, but they tie up inventory.
      - CP for purchases, AP for viewing.
    followUp:
      - What did you give up to get this design?
      - Which of your choices has a cost for fans?
    hints:
      - Someone waits, or something is out of date.
      - Name both what you gained and what you paid.
    advice: State both sides of each choice, because interviewers judge your reasoning more than your components.
    learn:
      - lesson cap
    check:
      question: The seat database is unreachable for 30 seconds, but a cached seat map is still available. A seat must never be sold twice. What should keep working?
      correct: Browsing alone, with reservations refused until the database is back
      wrong:
        - option: Browsing and reserving, with the cache deciding who gets a seat
          why: The cache may show a sold seat as available.
        - option: Browsing and reserving, with each server's sales merged afterward
          why: Two servers could sell the same seat.
        - option: Neither one, with the map hidden until it can be refreshed
          why: Looking at a map sells nothing.
      explanation: Reads can favor availability, while the write that assigns a seat must favor consistency.

  - id: event-isolation
    stage: wrap
    weight: should
    level: 5
    term: blast radius
    text: Large sales run in their own cells, which limits the blast radius and lets capacity be rented only for the sale.
    examples:
      - Give each mega event a dedicated stack so that it can't take down other shows.
      - Cell-based architecture, partitioned by event.
      - A hot concert shouldn't be a noisy neighbor for regular ticket sales.
      - Spin up isolated capacity for the on-sale and tear it down afterward.
      - With ten tour dates, each gets its own line and its own database shard.
      - Route by event ID to independent cells with separate quotas.
    followUp:
      - How would this evolve into a platform with thousands of events?
      - What protects ordinary sales when a superstar's tour opens?
    hints:
      - One event can bring more load than all the others together.
      - No purchase spans two events.
    advice: Isolate large events, because their load is predictable and shouldn't put every other sale at risk.
    learn:
      - lesson cells
      - question cells-for-tenants
    check:
      question: A huge sale gets its own cell, with its own booking servers and seat database. All events still share one login service and one payment account with a rate limit. Which overload in that sale can spread to small events?
      correct: A surge of charges as its fans check out
      wrong:
        - option: A pileup of row locks on its best seats
          why: Those locks are in the cell's own database.
        - option: A shortage of connections to its seat database
          why: Other events use different databases.
        - option: A shortage of memory on its booking servers
          why: Those servers handle only this sale.
      explanation: A cell isolates only what is inside it, so shared dependencies need a quota for each cell.
twists:
  - Ten concerts go on sale in the same minute. What breaks first?
  - The promoter wants to allocate the best seats by lottery, so that speed no longer matters. What changes?
  - The Region goes down at 10:04. How do you know which seats are sold?
principles:
  - name: Customer Obsession
    question: Tell me about a time you had to make customers wait. How did you make it acceptable to them?
  - name: Bias for Action
    question: Tell me about a time you had a launch date that couldn't move. What did you cut, and who decided?
  - name: Dive Deep
    question: Tell me about a time you tracked down a bug that appeared only under load.
