// @module-tag slow

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DAY_MS } from '@quorum/util';
import Database from 'better-sqlite3';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { ANSWER_OPTIONS_CHANGED_MESSAGE } from '../../../src/content/questions/index.ts';
/**
 * Starts the current server on the databases that earlier commits left behind when they were killed. The fixtures come
 * from tools/create-upgrade-fixture.ts. Each user's cookie and every button pressed here were issued by the old server.
 */
import { getTopic } from '../../../src/features/interview/agenda.ts';
import finished from '../../fixtures/upgrade/1566209-finished-interview.json' with { type: 'json' };
import { getProblem } from '../../support/interviews.ts';
import { LOST_CHARGE_DESIGN, RIGHT_DESIGN } from '../../support/judged-designs.ts';
import { BotProcess, findFreePort, WITHOUT_JAVA } from '../../support/process.ts';
import { type WebFormFields, type WebSession, WebUser } from '../../support/web-user.ts';

/** The server's clock is frozen this long after the kill, so the interview, the exam and the round never expire. */
const DOWNTIME_MS = 15_000;

let db: Database.Database;
let server: BotProcess;
let sessions: Record<string, WebSession>;
let pendingKeys: unknown[];

const selectColumn = (sql: string, ...params: unknown[]) =>
  db
    .prepare(sql)
    .pluck()
    .all(...params);
const signIn = (name: string) => new WebUser(server.url, sessions[name]!);
const readAll = async (user: WebUser) => JSON.stringify(await user.readMessages());
const waitForReplies = () =>
  vi.waitUntil(() => selectColumn('select key from inbox').length === 0, { timeout: 60_000, interval: 20 });

async function pressAndWait(user: WebUser, action: string | RegExp, fields?: WebFormFields): Promise<void> {
  await user.press(action, fields);
  await waitForReplies();
}

async function sendAndRead(user: WebUser, command: string): Promise<string> {
  await user.send(command);
  await waitForReplies();
  return JSON.stringify((await user.readMessages()).at(-1));
}

async function expectButtonToShow(user: WebUser, action: string | RegExp, content: string): Promise<void> {
  expect(await readAll(user)).not.toContain(content);
  await pressAndWait(user, action);
  expect(await readAll(user)).toContain(content);
}

/** Runs the server on a copy of the commit's database for the tests of the enclosing suite. */
function useDatabaseOf(commit: string, downtimeMs = DOWNTIME_MS): void {
  const readFixture = (extension: string) =>
    readFileSync(new URL(`../../fixtures/upgrade/${commit}.${extension}`, import.meta.url), 'utf8');
  let folder: string;

  beforeAll(async () => {
    const fixture = JSON.parse(readFixture('json'));
    sessions = fixture.sessions;
    folder = mkdtempSync(join(tmpdir(), 'quorum-upgrade-'));
    db = new Database(join(folder, 'quorum.db'));
    db.exec(readFixture('sql'));
    db.pragma('journal_mode = WAL');
    pendingKeys = selectColumn('select key from inbox');
    server = new BotProcess({
      ...WITHOUT_JAVA,
      PORT: String(await findFreePort()),
      DATABASE_URL: `file:${db.name}`,
      NODE_OPTIONS: `--import=${new URL('../../support/frozen-clock.ts', import.meta.url)}`,
      FROZEN_TIME: new Date(Date.parse(fixture.killedAt) + downtimeMs).toISOString(),
    });
    await server.start();
    await waitForReplies();
  });

  afterEach(() => expect(server.output).not.toContain('"err":'));

  afterAll(async () => {
    await server?.kill();
    db.close();
    rmSync(folder, { recursive: true });
  });
}

describe('a database created by 1566209', () => {
  useDatabaseOf('1566209');

  it('answers each pending delivery exactly once, even after another restart', async () => {
    const readState = async () => ({
      simulation: await signIn('latecomer').readMessages(),
      interview: await signIn('candidate').readMessages(),
      speakers: selectColumn('select "by" from utterances order by position'),
    });
    const state = await readState();
    expect(pendingKeys).toHaveLength(2);
    expect(state.simulation).toMatchObject([{ typed: '/simulate paxos seed=3' }, { from: { bot: true } }]);
    expect(JSON.stringify(state.simulation)).toContain('simulate:explore:');
    expect(state.interview.slice(-2)).toMatchObject([
      { typed: 'What latency do we need for a redirect?' },
      { from: { bot: true } },
    ]);
    expect(state.speakers).toEqual(['interviewer', 'candidate', 'interviewer', 'candidate', 'interviewer']);

    await server.kill();
    await server.start();
    await waitForReplies();
    expect(await readState()).toEqual(state);
  });

  it('continues the running interview to its debrief', async () => {
    const candidate = signIn('candidate');
    const readTopic = () => selectColumn("select state ->> 'topic' from interviews");
    expect(readTopic()).toEqual(['clarify']);
    await pressAndWait(candidate, 'mock:answer:1:url-shortener:clarify.2', { words: 'Do links expire?' });
    await pressAndWait(candidate, 'mock:next:1');
    expect(readTopic()).toEqual(['estimate']);

    await pressAndWait(candidate, 'mock:end:1');
    expect(selectColumn("select atom from interviews, json_tree(state) where key = 'quote'")).toContain(
      'How many new links do we expect each month',
    );
    await pressAndWait(candidate, 'mock:card:1');
    expect(JSON.stringify(await candidate.readMessages())).toContain('Debrief:');
  });

  it('opens a scorecard that was based on keywords, and says so', async () => {
    // The same commit's state machine produced this finished interview.
    db.prepare('update interviews set state = ?, card = ?').run(
      JSON.stringify(finished.state),
      JSON.stringify(finished.card),
    );
    const candidate = signIn('candidate');
    await pressAndWait(candidate, 'mock:card:1');
    const card = (await candidate.readMessages())
      .map((message) => JSON.stringify(message))
      .find((json) => json.includes('(keyword estimate)'));
    expect(card).toMatch(/12 out of 100 \(keyword estimate\).*Next steps.*earlier version/);
    expect(card).not.toMatch(/checks? passed/);
  });

  it.each([
    { user: 'learner', action: 'simulate:step:7tfaj3s:9:', shows: 'simulate:fault:7tfaj3s:9' },
    { user: 'learner', action: 'design:text:', shows: '/design saved' },
    {
      user: 'learner',
      action: 'learn:read:raft:terms-and-votes',
      // That page no longer exists, so the button opens the lesson's first page.
      shows: 'That problem is called consensus',
    },
    { user: 'learner', action: 'exercise:hint:bulkhead', shows: 'exercise:more:bulkhead' },
    // A quiz button holds a hash of its option's text. The first option was reworded later, and the second was not.
    { user: 'learner', action: 'quiz:answer:1:0:Y4gWOr', shows: ANSWER_OPTIONS_CHANGED_MESSAGE },
    { user: 'learner', action: 'quiz:answer:1:0:hzXeKY', shows: 'quiz:next:1:0' },
    { user: 'examinee', action: 'assess:none:1:1', shows: 'assess:none:1:2' },
  ] as const)('responds to the old button $action', ({ user, action, shows }) =>
    expectButtonToShow(signIn(user), action, shows),
  );

  it('accepts an answer to the posted daily question', async () => {
    const words = 'Use the customer id as the partition key and the order date as the sort key.';
    await pressAndWait(signIn('learner').inChannel('general'), 'daily:write:1:', { words });
    expect(selectColumn('select given from replies where slot = 1')).toEqual([
      expect.stringContaining(words),
    ]);
  });

  it('counts votes in the open round and finishes it', async () => {
    await pressAndWait(signIn('learner').inChannel('raft'), 'round:vote:1:3');
    await pressAndWait(signIn('latecomer').inChannel('raft'), 'round:vote:1:0');
    await pressAndWait(signIn('learner').inChannel('raft'), 'round:reveal:1');
    expect(selectColumn("select option from plays where did = 'vote' order by learner")).toEqual([3, 0]);
    await expect.poll(() => selectColumn('select ended from rounds')).toEqual(['played']);
  });
});

describe('a database created by 02cd3e9b', () => {
  useDatabaseOf('02cd3e9b');

  it('answers the pending deliveries', async () => {
    expect(pendingKeys).toHaveLength(2);
    expect(await readAll(signIn('latecomer'))).toContain('simulate:explore:');
    expect(selectColumn('select words from utterances order by position').at(-1)).toContain(
      'A redirect should',
    );
  });

  it('continues the running interview with its estimates', async () => {
    const candidate = signIn('candidate');
    await pressAndWait(candidate, 'mock:answer:', { words: 'About 40 writes per second.' });
    await pressAndWait(candidate, 'mock:end:');
    expect(
      selectColumn("select value ->> 'outcome' from interviews, json_each(state, '$.estimates')"),
    ).toEqual(['right']);
    await pressAndWait(candidate, 'mock:card:');
    expect(await readAll(candidate)).not.toMatch(/NaN|undefined/);
  });

  it('continues the behavioral round', async () => {
    await pressAndWait(signIn('storyteller'), 'mock:star-answer:', {
      words: 'Deployments had failed 4 times a week.',
    });
    expect(
      selectColumn("select json_array_length(state, '$.stories[0].messages') from behavioral_rounds"),
    ).toEqual([2]);
  });

  it('continues the exam and keeps its first answer', async () => {
    await expectButtonToShow(signIn('examinee'), 'assess:none:1:2', 'assess:none:1:3');
    expect(selectColumn("select value ->> '$.answer.response.kind' from sittings, json_each(items)")).toEqual(
      ['none', 'none', null],
    );
  });

  it.each([
    { saved: 'run', action: /^simulate:step:.*Key moment/, shows: 'simulate:fault:' },
    { saved: 'design with a fault', action: 'design:text:', shows: '/design saved' },
    { saved: 'exercise attempt', action: /^exercise:step:.*Key moment/, shows: ':15:Step' },
    {
      saved: 'open bug hunt',
      action: /^exercise:moment:two-leaders:.*:S$/,
      shows: 'exercise:move:two-leaders:m:150871',
    },
    { saved: 'quiz', action: 'quiz:next:1:0', shows: 'quiz:skip:1:1' },
  ])('responds to an old button of the $saved', ({ action, shows }) =>
    expectButtonToShow(signIn('learner'), action, shows),
  );

  it('keeps the settings and the bug hunt score', async () => {
    expect(await sendAndRead(signIn('learner'), '/settings')).toMatch(/03:00/);
    expect(await sendAndRead(signIn('learner'), '/exercise break')).toContain('✓ 1 move');
  });

  it('shows the text of a design that relied on guessing', async () => {
    expect(await sendAndRead(signIn('storyteller'), '/design saved 6y678p0')).toMatch(/4 boxes x 8 cores/);
  });

  it('accepts an answer to the daily question and a reply to the meeting invitation', async () => {
    const member = signIn('latecomer').inChannel('general');
    await pressAndWait(member, 'daily:answer:1:');
    await pressAndWait(member, 'mock:comes:1:yes');
    expect(
      selectColumn('select count(*) from replies union all select count(*) from guests where comes'),
    ).toEqual([1, 2]);
  });

  it('finishes the open round with the vote from before the upgrade', async () => {
    const player = signIn('learner').inChannel('raft');
    await pressAndWait(player, 'round:reveal:1');
    await expect.poll(() => readAll(player)).toContain('The best of the');
    expect(selectColumn('select carried from rounds')).toEqual([0]);
  });
});

describe('a database created by ac0d28f2, which still had the sandbox', () => {
  useDatabaseOf('ac0d28f2');

  async function pressAndRead(user: WebUser, action: string): Promise<string> {
    await pressAndWait(user, action);
    return JSON.stringify((await user.readMessages()).at(-1));
  }

  it('shows a saved design with a run, and a draft that doesn’t run as text', async () => {
    const designer = signIn('designer');
    expect(await sendAndRead(designer, '/design saved')).toMatch(/Draft: scratch.*Shop/);
    await designer.choose('design:saved', 'design/scratch');
    await waitForReplies();
    expect(await readAll(designer)).toMatch(/readers: client, 5\/s.*can no longer be run/);
    expect(await sendAndRead(designer, '/design saved kv3xr5v')).toMatch(/buyers -> shop.*Shop: SLO met/);
  });

  it.each(['against', 'assumed', 'break', 'change', 'cost', 'limit', 'text', 'try'])(
    'points from the old button design:%s to its replacement',
    async (name) =>
      expect(await pressAndRead(signIn('designer'), `design:${name}:`)).toContain(
        'That button was removed. Use',
      ),
  );

  it('exports the design and the draft, and erases them on request', async () => {
    const designer = signIn('designer');
    await sendAndRead(designer, '/privacy export');
    expect(await designer.download('.json')).toMatch(/^(?=.*buyers -> shop)(?=.*readers: client)/s);
    await sendAndRead(designer, '/privacy erase');
    await pressAndWait(designer, 'privacy:erased');
    expect(
      selectColumn("select id from designs where id = 'kv3xr5v' union all select name from drafts"),
    ).toEqual([]);
  });

  it('runs a lesson’s figure from its old button, without showing its text', async () => {
    const reply = await pressAndRead(signIn('learner'), 'design:open:');
    expect(reply).toContain('Round robin with uneven requests');
    expect(reply).not.toMatch(/->|: client/);
  });

  it('finishes a quiz whose remaining questions were retired', () =>
    expectButtonToShow(signIn('learner'), 'quiz:next:1:0', 'That question was withdrawn'));

  it('keeps the card of a retired question, but never asks it', async () => {
    const learner = signIn('learner');
    db.exec('update cards set due = 0');
    expect(await sendAndRead(learner, '/review')).toContain('nothing to review');
    expect(await sendAndRead(learner, '/progress')).not.toMatch(/gen\/design|NaN|undefined/);
    expect(selectColumn('select question from cards')).toEqual(['gen/design/url-shortener']);
  });

  it('accepts an answer to a daily question that was retired after it was posted', async () => {
    await pressAndWait(signIn('learner').inChannel('general'), 'daily:answer:1:');
    expect(selectColumn('select count(*) from replies')).toEqual([1]);
  });

  it('replaces the exam’s retired question without a penalty, and keeps the earlier answers', async () => {
    const readItems = (path: string) =>
      selectColumn('select value ->> ? from sittings, json_each(items)', path);
    const [first, second, retired] = readItems('$.id');
    expect(retired).toBe('gen/design/hotel-booking');
    await expectButtonToShow(signIn('examinee'), 'assess:tap:1:3:', 'That question is no longer open');
    expect(readItems('$.id')).toEqual([first, second, expect.not.stringContaining('gen/design/')]);
    expect(readItems('$.answer.response.kind')).toEqual(['none', 'none', null]);
  });

  it('leads from the old design exam to the current one', async () => {
    const examinee = signIn('examinee');
    await pressAndWait(examinee, 'assess:rehearse:');
    await expectButtonToShow(examinee, 'assess:design', 'assess:begin-design');
    await expectButtonToShow(examinee, 'assess:begin-design', 'assess:solve:');
  });
});

/** Ana and Ben were right on both days, Ben after changing his answer, and Cem was wrong on the second. */
async function expectDailyAnswersCreditedOnce(): Promise<void> {
  await vi.waitUntil(
    () => selectColumn('select slot from replies where session is null').length === 0,
    60_000,
  );
  expect(
    selectColumn(
      "select learner || ' ' || day || ' ' || points from reviews where mode = 'daily' order by 1",
    ),
  ).toEqual(['1 2026-12-29 20', '1 2026-12-30 20', '2 2026-12-29 20', '2 2026-12-30 20', '3 2026-12-30 0']);
  expect(selectColumn('select draft from asks where draft is not null')).toEqual([
    'I would retry with backoff.',
  ]);
}

const pollChannel = () => expect.poll(() => readAll(signIn('dee').inChannel('general')), { timeout: 60_000 });

describe('a database created by version 1.1, with ungraded daily answers', () => {
  useDatabaseOf('31389c2e');

  it('credits each answer once, and keeps points, streaks and schedules', async () => {
    await expectDailyAnswersCreditedOnce();
    await pollChannel().toContain('3 people have played');
    await pollChannel().not.toContain('you can change it');
    const ben = signIn('ben').inChannel('general');
    await expectButtonToShow(ben, 'daily:answer:2:', 'You earned 20 points, and your streak is 2 days');
    await expectButtonToShow(ben, 'daily:messages:', 'expired');
    expect(await sendAndRead(ben, '/leaderboard all')).toMatch(/Ana.*40.*Ben.*40/);
    expect(await sendAndRead(signIn('dee').inChannel('raft'), '/daily now')).toContain('Grade my answer');
    expect(selectColumn('select next from schedules')).toEqual(
      Array(2).fill(Date.parse('2026-12-31T09:00Z')),
    );
    expect(selectColumn("select state ->> '$.clock.status' from interviews")).toEqual(['running']);
  });

  it('removes a hidden name from an old result, and credits nothing more after another restart', async () => {
    const readResult = async () => {
      const [resultId] = selectColumn('select result from slots where id = 1');
      const messages = await signIn('dee').inChannel('general').readMessages();
      return JSON.stringify(messages.find(({ id }) => id === resultId));
    };
    expect(await readResult()).toContain('Ana, Ben');
    await sendAndRead(signIn('ben'), '/settings public=off');
    await server.kill();
    await server.start();
    await expect.poll(readResult, { timeout: 60_000 }).toContain(': Ana.');
    await expectDailyAnswersCreditedOnce();
  });
});

describe('a database created by version 1.1, whose daily question closed during the upgrade', () => {
  useDatabaseOf('31389c2e', DAY_MS);

  it('credits each answer once, and reports them in the next post', async () => {
    await expectDailyAnswersCreditedOnce();
    await pollChannel().toMatch(/2 of 3 got it: Ana, Ben.*40 points each.*streak is 2 days/);
  });
});

describe('a database created by version 1.1, with scored and running interviews', () => {
  useDatabaseOf('31389c2e-interviews');

  const readTranscript = (id: number) =>
    selectColumn('select words from utterances where interview = ? order by position', id);

  it('lists, shows and exports the scorecard', async () => {
    const user = signIn('finished');
    const [score] = selectColumn("select card ->> 'score' from interviews where id = 1");
    await pressAndWait(user, 'mock:card:1');
    expect(await readAll(user)).toMatch(new RegExp(`${score} out of 100.*Competencies.*Checks.*Next steps`));
    expect(await sendAndRead(user, '/mock history')).toContain(`${score} out of 100`);
    await pressAndWait(user, 'mock:transcript:1');
    const transcript = await user.download('.txt');
    for (const part of ['How many purchases', RIGHT_DESIGN.trim(), `${score} out of 100`])
      expect(transcript).toContain(part);
    expect(transcript).not.toMatch(/NaN|undefined/);
    await expectButtonToShow(user, 'mock:share:1', 'expired');
  });

  it.each([
    { name: 'diving', interviewId: 2, design: RIGHT_DESIGN, verdict: 'was accepted' },
    { name: 'predicting', interviewId: 3, design: LOST_CHARGE_DESIGN, verdict: 'was rejected' },
  ])(
    'continues at the central question for a candidate who was $name',
    async ({ name, interviewId, design, verdict }) => {
      const user = signIn(name);
      const problem = getProblem('payments');
      const central = getTopic(problem, Object.keys(problem.rubric.agenda.deepDives)[0]!);
      const before = readTranscript(interviewId);
      await expectButtonToShow(user, 'mock:choose:', 'expired');
      await expectButtonToShow(user, 'mock:next:', 'Quorum was upgraded');
      expect(readTranscript(interviewId)).toEqual([...before, expect.stringContaining(central.question)]);
      expect(await user.call('mock/room', { interviewId })).toMatchObject({ draft: { text: design.trim() } });

      await pressAndWait(user, 'mock:answer:', {
        words: 'I would send an idempotency key with every charge.',
      });
      expect(readTranscript(interviewId).at(-1)).toContain(central.pushback);
      // Version 1.1 judged a design only after the predictions. After a restart, the first press loads the form's text.
      if (name === 'predicting') {
        await pressAndWait(user, 'mock:draw:');
        await pressAndWait(user, 'mock:draw:', { text: design });
      }
      await pressAndWait(user, 'mock:end:');
      await pressAndWait(user, 'mock:card:');
      expect(await readAll(user)).toMatch(new RegExp(`Debrief:.*Your design ${verdict}`));
    },
  );
});
