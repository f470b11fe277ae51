/** Tests a candidate who talks as they would to a person, with no language model. */

import { beforeEach, expect, it } from 'vitest';
import { getTopic, listEstimates } from '../../../../src/features/interview/rules/agenda.ts';
import { UNKNOWN_FACT_REPLY } from '../../../../src/features/interview/rules/facts.ts';
import { getProblem } from '../../../support/app/interviews.ts';
import { type Member, openSampleGroup } from '../../../support/group/index.ts';
import {
  answerAndFinish,
  loadOwnInterview,
  play,
  skipToTopic,
  startInterview,
} from '../../../support/group/steps.ts';

let ana: Member;
beforeEach(async () => {
  const refuseToWait = () => Promise.reject(new Error('Only a model’s reply is delayed.'));
  ana = (await openSampleGroup({ sleep: refuseToWait })).join('Ana');
});

const loadState = async () => (await loadOwnInterview(ana)).state;

async function startAt(problemId: string, topic: string) {
  await startInterview(ana, `problem=${problemId} level=4`);
  await skipToTopic(ana, topic);
  return getTopic(getProblem(problemId), topic);
}

it('keeps every message as part of the answer, and only now and then repeats Done', async () => {
  const { pushback, answer } = await startAt('notifications', 'api');
  const messages = [
    'Let me start with the write path.',
    'Give me a moment to think about that.',
    'not sure',
    'not sure. can i get a hint?',
    'hmm, i guess they would get another 200 and it sends twice. should i add a request id for that?',
    'i guess they get it twice. could store sent ids in redis',
    'The row may be there already. Skip it. Done.',
  ];
  const reminder = expect.stringMatching(/^I’m listening.*\[Done\] \[Answer\]/s);
  for (const expected of [pushback, answer]) {
    const replies: string[] = [];
    for (const message of messages) replies.push(await ana.say(message));
    expect(replies).toEqual([reminder, '', '', '', '', '', reminder]);
    expect(await ana.press('Done')).toContain(expected);
  }
  expect((await loadState()).discussions.api?.answer).toBe([...messages, ...messages].join('\n\n'));
});

it('acknowledges every form, and says where the rest of a long answer is', async () => {
  await startAt('chat', 'api');
  for (const words of ['First part.', ...Array<string>(4).fill('Second part. '.repeat(200))])
    expect(await ana.fill('Answer', { words })).toMatch(/^> \w+ part.*\[Done\]/s);
  await ana.press('Done');
  expect(await ana.press('Done')).toMatch(/First part.*Second part.*transcript has the rest/s);
});

it('skips a pushback that doesn’t apply, and offers the judge to someone who disputes the comparison', async () => {
  const { answer } = await startAt('online-auction', 'design');
  await answerAndFinish(ana);
  expect(await play(ana, 'More', 'Doesn’t apply')).toContain(answer);
  const afterthought = 'Mine is a different architecture. Does the log approach work or not?';
  expect(await ana.say(afterthought)).toMatch(/can’t judge prose.*\[Write it down\]/s);
  expect(await loadState()).toMatchObject({
    askedFacts: [],
    discussions: { design: { afterthought, pushback: 'not-applicable' } },
  });
});

it('gives no fact for a statement in Requirements, unless it comes through Ask', async () => {
  await startAt('chat', 'clarify');
  expect(await ana.say('receipts too\nlow latency')).toMatch(/^I’m listening/);
  await ana.press('More');
  await ana.fill('Ask', { question: 'low latency' });
  expect((await loadState()).askedFacts).toEqual(['latency']);
});

it('gives facts in Requirements and through Ask, which adds nothing to the answer', async () => {
  await startAt('hotel-booking', 'clarify');
  const question = "You didn't say how many hotels there are. And how far ahead can people book?";
  expect(await ana.say(question)).toMatch(/500,000 hotels.*365 days/s);
  await skipToTopic(ana, 'design');
  await ana.press('More');
  expect(await ana.fill('Ask', { question })).toMatch(/500,000 hotels.*365 days/s);
  await ana.press('More');
  expect(await ana.fill('Ask', { question: 'I like zebras.' })).toContain(UNKNOWN_FACT_REPLY);
  expect((await loadState()).discussions.design?.answer).toBe('');
});

it.each(['Done', 'Next topic'])(
  'shows the worked figures after %s, and verifies none in prose',
  async (label) => {
    const figures = '5 billion requests a day is about 580 requests per second. Suggestions are 15 GB.';
    await startAt('autocomplete', 'estimate');
    await ana.say(figures);
    const shown = await play(ana, 'More', label);
    for (const part of [
      figures,
      ...listEstimates(getProblem('autocomplete')).map(({ calculation }) => calculation),
      '**API**',
    ])
      expect(shown).toContain(part);
    expect(shown).not.toContain('✓');
    expect((await loadState()).estimates).toEqual([]);
  },
);

it('checks each figure in its own field, and saves none if one is unreadable', async () => {
  await startAt('autocomplete', 'estimate');
  await expect(ana.fill('Enter my figures', { figure0: '58k', figure1: 'a lot' })).rejects.toThrow(
    'saved nothing',
  );
  expect(await ana.fill('Enter my figures', { figure0: '580', figure1: '15 GB' })).toMatch(
    /✗ You entered 580.*✓ You entered 15 GB.*API/s,
  );
  expect((await loadState()).estimates).toEqual([
    { name: 'average request rate', outcome: 'wrong' },
    { name: 'size of the suggestions', outcome: 'right' },
  ]);
});

it('takes “continue” as Resume or Done, and asks before ending', async () => {
  await startAt('chat', 'clarify');
  for (const word of ['pause', 'continue', 'continue', 'End the interview.']) await ana.say(word);
  expect(await loadState()).toMatchObject({
    topic: 'estimate',
    messageCount: 0,
    clock: { status: 'running' },
  });
  expect(await ana.press('End now')).toContain('[My debrief]');
});

it('takes no typed control from people who interview each other', async () => {
  await startInterview(ana, 'chat', ana.group.join('Ben'));
  for (const word of ['Stop.', 'next', 'pause']) expect(await ana.say(word)).toBe('');
  expect(await loadState()).toMatchObject({
    topic: 'clarify',
    messageCount: 3,
    clock: { status: 'running' },
  });
});
