// @module-tag slow

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { loadExercise } from '../../../src/grader/index.ts';
import type { RunTraceLine } from '../../../src/grader/run-trace.ts';
import { runCliCommand } from '../../support/processes/commands.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-debugging-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saveFile(name: string, source: string): string {
  writeFileSync(join(folder, name), source);
  return join(folder, name);
}
const grade = (...args: string[]) => runCliCommand('grade', 'leader-election', ...args);
const gradeAsJson = (...args: string[]) => JSON.parse(grade('--json', ...args).text);
const listLines = (trace: RunTraceLine[]) =>
  trace.map(({ kind, node, text }) => `${kind} ${node} ${text}`).join('\n');

it('a failed check shows printed output between the messages, and its replay command gives the same run', async () => {
  const file = saveFile(
    'two-leaders.ts',
    `export const onStart = (node) => { if (node.id === 'n1') node.setTimer('go', 50); };
     export const onTimer = (node) => { node.become('leader', 1); node.send('n2', { type: 'Hello', term: 1 }); };
     export const onMessage = (node, from, m) => { console.log('got', new Set([m.term]), undefined); node.become('leader', 1); };`,
  );
  const first = gradeAsJson(file, '--seeds=3', '--trace', '--hint');
  expect(listLines(first.trace)).toMatch(
    /timer n1 timer 'go' fires\n.*\nsend n1 sends #\d+ Hello \(term 1\) to n2\ndeliver n2 receives .*\nprint n2 got \[1\] undefined\n.*\nfailure .*one leader per term.*$/,
  );
  expect(first.hints).toEqual((await loadExercise('leader-election')).stages[0]!.hints.slice(0, 1));
  const replayed = gradeAsJson(...first.replay.split(' leader-election ')[1].split(' '));
  expect(replayed).toMatchObject({ seeds: 1, seed: first.seed, detail: first.detail, trace: first.trace });
});

it('an exception shows the seed, the solution’s own frames, and what the handler printed first', () => {
  const file = saveFile(
    'throws.ts',
    `function readTerm(log) { return log[3].term; }
     export function onStart(node) { node.setTimer('tick', 10); }
     export function onTimer() { for (let i = 0; i < 500; i++) console.error('line', i); readTerm([]); }`,
  );
  const { status, text } = grade(file, '--seed=7');
  expect(status).toBe(1);
  expect(text).toMatch(
    /seed 7 ended with an error.*\n +at readTerm \(throws.ts:1\)\n +at onTimer \(throws.ts:3\)\n\n/,
  );
  expect(text).toMatch(/\| line 99\n.*further output of this handler is not shown.*\n.*✗ onTimer/);
  expect(text).toContain('--stage election --seed 7 --trace');
});

it('a livelock names the messages and nodes that repeat, but not the timers that they only reset', () => {
  const file = saveFile(
    'livelock.ts',
    `export const onStart = (node) => node.id === 'n1' && node.send('n2', { type: 'Retry' });
     export function onMessage(node, from, { type }) {
       node.setTimer('election', 300);
       for (const _ of type === 'Retry' ? [1, 2] : [1]) node.send(from, { type: type === 'Retry' ? 'Reject' : 'Retry' });
     }`,
  );
  const result = gradeAsJson(file, '--seed=1');
  expect(result).toMatchObject({ verdict: 'error', seed: 1 });
  expect(result.livelock).toMatchObject([
    { name: 'Reject', nodes: ['n2 → n1'] },
    { name: 'Retry', nodes: ['n1 → n2'] },
  ]);
  expect(result.detail).toMatch(/Reject \d+ times \(n2 → n1\); Retry \d+ times \(n1 → n2\)/);
});

it('a livelock that stays below the event limit is named too', () => {
  const file = saveFile(
    'slow-livelock.ts',
    `export const onStart = (node) => node.peers.forEach((peer) => node.send(peer, { type: 'Retry' }));
     export const onMessage = (node, from) => node.send(from, { type: 'Retry' });`,
  );
  const result = gradeAsJson(file, '--seed=1');
  expect(result).toMatchObject({ verdict: 'fail', livelock: [{ name: 'Retry' }] });
  expect(result.detail).toMatch(/no leader.*Repeating at the end of the run: Retry \d+ times/);
});

it('Java reports its frames, and both output streams up to the exception', ({ skip }) => {
  skip(spawnSync('javac', ['-version']).status !== 0, 'there is no JDK');
  const file = saveFile(
    'Mine.java',
    `public class Mine implements quorum.Handlers {
       int last() { return (new int[0])[1]; }
       public void onStart(quorum.Node node) { System.out.println("out"); System.err.print("err"); last(); }
     }`,
  );
  const { stack, trace } = gradeAsJson(file, '--seed=1');
  expect(stack).toEqual([
    { function: 'Mine.last', file: 'Mine.java', line: 2 },
    { function: 'Mine.onStart', file: 'Mine.java', line: 3 },
  ]);
  expect(listLines(trace)).toMatch(/^print n1 out\nprint n1 err\nfailure .*ArrayIndexOutOfBounds/);
});

it('a command’s stderr is attributed to the node that wrote it, and its replay command is quoted', () => {
  const script = 'read e; echo one >&2; echo []; read e; echo "Traceback $((1+1))" >&2; exit 3';
  const { trace, replay } = gradeAsJson('--seed=1', '--', 'sh', '-c', script);
  expect(listLines(trace)).toMatch(/^print n1 one\nprint n2 Traceback 2\nfailure .*status 3/);
  expect(replay).toContain(`--trace -- sh -c '${script}'`);
});

it('only a full grade earns a submission code', () => {
  const idleProgram = ['--', 'sh', '-c', 'while read e; do echo []; done'];
  // A full grade takes 1,000 runs, and this exercise's runs are short.
  const gradeIdleProgram = (...args: string[]) =>
    JSON.parse(runCliCommand('grade', 'vector-clock', '--json', ...args, ...idleProgram).text);
  expect(gradeIdleProgram()).toMatchObject({
    complete: true,
    code: expect.stringMatching(/^q1/),
  });
  expect(gradeIdleProgram('--stage=order', '--seeds=2')).not.toHaveProperty('code');
});

it('a partial check does not claim a pass, and can trace a run that passed', async () => {
  const file = saveFile('right.ts', (await loadExercise('leader-election')).reference);
  const { status, text } = grade(file, '--seed=2', '--trace');
  expect(status).toBe(0);
  expect(text).toMatch(/is now leader[\s\S]*1 run passed, but this was a partial check/);
  expect(text).not.toContain('✓');
});

it('shows hints without a solution, and rejects an unknown stage', () => {
  expect(grade('--hint', '--hint').text).toMatch(/\n {2}1\. .*\n {2}2\. /);
  expect(grade('--hint', '--stage=elction')).toMatchObject({
    status: 2,
    err: expect.stringContaining('Available stages: election'),
  });
});
