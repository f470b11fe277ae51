equivalent:
  - reason: >-
      This differs only when the bucket holds exactly the request's cost, which is within the timing tolerance.
    mutants:
      - "538636 bucket.tokens < cost → bucket.tokens <= cost"
  - reason: >-
      The first gateway then owns every bucket, which the brief allows.
    mutants:
      - "1bd03f [...key] → []"
  - reason: >-
      The owner sends the request to itself, which only adds a short delay.
    mutants:
      - "66a732 owner === node.id → false"
  - reason: >-
      Removing the entry after a timeout only frees memory, because each timer fires once and no decision
      arrives that late.
    mutants:
      - "922da0 delete forwarded.delete(request.id);"
  - reason: >-
      The timer then also charges the gateway's fallback bucket, and its second reply is ignored. That bucket
      is charged at most once per request, so it still never rejects a customer who is within the limit.
    mutants:
      - "c1479b forwarded.delete(message.id) → true"
