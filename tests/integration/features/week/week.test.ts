import { createUnjudgedVerdict } from '@quorum/judge/verdict';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createInbox } from '../../../../src/bot/inbox.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import { getCurrentRequester } from '../../../../src/chat/request-context.ts';
import { listTutorialIds } from '../../../../src/content/problems/judged.ts';
import { requireJudgedTarget } from '../../../../src/content/problems/judged-targets.ts';
import { judgeJob, rightSizeJob } from '../../../../src/features/design/jobs.ts';
import { JobTimeoutError, WorkerQueueFullError } from '../../../../src/infra/workers/errors.ts';
import { waitForIdleStores } from '../../../support/engine.ts';
import { createGroupMember, type GroupMember, TestStudyGroup } from '../../../support/group.ts';
import { createUnlistedDesign, LOST_CHARGE_DESIGN, RIGHT_DESIGN } from '../../../support/judged-designs.ts';
import { silentLog } from '../../../support/log.ts';
import { FakeWorkers } from '../../../support/workers.ts';

const organizer = createGroupMember('Olga', { isManager: true, managesChannelOnly: true });
const [ana, ben, cho, dev] = ['Ana', 'Ben', 'Cho', 'Dev'].map((name) => createGroupMember(name)) as [
  GroupMember,
  GroupMember,
  GroupMember,
  GroupMember,
];
const payments = await requireJudgedTarget('payments');
/** Its store is billed by the request, so it costs more than `createUnlistedDesign` once both are right-sized. */
const COSTLY_DESIGN = RIGHT_DESIGN.replace(/postgres.*/, 'dynamodb')
  .replace('key (purchase_id), index (reader)', 'key (reader, purchase_id)')
  .replace('where purchase_id', 'where reader = :reader and purchase_id')
  .replace(/select .*/, '$& consistent')
  .replaceAll('payments', 'secret');
const WEEK_MINUTES = 7 * 24 * 60;
/** The first week opens on a Thursday at 18:00, and closes on Monday at 09:00. */
const FIRST_WEEK_MINUTES = (3 * 24 + 15) * 60;

let group: TestStudyGroup;
beforeEach(async () => {
  group = await TestStudyGroup.open();
  await group.perform(organizer, '/week start problem=payments');
});
afterEach(async () => {
  await waitForIdleStores();
  expect(group.site.errors).toEqual([]);
});

const createSubmission = (design: string) => ({
  kind: 'command',
  name: 'design',
  subcommand: 'submit',
  options: { problem: 'payments', design },
});
const submit = (member: GroupMember, design: string) => group.attempt(member, createSubmission(design));
const attempt = async (member: GroupMember, input: string | object) =>
  toPlainText((await group.attempt(member, input))!.blocks);
const press = (member: GroupMember, action: string) => attempt(member, { kind: 'press', action });
const openDesign = async (reader: GroupMember, author: GroupMember, week = 1) =>
  attempt(reader, {
    kind: 'choose',
    action: `week:design:${week}`,
    values: [`${await group.getLearnerId(author)}`],
  });
/** Returns the current text of the posts that contain these words. */
const readPosts = (title: string, channel = 'general') =>
  group.platform.posts
    .filter(({ channelRef }) => channelRef.channel === channel)
    .map(({ reply, edits }) => toPlainText((edits.at(-1) ?? reply).blocks))
    .filter((post) => post.includes(title));
const readResults = (channel?: string) =>
  readPosts('', channel).flatMap((post) => /Last contest:.*/s.exec(post)?.[0] ?? []);

it('ranks the designs, and shows only those whose authors agreed', { tags: 'slow' }, async () => {
  await group.earnPoints(cho);
  await group.perform(ben, '/settings public=off');
  for (const member of [ana, ben, organizer])
    await submit(member, LOST_CHARGE_DESIGN.replaceAll('payments', 'secret'));
  for (const _ of [1, 2, 3]) await submit(dev, 'on buy:\n  return ok');
  await submit(ana, createUnlistedDesign(4));
  await submit(ana, createUnlistedDesign(16));
  await submit(ana, payments.answers[0]!.text.replace('8 vCPUs', '4 vCPUs'));
  await submit(ben, COSTLY_DESIGN);
  await submit(cho, payments.answers[1]!.text.replaceAll('payments', 'secret'));
  expect(await group.perform(ana, '/week')).toMatch(
    /To be ranked.*costs \$1,747 a month\. Submit.*won’t be shown/s,
  );
  await group.perform(ana, 'week:consent:1:show');
  for (const choice of ['show', 'hide']) await press(ben, `week:consent:1:${choice}`);
  await group.advanceMinutes(1);
  expect(readPosts('Problem of the week')).toEqual([expect.stringContaining('Solved by 3 members so far')]);
  expect(await openDesign(ben, ana)).toContain('private until the week closes');

  await group.advanceMinutes(FIRST_WEEK_MINUTES);
  expect(readPosts('').slice(1)).toMatchInlineSnapshot(`
    [
      "**Problem of the week: Amazon Locker.** Submit a design by 2026-12-28 09:00 UTC.
    **Last contest: Payment system (Kindle purchases).** 5 members submitted, and 3 solved it. Ana showed the top design, at $1,747 a month. Ana topped the leaderboard with 160 points.
    [Take part] [Results]",
    ]
  `);
  expect(await press(ben, 'week:summary:1')).toMatchInlineSnapshot(`
    "The week in review
    Rank · Member · Points
    1 · Ana · 160
    2 · Cho · 20"
  `);
  expect(await press(ben, 'week:results:1')).toMatchInlineSnapshot(`
    "Results: Payment system (Kindle purchases)
    5 members submitted, and 3 solved it. Private designs aren’t listed.
    **Your private design:** $3,990 a month. It would have rank 2 among those shown.
    - Rank 1, $1,747 a month: Ana
    Designs are ranked by monthly cost once the judge has right-sized their services and stores, and those within 10% of a rank’s cheapest tie. There is no rank for one that was written after seeing an answer, or that has the same steps as a published design, even by coincidence.
    (Open a design (counts as seeing the answer): Ana)
    [Most common mistake] [Week in review]"
  `);
  expect(await openDesign(dev, ana)).toContain('table sales in db');
  expect(await openDesign(dev, ben)).toContain('isn’t shown');
  expect(await press(ben, 'week:consent:1:show')).toContain('has closed');
  const counterexample = await press(dev, 'week:counterexample:1');
  expect(counterexample).toContain('Rejected by the Races test');
  expect(counterexample).not.toContain('secret');

  for (const member of [ana, cho]) await group.site.store.learners.erase(await group.getLearnerId(member));
  await group.advanceMinutes(1);
  expect(readPosts('').join()).not.toMatch(/Ana|Ben|Cho|secret/);
  expect(readResults()).toHaveLength(1);
});

it('gives no rank for help, or for a copy of a design that an earlier week showed', {
  tags: 'slow',
}, async () => {
  await submit(ana, createUnlistedDesign(8));
  await press(ana, 'week:consent:1:show');
  await submit(dev, RIGHT_DESIGN);
  await press(ben, 'design:answer:payments::confirmed');
  await submit(ben, createUnlistedDesign(4));
  expect(await group.perform(ben, '/week')).toContain('because you had seen an answer');
  await group.perform(organizer, '/week next payments');
  await group.advanceMinutes(FIRST_WEEK_MINUTES);
  await submit(cho, createUnlistedDesign(8, 'secret'));
  expect(await group.perform(cho, '/week')).toContain('Good designs often do');
  await submit(cho, RIGHT_DESIGN);
  expect(await group.perform(cho, '/week')).not.toContain('counts as solved');
});

it('gives no rank to a design that could not be right-sized', async () => {
  group.site.workers.stub(rightSizeJob, () => Promise.reject(new JobTimeoutError(1000)));
  expect(await attempt(ana, createSubmission(RIGHT_DESIGN))).toMatch(/You earned.*couldn’t right-size it/s);
});

it('enters a submission whose connection is dropped as soon as it is saved', async () => {
  await group.perform(ana, '/week show');
  const connection = new AbortController();
  group.site.workers.stub(rightSizeJob, () => {
    connection.abort();
    getCurrentRequester().signal?.throwIfAborted();
    return 1234;
  });
  const input = { problem: 'payments', followUp: 0, text: createUnlistedDesign(4) };
  await group.site.bot.callEndpoint({
    ...ana,
    endpoint: 'design/submit',
    id: 'a',
    input,
    signal: connection.signal,
  });
  expect(await group.site.store.answers.listByLearner(await group.getLearnerId(ana))).toMatchObject([
    { points: 160 },
  ]);
  expect(await group.perform(ana, '/week show')).toContain('your entry costs $1,234 a month');
  await group.advanceMinutes(FIRST_WEEK_MINUTES);
  expect(await press(ana, 'week:results:1')).toMatch(/1 member submitted.*\$1,234/s);
});

it('keeps /ask from quoting an open contest’s answer only to its own group, wherever they ask', async () => {
  const home = { platform: 'discord', workspaceId: 'home' } as const;
  const away = { platform: 'discord', workspaceId: 'away' } as const;
  await group.perform(createGroupMember('Oz', { isManager: true }, home), '/week start problem=ticket-sales');
  const ask = (name: string, place: typeof home | typeof away) =>
    press(createGroupMember(name, {}, place), 'ask:show:dive/ticket-sales/seat-race');
  for (const place of [home, away]) expect(await ask('Member', place)).toContain('answer is unavailable');
  expect(await ask('Stranger', away)).toContain('seat');
  await group.advanceMinutes(FIRST_WEEK_MINUTES + 1);
  expect(await ask('Member', home)).toContain('seat');
});

it('warns that reading the answer forfeits a rank, until it is lost or the contest closes', async () => {
  const rank = 'a rank for any later design';
  expect(await press(ana, 'mock:sketch:chat')).not.toContain(rank);
  for (const member of [ana, ben]) expect(await press(member, 'mock:sketch:payments')).toContain(rank);
  await press(ana, 'mock:section:payments:2::confirmed');
  expect(await press(ana, 'mock:sketch:payments')).not.toContain('forfeits');
  await group.advanceMinutes(FIRST_WEEK_MINUTES + 1);
  expect(await press(ben, 'mock:sketch:payments')).toContain('forfeits the points for solving this problem.');
});

it('ranks a design at the next tick if the queue is full, by what its author had seen when they submitted it', async () => {
  group.site.workers.stub(rightSizeJob, () => Promise.reject(new WorkerQueueFullError()));
  const { designSubmissions, weekEntries } = group.site.store;
  await group.perform(ana, '/week show');
  const learner = await group.getLearnerId(ana);
  const viewAnswer = () => designSubmissions.recordAnswerView(learner, payments, group.site.services.now());
  await viewAnswer();
  await group.advanceMinutes(25 * 60);
  expect(await attempt(ana, createSubmission(createUnlistedDesign(4)))).toContain(
    'work out its cost shortly',
  );
  expect(await weekEntries.countSolved(1)).toBe(1);
  await viewAnswer();
  group.site.workers.stub(rightSizeJob, () => 1234);
  await group.advanceMinutes(1);
  expect(await weekEntries.get(1, learner)).toMatchObject({
    design: { monthlyCost: 1234, unrankedReason: 'help' },
    pendingDesigns: null,
  });
});

it.each([
  ['its words, if they still pass', ['written', 'upgraded'], 300, { text: 'written', monthlyCost: 150 }],
  ['its meaning, if its words now fail', ['upgraded'], 300, { text: 'upgraded', monthlyCost: 300 }],
  ['its old cost, if it has no other', ['upgraded'], undefined, { text: 'upgraded', monthlyCost: 200 }],
  [
    'its meaning, as outdated, if both fail',
    [],
    300,
    { text: 'upgraded', monthlyCost: 300, isOutdated: true },
  ],
])('ranks an entry from before an upgrade by %s', async (_name, passing: string[], cost, expected) => {
  const { workers, store } = group.site;
  workers.stub(judgeJob, ({ text }) => ({
    ...createUnjudgedVerdict('', []),
    verdict: passing.includes(text) ? ('accepted' as const) : ('rejected' as const),
  }));
  workers.stub(rightSizeJob, ({ text }) => (text === 'written' ? 150 : cost));
  await group.perform(ana, '/week show');
  const learner = await group.getLearnerId(ana);
  await store.weekEntries.update(1, learner, () => ({
    design: { text: 'upgraded', monthlyCost: 200, outline: [] },
    pendingDesigns: [
      { isRepricing: true, submissionId: 0, text: 'written', monthlyCost: 200, at: 0, hadHelp: false },
    ],
  }));
  await group.advanceMinutes(1);
  const entry = await store.weekEntries.get(1, learner);
  expect([entry?.design, entry?.pendingDesigns]).toEqual([{ ...expected, outline: [] }, null]);
});

it('gives no rank to a translation, even once it is resized and submitted as text', async () => {
  const id = await group.site.store.designTranslations.replace(await group.getLearnerId(ana), payments, {
    design: createUnlistedDesign(8),
  });
  expect(await press(ana, `design:confirm:${id}`)).toContain('no rank, because it was translated');
  await submit(ana, createUnlistedDesign(4));
  expect(await group.perform(ana, '/week')).toMatch(
    /\$1,747 a month. It has no rank, because it was translated/,
  );
});

it.each([
  ['Faults', ''],
  ['Capacity', ', 1000 shards, standby'],
])('gives no rank to a translation that %s rejected only for its deployment', async (test, sizes) => {
  const id = await group.site.store.designTranslations.replace(await group.getLearnerId(ana), payments, {
    design: createUnlistedDesign(8).replace(', standby', sizes),
  });
  expect(await press(ana, `design:confirm:${id}`)).toContain(`Rejected by the ${test} test`);
  await submit(ana, createUnlistedDesign(8));
  expect(await group.perform(ana, '/week')).toContain('no rank, because it was translated');
});

it('gives no rank to an answer that comes back a day later with another key', { tags: 'slow' }, async () => {
  await press(ana, 'design:answer:payments::confirmed');
  await group.advanceMinutes(25 * 60);
  const disguised = payments.answers[0]!.text.replace(
    'key (purchase_id), index (reader)',
    'key (reader, purchase_id)',
  ).replace('where purchase_id', 'where reader = :reader and purchase_id');
  expect(await attempt(ana, createSubmission(disguised))).toMatch(
    /^Accepted.*you had seen an answer.*Your entry/s,
  );
});

it('leaves out a former member, and lets a member hide their design after the close', {
  tags: 'slow',
}, async () => {
  Object.assign(group.platform, { isWorkspaceMember: async ({ id }: { id: string }) => id !== 'Dev' });
  for (const [member, vcpus] of [
    [dev, 4],
    [ana, 8],
  ] as const) {
    await submit(member, createUnlistedDesign(vcpus));
    await press(member, 'week:consent:1:show');
  }
  for (const member of [ana, ben, dev]) await group.earnPoints(member);
  expect(await attempt(ana, '/progress group')).toContain('This group has 2');
  await group.advanceMinutes(FIRST_WEEK_MINUTES);
  expect(readResults().join()).toMatch(/1 member submitted.*Ana showed the top design, at \$1,747/s);
  expect(await openDesign(ben, dev)).toContain('isn’t shown');

  expect(await press(ana, 'week:results:1')).toContain('[Hide my design for good]');
  expect(await press(ana, 'week:consent:1:hide')).toContain('is hidden');
  expect(await openDesign(ben, ana)).toContain('isn’t shown');
  await group.advanceMinutes(1);
  expect(readResults().join()).not.toMatch(/Ana showed|\$|Dev/);
});

it('says that a problem chosen during a week is for the next one', async () => {
  expect(await group.perform(organizer, '/week start problem=url-shortener')).toContain(
    'Next week’s problem is **URL shortener',
  );
});

it('does not repeat the problem next week if the command that started it is repeated', async () => {
  expect(await group.perform(organizer, '/week start problem=payments')).not.toContain(
    'Next week’s problem is',
  );
});

it('runs empty weeks with new problems until it is stopped', async () => {
  for (const _ of [1, 2]) await Promise.all([group.advanceMinutes(WEEK_MINUTES), group.advanceMinutes(0)]);
  await group.perform(organizer, '/week stop');
  for (const _ of [1, 2]) await group.advanceMinutes(WEEK_MINUTES);
  const titles = readPosts('Problem of the week').map((post) => post.split('\n')[0]);
  expect([titles.length, new Set(titles).size]).toEqual([3, 3]);
  expect(readResults()).toHaveLength(3);
  expect(readResults()[2]).toContain('No one submitted');
  expect(await group.site.store.schedules.listActive()).toEqual([]);
  expect(await group.perform(ana, '/week')).toContain('no problem of the week');
});

it('takes no consent from an assistant with a token', async () => {
  const assistant = createGroupMember('assistant-0123456789abcdef');
  for (const choice of ['show', 'hide'])
    expect(await press(assistant, `week:consent:1:${choice}`)).toContain('An assistant can’t do this');
});

it('counts a design that was still in the queue at the close', async () => {
  const verdict = Promise.withResolvers<void>();
  group.site.workers.stub(judgeJob, (input) =>
    verdict.promise.then(() => new FakeWorkers().run(judgeJob, input)),
  );
  await group.advanceMinutes(FIRST_WEEK_MINUTES - 1);
  const event = group.createEvent(ana, createSubmission(RIGHT_DESIGN));
  const { persisted, done } = createInbox({ ...group.site.services, log: silentLog }).accept(
    event,
    { type: 'reply', private: true },
    {},
    async () => void (await group.site.bot.handle(event)),
  );
  await persisted;
  await group.advanceMinutes(5);
  expect(readResults()).toEqual([expect.stringContaining('still being judged')]);
  for (const minutes of [15, 1]) await group.advanceMinutes(minutes);
  expect(readResults()).toEqual([expect.stringContaining('No one submitted')]);
  verdict.resolve();
  await done;
  await submit(ben, RIGHT_DESIGN);
  await group.advanceMinutes(1);
  expect(readResults()).toEqual([expect.stringContaining('1 member submitted, and 1 solved it')]);
});

it('keeps the entries and the consent of a member of two servers apart', async () => {
  Object.assign(group.platform, { platform: 'discord' });
  const inServer = (name: string, server: string) =>
    createGroupMember(
      name,
      { isManager: true },
      { platform: 'discord', workspaceId: server, channel: server },
    );
  for (const server of ['a', 'b', 'c'])
    await group.perform(inServer('Olga', server), '/week start problem=payments');
  await submit(inServer('Ana', 'a'), RIGHT_DESIGN);
  await press(inServer('Ana', 'a'), 'week:consent:2:show');
  await group.perform(inServer('Ana', 'b'), '/week');
  await group.advanceMinutes(FIRST_WEEK_MINUTES);
  expect(['a', 'b', 'c'].flatMap((server) => readResults(server))).toEqual(
    [/Ana showed/, /1 solved it\.\n/, /No one submitted/].map((pattern) => expect.stringMatching(pattern)),
  );
});

it('tells the organizer once about a deleted channel, moves with its entries, and stops if nobody helps', async () => {
  await submit(ana, RIGHT_DESIGN);
  group.platform.blockedChannels.set('general', 'The channel no longer exists.');
  for (const minutes of [FIRST_WEEK_MINUTES, 60, 60]) await group.advanceMinutes(minutes);
  expect(group.platform.directMessages.map(({ person }) => person.id)).toEqual(['Olga']);
  const inNewChannel = { channel: 'new' };
  group.platform.getChannelAccess = () => Promise.reject(new Error('channel_not_found'));
  expect(await attempt(createGroupMember('Ana', {}, inNewChannel), '/week')).toContain('can move the week');
  const channelCreator = createGroupMember('Ben', organizer.user, inNewChannel);
  expect(await attempt(channelCreator, '/week start')).toContain('ask an administrator');
  await group.perform(createGroupMember('Root', { isManager: true }, inNewChannel), '/week start');
  expect(readPosts('', 'new').join('\n')).toMatch(/Problem of the week.*Last contest.*1 solved it/s);

  group.platform.blockedChannels.set('new', 'The channel no longer exists.');
  for (const _ of [1, 2]) await group.advanceMinutes(WEEK_MINUTES);
  expect(await group.site.store.schedules.listActive()).toEqual([]);
});

it('posts once if a response is lost, and nothing while the bot is removed', async () => {
  const { platform, site } = group;
  const post = platform.post.bind(platform);
  platform.post = (...args) => post(...args).then(() => Promise.reject(new Error('timeout')));
  await site.bot.workspaces!.onRemoved(ana.channelRef);
  await group.advanceMinutes(WEEK_MINUTES);
  expect(readResults()).toEqual([]);
  await site.bot.workspaces!.onAdded(ana.channelRef);
  await group.advanceMinutes(24 * 60);
  platform.post = post;
  await group.advanceMinutes(5);
  expect([readPosts('').length, readResults().length]).toEqual([2, 1]);
});

it('reveals neither the cost nor the mistake of a private solver whom the leaderboard names', async () => {
  for (const design of [LOST_CHARGE_DESIGN, RIGHT_DESIGN]) await submit(ana, design);
  for (const member of [ben, cho]) await group.earnPoints(member);
  await group.advanceMinutes(FIRST_WEEK_MINUTES);
  const seen = readResults();
  for (const name of ['results', 'summary', 'counterexample']) seen.push(await press(ben, `week:${name}:1`));
  expect(seen.join()).toContain('Ana topped the leaderboard with 160 points.');
  expect(seen.join()).not.toMatch(/\$|requirement|Races/);
  expect(await press(ana, 'week:results:1')).toMatch(/Your private design.*\$/);
});

it.each([
  [4, 'A, B, C, and D'],
  [7, 'A, B, C, and 4 others'],
])('names or counts all of %i tied leaders', async (count, leaders) => {
  for (const name of 'ABCDEFG'.slice(0, count)) await group.earnPoints(createGroupMember(name));
  await group.advanceMinutes(FIRST_WEEK_MINUTES);
  expect(readResults()[0]).toContain(`${leaders} topped the leaderboard with 20 points each.`);
});

it('takes a hidden name off the results that a move left behind', async () => {
  await group.earnPoints(ana);
  await group.advanceMinutes(FIRST_WEEK_MINUTES);
  await group.perform(createGroupMember('Root', { isManager: true }, { channel: 'new' }), '/week start');
  expect([readResults(), readResults('new')]).toEqual([[expect.stringContaining('Ana')], []]);
  await group.perform(ana, '/settings public=off');
  await group.advanceMinutes(1);
  expect(readPosts('').join()).not.toContain('Ana');
});

it('keeps to its own channel when a season starts in another', async () => {
  await group.perform(
    createGroupMember('Root', { isManager: true }, { channel: 'new' }),
    '/daily post at=09:00 content=season',
  );
  for (let day = 0; day < 5; day++) await group.advanceMinutes(24 * 60);
  expect([readPosts('Problem of the week').length, readPosts('').length]).toEqual([2, 2]);
  expect(readPosts('Problem of the week', 'new')).toEqual([]);
});

it('refuses problems that cannot be ranked, and days that are not one day', async () => {
  expect(await attempt(organizer, `/week next ${listTutorialIds()[0]}`)).toContain('can’t be ranked');
  expect(await attempt(organizer, '/week start day=mon-fri')).toContain('one day of the week');
});
