import { beforeEach, expect, it } from 'vitest';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { allScenarios, type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page' });
  ana = group.join('Ana');
});

const { presets, stories = {} } = allScenarios.get('saga');
const FEATURED = 'orchestrated-compensate';
const story = stories[FEATURED]!;
const unfeatured = Object.keys(presets).find((name) => !stories[name])!;

const listParagraphs = () =>
  ana.reply!.blocks.flatMap((block) => (block.kind === 'text' ? block.markdown : []));
const listOptions = () =>
  ana.reply!.blocks.flatMap((block) =>
    block.kind === 'select' && block.action.includes('preset') ? block.options.map(({ value }) => value) : [],
  );

it('says why, and leaves passed checks and unfeatured presets to Details, under the same headline', async () => {
  await ana.run('/simulate saga');
  const [title, image] = ana.reply!.blocks;
  expect(listParagraphs()).toEqual([`${story.situation} ${story.why}`]);
  const alt = inOrder(story.headline, story.situation, ...story.moments.map(({ text }) => text), story.why);
  expect(image).toMatchObject({ alt: expect.stringMatching(alt) });
  expect([FEATURED, ...listOptions()]).toEqual(Object.keys(stories));

  expect(await ana.press('Details')).toContain('checks passed');
  expect([FEATURED, ...listOptions()].sort()).toEqual(Object.keys(presets).sort());
  expect(ana.reply!.blocks[0]).toEqual(title);
  await ana.press('Full figure');
  expect(ana.reply!.blocks[0]).toEqual(title);
});

it('shows a description only for the run that it describes', async () => {
  await ana.run(`/simulate saga preset=${unfeatured}`);
  expect(listParagraphs()).toContain(presets[unfeatured]!.description);
  await ana.run(`/simulate saga preset=${unfeatured} seed=999`);
  expect(listParagraphs()).not.toContain(presets[unfeatured]!.description);
});

it('names a typed change, gives its contrast’s reason, and offers the way back', async () => {
  expect(await ana.run(`/simulate saga preset=${FEATURED} refuse=payment`)).not.toContain(story.headline);
  expect(listParagraphs()).toEqual([
    expect.stringMatching(inOrder('Changed: `refuse=payment`', story.contrast.tradeOff)),
  ]);
  expect(listOptions()).toContain(FEATURED);
  expect(ana.buttons.map(({ label }) => label)).toEqual(['Key moment ⏭', 'Details']);
  await ana.forgePress(ana.findControl('Details').action.replace('details', 'contrast'));
  expectRejection(ana.reply, 'expired');
});

it('keeps a broken guarantee in view, on one line', async () => {
  await ana.run('/simulate saga variant=dual-write');
  expect(listParagraphs().at(-1)).toMatch(/^✗ \*\*Failed: .*$/);
});

it.each([
  ['raft with 3 nodes', 'Changed: `nodes=3` (was `5`).'],
  ['sqs visibility=60s', 'Changed: `visibility=60s` (was `30s`).'],
  ['clocks clock=truetime', 'add `uncertainty=150ms`'],
  ['raft preset=log-replication seed=3', 'appends the write to its log'],
  ['raft leader-crash with 3 servers', 'Changed: `nodes=3`'],
  ['raft with 3 nodes seed=4', 'Changed: `nodes=3`'],
  ['raft against=loss=13%', 'Changed: `loss=0.13`'],
  ['raft nodes=3 animate=on', 'Changed: `nodes=3`'],
  ['quorum R=2 W=2', '`r=2`'],
  ['raft leader-crash electionTimeout=500', 'Try a range, such as `electionTimeout=uniform:'],
  ['kinesis workers=3', 'can’t use `workers=3`'],
  ['kinesis hot-shard workers=3', 'no effect in this preset'],
])('says what /simulate %s changed', async (request, expected) => {
  await ana.run(`/simulate ${request}`);
  expect(listParagraphs().join('\n')).toContain(expected);
});

it('offers the other contrasts under Details', async () => {
  await ana.run('/simulate saga');
  await ana.press('Details');
  const { placeholder } = ana.reply!.blocks.find((block) => block.kind === 'select')!;
  const { label, tradeOff } = story.otherContrasts![1]!;
  expect(await ana.choose(placeholder, label)).toContain(tradeOff);
});

it('leaves a warning that repeats the story to Details', async () => {
  expect(await ana.run('/simulate sqs')).not.toContain('△');
  expect(await ana.press('Details')).toContain('△');
  await ana.run('/simulate sqs');
  expect(await ana.press('With a heartbeat')).not.toContain('△');
});

it.each([
  ['raft', true],
  ['kinesis', false],
])('offers to break %s only if a fault can be injected', async (id, isOffered) => {
  await ana.run(`/simulate ${id}`);
  await ana.press('Key moment ⏭');
  expect(ana.buttons.some(({ label }) => label === 'Break something here')).toBe(isOffered);
});

it('says that the button to break a run has expired where no fault can be injected', async () => {
  await ana.run('/simulate kinesis');
  const control = ana.findControl('Key moment ⏭');
  const action = control.action.replace(':explore:', ':fault:');
  await expect(ana.press({ ...control, action })).rejects.toThrow('This button has expired');
});

it('gives the trade-off only for the story’s own contrast, however it is requested', async () => {
  const { settings, tradeOff } = story.contrast;
  const against = Object.entries(settings).map((pair) => pair.join('='));
  expect(await ana.run(`/simulate saga preset=${FEATURED} against="${against.join(' ')}"`)).toContain(
    tradeOff,
  );
  expect(await ana.run(`/simulate saga preset=${FEATURED} against=${unfeatured}`)).toMatch(
    inOrder('Top:', 'Bottom:'),
  );
  expect(ana.replyText).not.toContain(tradeOff);
});

it('tells an assistant the whole story at once', async () => {
  expect(await group.join('Assistant', {}, { platform: 'mcp' }).run('/simulate saga')).toMatch(
    inOrder(story.why, ...story.moments.map(({ reason }) => reason), story.takeaway, 'checks passed'),
  );
});

it('tells Raft’s first election apart from its failover', async () => {
  await ana.run('/simulate raft preset=leader-crash');
  expect(await ana.press('Details')).toMatch(inOrder('startup to the first leader', 'until followers hear'));
});

it('says why a rate limiter allows more than its limit', async () => {
  expect(await ana.run('/simulate rate-limiter')).not.toContain('checks passed');
  expect(listParagraphs()[0]).toMatch(/bucket.*tokens/s);
});

it('passes no check that a crash left untested, and says what the order waits for', async () => {
  expect(await ana.run('/simulate saga inject=crash:orchestrator:74')).toContain(
    'the order waits for the orchestrator to restart',
  );
  expect(JSON.stringify(ana.reply!.blocks)).not.toContain('every saga finishes: passed');
  expect(await ana.press('Details')).toMatch(
    inOrder('3 checks passed, 4 not tested', 'Not tested in this run: every saga finishes'),
  );
  expect(await ana.press('Show checks')).toContain('**Every saga finishes** (not tested)');
});

it.each([
  ['raft against=half-is-enough', 'exactly half of the servers counts as a majority'],
  ['raft variant=half-is-enough', 'exactly half of the servers counts as a majority'],
  ['raft against=variant=votes-twice', 'a server votes for every candidate'],
  ['saga preset=orchestrator-crash against=variant=charges-twice', 'steps have no idempotency key'],
  ['crdt preset=wrong-merge seed=9', 'the merge adds entries'],
  ['crdt against=wrong-merge', 'the merge adds entries'],
])('states the bug once in /simulate %s', async (request, bug) => {
  await ana.run(`/simulate ${request}`);
  const { blocks, summary = blocks } = ana.reply!;
  for (const shown of [blocks, summary])
    expect(shown.filter((block) => block.kind === 'text' && block.markdown.includes(bug))).toHaveLength(1);
});
