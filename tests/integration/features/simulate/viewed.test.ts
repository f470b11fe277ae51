import { expect, it } from 'vitest';
import { openSampleGroup } from '../../../support/group/index.ts';

it('records the first view of a unit’s simulation, with any seed, in chat or the browser', async () => {
  const group = await openSampleGroup();
  const { store } = group;
  const ana = group.join('Ana');
  const at = group.now;
  expect(await ana.run('/simulate lock')).not.toContain('[Continue]');
  await ana.forgePress('learn:open:rate-limiting:fixed-windows');
  expect(await ana.callEndpoint('simulate/viewed', { scenarioId: 'raft', preset: 'forged' })).toEqual({});
  const { id } = await ana.loadLearner();
  expect(await store.simulationViews.listByLearner(id)).toEqual([]);

  await ana.press('Step through');
  expect(await ana.run('/simulate cache preset=stampede seed=99')).toContain('[Continue]');
  expect(await ana.callEndpoint('simulate/viewed', { scenarioId: 'quorum', preset: 'sloppy' })).toEqual({
    unitId: 'quorums-and-hashing',
  });
  group.now++;
  expect(await ana.forgePress('simulate:watch:cache:stampede')).toContain('[Continue]');
  expect(await store.simulationViews.listByLearner(id)).toEqual([
    { scenario: 'cache', preset: 'stampede', at },
    { scenario: 'quorum', preset: 'sloppy', at },
    { scenario: 'rate-limiter', preset: 'fixed-window', at },
  ]);
  expect(JSON.stringify(await store.learners.exportData(id))).toContain('sloppy');
  await store.learners.erase(id);
  expect(await store.simulationViews.listByLearner(id)).toEqual([]);
});
