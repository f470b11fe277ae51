// @module-tag slow

import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { getCurriculum } from '../../../src/features/course/index.ts';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import type { TestCore } from '../../support/app/test-app.ts';
import { createGradingTestApp } from '../../support/grader/grading.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

let app: TestCore;
beforeAll(async () => {
  app = await createGradingTestApp({});
});
afterAll(async () => {
  await app.close();
  expect(app.errors).toEqual([]);
});

/** Each platform formats Markdown differently, so only the words are compared. */
const toLetters = (text: string): string => text.replace(/&(?:amp|lt|gt);|\P{L}/gu, '');

const lessons = sampleSweep(['raft', 'cap', 'dynamodb', 'geospatial'], 1);

describe.each(['Discord', 'Slack', 'the web app'])('on %s', (platform) => {
  it(`shows every page with its diagram and self-check: ${lessons.join(', ')}`, async () => {
    const chat = await platformStarters[platform]!(app.bot);
    onTestFinished(() => chat.close());
    const curriculum = getCurriculum({ scenarios: await loadScenarios(), learning: app.learning });
    for (const id of lessons) {
      const { title, pages } = curriculum.get(id)!;
      const reader = chat.person(`Reader of ${id}`);
      const waitFor = async (...texts: string[]) => {
        const isMatch = (message: VisibleMessage) => texts.every((text) => message.text.includes(text));
        return (await reader.waitForMessages((seen) => seen.some(isMatch))).findLast(isMatch)!;
      };
      await reader.command(`/learn ${id}`);
      for (const [i, { diagram, figure, selfCheck }] of pages.entries()) {
        const footer = `${title} · page ${i + 1} of ${pages.length}`;
        const imageCount = (diagram ?? figure) ? 1 : 0;
        let message = await waitFor(footer);
        expect(message.images, footer).toHaveLength(imageCount);
        if (selfCheck) {
          expect(toLetters(message.text)).toContain(toLetters(selfCheck.question));
          expect(toLetters(message.text)).not.toContain(toLetters(selfCheck.answer));
          await reader.press(message, 'Show answer');
          // On Slack, a page with an image is a new message, so the previous page's answer can still be visible.
          message = await waitFor(footer, 'Answer:');
          expect(toLetters(message.text)).toContain(toLetters(selfCheck.answer));
          expect(message.images, footer).toHaveLength(imageCount);
        }
        if (i < pages.length - 1) await reader.press(message, 'Next ▶');
      }
    }
  });
});
