terms:
  - term: Amazon RDS
    synonyms: [RDS, Relational Database Service]
    definition: >-
      Amazon RDS is a managed service that runs relational databases such as PostgreSQL and MySQL. It can
      replicate a database to another Availability Zone and fail over automatically.
  - term: Amazon Aurora
    synonyms: [Aurora]
    definition: >-
      Amazon Aurora is a relational database whose servers share a storage layer with six replicas in three
      Availability Zones. A write needs four of the six, so writes continue when a whole zone fails.
  - term: Read replica
    definition: >-
      A read replica is a read-only copy of a database that receives the primary's changes asynchronously. It
      adds read capacity, but it can return stale data, and promoting it loses any commits it hasn't received.
  - term: Write-ahead log
    synonyms: [WAL, write-ahead logging, redo log]
    definition: >-
      A write-ahead log is an append-only file in which a database records each change before it updates its
      tables on disk. After a crash, the database replays the log to restore every committed change.
  - term: Multi-AZ
    synonyms: [Multi-AZ deployment]
    definition: >-
      A Multi-AZ deployment keeps a copy of a database in another Availability Zone and fails over to it
      without losing acknowledged commits. In RDS, a Multi-AZ instance has one standby that can't serve reads,
      and a Multi-AZ cluster has two that can.
  - term: Connection pool
    synonyms: [connection pooling]
    definition: >-
      A connection pool is a set of open database connections that requests share. It avoids the cost of
      connecting for every request and limits how many connections the database has to handle.
  - term: RDS Proxy
    synonyms: [Amazon RDS Proxy]
    definition: >-
      RDS Proxy is a managed connection pool between an application and an RDS or Aurora database. During a
      failover, it holds new requests and finds the new writer without waiting for DNS.
