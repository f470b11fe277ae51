equivalent:
  - reason: >-
      A finished order stays in the table, but its step is -1 or 4, which no response matches and no service
      runs. The brief sets no limit on storage.
    mutants:
      - "ee00d9 isFinished → false"
  - reason: >-
      `onTimer` and `sendCurrentStep` both check that the order is still running, so either check is enough.
    mutants:
      - "a476d7 orders[saga] → true"
      - "59bfaa !service → false"
