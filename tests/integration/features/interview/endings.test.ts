/**
 * Tests interviews whose thread is deleted or whose bot is removed. Other endings are covered in
 * commands.test.ts and pair-and-panel.test.ts.
 */

import { DAY_MS } from '@quorum/util';
import { beforeEach, expect, it } from 'vitest';
import { getRequirement } from '../../../support/app/interviews.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { loadOwnInterview, startInterview } from '../../../support/group/steps.ts';

const requirement = getRequirement('ticket-sales');

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana');
  await startInterview(ana, 'ticket-sales');
  await ana.say(requirement.question);
  group.chat.blockedChannels.set(ana.channelRef.channel, 'That thread is no longer there.');
});

it('pauses the timer and continues in a direct message when the thread is deleted', async () => {
  await group.advance({ minutes: 20 });
  const alone = ana.openDirectMessages();
  expect(alone.read()).toEqual([
    expect.stringMatching(
      /can no longer use the thread for your .* interview\. That thread is no longer there.*\[Resume\]/s,
    ),
  ]);
  // The timer stopped when the bot tried to announce that the first section's time was up.
  const { question, answer } = getRequirement('ticket-sales', 1);
  expect(await alone.say(question)).toContain(answer);
  expect(alone.replyText).toContain('40 min overall');
});

it('pauses when the bot is removed, ends after a week and keeps the transcript', async () => {
  group.chat.usersBlockingDms.add('Ana');
  await group.advance({ minutes: 20 });
  expect((await loadOwnInterview(ana)).state.clock.status).toBe('paused');
  // Ticking through each minute of the week would be slow.
  group.now += 8 * DAY_MS;
  await group.advance({ minutes: 1 });
  const { id, state } = await loadOwnInterview(ana);
  expect(state.clock).toMatchObject({ status: 'over', endReason: 'left' });
  expect(state.askedFacts).toContain(requirement.factId);
  const transcript = await group.store.interviews.getTranscript(id);
  expect(transcript.map(({ text }) => text)).toContain(requirement.question);
});
