points:
  - id: ask-viewers
    formerId: clarify.1
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: concurrent viewers
    text: Asks how many concurrent viewers there are and which devices they use.
    facts: [concurrent-viewers, traffic, users, clients]
    followUp:
      - What would you like to know about the audience?
      - Which numbers do you need before you can size this?
    hints:
      - One evening is busier than all of the others.
      - A phone on a train is not a TV in a living room.
    advice: Ask for peak concurrency and devices, because they determine the bandwidth and the formats.

  - id: ask-content
    formerId: clarify.2
    stage: clarify
    weight: must
    learn: [lesson interview-method]
    term: live streaming
    text: Asks who provides the videos and whether there is any live streaming.
    facts: [live-or-on-demand, content-source]
    followUp:
      - What would you ask about the content?
      - What do you need to know about how videos get into the system?
    hints:
      - A studio is different from a teenager with a phone.
      - A football game can't be prepared in advance.
    advice: Ask whether the content is live or user-generated, because either one is a different system.

  - id: ask-playback
    formerId: clarify.3
    stage: clarify
    weight: should
    term: startup time
    text: Asks about the targets for startup time and uninterrupted playback.
    facts: [playback-quality, latency, priorities, availability]
    followUp:
      - What would you ask about the viewing experience?
      - Which quality goals would you confirm?
    hints:
      - Think about what a customer complains about first.
      - It involves a spinning wheel.
    advice: Ask what good playback means, because startup time and stalls are what you will optimize.

  - id: peak-bandwidth
    formerId: estimate.1
    stage: estimate
    weight: must
    term: peak bandwidth
    text: The peak bandwidth is 25 Tbps, or about 3 TB per second, which is too much for one site to serve.
    examples:
      - 5M viewers times 5 Mbps is 25 terabits per second.
      - Egress peaks at roughly 3.1 TB/s.
      - We push 25,000 Gbps on release night.
      - About three terabytes leave every second.
      - 'bandwidth: 5e6 x 625 KB/s'
      - That's 250 saturated 100-gig links.
    estimates:
      - name: peak bandwidth
        question: How many bytes per second do viewers download at the peak?
        formula: viewers * bitrate
        unit: bytes per second
        keywords: [bandwidth, egress, tbps, throughput, terabit]
        calculation: 5 million viewers × 625 KB per second ≈ 3.1 TB per second, which is 25 Tbps.
    followUp:
      - How much data do you send on the busiest evening?
      - What network capacity does this need?
    hints:
      - Start with one viewer.
      - Multiply the viewers by the bitrate.
    advice: Compute the bandwidth first, because it decides both the architecture and the bill.
    learn: [lesson estimation, question video-egress]

  - id: cdn-offload
    formerId: estimate.2
    stage: estimate
    weight: must
    term: origin load
    text: Nearly all video must come from a CDN close to the viewers, so that the origin load is only about 1% of the total.
    examples:
      - At that bandwidth, we have to serve from edge caches.
      - CloudFront takes 99% of the traffic, and S3 gets the misses.
      - No data center can push that, so cache near the users.
      - Put cache servers inside ISPs, as Open Connect does.
      - The origin should handle only a tiny fraction of the bytes.
      - Send each movie once per city and not once per viewer.
    followUp:
      - What does that bandwidth mean for your design?
      - Where can that much traffic come from?
    hints:
      - The same movie is sent a million times.
      - It needs to travel to each city only once.
    advice: Draw the conclusion from your estimate, because the cache hit rate determines the size of the origin.
    learn: [question hit-rate-drop]
    check:
      question: Viewers pull 25 Tbps through a CDN. Its byte hit rate drops from 99% to 95%. What happens to the traffic at the origin?
      correct: It grows fivefold, to 1.25 Tbps
      wrong:
        - option: It grows by 4%, to 260 Gbps
          why: The origin sees the misses, which go from 1% to 5%.
        - option: It grows fivefold, to 125 Gbps
          why: Five percent of 25 Tbps is 1,250 Gbps.
        - option: It doubles, to about 500 Gbps
          why: That would be a hit rate of 98%.
      explanation: Origin load follows the miss rate, so a small drop in hits multiplies it.

  - id: movie-size
    formerId: estimate.3
    stage: estimate
    weight: should
    term: storage per title
    text: The storage per title for a two-hour movie is 4.5 GB at the average bitrate, and several times that across all renditions.
    examples:
      - 7,200 seconds at 5 Mbps is 4.5 GB.
      - One film is about four and a half gigs per quality level.
      - With the whole bitrate ladder, maybe 20 GB per title.
      - 2.25 GB an hour, so under 5 GB for a movie.
      - 'per title: 625 KB/s x 2 h, times a few for other resolutions'
      - Each movie takes several gigabytes for every version that we keep.
    estimates:
      - name: size of one movie
        question: How large is one rendition of a typical movie at the average bitrate?
        formula: movieLength * bitrate
        unit: bytes
        keywords: [movie, film, title, rendition, storage]
        calculation: 7,200 seconds × 625 KB per second = 4.5 GB.
    followUp:
      - How much do you store for one movie?
      - How large is a title once it is ready to stream?
    hints:
      - There are eight bits in a byte.
      - Multiply the length by the bitrate.
    advice: Size one title, because it tells you how much of the catalog fits in an edge cache.

  - id: segment-rate
    stage: estimate
    weight: should
    term: segment requests
    text: Players make about 1.25 million segment requests per second at the peak.
    examples:
      - 5M viewers fetching every 4 seconds is 1.25M requests per second.
      - The CDN sees over a million GETs a second.
      - Each player asks for 15 chunks a minute, so 75 million a minute.
      - Edge QPS is about 1,250,000.
      - 'segments: 5e6 / 4 s'
      - At a 1% miss rate, that's 12,500 requests a second to the origin out of 1.25 million.
    estimates:
      - name: peak video requests per second
        question: How many requests for video do players make per second at the peak?
        formula: viewers / segmentLength
        unit: per second
        keywords: [segment, chunk, request, qps]
        calculation: 5 million viewers ÷ 4 seconds = 1.25 million requests per second.
    followUp:
      - How many requests does all of that viewing cause?
      - What request rate does the delivery path see?
    hints:
      - Each player fetches a little video at a time.
      - Divide the viewers by the seconds in each fetch.
    advice: Estimate requests as well as bytes, because you pay for both, and each can be the bottleneck.

  - id: signed-playback
    formerId: design.4
    stage: api
    weight: should
    term: signed URL
    text: The playback API checks the subscription and returns a short-lived signed URL that the CDN can verify.
    examples:
      - POST /playback returns a manifest link with an expiring token.
      - Use CloudFront signed cookies so that only subscribers get segments.
      - The edge validates an HMAC without calling us.
      - Encrypt the video with Widevine or FairPlay, and issue licenses after an entitlement check.
      - A copied link stops working because it is tied to the session and expires.
      - Authorize once at play, then tokenized CDN access.
    alternatives:
      - Segments are encrypted with DRM, and only entitled devices get a license.
    followUp:
      - Someone posts a movie's URL on a forum. What happens?
      - What does the player call when a viewer presses Play, and what does it get back?
    hints:
      - The CDN doesn't know your customers.
      - It can verify something that you issued.
    advice: Authorize once and let the edge verify a signature, because your API can't check a million requests per second cheaply.
    check:
      question: Only subscribers may fetch video. The CDN serves over a million segment requests per second and must keep its hit rate. How do you control access?
      correct: Issue an expiring token that the edge checks and omits from the cache key
      wrong:
        - option: Issue an expiring token that the edge checks and includes in the cache key
          why: Every viewer would get a private cache entry, so nothing would be shared.
        - option: Have the edge call the subscription service and cache the segment as usual
          why: That puts a million calls per second and a new dependency into playback.
        - option: Give each title a long random URL and tell it only to subscribers
          why: One leaked URL works for everyone indefinitely.
      explanation: The edge can check a signature by itself and still serve everyone the same cached object.

  - id: adaptive-bitrate
    formerId: design.3
    stage: api
    weight: must
    term: adaptive bitrate streaming
    text: With adaptive bitrate streaming, the player reads a manifest and chooses the quality of each next segment.
    examples:
      - The client measures its throughput and switches renditions.
      - ABR drops to 480p when the buffer runs low.
      - The player picks from the variants in the HLS playlist.
      - Start at a low quality for a fast first frame, then step up.
      - Quality selection happens on the device, so the servers stay stateless.
      - DASH manifest lists the bitrates, and the app adapts to the network.
    followUp:
      - A viewer's connection gets much slower in the middle of a movie. What happens?
      - How is the picture quality decided?
    hints:
      - Think about who knows the current network speed.
      - There is a new decision every few seconds.
    advice: Let the player choose the bitrate, because only it knows its buffer and bandwidth.
    check:
      question: A player has 20 seconds buffered when its connection drops to 2 Mbps. It has just begun a 4-second segment encoded at 8 Mbps, and finishes it before switching down. How much is buffered just before that segment is added?
      correct: 4 seconds
      wrong:
        - option: 16 seconds
          why: The download takes 16 seconds and not 4.
        - option: 12 seconds
          why: The segment holds 32 megabits, which take 16 seconds and not 8.
        - option: 20 seconds
          why: Playback keeps draining the buffer during the download.
      explanation: The segment takes 4 × 8 ÷ 2 = 16 seconds to arrive, which is why players need a buffer and may abandon a slow download.

  - id: segments-and-renditions
    formerId: design.2
    stage: data
    weight: must
    term: video segments
    text: Store each title as video segments of a few seconds, each encoded in several renditions.
    examples:
      - Cut the video into 4-second chunks at multiple resolutions.
      - Package it as HLS or DASH with a bitrate ladder.
      - S3 holds title/rendition/segment files plus a manifest.
      - Encode 240p through 4K with aligned keyframes.
      - Small immutable pieces that are easy to cache, in every quality.
      - CMAF fragments per bitrate.
    alternatives:
      - Each rendition is one fragmented file, which players read with byte-range requests.
    followUp:
      - In what form do you store a movie?
      - What exactly does a player download?
    hints:
      - Nobody waits for 4 GB before the first frame.
      - The connection may change along the way.
    advice: Store short segments in several qualities, because that enables fast starts, seeking and caching.
    check:
      question: Each segment starts with its only keyframe and is fetched with its own request. You shorten the segments from 6 seconds to 2 at the same picture quality. What is the cost?
      correct: Three times the requests and somewhat more bytes
      wrong:
        - option: Three times the requests and three times the bytes
          why: The video is just as long. Only the keyframes and overhead grow.
        - option: Three times the requests and somewhat fewer bytes
          why: Keyframes are the largest frames, so more of them compress worse.
        - option: The same requests and somewhat more bytes
          why: Each segment is a request, and there are three times as many.
      explanation: Short segments let players start and switch sooner, at the price of more requests and more keyframes.

  - id: immutable-urls
    stage: data
    weight: should
    level: 4
    term: versioned URLs
    text: Segments are immutable and have versioned URLs, so a new encode is published by switching the manifest.
    examples:
      - Never overwrite a segment; write the new encode under a new path.
      - Put an encode ID in the key and cache it for a year.
      - Long TTL on the media, short TTL on the pointer to it.
      - Content-hashed file names avoid CDN invalidation.
      - The catalog row points to the current version, so rollback is one update.
      - Flip to v2 only when all of its files exist.
    followUp:
      - You need to replace a movie that is already cached everywhere. How?
      - How do you name the video files and set their cache lifetimes?
    hints:
      - People are watching the old one right now.
      - Caches don't all refresh at the same moment.
    advice: Version the URLs of media files, because overwriting cached objects mixes old and new content.
    learn: [question s3-publish-many-files]
    check:
      question: You publish a re-encode under new segment URLs, switch the manifest and delete the old segments at once. A viewer is midway through the movie, and the player loaded its manifests at the start. What happens?
      correct: It plays until it needs a segment that isn't cached
      wrong:
        - option: It moves to the new encode at the next segment
          why: The player still has only the old URLs.
        - option: It plays to the end from the manifests that it holds
          why: A manifest lists URLs and contains no video.
        - option: It stops at the moment that the manifest is switched
          why: The player doesn't see the switch, and buffered and cached segments still play.
      explanation: Sessions keep using the old version, so keep its segments until those sessions have ended.

  - id: separate-paths
    formerId: design.1
    stage: design
    weight: must
    term: ingestion pipeline
    text: The ingestion pipeline and playback are separate systems that share only the finished files.
    examples:
      - An offline pipeline transcodes uploads into S3, and the serving side just reads from it.
      - 'Two paths: content preparation and streaming.'
      - Studio upload triggers a queue of encoding jobs, well before anyone presses Play.
      - The write path is asynchronous and can be down without affecting viewers.
      - Step Functions runs validate, transcode, package and publish.
      - Master -> encoder workers -> origin bucket -> CDN.
    followUp:
      - What are the main parts of the system?
      - Which components are involved when a title arrives, and which when it is played?
    hints:
      - One side may take hours, and the other has two seconds.
      - They need to meet in only one place.
    advice: Keep preparation off the playback path, because they have very different deadlines and availability needs.
    check:
      question: Titles are encoded ahead of time into object storage behind a CDN. The whole encoding fleet goes down for three hours. What do viewers notice?
      correct: Titles play as usual, but newly delivered ones appear late
      wrong:
        - option: Titles play from the cache, but uncached ones fail to start
          why: A cache miss reads finished files from object storage.
        - option: Titles play, but their quality stays where it started
          why: Every rendition has already been encoded.
        - option: Titles play from the start, but seeking fails
          why: Seeking just fetches a different stored segment.
      explanation: Playback needs the encoder's output but not the encoder itself.

  - id: origin-shield
    stage: design
    weight: should
    level: 4
    term: origin shield
    text: An origin shield between the edges and storage turns the misses of many edges into one fetch.
    examples:
      - 'Use tiered caching: edge, regional cache, then S3.'
      - A mid-tier cache holds the long tail.
      - Enable CloudFront Origin Shield to protect the bucket.
      - Edge misses go to a parent cache and not straight to the origin.
      - Hundreds of POPs shouldn't each fetch the same chunk from storage.
      - Cache hierarchy, with hot titles at the edge and colder ones regionally.
    followUp:
      - What happens when an edge doesn't have a segment?
      - How do you serve the less popular titles without overloading storage?
    hints:
      - Each edge has its own cache.
      - They all miss on the same objects.
    advice: Add a shared cache tier, because every edge otherwise fetches each object from the origin separately.
    learn: [question cache-as-capacity]
    check:
      question: Edges have a 95% hit rate, and the origin shield behind them has an 80% hit rate on what reaches it. The shield fails, and the edges go directly to the origin. What happens to the origin's load?
      correct: It grows by a factor of 5
      wrong:
        - option: It grows by a factor of 1.8
          why: The shield passed on only a fifth of the misses, and now all of them arrive.
        - option: It grows by a factor of 20
          why: That would be the effect of losing the edges while keeping the shield.
        - option: It grows by a factor of 100
          why: The edges still absorb 95% of the requests.
      explanation: The origin goes from 1% of the requests to 5%, so it needs room for a shield failure.

  - id: videos-in-database
    formerId: design.5
    stage: design
    weight: misconception
    term: video storage
    text: The database or the web servers' disks can provide video storage and serve the videos.
    examples:
      - Store the movies as BLOBs in PostgreSQL.
      - The app servers read the video from local disk and stream it.
      - I'd keep the video chunks in Cassandra and return them through the API.
      - The user downloads the whole file from our web server and then plays it.
      - Copy the films onto each backend instance.
      - MySQL holds the videos, with read replicas for scale.
    advice: Keep video in object storage behind a CDN, because databases and web servers can't hold or deliver that much.
    check:
      question: Movies are stored in a database and streamed by web servers with 10 Gbps links in one Region. What would it take to serve 25 Tbps?
      correct: About 2,500 servers, with their links fully used
      wrong:
        - option: About 250 servers, with read replicas for the database
          why: 25 Tbps divided by 10 Gbps is 2,500.
        - option: About 25 servers, with gzip on the responses
          why: Video is already compressed.
        - option: About 500 servers, with Redis in front of the database
          why: The bytes still have to leave through the servers' links, and 500 of them carry only 5 Tbps.
      explanation: The limit is network capacity, and distant viewers would still suffer. Delivery from the edge solves both problems.

  - id: transcode-on-play
    stage: design
    weight: misconception
    term: on-the-fly transcoding
    text: It is cheaper to store one copy and use on-the-fly transcoding for each viewer.
    examples:
      - We convert the video in real time to suit each device.
      - Keep only the master and encode when someone presses Play.
      - The streaming server downscales according to the user's bandwidth.
      - Storing many resolutions wastes space, so generate them per request.
      - A Lambda runs FFmpeg for each session.
      - Transcode at playback time to save on storage.
    advice: Encode once in advance, because storage is cheap and per-viewer encoding is costly and can't be cached.
    check:
      question: A million people will watch a new movie. Compare storing 20 GB of renditions with transcoding the master separately for each viewer. Which costs less?
      correct: Storing, by orders of magnitude, since the work is done once
      wrong:
        - option: Transcoding, by a wide margin, since storage is billed every month
          why: Storing 20 GB costs about 50 cents per month.
        - option: Transcoding, slightly, since each stream fits its connection
          why: That would take two million hours of video encoding.
        - option: Storing, slightly, since delivery costs the same either way
          why: Delivery is similar, but transcoding for each viewer encodes the movie a million times.
      explanation: Encoding in advance is paid for once and produces files that every viewer can share.

  - id: parallel-encoding
    formerId: dive.1
    stage: dive
    weight: must
    term: parallel encoding
    text: Split a title into chunks for parallel encoding, and retry only the chunks that fail.
    examples:
      - Cut the master into one-minute pieces and fan them out to workers.
      - Each chunk and rendition is its own job on a queue.
      - Map-reduce style transcoding, stitched together at the end.
      - Split on GOP boundaries so that hundreds of machines can work at once.
      - If a Spot worker dies, we redo only its piece.
      - A DAG of small, idempotent encode tasks.
    followUp:
      - A movie takes eight hours to encode, and the studio wants it online tonight. What do you do?
      - How do you make encoding fast and tolerant of failures?
    hints:
      - Minute 3 doesn't depend on minute 90.
      - Consider how much work a crash should cost.
    advice: Encode in independent chunks, because that shortens both the total time and each retry.
    learn: [lesson sqs, run sqs/visibility-timeout]
    check:
      question: A movie is split into 100 chunks on 100 workers, and each chunk takes 5 minutes. One worker dies after 4 minutes. Its chunk is restarted elsewhere 2 minutes later. When is the encode complete?
      correct: After 11 minutes
      wrong:
        - option: After 7 minutes
          why: The restarted chunk begins from scratch and needs all five minutes.
        - option: After 9 minutes
          why: That leaves out the two minutes before the restart.
        - option: After 5 minutes
          why: The movie isn't complete until its last chunk is.
      explanation: The slowest chunk sets the finish time, which here is 4 + 2 + 5 minutes.

  - id: prewarm-release
    formerId: dive.2
    stage: dive
    weight: must
    term: cache prewarming
    text: Before a release, use cache prewarming at the edges and collapse concurrent misses into one origin request.
    examples:
      - Push the new season to the CDN the night before.
      - Request coalescing prevents a cache stampede on the first segments.
      - Pre-position popular titles at the edge during off-peak hours.
      - Only one fetch per object goes to the origin while the others wait.
      - We know the premiere time, so warm the caches ahead of it.
      - Preload the opening minutes in every POP.
    followUp:
      - At eight o'clock, a million people start the same new episode. What happens?
      - How do you prepare for a big premiere?
    hints:
      - The caches have never seen this title.
      - You knew the date weeks ago.
    advice: Fill the caches before a known release, because a cold cache sends the whole first wave to the origin.
    learn: [question cache-stampede]
    check:
      question: To prewarm a release, a script in Virginia fetches every segment through the CDN's public hostname. The CDN has 400 edges and one origin shield, and fills caches on demand. What is warm afterward?
      correct: The shield and the edges near the script
      wrong:
        - option: The shield and all 400 of the edges
          why: An edge stores only what was requested through it.
        - option: All 400 of the edges, but not the shield
          why: Edges don't copy to each other, and a miss passes through the shield.
        - option: The edges near the script, but not the shield
          why: Those edges fetched their misses through the shield, which kept a copy.
      explanation: A request warms only the caches on its path, so prewarming has to target each location.

  - id: resume-position
    formerId: dive.3
    stage: dive
    weight: should
    term: playback position
    text: Save the playback position about every 30 seconds, and accept that an update may be lost.
    examples:
      - The player sends a progress heartbeat twice a minute and on pause.
      - Bookmarks are best-effort writes to a key-value store.
      - Writing every second would be 5M writes/s, so throttle it.
      - Upsert (profile, title) -> offset in Cassandra periodically.
      - Losing one update only means rewatching a few seconds.
      - Batch the watch progress asynchronously.
    followUp:
      - How does a viewer continue on another device?
      - Five million players want to remember where they are. How do you handle that?
    hints:
      - Work out the rate for one write per second.
      - Consider what a missed write costs.
    advice: Write positions infrequently and asynchronously, because precision is expensive and worth little here.
    learn: [run dynamodb/on-demand-spike]
    check:
      question: Players save their position every 30 seconds and don't retry a failed save. One save is lost, and the TV loses power just before the next. How far back does the viewer resume?
      correct: About 60 seconds
      wrong:
        - option: About 30 seconds
          why: That is the worst case when no save is lost.
        - option: About 90 seconds
          why: That would take two lost saves in a row.
        - option: About 15 seconds
          why: That is the average when no save is lost.
      explanation: The last stored position is two intervals old. Each lost save costs only 30 more seconds, so retries aren't worth much.

  - id: streaming-needs-sockets
    stage: dive
    weight: misconception
    learn: [lesson real-time-delivery]
    term: WebSockets
    text: On-demand video has to be pushed over WebSockets or UDP, because HTTP is too slow.
    examples:
      - I'd stream the frames over a WebSocket.
      - Video needs UDP because TCP has too much latency.
      - Use WebRTC to deliver the movies.
      - Each viewer holds an RTMP connection to a streaming server.
      - HTTP requests can't keep up with video.
      - The server pushes chunks down a persistent socket.
    advice: Deliver on-demand video over HTTP, because a buffer hides latency and ordinary caches can serve the segments.
    check:
      question: You deliver recorded movies to 5 million viewers, whose players buffer 30 seconds ahead. What would switching from HTTP segments to WebRTC do?
      correct: Raise the cost, because HTTP caches no longer help
      wrong:
        - option: Cut the bandwidth sharply, because UDP has much smaller headers
          why: Headers are a tiny share of video traffic either way.
        - option: Improve the picture, because lost packets are no longer resent
          why: Losses that aren't repaired damage the picture.
        - option: Lower the server cost, because the connections are stateless
          why: WebRTC keeps state for every viewer.
      explanation: Real-time protocols suit calls, while recorded video benefits from buffering and cacheable files.

  - id: cache-everything
    stage: dive
    weight: misconception
    term: edge cache
    text: Every edge cache should hold the entire catalog in every quality.
    examples:
      - Replicate all of the videos to all CDN nodes.
      - We push every title to every edge so that there are no misses.
      - The CDN stores the whole library, so the origin gets no traffic.
      - Each POP has a full copy of everything.
      - As soon as it's encoded, each video goes to all edge servers worldwide.
      - With a CDN, the hit rate is 100%.
    advice: Place content by popularity, because edge storage is limited and most titles are rarely watched in any one place.
    learn: [question zipf-cache-size]
    check:
      question: The catalog is 20 PB, an edge site holds 200 TB, and a few hundred titles get most of the views. What should a site store?
      correct: The titles that are popular nearby, with the rest fetched on demand
      wrong:
        - option: The whole catalog, with deduplication and compression
          why: Encoded video won't shrink a hundredfold.
        - option: The 1% of titles that hash to it, with the rest fetched from peers
          why: Then 99% of its viewers' requests would go to other sites.
        - option: The titles that were added last, with the rest fetched on demand
          why: Many new titles are rarely watched, and some old ones are hits.
      explanation: Viewing is so skewed that a small cache of popular titles serves most of the bytes.

  - id: multi-cdn
    formerId: failure.1
    stage: failure
    weight: must
    learn: [lesson cdn]
    term: second CDN
    text: The player can switch to a second CDN or another Region by itself.
    examples:
      - Use multiple CDNs, with client-side failover.
      - The manifest lists backup hosts, and the player retries the segment there.
      - Steer traffic between CloudFront and Akamai by measured quality.
      - Replicate the origin and playback API to another Region.
      - If one provider degrades, the buffer covers the switch to the other.
      - Multi-CDN, active-active.
    followUp:
      - Your CDN has a bad evening in Spain. What do viewers there see?
      - How does playback survive a delivery outage?
    hints:
      - The player has some video buffered.
      - It can be given more than one address.
    advice: Give the player a fallback host, because it sees failures first and can switch before its buffer runs out.
    check:
      question: A CDN hangs while a player has 20 seconds buffered. The player makes three attempts with an 8-second timeout each and then switches to a second CDN, which delivers in 1 second. What does the viewer see?
      correct: A stall of about 5 seconds
      wrong:
        - option: A stall of about 25 seconds
          why: The buffer keeps playing for the first 20 seconds.
        - option: A stall of about 1 second
          why: The buffer runs out four seconds before the switch even begins.
        - option: No stall at any point
          why: The three attempts take 24 seconds, which is longer than the buffer.
      explanation: Failover is invisible only if all the timeouts and the first new download fit within the buffer.

  - id: graceful-degradation
    formerId: failure.2
    stage: failure
    weight: must
    term: graceful degradation
    text: Everything except playback needs graceful degradation, such as by showing a static list when recommendations are down.
    examples:
      - If personalization fails, fall back to the most popular titles.
      - Keep the Play path's dependencies to a minimum.
      - Circuit breakers and timeouts isolate the noncritical services.
      - When the bookmark store is down, we just start from the beginning.
      - Shed reviews and artwork before we shed playback.
      - Serve a cached home page so that people can still watch.
    followUp:
      - The recommendation service is down. What can a viewer do?
      - Which failures are allowed to stop someone from watching?
    hints:
      - Count the services that Play really needs.
      - A generic page is better than an error.
    advice: Give optional features a fallback, because each hard dependency lowers the availability of playback.
    learn: [run bulkhead/isolated]
    check:
      question: Recommendations start taking 30 seconds to respond. The same API fleet serves the home page and Play, and Play begins to time out. What is the right fix?
      correct: Isolate recommendations in a small pool with a short timeout
      wrong:
        - option: Retry those calls up to three times, and then show a default list
          why: Retries hold the threads even longer and add load.
        - option: Raise the timeout on Play, and let its requests wait their turn
          why: The threads are still full, and playback must start in two seconds.
        - option: Fail the API's health check, and wait for recommendations to recover
          why: That takes the whole fleet out of service for an optional feature.
      explanation: A timeout and a bulkhead keep an optional dependency from using up the capacity that Play needs.

  - id: playback-metrics
    formerId: failure.3
    stage: failure
    weight: should
    term: rebuffering
    text: Measure startup time and rebuffering in the player, because they are what viewers experience.
    examples:
      - Track time to first frame and the stall ratio.
      - Clients send QoE beacons, sliced by CDN, ISP and device.
      - Alarm on the share of watch time that is spent buffering.
      - Watch stream starts per second and playback failures.
      - Server CPU doesn't tell us whether the video is freezing.
      - 'Key metrics: join time, rebuffer rate, average bitrate.'
    followUp:
      - How do you know that a release night is going well?
      - Which metrics would you page on?
    hints:
      - The servers can look fine while viewers suffer.
      - One measure is at the start of a video, and one is in the middle.
    advice: Collect metrics from the players, because most playback problems happen outside your servers.
    learn: [question what-deserves-a-page]
    check:
      question: Players report startup time at the first frame and rebuffering during playback. A license bug stops all playback from starting on your slowest TV model. What do the overall metrics show?
      correct: Startup time improves, and fewer sessions report
      wrong:
        - option: Startup time worsens, and fewer sessions report
          why: The failed sessions never reach a first frame, so they add no slow samples.
        - option: Rebuffering worsens, and as many sessions report
          why: A session that never plays can't rebuffer.
        - option: Both hold steady, and as many sessions report
          why: That model's sessions vanish from both metrics.
      explanation: These metrics cover only the sessions that play, so also count attempts and failed starts.

  - id: failover-capacity
    stage: failure
    weight: should
    level: 5
    term: failover capacity
    text: Reserve failover capacity and cap bitrates in an emergency, because no provider can absorb terabits of traffic unannounced.
    examples:
      - Keep real traffic on every CDN so that its caches stay warm.
      - Contract for enough headroom to lose the largest provider.
      - If we're short of bandwidth, drop the 4K rendition and don't drop viewers.
      - Shift traffic gradually, or the cold backup will flood the origin.
      - Rehearse evacuations with game days before a big launch.
      - 'Static stability: the survivors are already provisioned for the load.'
    followUp:
      - You lose half of your delivery capacity at the peak. What is your plan?
      - What has to be true for a failover of this size to work?
    hints:
      - The backup has limits too.
      - You can reduce the demand without turning anyone away.
    advice: Plan where the load will go, because a failover to cold or insufficient capacity causes a second outage.
    learn: [question static-stability-zones, question what-to-shed]
    check:
      question: A CDN fails, and the other can carry 16 Tbps. Of 5 million viewers, half stream at 8 Mbps and half at 2 Mbps. What is the highest bitrate cap that keeps all of them watching?
      correct: 4.4 Mbps
      wrong:
        - option: 3.2 Mbps
          why: That fits, but it ignores the capacity that the 2 Mbps viewers leave unused.
        - option: 6.4 Mbps
          why: That gives all 16 Tbps to the faster half.
        - option: 5.1 Mbps
          why: That scales 8 Mbps by 16 ÷ 25, but a cap doesn't slow the 2 Mbps viewers.
      explanation: The slower half uses 5 Tbps, which leaves 11 Tbps for 2.5 million viewers.

  - id: delivery-cost
    formerId: wrap.1
    stage: wrap
    weight: must
    term: delivery cost
    text: Delivery cost dominates, so sending fewer bits with better encoding pays off first.
    examples:
      - CDN egress is the largest part of the bill.
      - AV1 or HEVC cuts the bandwidth by about a third.
      - Per-title encoding trades compute for cheaper delivery.
      - Storage is small change compared with traffic.
      - I'd spend more on compressing the popular titles.
      - To save money, negotiate CDN rates and lower the bitrate at equal quality.
    followUp:
      - The bill is too high. Where do you start?
      - What is the most expensive part of this design?
    hints:
      - Compare what you pay once with what you pay for each view.
      - The same picture can take fewer bits.
    advice: Start with delivery, because it is paid for every view while encoding and storage are paid per title.
    learn: [question video-egress]
    check:
      question: A 4.5 GB movie will be watched 10 million times, and delivery costs $0.005 per GB. Which change saves the most?
      correct: Spending $2,000 on an encode that is 20% smaller
      wrong:
        - option: Moving its 500 GB master to archival storage
          why: That saves about $10 per month.
        - option: Moving its $500 encoding job to Spot Instances
          why: That saves a few hundred dollars once.
        - option: Moving its 20 GB of renditions to a cheaper storage class
          why: That saves cents of storage per month.
      explanation: Delivery costs $225,000, so a 20% reduction saves $45,000.

  - id: uncacheable-path
    formerId: wrap.2
    stage: wrap
    weight: should
    term: weakest point
    text: The weakest point is what can't be cached, namely the entitlement and license calls that start every stream.
    examples:
      - The DRM license server is the bottleneck on release night.
      - My biggest worry is the playback API when everyone starts at once.
      - Auth is per user, so the CDN can't help there.
      - The control plane is the single point of failure for new streams.
      - Segments scale easily, but session creation is the risk.
      - I'd prescale and load test the entitlement check first.
    followUp:
      - Which part of your design worries you most?
      - What can't you move to the edge?
    hints:
      - Something has to know who the viewer is.
      - No stream can start without it.
    advice: Point out the per-viewer calls, because they take the full force of a premiere with no cache in front.
    check:
      question: The license service is down for 6 minutes, while the CDN is healthy. A stream needs one license, at its start. Five million people are watching, and 1,000 new viewers press Play each second. How many viewers are affected?
      correct: About 360,000
      wrong:
        - option: About 5 million
          why: Streams in progress already have their licenses.
        - option: About 6,000
          why: The outage lasts 360 seconds and not 6.
        - option: About zero
          why: Cached segments can't be decrypted without a license.
      explanation: Only new streams fail, at 1,000 per second for 360 seconds, and their retries hit the service as it recovers.

  - id: codec-migration
    stage: wrap
    weight: should
    level: 5
    term: codec migration
    text: Start a codec migration with the most-watched titles, and keep the old codec for devices that can't decode the new one.
    examples:
      - Re-encode the head of the catalog in AV1 and leave the long tail alone.
      - Old TVs will need H.264 for years, so we run both.
      - Choose the manifest by device capability and ramp up while watching quality.
      - A second format splits the cache, so migrate only where the savings outweigh that.
      - Prioritize the backfill by watch hours.
      - Roll out per device model, with a fallback to the existing encodes.
    followUp:
      - How would you move the catalog to a more efficient format?
      - How does this system evolve when most of your devices can't be upgraded?
    hints:
      - The savings depend on views, and the costs depend on titles.
      - A TV stays in use for ten years.
    advice: Migrate in order of watch time, because the benefit is concentrated and old devices remain for years.
    check:
      question: A new codec saves 30% of the bits. You add it for the titles that get 80% of the viewing, and half of every title's traffic goes to devices that support it. How much does total traffic fall?
      correct: 12%
      wrong:
        - option: 24%
          why: Half of the traffic still needs the old codec.
        - option: 15%
          why: That would require re-encoding the entire catalog.
        - option: 30%
          why: That is the saving on a single stream that uses the new codec.
      explanation: The saving is 30% × 80% × 50%, so device support limits it as much as catalog coverage does.

twists:
  - We now want to stream a championship game live. Which parts of your design still work?
  - People want to download movies and watch them on a plane. What changes?
  - One country orders us to remove a movie there today. How do you do it?
principles:
  - name: Insist on the Highest Standards
    question: Tell me about a time you fought for a level of quality that customers hadn't asked for.
  - name: Frugality
    question: Tell me about the largest cost that you have cut. How did you find it?
  - name: Deliver Results
    question: Tell me about a time you had to deliver for a launch date that couldn't move.
