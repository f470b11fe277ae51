import { sumBy } from 'es-toolkit';
import { beforeEach, expect, it, vi } from 'vitest';
import { encodeDiscordReply } from '../../../adapters/discord/encode.ts';
import { getDiscordMessageText } from '../../../adapters/discord/message.ts';
import { type MessageBlock, toPlainText } from '../../../src/chat/index.ts';
import { getProblemCatalog, listAgendaQuestions, loadRubric } from '../../../src/content/problems/index.ts';
import { listJudgedTitles, requireJudgedTarget } from '../../../src/content/problems/judged-targets.ts';
import { loadRecordingLibrary } from '../../../src/content/recordings/index.ts';
import { getGlossary } from '../../../src/features/course/rules/curriculum.ts';
import { revealGuideInChat } from '../../../src/features/interview/flows/guide.ts';
import { NEW_DISCUSSION } from '../../../src/features/interview/rules/design.ts';
import type { InterviewContext } from '../../../src/features/interview/services.ts';
import {
  allCommands,
  allScenarios,
  type Member,
  openSampleGroup,
  type TestGroup,
} from '../../support/group/index.ts';
import { earnPoints, startInterview } from '../../support/group/steps.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  ana = group.join('Ana');
  ben = group.join('Ben');
});

const MAX_PUBLIC_CHARACTERS = 600;
const MAX_PUBLIC_CONTROLS = 5;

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
  const { services } = group;
  for (const name of ['Cy', 'Di', 'Ed', 'Flo', 'Gil']) await earnPoints(group.join(name));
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

  for (const input of Object.values(inputsByCommand).flat()) {
    const response = await ana.forge(input);
    // What the channel sees of an interview is its card, which the bot posts itself.
    const reply = /^"\/mock|mock:/.test(JSON.stringify(input))
      ? { blocks: group.chat.posts[0]!.blocks }
      : response;
    const label = `${JSON.stringify(input)}: ${toPlainText(reply?.blocks ?? [])}`;
    expect(reply?.private, label).toBeFalsy();
    const size = measure(reply!.blocks);
    expect.soft(size.characters, label).toBeLessThanOrEqual(MAX_PUBLIC_CHARACTERS);
    expect.soft(size.controls, label).toBeLessThanOrEqual(MAX_PUBLIC_CONTROLS);
  }
  expect(group.errors).toEqual([]);
});

it('fits every page of every interviewer guide in one Discord message', async () => {
  await startInterview(ana, 'chat', ben);
  const { store, services } = group;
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
        const blocks = await revealGuideInChat({ ...record, state }, context, { page });
        expect(encodeDiscordReply(blocks, { extras: 'first' }).parts, `${problem.id} ${topic}`).toHaveLength(
          1,
        );
        hasMore = topic === 'clarify' && /\[(All|More) facts]/.test(toPlainText(blocks));
      }
    }
  }
});

it('keeps a run from a private offer private, and offers to share it', async () => {
  const reply = await ana.forge({ kind: 'press', action: 'type:/simulate lock', private: true });
  expect(reply?.private).toBe(true);
  expect(toPlainText(reply!.blocks)).toContain('[Share with channel]');
});

it('lets only the requester share a reply, once, and only while they can read the channel', async () => {
  await ana.forge({ kind: 'press', action: 'type:/simulate lock animate=on', private: true });
  const share = { kind: 'press', action: ana.findControl('Share with channel').action };
  expect(await ben.forge(share)).toMatchObject({ isRejection: true });
  group.chat.nonMembers.add(ana.user.id);
  const inDirectMessage = ana.visit({ channel: 'D1', isDirect: true });
  expect(await inDirectMessage.forge(share)).toMatchObject({ isRejection: true });
  const presses = await Promise.all([ana.forge(share), ana.forge(share)]);
  expect(presses.filter((reply) => !reply?.private)).toHaveLength(1);

  const { savedReplies } = await group.store.learners.exportData(await ana.getLearnerId());
  expect(savedReplies).toHaveLength(2);
  expect(JSON.stringify(savedReplies)).not.toContain('"bytes"');
  group.now += 25 * 3_600_000;
  expect(toPlainText((await ana.forge(share))!.blocks)).toContain('has expired');
});

it.each([false, true])('shares a reply once after an abandoned attempt (posted: %s)', async (wasPosted) => {
  await ana.forge({ kind: 'press', action: 'type:/simulate lock', private: true });
  const share = { kind: 'press', action: ana.findControl('Share with channel').action };
  const inDirectMessage = ana.visit({ channel: 'D1', isDirect: true });
  const post = group.chat.post.bind(group.chat);
  // The first attempt never returns, as if its process had died.
  await new Promise<void>((resolve) => {
    vi.spyOn(group.chat, 'post').mockImplementationOnce(async (...args) => {
      if (wasPosted) await post(...args);
      resolve();
      return new Promise(() => {});
    });
    void inDirectMessage.forge(share);
  });
  expect(toPlainText((await inDirectMessage.forge(share))!.blocks)).toContain('now shared');
  expect(toPlainText((await inDirectMessage.forge(share))!.blocks)).toContain('already been shared');
  expect(group.chat.posts.filter(({ reply }) => reply.dedupeKey)).toHaveLength(1);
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
  const reply = await ana.forge(message);
  expect(toPlainText(reply!.blocks).includes('looks like a design')).toBe(isDesign);
  expect(group.errors).toEqual([]);
});

it('finds the problem that a pasted design answers', async () => {
  for (const { id, title } of sampleSweep(await listJudgedTitles(), 2)) {
    const [answer] = (await requireJudgedTarget(id)).answers;
    const reply = await ana.forge(answer!.text);
    expect
      .soft(toPlainText(reply!.blocks), id)
      .toContain(title.length <= 22 ? `[Submit: ${title}]` : `[Submit ${id}]`);
  }
});

it('states a requirement once when an answer and the next section would both give it', async () => {
  await ana.openDirectMessages().run('/mock start problem=ticket-sales');
  const answer = await ana
    .openDirectMessages()
    .fill('Answer', { words: 'Can a seat be held for a while before payment?' });
  const nextSection = await ana.openDirectMessages().press('Done');
  expect(answer).toContain('eight minutes');
  expect(nextSection).toContain('also need these requirements');
  expect(`${answer}\n${nextSection}`.match(/eight minutes/g)).toHaveLength(1);
});
