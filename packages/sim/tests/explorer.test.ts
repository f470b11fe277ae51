import {
  broadcast,
  createRunConfig,
  defineScenario,
  type InjectedFault,
  intParam,
  type Protocol,
  parseDistribution,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
  simulate,
} from '@quorum/sim';
import { exploreStateSpace, minimizeInjectedFaults } from '@quorum/sim/exploration';
import { describe, expect, it } from 'vitest';

/**
 * Raft leader election without a log (Ongaro & Ousterhout 2014, §5.2), which is small enough to explore
 * completely.
 */
interface State {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly term: number;
  readonly votedFor: string | null;
  readonly votes: readonly string[];
}
type TestMessage = { type: 'Ask'; term: number } | { type: 'Vote'; term: number };

const election: Protocol<State, TestMessage, 'election'> = {
  start: (_, disk) => [
    { role: 'follower', term: 0, votedFor: null, votes: [], ...(disk as Partial<State> | undefined) },
    setTimer('election', 150_000),
  ],
  beforeMessage: (state, message) =>
    message.term > state.term
      ? [{ role: 'follower', term: message.term, votedFor: null, votes: [] }]
      : [state],
  onMessage: {
    Ask(state, message, from) {
      if (message.term < state.term || (state.votedFor ?? from) !== from) return [state];
      return [
        { ...state, votedFor: from },
        saveToDisk({ term: state.term, votedFor: from }),
        send(from, { type: 'Vote', term: state.term }),
      ];
    },
    Vote(state, message, from, ctx) {
      if (state.role !== 'candidate' || message.term !== state.term || state.votes.includes(from))
        return [state];
      const votes = [...state.votes, from].sort();
      if (votes.length * 2 <= ctx.peers.length + 1) return [{ ...state, votes }];
      return [{ ...state, role: 'leader', votes }, setStateLabel('leader', `term ${state.term}`)];
    },
  },
  onTimer: {
    election: (state, ctx) => [
      { role: 'candidate', term: state.term + 1, votedFor: ctx.nodeId, votes: [ctx.nodeId] },
      saveToDisk({ term: state.term + 1, votedFor: ctx.nodeId }),
      ...broadcast(ctx.peers, { type: 'Ask' as const, term: state.term + 1 }),
    ],
  },
};
const noDisk: typeof election = { ...election, start: (ctx) => election.start(ctx, undefined) };

const electionScenario = defineScenario({
  id: 'toy',
  title: 'Election',
  summary: 'Election',
  topic: 'consensus',
  sources: [],
  params: { nodes: intParam({ description: 'how many', min: 1, max: 5, default: 3 }) },
  presets: { plain: { title: '', description: '' } },
  roles: { server: election },
  actors: (params) => Array.from({ length: params.nodes }, (_, i) => ({ id: `n${i + 1}`, role: 'server' })),
  durationMs: () => 1000,
  network: () => ({ latency: parseDistribution('fixed:1') }),
  properties: {
    'one leader per term': {
      kind: 'always',
      description: 'At most one leader in a term.',
      fold: () => ({
        start: {},
        changed(leaders: Readonly<Record<number, string>>, { node, before, after }) {
          if (after?.role !== 'leader' || before?.role === 'leader') return leaders;
          const other = leaders[after.term];
          if (other !== undefined && other !== node)
            return `${other} and ${node} both lead term ${after.term}`;
          return { ...leaders, [after.term]: node };
        },
      }),
    },
  },
  mutants: {
    forgetful: { description: 'no disk', breaks: 'one leader per term', roles: { server: noDisk } },
  },
  metrics: {},
  presentation: { lanes: ['server'], states: {}, messages: {}, headline: () => 'election' },
});

describe('explorer', () => {
  it('explores every order of a small election and finds no violation', () => {
    const result = exploreStateSpace(electionScenario, createRunConfig(electionScenario), {
      timers: 2,
      depth: 40,
    });
    expect(result).toMatchObject({ isExhaustive: true });
    expect(result.violation).toBeUndefined();
    expect(result.states).toBeGreaterThan(500);
  });

  it('finds a shortest violation in the mutant, which replays from its run config', () => {
    const bounds = { timers: 2, crashes: 1, depth: 20 };
    expect(
      exploreStateSpace(electionScenario, createRunConfig(electionScenario), bounds).violation,
    ).toBeUndefined();
    const { violation } = exploreStateSpace(
      electionScenario,
      { ...createRunConfig(electionScenario), mutant: 'forgetful' },
      bounds,
    );
    // One node requests a vote and wins. The voter crashes, restarts, and votes again in the same term. No
    // shorter schedule elects two leaders.
    expect(violation?.runConfig.schedule?.map((c) => c.do)).toHaveLength(8);
    const run = simulate(electionScenario, violation!.runConfig);
    expect(run.verdicts).toMatchObject([
      { property: 'one leader per term', holds: false, detail: violation!.detail },
    ]);
  });

  it('shrinks a failing run to the faults it needs', () => {
    const faults: InjectedFault[] = [5, 100, 150, 151, 151, 152, 153, 200].flatMap((at, i) => [
      { atUs: at * 1000, fault: 'crash' as const, nodes: [`n${(i % 2) + 2}`] },
      { atUs: at * 1000 + 400, fault: 'restart' as const, nodes: ['@crashed'] },
    ]);
    const failing = { ...createRunConfig(electionScenario), mutant: 'forgetful', interventions: faults };
    const { verdicts } = simulate(electionScenario, failing);
    expect(verdicts[0]?.holds).toBe(false);
    const { runConfig: shrunk } = minimizeInjectedFaults(electionScenario, failing, 'one leader per term');
    // Three crash and restart pairs remain. One delays a rival's candidacy, and two make voters forget their
    // votes.
    expect(shrunk.interventions).toHaveLength(6);
    expect(simulate(electionScenario, shrunk).verdicts[0]?.holds).toBe(false);
  });

  it('reports an unhandled message with the same error as a timed run', () => {
    // @ts-expect-error a protocol handles every message that it says it hears
    const server: typeof election = { ...election, onMessage: { Ask: election.onMessage.Ask } };
    const incomplete = { ...electionScenario, roles: { server } };
    const expectedError = /^toy: n\d sends Vote to n\d, which handles Ask;/;
    expect(() => exploreStateSpace(incomplete, createRunConfig(incomplete))).toThrow(expectedError);
    // Node n2 starts later, so it has not voted for itself when the request arrives.
    const lateStart: InjectedFault[] = [
      { atUs: 100_000, fault: 'crash', nodes: ['n2'] },
      { atUs: 101_000, fault: 'restart', nodes: ['n2'] },
    ];
    expect(() =>
      simulate(incomplete, createRunConfig(incomplete, 'plain', { interventions: lateStart })),
    ).toThrow(expectedError);
  });

  it('reports which bound stopped the search', () => {
    expect(
      exploreStateSpace(electionScenario, createRunConfig(electionScenario), { states: 50 }),
    ).toMatchObject({
      isExhaustive: false,
      stopReason: expect.stringContaining('50 states'),
    });
    expect(
      exploreStateSpace(electionScenario, createRunConfig(electionScenario), { depth: 2 }),
    ).toMatchObject({
      isExhaustive: false,
      stopReason: expect.stringContaining('2 events'),
    });
  });
});
