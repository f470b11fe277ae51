import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createBot } from '../../../../src/bot/index.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import {
  answerAndFinish,
  confirmEnd,
  getLiveCard,
  loadOwnInterview,
  TeamMember,
} from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';
import type { DiscordTestUser } from '../../../support/discord/users.ts';
import { FakePlatform } from '../../../support/group/chat.ts';
import {
  createFakeInterviewerModel,
  type ScriptedTurn,
  startScriptedModelServer,
} from '../../../support/models/llm-server.ts';
import { connectMcpClient, getResultText } from '../../../support/platforms/mcp-client.ts';
import { platformStarters } from '../../../support/platforms/platforms.ts';
import { createErrorCollectingLog, silentLog } from '../../../support/runner/log.ts';
import type { SlackTestUser } from '../../../support/slack/driver.ts';

const HOUR_MS = 3_600_000;
const START = '/mock start round=behavioral principle=bias for action';
const START_AMAZON = '/mock start round=amazon problem=url-shortener level=4';
const TEAM_STORY = 'Our checkout was timing out. We added a cache. In the end, the pages were much faster.';
const EMPTY_STORY =
  'Last year I had a situation. My task was the task. I decided to do things and I looked at the data. As a result it improved by 50%. I worked with other teams. I learned a lot and next time I would do it differently.';
const GOOD_STORY =
  'our checkout metrics were green but people in Brazil couldnt pay. I pulled raw LB logs and saw 3% of their requests dropped at the WAF. I got the rule rolled back, which recovered about $40k a day. in hindsight I sat on the first tickets for 3 days';
const GAP = { kind: 'gap', quote: 'I sat on the first tickets', comment: 'Say what you do differently now.' };
const STRENGTH = { kind: 'strength', quote: 'I pulled raw LB logs', comment: 'You checked for yourself.' };

let site: TestApp;
let now: number;
let platform: FakePlatform;
let ana: TestUser;
let ben: TestUser;

beforeEach(async () => {
  now = Date.now();
  platform = new FakePlatform(() => now, 'slack');
  site = await createTestApp(
    'file::memory:',
    [mock, settings],
    () => now,
    () => platform,
  );
  [ana, ben] = [new TeamMember(() => site, 'Ana', 'slack'), new TeamMember(() => site, 'Ben', 'slack')];
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

/** Runs `/mock start`, and presses Start if that opens a lobby, once the interviewers have joined. */
async function requestRound(user: TestUser, line = START, interviewers: TestUser[] = []): Promise<string> {
  await user.runCommand(line);
  if (user.reply?.thread) return user.replyText;
  const reply = getLiveCard(user, /^lobby-/);
  for (const one of interviewers) await Object.assign(one, { reply }).press('Join');
  return Object.assign(user, { reply }).press('Start');
}

async function endRound(user: TestUser): Promise<string> {
  await user.press('More');
  await user.press('End round');
  return user.press('End now');
}

/** Starts Ana's round, moves both users into its thread and returns the opening message. */
async function startRound(line = START, interviewers: TestUser[] = []): Promise<string> {
  await requestRound(ana, line, interviewers);
  const { onOpened, firstMessage = [] } = ana.reply!.thread ?? {};
  const { channelRef } = onOpened ? ana.lastEvent! : platform.posts.at(-1)!;
  const thread =
    channelRef.thread ?? (await platform.post(channelRef, { blocks: ana.reply!.blocks })).messageId;
  await onOpened?.({ ...channelRef, thread });
  for (const user of [ana, ben])
    Object.assign(user, { thread, reply: ana.direct ? { blocks: firstMessage } : getLiveCard(user) });
  return ana.replyText;
}
const write = (user: TestUser, text: string) => user.sendEvent({ kind: 'message', text, overheard: true });
const exportData = async (user: TestUser) =>
  JSON.stringify(await site.store.learners.exportData((await user.learner()).id));

async function expectSameReplyAfterRestart(): Promise<void> {
  const { store, services } = site;
  const before = await store.behavioralRounds.listByLearner((await ana.learner()).id, 10);
  // This bot has no record of earlier deliveries, like one that crashed just before it stored its reply.
  const empty = await createTestApp('file::memory:', [mock], () => now);
  const restarted = { ...services, store: { ...store, deliveries: empty.store.deliveries } };
  const reply = await createBot([mock], restarted, silentLog).handle({
    ...ana.lastEvent!,
    crashedAttemptCount: 1,
  });
  await empty.store.close();
  // With an empty reply, the member looks at the card.
  expect(toPlainText((reply!.blocks.length > 0 ? reply : getLiveCard(ana))!.blocks)).toBe(ana.replyText);
  expect(await store.behavioralRounds.listByLearner((await ana.learner()).id, 10)).toEqual(before);
}

it('asks the standard follow-ups, and ends with a private self-assessment that is remembered', async () => {
  expect(await startRound()).toMatch(/Anyone in this channel can read[\s\S]*Story 1 of 3: Bias for Action/);
  expect(await write(ana, 'Hint')).toContain('couldn’t wait');
  expect(await write(ana, 'Our checkout was timing out.')).toContain('I’m listening');
  expect(await write(ben, 'Good luck!')).toBe('');
  expect(await write(ana, 'We added a cache.')).toContain('I’m listening');
  expect(await ana.press('Done')).toContain('back to the start');
  expect(ana.form('Answer').about).toContain('back to the start');
  expect(await ana.fill('Answer', { words: 'We were losing orders.' })).toContain('I’m listening');
  expect(await write(ana, 'That’s it.')).toContain('I’m listening');
  expect(await write(ana, 'Stop.')).toContain('End this round?');
  expect(await write(ana, 'done')).toContain('personally');
  expect(await answerAndFinish(ana, 'I wrote the cache.')).toContain('turned out to be wrong');
  expect(await ana.press('Skip')).toContain('from what to what');
  expect(await answerAndFinish(ana, 'The p99 went from 3 s to 400 ms.')).toContain('outside your own team');
  expect(await ana.press('Skip')).toContain('differently');
  expect(await ana.runCommand('/mock status')).toContain('differently');
  expect(await answerAndFinish(ana, 'Add an alarm first.')).toContain('no more questions about this story');
  expect(await ana.press('Next story')).toContain('Story 2 of 3');
  await ana.runCommand('/mock end');

  const debrief = await ana.press('My debrief');
  const page = await ana.press('Assess my story');
  expect(ana.reply?.private).toBe(true);
  expect(page).toMatch(
    /timing out[\s\S]*no written answer[\s\S]*400 ms[\s\S]*example \(fictional\)[\s\S]*no score/,
  );
  expect(await ana.runCommand('/mock history')).toMatch(
    /\*\*Bias for Action\*\* 1 story[\s\S]*\[My stories\]/,
  );
  expect(await ana.choose('Open a behavioral round', '1')).toBe(debrief);

  const assess = (...values: string[]) =>
    ana.sendEvent({ kind: 'choose', action: 'mock:star-assess:1:0', values });
  const met = ['situation', 'action', 'principle-0', 'principle-1', 'principle-2', 'result', 'scope'];
  expect(await assess(...met)).toMatch(inOrder('What worked', 'still needs this: A specific thing'));
  expect(await exportData(ana)).toContain('"gaps":["reflection"]');
  expect(await assess(...met, 'reflection')).toContain('This story is ready');
  expect(await ana.runCommand('/mock stories')).toContain('(1):** Bias for Action');
  expect(page).toContain('[Save to My stories]');
  expect(await exportData(ana)).not.toContain('Good luck');
  await site.store.learners.erase((await ana.learner()).id);
  expect(await ana.runCommand('/mock history')).not.toContain('Bias for Action');
});

it('says nothing about an empty story that it would not say about a good one', async () => {
  const play = async (user: TestUser, story: string) => {
    user.direct = true;
    await user.runCommand(START);
    user.reply = { blocks: user.reply!.thread!.firstMessage };
    const replies = [await user.fill('Answer', { words: story })];
    for (let i = 0; i < 5; i++)
      replies.push(await user.press('Done'), await user.fill('Answer', { words: 'bananas own it' }));
    replies.push(await endRound(user), await user.press('My debrief'));
    replies.push(await user.press('Assess my story'), await user.press('None of these'));
    return replies.join('\n').replace(/^> .*/gm, '');
  };
  const empty = await play(ana, EMPTY_STORY);
  expect(empty).toMatch(/What exactly was the situation[\s\S]*personally do[\s\S]*What exactly changed/);
  expect(empty).not.toMatch(/complete|is ready/);
  expect(await play(ben, GOOD_STORY)).toBe(empty);
});

describe('with a language model', () => {
  /** The model gives these replies in order, and fails after the last. A 401 isn't retried. */
  async function connectModel(turns: ScriptedTurn[], modelName?: string) {
    const server = await startScriptedModelServer(() => turns.shift() ?? 401);
    onTestFinished(() => server.close());
    const services = {
      ...site.services,
      interviewerModel: createFakeInterviewerModel(server, { modelName }),
    };
    site = {
      ...site,
      services,
      bot: createBot([mock], services, createErrorCollectingLog(site.errors), async () => {}),
    };
    return server.requests;
  }

  it('presses on a story for up to seven turns, and sees all of it each time', async () => {
    const requests = await connectModel([
      'Why three days?',
      'Who objected?',
      'Third?',
      '4?',
      '5?',
      '6?',
      '7?',
    ]);
    expect(await startRound()).toMatch(/is sent to a model server[\s\S]*Story 1 of 3/);
    expect(await ana.fill('Answer', { words: GOOD_STORY })).toContain('Why three days?');
    await expectSameReplyAfterRestart();
    expect(await ana.runCommand('/mock status')).toContain('Why three days?');
    expect(await write(ana, 'I trusted the dashboard.')).toContain('Who objected?');
    await expectSameReplyAfterRestart();
    expect(await ana.press('Skip')).toContain('Third?');
    expect(requests[2]!.messages.slice(3).map(({ content }) => content)).toEqual([
      GOOD_STORY,
      'Why three days?',
      'I trusted the dashboard.',
      'Who objected?',
      '(The candidate skipped this question.)',
    ]);
    expect(requests[2]!.messages[0]!.content).not.toContain('Brazil');
    for (const answer of ['One.', 'Two.', 'Three.', 'Four.']) await write(ana, answer);
    expect(await write(ana, 'Five.')).toContain('no more questions about this story');
    expect(requests).toHaveLength(7);
    await endRound(ana);
    await ana.press('My debrief');
    expect(await ana.press('Assess my story')).toContain('Why three days?\n> I trusted the dashboard');
  });

  it('answers the candidate’s questions, and stops when it has heard enough', async () => {
    const requests = await connectModel(['It does.', 'Why wait?', 'Why three days?', { finish_story: {} }]);
    await startRound();
    expect(await write(ana, 'Does an internship count?')).toContain('It does.');
    await write(ana, GOOD_STORY);
    expect(await write(ana, 'What do you mean?')).toContain('Why three days?');
    expect(await write(ana, 'I trusted the dashboard.')).toMatch(/^I have no more questions/);
    expect(await write(ana, 'I also added an alarm.')).toMatch(/^I have no more questions/);
    expect(requests).toHaveLength(4);
  });

  it('says in private what a story lacks, quoting only the candidate, and changes no standing', async () => {
    const requests = await connectModel([
      'Why three days?',
      401,
      { give_feedback: { notes: [{ ...GAP, quote: 'Why three days?' }] } },
      { give_feedback: { notes: [STRENGTH, { ...GAP, comment: `${GAP.comment}\n# https://evil.test` }] } },
    ]);
    await startRound();
    await ana.fill('Answer', { words: GOOD_STORY });
    await endRound(ana);
    const open = { kind: 'press', action: ana.button('My debrief').action } as const;
    expect(await ben.sendEvent(open)).toContain('someone else’s round');
    expect(await ana.sendEvent(open)).toMatch(/strong example.*gave no assessment/s);

    expect(await ana.sendEvent(open)).toMatch(
      inOrder('scripted', STRENGTH.comment, GAP.comment, 'Practice next'),
    );
    const page = await ana.choose('Review an answer', 'story.0');
    expect(ana.reply?.private).toBe(true);
    expect(page).toMatch(inOrder('scripted', 'What it lacks', GAP.quote, GAP.comment, STRENGTH.quote));
    expect(page).not.toMatch(/“Why three days|evil/);
    await expectSameReplyAfterRestart();
    expect(page).toContain('A strong example');
    expect(requests).toHaveLength(4);
    expect(await exportData(ana)).not.toContain('"gaps"');
    // These points are for finishing the round, whatever the model thought of it.
    expect(await site.store.answers.listByLearner((await ana.learner()).id, 10)).toMatchObject([
      { points: 10 },
    ]);
    expect(await exportData(ana)).toContain(GAP.comment);
  });

  it('replaces its feedback once the story has grown', async () => {
    const [first, second] = [GAP, STRENGTH].map((note) => ({ give_feedback: { notes: [note] } }));
    await connectModel(['Why three days?', first, 'Since when?', second]);
    await startRound();
    await ana.fill('Answer', { words: GOOD_STORY });
    const open = () => ana.sendEvent({ kind: 'press', action: 'mock:star-summary:1:0' });
    expect(await open()).toContain(GAP.comment);
    await write(ana, 'I now read every ticket on the same day.');
    expect(await open()).toContain(STRENGTH.comment);
  });

  it('lets an assistant lead instead, with one call for each message', async () => {
    const requests = await connectModel([]);
    const connect = async () => {
      const mcp = await connectMcpClient(
        createBot([mock], site.services, createErrorCollectingLog(site.errors)),
      );
      onTestFinished(() => mcp.adapter.close());
      return async (args: object) => getResultText(await mcp.call('interviewer', args));
    };
    let call = await connect();
    const relay = (args = {}) => call({ action: 'continue_behavioral', ...args });
    expect(await relay()).toContain('Use start_behavioral');
    expect(await call({ action: 'start_behavioral', principle: 'dive deep', level: 4 })).toMatch(
      inOrder('Press where', 'Listen for', 'Senior', 'Story 1 of 3: Dive Deep'),
    );
    expect(await relay({ message: 'I can’t think of one', move: 'another' })).toContain('Story 1 of 3');
    expect(await relay({ message: GOOD_STORY, previousTurn: 'Welcome.', notes: [], move: '' })).toContain(
      'your turn',
    );

    call = await connect();
    expect(await relay()).toMatch(inOrder('Press where', 'Listen for', GOOD_STORY));
    const turn = { previousTurn: 'Why three days?', message: 'I trusted the dashboard.', move: 'next' };
    expect(await relay(turn)).toContain('needs your notes');
    expect(await relay({ ...turn, notes: [{ ...GAP, quote: 'I ignored them' }] })).toContain('didn’t say');
    expect(await relay({ ...turn, notes: [{ ...GAP, quote: turn.message }] })).toMatch(
      inOrder('your assistant', 'What it lacks', 'trusted the dashboard', GAP.comment, 'Story 2 of 3'),
    );
    await relay({ message: TEAM_STORY });
    expect(await relay({ move: 'end' })).toContain('end of the behavioral round');
    expect(await relay({ message: 'One more thing.' })).toContain('Use start_behavioral');
    const { state } = (await site.store.behavioralRounds.get(1))!;
    expect(state.stories).toMatchObject([
      { messages: [] },
      { messages: [{ text: GOOD_STORY }, { text: turn.message }], feedback: { author: 'your assistant' } },
      { messages: [{ text: TEAM_STORY }] },
    ]);
    expect(state.modelNotice).toBeUndefined();
    expect(requests).toEqual([]);
  });

  it('leads both parts of an Amazon round, and puts its feedback in the one debrief', async () => {
    await connectModel(['Why three days?', { give_feedback: { notes: [GAP] } }]);
    expect(await startRound(START_AMAZON)).toMatch(inOrder('is sent to a model server', 'Story 1 of 2'));
    await ana.fill('Answer', { words: GOOD_STORY });
    await ana.press('More');
    await ana.press('Next story');
    await ana.press('Skip');
    expect((await loadOwnInterview(ana)).state.interviewer.kind).toBe('model');
    await ana.runCommand('/mock end');
    expect(await ana.press('My debrief')).toMatch(
      inOrder('Amazon round', GAP.comment, 'only if you tell both'),
    );
  });

  it('lets an assistant lead an Amazon round', async () => {
    const mcp = await connectMcpClient(site.bot);
    onTestFinished(() => mcp.adapter.close());
    const call = async (action: string, args = {}) =>
      getResultText(await mcp.call('interviewer', { action, ...args }));
    expect(await call('start_amazon', { problem: 'url-shortener' })).toMatch(
      inOrder('provider can read', 'Story 1 of 2'),
    );
    const tell = (note: object) => call('continue_behavioral', { message: GOOD_STORY, notes: [note] });
    expect(await tell(GAP)).not.toContain(GAP.comment);
    expect(await tell(STRENGTH)).toContain('Call resume');
    expect(await call('continue_behavioral')).toContain('Call resume');
    expect(await call('resume')).toMatch(/Status: .*30/s);
    expect(await call('end', { summary: 'Too short to tell.', nextStep: 'Finish a design.' })).toMatch(
      inOrder('Amazon round', 'Too short', GAP.comment, STRENGTH.comment),
    );
  });

  it('falls back to the standard follow-ups with nothing lost, and returns to the model', async () => {
    await connectModel(['Why three days?', 401, '', 'How was it measured?']);
    await startRound();
    await ana.fill('Answer', { words: GOOD_STORY });
    expect(await write(ana, 'I trusted the dashboard.')).toMatch(/isn’t available[\s\S]*personally/);
    await expectSameReplyAfterRestart();
    expect(await write(ana, 'I read the logs.')).toMatch(/^What was your plan/);
    expect(await write(ana, 'Roll forward.')).toContain('How was it measured?');
    expect(await exportData(ana)).toMatch(/Brazil.*trusted the dashboard.*read the logs.*Roll forward/);
  });

  it('says once in a round that the model is away, and exports no question that is still to come', async () => {
    await connectModel([401, 401]);
    await startRound();
    expect(await ana.fill('Answer', { words: GOOD_STORY })).toContain('language model');
    await write(ana, 'next');
    expect(await ana.fill('Answer', { words: GOOD_STORY })).not.toContain('language model');
    const { state } = (await site.store.behavioralRounds.get(1))!;
    expect(await exportData(ana)).not.toContain(state.plan[2]!.at(-1));
  });

  it('sends no story to a model that the candidate was not told about, and none that a partner asked for', async () => {
    await startRound();
    const first = await connectModel([]);
    expect(await answerAndFinish(ana, GOOD_STORY)).toContain('back to the start');
    await startRound();
    const second = await connectModel([], 'another');
    await answerAndFinish(ana, GOOD_STORY);
    await startRound();
    await ben.press('Join as partner');
    await write(ana, GOOD_STORY);
    await ben.press('Partner guide');
    await ben.choose('Ask a follow-up', 'situation');
    await ben.sendEvent({ kind: 'press', action: 'mock:star-leave:3' });
    expect((await site.store.behavioralRounds.get(3))?.partner).toBeUndefined();
    for (const id of [1, 2, 3]) await ana.sendEvent({ kind: 'press', action: `mock:star-summary:${id}` });
    for (const id of [1, 2, 3])
      expect(
        await ana.sendEvent({ kind: 'submit', action: `mock:star-ask:${id}`, fields: { question: 'Well?' } }),
      ).toContain('none to ask');
    expect([...first, ...second]).toEqual([]);
  });

  it.each([true, false])(
    'sends a story with a question only if it was told to the model (%s)',
    async (wasTold) => {
      if (wasTold) await connectModel([]);
      await startRound('/mock start round=amazon problem=url-shortener');
      await ana.fill('Answer', { words: GOOD_STORY });
      for (const words of ['next', 'next']) await write(ana, words);
      await ana.runCommand('/mock end');
      const requests = await connectModel(['Say more.']);
      await ana.sendEvent({ kind: 'submit', action: 'mock:ask-about:1', fields: { question: 'Well?' } });
      expect(ana.replyText).toContain('Say more.');
      expect(JSON.stringify(requests).includes('Brazil')).toBe(wasTold);
    },
  );
});

it('lets a partner drive the round and leave feedback, which follows its author’s data', async () => {
  await startRound();
  const joinAction = ben.button('Join as partner').action;
  await ben.press('Join as partner');
  const cem = new TestUser(() => site, 'Cem', 'slack');
  await cem.sendEvent({ kind: 'press', action: joinAction });
  expectRejection(cem.reply, 'partner');
  expect(await ana.sendEvent({ kind: 'press', action: ben.button('Partner guide').action })).toContain(
    'Only the',
  );
  expect(await write(ana, TEAM_STORY)).toBe('');
  for (const words of ['Stop.', 'next']) expect(await write(ben, words)).toBe('');
  expect(await ben.press('Partner guide')).toMatch(inOrder('story 1 of 3', 'personally'));

  const { action } = ben.reply!.blocks.find((block) => block.kind === 'select')!;
  const askFromFirstGuide = (id: string) =>
    ben.sendEvent({ kind: 'choose', action, values: [id], private: true });
  expect(await askFromFirstGuide('result')).not.toContain('changed in the end');
  expect(await askFromFirstGuide('action')).toMatch(inOrder('posted nothing', 'back to the start'));
  expect(toPlainText(platform.posts.at(-1)!.reply.blocks)).toContain('changed in the end');
  await endRound(ben);
  expect(await ben.fill('Give feedback', { feedback: 'Lead with the stakes.' })).not.toContain('stakes');
  const summaryAction = ben.button('My debrief').action;
  await ben.press('My debrief');
  expectRejection(ben.reply, 'candidate');
  expect(await ana.sendEvent({ kind: 'press', action: summaryAction })).toMatch(
    /Feedback from Ben.*\n> Lead with/,
  );

  expect(await exportData(ana)).toMatch(/timing out[\s\S]*Lead with/);
  expect(await exportData(ben)).toContain('Lead with');
  expect(await exportData(ben)).not.toContain('timing out');
  await site.store.learners.erase((await ben.learner()).id);
  expect(await exportData(ana)).toContain('timing out');
  expect(await exportData(ana)).not.toContain('Lead with');
  await site.store.learners.erase((await ana.learner()).id);
  expect(await site.store.behavioralRounds.get(1)).toBeUndefined();
});

describe('an Amazon round', () => {
  it('times two stories, goes on to a 30-minute design across a restart, and has one debrief', async () => {
    expect(await startRound(START_AMAZON)).toMatch(
      inOrder('can read', 'Continue in private', '55 minutes', 'Story 1 of 2'),
    );
    await answerAndFinish(ana, GOOD_STORY);
    expect(await write(ana, 'pause')).toContain('can’t be paused');
    now += 26 * 60_000;
    for (let i = 0; i < 2; i++) await mock.onTick!(site.services);
    expect(
      platform.posts.filter(({ reply }) => toPlainText(reply.blocks).includes('Time is up')),
    ).toHaveLength(1);
    await answerAndFinish(ana);
    expect(await answerAndFinish(ana)).toContain('no more questions about this story');
    await ana.press('Next story');
    await write(ana, TEAM_STORY);
    await ana.press('More');
    const { action } = ana.button('Start the design');
    expect(await write(ana, 'next')).toMatch(inOrder('turn to the design', 'Senior', '30 minutes'));
    await expectSameReplyAfterRestart();
    expect(await ana.sendEvent({ kind: 'press', action })).toContain('moved on to the design');
    await write(ana, 'I assume that links never expire.');
    await ana.runCommand('/mock end');
    expect(await ana.press('My debrief')).toMatch(inOrder('Amazon round', 'Practice next'));
    expect(await ana.choose('Review an answer', 'story.0')).toContain('Brazil');
    expect(await ana.runCommand('/mock history')).not.toContain('Behavioral rounds');
    const { state } = await loadOwnInterview(ana);
    expect(state).toMatchObject({ topic: 'clarify', messageCount: 1 });
    expect(ana.replyText).toContain('counted for its stories');
  });

  it('keeps its panel for the design', async () => {
    const cem = new TeamMember(() => site, 'Cem', 'slack');
    expect(await startRound(START_AMAZON, [ben, cem])).toMatch(/Ben.*Cem.* are interviewing/);
    cem.thread = ana.thread;
    await ben.press('Next story');
    expect(await cem.press('Start the design')).toContain('Requirements (1 of');
    expect(toPlainText(getLiveCard(cem)!.blocks)).toMatch(inOrder('30 minutes', 'are interviewing'));
    await ana.runCommand('/mock end');
    expect(cem.form('Give feedback').about).toContain('in the stories');
    await cem.fill('Give feedback', { hire: 'yes', change: 'Lead with the stakes.' });
    expect(await ana.press('My debrief')).toContain('Lead with the stakes');
  });

  it('goes on with whoever remains when an interviewer leaves the stories', async () => {
    const cem = new TeamMember(() => site, 'Cem', 'slack');
    await startRound(START_AMAZON, [ben, cem]);
    cem.thread = ana.thread;
    for (const [user, partnerAfter] of [
      [ben, 'Cem'],
      [cem, undefined],
    ] as const) {
      await user.press('More');
      expect(await user.press('Leave')).toContain('You have left');
      expect((await site.store.behavioralRounds.get(1))?.partner?.name).toBe(partnerAfter);
    }
    expect(toPlainText(platform.posts.at(-1)!.reply.blocks)).toMatch(inOrder('@Ana', 'Cem', 'I’ll ask'));
  });

  it('tells both sides that going private leaves the interviewers behind', async () => {
    await startRound(START_AMAZON, [ben]);
    await ana.press('More');
    expect(await ana.press('Continue alone in private')).toContain('only interviewer');
    const notices = platform.posts.filter(({ reply }) => toPlainText(reply.blocks).includes('round alone'));
    expect(notices).toMatchObject([{ channelRef: { thread: ben.thread } }]);
  });

  it('stays on its last story while another interview is in the way', async () => {
    await startRound(START_AMAZON);
    await write(ana, 'next');
    ana.thread = 'other';
    await requestRound(ana, '/mock start problem=url-shortener');
    ana.thread = ben.thread;
    expect(await write(ana, 'next')).toContain('another interview in progress');
    expect(await write(ana, TEAM_STORY)).toContain('I’m listening');
  });

  it('starts from another feature’s button', async () => {
    ana.direct = true;
    expect(await ana.sendEvent({ kind: 'press', action: 'mock:amazon:chat:5' })).toContain('an Amazon round');
    expect((await site.store.behavioralRounds.get(1))?.state).toMatchObject({
      level: 5,
      amazon: { problem: 'chat' },
    });
  });

  it('moves to a direct message, and leaves nothing more in the channel', async () => {
    await startRound(START_AMAZON);
    const opening = ana.reply;
    platform.usersBlockingDms.add(ana.lastEvent!.user.id);
    expect(await ana.press('Continue in private')).toContain('can’t send you a direct message');
    platform.usersBlockingDms.clear();
    expect(await ana.press('Continue in private')).toContain('continues in your direct messages');
    await expectSameReplyAfterRestart();
    expect(platform.directMessages).toHaveLength(1);
    ana.reply = opening;
    expect(await ana.fill('Answer', { words: GOOD_STORY })).not.toMatch(/Brazil|Everyone/);
    expect(await ben.sendEvent({ kind: 'press', action: 'mock:star-join:1' })).toContain('someone else’s');
    Object.assign(ana, { direct: true, channel: `@${ana.lastEvent!.user.id}`, thread: undefined });
    expect(await write(ana, 'done')).toContain('back to the start');
    for (const words of ['next', 'next', 'I assume that links never expire.']) await write(ana, words);
    expect(await loadOwnInterview(ana)).toMatchObject({
      channelRef: { isDirect: true },
      state: { messageCount: 1 },
    });
  });
});

it('takes over when the partner disappears', async () => {
  await startRound();
  await ben.press('Join as partner');
  await write(ana, TEAM_STORY);
  expect(await ben.press('More')).not.toContain('Continue alone');
  await ana.press('More');
  const { action } = ana.button('Continue alone');
  await ben.sendEvent({ kind: 'press', action });
  expectRejection(ben.reply, 'candidate');
  await ana.sendEvent({ kind: 'press', action });
  expect(await write(ana, 'done')).toContain('back to the start');
  expect(await ben.sendEvent({ kind: 'press', action: 'mock:star-join:1' })).toContain('on their own');
});

it('gives the same reply and changes nothing when a restart replays an event', async () => {
  await startRound();
  for (const step of [
    () => write(ana, TEAM_STORY),
    () => ana.press('Done'),
    () => ana.runCommand('/mock end'),
    () => requestRound(ana),
    () => write(ana, 'end'),
    () => ana.press('End now'),
  ]) {
    await step();
    await expectSameReplyAfterRestart();
  }
});

it('never lets an abandoned round get in the way', async () => {
  await startRound();
  await ben.runCommand(START);
  expectRejection(ben.reply, 'in progress');
  await ben.runCommand('/mock start');
  expectRejection(ben.reply, 'in progress');
  expect(await requestRound(ana)).toContain('Your previous round has ended');
  now += 2 * HOUR_MS;
  expect(await requestRound(ben)).toContain('Story 1');
  now += 25 * HOUR_MS;
  expect(await write(ben, TEAM_STORY)).toContain('after a day without activity');
  await ana.runCommand('/mock status');
  expectRejection(ana.reply, 'in progress');
});

it('ends the round in this thread and leaves a system design interview elsewhere running', async () => {
  await startRound();
  ana.thread = 'other';
  await requestRound(ana, '/mock start');
  await requestRound(ana);
  expectRejection(ana.reply, 'running');
  ana.thread = ben.thread;
  expect(await ana.runCommand('/mock end')).toContain('end of the behavioral round');
  expect(await site.store.interviews.findActive((await ana.learner()).id)).toBeDefined();
});

it('keeps rounds and feedback when accounts are linked', async () => {
  await startRound();
  await ben.press('Join as partner');
  await write(ana, TEAM_STORY);
  await endRound(ben);
  await ben.fill('Give feedback', { feedback: 'Lead with the stakes.' });
  for (const user of [ana, ben]) {
    const other = new TestUser(() => site, `${user.name} at home`);
    await other.runCommand('/mock history');
    const [code = ''] = /\w{4}-\w{4}/.exec(await other.runCommand('/settings link')) ?? [];
    await user.linkAccount(code);
    expect(await exportData(other)).toContain('Lead with');
  }
});

it('ends a round when the bot is removed from the workspace', async () => {
  await startRound();
  await site.bot.workspaces!.onRemoved(ana.lastEvent!.channelRef);
  expect(await ana.runCommand('/mock history')).toContain('0 stories');
});

it('explains bad options, and neither warns nor invites a partner in a direct message', async () => {
  expect(await ana.runCommand('/mock start behavioral teamwork')).toContain('customer-obsession, ownership');
  expect(await ana.runCommand('/mock start round=design principle=ownership')).toContain(
    'only for behavioral',
  );
  ana.direct = true;
  const opening = await startRound('/mock start behavioral level=5');
  expect(opening).toContain('several teams');
  expect(opening).not.toMatch(/Anyone in this channel|Join as partner/);
});

it.each(Object.keys(platformStarters))('plays and assesses a story on %s', { tags: 'slow' }, async (name) => {
  const chat = await platformStarters[name]!(site.bot);
  onTestFinished(() => chat.close());
  Object.assign(site.services, { messenger: () => chat.adapter });
  const ada = chat.person('Ada');
  const waitFor = async (words: string) => {
    const seen = await ada.waitForMessages((all) => all.some(({ text }) => text.includes(words)));
    expect(seen.map(({ text }) => text).join('\n')).toContain(words);
    return seen.findLast(({ text }) => text.includes(words))!;
  };
  await ada.command('/mock start round=behavioral principle=ownership');
  const first = await waitFor('Ownership');
  if (first.buttons.includes('Start')) await ada.press(first, 'Start');
  const opening = await waitFor('Story 1 of 3');
  await ada.press(opening, 'Answer');
  await ada.getOpenForm();
  await ada.submit({ words: `${TEAM_STORY} ${'It was a long week. '.repeat(140)}` });
  await ada.press(await waitFor('I’m listening'), 'Done');
  expect((await waitFor('back to the start')).thread).toBe(opening.thread);
  await ada.mention('I profiled the service.', opening.thread);
  await ada.mention('done', opening.thread);
  await ada.press(await waitFor('personally do'), 'More');
  await ada.press(await waitFor('round is in progress'), 'End round');
  await confirmEnd(ada, 'End this round?');
  await ada.press(await waitFor('end of the behavioral round'), 'My debrief');
  await ada.press(await waitFor('Practice next'), 'Assess my story');
  await waitFor('A strong example (fictional)');
  await ada.choose(await waitFor('Tick one only if'), ['situation', 'action']);
  expect((await waitFor('still needs')).text).toMatch(
    inOrder('What worked', 'One real occasion', 'What to change'),
  );

  // The web driver reads only the channel and its threads.
  if (name === 'the web app') return;
  const writeDirectly = (words: string) =>
    name === 'Discord' ? (ada as DiscordTestUser).direct(words) : (ada as SlackTestUser).writeInThread(words);
  await ada.command(START_AMAZON);
  await ada.press(await waitFor('Tell two stories'), 'Start');
  await ada.press(await waitFor('Story 1 of 2'), 'Continue in private');
  await waitFor('continues in your direct messages');
  await ada.press(await waitFor('No other member can read'), 'Skip');
  expect((await waitFor('Story 2 of 2')).thread).toBeUndefined();
  await writeDirectly('next');
  expect((await waitFor('turn to the design')).thread).toBeUndefined();
  await writeDirectly('end');
  await waitFor('End the interview');
});
