points:
  - id: ask-convergence
    formerId: clarify.1
    stage: clarify
    weight: must
    term: convergence
    text: Asks whether concurrent edits need convergence without losing anyone's words.
    facts: [conflicts, consistency]
    followUp:
      - What would you ask about people working at the same time?
      - What does correct behavior mean for this product?
    hints:
      - Two people type in the same place at once.
      - Ask what each should see afterward.
    advice: Ask what must happen to concurrent edits, because that requirement rules out most simple designs.
    learn: [lesson crdt]

  - id: ask-scale
    formerId: clarify.2
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: concurrent editors
    text: Asks how many concurrent editors share one document and how many documents are open.
    facts: [editors, traffic, users]
    followUp:
      - What would you like to know about the scale?
      - Which numbers would shape your design?
    hints:
      - There are two different counts.
      - One is for the whole system, and the other is for one document.
    advice: Ask for the editors per document, because that decides whether one server can own a document.

  - id: ask-offline
    formerId: clarify.3
    stage: clarify
    weight: should
    term: offline editing
    text: Asks whether offline editing is needed.
    facts: [offline]
    followUp:
      - What would you ask about the conditions that people work in?
      - Is there anything about the clients that you need to know?
    hints:
      - Someone's train enters a tunnel.
      - They don't stop typing.
    advice: Ask about offline editing, because long divergence affects the choice of merge algorithm.

  - id: ask-latency
    formerId: clarify.4
    stage: clarify
    weight: should
    term: edit latency
    text: Asks about the edit latency between people and whether there is a version history.
    facts: [latency, history, cursors]
    followUp:
      - What would you ask about how the editor should feel?
      - What else do users expect besides correct text?
    hints:
      - My own typing and other people's have different needs.
      - People also want to go back to yesterday.
    advice: Ask about latency and history, because they decide how long you may batch and what you must keep.

  - id: edit-rate
    formerId: estimate.1
    stage: estimate
    weight: must
    learn: [lesson estimation]
    term: keystrokes per second
    text: Ten million open documents produce about 2 million keystrokes per second, which batching reduces to 500,000 edits.
    examples:
      - 10M docs with a keystroke every 5 seconds is 2M a second.
      - Batching four characters at a time gives 500K ops per second.
      - We get millions of tiny changes a second, so clients should bundle them.
      - Write QPS is about half a million after debouncing.
      - 2M keystrokes/s ÷ 4 = 500k requests/s.
      - "It's write-heavy: hundreds of thousands of operations every second."
    estimates:
      - name: keystroke rate
        question: How many keystrokes are typed per second at the peak, before batching?
        formula: openDocuments / keystrokeInterval
        unit: per second
        keywords: [keystrokes, keystroke, characters, typed]
        calculation: 10 million documents ÷ 5 seconds = 2 million keystrokes per second.
      - name: edit rate
        question: How many edits reach the servers per second at the peak, after batching?
        formula: openDocuments / keystrokeInterval / keystrokesPerEdit
        unit: per second
        keywords: [edits, requests, operations, ops, batches, qps, writes]
        calculation: 2 million keystrokes ÷ 4 per edit = 500,000 edits per second.
    followUp:
      - How many changes do you receive per second?
      - What is the write load?
    hints:
      - People think more than they type.
      - Not every character has to be sent alone.
    advice: Estimate the write rate before and after batching, because it sizes your storage tier.

  - id: document-servers
    formerId: estimate.2
    stage: estimate
    weight: must
    learn: [lesson estimation]
    term: server count
    text: For the server count, each document is small and independent, so it fits on one server, and about 1,000 servers share them all.
    examples:
      - 10M open docs at 10K per host is 1,000 servers.
      - A single document easily fits in one process's memory.
      - Documents are independent, so we shard them over about a thousand machines.
      - Even 100 editors make only a few hundred ops a second, which one box handles.
      - 10,000 docs × 50 KB is just 500 MB per node.
      - The scale comes from the number of documents rather than the size of any one.
    estimates:
      - name: number of document servers
        question: How many servers does it take to hold all the open documents?
        formula: openDocuments / documentsPerServer
        unit: count
        keywords: [servers, machines, hosts, instances, nodes]
        calculation: 10 million documents ÷ 10,000 per server = 1,000 servers.
    followUp:
      - How many machines do you need, and how does the work divide?
      - Does any one document need more than one machine?
    hints:
      - A hundred people fit in one room.
      - There are ten million rooms.
    advice: Show that one document fits on one server, because that lets you order its edits without coordination.

  - id: log-bandwidth
    stage: estimate
    weight: should
    term: write throughput
    text: Storing only the edits takes about 50 MB per second of write throughput.
    examples:
      - 500K ops at 100 bytes is 50 MB/s.
      - The op log grows by up to 4 TB a day.
      - Deltas cost 50 megabytes a second, while whole documents would be 25 GB/s.
      - Ingest bandwidth is only tens of MB per second.
      - That's 180 GB an hour of history at the peak.
      - Small operations keep the disk writes around 50 MB each second.
    estimates:
      - name: write throughput
        question: How many bytes of edits are written per second at the peak, before replication?
        formula: openDocuments / keystrokeInterval / keystrokesPerEdit * editSize
        unit: bytes per second
        keywords: [throughput, bandwidth, log, storage, written, ingest]
        calculation: 500,000 edits × 100 bytes = 50 MB per second.
    followUp:
      - How much data do you write?
      - How fast does your storage grow at the peak?
    hints:
      - Start from the edit rate.
      - Multiply it by the size of one edit.
    advice: Estimate the bytes written, because it shows how much cheaper edits are than whole documents.

  - id: send-operations
    formerId: design.2
    stage: api
    weight: must
    term: edit operations
    text: Clients send edit operations, such as an insert or a delete, rather than the whole text.
    examples:
      - The message is insert(position, text) or delete(position, length), with a base revision.
      - We send deltas over the socket.
      - Only the change goes over the wire, never the full document.
      - Each edit is a small op like "put x after this character."
      - The client submits a changeset against the version it last saw.
      - Transmit CRDT updates instead of file contents.
    followUp:
      - What exactly does a client send when someone types?
      - What is in an edit request?
    hints:
      - Whoever sends the whole text overwrites what others typed.
      - Send what I did rather than what I have.
    advice: Send operations with the context they were made in, because the server needs both to merge them.
    learn: [run crdt/lww-register, question two-editors-one-page]
    check:
      question: A client sends "insert x at position 40" while other people are editing. What else does the server need in order to put the x in the right place?
      correct: The last revision that the client had seen
      wrong:
        - option: The time on the client's clock when it typed
          why: That doesn't say which other edits the client had seen.
        - option: The length of the client's copy of the text
          why: Different texts can have the same length.
        - option: The current cursor positions of the other editors
          why: Cursors don't say what was inserted or deleted.
      explanation: A position has meaning only in a particular version, so the server must know which edits the client hadn't seen.

  - id: deduplicate-operations
    formerId: dive.4
    stage: api
    weight: should
    term: sequence number
    text: Each operation carries a client ID and a sequence number, so a resent operation is applied once.
    examples:
      - Ops have a unique ID, and the server ignores ones it has seen.
      - Track the highest client_seq per session to drop duplicates.
      - If the ack is lost, the retry has the same identifier and is just acknowledged again.
      - Make submitting an edit idempotent.
      - (clientId, counter) names each change, so replays are harmless.
      - Dedupe resends so the letter doesn't appear twice.
    followUp:
      - A client gets no reply and sends its edit again. What happens?
      - How does your protocol cope with a lost acknowledgment?
    hints:
      - Inserting twice is different from inserting once.
      - The edit needs a name.
    advice: Identify each operation by its client and a counter, because an insert is not idempotent by itself.
    learn: [question raft-client-retry-duplicate]
    check:
      question: A server drops any operation whose sequence number isn't above the highest that it has seen from that client ID. Two tabs share one client ID, and each counts from 1. Tab A has sent 1 to 5, and tab B now sends 1 to 7. Which of B's edits are applied?
      correct: Only 6 and 7
      wrong:
        - option: Only 1 to 5
          why: Those are the numbers that look like duplicates of A's.
        - option: All seven
          why: The server compares numbers and not content, so five look like resends.
        - option: None of them
          why: Numbers 6 and 7 are above the highest that the server has seen.
      explanation: Each independent sequence needs its own client ID, or real edits are mistaken for duplicates.

  - id: operation-log
    formerId: design.3
    stage: data
    weight: must
    term: operation log
    text: Edits are appended to an operation log before they are broadcast, and periodic snapshots keep loading fast.
    examples:
      - An append-only ops table keyed by document and revision.
      - Event sourcing, with a checkpoint to S3 every thousand changes.
      - To open a doc, load the latest snapshot and replay what came after.
      - Persist the change first, then send it to the others.
      - Cassandra holds the edit history, and we compact it into a full copy now and then.
      - A write-ahead journal per document also gives us version history.
    followUp:
      - Where is the document when nobody has it open?
      - What do you store, and how do you load it?
    hints:
      - You could keep everything that was ever typed.
      - Replaying all of it would be slow.
    advice: Combine a log with snapshots, because the log makes writes cheap and snapshots make reads cheap.
    learn: [lesson event-sourcing, run event-sourcing/snapshot]
    check:
      question: A snapshot is labeled revision 5,000, but edits continued while it was being copied, so it also contains 5,001 to 5,003. Operations are positional inserts. Recovery loads it and replays the log from 5,001. What is the result?
      correct: Three inserts appear twice
      wrong:
        - option: Three inserts are missing
          why: They are in both the snapshot and the log.
        - option: The document is exactly right
          why: Inserts aren't idempotent, and the label tells recovery to apply them.
        - option: The document stops at revision 5,003
          why: Replay continues to the end of the log.
      explanation: A snapshot must match its revision exactly, because replaying an insert inserts the text again.

  - id: ephemeral-cursors
    formerId: design.4
    stage: data
    weight: should
    term: ephemeral state
    text: Cursors and presence are ephemeral state, so they are relayed and never stored durably.
    examples:
      - Cursor positions live only in the document server's memory.
      - Presence is broadcast but not written to the log.
      - Who's online goes in Redis with a short TTL.
      - Selections are fire and forget, since the next update replaces them.
      - No need to persist carets; clients re-announce after a reconnect.
      - Awareness data is throttled and can be dropped.
    followUp:
      - How do you handle the other people's cursors?
      - Does everything that clients send need the same treatment?
    hints:
      - Nobody needs to know tomorrow where a cursor was.
      - If one update is lost, another follows.
    advice: Keep cursors out of durable storage, because they change constantly and only the latest one matters.
    learn: [question who-is-online]
    check:
      question: A collaborator's connection is slow, and 50 edits and 50 cursor updates from one author are waiting to be sent to it. What can the server safely discard?
      correct: The 49 older cursor updates
      wrong:
        - option: The 49 older edits
          why: Edits are changes that build on each other.
        - option: The 49 older messages of each kind
          why: That works for cursors, but it loses 49 edits.
        - option: None of the 100 messages
          why: Cursor updates don't affect the text, and each one replaces the last.
      explanation: A cursor update replaces the previous one, whereas each edit adds to those before it.

  - id: one-server-per-document
    formerId: design.1
    stage: design
    weight: must
    term: document owner
    text: All of a document's editors connect to the same document owner, a server that orders their edits and broadcasts them.
    examples:
      - Route by document ID so everyone's WebSocket lands on one host.
      - A single session owner assigns revision numbers and relays ops.
      - Consistent hashing on docId picks the collaboration server.
      - One actor per document serializes the changes.
      - The doc's leader sequences edits and pushes them to the other clients.
      - Each document has a room on one machine that acts as the authority.
    alternatives:
      - With a CRDT, any server accepts edits and relays them through a pub/sub channel for the document.
    followUp:
      - I type a letter. How does it get to your screen?
      - Which machines are involved when three people share a document?
    hints:
      - Our edits have to meet somewhere.
      - One place can decide what came first.
    advice: Give each document one owner, because ordering on a single server needs no coordination.
    check:
      question: Each document has one owner that orders its edits, and a server can order 5,000 edits per second. You grow from 100 servers to 200. What is now the highest edit rate for a single document?
      correct: 5,000 per second
      wrong:
        - option: 10,000 per second
          why: Doubling the fleet doubles the total capacity and not one document's.
        - option: 1,000,000 per second
          why: That is the whole fleet's capacity across many documents.
        - option: 2,500 per second
          why: The owner doesn't coordinate with the new servers, so they don't slow it down.
      explanation: One owner makes ordering simple, and in return a document can't outgrow one server.

  - id: optimistic-edits
    formerId: dive.2
    stage: design
    weight: must
    term: optimistic updates
    text: The client applies its own edits as optimistic updates and reconciles them with remote edits as those arrive.
    examples:
      - Show the keystroke locally right away and sync in the background.
      - The editor keeps a buffer of pending ops and rebases them on incoming ones.
      - Typing never waits for the round trip.
      - "Local-first: update the screen, then tell the server."
      - Remote changes are transformed against my unacknowledged edits so the text doesn't jump.
      - Optimistic UI with later reconciliation.
    followUp:
      - The server is 150 ms away. How does typing feel?
      - What does the client do between a keystroke and the server's reply?
    hints:
      - I shouldn't need permission to type.
      - Someone else's edit may arrive while mine is pending.
    advice: Apply edits locally first and explain the reconciliation, because a round trip per keystroke feels broken.
    check:
      question: Your screen shows your own unacknowledged insert of five characters at position 0. A remote "delete the character at position 10" arrives, made without seeing your insert. What should your client do?
      correct: Delete at position 15 and keep your insert pending
      wrong:
        - option: Delete at position 10 and keep your insert pending
          why: Your insert has moved the intended character five places to the right.
        - option: Delete at position 5 and keep your insert pending
          why: An earlier insert moves later text to the right.
        - option: Delete at position 10 and discard your own insert
          why: That loses what you typed.
      explanation: The client transforms incoming operations against its pending ones, just as the server does.

  - id: lock-or-overwrite
    formerId: design.5
    stage: design
    weight: misconception
    term: last write wins
    text: Locking a paragraph, or a last write wins rule, is enough to handle concurrent editing.
    examples:
      - We lock the paragraph while someone is typing in it.
      - The latest save simply wins.
      - Each client uploads the whole document every few seconds, and the newest timestamp is kept.
      - A distributed lock on the doc prevents conflicts.
      - LWW per section is fine for collaboration.
      - With a strongly consistent database, concurrent saves can't lose anything.
    advice: Merge individual edits, because overwriting loses work and locks block collaborators and offline users.
    learn: [question two-editors-one-page]
    check:
      question: Ana and Ben open the same version and edit different paragraphs. Each client saves the whole document with a plain write to a strongly consistent store, Ana's first and Ben's a second later. What is stored?
      correct: Ben's change, since his save replaces the whole value
      wrong:
        - option: Both changes, since they don't overlap
          why: The store replaces the value. It knows nothing about paragraphs.
        - option: Ana's change, since Ben's save is rejected
          why: That would take a version check, which strong consistency doesn't add by itself.
        - option: Both versions, since the store keeps them as siblings
          why: A strongly consistent store keeps just the latest value.
      explanation: Ben's copy still has the old text of Ana's paragraph, so his save silently undoes her edit.

  - id: hot-document
    formerId: failure.3
    stage: design
    weight: should
    level: 4
    term: viewer fan-out
    text: For a very popular document, the editors are capped and the viewer fan-out goes through relays or cached copies.
    examples:
      - Limit it to 100 writers and put everyone else in read-only mode.
      - Read-only users subscribe through a fan-out tier.
      - Serve a snapshot from the CDN to the big audience.
      - The owner sends each op to a few relay nodes, which broadcast to thousands.
      - Readers can be a second behind on replicas.
      - A hot doc shouldn't hold 50,000 sockets on its primary.
    followUp:
      - The CEO sends one document to 50,000 employees. What happens?
      - How does your design handle a single very popular document?
    hints:
      - Almost all of them only read.
      - Readers can be a little late.
    advice: Separate viewers from editors, because broadcasting can be spread over many servers and ordering can't.
    check:
      question: A document's editors make 20 edits per second, and it has 50,000 viewers, spread evenly over 50 relays. Each edit is sent as its own message. How many messages per second are sent for the viewers?
      correct: 1,000 by the owner and 20,000 by each relay
      wrong:
        - option: 20 by the owner and 20,000 by each relay
          why: The owner has to send each edit to all 50 relays.
        - option: 1,000 by the owner and 1,000 by each relay
          why: Each relay sends all 20 edits to each of its 1,000 viewers.
        - option: 1,000 by the owner and 1,000,000 by each relay
          why: A million is the total across all of the relays.
      explanation: The owner sends 20 × 50 and each relay sends 20 × 1,000, so relays spread the fan-out without reducing it.

  - id: transform-or-crdt
    formerId: dive.1
    stage: dive
    weight: must
    term: operational transformation
    text: Concurrent edits are merged by operational transformation, which shifts positions, or by a CRDT, which gives each character a permanent ID.
    examples:
      - The server uses OT to adjust my index for the edits I hadn't seen.
      - Use a sequence CRDT like Yjs or Automerge.
      - Every character has a unique ID, so inserts refer to neighbors rather than offsets.
      - If you inserted four characters before mine, my position moves by four.
      - Rebase the incoming op over everything since its base revision.
      - RGA with tombstones makes concurrent operations commute.
    followUp:
      - Two people change the same line at the same moment. How do you combine the changes?
      - My edit was made on text that has since changed. What happens to it?
    hints:
      - "\"At position 3\" may no longer be the right place."
      - Either adjust the position or don't use positions.
    advice: Work through one concurrent example, because naming OT or CRDTs doesn't show that you understand them.
    learn: [lesson crdt, run crdt/or-set]
    check:
      question: The text is "cat". Concurrently, Ana inserts "the " at position 0 and Ben inserts "s" at position 3. The server applies Ana's edit first. With operational transformation, where does Ben's go?
      correct: Position 7
      wrong:
        - option: Position 3
          why: That gives "thes cat".
        - option: Position 4
          why: That shifts by one operation instead of four characters, and gives "the scat".
        - option: Position 6
          why: Ana's insert includes a space, so this gives "the cast".
      explanation: Ana added four characters before Ben's position, so 3 becomes 7 and the text is "the cats".

  - id: offline-sync
    formerId: dive.3
    stage: dive
    weight: must
    term: reconnect sync
    text: In a reconnect sync, a client reports its last revision, fetches what it missed and rebases its own edits on top.
    examples:
      - Offline edits queue in IndexedDB and are merged when the network is back.
      - The client says it has revision 400, gets the rest, then sends its buffered ops.
      - Exchange state vectors and send each other the missing updates.
      - Catch up from the last known version and replay local changes.
      - After the tunnel, pending edits are transformed against the server's history.
      - "Like a git rebase: pull, reapply, push."
    followUp:
      - Someone has typed for an hour without a network. What happens when it comes back?
      - How do two copies that have drifted far apart come together?
    hints:
      - Both sides have moved on.
      - Find the last point on which they agree.
    advice: Sync from the last shared revision, because both sides have changes that must survive.
    learn: [question op-based-delivery]
    check:
      question: An OT client went offline at revision 400 and made 50 edits. The server is at revision 900. If the rebase transforms operations one pair at a time, without combining any, about how many pairs does it process?
      correct: "25,000"
      wrong:
        - option: "550"
          why: The counts multiply, because each local edit has to pass each missed one.
        - option: "45,000"
          why: The client already had the first 400 revisions.
        - option: "50"
          why: One transformation accounts for one missed operation and not for all 500.
      explanation: Each of 50 edits is transformed against 500 missed operations, which is why long offline periods are expensive in OT.

  - id: order-is-enough
    stage: dive
    weight: misconception
    term: total order
    text: Applying the raw edits everywhere in one total order is enough to merge them correctly.
    examples:
      - Just put the edits through Kafka so everyone applies them in order.
      - Sort operations by timestamp and there are no conflicts.
      - With one sequencer we don't need OT or CRDTs.
      - A total order solves concurrent editing by itself.
      - First come, first served on the server, with positions left as they are.
      - Vector clocks order the edits, so nothing needs adjusting.
    advice: Adjust concurrent edits as well as ordering them, because their positions refer to older text.
    check:
      question: The text is "abcd". Concurrently, Ana deletes position 0 (the a) and Ben deletes position 2 (the c). Every replica applies Ana's edit and then Ben's, unchanged. What is the result?
      correct: "\"bc\" on every replica"
      wrong:
        - option: "\"bd\" on every replica"
          why: That was the intent, but after Ana's edit, position 2 holds the d.
        - option: "\"bcd\" on every replica"
          why: Nothing rejects Ben's edit, so a second character is deleted.
        - option: "\"bd\" on some and \"bc\" on others"
          why: The same operations in the same order give the same result.
      explanation: The replicas agree, but on the wrong text. Ben's position needed to shift to 1.

  - id: crdts-are-free
    stage: dive
    weight: misconception
    term: CRDT overhead
    text: There is no CRDT overhead, and deleted text can be discarded immediately.
    examples:
      - CRDTs solve everything with no downside.
      - A CRDT document is the same size as the plain text.
      - Deleted characters are simply removed, so there's nothing to garbage collect.
      - With CRDTs we don't need any metadata.
      - We can purge tombstones right away.
      - CRDTs are strictly better than OT in memory and complexity.
    advice: Account for a CRDT's IDs and tombstones, because they grow with the edit history rather than with the text.
    learn: [question tombstone-too-early]
    check:
      question: In a sequence CRDT, each insert names the character that it follows. You purge all traces of deleted characters every minute. What can break?
      correct: An offline client's insert may lose its anchor
      wrong:
        - option: A new character may be given the ID of a purged one
          why: IDs come from a client ID and a counter, so purging doesn't cause reuse.
        - option: The IDs of the remaining characters may shift
          why: IDs are permanent. That is the point of using them.
        - option: A delete may remove the character next to its target
          why: A delete names a permanent ID, so it can't hit a neighbor.
      explanation: A late insert may refer to a deleted character, so tombstones must stay until every replica has seen the deletion.

  - id: per-user-undo
    stage: dive
    weight: should
    level: 4
    term: collaborative undo
    text: A collaborative undo is a new operation that inverts the user's own edit, so other people's later edits survive.
    examples:
      - Ctrl-Z sends the inverse op, transformed against what came after.
      - Each user has their own undo stack.
      - We never rewind the log; reverting appends a compensating change.
      - Restoring an old version is just another edit on top.
      - Undo only affects my changes and leaves collaborators' alone.
      - Selective undo by inverting and rebasing.
    followUp:
      - What happens when someone wants to take back a change?
      - How does going back work when several people are editing?
    hints:
      - The last edit in the document may not be mine.
      - Other clients have already built on the history.
    advice: Model undo as a new edit, because rewinding shared history destroys other people's work.
    check:
      question: Ana inserts "red " at position 0 of "car". Ben then inserts "my " at position 0, giving "my red car". Ana presses undo. Which operation should be appended?
      correct: Delete 4 characters at position 3
      wrong:
        - option: Delete 4 characters at position 0
          why: That is the untransformed inverse, which leaves "ed car".
        - option: Delete 3 characters at position 0
          why: That undoes Ben's edit instead of Ana's.
        - option: Delete 7 characters at position 0
          why: That restores the old version and erases Ben's edit too.
      explanation: The inverse of Ana's insert shifts by Ben's three characters, which leaves "my car".

  - id: server-recovery
    formerId: failure.1
    stage: failure
    weight: must
    term: unacknowledged edits
    text: When a document's server dies, another one loads the snapshot and the log, and clients resend their unacknowledged edits.
    examples:
      - A new owner rebuilds the doc from storage, and the clients reconnect.
      - Anything not acked is still in the browser's buffer and gets sent again.
      - The server's memory is only a cache, so we replay the log elsewhere.
      - On a crash, reassign the document and recover from the last checkpoint.
      - Users keep typing locally during failover and sync afterward.
      - Committed ops are in the database and pending ones are on the devices, so nothing is lost.
    followUp:
      - The server dies in the middle of a sentence. What do the writers notice?
      - How do you recover an editing session after a crash?
    hints:
      - Think about who has the last few letters.
      - Storage and the clients together know everything.
    advice: Show where every edit lives at the moment of a crash, because that is the proof that nothing is lost.
    learn: [run event-sourcing/store-crash]
    check:
      question: A document server may crash at any moment. When may a client drop an edit from its resend buffer?
      correct: When an acknowledgment says that it has reached the durable log
      wrong:
        - option: When the server confirms that it has applied the edit in memory
          why: A crash would then lose the only remaining copy.
        - option: When the WebSocket write for the edit has completed
          why: The server may not even have received it.
        - option: When the server has sent a later edit from a collaborator
          why: That says nothing about this client's edit.
      explanation: At every moment, an edit must be either in durable storage or in its author's buffer.

  - id: fencing
    formerId: failure.2
    stage: failure
    weight: must
    term: fencing token
    text: A lease gives each document one owner, and the log checks a fencing token so that a former owner can't write.
    examples:
      - Ownership is a lease in etcd, with an epoch that storage verifies.
      - To prevent split brain, appends are conditional on the next revision number.
      - A paused server's writes are rejected because its epoch is old.
      - ZooKeeper elects one leader per doc, and we fence the old one.
      - A unique constraint on (doc, revision) stops two servers from both committing.
      - The zombie owner fails its compare-and-set and steps down.
    alternatives:
      - Each append is conditional on its revision being unused, so only one server can win it.
      - With a CRDT, two servers may accept edits at once, because their updates merge.
    followUp:
      - The old server was only slow, and it keeps accepting edits. What happens?
      - What if two servers both believe that they have a document?
    hints:
      - There would be two histories for one text.
      - The storage has to know whom to refuse.
    advice: Enforce ownership at the storage layer, because a paused server doesn't know that its lease has expired.
    learn: [run lock/fencing-token, question fencing-token-order]
    check:
      question: The log rejects an append whose fencing token is lower than the highest that it has seen. A's lease (token 7) expires, and B gets token 8 and reads the log but hasn't sent it the token. A wakes up and appends. What happens?
      correct: It is accepted, because the log has seen only token 7
      wrong:
        - option: It is rejected, because A's lease has expired
          why: The log compares tokens and knows nothing about the lease.
        - option: It is rejected, because token 8 has been issued
          why: The lease service issued it, but the log hasn't seen it.
        - option: It is accepted, because A's token is the older one
          why: Being older gives no priority. Token 7 fails once the log sees 8.
      explanation: A new owner must record its token in the log before loading the document, or it can miss the old owner's last write.

  - id: detect-divergence
    stage: failure
    weight: should
    level: 4
    term: divergence detection
    text: Clients and the server compare a checksum at known revisions for divergence detection, and the client then resynchronizes.
    examples:
      - Send a hash of the text with every hundredth revision.
      - Alarm on the rate of client-server mismatches.
      - A transform bug is silent, so we verify content hashes.
      - If the digests differ, save the local edits and reload from the server.
      - Fuzz the merge code and monitor convergence in production.
      - A background job replays logs and compares the result with the snapshots.
    followUp:
      - How would you know if two people were seeing different text?
      - Which failure in this system raises no errors?
    hints:
      - Every request can succeed while a merge is wrong.
      - You can compare texts without sending them.
    advice: Check for divergence in production, because merge bugs corrupt documents without raising errors.
    check:
      question: The server sends a checksum of revision 80. A correct client has applied revision 80 and has two unacknowledged edits of its own. It hashes the text on its screen and compares. What does it conclude?
      correct: A mismatch, although nothing has diverged
      wrong:
        - option: A mismatch, because the server lost two edits
          why: Unacknowledged edits are normally just in flight.
        - option: A match, because both are at revision 80
          why: The screen shows revision 80 plus two more edits.
        - option: A match, because transformation ensures convergence
          why: Copies converge only once all of the edits have been delivered.
      explanation: Hash the confirmed text without pending edits, or ordinary typing triggers false resynchronizations.

  - id: format-evolution
    stage: failure
    weight: should
    level: 5
    term: versioned format
    text: Operations have a versioned format, and readers are deployed before writers, because old clients and old logs live on.
    examples:
      - Ship support for a new op type everywhere before anyone can create it.
      - Clients negotiate a protocol version, and outdated ones go read-only.
      - The log is forever, so every old operation must stay replayable.
      - Two-phase rollout behind a flag so we can roll back safely.
      - Each document records the minimum client version it needs.
      - Changing transform rules needs a schema version, since tabs stay open for weeks.
    followUp:
      - How do you ship a new kind of edit, such as tables?
      - What makes deployments risky in this system?
    hints:
      - Some browser tabs have been open for weeks.
      - A rollback has to read what the new code wrote.
    advice: Deploy the ability to read a format before anything writes it, because the log can't be rolled back.
    learn: [question rollback-cannot-read]
    check:
      question: Release 1 can't read a new operation type, release 2 reads it, and release 3 also writes it. Release 3 runs for an hour, and its operations are in the logs. A bug then forces a rollback. What is safe without changing the stored data?
      correct: Release 2, but not release 1
      wrong:
        - option: Release 1, but not release 2
          why: Release 1 is the one that can't replay the new operations.
        - option: Either release 1 or release 2
          why: Rolling back the code doesn't remove the new operations from the logs.
        - option: Neither release 1 nor release 2
          why: Release 2 can read everything that release 3 wrote.
      explanation: Once a format has been written, its first reader is the oldest release that you can return to.

  - id: ot-versus-crdt
    formerId: wrap.1
    stage: wrap
    weight: must
    term: OT versus CRDT
    text: The OT versus CRDT trade-off is that OT needs a central order but little metadata, while a CRDT merges in any order but stores more.
    examples:
      - I chose OT because we already have a central server, and documents stay small.
      - CRDTs are better for long offline periods but carry per-character overhead.
      - OT's transform functions are tricky, whereas CRDTs cost memory.
      - If we needed peer-to-peer, I'd switch to a CRDT.
      - A single sequencer is simpler, at the price of depending on one owner.
      - Yjs would remove the need for ordering, in exchange for tombstones.
    followUp:
      - What was the main alternative to your design, and why didn't you choose it?
      - When would you merge edits in a different way?
    hints:
      - One approach needs a center.
      - The other needs more memory.
    advice: Compare OT and CRDTs against your requirements, because neither is better in general.
    learn: [question crdt-merge-laws]
    check:
      question: Your editor uses operational transformation with a central server. Which new requirement is the strongest reason to move to a CRDT?
      correct: Devices must sync peer to peer without a server
      wrong:
        - option: Typing must appear at once when the network is slow
          why: Both approaches apply local edits at once.
        - option: Documents must use less memory when they are opened on phones
          why: A CRDT usually needs more, for IDs and tombstones.
        - option: Users must be able to see version history
          why: An operation log already provides that.
      explanation: This form of OT depends on one server's order, and a CRDT converges without one.

  - id: intent
    formerId: wrap.2
    stage: wrap
    weight: should
    term: semantic conflicts
    text: No merge algorithm prevents semantic conflicts, so people need cursors and history to notice and fix a bad merge.
    examples:
      - Convergence doesn't guarantee that the sentence makes sense.
      - Two good fixes can combine into nonsense.
      - Semantic conflicts still need a human.
      - Everyone sees the same text, but it may not be what either intended.
      - After a long offline merge I'd highlight the changes for review.
      - The algorithm keeps characters, and it can't keep intent.
    followUp:
      - What can your merge algorithm not do?
      - Two people fix the same sentence in different ways. Is the result good?
    hints:
      - Identical is different from correct.
      - Think about who can judge the result.
    advice: Say that convergence isn't correctness, because the product has to help people repair merges.
    check:
      question: The text is "two cat". Concurrently, Ana replaces "two" with "one", and Ben adds an "s" to "cat". What does a correct OT or CRDT implementation produce?
      correct: "\"one cats\" for Ana and \"one cats\" for Ben"
      wrong:
        - option: "\"one cat\" or \"two cats\" for both of them"
          why: That would discard one person's edit.
        - option: "\"one cat\" for Ana and \"two cats\" for Ben"
          why: That is only their view before they sync.
        - option: A conflict for Ana or Ben to resolve
          why: The edits touch different characters, and the algorithm knows no grammar.
      explanation: Both edits survive and the copies converge, even though the result is wrong.

  - id: home-region
    stage: wrap
    weight: should
    level: 5
    term: home Region
    text: To go global, each document has a home Region near its editors, and ownership moves when they do.
    examples:
      - Place the doc's owner in the region where most collaborators are.
      - Remote editors just see others' changes later, since local typing is instant.
      - Migrate a document by draining, copying the log and bumping the epoch.
      - One writer region per document, with async replicas for disaster recovery.
      - Pin documents to a region for data residency.
      - I'd avoid cross-region consensus on each keystroke by homing documents.
    followUp:
      - How would this work with users on every continent?
      - What changes when you add a second Region?
    hints:
      - Most collaborators are near each other.
      - Distance doesn't delay my own typing.
    advice: Place each document in one Region, because optimistic editing hides the distance and you keep a single order.
    learn: [question home-region-per-account]
    check:
      question: A document's server is in Virginia. Two editors in Sydney, a 200 ms round trip away, use clients that apply edits optimistically. What do they experience?
      correct: Their own typing at once, and each other's after about 200 ms
      wrong:
        - option: Their own typing and each other's, both after about 200 ms
          why: Local edits don't wait for the server.
        - option: Their own typing and each other's, both almost at once
          why: Edits travel through Virginia, however close the editors are.
        - option: Their own typing at once, and each other's after about 400 ms
          why: The path is one trip there and one trip back, which is one round trip.
      explanation: Distance delays only remote edits, which is why one home Region per document is acceptable.

twists:
  - We add tables. Two people delete the same row while a third types in it. What happens?
  - Nobody but the collaborators may be able to read the text, not even your servers. What changes?
  - Users want to see who wrote each word. How would you support that?

principles:
  - name: Think Big
    question: Tell me about a time a problem seemed impossible until you found the right way to divide it.
  - name: Earn Trust
    question: Tell me about a time you and a colleague had the same goal but disagreed about the approach.
  - name: Learn and Be Curious
    question: Tell me about a time a paper or an article changed how you built something.

