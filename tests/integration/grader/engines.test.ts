import { afterAll, describe, expect, it } from 'vitest';
import { getMaxSubmissionNodeCount } from '../../../src/grader/exercise.ts';
import { createGradingService } from '../../../src/grader/grading.ts';
import { createNativeProgram } from '../../../src/grader/javascript/native.ts';
import { listExerciseIds, loadExercise } from '../../../src/grader/library.ts';
import { createSandboxedProgram } from '../../../src/grader/sandbox/index.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';

/** Returns what `observe` sees in the sandbox and in the native engine. */
async function observeOnBothEngines<T>(id: string, source: string, observe: (runner: SubmissionRunner) => T) {
  const { grader } = await loadExercise(id);
  const nodeCount = getMaxSubmissionNodeCount(grader);
  return [await createSandboxedProgram(source, nodeCount), createNativeProgram(source, nodeCount)].map(
    (program) => {
      const observed = observe(new SubmissionRunner(grader, program));
      program.close();
      return observed;
    },
  );
}

describe('the sandbox and the native engine', () => {
  it.each(listExerciseIds())('produce the same trace for %s', { tags: 'slow' }, async (id) => {
    const { reference, stages } = await loadExercise(id);
    const [sandboxed, native] = await observeOnBothEngines(id, reference, (runner) =>
      JSON.stringify(runner.run(runner.createRunConfig(stages.at(-1)!.id, 1), true).events),
    );
    expect(native).toBe(sandboxed);
  });

  it.each([
    ['variables', 'const memory = { starts: 0 };'],
    ['globals', 'const memory = ((globalThis as any).memory ??= { starts: 0 });'],
    ['properties of built-ins', 'const memory = ((Math as any).memory ??= { starts: 0 });'],
  ])('keep each node’s %s and printed output apart', { tags: 'slow' }, async (_, declaration) => {
    const source = `${declaration}\nexport const onStart = (node: any) => console.log(node.id, 'start', ++memory.starts);`;
    const [sandboxed, native] = await observeOnBothEngines('vector-clock', source, (runner) =>
      JSON.stringify(runner.run(runner.createRunConfig('order', 1), true).events),
    );
    expect(sandboxed).toContain('c start 1');
    expect(native).toBe(sandboxed);
  });

  it.each([
    ['a Map in a message', 'node.send(node.peers[0], { seen: new Map() })'],
    ['a function on disk', 'node.persist({ save() {} })'],
    ['an oversized write', "node.persist('x'.repeat(600_000))"],
    ['a circular message', 'const loop: any = {}; loop.loop = loop; node.send(node.peers[0], loop)'],
    ['the system clock', 'Date.now()'],
    ['a promise', '(async () => { await 1; })()'],
    ['infinite recursion', 'const recurse = (): number => 1 + recurse(); recurse()'],
  ])('report the same error for %s', async (_, statement) => {
    const source = `export function onStart(node: any) {\n${statement};\n}`;
    const [sandboxed, native] = await observeOnBothEngines('leader-election', source, (runner) => {
      const result = runner.runSeed(Object.keys(runner.grader.stages)[0]!, 1);
      return result.verdict === 'pass' ? 'pass' : `${result.verdict}: ${result.detail}`;
    });
    expect(sandboxed).toMatch(/^error: /);
    expect(native).toBe(sandboxed);
  });
});

describe('local grading', () => {
  const warnings: string[] = [];
  const limits = { seeds: 1, threads: 1 };
  const local = createGradingService(limits, undefined, { onWarning: (text) => warnings.push(text) });
  const chat = createGradingService(limits);
  afterAll(() => Promise.all([local.close(), chat.close()]));
  const exercise = 'vector-clock';

  it('uses the native engine, which no request to the bot can select [CODE-1]', {
    tags: 'slow',
  }, async () => {
    // Only V8 has WebAssembly.
    const source = 'export function onStart() { throw new Error(typeof WebAssembly); }';
    const request = { exercise, source, isNative: true };
    expect((await local.grade(request)).detail).toContain('Error: object');
    expect((await chat.grade(request)).detail).toContain('Error: undefined');
  });

  it.each([
    ['an infinite loop', 'for (;;);', 'Check for an infinite loop'],
    ['runaway memory', 'for (const all = []; ; ) all.push(new Uint8Array(1e7).fill(1));', 'memory limit'],
  ])('stops %s and lets the sandbox explain it', { tags: 'slow' }, async (_, statement, explanation) => {
    expect(
      await local.grade({ exercise, source: `export function onStart() {\n${statement}\n}` }),
    ).toMatchObject({
      verdict: 'error',
      detail: expect.stringContaining(explanation),
    });
  });

  it('warns about a passing solution that exceeds the limits of the sandbox', { tags: 'slow' }, async () => {
    const { reference } = await loadExercise(exercise);
    expect(await local.grade({ exercise, source: reference })).toMatchObject({ verdict: 'pass' });
    expect(warnings).toEqual([]);
    const source = `export const table = new Uint8Array(30e6);\n${reference}`;
    expect(await local.grade({ exercise, source })).toMatchObject({ verdict: 'pass' });
    expect(warnings).toEqual([expect.stringMatching(/would fail in chat.*memory limit of 64 MB/)]);
  });
});
