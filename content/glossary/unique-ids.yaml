terms:
  - term: Snowflake ID
    definition: >-
      A Snowflake ID is a 64-bit identifier made of a timestamp, a machine number and a sequence number.
      Servers can generate them without contacting each other, and the IDs sort roughly by creation time.
  - term: UUID
    synonyms: [GUID, universally unique identifier]
    definition: >-
      A UUID is a 128-bit identifier that any machine can generate with a negligible chance of a collision.
      Version 4 is random, while version 7 starts with a timestamp and is therefore friendlier to database
      indexes.
  - term: Auto-increment
    synonyms: [auto-increment ID]
    definition: >-
      An auto-increment column gives each new row the next number from a counter in the database. The IDs are
      compact, but they are guessable and unique only within that database.
  - term: Ticket server
    definition: >-
      A ticket server is a central database that issues IDs by incrementing a counter. It is simple, but every
      writer depends on its throughput and availability.
  - term: Range allocation
    synonyms: [hi-lo algorithm]
    definition: >-
      With range allocation, each server reserves a block of IDs from a shared counter and issues them from
      memory. It needs little coordination, but the IDs have gaps and no global order.
  - term: Birthday bound
    synonyms: [birthday paradox, birthday problem]
    definition: >-
      The birthday bound says that random values start to collide once their number approaches the square root
      of the number of possibilities. Random 64-bit IDs therefore become risky long before there are 2⁶⁴ of
      them.
  - term: UUIDv7
    synonyms: [UUID version 7]
    definition: >-
      UUIDv7 is a 128-bit identifier that starts with a millisecond timestamp and ends with random bits. It
      needs no coordination and keeps new entries close together in an index.
  - term: ULID
    definition: >-
      A ULID is a 128-bit identifier made of a 48-bit timestamp and 80 random bits. Its 26-character text form
      sorts roughly by creation time.
  - term: K-sorted
    definition: >-
      A sequence is k-sorted if every item is within a bounded distance of its position in sorted order.
      Time-based IDs from several machines are ordered only in this rough sense.
  - term: Worker ID
    definition: >-
      A worker ID is the part of a Snowflake ID that identifies its generator. Two generators that use the
      same one at the same time can produce duplicates.
  - term: Base62
    synonyms: [Base62 encoding]
    definition: >-
      Base62 writes a number using the ten digits and the uppercase and lowercase letters. Seven characters
      can represent about 3.5 trillion values, which makes it popular for short links.
