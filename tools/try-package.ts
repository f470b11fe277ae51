/**
 * Tests the package as a user would meet it: installed from the tarball without root or a compiler, in an empty home
 * folder. It needs Linux with unprivileged user namespaces, and the npm registry. Run as root, it switches to `nobody`.
 *
 *   npm run -s task -- try-package [TARBALL] [--node PATH] [--old-node PATH]
 *
 * It packs the checkout unless a tarball is given. `--node` is the Node to run the package on (default: this one), and
 * `--old-node` is one that it must refuse.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { PuzzleGame } from '@quorum/judge/puzzle';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { readPuzzle } from '../src/content/puzzles.ts';
import { DESIGN_VARIANTS } from '../src/features/exam/rules/design/variants.ts';
import upgraded from '../tests/fixtures/upgrade/from-2.0.json' with { type: 'json' };
import { loadUsedDatabase } from '../tests/support/database/used-database.ts';
import { solveVariant } from '../tests/support/exam/design-exam.ts';
import { WebUser } from '../tests/support/web/web-user.ts';
import { Candidate } from './candidate.ts';
import { PROJECT_ROOT } from './checkout.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { node: { type: 'string', default: process.execPath }, 'old-node': { type: 'string' } },
});
const npmScript = requireDefined(process.env.npm_execpath, 'the path of npm, which `npm run` provides');

const PORT = 31_998;
const SERVER_URL = `http://127.0.0.1:${PORT}`;
/** The limit for each step. It is generous, because installing can be slow on a busy machine. */
const TIMEOUT_MS = 900_000;
const NOBODY = 65_534;
const NEWER_VERSION = '999.0.0';
const DESIGN = fs.readFileSync(
  join(PROJECT_ROOT, 'content/problems/payments/accepted/1-outbox.design'),
  'utf8',
);
const EXERCISE = 'leader-election';
const SOLUTION = fs.readFileSync(join(PROJECT_ROOT, 'content/exercises', EXERCISE, 'reference.ts'), 'utf8');

const folder = fs.mkdtempSync(join(tmpdir(), 'quorum-package-'));
const home = join(folder, 'home');
const programs = join(folder, 'programs');
const quorum = join(home, '.local/bin/quorum');
const packageFolder = join(home, '.local/lib/node_modules/quorum');
const dataFolder = join(home, '.local/share/quorum/data');

const isRoot = process.getuid?.() === 0;
const networkSettings = Object.entries(process.env).filter(([name]) =>
  /^(npm_config_registry|NODE_EXTRA_CA_CERTS|(https?|no)_proxy)$/i.test(name),
);
const environment = [
  ...networkSettings.map(([name, value]) => `${name}=${value}`),
  ...[`HOME=${home}`, `PATH=${home}/.local/bin:${programs}`, `PORT=${PORT}`],
];
const children = new Set<ChildProcess>();

/** A program and its arguments, optionally after some `NAME=value` settings. */
type CommandLine = readonly string[];

const findProgram = (name: string) =>
  spawnSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).stdout.trim();

/** Wraps a command so that it runs as the user, in their home folder, with only the programs that Quorum may rely on. */
function asUser(command: CommandLine): [program: string, args: string[]] {
  const args = ['-i', '-C', home, ...environment, ...command];
  return isRoot
    ? ['setpriv', [`--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups', 'env', ...args]]
    : ['env', args];
}

const tryRun = (...command: CommandLine) =>
  spawnSync(...asUser(command), { encoding: 'utf8', timeout: TIMEOUT_MS, maxBuffer: 1e8 });

/** Returns the standard output of a command that must succeed. */
function run(...command: CommandLine): string {
  const { status, stdout, stderr } = tryRun(...command);
  assert.equal(status, 0, `${command.join(' ')}\n${stdout}${stderr}`);
  return stdout;
}

function expectOneLineError(description: string, pattern: RegExp, ...command: CommandLine): void {
  const { status, stderr } = tryRun(...command);
  assert.notEqual(status, 0, description);
  assert.match(stderr, /^.+\n$/);
  assert.match(stderr, pattern);
  console.log(`ok: ${description}: ${stderr.trim()}`);
}

function spawnAsUser(command: CommandLine) {
  const child = spawn(...asUser(command), { stdio: ['ignore', 'pipe', 'inherit'] });
  children.add(child);
  return child;
}

async function waitFor<T>(description: string, check: () => Promise<T | undefined>): Promise<T> {
  for (const deadline = Date.now() + TIMEOUT_MS; Date.now() < deadline; await sleep(250)) {
    const result = await check();
    if (result) return result;
  }
  assert.fail(`Timed out waiting for ${description}.`);
}

function createUser(): void {
  fs.chmodSync(folder, 0o755);
  fs.mkdirSync(home);
  if (isRoot) fs.chownSync(home, NOBODY, NOBODY);
  fs.mkdirSync(programs);
  // The original may be in a folder that the user can't read.
  fs.copyFileSync(options.node, join(programs, 'node'));
  fs.symlinkSync(npmScript, join(programs, 'npm'));
  for (const name of [
    'sh',
    'env',
    'cp',
    'rm',
    'ln',
    'mkdir',
    'tar',
    'gzip',
    'dd',
    'sleep',
    'mount',
    'unshare',
    'nsenter',
    'mkfifo',
    'java',
  ])
    if (findProgram(name)) fs.symlinkSync(findProgram(name), join(programs, name));
}

function getTarball(): string {
  const tarball = join(folder, 'quorum.tgz');
  if (positionals[0]) fs.copyFileSync(resolve(process.env.INIT_CWD ?? '.', positionals[0]), tarball);
  else {
    const args = [npmScript, 'pack', '--silent', '--pack-destination', folder];
    const name = execFileSync(process.execPath, args, { cwd: PROJECT_ROOT, encoding: 'utf8' });
    fs.renameSync(join(folder, name.trim()), tarball);
  }
  return tarball;
}

/** Imitates the next release, which has a higher version and one more migration. */
function createNewerTarball(tarball: string): string {
  execFileSync('tar', ['-xzf', tarball], { cwd: folder });
  const editJson = <T>(path: string, edit: (value: T) => T) => {
    const file = join(folder, 'package', path);
    fs.writeFileSync(file, JSON.stringify(edit(JSON.parse(fs.readFileSync(file, 'utf8')))));
  };
  editJson<object>('package.json', (manifest) => ({ ...manifest, version: NEWER_VERSION }));
  editJson<{ entries: object[] }>('migrations/sqlite/meta/_journal.json', (journal) => ({
    ...journal,
    entries: [...journal.entries, { tag: 'newer', when: Date.UTC(2100, 0) }],
  }));
  fs.writeFileSync(join(folder, 'package/migrations/sqlite/newer.sql'), 'create table newer (id integer);');
  execFileSync('tar', ['-czf', 'newer.tgz', 'package'], { cwd: folder });
  return join(folder, 'newer.tgz');
}

/** Installs or upgrades with the hosting page's own commands. */
function installOnHost(tarball: string): void {
  const page = fs.readFileSync(join(PROJECT_ROOT, 'docs/operations/hosting.md'), 'utf8');
  run('cp', tarball, 'quorum.tgz');
  run('sh', '-c', requireDefined(/^APP=[^`]+/m.exec(page)?.[0], 'the commands that unpack the package'));
  expectLockedVersions();
}

function expectLockedVersions(): void {
  const readJson = (...path: string[]) => JSON.parse(fs.readFileSync(join(...path), 'utf8'));
  const { packages } = readJson(PROJECT_ROOT, 'package-lock.json');
  const installed = fs
    .globSync('**/node_modules/{*,@*/*}/package.json', { cwd: packageFolder })
    .map((file) => dirname(file))
    .filter((path) => !packages[path]?.link);
  assert(installed.length > 0, 'No dependencies were installed.');
  const unexpected = installed.filter(
    (path) =>
      packages[path]?.dev ||
      packages[path]?.version !== readJson(packageFolder, path, 'package.json').version,
  );
  assert.deepEqual(unexpected, [], 'These differ from the production dependencies in the lock file.');
  console.log(`ok: installed as a host does, and all ${installed.length} dependencies match the lock file`);
}

function installGlobally(tarball: string): void {
  run(
    'npm',
    'install',
    '--global',
    '--prefix',
    join(home, '.local'),
    '--prefer-offline',
    '--no-audit',
    tarball,
  );
  console.log(`ok: installed ${run(quorum, '--version').trim()} on Node.js ${run('node', '-v').trim()}`);
}

/** The session outlives each server, as it would in a browser. */
let user: Candidate;

/** Sends a chat message and waits for one more match of `pattern` in the conversation. */
async function chat(text: string, pattern: RegExp): Promise<void> {
  const countMatches = async () => JSON.stringify(await user.readMessages()).split(pattern).length;
  const countBefore = await countMatches();
  await user.send(text);
  await waitFor(`${pattern} after ${text.split('\n')[0]}`, async () => (await countMatches()) > countBefore);
}

async function withServer(command: CommandLine, use: () => Promise<void>): Promise<void> {
  const server = spawnAsUser([...command, 'start']);
  server.stdout.resume();
  const exited = once(server, 'exit');
  await waitFor('the server', async () => {
    assert.equal(server.exitCode, null, 'The server exited.');
    return (await fetch(`${SERVER_URL}/healthz/ready`).catch(() => undefined))?.ok;
  });
  assert.match(await (await fetch(SERVER_URL)).text(), /<script/);
  user ??= new Candidate(
    SERVER_URL,
    (await WebUser.join(SERVER_URL, 'Ana')).session,
    `file:${dataFolder}/quorum.db`,
  );
  await use();
  server.kill();
  assert.deepEqual(await exited, [0, null]);
}

type CallTool = (name: string, args: Record<string, unknown>) => Promise<string>;

async function withMcpClient<T>(use: (call: CallTool) => Promise<T>): Promise<T> {
  const [command, args] = asUser([quorum, 'mcp']);
  const client = new Client({ name: 'try-package', version: '1' });
  await client.connect(new StdioClientTransport({ command, args, stderr: 'ignore' }), {
    timeout: TIMEOUT_MS,
  });
  try {
    return await use(async (name, toolArguments) => {
      const { content, isError } = await client.callTool(
        { name, arguments: toolArguments },
        { timeout: TIMEOUT_MS },
      );
      const text = content.map((part) => (part.type === 'text' ? part.text : '')).join('\n');
      assert(!isError, text);
      return text;
    });
  } finally {
    await client.close();
  }
}

const ONE_SOLVED = /\(1 of \d+ solved\)/;
const expectSolvedProblem = () => chat('/design submit', ONE_SOLVED);

function tryLearnerCommands(): void {
  fs.writeFileSync(join(home, 'payments.txt'), DESIGN);
  assert.match(run(quorum, 'design', 'judge', 'payments', 'payments.txt'), /Accepted/);
  assert.match(run(quorum, 'simulate', 'raft'), /To reproduce: quorum simulate raft/);
  run(quorum, 'simulate', 'raft', '--format', 'png', '--out', 'raft.png');
  run(quorum, 'check-history', join(packageFolder, 'content/recordings/etcd-linearizable.jsonl'));
  assert.match(run(quorum, 'exercise', 'init', EXERCISE, 'mine'), /run: quorum grade /);
  fs.writeFileSync(join(home, 'mine/src/solution.ts'), SOLUTION);
  run(quorum, 'grade', EXERCISE, 'mine', '--seeds', '5');
  run(quorum, 'exercise', 'bundle', 'mine');
  console.log('ok: judged a design, ran a simulation, checked a history and graded an exercise');
}

function tryJava(): void {
  run(quorum, 'exercise', 'init', EXERCISE, 'mine-java', '--language', 'java');
  const { status, stdout } = tryRun(quorum, 'grade', EXERCISE, 'mine-java', '--seeds', '1');
  assert.equal(status, 1);
  assert.match(stdout, /quorum grade .* --trace/);
  console.log('ok: compiled the Java starter, which fails as it should');
}

async function openExampleGroup(): Promise<void> {
  assert((await fetch(`${SERVER_URL}/example/open`, { method: 'POST' })).ok);
  const history = await fetch(`${SERVER_URL}/example/visitor/api/history?channel=general`);
  assert.match(await history.text(), /5 played/);
  console.log('ok: opened the example group');
}

async function playPuzzle(): Promise<void> {
  const id = requireDefined((await user.request('design/puzzles', {})).nextId, 'a puzzle');
  const puzzle = readPuzzle(id);
  let state = await user.request('design/puzzle', { id });
  const act = async (kind: 'call' | 'move' | 'fix', index: number) => {
    state = await user.request('design/puzzle-act', {
      id,
      revision: state.revision,
      action: { kind, index },
    });
  };
  await act('call', puzzle.original ? state.view.requirements.length : puzzle.answer.requirement);
  for (const index of new PuzzleGame(puzzle).getShortestAttack().moves) await act('move', index);
  await act('fix', puzzle.answer.fix);
  assert.deepEqual(state.score, { isCalled: true, movesOverPar: 0, isFixed: true });
  console.log('ok: solved a puzzle');
}

/** Takes every part of the exam, and saves the certificate and the server's public keys in the home folder. */
async function earnCertificate(): Promise<void> {
  const issue = () => user.request('assess/issue-certificate', { name: 'Ana Lima' });
  await user.passAllButDesignExam();
  await assert.rejects(issue(), /design exam/);
  const task = requireDefined((await user.request('assess/begin-design', {})).task, 'the design task');
  const text = solveVariant(getElementOrThrow(DESIGN_VARIANTS, task.id));
  assert.equal((await user.request('assess/submit-design', { taskId: task.id, text })).status, 'passed');
  const { image, credential } = (await issue()).certificate;
  fs.writeFileSync(join(home, 'certificate.png'), image.png, 'base64');
  fs.writeFileSync(join(home, 'certificate.json'), credential);
  fs.writeFileSync(join(home, 'tampered.json'), credential.replaceAll('Ana Lima', 'Eve Lima'));
  fs.writeFileSync(
    join(home, 'issuer.json'),
    await (await fetch(`${SERVER_URL}/certificates/issuer.json`)).text(),
  );
  console.log('ok: passed every part of the exam, and got a certificate');
}

function verifyCertificate(): void {
  const verify = [quorum, 'certificate', 'verify'];
  assert.match(run(...verify, 'certificate.json'), /Valid: .*Ana Lima/);
  // Someone else has neither the database nor the keys.
  const verifyElsewhere = ['QUORUM_HOME=elsewhere', ...verify, '--issuer', 'issuer.json'];
  console.log(`ok: the certificate's image: ${run(...verifyElsewhere, 'certificate.png').trim()}`);
  const { status, stdout } = tryRun(...verifyElsewhere, 'tampered.json');
  assert.equal(status, 1);
  assert.match(stdout, /modified after it was signed/);
  console.log(`ok: a tampered certificate: ${stdout.trim()}`);
}

/** Fills a small file system that holds a copy of the data. It exists only in a mount namespace of its own. */
async function tryFullDisk(): Promise<void> {
  const disk = join(home, 'disk');
  fs.mkdirSync(disk);
  const script = 'mount -t tmpfs -o size=32m disk "$0" && cp -a "$1" "$0" && echo mounted && exec sleep 900';
  const holder = spawnAsUser(['unshare', '--map-root-user', '--mount', 'sh', '-c', script, disk, dataFolder]);
  const [output] = await Promise.race([once(holder.stdout, 'data'), once(holder, 'exit')]);
  assert.match(`${output}`, /mounted/, 'Mounting a small disk needs unprivileged user namespaces.');
  const onDisk = ['nsenter', `--target=${holder.pid}`, '--user', '--mount', '--preserve-credentials'];
  const command = [`QUORUM_HOME=${disk}`, ...onDisk, quorum];
  const fillDisk = () => tryRun(...onDisk, 'dd', 'if=/dev/zero', `of=${disk}/filler`, 'bs=4k');
  const freeDisk = () => run(...onDisk, 'rm', `${disk}/filler`);

  fillDisk();
  expectOneLineError('starting on a full disk', /disk is full/, ...command, 'start');
  run(...command, 'simulate', 'raft', '--format', 'png', '--out', join(home, 'raft.png'));
  freeDisk();
  await withServer(command, async () => {
    fillDisk();
    await assert.rejects(user.send('/quiz'), /disk is full/);
    console.log('ok: a running server says that its disk is full');
    freeDisk();
    await expectSolvedProblem();
  });
  console.log('ok: nothing was lost to the full disk');
}

/** Starts the package on a database that version 5.0 left, in which one member has solved a problem. */
async function tryUpgradeFromBaseline(): Promise<void> {
  const fixture = join(folder, 'baseline.db');
  await loadUsedDatabase(`file:${fixture}`);
  run('mkdir', '-p', 'baseline/data');
  run('cp', fixture, 'baseline/data/quorum.db');
  await withServer([`QUORUM_HOME=${home}/baseline`, quorum], async () => {
    const member = new WebUser(SERVER_URL, upgraded.sessions.learner);
    const design = { problem: 'payments', followUp: 0, text: 'db: postgres' };
    assert.partialDeepStrictEqual(await member.call('design/submit', design), { status: 'solved' });
  });
  console.log('ok: upgraded a 5.0 database, whose session and solved problem survived');
}

const listFilesWithTimes = (root: string) =>
  execFileSync('find', [root, '-printf', '%p %T@\n'], { encoding: 'utf8', maxBuffer: 1e8 });

async function tryPackage(): Promise<void> {
  createUser();
  const tarball = getTarball();
  installOnHost(tarball);
  assert(fs.existsSync(join(packageFolder, 'assets/bot-icon.png')), 'The icon is missing.');
  const installedFiles = listFilesWithTimes(packageFolder);
  if (options['old-node'])
    expectOneLineError('an old Node.js', /22\.18 or later/, options['old-node'], quorum, 'start');

  tryLearnerCommands();
  if (findProgram('javac')) tryJava();
  else console.log('skipped: Java, because there is no JDK');
  await withServer([quorum], async () => {
    await chat(`/design submit payments\n${DESIGN}`, /Accepted/);
    await expectSolvedProblem();
    await chat('/simulate raft', /\/images\//);
    console.log('ok: started, and solved a problem in the web app');
    await openExampleGroup();
    await playPuzzle();
    await earnCertificate();
  });
  verifyCertificate();
  await withMcpClient(async (call) => {
    assert.match(await call('design_review', {}), /Call it/);
    for (const line of [
      '/learn',
      '/ask what is a quorum',
      '/quiz',
      '/exercise show raft',
      '/mock start chat',
    ])
      await call('command', { line });
    assert.match(await call('design_submit', { problem: 'payments', design: DESIGN }), /Accepted/);
  });
  console.log('ok: connected an MCP client, opened a puzzle, and solved a problem');
  run(quorum, 'doctor');
  const backup = requireDefined(/ to (.+)/.exec(run(quorum, 'backup'))?.[1], 'the folder of the backup');
  assert(listFilesWithTimes(packageFolder) === installedFiles, 'Something was written inside the package.');
  console.log('ok: nothing was written inside the package');

  // The copy stays under node_modules, where Node refuses to load TypeScript.
  const readOnlyPackage = join(folder, 'node_modules/quorum');
  const readOnlyQuorum = join(readOnlyPackage, 'bin/quorum.mjs');
  fs.mkdirSync(join(folder, 'node_modules'));
  execFileSync('cp', ['-a', packageFolder, readOnlyPackage]);
  execFileSync('chmod', ['-R', 'a-w', readOnlyPackage]);
  await withServer([readOnlyQuorum], expectSolvedProblem);
  console.log('ok: a read-only installation works');
  const readOnlyHome = `QUORUM_HOME=${readOnlyPackage}/home`;
  expectOneLineError('a read-only home folder', /permission denied/, readOnlyHome, quorum, 'start');
  run(readOnlyHome, quorum, 'simulate', 'raft', '--format', 'png', '--out', 'raft.png');

  await tryFullDisk();
  await tryUpgradeFromBaseline();

  const newerTarball = createNewerTarball(tarball);
  installOnHost(newerTarball);
  assert.equal(run(quorum, '--version').trim(), NEWER_VERSION);
  await withServer([quorum], expectSolvedProblem);
  assert.match(await withMcpClient((call) => call('design_submit', {})), ONE_SOLVED);
  assert(fs.existsSync(join(backup, 'quorum.db')));
  console.log('ok: the progress, the session and the backup survived the upgrade');

  const readDatabase = () => fs.readFileSync(join(dataFolder, 'quorum.db'));
  const database = readDatabase();
  expectOneLineError('data from a newer version', /newer version/, readOnlyQuorum, 'start');
  assert(readDatabase().equals(database), 'The older version changed the database.');
  console.log('ok: the older version left the database unchanged');

  run('npm', 'uninstall', '--global', '--prefix', join(home, '.local'), 'quorum');
  installGlobally(newerTarball);
  await withServer([quorum], () => chat('/simulate paxos', /\/images\//));
  console.log('ok: a global installation works too');
}

try {
  await tryPackage();
} finally {
  for (const child of children) child.kill('SIGKILL');
  execFileSync('chmod', ['-R', 'u+w', folder]);
  fs.rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
}
