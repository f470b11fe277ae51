terms:
  - term: Retrieval-augmented generation
    synonyms: [RAG]
    definition: >-
      Retrieval-augmented generation searches for relevant passages and adds them to a language model's prompt.
      The model can then answer from private or recent documents and cite them.
  - term: Hallucination
    definition: >-
      A hallucination is a plausible statement from a language model that is false or unsupported. Retrieving
      sources makes it less likely but doesn't prevent it.
  - term: Embedding
    synonyms: [vector embedding]
    ambiguous: true
    definition: >-
      An embedding is a vector that a model computes to represent the meaning of a text or other item. Similar
      items get nearby vectors, as long as the same model produced them.
  - term: Vector search
    synonyms: [semantic search]
    definition: >-
      Vector search finds documents whose embeddings are closest to that of the query. It matches by meaning and
      usually relies on an approximate nearest neighbor index.
  - term: Cosine similarity
    definition: >-
      Cosine similarity measures how closely two vectors point in the same direction, from −1 to 1. For vectors
      of length 1, it equals their dot product.
  - term: Chunking
    ambiguous: true
    definition: >-
      Chunking splits documents into passages that are embedded and retrieved separately. Small chunks match
      more precisely, and large ones keep more context.
  - term: Approximate nearest neighbor
    synonyms: [ANN, approximate nearest neighbor search]
    definition: >-
      An approximate nearest neighbor search finds vectors close to a query while examining only a small part of
      the data. It is much faster than an exact search but can miss some neighbors.
  - term: HNSW
    synonyms: [hierarchical navigable small world]
    definition: >-
      HNSW is a vector index that links nearby vectors in a graph with several layers. It gives high recall at
      low latency, at the cost of memory and build time.
  - term: IVF index
    synonyms: [IVF]
    definition: >-
      An IVF index groups vectors into clusters and searches only those nearest to the query. Probing more
      clusters raises recall and takes longer.
  - term: Vector database
    synonyms: [vector store, vector DB]
    definition: >-
      A vector database stores embeddings and finds those nearest to a query. It adds filters, updates and
      replication to an approximate nearest neighbor index.
  - term: Hybrid search
    definition: >-
      Hybrid search runs a keyword search and a vector search and merges their results. It finds both exact
      identifiers and passages that use different words.
  - term: Reciprocal rank fusion
    synonyms: [RRF]
    definition: >-
      Reciprocal rank fusion merges ranked lists by scoring each item on its positions in them. It works even
      when the lists' own scores aren't comparable.
  - term: Cross-encoder
    definition: >-
      A cross-encoder is a model that reads a query and a passage together and scores their relevance. It is too
      slow for a whole collection, so it is used to rerank a few candidates.
  - term: Prompt injection
    definition: >-
      Prompt injection is text that gets a language model to follow an attacker's instructions. It can arrive in
      a retrieved document, so limits on the model's actions must be enforced outside the model.
  - term: Groundedness
    definition: >-
      Groundedness is how well the retrieved passages support the claims in a generated answer. A grounded
      answer can still be wrong if its sources are.
  - term: Fine-tuning
    ambiguous: true
    definition: >-
      Fine-tuning continues a model's training on your own examples. It suits teaching a style or a task better
      than supplying facts that change.
