// @module-tag slow

/** Tests the settings file through the launcher, and `quorum setup` in a pseudo-terminal. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import { startScriptedModelServer } from '../../support/models/llm-server.ts';
import { KEY, PROVIDERS, serve } from '../../support/models/providers.ts';
import { fill, press, waitForChange } from '../../support/platforms/guest-bot.ts';
import type { TestChatUser } from '../../support/platforms/test-chat.ts';
import { BotProcess, findFreePort, runCliAsync, WITHOUT_JAVA } from '../../support/processes/process.ts';
import { createSlackTestChat, MAIN_SLACK_CHANNEL_ID } from '../../support/slack/driver.ts';
import { buildMemberJoinedEvent } from '../../support/slack/payloads.ts';
import { APP_TOKEN, BOT_TOKEN, FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes, slackManifest } from '../../support/slack/start.ts';

const LAUNCHER = join(projectRoot, 'bin/quorum.mjs');
const [ENTER, UP, DOWN] = ['\r', '\x1b[A', '\x1b[B'] as const;
const [CTRL_C, CTRL_D, CTRL_U] = ['\x03', '\x04', '\x15'] as const;

let folder: string;
let home: string;
let file: string;
beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'quorum-setup-'));
  home = join(folder, 'home');
  file = join(home, '.env');
  fs.mkdirSync(home);
  fs.writeFileSync(join(folder, '.env'), 'DISCORD_API_URL=from-the-working-directory\n');
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
});

const getSpawnOptions = (env: object) => ({
  cwd: folder,
  env: { PATH: process.env.PATH, QUORUM_HOME: home, ...env },
});
const runQuorum = (args: string[], env = {}) =>
  spawnSync(process.execPath, [LAUNCHER, ...args], { ...getSpawnOptions(env), encoding: 'utf8' });

describe('the settings file', () => {
  it('is read from the home folder, as any editor saves it, and loses to the real environment', () => {
    fs.writeFileSync(
      file,
      '\ufeffDISCORD_TOKEN=secret\r\nHOST= \r\nDISCORD_API_URL=http://127.0.0.1:9/api\r\nPORT=bad\r\nLOG_LEVEL=bad\r\nNODE_OPTIONS=--bad\r\nQUORUM_HOME=/other\r\n',
    );
    const { stdout } = runQuorum(['doctor'], { PORT: '3001', LOG_LEVEL: '' });
    expect(stdout).toContain(`Read ${file}.`);
    expect(stdout).toContain('Enabled platforms: web app, Discord.');
    expect(stdout.match(/\w+(?= is also set)/g)?.sort()).toEqual(['LOG_LEVEL', 'PORT', 'QUORUM_HOME']);
    expect(stdout).not.toMatch(/PROBLEM +modules/);
    expect(stdout).toContain(`Line 6 of ${file} sets nothing: NODE_OPTIONS has no effect`);
  });

  it.each(['start', 'mcp', 'doctor'])(
    'has its ignored lines named by %s, before the error they cause',
    (name) => {
      fs.writeFileSync(file, 'HOST=0.0.0.0\n$env:WEB_TOKEN="marmalade-queue"\n');
      const { status, stdout, stderr } = runQuorum([name]);
      expect(status).toBe(2);
      expect(stdout + stderr).toMatch(/Line 2 .* sets nothing: .*WEB_TOKEN=value\.\nWEB_TOKEN is missing/);
      expect(stdout + stderr).not.toContain('marmalade');
    },
  );

  it('is found through a ~ in QUORUM_HOME', () => {
    const { stderr } = runQuorum(['setup'], { HOME: folder, USERPROFILE: folder, QUORUM_HOME: '~/home' });
    expect(stderr).toContain(`in ${file} `);
  });

  it('stops a command with one line if it is unreadable', () => {
    fs.mkdirSync(file);
    expect(runQuorum(['backup'])).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/^Cannot read .*\.env: it is a folder.*\n$/),
    });
  });

  it('is out of reach for tests and tools', async () => {
    fs.writeFileSync(file, 'DISCORD_API_URL=bad\n');
    const bundle = await runCliAsync('start', [], { QUORUM_HOME: home, PORT: 'bad' }, home);
    expect(bundle.stderr).toMatch(/^PORT/);
    const scratchFile = join(projectRoot, 'node_modules/.cache/quorum-home/.env');
    expect(String(spawnSync(process.execPath, [LAUNCHER, 'setup']).stderr)).toContain(scratchFile);
    const tool = spawnSync(
      process.execPath,
      [join(projectRoot, 'tools/run.mjs'), LAUNCHER, 'setup'],
      getSpawnOptions({}),
    );
    expect(String(tool.stderr)).toContain(scratchFile);
  });

  it('is hidden from a graded program', () => {
    fs.writeFileSync(file, 'DISCORD_TOKEN=secret\n');
    const seen = join(folder, 'seen');
    runQuorum(['grade', 'leader-election', '--', 'sh', '-c', `env >> ${seen}`]);
    expect(fs.readFileSync(seen, 'utf8')).toContain('PATH=');
    expect(fs.readFileSync(seen, 'utf8')).not.toContain('DISCORD_TOKEN');
  });

  it("doesn't give the bot's database to an assistant", () => {
    fs.writeFileSync(file, 'DATABASE_URL=bad\nPORT=bad\n');
    expect(runQuorum(['start']).stderr).toMatch(/^DATABASE_URL/);
    expect(runQuorum(['mcp']).stderr).toMatch(/^PORT/);
  });
});

it('gives the journal plain sentences with their severity, and names the settings file if the port is taken', async () => {
  const PORT = String(await findFreePort());
  // systemd identifies the journal by its device and inode, so a file can stand in for it.
  const journal = join(folder, 'journal');
  const descriptor = fs.openSync(journal, 'a');
  onTestFinished(() => fs.closeSync(descriptor));
  const { dev, ino } = fs.fstatSync(descriptor, { bigint: true });
  const env = { ...WITHOUT_JAVA, PORT, JOURNAL_STREAM: `${dev}:${ino}`, DATABASE_URL: 'file::memory:' };
  const start = (settings = {}) =>
    spawn(process.execPath, [LAUNCHER, 'start'], {
      ...getSpawnOptions({ ...env, ...settings }),
      stdio: ['ignore', descriptor, descriptor],
    });
  const readJournal = () => fs.readFileSync(journal, 'utf8');
  const bot = start({ DISCORD_TOKEN: 'token', DISCORD_API_URL: 'http://127.0.0.1:2/api' });
  onTestFinished(() => void bot.kill('SIGKILL'));
  await expect
    .poll(readJournal, { timeout: 60_000 })
    .toMatch(/^<6>Quorum is ready.*^<3>Error: Discord failed to connect/ms);
  await once(start(), 'exit');
  expect(/^<3>PORT \d+ is in use.*/m.exec(readJournal())?.[0]).toContain(`add PORT=8080 to ${file}`);
  // A process whose output goes elsewhere only inherits the variable.
  expect(runQuorum(['start'], { ...env, PORT: 'bad' }).stderr).toMatch(/^PORT/);
});

it('says what to set if there is no terminal', () => {
  const { status, stderr } = runQuorum(['setup']);
  expect(stderr).toContain(`set DISCORD_TOKEN, or SLACK_BOT_TOKEN and SLACK_APP_TOKEN, in ${file}`);
  expect([status, fs.readdirSync(home)]).toEqual([2, []]);
});

/** Runs `quorum setup`, and types each answer once its question has appeared. */
async function runSetup(env: object, ...dialog: (readonly [question: RegExp, keys: string])[]) {
  const child = spawn(
    'script',
    ['-qec', `"${process.execPath}" "${LAUNCHER}" setup`, '/dev/null'],
    getSpawnOptions(env),
  );
  onTestFinished(() => void child.kill());
  const closed = once(child, 'close');
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (data) => (output += data));
  for (const [question, keys] of dialog) {
    const start = output.length;
    await expect.poll(() => output.slice(start), { timeout: 60_000 }).toMatch(question);
    child.stdin.write(keys);
  }
  const [status] = await closed;
  return { status, output };
}

/** Starts Quorum with the saved tokens, adds it to the group, and goes on with one press and one form. */
async function expectFirstDailyPost(env: object, organizer: TestChatUser, invite: () => Promise<unknown>) {
  const bot = new BotProcess({
    ...env,
    ...WITHOUT_JAVA,
    QUORUM_HOME: home,
    LOG_LEVEL: 'info',
    PORT: String(await findFreePort()),
  });
  onTestFinished(() => bot.kill());
  await bot.start(LAUNCHER);
  await expect.poll(() => bot.output).toMatch(/(Discord|Slack) is connected/);
  const greeting = await waitForChange(organizer, /I’m Quorum/, invite);
  const question = await fill(organizer, greeting, 'Set up', { timezone: 'Lisbon' }, /last interview/);
  await press(organizer, question, 'Start without a date', /Play privately/);
}

const hasScript = String(spawnSync('script', ['--version']).stdout).includes('util-linux');

describe.skipIf(!hasScript)('setup in a terminal (needs `script` from util-linux)', () => {
  it("leads from a Discord token to the first daily post, with the container image's HOST", async () => {
    const discord = await startFakeDiscord();
    onTestFinished(() => discord.close());
    const { gateway, world, token } = discord;
    gateway.guild(world.home, 'left');
    const env = { DISCORD_API_URL: discord.apiUrl };
    discord.fail({ method: 'GET', path: /gateway\/bot$/, status: 429, retryAfter: 3600, times: 1 });
    const { status, output } = await runSetup(
      { ...env, HOST: '0.0.0.0' },
      [/Slack/, ENTER],
      [/Paste/, ENTER],
      [/token alone.*Paste/s, token + ENTER],
      [/for 60 minutes because of a rate limit.*Paste/s, `mistaken-token${ENTER}`],
      [/Discord rejected.*Paste/s, ` ${token} ${ENTER}`],
      [/Test my design.*Add a language model/s, ENTER],
    );
    expect(status).toBe(0);
    expect(fs.existsSync(/\/\S+bot-icon\.png/.exec(output)![0])).toBe(true);
    expect(output).toMatch(/npm start.*oauth2\/authorize\?client_id=\d+\S+permissions=\d+/s);
    const saved = parseEnv(fs.readFileSync(file, 'utf8'));
    expect(saved).toEqual({ DISCORD_TOKEN: token, WEB_TOKEN: expect.stringMatching(/^\w{64}$/) });
    for (const secret of ['mistaken', token, saved.WEB_TOKEN]) expect(output).not.toContain(secret);
    await expectFirstDailyPost(env, discord.person('Olga', { manager: true }), async () =>
      gateway.guild(world.home, 'joined'),
    );
  });

  it("leads from Slack's manifest to the first daily post, and keeps the other settings", async () => {
    const slack = await FakeSlackServer.start(manifestScopes);
    onTestFinished(() => slack.close());
    const before = `# Ours\nexport SLACK_BOT_TOKEN="malformed" # Olga's app\n\nSLACK_API_URL=${slack.apiUrl}`;
    fs.writeFileSync(file, before);
    fs.chmodSync(file, 0o644);
    const faults = [{ status: 429, retryAfter: 60 } as const];
    slack.chooseFault = () => faults.pop();
    const { output } = await runSetup(
      { SLACK_APP_TOKEN: 'xapp-revoked' },
      [/Slack/, DOWN + ENTER],
      [/display_information.*Paste the Bot/s, APP_TOKEN + ENTER],
      [/begins with `xoxb-`.*Paste/s, BOT_TOKEN + ENTER],
      [/wait of \d+ seconds.*Paste/s, BOT_TOKEN + ENTER],
      [/Paste the app-level/, ENTER],
      [/Slack rejected.*Paste/s, APP_TOKEN + ENTER],
      [/Add a language model/, 'n'],
    );
    expect(JSON.parse(/^\{.*^\}/ms.exec(output)![0])).toEqual(slackManifest);
    expect(output.match(/SLACK_\w+(?= is also set)/g)).toEqual(['SLACK_APP_TOKEN']);
    for (const secret of [BOT_TOKEN, APP_TOKEN]) expect(output).not.toContain(secret);
    expect(fs.readFileSync(file, 'utf8')).toBe(
      `${before.replace('"malformed"', BOT_TOKEN)}\nSLACK_APP_TOKEN=${APP_TOKEN}\n`,
    );
    expect([fs.statSync(file).mode & 0o777, fs.readdirSync(home)]).toEqual([0o600, ['.env']]);
    const organizer = createSlackTestChat(slack, {} as PlatformAdapter, async () => {}).person('Olga');
    Object.assign(organizer.user, { admin: true });
    await expectFirstDailyPost({}, organizer, () =>
      slack.deliver('events_api', buildMemberJoinedEvent(slack.world.bot.user, MAIN_SLACK_CHANNEL_ID)),
    );
  });

  it.each([
    ['Ctrl-C', [[/Paste/, `half${CTRL_C}`]]],
    ['Ctrl-D', [[/Paste/, CTRL_D]]],
    [
      'Ctrl-C during the check',
      [
        [/Paste/, `token${ENTER}`],
        [/Checking/, CTRL_C],
      ],
    ],
  ] as const)('saves nothing after %s', async (_, dialog) => {
    const port = await findFreePort();
    const silentServer = createServer().listen(port, '127.0.0.1');
    onTestFinished(() => void silentServer.close());
    const result = await runSetup(
      { DISCORD_API_URL: `http://127.0.0.1:${port}/api` },
      [/Slack/, ENTER],
      ...dialog,
    );
    expect(result).toEqual({ status: 130, output: expect.stringContaining('Nothing was saved') });
    expect(fs.readdirSync(home)).toEqual([]);
  });
});

describe.skipIf(!hasScript)('a language model in setup (needs `script` from util-linux)', () => {
  const CALL = { look_up_fact: { topic: 'warehouses' } };
  const readSettings = () => parseEnv(fs.readFileSync(file, 'utf8'));
  const chooseOwnServer = [
    [/Add a language model/, 'y'],
    [/Who provides/, UP + ENTER],
  ] as const;

  /** Only the model named `large` calls tools, and `slow` never replies. */
  async function startModels(): Promise<string> {
    const server = await startScriptedModelServer(({ model, messages }) => {
      if (model === 'large') return messages.find(({ role }) => role === 'tool')?.content ?? CALL;
      if (model === 'small') return 'About 12 warehouses.';
      return model === 'slow' ? undefined : 404;
    });
    onTestFinished(server.close);
    return server.url;
  }

  it('is declined with one key by someone who runs only the web app', async () => {
    const { status } = await runSetup({}, [/Only in the web app/, UP + ENTER], [/Add a language model/, 'n']);
    expect([status, fs.readdirSync(home)]).toEqual([0, []]);
  });

  it('is saved once it passes, after bad input and a failed test that keeps the other answers', async () => {
    const url = await startModels();
    const { status, output } = await runSetup(
      {},
      [/Only in the web app/, UP + ENTER],
      ...chooseOwnServer,
      [/URL/, `localhost:11434${ENTER}`],
      [/begins with http/, `${CTRL_U}${url}/chat/completions${ENTER}`],
      [/needs none/, `"${KEY}"${ENTER}`],
      [/key alone/, ` ${KEY} ${ENTER}`],
      [/Which model/, ENTER],
      [/ID alone/, `larg${ENTER}`],
      [/status 404.*Change my answers/s, ENTER],
      [/Who provides/, ENTER],
      [/server’s URL/, ENTER],
      [/keep the current one/, ENTER],
      [/Which model/, `e${ENTER}`],
      [/can call tools.*large enough.*solo interviews/s, 'y'],
    );
    expect(status).toBe(0);
    expect(output).not.toContain(KEY);
    expect(readSettings()).toEqual({
      MODEL_PROVIDER: 'openai-compatible',
      MODEL_URL: url,
      MODEL_NAME: 'large',
      MODEL_KEY: KEY,
      MODEL_INTERVIEWS: 'on',
    });
    expect(fs.statSync(file).mode & 0o777).toBe(0o600);
  });

  it('leaves the old model alone if a new key fails and is skipped, and hides a key that the server repeats', async () => {
    const { settings, requests } = await serve(() => [401, { error: { message: `Incorrect key ${KEY}.` } }]);
    const before = `DISCORD_TOKEN=token\nMODEL_PROVIDER=anthropic\nMODEL_URL=${settings.MODEL_URL}\nMODEL_NAME=${PROVIDERS[1]!.name}\nMODEL_KEY=old-key\n`;
    fs.writeFileSync(file, before);
    const { status, output } = await runSetup(
      {},
      [/Keep that as it is/, UP + ENTER],
      [/Change or test/, 'y'],
      [/Who provides/, ENTER],
      [/server’s URL/, ENTER],
      [/keep the current one/, KEY + ENTER],
      [/Which model/, ENTER],
      [/status 401: Incorrect key.*Test it again/s, DOWN + ENTER],
      [/status 401.*Skip/s, UP + ENTER],
    );
    expect([status, requests.length, fs.readFileSync(file, 'utf8')]).toEqual([0, 2, before]);
    expect(output).not.toMatch(new RegExp(`${KEY}|old-key|anyway`));
  });

  it('asks for a new key once a proxy’s URL is cleared', async () => {
    const before =
      'MODEL_PROVIDER=openai\nMODEL_URL=http://127.0.0.1:9/v1\nMODEL_NAME=a\nMODEL_KEY=old-key\n';
    fs.writeFileSync(file, before);
    const { status } = await runSetup(
      {},
      [/Only in the web app/, UP + ENTER],
      [/Change or test/, 'y'],
      [/Who provides/, ENTER],
      [/Clear it/, CTRL_U + ENTER],
      [/Paste the API key/, ENTER],
      [/key alone/, CTRL_C],
    );
    expect([status, fs.readFileSync(file, 'utf8')]).toEqual([130, before]);
  });

  it('can be saved without tool calls, and doesn’t inherit another server’s key', async () => {
    const url = await startModels();
    fs.writeFileSync(file, 'MODEL_URL=http://127.0.0.1:9/v1\nMODEL_NAME=small\nMODEL_INTERVIEWS=on\n');
    const { output } = await runSetup(
      { MODEL_KEY: KEY },
      [/Only in the web app/, UP + ENTER],
      [/Change or test/, 'y'],
      [/Who provides/, ENTER],
      [/server’s URL/, CTRL_U + url + ENTER],
      [/needs none/, ENTER],
      [/Which model/, ENTER],
      [/without calling the tool.*Save it anyway/s, DOWN + DOWN + ENTER],
    );
    expect(readSettings()).toMatchObject({ MODEL_URL: url, MODEL_KEY: '', MODEL_INTERVIEWS: 'off' });
    expect(output).toContain('MODEL_KEY is also set in the environment');
  });

  it.each(['a question', 'the test'])(
    'keeps the token and gives the install link after Ctrl-C in %s',
    async (step) => {
      const discord = await startFakeDiscord();
      onTestFinished(() => discord.close());
      const startTest = [
        [/URL/, (await startModels()) + ENTER],
        [/needs none/, ENTER],
        [/Which model/, `slow${ENTER}`],
      ] as const;
      const { status, output } = await runSetup(
        { DISCORD_API_URL: discord.apiUrl },
        [/Slack/, ENTER],
        [/Paste/, discord.token + ENTER],
        ...chooseOwnServer,
        ...(step === 'the test' ? startTest : []),
        [step === 'the test' ? /Testing/ : /URL/, CTRL_C],
      );
      expect([status, readSettings()]).toEqual([130, { DISCORD_TOKEN: discord.token }]);
      expect(output).toMatch(/No language model was saved.*npm start.*oauth2\/authorize/s);
    },
  );
});
