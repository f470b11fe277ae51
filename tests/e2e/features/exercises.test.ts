// @module-tag slow

import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { getBreakItTask, getLearnerBreakItVariant } from '../../../src/grader/break-tasks.ts';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import type { TestCore } from '../../support/app/test-app.ts';
import {
  cacheGrades,
  createGradingTestApp,
  createUnpublishedSolution,
  FAST_GRADING_LIMITS,
  getBuggyRaftSource,
} from '../../support/grader/grading.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import { createUpload, type VisibleMessage } from '../../support/platforms/test-chat.ts';

/**
 * Tests `/exercise` in a browser and through the Discord and Slack clients, whose fake servers enforce the
 * platforms' limits.
 */
let site: TestCore;
// The platforms reuse their user ids, and each test needs a learner who is new.
beforeEach(async () => {
  site = await createGradingTestApp(FAST_GRADING_LIMITS);
  cacheGrades(site.grading);
});
afterEach(async () => {
  await site.close();
  expect(site.errors).toEqual([]);
});

it.each(['Slack', 'Discord', 'the web app'])(
  'grades an incorrect and then a correct Raft submission on %s',
  async (platform) => {
    // Hold back the verdict until the progress message has been seen, so the test does not depend on machine
    // speed.
    let isHeldBack = false;
    let release = () => {};
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    const platformChat = await platformStarters[platform]!({
      ...site.bot,
      handle: (event, onProgress) => site.bot.handle(event, onProgress).finally(() => isHeldBack && released),
    });
    onTestFinished(() => platformChat.close());
    onTestFinished(release);
    const ana = platformChat.person('Ana');
    const waitForSingleMessage = async (isMatch: (m: VisibleMessage) => boolean) => {
      const found = (await ana.waitForMessages((seen) => seen.some(isMatch))).filter(isMatch);
      expect(found).toHaveLength(1);
      return found[0]!;
    };
    const submitSource = async (message: VisibleMessage, source: string) => {
      await ana.press(message, 'Submit');
      expect((await ana.getOpenForm())?.about).toContain(
        '7 runs with injected faults, using up to 10 minutes',
      );
      await ana.submit({}, { file: createUpload('raft.ts', source) });
    };

    await ana.command('/exercise submit id=raft');
    const buggySource = await getBuggyRaftSource();
    await submitSource(await waitForSingleMessage((m) => m.buttons.includes('Submit')), buggySource);
    const unlocked = await waitForSingleMessage((m) => m.text.includes('Stage 2 is unlocked'));
    expect(unlocked.text).toContain('1 of 5 stages passed');

    isHeldBack = true;
    await submitSource(unlocked, buggySource);
    const progress = await waitForSingleMessage((m) => m.buttons.includes('Cancel') && m.images.length > 0);
    expect(progress.text).toContain('“state machine safety” failed');
    release();
    const verdict = await waitForSingleMessage((m) => m.buttons.includes('Step ▶'));
    // On Slack, a new image comes in a new message.
    expect(verdict).toMatchObject({ ...(platform !== 'Slack' && { id: progress.id }), private: true });
    expect(verdict.text).toContain('the network partitions');
    expect(verdict.images[0]!.alt).toMatch(/minimized to [12] fault/);

    await ana.press(verdict, 'Key moment ⏭');
    const stepped = await waitForSingleMessage((m) => /▶ \W*\d+ ms/.test(m.text) && m.images.length > 0);
    expect(stepped.id === verdict.id).toBe(platform !== 'Slack');
    expect(Buffer.compare(stepped.images[0]!.bytes, verdict.images[0]!.bytes)).not.toBe(0);

    await submitSource(stepped, await createUnpublishedSolution('raft'));
    const solved = await waitForSingleMessage((m) => m.text.includes('Raft: solved'));
    expect(solved.text).toContain('passed every check that ran in 7 runs on attempt 3');
    expect((await ana.waitForMessages(() => true)).filter((m) => m.buttons.includes('Cancel'))).toEqual([]);
  },
);

/** Creates learners until the next new one will get the puzzle's first variant, whose events the test names. */
async function reserveFirstVariant(taskId: string): Promise<void> {
  const task = getBreakItTask(await loadScenarios(), taskId);
  for (;;) {
    const user = { platform: 'page', workspaceId: 'page', id: randomUUID(), name: 'Someone' } as const;
    const { id } = await site.store.learners.getOrCreate(user, 0);
    if (getLearnerBreakItVariant(task, id + 1).runConfig.seed === task.runConfig.seed) return;
  }
}

it.each(['Discord', 'Slack', 'the web app'])(
  'exposes a hidden bug and injects further faults into its run on %s',
  async (platform) => {
    await reserveFirstVariant('late-write');
    const platformChat = await platformStarters[platform]!(site.bot);
    onTestFinished(() => platformChat.close());
    const ana = platformChat.person('Ana');
    const waitForText = async (pattern: RegExp, imageCount = 1) => {
      const isMatch = (m: VisibleMessage) => pattern.test(m.text) && m.images.length === imageCount;
      const found = (await ana.waitForMessages((seen) => seen.filter(isMatch).length === 1)).filter(isMatch);
      expect(found, `${pattern}`).toHaveLength(1);
      return found[0]!;
    };
    await ana.command('/exercise break');
    await ana.choose(await waitForText(/has a hidden bug/, 0), ['late-write']);
    const task = await waitForText(/Par: 2 moves/);
    await ana.choose(task, ['67015']);
    await ana.choose(await waitForText(/67 ms\W* c2[^:]*\.(\n|$)/), ['pause.c1']);
    await ana.choose(await waitForText(/still passes/), ['234988']);
    await ana.press(await waitForText(/\b235 ms\W* (c\d|l1)[^:]*\.(\n|$)/), 'Step ▶');
    await ana.press(await waitForText(/238 ms\W* l1[^:]*\.(\n|$)/), 'Step ▶');
    await ana.choose(await waitForText(/244 ms\W* c2 requests add 1\./), ['resume.c1']);
    const successMessage = await waitForText(/You matched par.*The bug.*Ana \(you\): 2 moves/s);
    expect(successMessage).toMatchObject({ ...(platform !== 'Slack' && { id: task.id }), private: true });

    await ana.press(successMessage, 'Run without the bug');
    const isRun = (m: VisibleMessage) => m.buttons[0] === 'Key moment ⏭';
    await ana.press((await ana.waitForMessages((seen) => seen.some(isRun))).find(isRun)!, 'Key moment ⏭');
    await ana.press(await waitForText(/67 ms\W* Client 1 pauses.*Key moment 1/s), 'Break something here');
    await ana.choose(await waitForText(/Which fault do you want/, 0), ['crash.l1']);
    const isFork = (m: VisibleMessage) => m.images.some(({ alt }) => alt.includes('Lock server 1 crashes'));
    await ana.press((await ana.waitForMessages((seen) => seen.some(isFork))).find(isFork)!, 'Details');
    await waitForText(/crash:l1:67/, 0);
  },
);
