import { afterAll, describe, expect, it } from 'vitest';
import { formatDiagnosis, narrowDiagnosis } from '../../../src/grader/diagnosis.ts';
import { createGradingService } from '../../../src/grader/grading.ts';
import { createNativeProgram } from '../../../src/grader/javascript/native.ts';
import { loadExercise } from '../../../src/grader/library.ts';
import { parseProgramResponse } from '../../../src/grader/lines/response.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';

const { grader, reference, mutants } = await loadExercise('raft');
const getMutant = (id: string) => mutants.find((mutant) => mutant.id === id)!;
const runSeed = (source: string, stage: string, seed: number) =>
  new SubmissionRunner(grader, createNativeProgram(source)).runSeed(stage, seed);
const removeReport = (source: string) => source.replace('node.apply(lastApplied, entry);', '');

describe('node.apply', () => {
  const runOnStart = (statement: string) =>
    runSeed(`export function onStart(node) { ${statement} }`, 'replication', 1);

  it('allows gaps, repeats, any order of properties, and more entries than the limit on actions', () => {
    const result = runOnStart(`
      const first = Number(node.id.slice(1));
      for (let i = first; i < 1500; i += first) node.apply(i % 1200, first % 2 ? { a: 1, b: [i % 1200] } : { b: [i % 1200], a: 1 });`);
    expect(result).toMatchObject({ property: 'a leader is elected' });
    const applies = Array(1500).fill({ do: 'apply', index: 0, command: null });
    expect(parseProgramResponse(JSON.stringify(applies))).toHaveLength(1500);
  });

  it('names the index, the nodes and both commands in a violation', () => {
    expect(runOnStart('node.apply(7, node.id)')).toMatchObject({
      property: 'state machine safety',
      detail: expect.stringMatching(
        /^n1 and n2 applied different commands at log index 7: n1 applied "n1" .* n2 applied "n2"/,
      ),
    });
  });

  it('discards a report if the node crashes before its earlier write completes', () => {
    const source =
      'export function onStart(node) { node.persist(1); node.apply(1, node.id === "n1"); } export function onRestart() {}';
    const runner = new SubmissionRunner(grader, createNativeProgram(source));
    const holdsWithCrashAt = (atUs: number) =>
      runner
        .run({
          ...runner.createRunConfig('replication', 1),
          interventions: [{ atUs, fault: 'crash', nodes: ['n1'] }],
        })
        .verdicts.find(({ property }) => property === 'state machine safety')!.holds;
    expect([holdsWithCrashAt(500), holdsWithCrashAt(5000)]).toEqual([true, false]);
  });

  it('rejects an index that is not a nonnegative integer', () => {
    expect(runOnStart('node.apply({ op: "put" })')).toMatchObject({
      detail: expect.stringContaining('expects a log index'),
    });
    expect(() => parseProgramResponse('[{"do":"apply","index":-1}]')).toThrow(
      '`index` must be a nonnegative integer',
    );
  });
});

describe('the stage at fault', () => {
  it.each([
    ['counts-duplicate-votes', 'election', /^n\d and n\d both became leader in term \d+ Stage at fault/],
    ['truncates-on-every-append', 'replication', /log index \d+.*Leader Completeness/],
    ['commits-past-last-new-entry', 'replication', /log index \d+.*n\d was a follower/],
    ['acknowledges-before-persisting', 'persistence', /log index \d+.*Leader Completeness/],
    ['counts-old-entries', 'figure-8', /log index \d+.*before it had committed any entry from that term/],
    [
      'snapshot-without-sessions',
      'snapshots',
      /at both index \d+ and index \d+.*n\d had restored a snapshot/,
    ],
  ])('for %s is %s', (id, stageAtFault, message) => {
    const { source, knownFailingRun } = getMutant(id);
    const result = runSeed(source, knownFailingRun!.stage, knownFailingRun!.seed);
    if (result.verdict !== 'fail') expect.unreachable();
    expect(result.diagnosis?.stages[0]).toBe(stageAtFault);
    expect(`${result.detail} ${formatDiagnosis(result.diagnosis!)}`).toMatch(message);
  });

  it.each([
    ['votes-for-all', 'snapshots', 1, 'election'],
    ['commits-past-last-new-entry', 'figure-8', 1, 'replication'],
  ])('for %s does not depend on the stage that exposes it', (id, stage, seed, stageAtFault) => {
    const result = runSeed(getMutant(id).source, stage, seed);
    expect(result.verdict === 'fail' && result.diagnosis?.stages[0]).toBe(stageAtFault);
  });

  it('must explain every failing run, unless no stage does', () => {
    const suspect = (...stages: string[]) => ({ stages, evidence: '' });
    const diagnosis = suspect('snapshots', 'replication');
    expect(formatDiagnosis(narrowDiagnosis(diagnosis, [suspect('replication')]))).toBe(
      'Stage at fault: replication.',
    );
    expect(formatDiagnosis(narrowDiagnosis(diagnosis, [suspect('election')]))).toBe(
      'Stage most likely at fault: snapshots (also possible: replication).',
    );
  });
});

describe('a solution that does not report what it applies', () => {
  const grading = createGradingService({ seeds: 2, threads: 1 }, undefined, { onWarning() {} });
  afterAll(() => grading.close());

  it('passes, and is told how to enable the check', { tags: 'slow' }, async () => {
    expect(await grading.grade({ exercise: 'raft', source: removeReport(reference) })).toMatchObject({
      verdict: 'pass',
      skippedChecks: [
        { property: 'state machine safety', reason: expect.stringContaining('node.apply(index, entry)') },
        { property: 'entries are committed safely', reason: expect.stringContaining("node.report('log'") },
      ],
    });
    expect(runSeed(reference, 'persistence', 1)).toMatchObject({
      isCheckEnabled: { 'state machine safety': true, 'entries are committed safely': true },
    });
  });
});
