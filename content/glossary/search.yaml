terms:
  - term: Inverted index
    definition: >-
      An inverted index maps each word to the list of documents that contain it. A search engine answers a
      query by combining those lists instead of scanning every document.
  - term: Full-text search
    synonyms: [text search]
    definition: >-
      Full-text search finds documents by the words that they contain and ranks them by relevance. It usually
      runs on an inverted index that is derived from the main database.
  - term: Posting list
    synonyms: [postings list]
    definition: >-
      A posting list is the sorted list of documents that contain one term. It can also record the term's
      frequency and positions in each document.
  - term: Analyzer
    synonyms: [text analyzer]
    definition: >-
      An analyzer turns text into searchable terms by splitting, lowercasing and stemming it. Documents and
      queries must be analyzed compatibly for their terms to match.
  - term: Stemming
    definition: >-
      Stemming reduces different forms of a word to one term, such as "running" to "run". It finds more
      relevant documents but can also merge unrelated words.
  - term: Fuzzy search
    synonyms: [fuzzy matching]
    definition: >-
      Fuzzy search matches terms that are within a few character edits of the query. It tolerates typos at the
      cost of more work and some wrong matches.
  - term: TF-IDF
    definition: >-
      TF-IDF scores a document by how often it uses a term and how rare that term is across all documents.
      Rare words therefore influence the ranking more than common ones.
  - term: BM25
    synonyms: [Okapi BM25]
    definition: >-
      BM25 is the standard function for ranking keyword matches. It favors rare terms, gives diminishing
      credit for repetition and adjusts for document length.
  - term: Reranking
    definition: >-
      Reranking applies an expensive model to the best candidates from a cheap first search. It improves the
      top results without scoring every document.
  - term: Faceted search
    definition: >-
      Faceted search groups the matching documents by attributes such as brand and shows a count for each
      value. Users select those values to narrow the results.
  - term: Index refresh
    synonyms: [refresh interval]
    definition: >-
      An index refresh makes recently indexed documents visible to searches. Until it happens, an acknowledged
      write doesn't appear in the results.
  - term: Document partitioning
    definition: >-
      Document partitioning gives each search shard a complete index of some of the documents. A write touches
      one shard, while a query must ask all of them.
  - term: Term partitioning
    definition: >-
      Term partitioning gives each search shard the posting lists of some of the terms. A query touches few
      shards, but indexing one document touches many.
  - term: Deep pagination
    synonyms: [deep paging]
    definition: >-
      Deep pagination is requesting results at a large offset. Every shard must rank and return everything up
      to that offset, so a cursor is much cheaper.
  - term: Autocomplete
    synonyms: [typeahead]
    definition: >-
      Autocomplete suggests complete queries while the user is typing. It is usually served from precomputed
      lists of the best completions for each prefix.
  - term: Trie
    synonyms: [prefix tree]
    definition: >-
      A trie is a tree in which each edge is a character and each node is a prefix. Finding a prefix takes
      time proportional to its length, regardless of how many strings are stored.
