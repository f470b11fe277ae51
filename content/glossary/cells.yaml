terms:
  - term: Shuffle sharding
    synonyms: [shuffle shard]
    definition: >-
      Shuffle sharding assigns each customer a small, random subset of the workers. Few customers share
      exactly the same subset, so one customer's harmful traffic rarely takes down all of another's workers.
  - term: Cell router
    definition: >-
      A cell router sends each request to the cell that holds its customer's data. All cells depend on it, so
      it should be simple and work from a local copy of the map.
  - term: Cell migration
    definition: >-
      Cell migration moves a tenant and its data from one cell to another. You copy the data, briefly stop
      writes, let the copy catch up and then update the routing.
  - term: Poison request
    definition: >-
      A poison request triggers a bug that crashes or stalls the server that handles it. Retries can carry it
      to every server that the caller is allowed to reach.
  - term: Correlated failure
    definition: >-
      A correlated failure affects several components at once because they share a cause, such as a bad
      release. Adding identical replicas does not protect against it.
  - term: Shared fate
    definition: >-
      Components have shared fate when they fail together because of something that they have in common.
      Examples include a database, a deployment pipeline and an account quota.
  - term: Deployment wave
    definition: >-
      A deployment wave is a group of cells or Regions that receive a change together. Early waves are small,
      so that a bad change is caught while it affects few customers.
  - term: Bimodal behavior
    definition: >-
      Bimodal behavior means that a system works one way normally and another way during a failure. The second
      mode is rarely tested and often adds load at the worst time.
