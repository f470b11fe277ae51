import type { InjectedFault } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { createNativeProgram } from '../../../src/grader/javascript/native.ts';
import { loadExercise } from '../../../src/grader/library.ts';
import { parseProgramResponse } from '../../../src/grader/lines/response.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';

const createRunner = async (exercise: string, source: string) =>
  new SubmissionRunner((await loadExercise(exercise)).grader, createNativeProgram(source));

/** Returns the violation of the property in the first run of a stage, with only the given faults. */
function findViolation(
  runner: SubmissionRunner,
  stage: string,
  name: string,
  interventions: InjectedFault[] = [],
) {
  const { verdicts } = runner.run({ ...runner.createRunConfig(stage, 1), interventions });
  return verdicts.find(({ property, holds }) => property === name && !holds)?.detail;
}

describe('node.report', () => {
  it.each([
    ["'vote', {}", `the kind "vote" is unknown. Call node.report('ballot', { key, ballot }).`],
    ["'ballot', { key: 'k1' }", '`ballot` must be plain data other than null, but the data was {"key":"k1"}'],
    ["'ballot', 11", 'onStart on n1: invalid report: expected an object'],
    ["'ballot', { key: 'k'.repeat(1000), ballot: 1 }", 'at most 1000 characters'],
    ["{ key: 'k1', ballot: 1 }", 'report expects a kind'],
  ])('explains what is wrong with (%s)', async (args, message) => {
    const runner = await createRunner('paxos', `export function onStart(node) { node.report(${args}); }`);
    expect(runner.runSeed('choose', 1)).toMatchObject({
      verdict: 'error',
      detail: expect.stringContaining(message),
    });
  });

  it('is an action of the JSON-lines protocol', () => {
    const action = { do: 'report', kind: 'vote', data: { term: 1, candidate: 'n2' } };
    expect(parseProgramResponse(JSON.stringify([action]))).toEqual([action]);
  });

  it('is discarded by a crash during a later write of the same handler', async () => {
    const runner = await createRunner(
      'paxos',
      `export function onStart(node) { node.report('ballot', { key: 'k1', ballot: node.id }); node.persist(1); }`,
    );
    const restartAt = (atUs: number) =>
      findViolation(runner, 'choose', 'ballots are unique', [
        { atUs, fault: 'crash', nodes: ['n1'] },
        { atUs: 10_000, fault: 'restart', nodes: ['n1'] },
      ]);
    expect(restartAt(500)).toBeUndefined();
    expect(restartAt(5000)).toMatch(/^Ballot "n1" for k1 was used twice: n1 started it at/);
  });
});

describe("Raft's commit rule", () => {
  type Log = readonly [term: number, lastIndex: number, lastTerm: number];

  /** The nodes store their logs in turn, and then n1 applies index 2. */
  const applyAfter = async (logsByNode: Record<string, readonly Log[]>) =>
    findViolation(
      await createRunner(
        'raft',
        `export function onStart(node) {
          for (const [term, lastIndex, lastTerm] of ${JSON.stringify(logsByNode)}[node.id] ?? []) {
            node.persist(0);
            node.report('log', { term, lastIndex, lastTerm });
          }
          if (node.id === 'n1') node.setTimer('apply', 500);
        }
        export const onTimer = (node) => node.apply(2, 'x');`,
      ),
      'persistence',
      'entries are committed safely',
    );
  const stored: Log[] = [[1, 2, 1]];
  const copiedLater: Log[] = [
    [2, 0, 0],
    [3, 2, 1],
  ];

  it.each<[string, Record<string, readonly Log[]>]>([
    ['a majority without the leader', { n2: stored, n3: stored, n4: stored }],
    [
      'a write that also stores a newer term',
      {
        n1: stored,
        n2: stored,
        n3: [
          [1, 1, 1],
          [2, 3, 2],
        ],
      },
    ],
    [
      'an old entry on every node',
      { n1: stored, n2: stored, n3: copiedLater, n4: copiedLater, n5: copiedLater },
    ],
  ])('accepts %s', async (_, logs) => {
    expect(await applyAfter(logs)).toBeUndefined();
  });

  it.each<[string, Record<string, readonly Log[]>, string]>([
    ['a minority', { n1: stored, n2: stored }, 'n1 applied index 2 before it was committed'],
    ['an old entry on a majority', { n1: stored, n2: stored, n3: copiedLater }, 'before it was committed'],
    [
      'a shorter log in the same term',
      {
        n2: [
          [1, 2, 1],
          [1, 1, 1],
        ],
      },
      'n2 discarded entries',
    ],
    [
      'a lower term',
      {
        n2: [
          [2, 0, 0],
          [1, 0, 0],
        ],
      },
      "n2's term went backward",
    ],
  ])('rejects %s', async (_, logs, message) => {
    expect(await applyAfter(logs)).toContain(message);
  });

  it('is skipped for a solution that reports only some of its writes', async () => {
    const { reference } = await loadExercise('raft');
    const source = reference.replace(
      'if (hasLogChanged) persistState(node);',
      'if (hasLogChanged) node.persist({ term, votedFor, snapshot, log });',
    );
    expect((await createRunner('raft', source)).runSeed('persistence', 1)).toMatchObject({
      verdict: 'pass',
      isCheckEnabled: { 'entries are committed safely': false },
    });
  });
});
