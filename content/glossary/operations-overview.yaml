terms:
  - term: SLI
    synonyms: [service level indicator]
    definition: >-
      A service level indicator (SLI) is a measurement of what customers experience. A typical one is the
      percentage of requests that succeed within a latency limit.
  - term: SLO
    synonyms: [service level objective]
    definition: >-
      A service level objective (SLO) is a reliability target over a period of time, such as 99.9% of requests
      succeeding over 30 days. Teams use it to decide when to page someone and when to slow down releases.
  - term: SLA
    synonyms: [service level agreement]
    definition: >-
      A service level agreement (SLA) is a contract that commits to a level of service and sets penalties for
      missing it. It is usually looser than the team's internal SLO.
  - term: Error budget
    definition: >-
      An error budget is the amount of failure that an SLO allows. At 99.9%, it is 0.1% of requests, or about
      43 minutes of downtime in 30 days.
  - term: Burn rate
    definition: >-
      The burn rate is how fast a service is using its error budget, where 1 would use exactly the whole
      budget. A rate of 14.4 uses 2% of a 30-day budget in one hour.
  - term: Blast radius
    definition: >-
      The blast radius of a failure is how much it affects, usually measured as a share of customers. Cells,
      shuffle sharding and gradual deployments all reduce it.
  - term: Cell-based architecture
    synonyms: [cell, cellular architecture]
    definition: >-
      A cell-based architecture runs several complete, independent copies of a service, each with its own
      customers. A failure or bad deployment in one cell doesn't affect the others.
  - term: Static stability
    synonyms: [statically stable]
    definition: >-
      Static stability means that a system keeps working through a failure without having to change anything.
      Spare capacity is provisioned in advance, so recovery doesn't depend on a control plane.
  - term: Constant work
    definition: >-
      Constant work is a design in which a system does the same amount of work no matter how much has changed.
      A failure or a burst of changes then can't cause a spike in load.
  - term: RPO
    synonyms: [recovery point objective]
    definition: >-
      The recovery point objective (RPO) is how much recent data you can afford to lose in a disaster,
      measured in time. It determines how often you back up or how far replication may lag.
  - term: RTO
    synonyms: [recovery time objective]
    definition: >-
      The recovery time objective (RTO) is how long a service can be down after a disaster. A shorter RTO
      requires more infrastructure to be running in advance.
  - term: Active-active
    synonyms: [multi-site active-active]
    definition: >-
      An active-active system serves traffic from multiple Regions or sites at the same time. It recovers
      quickly when one fails, but it has to handle writes in more than one place.
  - term: Warm standby
    definition: >-
      A warm standby is a small, working copy of a system in another Region. In a disaster, you scale it up
      and move traffic to it.
  - term: Pilot light
    definition: >-
      Pilot light is a disaster recovery strategy that replicates data to another Region but leaves the
      application servers off. It costs less than a warm standby and takes longer to recover.
  - term: Canary deployment
    synonyms: [canary, canary release]
    definition: >-
      A canary deployment sends a small share of traffic to a new version before releasing it widely. If the
      canary's metrics get worse, the change is rolled back before most customers see it.
  - term: Blue-green deployment
    synonyms: [blue-green]
    definition: >-
      A blue-green deployment starts the new version on a second fleet and then switches traffic to it. The
      old fleet stays available for a fast rollback.
  - term: Expand and contract
    synonyms: [expand-contract, parallel change]
    definition: >-
      Expand and contract changes a schema in steps that are each compatible with the running code. You add
      the new structure, migrate the data and the code, and then remove the old structure.
  - term: Postmortem
    synonyms: [Correction of Errors, COE, post-mortem]
    definition: >-
      A postmortem is a blameless review of why an incident happened and how it was detected and resolved. It
      produces action items with owners and dates, and Amazon calls it a Correction of Errors.
