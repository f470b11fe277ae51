terms:
  - term: CDN
    synonyms: [content delivery network]
    definition: >-
      A content delivery network (CDN), such as Amazon CloudFront, caches content on servers close to users.
      It reduces latency and takes most of the read traffic off the origin servers.
  - term: Edge location
    synonyms: [point of presence]
    definition: >-
      An edge location is a site where a CDN runs servers close to users. It terminates their connections and
      serves cached responses.
  - term: Origin
    synonyms: [origin server]
    definition: >-
      The origin is the service or storage bucket that holds the authoritative content behind a CDN. It
      receives only the requests that the CDN can't answer from its caches.
  - term: Byte hit ratio
    definition: >-
      The byte hit ratio is the share of delivered bytes that come from a cache. It predicts the origin's
      bandwidth better than the share of requests does.
  - term: Cache-Control
    synonyms: [Cache-Control header]
    definition: >-
      Cache-Control is the HTTP header that says who may store a response and how long it stays fresh. It can
      give browsers and shared caches different lifetimes.
  - term: Revalidation
    definition: >-
      Revalidation asks the origin whether a cached copy is still current, usually by sending its ETag. A 304
      response lets the cache reuse the copy without downloading it again.
  - term: Cache key
    definition: >-
      A cache key is the set of request values that identifies a cached response. Including too many lowers
      the hit ratio, and including too few serves the wrong content.
  - term: Cache purge
    synonyms: [CDN invalidation]
    definition: >-
      A cache purge removes an object from a CDN before it expires. It takes time to reach every edge and
      doesn't affect copies in browsers.
  - term: Versioned URL
    synonyms: [cache busting]
    definition: >-
      A versioned URL includes a version or content hash, so it changes whenever the file does. The file can
      then be cached indefinitely without invalidation.
  - term: Origin shield
    definition: >-
      An origin shield is a shared cache between a CDN's edges and the origin. It combines the misses of many
      edges into about one fetch per object.
  - term: Stale-if-error
    definition: >-
      The stale-if-error directive lets a cache serve an expired response when the origin fails. It trades
      freshness for availability during a limited period.
  - term: Signed URL
    definition: >-
      A signed URL carries a signature and an expiration time that a CDN verifies before serving private
      content. Anyone who holds it can normally use it until it expires.
  - term: Adaptive bitrate streaming
    synonyms: [ABR]
    definition: >-
      Adaptive bitrate streaming encodes a video at several quality levels and splits it into short segments.
      The player chooses a level for each segment according to the available bandwidth.
  - term: Amazon CloudFront
    synonyms: [CloudFront]
    definition: >-
      Amazon CloudFront is the content delivery network of AWS. It caches responses from S3 or HTTP origins at
      edge locations around the world.
