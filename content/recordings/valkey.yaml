variants:
  - name: failover
    title: Writes to a partitioned primary during a Sentinel failover
    check: { model: register }
    simulation: { scenario: rds, preset: promote-split-brain, settings: { faults: 'partition:db1.app2|@rest:20000' } }
