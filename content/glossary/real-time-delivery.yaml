terms:
  - term: Fan-out on write
    synonyms: [fanout on write]
    definition: >-
      With fan-out on write, a new post is copied into every follower's feed when it is published. Reading a
      feed is cheap, but an account with millions of followers causes millions of writes.
  - term: Fan-out on read
    synonyms: [fanout on read]
    definition: >-
      With fan-out on read, a feed is assembled on request from the recent posts of every account that the
      user follows. Publishing is cheap but reading is expensive, so many systems use it only for celebrity
      accounts.
  - term: WebSocket
    synonyms: [web socket]
    definition: >-
      A WebSocket is a long-lived, two-way connection between a client and a server. It lets the server push
      messages immediately, but each server has to hold state for its open connections.
  - term: Server-sent events
    synonyms: [SSE]
    definition: >-
      Server-sent events (SSE) stream messages from a server to a client over one long-lived HTTP response.
      They are simpler than WebSockets and reconnect automatically, but they work in only one direction.
  - term: Short polling
    definition: >-
      With short polling, a client asks the server for updates at a fixed interval. It needs no long-lived
      connection, but it adds delay and many empty responses.
  - term: Connection gateway
    synonyms: [WebSocket gateway]
    definition: >-
      A connection gateway holds clients' long-lived connections and relays messages to and from backend
      services. Keeping it separate lets those services deploy without disconnecting users.
  - term: Connection registry
    definition: >-
      A connection registry records which gateway holds each of a user's connections. Senders use it to route
      messages, and its entries expire in case a gateway crashes.
  - term: Presence
    synonyms: [online presence]
    definition: >-
      Presence is the indication of whether a user is currently online. It is usually derived from heartbeats
      with a TTL, so it lags behind a lost connection.
  - term: Conflation
    definition: >-
      Conflation replaces an unsent update with a newer one for the same key. It bounds the backlog for a slow
      client when only the latest value matters.
  - term: Reconnect storm
    definition: >-
      A reconnect storm occurs when many clients lose their connections and reconnect at once. Backoff with
      jitter and limits on the handshake rate keep it from overloading the surviving servers.
  - term: Push notification
    synonyms: [mobile push]
    definition: >-
      A push notification reaches a device through its platform's service, such as APNs or FCM, even when the
      app isn't running. Delivery is best effort, so the app should fetch the authoritative data itself.
  - term: Device token
    definition: >-
      A device token is the address that a push service assigns to one installation of an app. It can change
      or become invalid, so the backend must keep its records up to date.
  - term: WebRTC
    definition: >-
      WebRTC is a set of protocols and browser APIs for real-time audio, video and data. It normally uses UDP,
      so a lost packet doesn't have to delay newer media.
