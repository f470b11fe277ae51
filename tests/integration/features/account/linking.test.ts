import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import leaderboard from '../../../../src/features/leaderboard/commands/index.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import review from '../../../../src/features/practice/commands/review/index.ts';
import { expectRejection } from '../../../support/app/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

const NOON = Date.UTC(2026, 10, 22, 12);
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const commands = [quiz, review, settings, leaderboard];

let folder: string;
let site: TestApp;
let now: number;

const openTestSite = async () => {
  site = await createTestApp(`file:${join(folder, 'q.db')}`, commands, () => now);
};
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-link-'));
  now = NOON;
  await openTestSite();
});
afterEach(async () => {
  await site.store.close();
  rmSync(folder, { recursive: true, force: true });
  expect(site.errors).toEqual([]);
});
const restart = async () => {
  await site.store.close();
  await openTestSite();
};

const createUser = (name: string, platform: 'page' | 'discord' | 'slack' = 'page') =>
  new TestUser(() => site, name, platform);

describe('/settings link', () => {
  const readLinkCode = (user: TestUser) => /\*\*([0-9A-Z]{4}-[0-9A-Z]{4})\*\*/.exec(user.replyText)![1]!;

  it("redates answers given without a time zone to the linked account's zone", async () => {
    const [page, discord] = [createUser('ana'), createUser('Ana D', 'discord')];
    await page.runCommand('/settings timezone=Seattle');
    now = Date.parse('2026-11-22T18:00-08:00');
    await discord.answerQuiz(true);
    const { id } = await discord.learner();
    expect((await site.store.answers.listByLearner(id)).map((r) => r.day)).toEqual(['2026-11-23']);
    await page.runCommand('/settings link');
    await discord.linkAccount(readLinkCode(page));
    const joined = await discord.learner();
    expect(joined.timezone).toBe('America/Los_Angeles');
    expect((await site.store.answers.listByLearner(joined.id)).map((r) => r.day)).toEqual(['2026-11-22']);
  });

  it('merges two histories without losing or duplicating anything', async () => {
    const [page, discord] = [createUser('ana'), createUser('Ana D', 'discord')];
    await page.runCommand('/settings timezone=Europe/Lisbon');
    await page.answerQuiz(true);
    now += DAY_MS;
    await discord.answerQuiz(true);
    await discord.runCommand('/quiz clocks level=4 count=1');
    await discord.press('I don’t know');
    now += DAY_MS;
    await page.runCommand('/settings link');
    await restart();
    await discord.linkAccount(readLinkCode(page).toLowerCase());
    expect(discord.replyText).toContain(
      'Your accounts are linked. You now have **3** answers and a **2-day** streak.',
    );
    const merged = await page.learner();
    expect(await discord.learner()).toEqual(merged);
    expect(merged.timezone).toBe('Europe/Lisbon');
    const log = await site.store.answers.listByLearner(merged.id);
    // The first attempt earned points in the web app. A day later, on Discord, the card was not due.
    expect(log.map((r) => [r.scope, r.question, r.points])).toEqual([
      ['page:page', 'one-vote', 2],
      ['discord:g1', 'one-vote', 0],
      ['discord:g1', 'longest-wait', 0],
    ]);
    expect(log[1]!.cardBefore).toMatchObject({ reps: 1, lastReview: NOON });
    const card = await site.store.cards.get(merged.id, 'one-vote');
    expect(card).toMatchObject({ reps: 2, lastReview: NOON + DAY_MS });
    expect(await site.store.cards.listByLearner(merged.id)).toHaveLength(2);
    expect(await site.store.leaderboards.list({ scope: 'discord:g1' })).toEqual([]);
    expect(await site.store.leaderboards.sumPoints({ scope: 'page:page' }, merged.id)).toBe(2);
    expect((await site.store.answers.listActivity(merged.id, 9)).map((d) => d.answers)).toEqual([2, 1]);
    // Undo restores the state that the merged log implies.
    await site.store.answers.undo(log[1]!.id, now);
    expect(await site.store.cards.get(merged.id, 'one-vote')).toMatchObject({ reps: 1, lastReview: NOON });
    await site.store.answers.rebuildActivity();
    expect(await site.store.leaderboards.list({ scope: 'page:page' })).toHaveLength(1);
  });

  it('links a third identity and accepts each code only once', async () => {
    const users = [createUser('ana'), createUser('Ana D', 'discord'), createUser('U1', 'slack')] as const;
    const [page, discord, slack] = users;
    await page.runCommand('/settings link');
    const usedCode = readLinkCode(page);
    await discord.linkAccount(usedCode);
    expect(await slack.runCommand(`/settings link ${usedCode}`)).toContain('invalid or has expired');
    await discord.runCommand('/settings link');
    await slack.linkAccount(readLinkCode(discord));
    expect(await slack.runCommand('/settings')).toContain('Discord, the web app, Slack');
    expect(new Set(await Promise.all(users.map(async (user) => (await user.learner()).id))).size).toBe(1);
    await page.runCommand('/settings link');
    expect(await slack.runCommand(`/settings link ${readLinkCode(page)}`)).toContain(
      'created by this account',
    );
  });

  it('expires a code after ten minutes, replaces it with a newer one and rate-limits guesses [AUTH-15]', async () => {
    const [ana, eve] = [createUser('Ana'), createUser('Eve')];
    await ana.runCommand('/settings link');
    const first = readLinkCode(ana);
    await ana.runCommand('/settings link');
    const second = readLinkCode(ana);
    expect(await eve.runCommand(`/settings link ${first}`)).toContain('invalid or has expired');
    now += 10 * MINUTE_MS;
    expect(await eve.runCommand(`/settings link ${second}`)).toContain('invalid or has expired');
    await eve.runCommand('/settings link hello');
    expectRejection(eve.reply, '`hello`');
    await ana.runCommand('/settings link');
    for (let i = 0; i < 3; i++) await eve.runCommand('/settings link 0000-0000');
    expect(await eve.runCommand(`/settings link ${readLinkCode(ana)}`)).toContain('too many incorrect codes');
    now += 61 * MINUTE_MS;
    await ana.runCommand('/settings link');
    expect(await eve.linkAccount(readLinkCode(ana))).toContain('Your accounts are linked.');
  });

  it('hides the merged account from leaderboards if either account was hidden', async () => {
    const [ana, dee] = [createUser('ana'), createUser('Ana D', 'discord')];
    await ana.answerQuiz(true);
    await dee.runCommand('/settings public=off');
    await dee.runCommand('/settings link');
    await ana.linkAccount(readLinkCode(dee));
    expect(await site.store.leaderboards.list({ scope: 'page:page' })).toHaveLength(0);
  });
});
