variants:
  - name: async
    title: Promoting an asynchronous standby
    check: { model: map }
    simulation: { scenario: rds, preset: promote-replica-loss }
  - name: sync
    title: Promoting a synchronous standby
    check: { model: map }
    simulation: { scenario: rds, preset: multi-az-failover }
