import { spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { diagnoseJava } from '../../../src/cli/doctor/java.ts';
import { SubmissionProcessPool } from '../../../src/grader/host-pool.ts';
import { createGradingService, loadExercise } from '../../../src/grader/index.ts';
import { loadJavaApiReference } from '../../../src/grader/java/api-reference.ts';
import { loadJavaExerciseFiles } from '../../../src/grader/java/files.ts';
import { findFailedSandboxChecks, JavaToolchain } from '../../../src/grader/java/index.ts';
import {
  assertSandboxPlatform,
  createJavaSandbox,
  JVM_RESOURCE_LIMITS,
} from '../../../src/grader/java/jail.ts';
import { findJdk } from '../../../src/grader/java/jdk.ts';
import { createTempDirectory, runAndCaptureOutput } from '../../../src/grader/lines/launch.ts';
import { createSandboxedProgram } from '../../../src/grader/sandbox/index.ts';
import { encodeLocalGradeToken } from '../../../src/grader/submission-code.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';
import { GradingThreadPool } from '../../../src/grader/threads.ts';
import { createSampleCore } from '../../support/app/test-app.ts';
import { FAST_GRADING_LIMITS } from '../../support/grader/grading.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import { play } from '../../support/group/steps.ts';

/**
 * Each file costs a second of compilation, so only `npm run bench -- grade-java` covers all references and
 * starters.
 */
const site = await createSampleCore({ gradingLimits: { ...FAST_GRADING_LIMITS, seeds: 3 } });
const warnings: string[] = [];
const localGrading = createGradingService({ seeds: 1, threads: 1 }, undefined, {
  onWarning: (message) => warnings.push(message),
});
afterAll(async () => {
  await Promise.all([site.close(), localGrading.close()]);
  expect(site.errors).toEqual([]);
});

// This probes the machine directly, so that a regression in the harness or the sandbox fails the tests
// instead of skipping them.
const scriptFails = (script: string) =>
  spawnSync('sh', ['-c', script], process.getuid?.() === 0 ? { uid: 65534, gid: 65534, cwd: '/' } : {})
    .status !== 0;
const isJdkMissing =
  process.platform === 'win32' || spawnSync('javac', ['--release', '17', '--version']).status !== 0;
const isSandboxMissing =
  isJdkMissing ||
  scriptFails('setpriv --no-new-privs bwrap --unshare-all --ro-bind / / --proc /proc prlimit');
const JDK_SKIP_REASON = 'needs JDK 17 or later, on Linux, macOS or WSL';
const SANDBOX_SKIP_REASON = 'needs a JDK, setpriv, prlimit, and a bubblewrap that may make namespaces';

const createSource = (body: string, members = '') =>
  `import java.util.*; import quorum.*;\npublic class Mine implements Handlers {\npublic void onStart(Node node) throws Exception { ${body} }\n${members} }`;
const createJavaRequest = (source: string, id = 'leader-election') =>
  ({ exercise: id, language: 'java', source }) as const;

it('a buggy Raft interleaved in a JVM passes and fails at the same seeds and times as in TypeScript', {
  tags: 'slow',
}, async ({ skip }) => {
  skip(isJdkMissing, JDK_SKIP_REASON);
  const { grader, reference } = await loadExercise('raft');
  const injectBug = (source: string) => source.replace(' && isUpToDate;', ';');
  const trials = ['election', 'replication'].flatMap((stage) =>
    [2, 3, 4].map((seed) => ({ stage, seed, shouldCheckDeterminism: false })),
  );
  const threads = new GradingThreadPool(1, 60_000, new SubmissionProcessPool(30_000, { onWarning() {} }));
  const task = {
    ...createJavaRequest(injectBug(loadJavaExerciseFiles('raft').reference), 'raft'),
    kind: 'interleave',
    trials,
  } as const;
  const { seedResults, submissionError } = await threads
    .run(task, { fairnessKey: ['', ''], signal: new AbortController().signal })
    .finally(() => threads.close());
  expect(submissionError).toBeUndefined();
  const runner = new SubmissionRunner(grader, await createSandboxedProgram(injectBug(reference), 5));
  // Java adds the name of a record to the command that a failure quotes.
  const untypedSeeds: unknown = JSON.parse(
    JSON.stringify(seedResults).replaceAll('\\"type\\":\\"LogEntry\\",', ''),
  );
  expect(untypedSeeds).toEqual(trials.map(({ stage, seed }) => runner.runSeed(stage, seed)));
  expect(new Set(seedResults!.map(({ verdict }) => verdict))).toEqual(new Set(['pass', 'fail']));
  runner.close();
});

it('each node has its own static fields, messages arrive as copies, and an exception reports its line', {
  tags: 'slow',
}, async ({ skip }) => {
  skip(isJdkMissing, JDK_SKIP_REASON);
  const source = createSource(
    `starts++; System.out.println("up"); var list = new ArrayList<>(List.of(1L << 60)); node.send(node.peers().get(0), new Note(Kind.A, list, Map.of(2, new Kind[] {Kind.A}))); list.clear();`,
    `public void onMessage(Node node, String from, Object m) { Note n = (Note) m; throw new Error("é " + starts + n.list + (n.map.get(2)[0] == n.kind)); }
     static int starts; enum Kind { A } record Note(Kind kind, List<Long> list, Map<Integer, Kind[]> map) {}`,
  );
  expect(await localGrading.grade(createJavaRequest(source))).toMatchObject({
    line: 4,
    detail: expect.stringContaining('Error: é 1[1152921504606846976]true'),
  });
  expect(warnings).toEqual([expect.stringContaining('Mine.starts')]);
});

it('the self-test passes in the sandbox and fails outside it [CODE-2]', { tags: 'slow' }, async ({
  skip,
}) => {
  skip(isSandboxMissing, SANDBOX_SKIP_REASON);
  expect(await site.grading.getJavaUnavailableReason()).toBeUndefined();
  // There are nine checks, and one passes if the tests are run by an unprivileged user.
  expect((await findFailedSandboxChecks({ jdk: await findJdk() })).length).toBeGreaterThanOrEqual(8);
});

it('the kernel kills a process that exceeds its CPU time limit', { tags: 'slow' }, async ({ skip }) => {
  skip(isSandboxMissing, SANDBOX_SKIP_REASON);
  const { home: jdk } = await findJdk();
  const files = {
    'Busy.java': Buffer.from('class Busy { public static void main(String[] a) { for (;;); } }'),
  };
  const command = [
    `${jdk}/bin/java`,
    '-Xmx32m',
    '-XX:+UseSerialGC',
    '-Xint',
    '-XX:MaxMetaspaceSize=64m',
    '/submission/Busy.java',
  ];
  await expect(
    runAndCaptureOutput((await createJavaSandbox(jdk))(command, files, { ...JVM_RESOURCE_LIMITS, cpu: 1 })),
  ).rejects.toThrow('status 137');
});

it.for([
  ['double d = Math.random();', 'Math.random is not available. Use node.random()'],
  ['long[] large = new long[40_000_000];', 'exceeded the memory limit'],
  [
    'var f = sun.misc.Unsafe.class.getDeclaredField("theUnsafe"); f.setAccessible(true); ((sun.misc.Unsafe) f.get(null)).allocateMemory(1L << 30);',
    'exceeded the memory limit',
  ],
  ['new java.io.FileReader("/etc/passwd").close();', 'No such file'],
] as const)('submitted to the bot: %s', { tags: 'slow' }, async ([body, text], { skip }) => {
  skip(isSandboxMissing, SANDBOX_SKIP_REASON);
  expect(await site.grading.grade(createJavaRequest(createSource(body)))).toMatchObject({
    verdict: 'error',
    line: 3,
    detail: expect.stringContaining(text),
  });
});

it('in chat, the starter is offered and graded, and its failing run can be reopened', {
  tags: 'slow',
}, async ({ skip }) => {
  skip(isSandboxMissing, SANDBOX_SKIP_REASON);
  const gradingLimits = { ...FAST_GRADING_LIMITS, seeds: 3 };
  const ana = (await openSampleGroup({ platform: 'page', gradingLimits })).join('Ana');
  await play(ana, '/exercise show saga', 'Use Java');
  const text = await ana.fill('Submit', { source: ana.readFile('.java') });
  expect(text).toMatch(/the check “.+” failed/);
  expect(await ana.run(/\/exercise show \w+/.exec(text)![0])).toMatch(/the check “.+” failed/);
  expect(await ana.run('/exercise status')).toMatch(/stages in Java/);
});

it('without a sandbox the file is returned unrun, and a local grade unlocks stages but does not count [CODE-2]', async () => {
  const group = await openSampleGroup({ platform: 'page' });
  vi.spyOn(group.services.grading, 'getJavaUnavailableReason').mockResolvedValue('there is no `bwrap`');
  const ben = group.join('Ben');
  await ben.run('/exercise submit raft');
  expect(await ben.fill('Submit', { source: createSource('') })).toContain('quorum grade raft Raft.java');
  expect(ben.readFile('.java')).toBe(createSource(''));
  const done = Object.keys((await loadExercise('raft')).grader.stages);
  const grade = { exercise: 'raft', language: 'java', done, passed: 1000, seeds: 1000 } as const;
  const source = encodeLocalGradeToken({ ...grade, done: done.slice(0, 1), passed: 390, seeds: 400 });
  expect(await ben.fill('Submit', { source })).toContain('Stage 2 is unlocked');
  await expect(ben.run('/exercise submit raft code=q1/raft')).rejects.toThrow('incomplete or mistyped');
  expect(await ben.run(`/exercise submit raft code=${encodeLocalGradeToken(grade)}`)).toContain(
    'solved (graded locally)',
  );
  const id = await ben.getLearnerId();
  expect(await group.store.exerciseAttempts.listPassed(id)).toEqual([]);
  expect(await group.store.leaderboards.sumPoints({ scope: 'page:page' }, id)).toBe(0);
});

/** Leaves only these programs on the PATH for the rest of the test, and returns their folder. */
function restrictPath(...programs: string[]): string {
  const { path, remove } = createTempDirectory();
  for (const name of programs)
    symlinkSync(`${spawnSync('sh', ['-c', `command -v ${name}`]).stdout}`.trim(), join(path, name));
  vi.stubEnv('PATH', path);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    remove();
  });
  return path;
}

async function readJavaDiagnosis(): Promise<string> {
  let text = '';
  for await (const { level, message } of diagnoseJava()) text += `${level}: ${message}`;
  return text;
}

it.for([
  [[], /^warning: There is no working `java`.* JDK 17 .*`bubblewrap`.*`util-linux`/],
  [
    ['java', 'setpriv', 'prlimit'],
    /^warning: The Java sandbox is missing. Install `bubblewrap` \(for `bwrap`\)\./,
  ],
] as const)(
  'the doctor names everything that is missing beside %j',
  { tags: 'slow' },
  async ([programs, pattern], { skip }) => {
    skip(isSandboxMissing, SANDBOX_SKIP_REASON);
    restrictPath(...programs);
    expect(await readJavaDiagnosis()).toMatch(pattern);
  },
);

it('a broken sandbox runs nothing, and only the doctor shows its output [CODE-2]', { tags: 'slow' }, async ({
  skip,
}) => {
  skip(isSandboxMissing, SANDBOX_SKIP_REASON);
  const folder = restrictPath('java', 'setpriv', 'prlimit', 'ldd');
  symlinkSync('/bin/false', join(folder, 'bwrap'));
  await expect(new JavaToolchain(false).prepareLaunch(createSource(''), folder)).rejects.toThrow(
    /failed its self-test.* block them\.$/,
  );
  expect(await readJavaDiagnosis()).toMatch(/user namespaces.* Details: the program exited/);
});

it.for([
  ['darwin', 'arm64', 'macOS'],
  ['win32', 'x64', 'Windows'],
  ['linux', 'riscv64', 'Linux on riscv64'],
] as const)('the sandbox names %s on %s as unsupported', ([platform, arch, name]) => {
  expect(() => assertSandboxPlatform({ platform, arch })).toThrow(`doesn’t support ${name}.`);
});

it('the API reference has exactly the public methods of the compiled classes', { tags: 'slow' }, async ({
  skip,
}) => {
  skip(isJdkMissing, JDK_SKIP_REASON);
  const { home, harnessJar } = await findJdk();
  const { path, remove } = createTempDirectory();
  onTestFinished(remove);
  const jar = join(path, 'quorum.jar');
  writeFileSync(jar, harnessJar);
  const listing = await runAndCaptureOutput({
    command: [join(home, 'bin/javap'), '-public', '-cp', jar, 'quorum.Handlers', 'quorum.Node'],
  });
  const compiled = listing.replace(/public |default |\w+\./g, '').match(/\S.*\)/g)!;
  const { handlers, members } = loadJavaApiReference();
  const documented = [...handlers, ...members].map(({ signature }) =>
    signature.replace(/public | \w+(?=[,)])/g, ''),
  );
  expect(documented.sort()).toEqual(
    [...compiled, 'record Request(long, String, String, String, Object)'].sort(),
  );
  expect(JSON.stringify([handlers, members])).not.toMatch(/[@*#]/);
});
