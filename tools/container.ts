/**
 * Tests the Dockerfile on a machine without a container engine. Each build stage runs in its own chroot. The
 * result is started as the image's user, as process 1, with a read-only file system except for its volume and
 * /tmp. Run it as root on Linux with debootstrap installed:
 *
 *   npm run -s task -- try-container FOLDER [CHECKOUT]
 *
 * It needs a few gigabytes. FOLDER/base is reused between runs, and FOLDER/image holds the result. Given a CHECKOUT of
 * version 2.0 (93c149558), it builds that image too, and compares the CPU time of their restarts.
 *
 * The base image is not pulled. It is approximated by a minimal Debian of the same release, the Node and npm
 * that run this script, and the user `node`. An unsupported Dockerfile instruction aborts the test.
 */
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { median } from 'es-toolkit';
import { readProcess } from '../bench/processes.ts';

interface BuildStage {
  readonly root: string;
  readonly env: string[];
  workdir: string;
  user: string;
  volume?: string;
  health?: string[];
  command?: string[];
}

const { npm_execpath: npmPath, NODE_EXTRA_CA_CERTS: caCertificates } = process.env;
if (process.getuid?.() !== 0 || !process.argv[2] || process.argv[2].startsWith('-') || !npmPath) {
  console.error('as root, with debootstrap installed: npm run -s task -- try-container FOLDER [CHECKOUT]');
  process.exit(2);
}
const projectRoot = join(import.meta.dirname, '..');
const folder = resolve(process.argv[2]);
const runProgram = (program: string, ...args: string[]) => execFileSync(program, args, { stdio: 'inherit' });
const readInstructions = (file: string) =>
  readFileSync(file, 'utf8')
    .replaceAll('\\\n', '')
    .split('\n')
    .filter((line) => /^[^#]/.test(line));

function recreateFolder(name: string): string {
  rmSync(join(folder, name), { recursive: true, force: true });
  mkdirSync(join(folder, name));
  return join(folder, name);
}

/**
 * Builds the `unshare` arguments that run a command inside a stage. The mounts disappear when the command
 * exits.
 */
function buildUnshareArgs(
  { root, env, workdir, user, volume }: BuildStage,
  command: readonly string[],
): string[] {
  const mounts = ['--bind "$0" "$0"', '-t proc proc "$0/proc"', '-t tmpfs tmp "$0/tmp"'];
  if (volume) mounts.push(`--bind "$0${volume}" "$0${volume}"`, '-o remount,bind,ro "$0"');
  const script = [...mounts.map((options) => `mount ${options}`), 'exec "$@"'].join(' && ');
  const home = `HOME=${user === '0:0' ? '/root' : '/home/node'}`;
  return [
    ...['--mount', '--pid', '--kill-child', 'sh', '-c', script, root],
    ...['chroot', `--userspec=${user}`, root, 'env', '-i', '-C', workdir, home, ...env, ...command],
  ];
}

function createStage(image: string, name: string): BuildStage {
  const [, major, release = ''] = /^node:(\d+)-(\w+)-slim$/.exec(image) ?? [];
  assert.equal(major, process.versions.node.split('.')[0], `${image} is not Debian with this Node`);
  const base = join(folder, 'base');
  if (!existsSync(base)) runProgram('debootstrap', '--variant=minbase', release, base);
  const root = recreateFolder(name);
  const stage = { root, env: ['PATH=/usr/local/bin:/usr/sbin:/usr/bin'], workdir: '/', user: '0:0' };
  runProgram('cp', '-a', `${base}/.`, root);
  runProgram('cp', '/etc/hosts', '/etc/resolv.conf', join(root, 'etc'));
  runProgram('cp', process.execPath, join(root, 'usr/local/bin/node'));
  runProgram(
    'cp',
    '-rL',
    dirname(dirname(requireDefined(npmPath, 'the path of npm'))),
    join(root, 'usr/local/lib/npm'),
  );
  runProgram('ln', '-s', '../lib/npm/bin/npm-cli.js', join(root, 'usr/local/bin/npm'));
  runProgram('unshare', ...buildUnshareArgs(stage, ['useradd', '--uid', '1000', '--create-home', 'node']));
  if (caCertificates) {
    runProgram('cp', caCertificates, join(root, 'etc/authorities.pem'));
    stage.env.push('NODE_EXTRA_CA_CERTS=/etc/authorities.pem');
  }
  return stage;
}

function copyIntoStage(stage: BuildStage, args: string[]): void {
  const origin = args[0]?.startsWith('--from=')
    ? requireDefined(args.shift(), 'the --from option').slice('--from='.length)
    : 'context';
  const target = join(
    stage.root,
    resolve(stage.workdir, requireDefined(args.pop(), 'the destination of COPY')),
  );
  mkdirSync(target, { recursive: true });
  for (const source of args.map((arg) => join(folder, origin, arg)))
    runProgram(
      'cp',
      '-a',
      '--no-preserve=ownership',
      statSync(source).isDirectory() ? `${source}/.` : source,
      target,
    );
}

function buildImage(checkout: string, name: string): BuildStage {
  const [firstPattern, ...exceptions] = readInstructions(join(checkout, '.dockerignore'));
  assert(
    firstPattern === '*' && exceptions.every((line) => /^![\w.-]+$/.test(line)),
    '.dockerignore is not * and !names',
  );
  runProgram(
    'cp',
    '-a',
    ...exceptions.map((line) => join(checkout, line.slice(1))),
    recreateFolder('context'),
  );
  let stage!: BuildStage;
  for (const line of readInstructions(join(checkout, 'Dockerfile'))) {
    console.log(`==> ${line}`);
    const [instruction = '', ...args] = line.split(/ +/);
    const rest = line.slice(instruction.length + 1);
    if (instruction === 'FROM') stage = createStage(getElementOrThrow(args, 0), args[2] ?? name);
    else if (instruction === 'COPY') copyIntoStage(stage, args);
    else if (instruction === 'RUN') runProgram('unshare', ...buildUnshareArgs(stage, ['sh', '-c', rest]));
    else if (instruction === 'WORKDIR') stage.workdir = rest;
    else if (instruction === 'ENV') stage.env.push(...args);
    else if (instruction === 'USER') stage.user = rest;
    else if (instruction === 'VOLUME') stage.volume = rest;
    else if (instruction === 'HEALTHCHECK') stage.health = JSON.parse(rest.slice(rest.indexOf('[')));
    else if (instruction === 'CMD') stage.command = JSON.parse(rest);
    else assert.equal(instruction, 'EXPOSE', `${instruction} is not known to this trial`);
    mkdirSync(join(stage.root, stage.workdir), { recursive: true });
  }
  // The trial shares this machine's network.
  stage.env.push(`PORT=${PORT}`, `WEB_TOKEN=${TOKEN}`, 'HOST=127.0.0.1');
  return stage;
}

async function waitUntil(description: string, isSatisfied: () => boolean | Promise<boolean>): Promise<void> {
  for (let tries = 0; !(await isSatisfied()); await sleep(100))
    assert(++tries < 1200, `never: ${description}`);
  console.log(`ok: ${description}`);
}

const PORT = 31_999;
const TOKEN = crypto.randomUUID();

async function requestSimulationImage(): Promise<void> {
  const cookies: string[] = [];
  const request = async (path: string, body?: object) => {
    const response = await fetch(`http://127.0.0.1:${PORT}${path}`, {
      headers: { cookie: cookies.join('; ') },
      redirect: 'manual',
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    cookies.push(...response.headers.getSetCookie().map((cookie) => cookie.replace(/;.*/, '')));
    return response.text();
  };
  await request(`/?token=${TOKEN}`);
  const channel = `@${JSON.parse(await request('/api/join', { name: 'Ana' })).id}`;
  await request('/api/event', { kind: 'write', id: crypto.randomUUID(), channel, text: '/simulate raft' });
  await waitUntil('the page answers /simulate with a picture', async () =>
    (await request(`/api/history?channel=${channel}`)).includes('/images/'),
  );
}

const runInImage = (image: BuildStage, script: string) =>
  runProgram('unshare', ...buildUnshareArgs(image, ['sh', '-c', script]));

/** Starts the image, calls `use` with its process ID once it is ready, and expects it to stop cleanly at SIGTERM. */
async function withContainer<T>(image: BuildStage, use: (pid: number) => T | Promise<T>): Promise<T> {
  const container = spawn('unshare', buildUnshareArgs(image, requireDefined(image.command, 'CMD')), {
    stdio: 'inherit',
  });
  const exited = once(container, 'exit');
  const getBotPid = () =>
    Number(readFileSync(`/proc/${container.pid}/task/${container.pid}/children`, 'utf8'));
  let result: T;
  try {
    await waitUntil('it is ready', () =>
      fetch(`http://127.0.0.1:${PORT}/healthz/ready`).then(
        (response) => response.ok,
        () => false,
      ),
    );
    result = await use(getBotPid());
  } finally {
    if (container.exitCode === null && getBotPid() > 0) process.kill(getBotPid(), 'SIGTERM');
  }
  assert.deepEqual(await exited, [0, null]);
  return result;
}

async function testImage(image: BuildStage): Promise<void> {
  const isHealthy = () =>
    spawnSync('unshare', buildUnshareArgs(image, requireDefined(image.health, 'HEALTHCHECK'))).status === 0;
  assert(!isHealthy(), 'the health check passes without a bot');
  await withContainer(image, async (pid) => {
    assert(isHealthy(), 'the health check fails');
    assert.doesNotMatch(readFileSync(`/proc/${pid}/status`, 'utf8'), /^Uid:\s0\s/m, 'it runs as root');
    await requestSimulationImage();
    runInImage(image, 'quorum doctor && quorum backup');
    runInImage(
      image,
      'quorum grade leader-election /app/content/exercises/leader-election/reference.ts --seeds 3',
    );
  });
  runInImage(image, `ls -d ${image.volume}/cache/quorum-code ${image.volume}/cache/quorum-content`);
  console.log('ok: it ran as another user than root, kept its caches, and stopped at SIGTERM with status 0');
}

const measureStartCpuMs = (image: BuildStage): Promise<number> =>
  withContainer(image, (pid) => {
    const { cpuMs, childrenCpuMs } = requireDefined(readProcess(pid), 'the server’s process');
    return cpuMs + childrenCpuMs;
  });

/** @param image An image that has been started before. */
async function compareWithBaseline(image: BuildStage, baseline: BuildStage): Promise<void> {
  await withContainer(baseline, requestSimulationImage);
  const ratios: number[] = [];
  for (let round = 0; round < 7; round++) {
    const [ownMs, baselineMs] = [await measureStartCpuMs(image), await measureStartCpuMs(baseline)];
    console.log(`A restart took ${ownMs} ms of CPU time, and ${baselineMs} ms in version 2.0.`);
    ratios.push(ownMs / baselineMs);
  }

  const summary = `a restart takes ${median(ratios).toFixed(2)} times the CPU time of version 2.0`;
  assert(median(ratios) <= 0.5, summary);
  console.log(`ok: ${summary}`);
}

// This script deletes subfolders, so it accepts only a folder that it created itself.
const markerFile = join(folder, 'container-trial');
assert(
  mkdirSync(folder, { recursive: true }) || existsSync(markerFile),
  `${folder} exists: name a new folder`,
);
writeFileSync(markerFile, '');
const image = buildImage(projectRoot, 'image');
await testImage(image);
if (process.argv[3]) await compareWithBaseline(image, buildImage(resolve(process.argv[3]), 'baseline'));
