terms:
  - term: Wall clock
    synonyms: [time-of-day clock, wall-clock time]
    definition: >-
      A wall clock reports the current date and time. It can jump forward or backward when it is corrected, so
      it is unsafe for measuring durations.
  - term: Monotonic clock
    synonyms: [monotonic time]
    definition: >-
      A monotonic clock counts from an arbitrary starting point and never goes backward. It is the right clock
      for timeouts and leases, but its readings can't be compared across machines.
  - term: NTP
    synonyms: [Network Time Protocol]
    definition: >-
      NTP is a protocol that synchronizes a computer's clock with a time server. Its estimate can be wrong by
      up to half of the network round trip.
  - term: Clock drift
    definition: >-
      Clock drift is the rate at which a clock gains or loses time, usually measured in parts per million.
      Without synchronization, it causes clocks to move steadily apart.
  - term: Slewing
    synonyms: [clock slewing]
    definition: >-
      Slewing corrects a clock gradually by running it slightly faster or slower. Unlike stepping the clock,
      it never makes the time jump.
  - term: Logical clock
    synonyms: [logical time]
    definition: >-
      A logical clock orders events with counters that are passed along in messages. It ensures that an effect
      gets a later timestamp than its cause, regardless of clock skew.
