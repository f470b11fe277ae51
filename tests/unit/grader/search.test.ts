import type { InjectedFault } from '@quorum/sim';
import { describeFaultEvent } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { createNativeProgram } from '../../../src/grader/javascript/native.ts';
import { loadExercise } from '../../../src/grader/library.ts';
import { MAX_SEED, planRuns, SHARED_RUN_COUNT } from '../../../src/grader/run-plan.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';

const { grader, reference } = await loadExercise('paxos');
const runner = new SubmissionRunner(grader, createNativeProgram(reference));
const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const runCalmly = (fault: InjectedFault) =>
  runner.run({ ...runner.createRunConfig('choose', 1), interventions: [fault] }, true).events;

describe('the seeds of a grading', () => {
  const listSeeds = (source: string) => planRuns(['only'], 1000, { source }).stages[0]!.seeds;

  it('are the same for the same code, and mostly new for other code', () => {
    expect(listSeeds('a\r\nb\n')).toEqual(listSeeds('a\nb'));
    const others = listSeeds('a\nc');
    expect(listSeeds('a\nb').filter((seed) => others.includes(seed))).toHaveLength(SHARED_RUN_COUNT);
    expect(Math.max(...others)).toBeLessThanOrEqual(MAX_SEED);
  });
});

describe('faults that depend on a message type', () => {
  it('delay only that type, on those links, for that long', () => {
    const events = runCalmly({
      atUs: 0,
      fault: 'message-policy',
      messageType: 'Accept',
      from: NODES,
      to: ['n5'],
      effect: 'delay',
      rate: 1,
      byMs: 200,
      durationMs: 2000,
    });
    const sends = events.filter((event) => event.kind === 'send');
    const late = sends.filter(({ id, at }) =>
      events.some((event) => event.kind === 'deliver' && event.id === id && event.at - at >= 100_000),
    );
    expect(late).not.toEqual([]);
    expect(late).toEqual(sends.filter(({ type, to, at }) => type === 'Accept' && to === 'n5' && at < 2e6));
    expect(describeFaultEvent(events.find((event) => event.kind === 'fault')!)).toBe(
      'for 2000 ms, the network delays all Accept messages to n5 by up to 200 ms',
    );
  });

  it('crash the sender right after its message, once, and restart it', () => {
    const after = { messageType: 'Accepted', withinMs: 4000 };
    const events = runCalmly({ atUs: 0, fault: 'crash', nodes: ['@sender'], after, durationMs: 5 });
    const first = events.filter((event) => event.kind === 'send').find(({ type }) => type === 'Accepted')!;
    expect(events.filter(({ kind }) => kind === 'fault')).toMatchObject([
      { fault: 'crash', nodes: [first.from], at: first.at },
      { fault: 'restart', nodes: [first.from], at: first.at + 5000 },
    ]);
  });

  it('are dropped if their message comes too late', () => {
    const after = { messageType: 'Accepted', withinMs: 1 };
    const events = runCalmly({ atUs: 0, fault: 'crash', nodes: ['@sender'], after });
    expect(events.filter(({ kind }) => kind === 'fault')).toEqual([]);
  });
});

it('ends a run with a power failure, after which clients are served by a bare majority', () => {
  const { events } = runner.run(runner.createRunConfig('restarts', 1), true);
  const [crash, , majority, rest] = events.filter((event) => event.kind === 'fault').slice(-4);
  expect([crash, majority, rest].map((fault) => fault!.nodes.length)).toEqual([3, 2, 1]);
  const reads = events.filter((event) => event.kind === 'return' && event.outcome === 'ok');
  expect(reads.some(({ at }) => at > majority!.at && at < rest!.at)).toBe(true);
});
