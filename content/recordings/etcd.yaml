variants:
  - name: serializable
    title: Serializable reads from a partitioned leader
    check: { model: register }
    simulation: { scenario: raft, preset: stale-leader-read, settings: { nodes: '3' } }
  - name: linearizable
    title: Linearizable reads from a partitioned leader
    check: { model: register }
    simulation: { scenario: raft, preset: stale-leader-read, settings: { nodes: '3', reads: read-index } }
