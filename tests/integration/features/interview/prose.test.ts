/** Tests a candidate who talks as they would to a person, with no language model. */

import { afterEach, beforeEach, expect, it } from 'vitest';
import design from '../../../../src/features/design/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import {
  loadOwnInterview,
  skipToTopic,
  startMockInterview,
  writeInThread,
} from '../../../support/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [mock, design], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
  await startMockInterview(ana, 'hotel-booking');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

const loadState = async () => (await loadOwnInterview(ana)).state;

it('answers a question about the notation with its help', async () => {
  await skipToTopic(ana, 'design');
  for (const question of [
    "What's the format for that? I've never used your notation.",
    'What is the syntax?',
    'I don’t know how to write that down.',
  ])
    expect(await writeInThread(ana, question), question).toMatch(/Design notation/);
  expect((await loadState()).step.kind).toBe('question');
});

it('goes on to the estimates after a recap, but only once the candidate is ready', async () => {
  for (const message of [
    'I don’t think I have everything I need.',
    'Let me do some numbers. How many hotels are there?',
    'I’ll do the math later.',
  ]) {
    await writeInThread(ana, message);
    expect((await loadState()).topic, message).toBe('clarify');
  }
  await writeInThread(
    ana,
    "Cool, I think I've got what I need. So to recap: search can be stale, booking has to be strongly consistent, reads dominate. Let me do some quick numbers.",
  );
  expect((await loadState()).topic).toBe('estimate');
});

it.each(['clarify', 'design'] as const)('answers an indirect question in the %s stage', async (stage) => {
  await skipToTopic(ana, stage);
  expect(
    await writeInThread(ana, "You didn't say how many hotels there are. And how far ahead can people book?"),
  ).toMatch(/500,000 hotels.*365 days/s);
});

it('never takes a question for an answer', async () => {
  await skipToTopic(ana, 'design');
  for (const question of [
    'why 13% and not 6%? its 1 of 16',
    'wait i thought pricing was out of scope?',
    'how so',
  ]) {
    await writeInThread(ana, question);
    const { step, discussions } = await loadState();
    expect([step.kind, discussions.design?.answer], question).toEqual(['question', '']);
  }
});

it('stays in the design when an answer only contains a word such as “skip”', async () => {
  await skipToTopic(ana, 'design');
  const message = 'The row may be there already. Skip it. Done.';
  await writeInThread(ana, message);
  expect(await loadState()).toMatchObject({ topic: 'design', discussions: { design: { answer: message } } });
  await writeInThread(ana, 'That’s my design. Let’s move on.');
  expect((await loadState()).step.kind).toBe('self-assessment');
});

it.each(['I’m not sure. Maybe a lock.', 'Maybe a lock on the room’s row?'])(
  'takes the guess “%s” for an answer',
  async (guess) => {
    await skipToTopic(ana, 'design');
    await writeInThread(ana, guess);
    expect(await loadState()).toMatchObject({ topic: 'design', step: { kind: 'pushback' } });
  },
);
