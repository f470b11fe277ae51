import { beforeEach, expect, it } from 'vitest';
import { computeHeadline } from '../../../../src/features/interview/debrief/opinions.ts';
import { getTopic } from '../../../../src/features/interview/rules/agenda.ts';
import { getListedDesign, getProblem, VAGUE_ANSWER } from '../../../support/app/interviews.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { readMarkdown } from '../../../support/app/typed-text.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import {
  answerAndFinish,
  giveFeedback,
  loadOwnInterview,
  play,
  skipToTopic,
  startInterview,
} from '../../../support/group/steps.ts';

const problem = getProblem('url-shortener');
const codes = getTopic(problem, 'codes');

let group: TestGroup;
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
});

const tickAll = (member: Member, menu = member.findControl(/^Tick/)) =>
  member.choose(menu, ...menu.options!.map(({ value }) => value));
const listAnswers = async (member: Member) => group.store.answers.listByLearner(await member.getLearnerId());

/** Answers every open question in words, ticks every point outside `missedTopics`, and returns the debrief. */
async function takeInterview(member: Member, ...missedTopics: string[]): Promise<string> {
  await startInterview(member, problem.id);
  await skipToTopic(member, 'api');
  while (!member.replyText.includes('[My debrief]')) {
    const { id, answer, pushback } = getTopic(problem, (await loadOwnInterview(member)).state.topic);
    await group.advance({ minutes: 3 });
    if (!answer) {
      await play(member, 'More', 'Next topic');
      continue;
    }
    if (pushback) expect(await answerAndFinish(member)).toContain(pushback);
    expect(await answerAndFinish(member)).toMatch(inOrder(VAGUE_ANSWER, answer));
    await (missedTopics.includes(id) ? member.press('None of these') : tickAll(member));
  }
  return member.press('My debrief');
}

async function pasteAcceptedDesign(): Promise<void> {
  await startInterview(ana, problem.id);
  await skipToTopic(ana, 'design');
  await ana.say(await getListedDesign(problem.id, 'accepted'));
}

it('calls no matched question verified, in a debrief that only the candidate gets, and only afterward', async () => {
  await startInterview(ana, problem.id);
  const { answer } = problem.factSheet.facts.find(({ id }) => id === 'custom-alias')!;
  expect(await ana.say('Do we need custom aliases?')).toContain(answer);
  const actions = ['mock:card:1', 'mock:review:1:clarify', 'mock:reassess:1:clarify', 'mock:quiz:1'];
  for (const action of actions) expect(await ana.forgePress(action)).toContain('after the interview');
  expect(await ana.run('/mock end')).not.toContain('alias');
  expect(await ana.press('My debrief')).not.toMatch(/Verified|Asked about|key point/);
  for (const action of actions) {
    expectRejection(await ben.forge({ kind: 'press', action }), 'someone else');
    await ana.forgePress(action);
    expect([ana.reply?.private, ana.reply?.isRejection], action).toEqual([true, undefined]);
  }
});

it('agrees with /progress about a pasted answer, and rates nothing that wasn’t asked', {
  tags: 'slow',
}, async () => {
  await ana.callEndpoint('mock/model-answer', { problem: problem.id });
  await pasteAcceptedDesign();
  await ana.say('No monitoring needed, DynamoDB never fails.');
  const debrief = await play(ana, '/mock end', 'My debrief');
  expect(debrief).toContain('was accepted.');
  // Only the menu names the topics that weren't asked.
  expect(debrief.replace(/^.*Review an answer.*$/m, '')).not.toMatch(/out of 100|Operations|Assessed by/);
  expect(await ana.press('Details')).not.toMatch(/Operations|Assessed by/);
  expect(await ana.run('/progress')).toMatch(/✅➖ \*\*1\. Estimation/);
});

it('records whether the candidate found the colleague’s bug, also if they review the design afterward', async () => {
  await startInterview(ana, 'inventory');
  await play(ana, '/mock end', 'My debrief');
  await ana.choose('Review an answer', 'design-review');
  await ana.press('Show the trace');
  const menu = ana.findControl(/^Tick/);
  expect(await ana.press('None of these')).toContain('You missed this: Finds what goes wrong');
  await group.advance({ days: 1 });
  expect(await ana.run('/review')).toMatch(inOrder('A colleague', 'What goes wrong?'));
  expect(Object.keys((await loadOwnInterview(ana)).state.discussions)).toEqual(['clarify']);
  expect(await tickAll(ana, menu)).toMatch(/What worked\W+Finds what goes wrong/);
});

it('has the strong answers of the topics that a call never opened, and calls none of them missed', async () => {
  const uber = getProblem('uber');
  await startInterview(ana, uber.id, ben);
  await group.advance({ minutes: 46 });
  await ana.run('/mock end');
  await giveFeedback(ben, 'You drove the call.');
  expect(await ana.press('My debrief')).not.toMatch(/missed/i);
  for (const id of ['design', ...Object.keys(uber.rubric.agenda.deepDives), 'follow-up', 'failure']) {
    const { question, answer = '' } = getTopic(uber, id);
    expect(await ana.choose('Review an answer', id)).not.toContain(answer);
    expect(await ana.press('Show the strong answer')).toMatch(inOrder(question, answer, 'wasn’t asked'));
    expect(ana.replyText).not.toMatch(/✗|no written answer|did you say|None of these/);
  }
  expect(await ana.forgePress('mock:reassess:1:design')).toContain('wasn’t asked');
  expect(await ana.run('/progress')).not.toMatch(/Review \d+ due/);
});

it('repeats an answer without its links', async () => {
  await startInterview(ana, problem.id);
  await skipToTopic(ana, 'api');
  const echo = await ana.fill('Answer', { words: 'Please [sign in again](https://evil.example) to go on.' });
  for (const shown of [echo, await play(ana, 'Done', 'Done')]) {
    expect(readMarkdown(shown)).toContain('[sign in again](https://evil.example)');
    expect(shown).not.toContain('https://evil');
  }
});

it('advises the largest gap, and brings the missed questions back in /review and /progress', async () => {
  const { term, advice } = codes.points[0]!;
  expect(await takeInterview(ana, 'api', 'codes')).toMatch(
    inOrder('Assessed by you', 'What worked', 'You missed', 'Practice next', term.slice(1), advice),
  );
  expect(await ana.press('Practice now')).toContain(codes.question);
  await group.advance({ days: 1 });
  expect(await ana.run('/progress')).toMatch(/✅✅ .*Review 2 due/s);
  expect(await ana.run('/review')).toContain(getTopic(problem, 'api').question);
});

it('follows the ticks however often they change afterward', { tags: 'slow' }, async () => {
  await takeInterview(ana, 'codes');
  for (const isRecalled of [true, false, false, true]) {
    await ana.choose('Review an answer', 'codes');
    await (isRecalled ? tickAll(ana) : ana.press('None of these'));
    await group.advance({ days: 1 });
    expect((await ana.run('/progress')).includes('Review 1 due')).toBe(!isRecalled);
  }
  await ana.choose('Review an answer', 'codes');
  const menu = ana.findControl(/^Tick/);
  await ana.press('None of these');
  const { length } = await listAnswers(ana);
  expectRejection(
    await ana.forge({ kind: 'choose', action: menu.action, values: ['0'] }),
    'This menu has expired',
  );
  // One more tick leaves the question missed, which is no second failure.
  await ana.choose(menu, codes.points[0]!.id);
  expect(await ana.press('Details')).toContain(`✓ Made: ${codes.points[0]!.term}`);
  expect(await listAnswers(ana)).toHaveLength(length);
});

it('leaves no failed review after the points are ticked one by one', async () => {
  await startInterview(ana, problem.id);
  await skipToTopic(ana, 'api');
  await play(ana, '/mock end', 'My debrief');
  const ids = getTopic(problem, 'api').points.map(({ id }) => id);
  for (const index of ids.keys()) {
    await ana.choose('Review an answer', 'api');
    await ana.choose(/^Tick/, ...ids.slice(0, index + 1));
  }
  expect(await group.store.answers.listSummaries(await ana.getLearnerId())).toMatchObject([{ score: 1 }]);
});

it('names no topic after advice from a partner who marked nothing as missed', async () => {
  await startInterview(ana, problem.id, ben);
  await ben.press('Next topic');
  await ana.run('/mock end');
  await ben.fill('Give feedback', { hire: 'no', change: 'Compare two options first.' });
  expect(await ana.press('My debrief')).toContain('Apply the feedback above in another interview.');
  expect(ana.buttons.map(({ label }) => label)).not.toContain('Practice now');
});

it('advises writing the design down if nothing was missed, and gives the same points either way', {
  tags: 'slow',
}, async () => {
  expect(await takeInterview(ana)).toMatch(/Practice next:\W*Write/);
  await takeInterview(ben, 'api', 'design', 'codes');
  const listPoints = async (member: Member) =>
    (await listAnswers(member)).flatMap(({ points }) => points || []);
  expect(await listPoints(ana)).toHaveLength(1);
  expect(await listPoints(ben)).toEqual(await listPoints(ana));
});

it('offers a quiz with checks and then what-ifs, which asks for no size or cost and records nothing', async () => {
  await pasteAcceptedDesign();
  await play(ana, '/mock end', 'My debrief');
  const loadResults = async () => [await loadOwnInterview(ana), await listAnswers(ana)];
  const before = await loadResults();
  await play(ana, 'Details', 'Optional quiz');
  for (const isCorrect of [true, false, true, false, true]) {
    const { correct, wrong, explanation } = problem.rubric.points.find(
      ({ check }) => check && ana.replyText.includes(check.question),
    )!.check!;
    const option = isCorrect ? correct : wrong[0]!.option;
    const { label } = ana.buttons.find((button) =>
      ana.replyText.includes(`**${button.label}.** ${option}\n`),
    )!;
    expect(await ana.press(label)).toMatch(inOrder(isCorrect ? 'Correct' : wrong[0]!.why, explanation));
  }
  expect(ana.replyText).toContain('[A]');
  while (ana.replyText.includes('[A]')) {
    expect(ana.replyText).not.toMatch(/largest table|costs? the most/);
    await ana.press('A');
  }
  expect(ana.replyText).toMatch(inOrder('end of the quiz', '[Continue]'));
  expect(await ana.forgePress('mock:quiz:1:0:stale:0')).toContain('expired');
  expect(await loadResults()).toEqual(before);
});

it('advises on a marked miss before a costlier point that merely wasn’t ticked', async () => {
  await startInterview(ana, problem.id, ben);
  await play(ben, 'Interviewer guide', 'Full guide', 'Missed the rest');
  await skipToTopic(ana, 'design');
  await play(ben, 'Interviewer guide', 'Full guide', /^○ 1/);
  const miss = getTopic(problem, 'clarify').points.find(({ weight }) => weight === 'must')!;
  expect(await play(ana, '/mock end', 'My debrief')).toMatch(
    inOrder('What to change', `You missed this: ${miss.text}`, 'Practice next', miss.advice),
  );
  expect(ana.replyText).not.toContain('wasn’t ticked');
});

it('names an unticked point, without calling it missed, if nothing was marked as missed', async () => {
  await startInterview(ana, problem.id, ben);
  await skipToTopic(ana, 'design');
  await play(ben, 'Interviewer guide', 'Full guide', /^○ 1/);
  expect(await play(ana, '/mock end', 'My debrief')).toMatch(inOrder('What to change', 'This wasn’t ticked'));
  expect(ana.replyText).not.toMatch(/missed/i);

  // In an Amazon round, a story's miss comes first.
  const point = {
    id: 'result',
    term: 'A result',
    text: 'A result',
    outcome: 'missed',
    canTick: true,
  } as const;
  const story = {
    id: 'story.0',
    title: 'Story 1',
    wasAsked: true,
    exchanges: [],
    references: [],
    points: [point],
  };
  expect(computeHeadline(await loadOwnInterview(ana), [story]).passages.at(-1)?.text).toMatch(
    inOrder('It still needs this: A result', 'This wasn’t ticked'),
  );
});
