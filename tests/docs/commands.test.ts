// @module-tag slow

/**
 * Runs every command that the README and the guides tell users to type, and fails if one is refused. A verdict such as
 * Rejected is not a refusal. tests/support/processes/doc-commands.ts finds the commands, and lists those that can't run here.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { createAppCore } from '../../src/app/create-core.ts';
import { openStore } from '../../src/app/store/index.ts';
import { type ChatEvent, type Reply, toPlainText } from '../../src/chat/index.ts';
import { getCredentialDetails } from '../../src/features/exam/rules/certificate/credential.ts';
import { buildIssuerKeysAndRevocations } from '../../src/features/exam/views/certificate/verify.ts';
import { getWorkspaceScope } from '../../src/infra/db/index.ts';
import { createRecordingLog } from '../support/app/daily.ts';
import { BOOKING_DRAWING } from '../support/app/drawings.ts';
import { qualifyForCertificate } from '../support/exam/exam.ts';
import { FakePlatform } from '../support/group/chat.ts';
import { isProjectCommand, listDocumentedCommands } from '../support/processes/doc-commands.ts';
import { findFreePort } from '../support/processes/process.ts';

const WORKSPACE = { platform: 'slack', workspaceId: 'T1' } as const;
const STARTER = readFileSync('content/exercises/leader-election/starter.ts');

const root = resolve('.');
const folder = mkdtempSync(join(tmpdir(), 'quorum-docs-'));
const log = createRecordingLog();
/** The pages' example dates must be in the future, whenever this runs. */
const clockOffsetMs = Date.parse('2026-12-17T10:00:00Z') - Date.now();
const now = () => Date.now() + clockOffsetMs;
const platform = Object.assign(new FakePlatform(now, 'slack'), {
  findMember: async (id: string) => ({ id, name: id }),
});
const { bot, services, cluster, issuer } = await createAppCore('file::memory:', log, {
  now,
  messenger: () => platform,
  publicUrl: 'https://quorum.example',
  accessToken: 'a-long-random-string',
});
afterAll(async () => {
  await Promise.all([services.workers.close(), cluster.close()]);
  await services.store.close();
  rmSync(folder, { recursive: true });
});

let eventCount = 0;

/** Sends an event from an administrator who has a channel of their own, and fails if the bot refuses it. */
async function sendEvent(name: string, fields: object): Promise<Reply> {
  const reply = await bot.handle({
    id: String(++eventCount),
    channelRef: { ...WORKSPACE, channel: name },
    user: { ...WORKSPACE, id: name, name, isManager: true },
    timezone: 'Europe/Lisbon',
    ...fields,
  } as ChatEvent);
  expect(log.errors.splice(0)).toEqual([]);
  expect(reply?.isRejection, toPlainText(reply?.blocks ?? [])).toBeUndefined();
  return reply!;
}

function runChatCommand(userName: string, line: string): Promise<Reply> {
  const text = line.replace(/^@quorum /, '').replace(/^\/quorum /, '/');
  // The bot would take an unknown command for a question.
  if (text.startsWith('/')) expect(bot.commands.map(({ name }) => `/${name}`)).toContain(text.split(' ')[0]);
  return sendEvent(userName, { kind: 'message', text });
}

/** Awards Ben a certificate, which some commands need. */
async function awardCertificate() {
  const { store } = services;
  await runChatCommand('Ben', '/assess');
  const learner = await store.learners.find({ ...WORKSPACE, id: 'Ben' });
  await qualifyForCertificate(store, learner!.id, getWorkspaceScope(WORKSPACE));
  const { blocks } = await sendEvent('Ben', {
    kind: 'submit',
    action: 'assess:name',
    fields: { name: 'Ben' },
  });
  const json = new TextDecoder().decode(blocks.find((block) => block.kind === 'file')!.bytes);
  return {
    code: getCredentialDetails(JSON.parse(json)).code,
    image: blocks.find((block) => block.kind === 'image')!.bytes,
    issuerDocument: JSON.stringify(await buildIssuerKeysAndRevocations(issuer, store.certificates, now())),
  };
}
const certificate = await awardCertificate();

/** What a reader would type for each placeholder. */
const PLACEHOLDERS: Readonly<Record<string, string>> = {
  '/path/to/quorum': root,
  '@study-group': '<!subteam^S1>',
  '<subcommand>': 'simulate --list',
  'ask FILE.tsv': 'ask ask.tsv',
  'judge FOLDER': 'judge designs',
  'PROBLEM DESIGN': 'payments content/problems/payments/accepted/1-outbox.design',
  'PROBLEM FOLDER': 'usernames.problem designs',
  CODE: certificate.code,
  COMMAND: 'mock',
  'FILE.jsonl': 'rubric.jsonl',
  'FILE.tsv': 'questions.tsv',
  DATE: new Date(now() + 7 * 86_400_000).toISOString().slice(0, 10),
  FILE: 'shop.excalidraw',
  FOLDER: 'drawings',
  MEMBER: 'Ben',
  MINUTES: '30',
  PROBLEM: 'promo-codes',
};

const fillPlaceholders = (text: string): string =>
  Object.entries(PLACEHOLDERS).reduce((filled, [name, value]) => filled.replace(name, value), text);

/** The chat commands that make sense only after another one. */
const PREREQUISITES: readonly (readonly [command: RegExp, prerequisite: string])[] = [
  [/^\/mock (status|end)$/, '/mock start chat'],
  [/^\/daily (pause|resume|stop|post (mention|points)=)/, '/daily post at=09:00'],
  [
    /^\/design (submit payments:follow-up$|stress payments\b)/,
    `/design submit payments\n${readFileSync('content/problems/payments/accepted/1-outbox.design')}`,
  ],
];

/** A page may use a command's name to refer to a feature. These names can't be run without an argument. */
const EXAMPLES: Readonly<Record<string, string>> = {
  '/daily post': '/daily post at=09:00',
  '/privacy': '/privacy export',
};

/** Submits an exercise's starter, and returns the ID of its failing run. */
async function failExercise(userName: string): Promise<string> {
  const file = { name: 'mine.ts', size: STARTER.length, read: async () => STARTER };
  const submission = { kind: 'command', name: 'exercise', argumentText: 'submit leader-election' };
  const { blocks } = await sendEvent(userName, { ...submission, files: { file: [file] } });
  return /exercise show ([\w-]+)/.exec(toPlainText(blocks))![1]!;
}

const commands = listDocumentedCommands();
const runnable = commands.filter(({ excuse }) => !excuse);

describe('chat', () => {
  const lines = new Set(runnable.filter(({ kind }) => kind === 'chat').map(({ text }) => text));
  for (const line of lines)
    it(line, async () => {
      const userName = line === '/assess certificate' ? 'Ben' : `U${eventCount}`;
      const prerequisite = PREREQUISITES.find(([command]) => command.test(line))?.[1];
      const postCount = platform.posts.length;
      if (prerequisite) await runChatCommand(userName, prerequisite);
      const [action] = /mock:lobby-start:\d+/.exec(JSON.stringify(platform.posts.slice(postCount))) ?? [];
      if (action) await sendEvent(userName, { kind: 'press', action });
      const runId = line.includes('<run ID>') ? await failExercise(userName) : '';
      await runChatCommand(userName, fillPlaceholders(EXAMPLES[line] ?? line).replace('<run ID>', runId));
    });
});

const [OWN_PROBLEM, , OWN_DESIGN] = readFileSync('docs/guide/own-problems.md', 'utf8')
  .split(/^```.*\n/m)
  .filter((_, index) => index % 2 === 1);

/** The files that the shell commands name. */
const INPUT_FILES: Readonly<Record<string, string | Uint8Array>> = {
  'ask.tsv': 'id\tquestion\texpect\n1\twhat is write skew?\tisolation\n',
  'designs/usernames.design': OWN_DESIGN!,
  'designs/usernames.problem': OWN_PROBLEM!,
  'drawings/shop.excalidraw': BOOKING_DRAWING,
  'history.edn': `{:process 0, :type :invoke, :f :txn, :value [[:r 1 nil] [:append 1 1]]}
    {:process 1, :type :invoke, :f :txn, :value [[:r 1 nil] [:append 1 2]]}
    {:process 0, :type :ok, :f :txn, :value [[:r 1 []] [:append 1 1]]}
    {:process 1, :type :ok, :f :txn, :value [[:r 1 []] [:append 1 2]]}
    {:process 0, :type :invoke, :f :txn, :value [[:r 1 nil]]}
    {:process 0, :type :ok, :f :txn, :value [[:r 1 [1 2]]]}`,
  'issuer.json': certificate.issuerDocument,
  'my-node.ts': STARTER,
  'questions.tsv': 'problem\tquestion\texpect\npayments\tWho charges the cards?\tprocessor\n',
  'quorum-certificate.png': certificate.image,
  'Raft.java': readFileSync('content/exercises/raft/java/Raft.java'),
  'rubric.jsonl': JSON.stringify({
    problem: 'payments',
    stage: 'clarify',
    text: 'Is there a payment processor?',
    makes: ['ask-processor'],
  }),
  'shop.excalidraw': BOOKING_DRAWING,
  'usernames.problem': OWN_PROBLEM!,
};

/** Creates a home folder with the input files, and a database in which Ada has joined the web app. */
async function createHome(home: string): Promise<void> {
  for (const name of ['designs', 'drawings']) mkdirSync(join(home, name), { recursive: true, mode: 0o700 });
  for (const name of ['docs', 'content']) symlinkSync(join(root, name), join(home, name));
  for (const [name, content] of Object.entries(INPUT_FILES))
    writeFileSync(join(home, name), content, { mode: 0o700 });
  const store = await openStore(`file:${home}/quorum.db`);
  await store.webChat.assignName('ada', 'Ada');
  await store.close();
}

/** These make the commands behave as they do inside the checkout, without writing there or asking a registry. */
const SHELL_FUNCTIONS = `
  npm() { command npm --prefix "$ROOT" --offline "$@"; }
  quorum() { node "$ROOT/bin/quorum.mjs" "$@"; }`;

/** Runs a command in `home`. A server or a watcher is stopped once it is ready, which counts as status 0. */
async function runShellCommand(line: string, home: string) {
  const child = spawn('bash', ['-c', `${SHELL_FUNCTIONS}\n${line}`], {
    cwd: home,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      PATH: process.env.PATH,
      HOME: home,
      QUORUM_HOME: home,
      ROOT: root,
      DATABASE_URL: `file:${home}/quorum.db`,
      PORT: String(await findFreePort()),
    },
  });
  let output = '';
  let isServing = false;
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data) => {
      output += data;
      if (isServing || !/ready at http|Watching for changes/.test(output)) return;
      isServing = true;
      process.kill(-child.pid!, 'SIGTERM');
    });
  const [status] = await once(child, 'close');
  return { status: isServing ? 0 : status, output };
}

/** The commands that exit with status 1 for a verdict. For any other, it means that something went wrong. */
const GIVES_VERDICT = /\b(?:check-history|design|grade|simulate) /;

// A page's commands run in order, because one may write the input of the next. So the long lists of the reference
// pages can't be sampled.
for (const [page, pageCommands] of Map.groupBy(runnable, (command) => command.page))
  for (const { text } of pageCommands.filter(({ kind }) => kind === 'shell'))
    it(`${page}: ${text}`, page.startsWith('docs/reference/') ? { tags: 'large' } : {}, async () => {
      expect(isProjectCommand(text)).toBe(true);
      const home = join(folder, page);
      if (!existsSync(home)) await createHome(home);
      const { status, output } = await runShellCommand(fillPlaceholders(text), home);
      expect(status, output).toBeOneOf(GIVES_VERDICT.test(text) ? [0, 1] : [0]);
      // An uncaught exception also exits with status 1.
      expect(output).not.toMatch(/^Node\.js v\d/m);
      const outputFile = /--out (?:~\/)?(\S+)/.exec(text)?.[1];
      if (outputFile) expect(existsSync(join(home, outputFile)), output).toBe(true);
    });

describe('excused', () => {
  for (const [text, excuse] of new Map(commands.map((command) => [command.text, command.excuse])))
    if (excuse) it.skip(`${text} (${excuse})`, () => {});
});
