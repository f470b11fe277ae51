// @module-tag slow

import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readSolution } from '../../../src/cli/solution-files.ts';
import { loadJavaExerciseFiles } from '../../../src/grader/java/files.ts';
import { listExerciseIds, loadExercise } from '../../../src/grader/library.ts';
import type { SubmittedProgramError } from '../../../src/grader/program.ts';
import { createSandboxedProgram } from '../../../src/grader/sandbox/index.ts';
import { formatErrorLocation } from '../../../src/grader/source-files.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';
import { runCliCommand } from '../../support/processes/commands.ts';

const root = mkdtempSync(join(tmpdir(), 'quorum-projects-'));
afterAll(() => rmSync(root, { recursive: true }));
const isJdkMissing = spawnSync('javac', ['--release', '17', '--version']).status !== 0;

function writeFiles(folder: string, files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** Returns the error that chat would show. */
async function findSandboxError(source: string): Promise<string> {
  const { grader } = await loadExercise('vector-clock');
  try {
    const runner = new SubmissionRunner(grader, await createSandboxedProgram(source, 3));
    runner.run(runner.createRunConfig('order', 1));
    return 'no error';
  } catch (error) {
    const { line, message } = error as SubmittedProgramError;
    return formatErrorLocation(source, line) + message;
  }
}

it('a TypeScript project type-checks, and an error names the same file and line locally and in the sandbox', async () => {
  const folder = join(root, 'typescript');
  expect(runCliCommand('exercise', 'init', 'vector-clock', folder).status).toBe(0);
  expect(readFileSync(join(folder, 'README.md'), 'utf8')).toMatch(
    /happened before[\s\S]*grade vector-clock \./,
  );
  const starter = readFileSync(join(folder, 'src/solution.ts'), 'utf8');
  writeFiles(folder, {
    'src/solution.ts': `${starter}\nexport { onStart } from './start';`,
    'src/start/index.ts':
      "import { fail } from '../fail.js';\nexport const onStart = () => fail(); // No newline follows.",
    'src/fail.ts':
      "let calls = 0;\r\nexport function fail() {\r\n  console.log(++calls);\r\n  throw new Error('call ' + calls);\r\n}\r\n",
  });
  const tsc = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', '-p', folder], {
    encoding: 'utf8',
  });
  expect(tsc).toMatchObject({ status: 0, stdout: '' });
  const graded = runCliCommand('grade', 'vector-clock', folder, '--seeds=1', '--json');
  expect(JSON.parse(graded.text)).toMatchObject({ verdict: 'error', file: 'src/fail.ts', line: 4 });
  expect(await findSandboxError(runCliCommand('exercise', 'bundle', folder).text)).toBe(
    'src/fail.ts:4: onStart on a: Error: call 1',
  );
  expect(await findSandboxError(readSolution(join(folder, 'src/solution.ts')))).toMatch(/^fail\.ts:4: /);
});

it.each([
  ['a syntax error', '\nexport const = 1;', /^b\.ts:2: This is not valid/],
  ['a missing file', "\nimport './c.ts';", /^b\.ts:2: .*cannot import \.\/c\.ts/],
  ['a package', "import 'node:fs';", /^b\.ts:1: .*cannot import node:fs/],
  ['a repeated file', '//// FILE: a.ts', /^a\.ts:1: This file appears twice/],
  ['a circular import', "import './a.ts';", /^no error$/],
  [
    'code that closes its wrapper',
    'let x = 1; x <!--x; `\n}); }); (function () { (function () { //`',
    /Loading the file/,
  ],
])('a bundle with %s', async (_, text, expected) => {
  const source = `//// FILE: a.ts\nimport './b.ts';\nexport function onStart() {}\n//// FILE: empty.ts\n//// FILE: b.ts\n${text}`;
  expect(await findSandboxError(source)).toMatch(expected);
});

it("init writes nothing if a file exists or the folder is inside Quorum's", () => {
  const folder = join(root, 'existing');
  writeFiles(folder, { 'tsconfig.json': 'mine' });
  expect(runCliCommand('exercise', 'init', 'raft', folder)).toMatchObject({
    status: 2,
    err: expect.stringContaining('already exists'),
  });
  expect(readdirSync(folder)).toEqual(['tsconfig.json']);
  expect(runCliCommand('exercise', 'init', 'raft', 'my-raft').status).toBe(2);
  expect(existsSync('my-raft')).toBe(false);
});

it('every Java starter and reference compiles in a new project, and an error names its file and line', ({
  skip,
}) => {
  skip(isJdkMissing, 'there is no JDK 17 or later');
  const folder = join(root, 'java');
  expect(runCliCommand('exercise', 'init', 'vector-clock', '--language', 'java', folder).status).toBe(0);
  // One package per exercise lets a single run of the compiler check them all.
  const examples = Object.fromEntries(
    listExerciseIds().flatMap((id, index) => {
      const { name, starter, reference } = loadJavaExerciseFiles(id);
      return Object.entries({ [name]: starter, 'Reference.java': reference }).map(([file, text]) => [
        `examples/${id}/${file}`,
        `package exercise${index}; ${text}`,
      ]);
    }),
  );
  writeFiles(folder, examples);
  const javac = spawnSync(
    'javac',
    [
      '-J-XX:TieredStopAtLevel=1',
      '-encoding',
      'UTF-8',
      '-d',
      'target',
      '-sourcepath',
      'src/main/java',
      ...Object.keys(examples),
    ],
    { cwd: folder, encoding: 'utf8' },
  );
  expect(javac).toMatchObject({ status: 0, stderr: '' });

  const sources = join(folder, 'src/main/java');
  writeFiles(sources, {
    'VectorClock.java':
      'import quorum.*;\npublic class VectorClock implements Handlers {\n  public void onStart(Node node) { Starter.start(); }\n}',
    'Starter.java': 'import util.*;\nclass Starter { static void start() { Failure.raise(); } }',
    'util/Failure.java':
      'package util;\npublic class Failure {\n  public static void raise() { throw new IllegalStateException("no"); }\n}',
  });
  expect(runCliCommand('grade', 'vector-clock', folder, '--seeds=1').text).toContain(
    'src/main/java/util/Failure.java:3: onStart on a: IllegalStateException: no',
  );
  writeFiles(sources, { 'Unrelated.java': 'This does not compile.' });
  expect(readSolution(join(sources, 'VectorClock.java')).match(/(?<=FILE: ).*/g)).toEqual([
    'VectorClock.java',
    'Starter.java',
    'util/Failure.java',
  ]);
});
