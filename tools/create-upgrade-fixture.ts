/**
 * Creates the fixture for tests/e2e/app/upgrade.test.ts. It builds a commit, starts an activity in each feature through
 * the web API, kills the server while two requests are unanswered, and dumps the database.
 *
 * The steps below need a commit from 02cd3e9b to ac0d28f2, because they use `/design run`. With `--retired`, it instead
 * starts the activities whose commands, buttons and questions were retired after ac0d28f2, and leaves nothing unanswered.
 * With `--assistant`, it solves a problem through that commit's MCP server, for tests/e2e/adapters/mcp-transports.test.ts.
 * With `--daily`, it plays two days of daily questions on version 1.1 (31389c2e), which graded answers only at closing.
 * With `--interviews`, it leaves one scored interview and two running ones on that version.
 *
 * @example
 * node tools/run.mjs tools/create-upgrade-fixture.ts 02cd3e9b
 * node tools/run.mjs tools/create-upgrade-fixture.ts 02cd3e9b ../quorum-old  # use a checkout that is already built
 * node tools/run.mjs tools/create-upgrade-fixture.ts ac0d28f2 --retired
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { DAY_MS } from '@quorum/util';
import Database from 'better-sqlite3';
import { loadQuestionBank } from '../src/content/questions/bank.ts';
import { getOptionKeys } from '../src/content/questions/index.ts';
import { LOST_CHARGE_DESIGN, RIGHT_DESIGN } from '../tests/support/judged-designs.ts';
import { connectAssistant, getResultText } from '../tests/support/mcp-client.ts';
import { findFreePort } from '../tests/support/process.ts';
import { type WebSession, WebUser } from '../tests/support/web-user.ts';
import { PROJECT_ROOT, resolveSubcommand, withCheckout } from './checkout.ts';

const TIMEOUT_MS = 120_000;
const DESIGN =
  'Shop\nbuyers: client, 10/s\nshop: service, 2 instances, 5 ms\nbuyers -> shop\np99 below 100 ms';
/** Later versions reject `4 boxes x 8 cores`, which this one interprets. */
const FREE_FORM_DESIGN =
  'Guess\nusers: client, 40/s\nweb: service, 4 boxes x 8 cores\nusers -> web\navailability 99%';
const DRAFT_DESIGN = 'Unfinished\nreaders: client, 5/s';
const FAILING_SOLUTION = 'export function onClient() {}\nexport function onMessage() {}';
/** This move solves the first learner's variant of the `same-token` bug hunt. */
const WINNING_MOVE = { fault: 'reboot.l1', atUs: 42946 };
/** The rows of this table are left out, because rendered images are large and aren't needed to continue. */
const IMAGE_TABLE = 'page_files';

async function waitUntil(condition: () => boolean | Promise<boolean>): Promise<void> {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  while (!(await condition())) await sleep(20, undefined, { signal: timeout });
}

function countRows(db: Database.Database, from: string): unknown {
  return db.prepare(`select count(*) from ${from}`).pluck().get();
}

/** Starts the activities and returns their users' sessions. The last two requests are acknowledged but not yet answered. */
async function startActivities(url: string, db: Database.Database) {
  const candidate = await WebUser.join(url, 'Ana');
  const learner = await WebUser.join(url, 'Ben');
  const examinee = await WebUser.join(url, 'Cem');
  const latecomer = await WebUser.join(url, 'Dee');
  const storyteller = await WebUser.join(url, 'Eva');
  const waitForReplies = () => waitUntil(() => countRows(db, 'inbox') === 0);
  async function solveBugHunt() {
    while (
      !JSON.stringify(await learner.readMessages()).includes(
        `exercise:move:same-token:m:${WINNING_MOVE.atUs}`,
      )
    ) {
      await learner.press(/^exercise:moment:.*:S$/);
      await waitForReplies();
    }
    await learner.choose('exercise:move:', WINNING_MOVE.fault);
  }
  const tomorrow = new Date(Date.now() + DAY_MS).toISOString().slice(0, 10);
  const steps = [
    () => learner.send('/settings timezone=UTC limit=7 ends=03:00 rest=sunday remind=08:30'),
    () => learner.send('/simulate raft preset=leader-crash seed=7 nodes=3 twin=forgets-vote'),
    () => learner.send(`/design run ${DESIGN}`),
    () => learner.send('/design break kill shop'),
    () => learner.send('/learn raft'),
    () => learner.send('/exercise show bulkhead'),
    () => learner.press('exercise:hand:', { source: FAILING_SOLUTION }),
    () => learner.send('/exercise break same-token'),
    solveBugHunt,
    () => learner.send('/exercise break two-leaders'),
    () => learner.send('/quiz count=3 from=runs'),
    () => learner.press('quiz:skip:'),
    () => examinee.send('/assess start'),
    () => examinee.press('assess:begin'),
    // An answer right after its question would be ignored as a double tap.
    () => sleep(2500),
    () => examinee.press('assess:none:'),
    () => learner.inChannel('general').send('/daily post at=09:00 timezone=UTC runs=100'),
    () => learner.inChannel('general').send('/daily now'),
    () => learner.inChannel('general').send('/mock schedule problem=ticket-sales'),
    () => learner.inChannel('general').press('mock:plan:', { day: [tomorrow], hour: ['18'] }),
    () => storyteller.send(`/design run ${FREE_FORM_DESIGN}`),
    () => storyteller.send('/mock start format=behavioral'),
    () =>
      storyteller.press('mock:star-answer:', { words: 'We missed a launch, so I rewrote the deployment.' }),
    () => candidate.send('/mock start problem=url-shortener'),
    () => candidate.press('mock:answer', { words: 'How many new links do we expect each month?' }),
    () => candidate.press('mock:next:'),
    () => candidate.press('mock:answer', { words: 'I would estimate the writes per second first.' }),
    () => learner.inChannel('raft').send('/round start kind=duel about=raft'),
    () => learner.inChannel('raft').choose('round:vote:'),
  ];
  for (const step of steps) {
    await step();
    await waitForReplies();
  }
  // The interviewer stores a message at once but waits a few seconds before replying, in case the candidate adds more.
  const thread = (await candidate.readMessages()).find((message) => message.replies);
  await candidate.send('What latency do we need for a redirect?', thread?.id);
  await waitUntil(() => countRows(db, "utterances where words like 'What latency%'") === 1);
  await latecomer.send('/simulate paxos seed=3');
  return {
    candidate: candidate.session,
    learner: learner.session,
    examinee: examinee.session,
    latecomer: latecomer.session,
    storyteller: storyteller.session,
  };
}

/** Starts the activities that used the sandbox or the questions generated from it, and returns their users' sessions. */
async function startRetiredActivities(url: string, db: Database.Database) {
  const designer = await WebUser.join(url, 'Ana');
  const learner = await WebUser.join(url, 'Ben');
  const examinee = await WebUser.join(url, 'Cem');
  async function perform(step: () => Promise<unknown>) {
    await step();
    await waitUntil(() => countRows(db, 'inbox') === 0);
  }
  /** The questions are drawn at random, so this repeats the steps until the query finds a retired one. */
  async function repeatUntilRetired(query: string, ...steps: (() => Promise<unknown>)[]) {
    const isRetired = () => String(db.prepare(query).pluck().get()).startsWith('gen/design/');
    while (!isRetired()) for (const step of steps) await perform(step);
  }
  const draft = { name: 'design/scratch', version: 'first', replaces: [], text: DRAFT_DESIGN };
  const steps = [
    () => designer.send(`/design run ${DESIGN}`),
    () => designer.call('settings/save-draft', draft),
    () => designer.send('/design library payments'),
    () => learner.send('/learn load-balancing'),
    () => learner.press('learn:read:load-balancing:layer-4'),
    () => learner.press('learn:read:load-balancing:round-robin'),
    () => learner.send('/settings timezone=UTC'),
    () =>
      learner.inChannel('general').send('/daily post at=09:00 timezone=UTC topic=design level=4-5 runs=100'),
    () => learner.inChannel('general').send('/daily now'),
    () => examinee.send('/assess design'),
    () => examinee.send('/assess start'),
    () => examinee.press('assess:begin'),
  ];
  for (const step of steps) await perform(step);
  assert.equal(
    countRows(db, "slots where question like 'gen/design/%'"),
    1,
    'Today’s question is not a retired one.',
  );
  const startQuiz = () => learner.send('/quiz design count=3 from=runs');
  await repeatUntilRetired('select question from cards order by 1', startQuiz, () =>
    learner.press('quiz:skip:'),
  );
  await repeatUntilRetired('select questions ->> 0 from sessions order by id desc', startQuiz);
  await repeatUntilRetired(
    "select items ->> '$[#-1].id' from sittings",
    // An answer right after its question would be ignored as a double tap.
    () => sleep(2500),
    () => examinee.press('assess:none:'),
  );
  return { designer: designer.session, learner: learner.session, examinee: examinee.session };
}

/** Leaves one closed question with its result, two open ones with ungraded answers, and a running panel. */
async function startDailyActivities(url: string, db: Database.Database, restartNextDay: () => Promise<void>) {
  const joinChannel = async (name: string) => (await WebUser.join(url, name)).inChannel('general');
  const [ana, ben, cem, dee] = [
    await joinChannel('Ana'),
    await joinChannel('Ben'),
    await joinChannel('Cem'),
    await joinChannel('Dee'),
  ];
  const bank = await loadQuestionBank(join(PROJECT_ROOT, 'questions'));
  const answer = (user: WebUser, isCorrect: boolean) => () => {
    const question = bank.get(
      String(db.prepare('select question from slots order by id desc').pluck().get()),
    );
    assert(question?.kind === 'choice', 'Today’s question is not a single choice.');
    const key =
      getOptionKeys(question)[question.options.findIndex((option) => option.isCorrect === isCorrect)];
    return user.press(new RegExp(`^daily:answer:\\d+:${key}`));
  };
  const steps = [
    ...[ana, ben, cem].map((user) => () => user.send('/settings timezone=UTC')),
    () => ana.send('/daily post at=09:00 timezone=UTC topic=design level=2 runs=0'),
    () => ana.send('/daily now'),
    answer(ana, true),
    answer(ben, true),
    () => ben.press('daily:messages:on'),
    () => ana.send('/daily post topic=consistency'),
    restartNextDay,
    () => waitUntil(() => countRows(db, 'slots where message is not null') === 2),
    answer(ana, true),
    answer(ben, false),
    answer(ben, true),
    answer(cem, false),
    () => ana.inChannel('raft').send('/daily post at=09:00 timezone=UTC topic=networking level=5 runs=0'),
    () => ana.inChannel('raft').send('/daily now'),
    () => dee.inChannel('raft').press('daily:write:', { words: 'I would retry with backoff.' }),
    () => ana.inChannel('raft').send('/mock start format=panel problem=ticket-sales'),
    () => ben.inChannel('raft').press(/^mock:join:.*interviewer/),
    () => cem.inChannel('raft').press(/^mock:join:.*interviewer/),
    () => ana.inChannel('raft').press('mock:begin:'),
  ];
  for (const step of steps) {
    await step();
    await waitUntil(() => countRows(db, 'inbox') === 0);
  }
  return { ana: ana.session, ben: ben.session, cem: cem.session, dee: dee.session };
}

/** Leaves a scorecard, an interview in its deep dive, and one whose verdict waits for a prediction. */
async function startInterviews(url: string, db: Database.Database) {
  async function perform(step: Promise<unknown>) {
    await step;
    await waitUntil(() => countRows(db, 'inbox') === 0);
  }
  const sessions: Record<string, WebSession> = {};
  for (const name of ['finished', 'diving', 'predicting']) {
    const user = await WebUser.join(url, name);
    sessions[name] = user.session;
    await perform(user.send('/mock start problem=payments'));
    await perform(user.press('mock:answer:', { words: 'How many purchases are there each day?' }));
    for (let i = 0; i < 4; i++) await perform(user.press('mock:next:'));
    await perform(
      user.press('mock:draw:', { text: name === 'predicting' ? LOST_CHARGE_DESIGN : RIGHT_DESIGN }),
    );
    if (name === 'predicting') break;
    while (countRows(db, "interviews where state ->> 'isVerdictHeld'") !== 0)
      await perform(user.press(/^mock:choose:.*:A/));
    if (name === 'finished') await perform(user.press('mock:end:'));
  }
  return sessions;
}

function dumpDatabase(db: Database.Database): string {
  const objects = db
    .prepare<[], { type: string; name: string; sql: string }>(
      "select type, name, sql from sqlite_schema where sql is not null and name not like 'sqlite%' order by type = 'table' desc, rowid",
    )
    .all();
  const statements = objects.flatMap(({ type, name, sql }) => {
    if (type !== 'table' || name === IMAGE_TABLE) return [sql];
    const columns = db.prepare('select name from pragma_table_info(?)').pluck().all(name);
    const values = columns.map((column) => `quote("${column}")`).join(" || ', ' || ");
    const rows = db.prepare(`select ${values} from "${name}"`).pluck().all();
    return [sql, ...rows.map((row) => `INSERT INTO "${name}" VALUES (${row})`)];
  });
  return ['PRAGMA foreign_keys = OFF', 'BEGIN', ...statements, 'COMMIT', ''].join(';\n');
}

const {
  positionals: [ref, builtCheckout],
  values: { retired, assistant, daily, interviews },
} = parseArgs({
  allowPositionals: true,
  options: {
    retired: { type: 'boolean' },
    assistant: { type: 'boolean' },
    daily: { type: 'boolean' },
    interviews: { type: 'boolean' },
  },
});
assert(ref, 'Name the commit that should create the database.');

async function createFixture(root: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-fixture-'));
  const file = join(folder, 'fixture.db');
  const port = await findFreePort();
  const url = `http://127.0.0.1:${port}`;
  // The date decides which questions are posted.
  let frozenTime = daily ? new Date('2026-12-29T10:00:00Z') : undefined;
  let kill = async () => {};
  async function start() {
    const clock = frozenTime && {
      NODE_OPTIONS: `--import=${join(PROJECT_ROOT, 'tests/support/frozen-clock.ts')}`,
      FROZEN_TIME: frozenTime.toISOString(),
    };
    const server = spawn(process.execPath, resolveSubcommand(root, 'start'), {
      cwd: folder,
      env: {
        PATH: process.env.PATH,
        PORT: String(port),
        DATABASE_URL: `file:${file}`,
        LOG_LEVEL: 'warn',
        ...clock,
      },
      stdio: 'inherit',
    });
    const exited = once(server, 'exit');
    kill = async () => {
      server.kill('SIGKILL');
      await exited;
    };
    await waitUntil(async () => (await fetch(`${url}/healthz/ready`).catch(() => undefined))?.ok === true);
  }
  async function restartNextDay() {
    await kill();
    frozenTime = new Date(Number(frozenTime) + DAY_MS);
    await start();
  }
  try {
    await start();
    const db = new Database(file, { readonly: true });
    const sessions = await (daily
      ? startDailyActivities(url, db, restartNextDay)
      : (interviews ? startInterviews : retired ? startRetiredActivities : startActivities)(url, db));
    await kill();
    assert.equal(
      countRows(db, 'inbox'),
      retired || daily || interviews ? 0 : 2,
      'The server replied before it was killed. Run this script again.',
    );
    const fixture = join(PROJECT_ROOT, `tests/fixtures/upgrade/${ref}${interviews ? '-interviews' : ''}`);
    writeFileSync(
      `${fixture}.sql`,
      `-- Generated by tools/create-upgrade-fixture.ts ${ref}.\n${dumpDatabase(db)}`,
    );
    writeFileSync(
      `${fixture}.json`,
      `${JSON.stringify({ killedAt: frozenTime ?? new Date(), sessions }, null, 2)}\n`,
    );
    db.close();
  } finally {
    await kill();
    rmSync(folder, { recursive: true, force: true });
  }
}

async function createAssistantFixture(root: string): Promise<void> {
  const cwd = mkdtempSync(join(tmpdir(), 'quorum-fixture-'));
  const { client, call, run } = await connectAssistant(
    new StdioClientTransport({ command: process.execPath, args: resolveSubcommand(root, 'mcp'), cwd }),
  );
  try {
    await run('/settings timezone=Europe/Lisbon');
    assert.match(
      getResultText(await call('design_submit', { problem: 'payments', design: RIGHT_DESIGN })),
      /Accepted/,
    );
    const db = new Database(join(cwd, 'data/assistant/quorum.db'), { readonly: true });
    writeFileSync(
      join(PROJECT_ROOT, `tests/fixtures/upgrade/${ref}-assistant.sql`),
      `-- Generated by tools/create-upgrade-fixture.ts ${ref} --assistant.\n${dumpDatabase(db)}`,
    );
    db.close();
  } finally {
    await client.close();
    rmSync(cwd, { recursive: true, force: true });
  }
}

const create = assistant ? createAssistantFixture : createFixture;
await (builtCheckout ? create(resolve(builtCheckout)) : withCheckout(ref, create));
