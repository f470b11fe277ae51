import { spawnSync } from 'node:child_process';
import { afterAll, expect, it } from 'vitest';
import { readSubmission } from '../../../src/cli/submission.ts';
import { createGradingService, loadExercise } from '../../../src/grader/index.ts';
import { parseProgramResponse } from '../../../src/grader/lines/response.ts';
import { decodeLocalGradeToken, encodeLocalGradeToken } from '../../../src/grader/submission-code.ts';
import { NONDETERMINISM_MESSAGE } from '../../../src/grader/submission-runner.ts';
import { runCliCommand } from '../../support/processes/commands.ts';

const localGrading = createGradingService({ seeds: 1, threads: 1 }, undefined, { onWarning() {} });
afterAll(() => localGrading.close());
const createRequest = (...command: string[]) =>
  ({ exercise: 'leader-election', source: '', language: 'other', command }) as const;
const isWindows = process.platform === 'win32';
const POSIX_SKIP_REASON = 'grading a program needs POSIX named pipes, so use WSL on Windows';
const isPythonMissing = spawnSync('python3', ['--version']).status !== 0;

it('the documented example passes from the command line but earns no submission code in three runs', {
  tags: 'slow',
}, async ({ skip }) => {
  skip(isWindows, POSIX_SKIP_REASON);
  skip(isPythonMissing, 'there is no python3');
  const { status, text } = runCliCommand(
    'grade',
    'leader-election',
    '--seeds=3',
    '--json',
    '--',
    'python3',
    'docs/reference/election.py',
  );
  expect(status).toBe(0);
  expect(JSON.parse(text)).toMatchObject({ verdict: 'pass', complete: false, passed: 3 });
  expect(JSON.parse(text)).not.toHaveProperty('code');
});

it('a program with its own randomness is reported as nondeterministic even if every property holds', {
  tags: 'slow',
}, async ({ skip }) => {
  skip(isWindows, POSIX_SKIP_REASON);
  skip(isPythonMissing, 'there is no python3');
  const script = `import random; exec(open('docs/reference/election.py').read().replace('"term": self.term', '"term": self.term, "id": random.random()'))`;
  expect(await localGrading.grade(createRequest('python3', '-c', script))).toMatchObject({
    verdict: 'error',
    detail: NONDETERMINISM_MESSAGE,
  });
});

it.for<[string, string]>([
  [
    'echo no such module >&2; exit 3',
    'onStart on n1: the program exited with status 3. Last output on stderr: no such module',
  ],
  ['read e; echo hello', 'printed `hello`. Each response must be a JSON array'],
  ['head -c 1100000 /dev/zero', 'exceeded the limit of 1 MB'],
  ['head -c 65000000 /dev/zero >&2', 'more than 64 MB to stderr'],
  [`echo '[{"do":"send","to":"n9","body":1}]'`, 'unknown node n9. Available nodes: n1'],
  [
    `echo '[{"do":"persist","data":'$(printf '[%.0s' $(seq 101))$(printf ']%.0s' $(seq 101))'}]'`,
    'nested more than 100',
  ],
])('%s', async ([script, expectedDetail], { skip }) => {
  skip(isWindows, POSIX_SKIP_REASON);
  expect(await localGrading.grade(createRequest('sh', '-c', script))).toMatchObject({
    verdict: 'error',
    detail: expect.stringContaining(expectedDetail),
  });
});

it('kills an unresponsive program and its child processes', { tags: 'slow' }, async ({ skip }) => {
  skip(isWindows, POSIX_SKIP_REASON);
  const impatientGrading = createGradingService({ seeds: 1, threads: 1, eventTimeoutMs: 1000 }, undefined, {
    onWarning() {},
  });
  // On a loaded machine, the thread's own watchdog may fire first.
  expect((await impatientGrading.grade(createRequest('sh', '-c', 'sleep 900 & wait'))).detail).toMatch(
    /not flushed|did not finish/,
  );
  await impatientGrading.close();
});

it('explains an invalid command', ({ skip }) => {
  skip(isWindows, POSIX_SKIP_REASON);
  expect(() => readSubmission('raft', [], ['./nowhere'])).toThrow('Cannot start');
  expect(() => readSubmission('raft', ['mine.py'], undefined)).toThrow('-- python3 mine.py');
});

it('explains an invalid action, and the bot never runs a command [CODE-3]', async () => {
  expect(() => parseProgramResponse('[{"do":"set","timer":"t"}]')).toThrow(
    'in action 1, `ms` must be a number',
  );
  expect(() => parseProgramResponse('[{"do":"shout"}]')).toThrow('one of send, set');
  expect(() => parseProgramResponse('[{"do":"send","to":"n1"}]')).toThrow('`body` must be the message');
  await expect(createGradingService({ threads: 1 }).grade(createRequest('true'))).rejects.toThrow(
    'only be graded locally',
  );
});

it('a submission code must be intact, match the exercise, and describe a possible grade', async () => {
  const raft = await loadExercise('raft');
  const grade = { exercise: 'raft', language: 'java', done: ['election'], passed: 390, seeds: 400 } as const;
  const code = encodeLocalGradeToken(grade);
  expect(decodeLocalGradeToken(` \`${code}\`\n`, raft)).toEqual(grade);
  expect(() => decodeLocalGradeToken(code.replace('/1/', '/2/'), raft)).toThrow('incomplete or mistyped');
  expect(() => decodeLocalGradeToken(encodeLocalGradeToken({ ...grade, exercise: 'saga' }), raft)).toThrow(
    'is for `saga`',
  );
  expect(() => decodeLocalGradeToken(encodeLocalGradeToken({ ...grade, passed: 401 }), raft)).toThrow(
    'doesn’t match the current stages',
  );
  const shortened = { ...grade, done: Object.keys(raft.grader.stages), passed: 999, seeds: 999 };
  expect(() => decodeLocalGradeToken(encodeLocalGradeToken(shortened), raft)).toThrow('shortened check');
});
