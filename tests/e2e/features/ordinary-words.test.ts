// @module-tag slow

import { DAY_MS } from '@quorum/util';
import { TimeoutError } from 'es-toolkit';
import { describe, expect, it, vi } from 'vitest';
import type { Messenger } from '../../../src/chat/adapter.ts';
import { heading, toPlainText } from '../../../src/chat/index.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import {
  GUEST_PLATFORMS,
  press,
  run,
  startInDiscord,
  startInSlack,
  waitForChange,
} from '../../support/platforms/guest-bot.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';

describe.each(GUEST_PLATFORMS)('on %s', (_platform, start) => {
  async function open() {
    const group = await openSampleGroup();
    const { member, organizer, adapter, server } = await start(group.services);
    const askUnder = (post: VisibleMessage, text: string, expected: RegExp) =>
      waitForChange(member, expected, () =>
        'replyTo' in member && 'id' in server.world.bot
          ? member.replyTo(post, `<@${server.world.bot.id}> ${text}`)
          : member.mention(text, post.id),
      );
    return { group, member, organizer, adapter, askUnder };
  }

  it('runs a simulation from ordinary words, and explains it when asked', async () => {
    const { group, member, askUnder } = await open();
    await member.mention('simulate cap theorem');
    const hasImage = ({ images }: VisibleMessage) => images.length > 0;
    const post = (await member.waitForMessages((all) => all.some(hasImage))).find(hasImage)!;
    expect(post.private).toBe(false);
    const answer = await askUnder(post, 'why did that happen?', /^1\. /m);
    expect(answer.buttons).toEqual(['Read the lesson']);
    const [story] = Object.values(group.services.scenarios.get('cap').stories!);
    for (const { reason } of story!.moments) expect(answer.text).toContain(reason);
    expect((await askUnder(post, 'simulate consensus', /Did you mean/)).buttons).toContain(
      'The leader crashes',
    );
  });

  it('quotes no lesson while the post is slow to load', async () => {
    const { member, adapter, askUnder } = await open();
    const post = await waitForChange(member, /Did you mean/, () => member.mention('simulate consensus'));
    vi.spyOn(adapter as Required<Messenger>, 'listActions').mockRejectedValueOnce(new TimeoutError());
    await askUnder(post, 'why did the leader change?', /still loading/);
  });

  it('explains a daily question privately, and only to those who may see the answer', async () => {
    const { group, member, organizer, askUnder } = await open();
    const offer = await waitForChange(organizer, /your group’s daily/, () =>
      organizer.mention('how do I set up the daily question?'),
    );
    await organizer.press(offer, 'Set up');
    await organizer.getOpenForm();
    await run(organizer, '/daily post at=23:00 level=2 runs=0', /Schedule created/);
    await press(organizer, offer, 'Manage schedules', /23:00|11:00/);
    const post = await waitForChange(member, /Play privately/, () => organizer.command('/daily'));
    // The post appears just before its ID is saved, which the organizer's reply follows.
    await organizer.waitForMessages((all) => all.some(({ text }) => text.includes('has been posted')));
    await askUnder(post, 'why is C wrong?', /Play it first/);
    const letter = /([A-E])\W* One$/m.exec(post.text)![1]!;
    await press(member, post, letter, /You earned/);
    expect((await askUnder(post, 'why is C wrong?', new RegExp(`${letter}\\W* One`))).private).toBe(true);

    const { exams, dailyPosts, practiceSessions } = group.store;
    vi.spyOn(exams, 'isTakingExam').mockResolvedValueOnce(true);
    await askUnder(post, 'why?', /unavailable/);
    const openQuestions = await dailyPosts.listOpenQuestions(group.now);
    group.now += 3 * DAY_MS;
    vi.spyOn(dailyPosts, 'listOpenQuestions').mockResolvedValueOnce(openQuestions);
    await askUnder(post, 'why?', /unavailable/);
    vi.spyOn(practiceSessions, 'listQuestionsSince').mockResolvedValueOnce(openQuestions);
    await askUnder(post, 'why?', /unavailable/);
  });
});

it('explains a closed question in its Discord thread to someone who did not play', async () => {
  const group = await openSampleGroup();
  const { member, organizer, adapter, waitForOutcome } = await startInDiscord(group.services);
  await run(organizer, '/daily post at=23:00 level=2 runs=0', /Schedule created/);
  const post = await waitForChange(member, /Play privately/, () => organizer.command('/daily'));
  group.now += 3 * DAY_MS;
  const { channelRef } = (await group.store.schedules.get(1))!;
  await adapter.edit(
    { channelRef, messageId: post.id },
    { blocks: [heading('Closed')], thread: { title: 'Discussion', firstMessage: [] } },
  );
  expect((await waitForChange(member, /One/, () => member.mention('why is A wrong?', post.id))).private).toBe(
    true,
  );

  const save = vi.spyOn(group.store.runs, 'save');
  await waitForOutcome(() => member.command('/simulate scenario="raft preset=leader-crash seed=7"'));
  expect(save.mock.calls[0]?.[0]).toMatchObject({ preset: 'leader-crash', seed: 7 });
});

it('tells a Slack channel who asked for a reply and how, unless they are hidden', async () => {
  const { member } = await startInSlack((await openSampleGroup()).services);
  const post = await run(member, '/simulate raft', /used `\/quorum simulate raft`/);
  expect(post.private).toBe(false);
  expect(post.text).not.toContain('A member');
  await run(member, '/settings public=off', /./);
  await run(member, '/leaderboard', /A member used `\/quorum leaderboard`/);
});

it('tells words from options', async () => {
  const group = await openSampleGroup();
  const send = async (line: string) =>
    (await group.join('Ana').forge({ kind: 'message', text: line }))!.blocks;
  const save = vi.spyOn(group.store.runs, 'save');
  for (const [line, config] of [
    ['/simulate raft figure 8', { preset: 'figure-8' }],
    ['/simulate raft election 8', { preset: 'election', seed: 8 }],
    [
      '/simulate scenario="/simulate scenario:raft preset:partition seed:5"',
      { preset: 'partition', seed: 5 },
    ],
    ['simulate scenario:saga preset:dirty-read', { preset: 'dirty-read' }],
    ['/simulate show me 2pc', { scenario: 'two-phase-commit' }],
    ['hi, can you simulate nodes=3 leader election seed=4', { seed: 4, settings: { nodes: '3' } }],
  ] as const) {
    save.mockClear();
    await send(line);
    expect(save.mock.calls[0]?.[0], line).toMatchObject(config);
  }
  const runId = await save.mock.results[0]?.value;
  expect((await send(`/simulate ${runId}`)).map(({ kind }) => kind)).toContain('image');
  expect(toPlainText(await send('/simulate cap preset=theorem'))).toContain('no preset `theorem`');
  expect(toPlainText(await send('/simulate raft leadr-crash'))).toContain('Did you mean leader-crash?');
  expect(toPlainText(await send('/simulate bloom filter'))).toMatch(/^I don’t have a simulation/);
  expect(JSON.stringify(await send('/simulate consensus seed=3'))).toContain(
    'type:/simulate raft preset=leader-crash seed=3',
  );
});
