import { expect, it } from 'vitest';
import { completeScenario, resolveScenario, suggestStories } from '../../../src/content/scenario-resolver.ts';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { findSynonymProblems } from '../../../tools/content/synonyms.ts';

const scenarios = await loadScenarios();

it.each([
  ['cap theorem', 'cap', undefined],
  ['raft consensus', 'raft', undefined],
  ['aws lambda', 'lambda', undefined],
  ['dynamodb partition key', 'dynamodb', 'hot-partition'],
  ['raft during a partition', 'raft', 'partition'],
  ['byzantine fault tolerance', 'pbft', undefined],
  ['dynamodb multi region', 'dynamodb', 'global-tables-eventual'],
  ['amazon s3', 's3', undefined],
  ['saga pattern', 'saga', undefined],
  ['the Two-Phase Commit protocol', 'two-phase-commit', undefined],
  ['show me what happens when the leader dies', 'raft', 'leader-crash'],
  ['optimistic locking', 'isolation', 'optimistic-version'],
])('runs "%s"', (request, id, preset) => {
  const certain = resolveScenario(request, scenarios);
  expect([certain?.scenario.id, certain?.preset]).toEqual([id, preset]);
});

it.each([
  ['raft vs paxos', 'paxos'],
  ['locking', 'isolation'],
  ['strong eventual consistency', 'crdt'],
  ['lambda architecture', 'lambda'],
  ['circut braker', 'circuit-breaker'],
  ['how do I stop one user from flooding my api', 'rate-limiter'],
])('only makes an offer for "%s"', (request, id) => {
  expect(resolveScenario(request, scenarios)).toBeUndefined();
  expect(suggestStories(request, scenarios).map(({ scenario }) => scenario.id)).toContain(id);
});

it.each([
  ['dynamodb consistency model', 'eventual-vs-strong-read'],
  ['proposer acceptor and learner roles', 'basic'],
  ['s3 uploading a huge video in parts', 'multipart'],
])('offers three stories for "%s"', (request, preset) => {
  expect(resolveScenario(request, scenarios)).toBeUndefined();
  const presets = suggestStories(request, scenarios).map((story) => story.preset);
  expect(presets).toHaveLength(3);
  expect(presets).toContain(preset);
});

it('runs each scenario by its title', () => {
  for (const id of scenarios.ids)
    expect(resolveScenario(scenarios.get(id).title, scenarios)?.scenario.id).toBe(id);
});

it.each([
  ['raft log replication', 'raft', 'log-replication'],
  ['how does raft replicate its log', 'raft', 'log-replication'],
  ['paxos prepare and accept phases', 'paxos', 'basic'],
  ['log replication', 'raft', 'log-replication'],
  ['dynamodb failover', 'dynamodb', 'global-tables-eventual'],
  ['paxos roles', 'paxos', 'basic'],
  ['dueling proposers', 'paxos', 'dueling'],
  ['cap with dynamodb', 'dynamodb', 'global-tables-eventual'],
  ['what happens to dynamodb during a partition', 'dynamodb', 'global-tables-eventual'],
  ['cap theorem with s3', 's3', 'replication-stall'],
  ['cap with rds', 'rds', 'partition'],
  ['rds failover', 'rds', 'multi-az-failover'],
  ['dynamodb eventually consistent read', 'dynamodb', 'eventual-vs-strong-read'],
  ['dynamodb strong reads', 'dynamodb', 'eventual-vs-strong-read'],
  ['dynamodb lagging global index', 'dynamodb', 'gsi-lag'],
  ['s3 cross-region replication', 's3', 'cross-region-replication'],
  ['s3 eventual consistency', 's3', 'eventual-before-2020'],
  ['kinesis split', 'kinesis', 'split'],
  ['kinesis resharding', 'kinesis', 'split'],
  ['kinesis consumer leases', 'kinesis', 'worker-crash-lease'],
  ['aws lambda cold starts', 'lambda', 'cold-start'],
  ['lambda concurrency limit', 'lambda', 'concurrency-limit'],
  ['cqrs', 'event-sourcing', 'projection-lag'],
])('tells a story for "%s"', (request, id, preset) => {
  const certain = resolveScenario(request, scenarios);
  expect([certain?.scenario.id, certain?.preset]).toEqual([id, preset]);
  expect(scenarios.get(id).stories).toHaveProperty([preset]);
});

it('runs each story for the phrases that ask for it', () => {
  for (const id of scenarios.ids)
    for (const [preset, { askedAs = [] }] of Object.entries(scenarios.get(id).stories ?? {}))
      for (const request of askedAs) {
        const certain = resolveScenario(request, scenarios);
        expect.soft([certain?.scenario.id, certain?.preset], request).toEqual([id, preset]);
      }
});

it.each([
  ['raft with 7 servers and 1 client', { nodes: '7', clients: '1' }],
  ['raft with 10% loss', { loss: '10%' }],
  ['kinesis with 6 shards', { shards: '6' }],
  ['raft with three nodes', { nodes: '3' }],
  ['sqs with a 90s visibility timeout', { visibility: '90s' }],
  ['raft with 3 bananas', undefined],
])('reads the settings in "%s"', (request, settings) => {
  expect(resolveScenario(request, scenarios)?.settings).toEqual(settings);
});

it('suggests every AWS scenario for "aws"', () => {
  expect(completeScenario('aws', scenarios).map(({ scenario }) => scenario.id)).toEqual(
    expect.arrayContaining(['dynamodb', 'kinesis', 'lambda', 'rds', 's3', 'sqs']),
  );
});

it('completes a synonym', () => {
  expect(completeScenario('dogp', scenarios)[0]?.preset).toBe('stampede');
});

it('reports synonyms of a preset that does not exist', () => {
  expect(scenarios.ids.flatMap((id) => findSynonymProblems(scenarios.get(id)))).toEqual([]);
  expect(findSynonymProblems({ ...scenarios.get('cap'), presets: {} })[0]).toContain(
    'no preset cp-partition',
  );
});
