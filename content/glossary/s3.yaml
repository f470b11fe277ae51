terms:
  - term: Amazon S3
    synonyms: [S3, AWS S3, Simple Storage Service]
    definition: >-
      Amazon S3 is an AWS service that stores objects in buckets and lets you read and write them by key over
      HTTP. It is strongly consistent within a Region and is designed for eleven nines of durability.
  - term: Object storage
    synonyms: [object store, blob storage, blob store]
    definition: >-
      Object storage keeps data as named objects that you replace as a whole instead of editing in place. It
      suits large files such as photos, videos and backups, but it usually has higher latency than a database.
  - term: Durability
    synonyms: [durable, data durability]
    definition: >-
      Durability is the assurance that data won't be lost once it has been stored, often stated as a
      probability per year. It differs from availability, which is whether you can access the data right now.
  - term: Erasure coding
    synonyms: [erasure code, erasure coded]
    definition: >-
      Erasure coding splits data into shards and adds parity shards so that the data can be rebuilt when some
      are lost. For example, six data shards and three parity shards survive any three losses and take only 1.5
      times the original space.
  - term: Presigned URL
    synonyms: [pre-signed URL]
    definition: >-
      A presigned URL lets anyone who has it perform a specific operation on one S3 object until the URL
      expires. Clients use it to upload or download directly without having AWS credentials.
  - term: Multipart upload
    synonyms: [multi-part upload]
    definition: >-
      A multipart upload sends a large object in numbered parts that can be uploaded in parallel and retried
      individually. The object becomes visible only when the client completes the upload.
  - term: ETag
    synonyms: [entity tag]
    definition: >-
      An ETag is an identifier that changes when an object's contents change. A client sends it in an If-Match
      header so that its write succeeds only if the object is unchanged since it was read.
  - term: Cross-Region Replication
    synonyms: [CRR, S3 Cross-Region Replication]
    definition: >-
      Cross-Region Replication copies new S3 objects to a bucket in another Region. It is asynchronous, so the
      second bucket can be stale and a failover can lose recent writes.
  - term: S3 Versioning
    synonyms: [bucket versioning, object versioning]
    definition: >-
      S3 Versioning keeps the previous version of an object when it is overwritten or deleted. It lets you
      recover from mistakes, but you pay to store every version.
  - term: Lifecycle rule
    synonyms: [S3 lifecycle rule]
    definition: >-
      A lifecycle rule tells S3 to delete data or move it to cheaper storage once it reaches a certain age.
      Common uses are expiring old versions and removing incomplete multipart uploads.
