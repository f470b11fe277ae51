terms:
  - term: Region
    synonyms: [AWS Region]
    definition: >-
      A Region is a geographic area with its own largely independent set of AWS services and several
      Availability Zones. Systems use more than one Region for disaster recovery or to be closer to users.
  - term: Availability Zone
    synonyms: [AZ]
    definition: >-
      An Availability Zone is one or more data centers in a Region with separate power and networking. Zones
      are designed to fail independently but are close enough for synchronous replication.
  - term: Control plane
    definition: >-
      The control plane is the part of a service that creates, configures and deletes resources. It is more
      likely to fail than the data plane, so recovery from an outage shouldn't depend on it.
  - term: Data plane
    definition: >-
      The data plane is the part of a service that does the everyday work, such as serving reads and writes.
      It should keep running when the control plane is unavailable.
  - term: Service quota
    synonyms: [service limit]
    definition: >-
      A service quota is a limit on how much of an AWS service you can use, often per account and Region.
      Many quotas can be raised on request, but some are fixed.
  - term: AWS Step Functions
    synonyms: [Step Functions]
    definition: >-
      AWS Step Functions is a managed service that runs multistep workflows and tracks their progress. A task
      that times out may already have taken effect, so tasks that are retried must be idempotent.
