terms:
  - term: Distributed lock
    synonyms: [distributed locking, distributed mutex]
    definition: >-
      A distributed lock lets processes on different machines take turns using a shared resource. It usually
      expires so that a crashed holder can't keep it, which means that it needs fencing tokens to protect
      data.
  - term: Lease
    definition: >-
      A lease is a lock that expires after a fixed time unless its holder renews it. It lets another process
      take over after a crash, but a paused holder may keep acting after it has expired.
  - term: Fencing token
    synonyms: [fencing]
    definition: >-
      A fencing token is a number that increases each time a lock is granted and is sent with every request.
      The storage rejects tokens lower than the highest it has seen, which blocks late writes from a previous
      holder.
  - term: Mutual exclusion
    definition: >-
      Mutual exclusion is the guarantee that only one process uses a resource at a time. A distributed lock
      can't provide it alone, because a holder can pause until after its lease expires.
  - term: Lease renewal
    definition: >-
      Lease renewal extends a lease before it expires so that the holder can keep working. If renewals fail,
      the holder must stop before its current lease ends.
  - term: Process pause
    definition: >-
      A process pause is a period in which a program is frozen, for example by garbage collection or a VM
      migration. The program resumes without knowing that its leases may have expired.
  - term: Redlock
    definition: >-
      Redlock is a locking algorithm that acquires a lease on a majority of independent Redis nodes. It
      doesn't issue fencing tokens, so its safety depends on pauses, delays and clock jumps staying small.
