terms:
  - term: Large language model
    synonyms: [LLM]
    definition: >-
      A large language model generates text by repeatedly predicting the next token. The GPU memory and time
      that a request needs grow with the length of its prompt and its answer.
  - term: Context window
    synonyms: [context length]
    definition: >-
      The context window is the largest number of tokens that a model can handle in one request. The prompt and
      the answer must fit in it together.
  - term: Inference
    synonyms: [model inference, LLM inference]
    ambiguous: true
    definition: >-
      Inference is running a trained model to get a result. For a language model, it consists of a prefill phase
      and a decode phase.
  - term: Prefill
    definition: >-
      Prefill is the phase in which a language model processes the whole prompt and produces the first token. It
      is usually limited by the GPU's arithmetic speed.
  - term: Decode
    synonyms: [decode phase]
    ambiguous: true
    definition: >-
      Decode is the phase in which a language model produces its answer, one token per step. It is usually
      limited by memory bandwidth, because each step reads the weights and the KV cache.
  - term: Time to first token
    synonyms: [TTFT]
    definition: >-
      Time to first token is how long a user waits before a model's answer starts to appear. It consists mainly
      of queueing and prefill.
  - term: Time per output token
    synonyms: [TPOT]
    definition: >-
      Time per output token is the average gap between the tokens of a streamed answer. It grows with the batch
      size and the length of the requests.
  - term: KV cache
    definition: >-
      The KV cache holds the key and value vectors that a language model has computed for each token of a
      request. It avoids recomputing them, and its size limits how many requests fit on a GPU.
  - term: PagedAttention
    synonyms: [paged attention]
    definition: >-
      PagedAttention allocates the KV cache in small blocks as a request grows. It wastes less GPU memory than
      reserving each request's maximum length, which allows larger batches.
  - term: Continuous batching
    synonyms: [iteration-level scheduling, in-flight batching]
    definition: >-
      Continuous batching lets requests join and leave a model's batch at every step. A short answer frees its
      place without waiting for the longest one.
  - term: Chunked prefill
    definition: >-
      Chunked prefill processes a long prompt in pieces, alongside other requests' decode steps. It keeps one
      prompt from stalling every stream on a GPU.
  - term: Disaggregated serving
    synonyms: [disaggregated prefill]
    definition: >-
      Disaggregated serving runs prefill and decode on separate GPUs. The phases no longer interfere, but each
      request's KV cache must be transferred between them.
  - term: Prefix caching
    synonyms: [prompt caching]
    definition: >-
      Prefix caching reuses the KV cache of an earlier prompt that starts with exactly the same tokens. It
      reduces prefill work and time to first token.
  - term: Tensor parallelism
    definition: >-
      Tensor parallelism splits each layer of a model across several GPUs. It lets a large model fit, but the
      GPUs need a fast link because they communicate at every layer.
  - term: Quantization
    definition: >-
      Quantization stores a model's weights or a set of vectors with fewer bits per number. It saves memory and
      bandwidth at some cost in accuracy.
  - term: Speculative decoding
    definition: >-
      Speculative decoding drafts several tokens cheaply and has the large model check them in one step. It
      speeds up an answer when most of the drafts are accepted.
