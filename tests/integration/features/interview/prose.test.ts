/** Tests a candidate who talks as they would to a person, with no language model. */

import { afterEach, beforeEach, expect, it } from 'vitest';
import design from '../../../../src/features/design/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import {
  loadOwnInterview,
  skipToStage,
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

it('keeps a spoken design and its section, and says once how to write it down', async () => {
  await skipToStage(ana, 'design');
  const first =
    'Reserve is one transaction: insert the booking as held with a ten minute expiry, and decrement inventory only if rooms is above zero.';
  const others = [
    'On pay I authorize the card, flip held to confirmed with a conditional update, and capture off the change stream. If the flip fails I void.',
    'And a sweeper expires holds every minute and gives the room back in the same transaction.',
    'When a guest cancels, I give the room back.',
    'The row may be there already. Skip it. Done.',
    'I’m not sure. Maybe a lock.',
    'One table.',
    'That’s all.',
  ];
  expect(await writeInThread(ana, first)).toMatch(/written down.*Menus.*SQL.*An example/s);
  expect(await ana.press('Notation help')).toContain('on like:');
  for (const message of others) expect(await writeInThread(ana, message), message).toMatch(/^Noted/);
  const { id, state } = await loadOwnInterview(ana);
  expect(state).toMatchObject({ stage: 'design', openQuestion: { kind: 'design' } });
  const transcript = await site.store.interviews.getTranscript(id);
  expect(transcript.flatMap(({ speaker, text }) => (speaker === 'candidate' ? text : []))).toEqual([
    first,
    ...others,
  ]);
  await writeInThread(ana, 'That’s my design. Let’s move on.');
  expect((await loadState()).stage).toBe('dive');
});

it('stays in every section, however much is said', async () => {
  for (const stage of ['clarify', 'estimate', 'api', 'data', 'design', 'dive', 'failure', 'wrap'] as const) {
    await skipToStage(ana, stage);
    for (let i = 0; i < 4; i++) await writeInThread(ana, 'I would go about it in the most ordinary way.');
    expect(await loadState()).toMatchObject({ stage, checks: [] });
  }
});

it('answers a question about the notation with its help, and takes tables in SQL', async () => {
  await skipToStage(ana, 'data');
  for (const question of [
    "What's the format for that? I've never used your notation.",
    'Can I just use SQL?',
    'I don’t know how to write that.',
  ])
    expect(await writeInThread(ana, question), question).toMatch(
      /^Here is how.*Design notation.*What do you store/s,
    );
  expect(await writeInThread(ana, 'CREATE TABLE bookings (id BIGINT PRIMARY KEY);')).toContain(
    'Your design now has `bookings`',
  );
});

it('goes on to the estimates after a recap, but only once the candidate is ready', async () => {
  for (const message of [
    'I don’t think I have everything I need.',
    'Let me do some numbers. How many hotels are there?',
    'I’ll do the math later.',
  ]) {
    await writeInThread(ana, message);
    expect((await loadState()).stage, message).toBe('clarify');
  }
  await writeInThread(
    ana,
    "Cool, I think I've got what I need. So to recap: search can be stale, booking has to be strongly consistent, reads dominate. Let me do some quick numbers.",
  );
  expect((await loadState()).stage).toBe('estimate');
});

it.each(['clarify', 'design'] as const)('answers an indirect question in the %s stage', async (stage) => {
  await skipToStage(ana, stage);
  expect(
    await writeInThread(ana, "You didn't say how many hotels there are. And how far ahead can people book?"),
  ).toMatch(/500,000 hotels.*365 days/s);
});
