import { readFileSync } from 'node:fs';
import { listProblemHints } from '@quorum/judge/hints';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { listTutorialIds } from '../../../../src/content/problems/judged.ts';
import { requireJudgedTarget } from '../../../../src/content/problems/judged-targets.ts';
import { judgeActions } from '../../../../src/features/design/actions.ts';
import type { SubmissionPage } from '../../../../src/features/design/api.ts';
import { judgeJob } from '../../../../src/features/design/jobs.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import { BOOKING_DRAWING } from '../../../support/app/drawings.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { play } from '../../../support/group/steps.ts';
import {
  BAD_DESIGNS,
  LOST_CHARGE_DESIGN,
  ONE_SHARD_DESIGN,
  RIGHT_DESIGN,
  SAME_DOOR_DESIGN,
} from '../../../support/judge/judged-designs.ts';

/** These tests drive `/design submit` as a user would. The judge is real, and images are stubbed. */
let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  ana = group.join('Ana');
});

const PAYMENTS = { problem: 'payments', followUp: 0 };
const submit = (text: string, problem = 'payments') => ana.run(`/design submit ${problem}\n${text}`);
const getDraft = (label = 'Edit design') => ana.press(label).then(() => ana.form.fields[0]?.value);
async function getStatus(problem = 'payments') {
  return new RegExp(`\`${problem}\`: \\**([\\w ]+)`).exec(await ana.run('/design submit'))?.[1];
}

it('goes from the starter to Accepted, which unlocks the follow-up and the other designs', async () => {
  expect(await getStatus()).toBe('Not started');
  await expect(submit('', 'payments follow-up')).rejects.toThrow('Solve `payments` first');
  await ana.run('/design submit stripe');
  expect(await ana.press('Requirements')).toMatch(/Operations.*`buy\(/s);
  expect(await ana.fill('Start from scratch')).toContain('Rejected by the Paths test');
  expect(await ana.fill('Edit design', { design: LOST_CHARGE_DESIGN })).toMatch(
    /Rejected by the Races test.*Requirement:.*\n1\. .*Sequence diagram/s,
  );
  expect(await getStatus()).toBe('Attempted');
  await ana.choose('Choose a problem', 'payments');
  expect(await getDraft()).toBe(LOST_CHARGE_DESIGN);
  expect(await getDraft('Start from scratch')).toMatch(/^# Declare your stores/);

  const accepted = await ana.fill('Edit design', { design: RIGHT_DESIGN });
  expect(accepted).toMatch(/^Accepted.*Cost:\*\* \$[\d,]+ per month.*Headroom:/s);
  expect(accepted).not.toContain('The Races test searched');
  expect(ana.buttons.filter(({ style }) => style === 'primary')).toMatchObject([{ label: 'Continue' }]);
  expect(ana.buttons).toHaveLength(5);
  expect(accepted).not.toContain('blank page');
  expect(await ana.press('Details')).toMatch(/The Races test searched.*Not tested:/s);
  const followUp = ana.findControl('Follow-up');
  expect(await ana.press('Accepted designs')).toContain('on buy:');
  const brief = await ana.press(followUp);
  expect(brief).toMatch(/follow-up.*Status: Not started/s);
  expect(brief).toMatch(/- `buy\(.*- \*\*New:\*\* `return_book\(/s);
  expect(await getDraft()).toBe(
    `${RIGHT_DESIGN.trimEnd()}\n\non return_book:\n  # Knows :purchase_id, :reader.\n`,
  );
  expect(await getStatus()).toBe('Solved');
});

describe('a colleague’s design', () => {
  it('opens a problem without recording anything, and shows how it fails with one press', async () => {
    const opening = await submit('', 'video-upload');
    expect(opening).toMatch(inOrder('Design the upload pipeline', 'A colleague’s design', 'one flaw'));
    expect(ana.buttons).toHaveLength(5);
    const shown = await getDraft();
    expect(shown).toMatch(/^# A colleague’s design\n.*call transcode/s);
    const id = await ana.getLearnerId();
    expect(await group.store.drafts.listVersions(id, 'judge/video-upload')).toEqual([]);
    expect(await group.store.designSubmissions.listSeenProblems(id)).toEqual([]);

    expect(await ana.press('Submit as is')).toMatch(/^Rejected.*Requirement:.*Attempted/s);
    expect(ana.buttons).toHaveLength(5);
    expect(await getDraft()).toBe(shown);
  });

  it('leads to a blank page once it is fixed', async () => {
    await submit(RIGHT_DESIGN);
    const own = await group.store.designSubmissions.findLatest(await ana.getLearnerId(), PAYMENTS);
    group.workers.stub(judgeJob, () => own!.verdict);
    expect(await submit(`# A colleague’s design\n${RIGHT_DESIGN}`)).toMatch(/^Accepted.*blank page/s);
    expect(ana.buttons.map(({ label }) => label)).toEqual([
      'Continue',
      'Start from scratch',
      'Stress test at 5x',
      'Follow-up',
      'Details',
    ]);
    expect(await getDraft('Start from scratch')).toMatch(/^# Declare your stores/);
  });

  it('is not offered once there is a draft, which neither of the older buttons replaces', async () => {
    await submit('');
    const [scratch, asIs] = [ana.findControl('Start from scratch'), ana.findControl('Submit as is')];
    await ana.callEndpoint('settings/save-draft', {
      name: 'judge/payments',
      version: 'web',
      replaces: [],
      text: '# Mine',
    });
    expect(await submit('')).not.toContain('A colleague');
    await ana.press(scratch);
    await ana.press(asIs);
    expect(await getDraft()).toBe('# Mine');
  });

  it('takes an upload in a form that still shows it', async () => {
    const bytes = new TextEncoder().encode(RIGHT_DESIGN);
    const files = { file: [{ name: 'mine.design', sizeBytes: bytes.length, read: async () => bytes }] };
    await submit('');
    await ana.press('Edit design');
    expect(await ana.submit({}, files)).toMatch(/^Accepted/);
  });
});

it('asks the central question that the judge left open, and opens its answer', { tags: 'slow' }, async () => {
  const { answers } = await requireJudgedTarget('product-search');
  const question = 'A shopper types a few words.';
  expect(await submit(answers[0]!.text, 'product-search')).toContain(
    `**Next question (not judged):** ${question}`,
  );
  expect(await ana.press('See an answer')).toContain(question);
});

it('keeps the drafts and statuses of a problem’s follow-ups apart', async () => {
  const getAnswer = async (followUp: number) =>
    (await requireJudgedTarget('ticket-sales', followUp)).answers[0]!.text;
  await submit(await getAnswer(0), 'ticket-sales');
  await expect(submit('', 'ticket-sales follow-up 9')).rejects.toThrow('`waiting-room` (3)');
  expect(await submit(await getAnswer(3), 'ticket-sales:follow-up-3')).toMatch(/^Accepted/);
  expect(await submit('', 'ticket-sales follow-up waiting-room')).toMatch(/follow-up 3.*Status: Solved/s);
  expect(await getDraft()).toContain('on join:');
  expect(await submit('', 'ticket-sales follow-up')).toContain('Status: Not started');
  expect(await getDraft()).not.toContain('on join:');
});

it.each(listTutorialIds().slice(0, 1))('gives %s a status', async (id) => {
  const { problem, answers } = await requireJudgedTarget(id);
  expect(await submit(`\`\`\`sql\n${answers[0]!.text}\`\`\``, problem)).toMatch(/^Accepted/);
  expect(await getStatus(problem)).toBe('Solved');
});

it('leads someone who has solved nothing into the tutorials, and from one to the next', async () => {
  const offer = 'New here? Try tutorial 1';
  await submit('');
  expect(await ana.press('Requirements')).toContain(offer);
  await submit('tabel t');
  expect(await ana.press(offer)).not.toMatch(/Menus|New here/);
  const { answers } = await requireJudgedTarget('tutorial-1-tables');
  await ana.fill('Write design', { design: answers[0]!.text });
  expect(ana.buttons).toContainEqual(expect.objectContaining({ label: 'Next tutorial', style: 'primary' }));
  expect(await ana.press('Next tutorial')).toMatch(/Conditional writes.*if found: return taken/s);
  expect(await submit('')).not.toContain(offer);
  expect(await ana.run('/design')).toContain('Start tutorial 2');
});

it('lists the problems that accept no design apart, and leaves them out of the count', async () => {
  const [, count, solvable, sizingOnly] =
    /Problems\*\* \(0 of (\d+) solved\)(.*?)Sizing practice(.*)/s.exec(await ana.run('/design')) ?? [];
  expect(solvable!.match(/^- /gm)).toHaveLength(Number(count));
  expect(solvable).not.toContain('`object-store`');
  expect(sizingOnly).toContain('`object-store`');
});

it('applies the advised sizes with one press', { tags: 'slow' }, async () => {
  expect(await submit(ONE_SHARD_DESIGN, 'rate-limiter')).toContain('Add the line `redis: redis, 4 shards`.');
  expect(await ana.press('Apply the sizes')).toMatch(/^Rejected by the Faults test/);
  expect(await getDraft()).toBe(`${ONE_SHARD_DESIGN}\nredis: redis, 4 shards`);
});

it('offers the sketch and Test my design to someone who submits sentences', async () => {
  expect(await submit('Quotas live in DynamoDB.', 'rate-limiter')).toMatch(
    /reads notation.*\[Test my design\]/s,
  );
  expect(await ana.press('Sketch in words instead')).toMatch(/rate limiter/i);
});

it.each(BAD_DESIGNS)('explains %s and keeps the text', async (_kind, text, message) => {
  expect(await submit(text)).toMatch(message);
  expect(await getDraft()).toBe(text);
});

it('leads a long race with its decisive steps, and lists the rest on request', async () => {
  const lead = await submit(SAME_DOOR_DESIGN, 'amazon-locker');
  expect(lead).toContain('Try to break it yourself');
  expect(lead.match(/(?<=Step )\d+/g)).toEqual(['11', '12', '13', '14', '15', '16']);
  expect(lead).toMatch(/door = 1.*door = 1.*Step 16.*where it goes wrong/s);
  expect(lead).toContain('Sequence diagram of steps 11 to 18');
  expect(lead).not.toContain('\n1. ');
  expect(await ana.press('Details')).toMatch(/\n1\. .*\n18\. .*diagram of steps 1 to 18/s);
});

it('quotes a faulty line, and points to the form if the line breaks were lost', async () => {
  expect(await submit(RIGHT_DESIGN.replace('send', 'sennd'))).toContain('You wrote: `sennd to charges`');
  expect(await submit(RIGHT_DESIGN.replaceAll('\n', ' '))).toMatch(/line breaks were lost.*into the form/s);
});

it('keeps the timing and the deep dives one press away', async () => {
  await submit('');
  expect(await ana.press('Requirements')).not.toMatch(/Clocks differ|deep dives/);
  const reply = await ana.press('Details');
  expect(reply).toContain('Clocks differ');
  expect(reply).toContain('How do you avoid charging twice? **Judged.**');
  expect(reply).toContain('**Partly judged.** Receipts must match charges');
});

it('counts lines from the top of a file, and from the start of a code block in a message', async () => {
  const markdown = `My design:\n\n\`\`\`sql\n${RIGHT_DESIGN.replace('send', 'sennd')}\n\`\`\``;
  expect(await submit(markdown)).toContain('Line 5:');
  const bytes = Buffer.from(`\ufeff${markdown.replace('sennd', 'snd')}`, 'utf16le');
  const files = { file: [{ name: 'notes.md', sizeBytes: bytes.length, read: async () => bytes }] };
  expect(await ana.run('/design submit payments', files)).toContain('Line 8:');
  expect(String(await getDraft()).split('\n')[7]).toContain('snd');
});

it('reaches every submission, however many have followed it', async () => {
  await submit(LOST_CHARGE_DESIGN);
  const { designSubmissions } = group.store;
  const learner = await ana.getLearnerId();
  const first = await designSubmissions.findLatest(learner, PAYMENTS);
  const { at, verdict } = first!;
  for (let i = 0; i < 50; i++)
    await designSubmissions.save(learner, `later-${i}`, { ...PAYMENTS, at, verdict, text: `# ${i}` });

  await play(ana, '/design submit payments', 'Submissions', 'Earlier submissions');
  expect(await ana.press('Earlier submissions')).not.toContain('[Earlier submissions]');
  expect(await ana.choose('Open a submission', String(first!.id))).toContain(LOST_CHARGE_DESIGN);

  const latest = await ana.callEndpoint<SubmissionPage>('design/problem', PAYMENTS);
  expect(latest.hasEarlierSubmissions).toBe(true);
  const earlierPage = { ...PAYMENTS, beforeId: latest.submissions.at(-1)!.id };
  expect(await ana.callEndpoint('design/submissions', earlierPage)).toEqual({
    submissions: [first],
    hasEarlierSubmissions: false,
  });
  expect(await group.join('Ben').callEndpoint('design/submissions', earlierPage)).toMatchObject({
    submissions: [],
  });
});

it('opens a design by its ID only for someone who saved it', async () => {
  const designId = await group.store.designs.save(LOST_CHARGE_DESIGN, await ana.getLearnerId());
  const pressAsAuthor = async (member: Member) =>
    member.forgePress(
      judgeActions.pasted.id({ designId, problemId: 'payments', authorId: await member.getLearnerId() }),
    );
  const ben = group.join('Ben');
  await ben.run('/design submit');
  expect(await pressAsAuthor(ben)).toContain('no longer available');
  expect(await group.store.drafts.list(await ben.getLearnerId())).toEqual([]);
  expect(await pressAsAuthor(ana)).toContain('Rejected by the Races test');
});

it('returns a pasted design if the problem is unknown', async () => {
  await expect(submit(RIGHT_DESIGN, 'paymnts')).rejects.toThrow(
    inOrder('Did you mean `payments`?', RIGHT_DESIGN),
  );
});

it('adds a drawing’s components to the draft, once, without submitting anything', async () => {
  await submit(LOST_CHARGE_DESIGN);
  for (const outcome of ['as postgres', 'postgres is already in your design']) {
    expect(await submit(BOOKING_DRAWING)).toContain(
      `Client: left out\nAPI Gateway: left out\nBooking Service: service`,
    );
    expect(ana.replyText).toContain(`Postgres: postgres (${outcome})`);
    expect(await getDraft()).toBe(
      `api: service # Booking Service\npostgres: postgres # Postgres\n${LOST_CHARGE_DESIGN}`,
    );
  }
  const options = { problem: 'payments', design: BOOKING_DRAWING };
  expectRejection(
    await ana.forge({ kind: 'command', name: 'design', subcommand: 'stress', options }),
    'That is a drawing',
  );
  expect(
    (await group.store.designSubmissions.listPage(await ana.getLearnerId(), PAYMENTS)).submissions,
  ).toHaveLength(1);
  expect(await submit('```mermaid\nflowchart LR\n  a[API] --> r[(Redis)]\n```')).toContain('Redis: redis');
  await expect(submit(BOOKING_DRAWING.slice(0, 200))).rejects.toThrow('incomplete or damaged');
});

it('says which of the diagrams in notes it imported, and judges notes that also have a design', async () => {
  const notes = '```mermaid\ngraph LR\nAPI --> Redis\n```\nOr:\n```mermaid\ngraph LR\nAPI --> Kafka\n```';
  expect(await submit(notes)).toContain('This is diagram 1 of 2. To use another, send it by itself.');
  await submit(`${notes}\n\`\`\`\n${LOST_CHARGE_DESIGN}\n\`\`\``);
  expect((await getDraft())?.trim()).toBe(LOST_CHARGE_DESIGN.trim());
});

it('does not judge a design that runs out of time, and keeps it', async () => {
  group.workers.stub(judgeJob, () => Promise.reject(new JobTimeoutError(10_000)));
  expect(await submit(RIGHT_DESIGN)).toMatch(/^Not judged\nThe judge ran out of time/);
  expect(await getDraft()).toBe(RIGHT_DESIGN);
});

it('offers to judge a design again only if it ran out of time', async () => {
  vi.spyOn(group.workers, 'run').mockRejectedValueOnce(new JobTimeoutError(10_000));
  await submit(LOST_CHARGE_DESIGN);
  expect(await ana.press('Try again')).toMatch(/^Rejected/);
  expect(ana.replyText).not.toContain('Try again');
  expect(await submit('db: nonsense')).not.toContain('Try again');
});

it('gives hints one at a time', async () => {
  const { hints } = (await requireJudgedTarget('payments')).specification;
  await ana.run('/design submit payments');
  await ana.press('Requirements');
  for (const [index, hint] of listProblemHints(hints).entries()) {
    expect(ana.replyText).not.toContain(hint);
    expect(await ana.press(index === 0 ? 'Hint' : 'Next hint')).toContain(hint);
  }
  expect(ana.replyText).not.toContain('Next hint');
});

it('names a scan, and gives only the hints for the test that failed', async () => {
  const reply = await submit(readFileSync('tests/fixtures/payments-no-index.design', 'utf8'));
  expect(reply).toContain('The design costs about $3 billion per month.');
  expect(reply).toMatch(/line 13.*`select count.*scans all.*no key or index starts with `reader`/);
  expect(reply).not.toMatch(/\d(,\d{3}){2}/);
  expect(await ana.press('Hint')).toContain('Hint 1 of 2 for this rejection');
  expect(await ana.press('Next hint')).toContain('`index (column)`');
  expect(ana.replyText).not.toContain('Next hint');
  const action = 'design:hint:payments::2:slow-step:Load';
  expect(await ana.forgePress(action)).toMatch(/Hint 3 of 3.*The processor can take seconds/);
});

it('marks a disputed submission in the history, and shows a submission only to its author', async () => {
  await submit(LOST_CHARGE_DESIGN);
  await ana.press('Details');
  const ben = group.join('Ben');
  const { action } = ana.findControl('Dispute');
  expectRejection(await ben.forge({ kind: 'submit', action, fields: { note: '' } }), 'isn’t yours');
  await ben.forgePress(ana.findControl('Edit design').action);
  await ben.press('Edit design');
  expect(ben.form.fields[0]?.value).toMatch(/^# A colleague’s design/);

  await ana.fill('Dispute', { note: 'The client retries.' });
  const [disputed] = await group.store.designSubmissions.listDisputed();
  expect(disputed).toMatchObject({
    text: LOST_CHARGE_DESIGN,
    note: 'The client retries.',
    verdict: { test: 'Races' },
  });
  await ana.run('/design submit payments');
  expect(await ana.press('Submissions')).toContain('1. Rejected by the Races test (disputed)');
  expect(await ana.choose('Open a submission', `${disputed!.id}`)).toContain(LOST_CHARGE_DESIGN);
});

it('withholds verdicts, hints and the answer during an interview on the problem', async () => {
  await ana.run('/mock start payments');
  await expect(submit(RIGHT_DESIGN)).rejects.toThrow('being interviewed');
  for (const action of ['design:hint:payments::0', 'design:answer:payments::confirmed'])
    expect(await ana.forgePress(action)).toContain('being interviewed');
});

it('shares submissions and statuses between the web app’s endpoints and chat', async () => {
  const call = (name: string, input = {}) => ana.callEndpoint(`design/${name}`, { ...PAYMENTS, ...input });
  await expect(call('problem', { followUp: 1 })).rejects.toThrow('Solve `payments` first');
  expect(await call('submit', { problem: 'stripe', text: LOST_CHARGE_DESIGN })).toMatchObject({
    status: 'attempted',
    submission: PAYMENTS,
    diagram: { url: expect.stringMatching(/^data:image/) },
  });
  await submit(RIGHT_DESIGN);
  expect(await call('problem')).toMatchObject({
    status: 'solved',
    followUps: [{ followUp: 1, status: 'not-started' }],
    submissions: [{ text: RIGHT_DESIGN }, { text: LOST_CHARGE_DESIGN }],
  });
  await expect(call('hint', { index: 99 })).rejects.toThrow('no more hints');
});

it('takes an upload in a form that still shows the listed design that it opened with', async () => {
  const action = judgeActions.write.id({ problemId: 'payments', listedPath: 'rejected/3-save-then-send' });
  await ana.forgePress(action);
  const bytes = new TextEncoder().encode(RIGHT_DESIGN);
  const files = { file: [{ name: 'mine.design', sizeBytes: bytes.length, read: async () => bytes }] };
  const shown = await getDraft('Edit a copy');
  await expect(ana.submit({ design: `${shown}\n# Edited` }, files)).rejects.toThrow(
    'You edited the design and also uploaded one',
  );
  await ana.press('Edit a copy');
  expect(await ana.submit({}, files)).toMatch(/^Accepted/);
});

it('exports and erases submissions', async () => {
  await submit('# My private notes');
  await ana.forgePress('design:answer:payments::confirmed');
  const { id } = await ana.loadLearner();
  await ana.run('/privacy export');
  expect(ana.readFile('.json')).toMatch(/designAnswerViews.*designSubmissions.*My private notes/s);
  await group.store.learners.erase(id);
  expect((await group.store.designSubmissions.listPage(id, PAYMENTS)).submissions).toEqual([]);
  expect(await group.store.designSubmissions.listViewedProblems(id)).toEqual([]);
});

describe('a design from a link', () => {
  const open = (text: string, target = PAYMENTS) => ana.callEndpoint('design/shared', { ...target, text });
  const listViewed = async () => group.store.designSubmissions.listViewedProblems(await ana.getLearnerId());

  it('counts as seeing the problem, and is no submission until the learner makes it one', async () => {
    expect(await open(RIGHT_DESIGN)).toMatchObject({ verdict: { verdict: 'accepted' } });
    expect(await listViewed()).toEqual(['payments']);
    expect(await getStatus()).toBe('Not started');
    await submit(RIGHT_DESIGN);
    expect(await getStatus()).toBe('Solved');
  });

  it('refuses a shared design that it can’t read or may not show, and records nothing [INPUT-9]', async () => {
    await expect(open('<b>Hello</b>')).rejects.toThrow('isn’t a valid design');
    await expect(open(RIGHT_DESIGN, { ...PAYMENTS, followUp: 1 })).rejects.toThrow('Solve `payments` first');
    group.workers.stub(judgeJob, () => Promise.reject(new JobTimeoutError(10_000)));
    await expect(open(RIGHT_DESIGN)).rejects.toThrow('beyond the judge’s limits');
    expect(await listViewed()).toEqual([]);
  });
});

it('refuses a design that is too long with the limit and what to do', async () => {
  const design = { problem: 'payments', followUp: 0, text: 'x'.repeat(20_001) };
  await expect(group.join('Lena').callEndpoint('design/submit', design)).rejects.toThrow(
    'The text can have up to 20,000 characters, but it has 20,001. Please shorten it.',
  );
});
