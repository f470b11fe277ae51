/** What every kind of round has in common: time calls, outages, lost threads, reminders and `/mock status`. */

import { formatCountWithNoun, MINUTE_MS } from '@quorum/util';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { eraseData, holdInterview, play, startInterview } from '../../../support/group/steps.ts';

const ROUNDS = ['chat', 'behavioral', 'amazon'];

let group: TestGroup;
let ana: Member;
let ben: Member;

beforeEach(async () => {
  group = await TestGroup.open();
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
});

const readMatching = (member: Member, words: string) => member.read().filter((one) => one.includes(words));
const readDirect = () => ana.openDirectMessages().read();

/** Makes the platform refuse the messages that contain these words, until the result is called. */
function refuse(words: string): () => void {
  const post = group.chat.post.bind(group.chat);
  const spy = vi
    .spyOn(group.chat, 'post')
    .mockImplementation((place, reply) =>
      toPlainText(reply.blocks).includes(words)
        ? Promise.reject(new Error('Bad Gateway'))
        : post(place, reply),
    );
  return () => {
    spy.mockRestore();
    expect(group.errors.splice(0)).not.toEqual([]);
  };
}

describe('a message that fails to post', () => {
  it.each([
    ['chat', 77],
    ['behavioral', 24 * 60 + 2],
  ])('still closes a solo %s round, once', async (options, minutes) => {
    await startInterview(ana, options);
    await ana.say('Let me think.');
    const recover = refuse('My debrief');
    await group.advance({ minutes });
    recover();
    expect(readMatching(ana, 'My debrief')).toEqual([]);
    await group.advance({ hours: 2 });
    expect(readMatching(ana, 'My debrief')).toEqual([ana.read().at(-1)]);
  });

  it.each([
    [[], 1],
    [['More', 'Next topic'], 0],
  ])('calls time later, but only if that is still true after %j', async (steps, count) => {
    await startInterview(ana, 'chat');
    const recover = refuse('Time is up');
    await group.advance({ minutes: 5 });
    recover();
    await play(ana, ...steps);
    await group.advance({ minutes: 2 });
    expect(readMatching(ana, 'Time is up')).toHaveLength(count);
  });
});

it('says which interview has ended if the next one has begun in the same conversation', async () => {
  const direct = ana.openDirectMessages();
  await direct.run('/mock start chat');
  const recover = refuse('My debrief');
  await group.advance({ minutes: 77 });
  await direct.run('/mock start payments');
  recover();
  await group.advance({ minutes: 2 });
  expect(direct.read().at(-1)).toMatch(/^Your earlier .* interview has ended/);
});

describe('an outage', () => {
  async function goOffline(minutes: number) {
    await group.advance({ minutes: 2 });
    group.now += minutes * MINUTE_MS;
    await group.restart();
    await group.tick();
  }

  it.each([30, 90, 26 * 60])('offers %i minutes back to the stories, alone or in a pair', async (minutes) => {
    const cho = group.join('Cho', {}, { channel: 'solo' });
    await startInterview(cho, 'amazon');
    await startInterview(ana, 'amazon', ben);
    await goOffline(minutes);
    for (const member of [ana, cho]) {
      expect(member.read().at(-1)).toContain(`I was offline for ${formatCountWithNoun(minutes, 'minute')}`);
      expect(readMatching(member, 'Time is up')).toEqual([]);
    }
    await group.advance({ minutes: 1 });
    for (const member of [ana, cho]) {
      const restore = member.findControl('Restore lost time');
      await member.press(restore);
      await expect(member.press(restore)).rejects.toThrow('no lost time');
      expect(await member.run('/mock status')).toContain('due to start in 22 minutes');
    }
    await group.advance({ minutes: 22 });
    for (const member of [ana, cho]) expect(member.read().at(-1)).toContain('Time is up for the stories');
  });

  it('goes unmentioned in a round without a timer', async () => {
    await startInterview(ana, 'behavioral');
    await goOffline(30);
    expect(readMatching(ana, 'offline')).toEqual([]);
  });
});

describe('a lost thread', () => {
  async function loseThread(options: string, ...interviewers: Member[]) {
    await startInterview(ana, options, ...interviewers);
    await ana.say('Let me think.');
    group.chat.blockedChannels.set('general', 'I may not post here.');
    await group.advance({ minutes: 30 });
    expect(readDirect()).toEqual([expect.stringMatching(/no longer use the thread.*is paused/)]);
  }

  it.each(ROUNDS)('moves a solo %s round to a direct message', async (options) => {
    await loseThread(options);
    await ana.openDirectMessages().say('I’m back, and I have more to say.');
    expect(JSON.stringify(await group.store.learners.exportData(await ana.getLearnerId()))).toContain(
      'I’m back',
    );
    expect(await ana.run('/mock status')).not.toContain('Time is up for the stories');
  });

  it.each(ROUNDS)('tells the candidate of a pair’s %s round once', (options) => loseThread(options, ben));
});

describe('stories whose thread is lost', () => {
  const block = () => group.chat.blockedChannels.set('general', 'I may not post here.');

  it('leave a direct message to the interview that is running there', async () => {
    await startInterview(ana, 'behavioral');
    const direct = ana.openDirectMessages();
    await direct.run('/mock start chat');
    block();
    await group.advance({ minutes: 6 });
    expect(readMatching(direct, 'no longer use')).toEqual([expect.not.stringContaining('Reply here')]);
    await direct.say('How large is a group?');
    expect(JSON.stringify(await group.store.interviews.getTranscript(1))).toContain('How large');
  });

  it('stay where they are if the candidate went on before the notice got out', async () => {
    await startInterview(ana, 'amazon');
    block();
    const recover = refuse('no longer use');
    await group.advance({ minutes: 6 });
    group.chat.blockedChannels.clear();
    await ana.say('Let me think.');
    recover();
    await group.advance({ minutes: 10 });
    expect(readDirect()).toEqual([]);
  });

  it('resume for a pair once it is back, and report a second loss', async () => {
    await startInterview(ana, 'amazon', ben);
    block();
    await group.advance({ minutes: 8 });
    expect(await ben.run('/mock status')).toContain('paused');
    group.chat.blockedChannels.clear();
    await group.advance({ minutes: 4 });
    expect(await ben.run('/mock status')).toContain('due to start in 18 minutes');
    block();
    await group.advance({ minutes: 5 });
    expect(readDirect()).toHaveLength(2);
  });
});

describe('feedback', () => {
  const readReminders = () =>
    group.chat.posts.filter(({ reply }) => /A reminder/.test(toPlainText(reply.blocks)));

  it.each(ROUNDS)('is asked for once more after a %s round', async (options) => {
    await holdInterview(ana, options, ben);
    await group.advance({ hours: 2 });
    expect(readReminders()).toEqual([]);
    await group.advance({ hours: 26 });
    expect(readReminders()).toMatchObject([{ notified: ['Ben'] }]);
  });

  it('isn’t asked of a partner who has erased their data, and the candidate keeps their button', async () => {
    await holdInterview(ana, 'behavioral', ben);
    await eraseData(ben);
    await group.advance({ hours: 28 });
    expect([readReminders(), readMatching(ana, '[My debrief]').length]).toEqual([[], 1]);
  });

  it('isn’t asked for again once the stories have it', async () => {
    await holdInterview(ana, 'behavioral', ben);
    await ben.fill('Give feedback', { feedback: 'Say what you did yourself.' });
    await group.advance({ hours: 28 });
    expect(readReminders()).toEqual([]);
  });
});

describe('/mock status', () => {
  it.each([
    ['chat', 'Interviewer guide'],
    ['behavioral', 'Partner guide'],
    ['amazon', 'Partner guide'],
  ])('leads the interviewer of a %s round to their guide, from anywhere', async (options, guide) => {
    await startInterview(ana, options, ben);
    const thread = ben.findControl(guide).message.channelRef;
    for (const member of [ben, ben.visit(thread), ben.openDirectMessages()]) {
      expect(await member.run('/mock status')).toContain(`[${guide}]`);
      expect(await member.press(guide)).toContain('guide');
    }
    expect(await ben.run('/mock end')).toMatch(/\[End (interview|round)\]/);
    await expect(group.join('Cho').run('/mock status')).rejects.toThrow('don’t have an interview');
    group.chat.nonMembers.add('Ben');
    await expect(ben.openDirectMessages().run('/mock status')).rejects.toThrow('don’t have an interview');
  });

  it('follows a later seat, whereas /mock end keeps to the member’s own round', async () => {
    await startInterview(ben, 'payments');
    await group.advance({ minutes: 1 });
    await startInterview(ana, 'chat', ben);
    expect(await ben.run('/mock status')).toContain('[Interviewer guide]');
    expect(await ben.run('/mock end')).toContain('[My debrief]');
  });

  it('prefers the round in this thread to one that started later', async () => {
    await startInterview(ana, 'chat', ben);
    const thread = ben.visit(ben.findControl('Interviewer guide').message.channelRef);
    await group.advance({ minutes: 1 });
    await ben.openDirectMessages().run('/mock start behavioral');
    expect(await ben.run('/mock status')).toContain('Your behavioral round');
    expect(await thread.run('/mock status')).toContain('**Ben** is interviewing **Ana**');
  });
});
