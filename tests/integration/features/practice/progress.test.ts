import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Platform } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import progress from '../../../../src/features/plan/commands/progress/index.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../../src/features/practice/commands/review/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

const NOON = Date.UTC(2026, 10, 22, 12);
const DAY_MS = 86_400_000;

let folder: string;
let site: TestApp;
let now: number;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-progress-'));
  now = NOON;
  site = await createTestApp(`file:${join(folder, 'q.db')}`, [quiz, review, progress, settings], () => now);
});
afterEach(async () => {
  await site.store.close();
  rmSync(folder, { recursive: true, force: true });
  expect(site.errors).toEqual([]);
});
const createUser = (name: string, platform?: Platform) => new TestUser(() => site, name, platform);

describe('/progress', () => {
  it('measures memory against what was asked, and offers the weak spots', async () => {
    const ana = createUser('Ana');
    expect(await ana.runCommand('/progress details')).not.toContain('Memory');
    await ana.answerQuiz(true);
    await ana.runCommand('/quiz clocks level=4 count=1');
    await ana.press('I don’t know');
    now += DAY_MS;
    expect(await ana.runCommand('/progress')).toMatch(inOrder('1-day streak', 'Review 1 due'));
    expect(ana.reply?.private).toBe(true);
    expect(ana.replyText.match(/^[✅🔶➖]{5} /gmu)).toHaveLength(listUnits().length);
    expect(ana.buttons.length).toBeLessThanOrEqual(5);
    expect(await ana.press('Details')).toMatch(
      inOrder('1 of the 2 questions', 'Weak topics:** Clocks (0 of 1).'),
    );
    await ana.press('Practice weak spots');
    expect(ana.replyText).toContain('clocks · level 4');
  });

  it('does not call a topic weak while it counts every question as remembered', async () => {
    const ana = createUser('Ana');
    await ana.answerQuiz(true);
    now += 120 * DAY_MS;
    expect(await ana.runCommand('/progress details')).toContain('about 1 of the 1 question');
    expect(ana.replyText).not.toContain('Weak topics');
  });

  it('gives an assistant the details at once', async () => {
    expect(await createUser('Ana', 'mcp').runCommand('/progress')).toContain('what you remember');
  });

  it('suggests a subcommand for a typo', async () => {
    const ana = createUser('Ana');
    expect(await ana.runCommand('/progress grup')).toContain('`group`');
  });
});
