import { HOUR_MS } from '@quorum/util';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { createBot } from '../../../../src/pipeline/index.ts';
import { confirmEnd } from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { openStore } from '../../../support/database/engine.ts';
import type { DiscordTestUser } from '../../../support/discord/users.ts';
import { allCommands, type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import {
  answerAndFinish,
  eraseData,
  linkAccounts,
  loadOwnInterview,
  play,
  startInterview,
  visitThread,
} from '../../../support/group/steps.ts';
import {
  createFakeInterviewerModel,
  type ScriptedTurn,
  startScriptedModelServer,
} from '../../../support/models/llm-server.ts';
import { connectMcpClient, getResultText } from '../../../support/platforms/mcp-client.ts';
import { platformStarters } from '../../../support/platforms/platforms.ts';
import type { TestChat } from '../../../support/platforms/test-chat.ts';
import { silentLog } from '../../../support/runner/log.ts';
import type { SlackTestUser } from '../../../support/slack/driver.ts';

const BEHAVIORAL = 'round=behavioral principle=bias for action';
const AMAZON = 'round=amazon problem=url-shortener level=4';
const TEAM_STORY = 'Our checkout was timing out. We added a cache. In the end, the pages were much faster.';
const EMPTY_STORY =
  'Last year I had a situation. My task was the task. I decided to do things and I looked at the data. As a result it improved by 50%. I worked with other teams. I learned a lot and next time I would do it differently.';
const GOOD_STORY =
  'our checkout metrics were green but people in Brazil couldnt pay. I pulled raw LB logs and saw 3% of their requests dropped at the WAF. I got the rule rolled back, which recovered about $40k a day. in hindsight I sat on the first tickets for 3 days';
const GAP = { kind: 'gap', quote: 'I sat on the first tickets', comment: 'Say what you do differently now.' };
const STRENGTH = { kind: 'strength', quote: 'I pulled raw LB logs', comment: 'You checked for yourself.' };
const END_ROUND = ['More', 'End round', 'End now'];

let group: TestGroup;
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
});

const startRound = (options = BEHAVIORAL, ...interviewers: Member[]) =>
  startInterview(ana, options, ...interviewers);
const exportData = async (member: Member) =>
  JSON.stringify(await group.store.learners.exportData(await member.getLearnerId()));

async function expectSameReplyAfterRestart(): Promise<void> {
  const { store, services } = group;
  const loadOutcome = async () => [
    ana.read(),
    await store.behavioralRounds.listByLearner(await ana.getLearnerId(), 10),
  ];
  const before = await loadOutcome();
  // This bot has no record of earlier deliveries, like one that crashed just before it stored its reply.
  const empty = await openStore('file::memory:');
  const restarted = { ...services, store: { ...store, deliveries: empty.deliveries } };
  const reply = await createBot(allCommands, restarted, silentLog).handle({
    ...ana.lastEvent!,
    crashedAttemptCount: 1,
  });
  await empty.close();
  expect(toPlainText(reply!.blocks)).toBe(ana.replyText);
  expect(await loadOutcome()).toEqual(before);
}

it('asks the standard follow-ups, and ends with a private self-assessment that is remembered', async () => {
  expect(await startRound()).toMatch(/Anyone in this channel can read[\s\S]*Story 1 of 3: Bias for Action/);
  expect(await ana.say('Hint')).toContain('couldn’t wait');
  expect(await ana.say('Our checkout was timing out.')).toContain('I’m listening');
  expect(await ben.say('Good luck!')).toBe('');
  expect(await ana.say('We added a cache.')).toContain('I’m listening');
  expect(await ana.press('Done')).toContain('back to the start');
  await ana.press('Answer');
  expect(ana.form.about).toContain('back to the start');
  expect(await ana.submit({ words: 'We were losing orders.' })).toContain('I’m listening');
  expect(await ana.say('That’s it.')).toContain('I’m listening');
  expect(await ana.say('Stop.')).toContain('End this round?');
  expect(await ana.say('done')).toContain('personally');
  expect(await answerAndFinish(ana, 'I wrote the cache.')).toContain('turned out to be wrong');
  expect(await ana.press('Skip')).toContain('from what to what');
  expect(await answerAndFinish(ana, 'The p99 went from 3 s to 400 ms.')).toContain('outside your own team');
  expect(await ana.press('Skip')).toContain('differently');
  expect(await ana.run('/mock status')).toContain('differently');
  expect(await answerAndFinish(ana, 'Add an alarm first.')).toContain('no more questions about this story');
  expect(await ana.press('Next story')).toContain('Story 2 of 3');

  const debrief = await play(ana, '/mock end', 'My debrief');
  const page = await ana.press('Assess my story');
  expect(ana.reply?.private).toBe(true);
  expect(page).toMatch(
    /timing out[\s\S]*no written answer[\s\S]*400 ms[\s\S]*example \(fictional\)[\s\S]*no score/,
  );
  expect(await ana.run('/mock history')).toMatch(/\*\*Bias for Action\*\* 1 story[\s\S]*\[My stories\]/);
  expect(await ana.choose('Open a behavioral round', '1')).toBe(debrief);

  const menu = ana.findControl(/^Tick/);
  const assess = (...values: string[]) => ana.choose(menu, ...values);
  const met = ['situation', 'action', 'principle-0', 'principle-1', 'principle-2', 'result', 'scope'];
  expect(await assess(...met)).toMatch(inOrder('What worked', 'still needs this: A specific thing'));
  expect(await exportData(ana)).toContain('"gaps":["reflection"]');
  expect(await assess(...met, 'reflection')).toContain('This story is ready');
  expect(await ana.run('/mock stories')).toContain('(1):** Bias for Action');
  expect(page).toContain('[Save to My stories]');
  expect(await exportData(ana)).not.toContain('Good luck');
  await eraseData(ana);
  expect(await ana.run('/mock history')).not.toContain('Bias for Action');
});

it('says nothing about an empty story that it would not say about a good one', async () => {
  const tell = async (member: Member, story: string) => {
    await member.run(`/mock start ${BEHAVIORAL}`);
    const replies = [await member.fill('Answer', { words: story })];
    for (let i = 0; i < 5; i++)
      replies.push(await member.press('Done'), await member.fill('Answer', { words: 'bananas own it' }));
    for (const label of [...END_ROUND, 'My debrief', 'Assess my story', 'None of these'])
      replies.push(await member.press(label));
    return replies.join('\n').replace(/^> .*/gm, '');
  };
  const empty = await tell(ana.openDirectMessages(), EMPTY_STORY);
  expect(empty).toMatch(/What exactly was the situation[\s\S]*personally do[\s\S]*What exactly changed/);
  expect(empty).not.toMatch(/complete|is ready/);
  expect(await tell(ben.openDirectMessages(), GOOD_STORY)).toBe(empty);
});

describe('with a language model', () => {
  /** The model gives these replies in order, and fails after the last. A 401 isn't retried. */
  async function connectModel(turns: ScriptedTurn[], modelName?: string) {
    const server = await startScriptedModelServer(() => turns.shift() ?? 401);
    onTestFinished(() => server.close());
    Object.assign(group.services, { interviewerModel: createFakeInterviewerModel(server, { modelName }) });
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
    expect(await ana.run('/mock status')).toContain('Why three days?');
    expect(await ana.say('I trusted the dashboard.')).toContain('Who objected?');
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
    for (const answer of ['One.', 'Two.', 'Three.', 'Four.']) await ana.say(answer);
    expect(await ana.say('Five.')).toContain('no more questions about this story');
    expect(requests).toHaveLength(7);
    await play(ana, ...END_ROUND, 'My debrief');
    expect(await ana.press('Assess my story')).toContain('Why three days?\n> I trusted the dashboard');
  });

  it('answers the candidate’s questions, and stops when it has heard enough', async () => {
    const requests = await connectModel(['It does.', 'Why wait?', 'Why three days?', { finish_story: {} }]);
    await startRound();
    expect(await ana.say('Does an internship count?')).toContain('It does.');
    await ana.say(GOOD_STORY);
    expect(await ana.say('What do you mean?')).toContain('Why three days?');
    expect(await ana.say('I trusted the dashboard.')).toMatch(/^I have no more questions/);
    expect(await ana.say('I also added an alarm.')).toMatch(/^I have no more questions/);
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
    await play(ana, ...END_ROUND);
    await expect(ben.press('My debrief')).rejects.toThrow('someone else’s round');
    expect(await ana.press('My debrief')).toMatch(/strong example.*gave no assessment/s);

    expect(await ana.press('My debrief')).toMatch(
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
    expect(await group.store.answers.listByLearner(await ana.getLearnerId(), 10)).toMatchObject([
      { points: 10 },
    ]);
    expect(await exportData(ana)).toContain(GAP.comment);
  });

  it('replaces its feedback once the story has grown', async () => {
    const [first, second] = [GAP, STRENGTH].map((note) => ({ give_feedback: { notes: [note] } }));
    await connectModel(['Why three days?', first, 'Since when?', second]);
    await startRound();
    await ana.fill('Answer', { words: GOOD_STORY });
    const open = () => ana.forgePress('mock:star-summary:1:0');
    expect(await open()).toContain(GAP.comment);
    await ana.say('I now read every ticket on the same day.');
    expect(await open()).toContain(STRENGTH.comment);
  });

  it('lets an assistant lead instead, with one call for each message', async () => {
    const requests = await connectModel([]);
    const { interviewerModel } = group.services;
    const connect = async () => {
      await group.restart();
      Object.assign(group.services, { interviewerModel });
      const mcp = await connectMcpClient(group.bot);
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
    const { state } = (await group.store.behavioralRounds.get(1))!;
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
    expect(await startRound(AMAZON)).toMatch(inOrder('is sent to a model server', 'Story 1 of 2'));
    await ana.fill('Answer', { words: GOOD_STORY });
    await play(ana, 'More', 'Next story', 'Skip');
    expect((await loadOwnInterview(ana)).state.interviewer.kind).toBe('model');
    expect(await play(ana, '/mock end', 'My debrief')).toMatch(
      inOrder('Amazon round', GAP.comment, 'only if you tell both'),
    );
  });

  it('lets an assistant lead an Amazon round', async () => {
    const mcp = await connectMcpClient(group.bot);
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
    await connectModel(['Why three days?', 401, '', '', 'How was it measured?']);
    await startRound();
    await ana.fill('Answer', { words: GOOD_STORY });
    expect(await ana.say('I trusted the dashboard.')).toMatch(/isn’t available[\s\S]*personally/);
    await expectSameReplyAfterRestart();
    expect(await ana.say('I read the logs.')).toMatch(/^What was your plan/);
    expect(await ana.say('Roll forward.')).toContain('How was it measured?');
    expect(await exportData(ana)).toMatch(/Brazil.*trusted the dashboard.*read the logs.*Roll forward/);
  });

  it('says once in a round that the model is away, and exports no question that is still to come', async () => {
    await connectModel([401, 401]);
    await startRound();
    expect(await ana.fill('Answer', { words: GOOD_STORY })).toContain('language model');
    await ana.say('next');
    expect(await ana.fill('Answer', { words: GOOD_STORY })).not.toContain('language model');
    const { state } = (await group.store.behavioralRounds.get(1))!;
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
    await ana.say(GOOD_STORY);
    await ben.press('Partner guide');
    await ben.choose('Ask a follow-up', 'situation');
    await play(ben, 'More', 'Leave');
    expect((await group.store.behavioralRounds.get(3))?.partner).toBeUndefined();
    for (const id of [1, 2, 3]) await ana.forgePress(`mock:star-summary:${id}`);
    for (const id of [1, 2, 3])
      expectRejection(
        await ana.forge({ kind: 'submit', action: `mock:star-ask:${id}`, fields: { question: 'Well?' } }),
        'none to ask',
      );
    expect([...first, ...second]).toEqual([]);
  });

  it.each([true, false])(
    'sends a story with a question only if it was told to the model (%s)',
    async (wasTold) => {
      if (wasTold) await connectModel([]);
      await startRound(AMAZON);
      await ana.fill('Answer', { words: GOOD_STORY });
      for (const words of ['next', 'next']) await ana.say(words);
      await ana.run('/mock end');
      // The debrief offers Ask only with a model. Its own request goes to a server that isn't checked.
      await connectModel([]);
      await ana.press('My debrief');
      await ana.press('Details');
      const requests = await connectModel(['Say more.']);
      expect(await ana.fill(/^Ask/, { question: 'Well?' })).toContain('Say more.');
      expect(JSON.stringify(requests).includes('Brazil')).toBe(wasTold);
    },
  );
});

it('lets a partner drive the round and leave feedback, which follows its author’s data', async () => {
  await startRound();
  const join = ben.findControl('Join as partner');
  await ben.press(join);
  await expect(group.join('Cem').press(join)).rejects.toThrow('partner');
  await expect(ana.press('Partner guide')).rejects.toThrow('Only the');
  expect(await ana.say(TEAM_STORY)).toBe('');
  for (const words of ['Stop.', 'next']) expect(await ben.say(words)).toBe('');
  expect(await ben.press('Partner guide')).toMatch(inOrder('story 1 of 3', 'personally'));

  const menu = ben.findControl('Ask a follow-up');
  await ben.choose(menu, 'result');
  expect(ben.replyText).not.toContain('changed in the end');
  expect(await ben.choose(menu, 'action')).toMatch(inOrder('posted nothing', 'back to the start'));
  expect(ana.read().at(-1)).toContain('changed in the end');
  await play(ben, ...END_ROUND);
  expect(await ben.fill('Give feedback', { feedback: 'Lead with the stakes.' })).not.toContain('stakes');
  await expect(ben.press('My debrief')).rejects.toThrow('candidate');
  expect(await ana.press('My debrief')).toMatch(/Feedback from Ben.*\n> Lead with/);

  expect(await exportData(ana)).toMatch(/timing out[\s\S]*Lead with/);
  expect(await exportData(ben)).toContain('Lead with');
  expect(await exportData(ben)).not.toContain('timing out');
  await eraseData(ben);
  expect(await exportData(ana)).toContain('timing out');
  expect(await exportData(ana)).not.toContain('Lead with');
  await eraseData(ana);
  expect(await group.store.behavioralRounds.get(1)).toBeUndefined();
});

describe('an Amazon round', () => {
  it('times two stories, goes on to a 30-minute design across a restart, and has one debrief', async () => {
    expect(await startRound(AMAZON)).toMatch(
      inOrder('can read', 'Continue in private', '55 minutes', 'Story 1 of 2'),
    );
    await answerAndFinish(ana, GOOD_STORY);
    expect(await ana.say('pause')).toContain('can’t be paused');
    await group.advance({ minutes: 27 });
    expect(ana.read().filter((text) => text.includes('Time is up'))).toHaveLength(1);
    await answerAndFinish(ana);
    expect(await answerAndFinish(ana)).toContain('no more questions about this story');
    await ana.press('Next story');
    await ana.say(TEAM_STORY);
    await ana.press('More');
    const startDesign = ana.findControl('Start the design');
    expect(await ana.say('next')).toMatch(inOrder('turn to the design', 'Senior', '30 minutes'));
    await expectSameReplyAfterRestart();
    await expect(ana.press(startDesign)).rejects.toThrow('moved on to the design');
    await ana.say('I assume that links never expire.');
    expect(await play(ana, '/mock end', 'My debrief')).toMatch(inOrder('Amazon round', 'Practice next'));
    expect(await ana.choose('Review an answer', 'story.0')).toContain('Brazil');
    expect(await ana.run('/mock history')).not.toContain('Behavioral rounds');
    const { state } = await loadOwnInterview(ana);
    expect(state).toMatchObject({ topic: 'clarify', messageCount: 1 });
    expect(ana.replyText).toContain('counted for its stories');
  });

  it('keeps its panel for the design', async () => {
    const cem = group.join('Cem');
    expect(await startRound(AMAZON, ben, cem)).toMatch(/Ben.*Cem.* are interviewing/);
    await ben.press('Next story');
    expect(await cem.press('Start the design')).toContain('Requirements (1 of');
    expect(ana.read().at(-1)).toMatch(inOrder('30 minutes', 'are interviewing'));
    await ana.run('/mock end');
    await cem.press('Give feedback');
    expect(cem.form.about).toContain('in the stories');
    await cem.submit({ hire: 'yes', change: 'Lead with the stakes.' });
    expect(await ana.press('My debrief')).toContain('Lead with the stakes');
  });

  it('goes on with whoever remains when an interviewer leaves the stories', async () => {
    const cem = group.join('Cem');
    await startRound(AMAZON, ben, cem);
    for (const [member, partnerAfter] of [
      [ben, 'Cem'],
      [cem, undefined],
    ] as const) {
      expect(await play(member, 'More', 'Leave')).toContain('You have left');
      expect((await group.store.behavioralRounds.get(1))?.partner?.name).toBe(partnerAfter);
    }
    expect(ana.read().at(-1)).toMatch(inOrder('@Ana', 'Cem', 'I’ll ask'));
  });

  it('tells both sides that going private leaves the interviewers behind', async () => {
    await startRound(AMAZON, ben);
    expect(await play(ana, 'More', 'Continue alone in private')).toContain('only interviewer');
    const notices = ben.messages.filter(({ blocks }) => toPlainText(blocks).includes('round alone'));
    expect(notices).toMatchObject([{ channelRef: visitThread(ben).channelRef }]);
  });

  it('stays on its last story while another interview is in the way', async () => {
    await startRound(AMAZON);
    await ana.say('next');
    await startInterview(ana.visit({ channel: 'other' }), 'problem=url-shortener');
    await expect(ana.say('next')).rejects.toThrow('another interview in progress');
    expect(await ana.say(TEAM_STORY)).toContain('I’m listening');
  });

  it('starts from another feature’s button', async () => {
    expect(await ana.openDirectMessages().forgePress('mock:amazon:chat:5')).toContain('an Amazon round');
    expect((await group.store.behavioralRounds.get(1))?.state).toMatchObject({
      level: 5,
      amazon: { problem: 'chat' },
    });
  });

  it('moves to a direct message, and leaves nothing more in the channel', async () => {
    await startRound(AMAZON);
    const answer = ana.findControl('Answer');
    group.chat.usersBlockingDms.add('Ana');
    await expect(ana.press('Continue in private')).rejects.toThrow('can’t send you a direct message');
    group.chat.usersBlockingDms.clear();
    expect(await ana.press('Continue in private')).toContain('continues in your direct messages');
    await expectSameReplyAfterRestart();
    expect(group.chat.directMessages).toHaveLength(1);
    await ana.fill(answer, { words: GOOD_STORY });
    expect(ana.replyText + ben.read().join()).not.toMatch(/Brazil|Everyone/);
    expect(await ben.forgePress('mock:star-join:1')).toContain('someone else’s');
    const alone = ana.openDirectMessages();
    expect(await alone.say('done')).toContain('back to the start');
    for (const words of ['next', 'next', 'I assume that links never expire.']) await alone.say(words);
    expect(await loadOwnInterview(ana)).toMatchObject({
      channelRef: { isDirect: true },
      state: { messageCount: 1 },
    });
  });
});

it('takes over when the partner disappears', async () => {
  await startRound();
  await ben.press('Join as partner');
  await ana.say(TEAM_STORY);
  expect(await ben.press('More')).not.toContain('Continue alone');
  await ana.press('More');
  await expect(ben.press(ana.findControl('Continue alone'))).rejects.toThrow('candidate');
  await ana.press('Continue alone');
  expect(await ana.say('done')).toContain('back to the start');
  expect(await ben.forgePress('mock:star-join:1')).toContain('on their own');
});

it('gives the same reply and changes nothing when a restart replays an event', async () => {
  await startRound();
  for (const step of [
    () => ana.say(TEAM_STORY),
    () => ana.press('Done'),
    () => ana.run('/mock end'),
    () => startRound(),
    () => ana.say('end'),
    () => ana.press('End now'),
  ]) {
    await step();
    await expectSameReplyAfterRestart();
  }
});

it('never lets an abandoned round get in the way', async () => {
  await startRound();
  [ana, ben] = [visitThread(ana), visitThread(ben)];
  for (const options of [BEHAVIORAL, ''])
    await expect(ben.run(`/mock start ${options}`)).rejects.toThrow('in progress');
  expect(await startRound()).toContain('Your previous round has ended');
  await group.advance({ hours: 2 });
  expect(await startInterview(ben, BEHAVIORAL)).toContain('Story 1');
  // The bot is down, so the next message is what finds that the round has expired.
  group.now += 25 * HOUR_MS;
  expect(await ben.say(TEAM_STORY)).toContain('after a day without activity');
  await expect(ana.run('/mock status')).rejects.toThrow('in progress');
});

it('ends the round in this thread and leaves a system design interview elsewhere running', async () => {
  await startRound();
  const elsewhere = ana.visit({ channel: 'other' });
  await startInterview(elsewhere, '');
  await expect(startInterview(visitThread(elsewhere), BEHAVIORAL)).rejects.toThrow('running');
  expect(await visitThread(ana).run('/mock end')).toContain('end of the behavioral round');
  expect(await group.store.interviews.findActive(await ana.getLearnerId())).toBeDefined();
});

it('keeps rounds and feedback when accounts are linked', async () => {
  await startRound();
  await ben.press('Join as partner');
  await ana.say(TEAM_STORY);
  await play(ben, ...END_ROUND);
  await ben.fill('Give feedback', { feedback: 'Lead with the stakes.' });
  for (const member of [ana, ben]) {
    const other = group.join(`${member.user.name} at home`, {}, { platform: 'page' });
    await linkAccounts(other, member);
    expect(await exportData(other)).toContain('Lead with');
  }
});

it('ends a round when the bot is removed from the workspace', async () => {
  await startRound();
  await group.bot.workspaces!.onRemoved(ana.channelRef);
  expect(await ana.run('/mock history')).toContain('0 stories');
});

it('explains bad options, and neither warns nor invites a partner in a direct message', async () => {
  await expect(ana.run('/mock start behavioral teamwork')).rejects.toThrow('customer-obsession, ownership');
  await expect(ana.run('/mock start round=design principle=ownership')).rejects.toThrow(
    'only for behavioral',
  );
  const opening = await ana.openDirectMessages().run('/mock start behavioral level=5');
  expect(opening).toContain('several teams');
  expect(opening).not.toMatch(/Anyone in this channel|Join as partner/);
});

it.each(Object.keys(platformStarters))('plays and assesses a story on %s', { tags: 'slow' }, async (name) => {
  await group.restart({ messenger: () => chat.adapter });
  const chat: TestChat = await platformStarters[name]!(group.bot);
  onTestFinished(() => chat.close());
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
  await ada.command(`/mock start ${AMAZON}`);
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
