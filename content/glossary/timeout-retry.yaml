terms:
  - term: Timeout
    synonyms: [request timeout, client timeout]
    definition: >-
      A timeout is a limit on how long a caller waits for a response. When it expires, the outcome is unknown,
      because the server may have done the work or may still do it.
  - term: Retry
    synonyms: [retries, retrying]
    definition: >-
      A retry is another attempt at a request that failed or timed out. It hides brief failures, but it adds
      load and is safe only if the operation is idempotent.
  - term: Exponential backoff
    synonyms: [backoff, capped exponential backoff]
    definition: >-
      Exponential backoff is a retry strategy that doubles the delay after each failed attempt, up to a cap.
      It gives a struggling service time to recover and is normally combined with jitter.
  - term: Jitter
    synonyms: [jittered backoff]
    definition: >-
      Jitter is randomness that is added to a delay so that clients don't all act at the same moment. Without
      it, clients that fail together also retry together.
  - term: Full jitter
    definition: >-
      Full jitter is a backoff strategy in which a client waits a random time between zero and the exponential
      delay. The AWS SDKs use it in their standard retry mode.
  - term: Retry storm
    definition: >-
      A retry storm is a surge of retries that adds load to a service that is already failing. It can keep the
      service overloaded after the original problem is gone.
  - term: Retry budget
    synonyms: [retry quota]
    definition: >-
      A retry budget limits retries to a fraction of all requests, such as 10%. Occasional failures are still
      retried, but an outage can't multiply the load.
  - term: Retry amplification
    definition: >-
      Retry amplification is the multiplication of load that retries cause, especially when several layers
      each retry. Three layers that make three attempts each can turn one request into 27 calls.
  - term: Metastable failure
    synonyms: [metastability, metastable]
    definition: >-
      A metastable failure is an outage that continues after its trigger is gone, because a feedback loop such
      as retries sustains the overload. To recover, you have to break the loop, usually by reducing the load.
  - term: Token bucket
    synonyms: [token bucket algorithm]
    definition: >-
      A token bucket is a counter that is refilled gradually up to a maximum size, and each action must take a
      token from it. It allows short bursts while limiting the average rate of requests or retries.
  - term: Deadline propagation
    definition: >-
      Deadline propagation passes the caller's remaining time along with a request to every downstream
      service. Each service can then drop work whose caller has already timed out.
  - term: Goodput
    definition: >-
      Goodput is the rate of requests that succeed while their callers are still waiting. An overloaded
      service can have high throughput and almost no goodput.
