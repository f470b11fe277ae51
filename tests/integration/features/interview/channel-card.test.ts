import { beforeEach, describe, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import type { WaitingRoom } from '../../../../src/features/interview/api.ts';
import { getProblem } from '../../../support/app/interviews.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type ChatMessage, listControls } from '../../../support/group/chat.ts';
import { TestGroup } from '../../../support/group/index.ts';
import type { Member } from '../../../support/group/member.ts';
import { eraseData, play, startInterview } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;

const listPublic = () =>
  group.chat.messages.filter(({ onlyFor, channelRef }) => !onlyFor && !channelRef.isDirect);
const listCards = () => listPublic().filter(({ channelRef }) => !channelRef.thread);
const read = (messages: ChatMessage[]) => messages.map(({ blocks }) => toPlainText(blocks));
const readCard = () => read(listCards()).join('\n');
const readDirect = (member: Member) => member.openDirectMessages().read();
const readMentions = ({ user }: Member) =>
  read(listPublic().filter(({ notified }) => notified.includes(user.id)));

beforeEach(async () => {
  group = await TestGroup.open({ platform: 'slack' });
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
  group.afterStep = async () => {
    for (const card of listCards()) expect(listControls(card).length).toBeLessThanOrEqual(5);
  };
});

async function pairUp(...members: Member[]) {
  for (const member of members) await play(member, '/season', 'Interview in this channel');
}

/** Books a time that is 26 hours away. */
async function book() {
  await ben.press('Propose a time');
  await ben.fill('Choose a time', { day: '2027-03-02', time: '10:00' });
  expect(readCard()).not.toContain('[Start]');
  await ana.press('Accept');
}

it('keeps one message from the invitation to the end, and leaves earlier talk out of the interview', async () => {
  await ana.run('/mock start chat @Ben');
  expect(readMentions(ben)).toHaveLength(1);
  await book();
  await ana.say('See you tomorrow!');
  await group.advance({ hours: 26 });
  await ana.press('Start');
  expect(readCard()).toMatch(/with \*\*Ben.*in progress\.$/);
  await ana.say('How large is a group?');
  await ana.run('/mock end');
  expect(read(listCards())).toEqual(['**Ben** interviewed **Ana**: *Chat (WhatsApp)*.']);
  expect(read(listPublic()).join()).not.toMatch(/\[(Start|Accept)\]/);
  const transcript = JSON.stringify(await group.store.interviews.getTranscript(1));
  expect([transcript.includes('How large'), transcript.includes('See you')]).toEqual([true, false]);
});

it('leaves one message for each of six pairs', async () => {
  await pairUp(...Array.from({ length: 12 }, (_, i) => group.join(`Member${i}`)));
  expect(listCards()).toHaveLength(6);
});

it('pairs a member with someone who is waiting after /mock start', async () => {
  await ana.run('/mock start');
  await pairUp(ben);
  expect(read(listCards())).toEqual([
    expect.stringContaining('**Ana** and **Ben** will interview each other'),
  ]);
  expect(readMentions(ana)).toEqual([expect.stringContaining('each other')]);
});

describe('a pair', () => {
  beforeEach(() => pairUp(ana, ben));

  it.each(['design', 'behavioral', 'amazon'])(
    'takes both %s turns in one thread, in either order',
    async (round) => {
      await ben.press('More');
      await ben.choose(/^Round/, round);
      for (const member of [ben, ana]) {
        await member.press('Start');
        expect(readCard()).toMatch(new RegExp(`^\\*\\*${member.user.name}.* with .*in progress`));
        await member.run('/mock end');
        await group.advance({ minutes: 1 });
      }
      expect(readMentions(ana).filter((news) => news.includes('your turn'))).toHaveLength(1);
      expect(read(listCards())).toEqual([
        expect.stringMatching(inOrder('**Ana** interviewed **Ben**', '**Ben** interviewed **Ana**')),
      ]);
      expect(new Set(listPublic().map(({ channelRef }) => channelRef.thread)).size).toBe(2);
    },
  );

  it('gives each the sheet of the other’s problem, which stays for the second turn', async () => {
    const { setup } = (await group.store.lobbies.get(1))!;
    const [anas, bens] = [setup, setup.nextTurn!].map(({ problem }) => getProblem(problem));
    expect(anas).not.toBe(bens);
    const sheet = ana.findControl('Prep sheet');
    expect(await ben.press('Prep sheet')).toContain(anas!.prompt);
    expect(await ana.press(sheet)).toContain(bens!.prompt);
    expect(await ben.press('Start')).toContain(bens!.prompt);
    await ben.run('/mock end');
    await expect(ana.press(sheet)).rejects.toThrow('only for interviewers');
    expect(await play(ana, 'Swap roles', 'Start')).toContain(anas!.prompt);
  });

  it('lets each take their own turn if they turn up alone', async () => {
    await book();
    await group.advance({ hours: 26 });
    await ben.press('Start alone');
    expect(readMentions(ana).at(-1)).toContain('Yours comes next');
    await ben.run('/mock end');
    await group.advance({ hours: 5 });
    await ana.press('Start alone');
    expect(read(listCards())).toEqual([expect.stringMatching(/Ana\*\* took the next turn: .*in progress/)]);
  });

  it('exports the question of whoever goes second', async () => {
    await ana.press('More');
    await ana.fill('Use my question', { question: 'Design online chess' });
    await ben.press('Start');
    expect(JSON.stringify(await group.store.learners.exportData(await ana.getLearnerId()))).toContain(
      'online chess',
    );
  });

  it('doesn’t make a partner wait behind a paused solo interview', async () => {
    await play(ben, 'Start alone', 'More', 'Pause');
    await expect(ben.press('Take my turn')).rejects.toThrow('Only a partner');
    await ana.press('Take my turn');
    expect(await ana.press('Start', 'is setting up')).toContain(getProblem('autocomplete').prompt);
    await ben.run('/mock end');
    expect(read(listCards())[0]).toMatch(/^\*\*Ben\*\* had a mock interview/);
  });

  it('keeps a waiting turn when its partner erases their data', async () => {
    await ben.press('Start alone');
    await eraseData(ben);
    expect(readMentions(ana).at(-1)).toContain('your turn');
    expect(readCard()).not.toContain('Ben');
    expect(await ana.press('Start')).toContain(getProblem('autocomplete').prompt);
  });

  it('seats nobody as the interviewer on the problem of their own next turn', async () => {
    await play(ben, 'Start', '/mock end');
    await pairUp(group.join('Cho'), ana);
    expect(ana.replyText).toContain('already have a card');
    await expect(ana.press('Join', 'Cho')).rejects.toThrow('being interviewed');
  });

  it('swaps no roles during the second turn', async () => {
    await play(ana, 'Start', '/mock end');
    await ben.press('Start');
    await expect(ana.press('Swap roles')).rejects.toThrow('in progress');
  });

  it.each(['design', 'amazon'])('starts a %s round whose opening fails to post', async (round) => {
    await ana.press('More');
    await ana.choose(/^Round/, round);
    const post = vi.spyOn(group.chat, 'post').mockRejectedValue(new Error('Bad Gateway'));
    expect(await ana.press('Start')).toContain('couldn’t post');
    post.mockRestore();
    expect(readCard()).toContain('in progress');
    await group.advance({ minutes: 1 });
    expect(readMentions(ben).at(-1)).toContain('is interviewing');
  });

  it('keeps a booking through a brief loss of permission', async () => {
    group.chat.blockedChannels.set('general', 'I may not post here.');
    await book();
    group.chat.blockedChannels.clear();
    await group.advance({ hours: 26 });
    expect(readMentions(ben).at(-1)).toContain('time to start');
  });

  it('keeps the card for whoever stays', async () => {
    await play(ana, 'More', 'Leave');
    expect(readMentions(ben)).toEqual([expect.stringContaining('**Ana** has left')]);
    await pairUp(group.join('Cho'));
    expect(readCard()).toContain('**Ben** and **Cho** will');
  });
});

it('takes a booked pair through both turns in the waiting room', async () => {
  group = await TestGroup.open({ platform: 'page' });
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
  await pairUp(ana, ben);
  await book();
  const lobby = { lobbyId: 1 };
  const loadRoom = (member: Member) => member.callEndpoint<WaitingRoom>('mock/lobby', lobby);
  const room = await loadRoom(ben);
  expect(room).toMatchObject({ role: 'candidate', isMutual: true, isEarly: true });
  await expect(ben.callEndpoint('mock/lobby-start', lobby)).rejects.toThrow('booked');
  await ben.callEndpoint('mock/lobby-start', { ...lobby, confirmedAt: room.startsAt });
  expect(await loadRoom(ana)).toMatchObject({ role: 'interviewer', roomId: '1' });
  await ben.run('/mock end');
  await group.advance({ minutes: 1 });
  await ana.callEndpoint('mock/lobby-start', lobby);
  expect(await loadRoom(ben)).toMatchObject({ role: 'interviewer', roomId: '2' });
});

it('asks before starting long before the booked time, and then clears the calendars', async () => {
  await ana.run('/mock start chat @Ben');
  await book();
  await play(ana, 'Start', 'Keep the booking');
  expect(readCard()).toContain('Booked for');
  expect(await play(ana, 'Start', 'Start now')).toContain(getProblem('chat').prompt);
  await group.advance({ hours: 30 });
  expect(readDirect(ben).slice(1)).toEqual([expect.stringMatching(inOrder('started early', 'cancellation'))]);
});

it('keeps a drawn problem when the level changes, and tells the interviewer once for each reading', async () => {
  await ana.run('/mock start');
  await play(ben, 'Join', 'Prep sheet');
  const before = readCard();
  await ana.press('More');
  await ana.choose(/^Level/, 'SDE II');
  expect(readCard()).toBe(before.replace('Senior SDE', 'SDE II'));
  await ana.press('Another problem');
  expect(readMentions(ben)).toHaveLength(1);
  await ben.press('Prep sheet');
  await ana.press('Another problem');
  expect(readMentions(ben)).toHaveLength(2);
});

it.each(['chat', 'amazon', 'behavioral', 'question=Design chess'])(
  'closes a card that nobody joined, and offers a solo interview once: %s',
  async (options) => {
    await ana.run(`/mock start ${options}`);
    await group.advance({ days: 5 });
    expect(listPublic().flatMap(listControls)).toEqual([]);
    expect(readDirect(ana)).toEqual([expect.stringContaining('Nobody joined')]);
    expect(await ana.press('Start a solo interview')).toMatch(/started|\[Start\]/);
  },
);

it('survives failed edits, and replaces a card that was deleted', async () => {
  await ana.run('/mock start chat');
  await ben.press('Join');
  await ana.press('More');
  const edit = vi.spyOn(group.chat, 'edit').mockRejectedValue(new Error('Timed out'));
  await group.join('Cho').press('Join');
  for (let i = 0; i < 4; i++) await group.advance({ minutes: 1 });
  edit.mockRestore();
  group.errors.length = 0;
  await group.advance({ minutes: 8 });
  expect(read(listCards())).toEqual([expect.stringContaining('Cho')]);
  group.chat.delete(listCards()[0]!);
  await ana.choose(/^Level/, 'SDE II');
  expect(read(listCards())).toEqual([expect.stringMatching(inOrder('SDE II', 'Start'))]);
});

it('cancels a booking in a channel that the bot can no longer see, although its thread was never opened', async () => {
  await ana.run('/mock start chat');
  await ana.press('Propose a time');
  await ana.fill('Choose a time', { day: '2027-03-02', time: '10:00' });
  await group.advance({ hours: 25, minutes: 30 });
  group.chat.blockedChannels.set('general', 'I can’t see this channel.');
  vi.spyOn(group.chat, 'edit').mockRejectedValue(new Error('Missing Access'));
  await group.advance({ minutes: 31 });
  group.errors.length = 0;
  expect(readDirect(ana).at(-1)).toContain('is canceled');
});

it('deletes a card that nobody used, with its news', async () => {
  await ana.run('/mock start');
  await ben.press('Join');
  await play(ben, 'More', 'Leave');
  expect(listPublic()).toHaveLength(3);
  await group.advance({ days: 3, minutes: 1 });
  expect(listPublic()).toEqual([]);
});

describe('erasure', () => {
  it('cancels a candidate’s booking', async () => {
    await ana.run('/mock start question=Design my secret with @Ben');
    await book();
    await eraseData(ana);
    expect(listCards()).toEqual([]);
    expect(JSON.stringify(await group.store.lobbies.get(1))).not.toMatch(/Ana|secret/);
    await group.advance({ days: 2 });
    expect(readDirect(ben).slice(1)).toEqual([
      expect.stringMatching(/^Your mock interview in .* is canceled/),
    ]);
  });

  it.each(['chat', 'amazon'])('closes a candidate’s running interview: %s', async (options) => {
    await startInterview(ana, options, ben);
    await eraseData(ana);
    expect(readMentions(ben).at(-1)).toContain('has closed');
    expect(readCard()).toContain('has closed');
    expect(listPublic().flatMap(listControls)).toEqual([]);
  });

  it.each([false, true])(
    'tells a candidate that their interviewer has gone (started: %s)',
    async (hasStarted) => {
      await ana.run('/mock start chat @Ben');
      if (hasStarted) await ana.press('Start');
      await eraseData(ben);
      expect(readMentions(ana).at(-1)).toMatch(
        /^@Ana\n(Someone|An interviewer) has left.*\n\[(Start|More)\]/,
      );
      await group.advance({ minutes: 1 });
      expect(readCard()).not.toContain('Ben');
    },
  );
});
