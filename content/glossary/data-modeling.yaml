terms:
  - term: Denormalization
    synonyms: [denormalized]
    definition: >-
      Denormalization means storing the same data in more than one place so that reads don't need joins. It
      makes reads faster, but every write has to keep the copies in sync.
  - term: NoSQL
    synonyms: [NoSQL database, non-relational database]
    definition: >-
      NoSQL is the umbrella term for key-value, document, wide-column and graph databases. Most of them give
      up joins and ad hoc queries in exchange for easier horizontal scaling.
  - term: OLTP
    synonyms: [online transaction processing]
    definition: >-
      Online transaction processing (OLTP) is a workload of many small, low-latency reads and writes, such as
      placing orders. Each request touches a few rows, usually through an index.
  - term: OLAP
    synonyms: [online analytical processing]
    definition: >-
      Online analytical processing (OLAP) is a workload of large queries that scan and aggregate many rows,
      such as revenue by month. It usually runs on a separate data warehouse so that it doesn't slow down the
      production database.
  - term: Data model
    synonyms: [data modeling]
    definition: >-
      A data model describes the entities that a system stores, their keys and their relationships. It
      determines which queries are cheap and which rules the database can enforce.
  - term: Access pattern
    synonyms: [query pattern]
    definition: >-
      An access pattern is a specific read or write that an application makes, such as listing a customer's
      latest orders. Listing the patterns with their rates is the first step in choosing a database and its
      keys.
  - term: Relational database
    synonyms: [SQL database, RDBMS]
    definition: >-
      A relational database stores rows in tables and answers SQL queries that can join them. It enforces
      constraints and transactions across rows, and it handles queries that nobody planned for.
  - term: Primary key
    definition: >-
      A primary key is the column or set of columns that uniquely identifies a row. It should never change,
      because other records refer to it.
  - term: Foreign key
    definition: >-
      A foreign key is a column that refers to a row in another table. A relational database can reject any
      write that would leave it pointing to a missing row.
  - term: Normalization
    synonyms: [database normalization]
    definition: >-
      Normalization organizes data so that each fact is stored once. Updates can't leave conflicting copies,
      but reads need joins to put the facts together.
  - term: Key-value store
    synonyms: [key-value database]
    definition: >-
      A key-value store gets and puts values by a unique key. It is easy to partition, but finding data by
      anything else takes an index or a scan.
  - term: Document database
    synonyms: [document store]
    definition: >-
      A document database stores nested records, usually in a form like JSON, and can index their fields. It
      suits data that is read as a unit and varies in shape.
  - term: Wide-column store
    synonyms: [wide-column database, column-family store]
    definition: >-
      A wide-column store, such as Cassandra, groups rows by a partition key and sorts them within each
      partition. It suits heavy writes and range reads under a known key.
  - term: Graph database
    definition: >-
      A graph database stores entities as nodes and relationships as edges. It is built for queries that
      follow many hops, such as finding accounts connected by shared devices.
  - term: Schema-on-read
    synonyms: [schemaless]
    definition: >-
      With schema-on-read, the database accepts records of any shape and the application interprets them. New
      fields need no migration, but readers must handle every shape that was ever written.
  - term: N+1 query problem
    definition: >-
      The N+1 query problem is fetching a list with one query and then making another query for each entry. A
      join, a batch request or storing the data together removes the extra round trips.
  - term: Item collection
    definition: >-
      An item collection is the set of DynamoDB items that share a partition key. One query can return them in
      sort key order.
  - term: Composite sort key
    definition: >-
      A composite sort key combines several values, such as a date and an order ID. A query can select by any
      prefix, so the order of the values matters.
  - term: Filter expression
    definition: >-
      A filter expression discards DynamoDB items after a query or scan has read them. It shrinks the response
      but not the read capacity consumed.
  - term: Sparse index
    definition: >-
      A sparse index in DynamoDB contains only the items that have its key attributes. It lets you list a
      small subset of a large table, such as open orders, without scanning.
  - term: Single-table design
    definition: >-
      Single-table design stores several entity types in one DynamoDB table under generic keys. One query can
      then fetch related items, but the keys are tied to known access patterns.
  - term: Adjacency list
    definition: >-
      An adjacency list stores one item for each link between two entities. An index with the two keys swapped
      lets you follow the relationship in the other direction.
  - term: Data warehouse
    definition: >-
      A data warehouse holds copies of operational data in a form suited to large analytical queries. It keeps
      reporting from competing with user requests.
  - term: Polyglot persistence
    definition: >-
      Polyglot persistence means using different kinds of data store for different access patterns in one
      system. Each additional store has to be operated and kept in sync with the source of truth.
