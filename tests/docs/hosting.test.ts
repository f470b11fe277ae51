// @module-tag slow

/** Follows docs/operations/hosting.md, and checks the files that it installs. */
import { execFile, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify, stripVTControlCharacters } from 'node:util';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { startFakeDiscord } from '../support/discord/index.ts';
import { BotProcess, findFreePort, WITHOUT_JAVA } from '../support/processes/process.ts';

const LAUNCHER = resolve('bin/quorum.mjs');
const SECTIONS = fs.readFileSync('docs/operations/hosting.md', 'utf8').split(/^## /m);
const METHODS = ['Docker', 'systemd'] as const;
type HostingMethod = (typeof METHODS)[number];

/** Joins a section's `sh` blocks, except those that a comment marks for the other method. */
function readScript(heading: string, method: HostingMethod): string {
  const section = SECTIONS.find((text) => text.startsWith(heading))!;
  return [...section.matchAll(/^```sh\n(?:# (\w+)\n)?(.*?)^```/gms)]
    .filter(([, label = method]) => label === method)
    .map(([, , script]) => script)
    .join('');
}

/** These run a container's command in its volume, and only print whatever would change this machine or its services. */
const STAND_INS = `
  docker() {
    case "$*" in
      'compose exec '* | 'compose run --rm '*)
        shift 2
        while [[ $1 = -* ]]; do shift; done
        [ "$1" = bot ] && (cd "$QUORUM_HOME" && HOST=0.0.0.0 "\${@:2}") ;;
      *) echo "docker $*" ;;
    esac
  }
  npm() { [ "$1" = ci ] || command npm --offline --no-update-notifier "$@"; }
  sudo() { [ "$1" != tee ] || cat; }
  systemctl() { echo "systemctl $*"; }
  loginctl() { echo "loginctl $*"; }
  git() { echo "git $*"; }`;

const STARTS_SERVICE = /(docker compose (up|restart)|systemctl --user (enable --now|start|restart) quorum)/;

let folder: string;
let clone: string;
beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'quorum-hosting-'));
  clone = join(folder, 'clone');
  for (const name of ['deploy', 'compose.yaml', 'package.json'])
    fs.cpSync(name, join(clone, name), { recursive: true });
  fs.symlinkSync(resolve('bin'), join(clone, 'bin'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
});

const canRun = (command: string) => spawnSync('sh', ['-c', command]).status === 0;

const getShellOptions = (env = {}) => ({
  cwd: clone,
  env: { PATH: `${folder}:${process.env.PATH}`, HOME: folder, XDG_RUNTIME_DIR: folder, ...env },
});

const runShell = (script: string) =>
  spawnSync('bash', ['-ec', script], { ...getShellOptions(), encoding: 'utf8' });

/** Runs a script in a pseudo-terminal, answers `quorum setup` with a Discord token and no model, and returns the output. */
async function runInTerminal(script: string, env: object, token: string): Promise<string> {
  fs.writeFileSync(join(folder, 'steps.sh'), `${STAND_INS}\n${script}`);
  const args = ['-qec', 'bash -eo pipefail ~/steps.sh', '/dev/null'];
  const running = promisify(execFile)('script', args, getShellOptions(env));
  onTestFinished(() => void running.child.kill());
  const dialog = [
    { question: 'Where does your group meet?', answer: '' },
    { question: 'Paste the bot token', answer: token },
    { question: 'language model?', answer: '' },
  ];
  let output = '';
  running.child.stdout!.on('data', (data) => {
    output += data;
    if (dialog[0] && output.includes(dialog[0].question))
      running.child.stdin!.write(`${dialog.shift()!.answer}\r`);
  });
  await running.catch(() => expect.fail(output));
  return stripVTControlCharacters(output);
}

it.for(METHODS)(
  'installs with %s, and gets everything back after losing the data',
  async (method, { skip }) => {
    skip(
      !canRun('script --version && openssl version'),
      'This test needs OpenSSL, and `script` from util-linux.',
    );
    const discord = await startFakeDiscord();
    onTestFinished(() => discord.close());
    const home = method === 'Docker' ? fs.mkdtempSync(join(folder, 'volume-')) : clone;
    if (method === 'Docker') fs.symlinkSync(LAUNCHER, join(folder, 'quorum'));
    const env = { QUORUM_HOME: home, PORT: String(await findFreePort()), DISCORD_API_URL: discord.apiUrl };
    const bot = new BotProcess({ ...env, ...WITHOUT_JAVA, LOG_LEVEL: 'info' });
    onTestFinished(() => bot.kill());
    const follow = (heading: string) => runInTerminal(readScript(heading, method), env, discord.token);
    const startAndConnect = async () => {
      bot.output = '';
      await bot.start(LAUNCHER);
      await expect.poll(() => bot.output, { timeout: 60_000 }).toContain('Discord is connected');
    };
    const fetchKeys = async () =>
      ((await (await fetch(`${bot.url}/certificates/issuer.json`)).json()) as { keys: unknown[] }).keys;
    const olga = discord.person('Olga', { manager: true });
    const expectScheduleAfter = async (command: string) => {
      const { length } = await olga.waitForMessages(() => true);
      await olga.command(command);
      await olga.waitForMessages((all) => all.slice(length).some(({ text }) => text.includes('9:17')));
    };

    expect(await follow('Install')).toMatch(STARTS_SERVICE);
    await startAndConnect();
    await expectScheduleAfter('/daily post at=09:17 timezone=Lisbon');
    const keys = await fetchKeys();
    expect(keys).toHaveLength(1);
    await follow('Keep a copy');
    expect(fs.statSync(join(folder, 'quorum-backup.tgz')).mode & 0o777).toBe(0o600);

    await bot.kill();
    for (const name of ['.env', 'data', 'backups']) fs.rmSync(join(home, name), { recursive: true });
    // The unit restarts Quorum with an empty database. The image refuses to start without its WEB_TOKEN.
    if (method === 'systemd') {
      await bot.start(LAUNCHER);
      expect(await fetchKeys()).not.toEqual(keys);
      await bot.kill();
    }
    expect(await follow('Restore')).toMatch(STARTS_SERVICE);
    expect(await follow('Upgrade')).toMatch(STARTS_SERVICE);
    // The stand-ins restart nothing, so the closing check would find Quorum stopped.
    const steps = readScript('Share the web app', method).replace(/.* doctor.*/, '');
    const sharing = await runInTerminal(steps, env, discord.token);
    expect(sharing).toMatch(STARTS_SERVICE);
    await startAndConnect();
    expect(await fetchKeys()).toEqual(keys);
    await expectScheduleAfter('/setup schedules');
    const signIn = await fetch(`${bot.url}/?token=${/WEB_TOKEN=(\w+)/.exec(sharing)![1]}`, {
      redirect: 'manual',
    });
    expect(signIn.headers.get('set-cookie')).toMatch(/quorum_gate_\w+=.*Secure/);
  },
);

it.for(METHODS)('leaves the database in place when the copy is damaged, with %s', (method) => {
  fs.mkdirSync(join(clone, 'data'));
  fs.writeFileSync(join(clone, 'data/quorum.db'), '');
  fs.writeFileSync(join(folder, 'quorum-backup.tgz'), 'damaged');
  // A person's shell goes on after an error, and would restore whatever an earlier copy left in backups/offsite.
  const script = `set +e; export QUORUM_HOME=$PWD\n${STAND_INS}\n${readScript('Restore', method)}`;
  expect(runShell(script).stderr).toContain('tar:');
  expect(fs.readdirSync(join(clone, 'data'))).toEqual(['quorum.db']);
});

it.for(METHODS)('leaves the database in place when the backup’s folder is wrong, with %s', (method) => {
  fs.mkdirSync(join(clone, 'data'));
  fs.writeFileSync(join(clone, 'data/quorum.db'), '');
  fs.symlinkSync(LAUNCHER, join(folder, 'quorum'));
  const steps = readScript('Restore', method).replace(/.* tar .*\n/, '');
  expect(runShell(`export QUORUM_HOME=$PWD\n${STAND_INS}\n${steps}`).stderr).toContain(
    'no valid backup.json',
  );
  expect(fs.readdirSync(join(clone, 'data'))).toEqual(['quorum.db']);
});

it.for(METHODS)('shows that the public address is wrong if DOMAIN is unset, with %s', (method) => {
  fs.symlinkSync(LAUNCHER, join(folder, 'quorum'));
  const script = `export QUORUM_HOME=$PWD\n${STAND_INS}\n${readScript('Share the web app', method)}`;
  expect(runShell(script.replace(/^DOMAIN=.*/m, '')).stderr).toContain('PUBLIC_URL');
});

it('installs a unit that systemd accepts', ({ skip }) => {
  skip(!canRun('systemd-analyze --version'), 'This test needs systemd-analyze.');
  const unit = '~/.config/systemd/user/quorum.service';
  const install = readScript('Install', 'systemd').replace(/^npm .*/gm, '');
  const result = runShell(`${STAND_INS}\n${install}\nsystemd-analyze --user verify ${unit}\ncat ${unit}`);
  // A misspelled setting is only a warning, with status 0.
  expect(result).toMatchObject({ status: 0, stderr: expect.not.stringContaining('quorum.service') });
  expect(result.stdout).toMatch(
    /^WorkingDirectory=\/.+\/clone\nExecStart=\/\S+\/node bin\/quorum.mjs start$/m,
  );
});

it('has a Caddyfile that Caddy accepts', ({ skip }) => {
  skip(!canRun('caddy version'), 'This test needs Caddy.');
  const { status, stderr } = runShell('caddy validate --config deploy/Caddyfile --adapter caddyfile');
  expect(status, stderr).toBe(0);
});

describe('Compose', () => {
  const compose = ['docker compose', 'docker-compose'].find((name) =>
    canRun(`${name} ls --help | grep -i "compose ls"`),
  );
  const readProject = () => JSON.parse(runShell(`${compose} config --format json`).stdout);
  beforeEach(({ skip }) => skip(!compose, 'This test needs Docker Compose 2 or later, but no engine.'));

  it('needs no settings, and keeps the home folder on its one volume', () => {
    const target = /QUORUM_HOME=(\S+)/.exec(fs.readFileSync('Dockerfile', 'utf8'))![1];
    const { services } = readProject();
    expect(Object.keys(services)).toEqual(['bot']);
    expect(services.bot).toMatchObject({ init: true, restart: 'unless-stopped', volumes: [{ target }] });
  });
});
