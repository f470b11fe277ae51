import { once } from 'node:events';
import { beforeEach, expect, it } from 'vitest';
import * as z from 'zod';
import { allowAll, defineCommand } from '../../../src/bot/command.ts';
import { type ClusterCoordination, createSingleProcessCluster } from '../../../src/chat/cluster.ts';
import { EMPTY_REPLY, reply, text } from '../../../src/chat/index.ts';
import { getCurrentRequester } from '../../../src/chat/request-context.ts';
import { createBot } from '../../../src/pipeline/index.ts';
import { storeOrphanedEvent } from '../../support/app/orphaned-event.ts';
import { allCommands, type Member, openSampleGroup, type TestGroup } from '../../support/group/index.ts';
import { eraseData, linkAccounts, play, startInterview } from '../../support/group/steps.ts';
import { createErrorCollectingLog } from '../../support/runner/log.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana', { isManager: true });
  ben = group.join('Ben');
});

/** Returns a function that adds a process to a cluster whose messages travel in memory. */
function createCluster(): () => ClusterCoordination {
  const subscriptions: { self: object; topic: string; onMessage(message: never): void }[] = [];
  return () => {
    const self = createSingleProcessCluster();
    return {
      ...self,
      subscribe(topic, onMessage) {
        subscriptions.push({ self, topic, onMessage });
        return () => {};
      },
      async publish(topic, message) {
        for (const other of subscriptions)
          if (other.self !== self && other.topic === topic) other.onMessage(message as never);
      },
    };
  };
}

it("cancels an erased learner's running and waiting requests in every process, and nobody else's [DATA-10]", async () => {
  const { services, store, errors } = group;
  const signals: AbortSignal[] = [];
  const slowCommand = defineCommand({
    name: 'slow',
    summary: 'Works until it is canceled, and replies anyway',
    input: z.object({}),
    policy: allowAll,
    async run() {
      const { signal, onProgress } = getCurrentRequester();
      signals.push(signal!);
      await once(signal!, 'abort');
      onProgress!([text('Still working')]);
      return reply(text('Done'));
    },
  });
  const joinCluster = createCluster();
  const startProcess = () =>
    createBot(
      [...allCommands, slowCommand],
      { ...services, cluster: joinCluster() },
      createErrorCollectingLog(errors),
    );
  const [first, second] = [startProcess(), startProcess()];
  group.bot = first;
  const createSlowEvent = (user: Member) => user.createEvent({ kind: 'message', text: '/slow' });

  const notices: unknown[] = [];
  const running = [first, second].map((bot) =>
    bot.handle(createSlowEvent(ana), ({ blocks }) => notices.push(...blocks)),
  );
  await expect.poll(() => signals.length).toBe(2);
  void second.handle(createSlowEvent(ben));
  await expect.poll(() => signals.length).toBe(3);
  const waiting = createSlowEvent(ana);
  await storeOrphanedEvent(store, waiting, {});

  await ana.run('/privacy erase');
  expect(await ana.press('Erase everything')).toContain('Your data has been erased');
  expect(await Promise.all([...running, second.handle(waiting)])).toEqual([
    EMPTY_REPLY,
    EMPTY_REPLY,
    EMPTY_REPLY,
  ]);
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, true, false]);
  expect([await store.learners.find(ana.user), notices, errors]).toEqual([undefined, [], []]);
});

it('posts nothing later for the interview, exam or reminders of an erased learner', async () => {
  await play(
    ana,
    '/mock start ticket-sales',
    'Start',
    '/assess start',
    'Start exam',
    '/settings daily=19:00 remind=19:30',
    '/privacy erase',
    'Erase everything',
  );
  const { posts, directMessages } = group.chat;
  const before = [posts.length, directMessages.length];
  await group.advance({ hours: 2 });
  expect([posts.length, directMessages.length]).toEqual(before);
  expect([await group.store.learners.find(ana.user), group.errors]).toEqual([undefined, []]);
});

const startBot = (cluster: ClusterCoordination) =>
  createBot(allCommands, { ...group.services, cluster }, createErrorCollectingLog(group.errors));

/** Returns the fields of the form that a button opens, if it opens one. */
function readForm(member: Member, action: string, bot = group.bot): string {
  const ackMode = bot.getAckMode(member.createEvent({ kind: 'press', action }));
  return ackMode.type === 'form' ? JSON.stringify(ackMode.form.fields) : '';
}

/** Returns the action of Back to form. */
async function submitRefusedSettings(member: Member): Promise<string> {
  await member.run('/plan');
  await expect(member.fill('Set up study plan', { interview: 'canary' })).rejects.toThrow();
  const { action } = member.findControl('Back to form');
  expect(readForm(member, action)).toContain('canary');
  return action;
}

it('forgets the figures in a refused form', async () => {
  await startInterview(ana, 'problem=autocomplete level=4');
  await play(ana, 'More', 'Next topic');
  await expect(ana.fill('Enter my figures', { figure0: 'canary' })).rejects.toThrow('saved nothing');
  await eraseData(ana);
  await expect(ana.press('Back to form')).rejects.toThrow('expired');
});

it('forgets the refused forms of every linked account, and nobody else’s', async () => {
  const onDiscord = group.join('Ana', {}, { platform: 'discord' });
  await linkAccounts(ana, onDiscord);
  const members = [onDiscord, await ana.openBrowser(), ben];
  const actions: string[] = [];
  for (const member of members) actions.push(await submitRefusedSettings(member));
  await eraseData(ana);
  expect(members.map((member, i) => readForm(member, actions[i]!).includes('canary'))).toEqual([
    false,
    false,
    true,
  ]);
});

it('forgets a refused form in every process', async () => {
  const joinCluster = createCluster();
  const [first, other] = [startBot(joinCluster()), startBot(joinCluster())];
  group.bot = first;
  const action = await submitRefusedSettings(ana);
  expect(readForm(ana, action, other)).toContain('canary');
  await eraseData(ana);
  expect([readForm(ana, action), readForm(ana, action, other)]).toEqual(['', '']);
});

it('forgets a refused form when the member deletes their drafts', async () => {
  const action = await submitRefusedSettings(ana);
  await ana.callEndpoint('settings/delete-drafts');
  expect(readForm(ana, action)).toBe('');
});

it('forgets the design behind an interview’s button', async () => {
  await startInterview(ana, 'checkout');
  await play(ana, 'Done', 'Done', 'More', 'Next topic');
  await ana.fill('Write it down', { text: 'service canary' });
  const { action } = ana.findControl('Edit design');
  // This process hasn't seen the interview, so it doesn't know who may open the form.
  const { services, store, errors } = group;
  const other = createBot(
    allCommands,
    { ...services, store: { ...store } },
    createErrorCollectingLog(errors),
  );
  expect(readForm(ana, action, other)).toContain('canary');
  expect(readForm(ben, action, other)).toBe('');
  await eraseData(ana);
  expect([readForm(ana, action), readForm(ana, action, other)]).toEqual(['', '']);
});
