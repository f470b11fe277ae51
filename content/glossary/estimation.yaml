terms:
  - term: Order of magnitude
    definition: >-
      An order of magnitude is a factor of ten. An interview estimate aims for the right one, because smaller
      differences rarely change the architecture.
  - term: Latency numbers
    definition: >-
      Latency numbers are rough times for common operations, such as 100 ns for a memory read, 100 µs for an
      SSD read and 150 ms from California to Europe and back. Their ratios show which steps will dominate a
      request.
  - term: Latency budget
    definition: >-
      A latency budget divides a request's latency target among its steps. It shows how many sequential calls
      you can afford and how far away they can be.
  - term: Daily active users
    synonyms: [DAU]
    definition: >-
      Daily active users (DAU) is the number of distinct people who use a product in a day. Multiply it by the
      requests per user and divide by 86,400 to get the average requests per second.
  - term: Read-to-write ratio
    synonyms: [read-write ratio]
    definition: >-
      The read-to-write ratio is the number of reads that a system serves for each write. A high ratio favors
      caches, replicas and doing more work at write time.
  - term: Peak-to-average ratio
    definition: >-
      The peak-to-average ratio compares the busiest period with the average load. Size capacity for the peak,
      and estimate storage from the average.
  - term: Headroom
    definition: >-
      Headroom is capacity beyond the expected peak load. It absorbs bursts and failures and keeps queueing
      delays short.
  - term: Egress
    definition: >-
      Egress is data that leaves a system or network. Cloud providers charge for it by the gigabyte, so it can
      be the largest cost of serving images or video.
