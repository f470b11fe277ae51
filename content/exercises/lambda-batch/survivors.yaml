equivalent:
  - reason: >-
      An invocation in progress always has an unprocessed record.
    mutants:
      - "0a40d1 record?.messageId → record.messageId"
  - reason: >-
      A second reply is dropped, and any order that a late response starts is still shipped once and in order.
    mutants:
      - "47a187 delete current = undefined;"
