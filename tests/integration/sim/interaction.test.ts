import type { RunConfig } from '@quorum/sim';
import {
  createRunConfig,
  explainInjectedFaults,
  extendRunPastReaction,
  recordPlayback,
  rewordText,
  validateAndResolveRunConfig,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import {
  explainComparison,
  explainNodes,
  explainRun,
} from '../../../src/infra/render/overview/story-view.ts';
import { buildTimelineView } from '../../../src/infra/render/timeline/view.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

const scenarios = await loadScenarios();
const configure = (id: string, preset: string, settings: Record<string, string>, seed?: number) =>
  createRunConfig(scenarios.get(id), preset, { settings, seed });
const extend = (config: RunConfig) => extendRunPastReaction(scenarios.get(config.scenario), config);

describe('extending a run', () => {
  const lateCrash = configure('raft', 'leader-crash', { inject: 'crash:n1:866.877' }, 22);

  test('shows the successor of a leader that crashes late, and then stops', () => {
    const extended = requireDefined(extend(lateCrash), 'the longer run');
    const elections = scenarios
      .run(extended)
      .events.filter((event) => event.kind === 'state' && event.state === 'leader');
    expect(elections.at(-1)?.at).toBeGreaterThan(1_000_000);
    expect(Number(extended.settings.duration)).toBeLessThan(2000);
    expect(extend(extended)).toBeUndefined();
  });

  test.each([
    ['raft', 'leader-crash', 'crash:n1:866.877'],
    ['cap', 'cp-partition', 'request:c1/put:1149'],
    ['isolation', 'write-skew', 'crash:db:1000,restart:db:31999'],
  ])('keeps what already happened in %s', (id, preset, inject) => {
    const config = configure(id, preset, { inject }, 22);
    const { events } = scenarios.run(config);
    const extended = requireDefined(extend(config), 'the longer run');
    expect(scenarios.run(extended).events.slice(0, events.length)).toEqual(events);
  });

  test('leaves a run alone if it is long enough, or if the search is aborted', () => {
    expect(extend(configure('raft', 'leader-crash', {}))).toBeUndefined();
    expect(
      extend(configure('raft', 'leader-crash', { inject: 'crash:n2:50', duration: '3000' })),
    ).toBeUndefined();
    expect(
      extendRunPastReaction(scenarios.get('raft'), lateCrash, { shouldAbort: () => true }),
    ).toBeUndefined();
  });
});

describe('a learner’s fault', () => {
  test.each([
    ['raft leader-crash crash:n2:700', /takes over.*no longer restarts.*3 of 5 .*still a majority/],
    ['raft leader-crash crash:n2:700,restart:n2:700', /You rebooted n2 at 700 ms. The outcome is the same/],
    [
      'raft leader-crash crash:n1.n2:430,restart:n1:500',
      /takes over.*until n1 restarts at 500 ms.*a majority again/,
    ],
    [
      'raft leader-crash partition:n1.n2|@rest:430',
      /has none from 430 ms until n5 restarts.*a majority again/,
    ],
    ['raft partition crash:n2:0', /^A leader is elected only after the network heals.*has none from.*Before/],
    ['cap cp-partition crash:n3:300', /No side has a majority from 350 ms until the network heals/],
    ['raft membership pause:n3:808', /has none from 1000 ms until the network heals/],
    ['raft log-repair heal::926', /^(?!.*has none)/],
    ['raft lease heal::766', /^n1 is reelected/],
    ['paxos multi pause:p1:83', /^p2 is reelected/],
    ['pbft silent-primary crash:r2:50', /3 of 4 .*only 2 of them are honest/],
    ['paxos dueling crash:a1:2', /^No value is chosen.*still a majority, but no value/],
    ['raft log-replication crash:n3:300', /Before, .* with 1 successful request instead of 0/],
    ['raft election cut:n1>@rest:200,cut:@rest>n1:200', /^The majority elects.*4 of 5/],
    ['raft log-replication partition:n3|@rest:316', /^n1 is elected leader/],
    [
      'cap cp-partition partition:n3|@rest:467',
      /no side has a majority.*isolated Replica 3.*no longer heals.*5 requests rejected/,
    ],
    ['cap pacelc-latency crash:n1:56', /^CP keeps serving with 2 of 3/],
    ['paxos basic crash:a1:2', /still a majority.*The outcome is the same/],
    ['paxos basic crash:a1.a2:2', /^No value is chosen.*1 of 3 .*not a majority/],
    ['paxos basic crash:a1.a2:47', /^The chosen value stands/],
    ['quorum r2w2 crash:n1:14', /the read is fresh.*enough for a new write/],
    ['quorum r2w2 crash:n1.n2:14', /^The write commits, but the read never.*too few/],
    ['two-phase-commit abort partition:p1|@rest:63', /^p1 gets no prepare request/],
    ['two-phase-commit coordinator-crash partition:p1|@rest:130', /^No decision reaches p1/],
    ['kafka acks-1 partition:b2|@rest:270', /loses 2 .*The outcome is the same/],
    ['kafka acks-1 crash:controller:270', /no broker takes over/],
    ['crdt oversold partition:n2|@rest:250', /^The replicas have not converged/],
    [
      'paxos acceptor-crash crash:a1:2',
      /preset itself crashes Acceptor 2 and Acceptor 3.*no longer restarts/,
    ],
    ['raft election pause:n2:300,crash:n3:300', /n2 paused and n3 down/],
    ['raft election pause:n1:300,resume:n1:330', /^n1 is still the leader/],
    ['raft election partition:n1|@rest:300,heal::330', /^n1 is still the leader/],
    ['raft election partition:n2.n3|@rest:300', /separated n2 and n3 from the rest/],
    [
      'raft leader-crash crash:n1.n2:430,restart:n1.n2.n5:900',
      /has none from 430 ms until n1, n2, and n5 restart at 900 ms/,
    ],
    [
      'cap pacelc-latency crash:n1.n2:100,restart:n1.n2:600',
      /^No write completes.*until Replica 1 and Replica 2 restart/,
    ],
    ['quorum new-then-old crash:n2.n3:91', /^Even with R/],
    [
      'two-phase-commit commit crash:coordinator:66,restart:coordinator:80',
      /^The coordinator crashes before/,
    ],
    ['lock holder-crash crash:l1:100', /^With no lock server running/],
    ['raft election loss:1:300', /^n1 cannot commit writes.*No message arrives.*Before/],
    ['paxos acceptor-crash crash:p1:56', /your fault alone, try the preset “Basic Paxos/],
    ['cap cp-partition heal::350', /no requests rejected/],
    // The preset's partition omits the storage, which both clients must still reach.
    ['lock split-brain partition:l3|@rest:220', /^Split brain.*The outcome is the same/],
  ])('%s', (request, expected) => {
    const [id = '', preset = '', inject = ''] = request.split(' ');
    const run = scenarios.run(configure(id, preset, { inject }));
    expect(`${run.scenario.presentation.headline(run)}. ${explainInjectedFaults(run)}`).toMatch(expected);
  });

  test('has moments without set notation or a second crash of the same node', () => {
    const listMoments = (id: string, preset: string, inject: string) =>
      explainRun(scenarios.run(configure(id, preset, { inject }))).keyMoments.map(({ text }) => text);
    expect(listMoments('cap', 'cp-partition', 'partition:n3|@rest:467')).toContain(
      'The network splits 3 ways: Replica 1, Replica 2; Replica 3; Replica 4, Replica 5',
    );
    expect(
      listMoments('paxos', 'acceptor-crash', 'crash:a1:2')
        .join()
        .match(/Acceptor 1 crashes/g),
    ).toHaveLength(1);
  });

  test('does not leave an idle replica serving without a majority', () => {
    const run = scenarios.run(configure('cap', 'cp-partition', { inject: 'partition:n3|@rest:467' }));
    expect(explainRun(run).view.lanes.map(({ bars }) => bars.at(-1)?.tone)).not.toContain('good');
    expect(rewordText(run, new Map(), 'serving · x=3')).toBe('up · x=3');
    expect(JSON.stringify(buildTimelineView(run).lanes)).not.toContain('serving');
  });

  test.each([
    ['paxos', 'acceptor-crash', { inject: 'pause:a2:56' }, /Acceptor 2 pauses.*Acceptor 2.* restart/],
    ['raft', 'partition', { nodes: '3' }, /is cut off.*heals/],
  ])('keeps the turning point of %s %s among the moments', (id, preset, settings, expected) => {
    const { keyMoments } = explainRun(scenarios.run(configure(id, preset, settings)));
    expect(keyMoments.map(({ text }) => text).join()).toMatch(expected);
  });

  test('leaves no IDs in a comparison’s checks', () => {
    const run = (preset: string) => scenarios.run(configure('cap', preset, {}));
    const { above } = explainComparison(run('ap-partition'), run('cp-partition'));
    expect(above.verdicts.find(({ holds }) => !holds)?.detail).toMatch(/^(?!.*\b[cn]\d\b).*Client \d/);
  });

  test('is offered with a node’s role only if that adds to its name', () => {
    const { menuNames } = explainNodes(scenarios.run(configure('raft', 'partition', {})));
    expect([...menuNames.values()].filter((name) => name.includes('/'))).toEqual(['Old leader / n3']);
  });
});

describe('a user’s request', () => {
  test.each(scenarios.ids)('runs in %s and breaks no guarantee, even at the last moment', (id) => {
    const scenario = scenarios.get(id);
    for (const preset of sampleSweep(Object.keys(scenario.presets), 1)) {
      const { actors, endUs } = validateAndResolveRunConfig(scenario, createRunConfig(scenario, preset));
      // Some presets crash their first client.
      const client = actors.findLast(({ role }) => scenario.roles[role]?.userRequests?.operations.length);
      if (!client) continue;
      for (const operation of scenario.roles[client.role]?.userRequests?.operations ?? []) {
        const config = configure(id, preset, { inject: `request:${client.id}/${operation}:${endUs / 1000}` });
        const { events, verdicts } = scenarios.run(extend(config) ?? config);
        const name = `${preset} ${operation}`;
        expect(
          events.some((event) => event.kind === 'send' && event.from === client.id && event.at >= endUs),
          name,
        ).toBe(true);
        expect(
          verdicts.filter(({ holds, isGuaranteed }) => isGuaranteed && !holds),
          name,
        ).toEqual([]);
      }
    }
  });

  test('must name a client and one of its operations', () => {
    expect(() => configure('raft', 'election', { inject: 'request:n1/put:10' })).toThrow(
      'one of c1/put, c1/get',
    );
  });
});

test('a Raft follower stands for election when its countdown runs out', () => {
  const { events, nodes } = recordPlayback(scenarios.get('raft'), configure('raft', 'election', {})).playback;
  const candidacy = events.find((event) => event.kind === 'state' && event.state === 'candidate');
  expect(Math.min(...nodes.flatMap(({ countdowns }) => countdowns?.[0]?.firesAtUs ?? []))).toBe(
    candidacy?.at,
  );
});

describe('changing the hash ring', () => {
  const change = (steps: string, algorithm = 'ring') =>
    recordPlayback(
      scenarios.get('consistent-hashing'),
      configure('consistent-hashing', 'virtual-nodes', { change: steps, algorithm }),
    ).playback;

  test.each(['ring', 'slots'])(
    'with %s, a step continues from the last and moves one server’s keys',
    (algorithm) => {
      const [first, second] = [change('remove,add', algorithm), change('remove,add,remove:s3', algorithm)];
      expect(second.keyOwnership?.rings[0]?.sectors).toEqual(first.keyOwnership?.rings[1]?.sectors);
      const moved = second.keyOwnership?.keys.filter(({ owners }) => owners[0] !== owners[1]);
      expect(new Set(moved?.map(({ owners }) => owners[0]))).toEqual(new Set(['s3']));
      expect(second.verdicts).toMatchObject([{ holds: true }]);
    },
  );

  test('rejects impossible steps, and offers none', () => {
    expect(() => change('remove:s9')).toThrow('Use one of s1, s2, s3, s4');
    expect(() => change('remove,remove,remove,remove')).toThrow('from 1 to 13 servers');
    expect(change('remove,remove,remove').controls?.[0]?.options).toMatchObject([{ label: 'Add a server' }]);
  });
});
