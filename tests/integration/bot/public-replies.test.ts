import { sumBy } from 'es-toolkit';
import { expect, it, vi } from 'vitest';
import { encodeDiscordReply } from '../../../adapters/discord/encode.ts';
import { getDiscordMessageText } from '../../../adapters/discord/message.ts';
import { type MessageBlock, toPlainText } from '../../../src/chat/index.ts';
import { getProblemCatalog, listAgendaQuestions, loadRubric } from '../../../src/content/problems/index.ts';
import { listJudgedTitles, requireJudgedTarget } from '../../../src/content/problems/judged-targets.ts';
import { loadRecordingLibrary } from '../../../src/content/recordings/index.ts';
import { getGlossary } from '../../../src/features/course/course.ts';
import { NEW_DISCUSSION } from '../../../src/features/interview/interview.ts';
import { buildInterviewerGuide } from '../../../src/features/interview/kit.ts';
import type { InterviewContext } from '../../../src/features/interview/services.ts';
import { allCommands, allScenarios, createGroupMember, TestStudyGroup } from '../../support/group.ts';
import { sampleSweep } from '../../support/sweep.ts';

const MAX_PUBLIC_CHARACTERS = 600;
const MAX_PUBLIC_CONTROLS = 5;
/** An interview's card also arranges its time. */
const MAX_LOBBY_CONTROLS = 6;

const ana = createGroupMember('Ana', {}, { platform: 'discord' });
const ben = createGroupMember('Ben', {}, { platform: 'discord' });
const anaAlone = { ...ana, channelRef: { ...ana.channelRef, isDirect: true } };

const measure = (blocks: readonly MessageBlock[]) => ({
  characters: sumBy(
    encodeDiscordReply(blocks, { extras: 'last' }).parts,
    ({ body }) => getDiscordMessageText(body).length,
  ),
  controls: sumBy(blocks, (block) =>
    block.kind === 'buttons' ? block.buttons.length : Number(block.kind === 'select'),
  ),
});

/** `npm run test:full` on this file tries all content, and prints each command's largest reply. */
it('keeps every public reply short', { tags: 'slow', timeout: 600_000 }, async () => {
  const group = await TestStudyGroup.open();
  const { services } = group.site;
  for (const name of ['Cy', 'Di', 'Ed', 'Flo', 'Gil'])
    await group.earnPoints(createGroupMember(name, {}, { platform: 'discord' }));
  const presets = allScenarios.ids.flatMap((id) =>
    Object.keys(allScenarios.get(id).presets).map((preset) => `${id} ${preset}`),
  );
  const inputsByCommand: Record<string, readonly (string | object)[]> = {
    ask: [
      '/ask can a Raft leader return stale data?',
      ...['/ask why do retries make an outage worse?'],
      '/ask how do I bake bread?',
      ...getGlossary(services).entries.map(({ term }) => `/ask ${term}`),
    ],
    leaderboard: ['/leaderboard'],
    'mock start': ['/mock start ticket-sales', { kind: 'press', action: 'mock:lobby-start:1' }],
    'mock end': ['/mock end'],
    'progress group': ['/progress group'],
    simulate: [
      '/simulate',
      '/simulate lock animate=on',
      '/simulate raft partition against=half-is-enough',
      ...presets.map((preset) => `/simulate ${preset}`),
      { kind: 'press', action: `simulate:recording:${loadRecordingLibrary().recordings[0]?.id}` },
    ],
  };
  const publicCommands = allCommands.flatMap(({ name, subcommands, private: isPrivate }) =>
    Object.entries(subcommands ?? { '': { private: isPrivate } }).flatMap(([verb, one]) =>
      (one.private ?? isPrivate) ? [] : `${name} ${verb}`.trim(),
    ),
  );
  expect(Object.keys(inputsByCommand).sort()).toEqual(publicCommands.sort());

  for (const [command, inputs] of Object.entries(inputsByCommand)) {
    for (const input of inputs) {
      const reply = await group.attempt(ana, input);
      const label = `${JSON.stringify(input)}: ${toPlainText(reply?.blocks ?? [])}`;
      expect(reply?.private, label).toBeFalsy();
      const size = measure(reply!.blocks);
      expect.soft(size.characters, label).toBeLessThanOrEqual(MAX_PUBLIC_CHARACTERS);
      expect
        .soft(size.controls, label)
        .toBeLessThanOrEqual(label.includes('[Propose a time]') ? MAX_LOBBY_CONTROLS : MAX_PUBLIC_CONTROLS);
    }
  }
  expect(group.site.errors).toEqual([]);
});

it('fits every page of every interviewer guide in one Discord message', async () => {
  const group = await TestStudyGroup.open();
  await group.startInterview(ana, 'chat', ben);
  const { store, services } = group.site;
  const record = (await store.interviews.get(1))!;
  const learner = await store.learners.getOrCreate(ben.user, group.now);
  const context = { ...services, ...ben, learner } as unknown as InterviewContext;
  for (const problem of sampleSweep(getProblemCatalog().problems, 3)) {
    await loadRubric(problem);
    const deepDives = Object.keys(problem.rubric.agenda.deepDives);
    for (const topic of ['clarify', 'estimate', ...listAgendaQuestions(problem).map(({ id }) => id)]) {
      const discussions = { [topic]: NEW_DISCUSSION };
      const state = { ...record.state, problem: problem.id, deepDives, topic, discussions };
      for (let page = 0, hasMore = true; hasMore; page++) {
        const blocks = await buildInterviewerGuide({ ...record, state }, context, { page });
        expect(encodeDiscordReply(blocks, { extras: 'first' }).parts, `${problem.id} ${topic}`).toHaveLength(
          1,
        );
        hasMore = topic === 'clarify' && /\[(All|More) facts]/.test(toPlainText(blocks));
      }
    }
  }
});

it('keeps a run from a private offer private, and offers to share it', async () => {
  const group = await TestStudyGroup.open();
  const reply = await group.attempt(ana, { kind: 'press', action: 'type:/simulate lock', private: true });
  expect(reply?.private).toBe(true);
  expect(toPlainText(reply!.blocks)).toContain('[Share with channel]');
});

it('lets only the requester share a reply, once, and only while they can read the channel', async () => {
  const group = await TestStudyGroup.open();
  await group.perform(ana, '/simulate lock animate=on', { private: true });
  const share = group.controls.findLast(({ action }) => action.startsWith('reply:share'))!;
  expect(await group.attempt(ben, share)).toMatchObject({ isRejection: true });
  group.nonMembers.add(ana.user.id);
  const inDirectMessage = { ...ana, channelRef: { ...anaAlone.channelRef, channel: 'D1' } };
  expect(await group.attempt(inDirectMessage, share)).toMatchObject({ isRejection: true });
  const presses = await Promise.all([group.attempt(ana, share), group.attempt(ana, share)]);
  expect(presses.filter((reply) => !reply?.private)).toHaveLength(1);

  const { savedReplies } = await group.site.store.learners.exportData(await group.getLearnerId(ana));
  expect(savedReplies).toHaveLength(2);
  expect(JSON.stringify(savedReplies)).not.toContain('"bytes"');
  group.now += 25 * 3_600_000;
  expect(toPlainText((await group.attempt(ana, share))!.blocks)).toContain('has expired');
});

it.each([false, true])('shares a reply once after an abandoned attempt (posted: %s)', async (wasPosted) => {
  const group = await TestStudyGroup.open();
  await group.perform(ana, '/simulate lock', { private: true });
  const share = group.controls.findLast(({ action }) => action.startsWith('reply:share'))!;
  const inDirectMessage = { ...ana, channelRef: { ...anaAlone.channelRef, channel: 'D1' } };
  const post = group.platform.post.bind(group.platform);
  // The first attempt never returns, as if its process had died.
  await new Promise<void>((resolve) => {
    vi.spyOn(group.platform, 'post').mockImplementationOnce(async (...args) => {
      if (wasPosted) await post(...args);
      resolve();
      return new Promise(() => {});
    });
    void group.attempt(inDirectMessage, share);
  });
  expect(toPlainText((await group.attempt(inDirectMessage, share))!.blocks)).toContain('now shared');
  expect(toPlainText((await group.attempt(inDirectMessage, share))!.blocks)).toContain('already been shared');
  expect(group.platform.posts.filter(({ reply }) => reply.dedupeKey)).toHaveLength(1);
});

it.each([
  ['on buy:\n  return ok', true],
  ['What about this?\n```\non buy:\n  return ok\n```', true],
  ['client -> load balancer -> api -> postgres', false],
  ['What does a -> b mean in the happens-before relation?', false],
  ['if a -> b and b -> c, does a -> c hold for vector clocks?', false],
  ['TCP -> UDP', false],
  ['Question: what is a cache stampede?\nAnd how do I prevent one?', false],
  ['cache: what is it?', false],
])('decides whether %j is a design', async (message, isDesign) => {
  const group = await TestStudyGroup.open();
  const reply = await group.attempt(ana, message);
  expect(toPlainText(reply!.blocks).includes('looks like a design')).toBe(isDesign);
  expect(group.site.errors).toEqual([]);
});

it('finds the problem that a pasted design answers', async () => {
  const group = await TestStudyGroup.open();
  for (const { id, title } of sampleSweep(await listJudgedTitles(), 2)) {
    const [answer] = (await requireJudgedTarget(id)).answers;
    const reply = await group.attempt(ana, answer!.text);
    expect
      .soft(toPlainText(reply!.blocks), id)
      .toContain(title.length <= 22 ? `[Submit: ${title}]` : `[Submit ${id}]`);
  }
});

it('states a requirement once when an answer and the next section would both give it', async () => {
  const group = await TestStudyGroup.open();
  await group.perform(anaAlone, '/mock start problem=ticket-sales');
  const answer = await group.perform(anaAlone, 'mock:said', {
    fields: { words: 'Can a seat be held for a while before payment?' },
  });
  const nextSection = await group.perform(anaAlone, 'mock:done');
  expect(answer).toContain('eight minutes');
  expect(nextSection).toContain('also need these requirements');
  expect(`${answer}\n${nextSection}`.match(/eight minutes/g)).toHaveLength(1);
});
