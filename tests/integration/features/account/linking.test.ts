import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { beforeEach, describe, expect, it } from 'vitest';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { earnPoints, linkAccounts, play } from '../../../support/group/steps.ts';

const NOON = Date.UTC(2026, 10, 22, 12);

let group: TestGroup;
let page: Member;
let discord: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page', startsAt: '2026-11-22T12:00Z', isOnDisk: true });
  [page, discord] = [group.join('Ana'), group.join('Ana D', {}, { platform: 'discord' })];
});

const createCode = async (member: Member) =>
  /\*\*([0-9A-Z]{4}-[0-9A-Z]{4})\*\*/.exec(await member.run('/settings link'))![1]!;
const enterCode = (member: Member, code: string) => play(member, `/settings link ${code}`, 'Link accounts');

describe('/settings link', () => {
  it("redates answers given without a time zone to the linked account's zone", async () => {
    await page.run('/settings timezone=Seattle');
    group.now = Date.parse('2026-11-22T18:00-08:00');
    await earnPoints(discord);
    const id = await discord.getLearnerId();
    expect((await group.store.answers.listByLearner(id)).map((r) => r.day)).toEqual(['2026-11-23']);
    await linkAccounts(page, discord);
    const joined = await discord.loadLearner();
    expect(joined.timezone).toBe('America/Los_Angeles');
    expect((await group.store.answers.listByLearner(joined.id)).map((r) => r.day)).toEqual(['2026-11-22']);
  });

  it('merges two histories without losing or duplicating anything', async () => {
    await page.run('/settings timezone=Europe/Lisbon');
    await earnPoints(page);
    group.now += DAY_MS;
    await earnPoints(discord);
    await play(discord, '/quiz clocks level=4 count=1', 'I don’t know');
    group.now += DAY_MS;
    const code = await createCode(page);
    await group.restart();
    expect(await enterCode(discord, code.toLowerCase())).toContain(
      'Your accounts are linked. You now have **3** answers and a **2-day** streak.',
    );
    const merged = await page.loadLearner();
    expect(await discord.getLearnerId()).toBe(merged.id);
    expect(merged.timezone).toBe('Europe/Lisbon');
    const log = await group.store.answers.listByLearner(merged.id);
    // The first attempt earned points in the web app. A day later, on Discord, the card was not due.
    expect(log.map((r) => [r.scope, r.question, r.points])).toEqual([
      ['page:page', 'one-vote', 2],
      ['discord:T1', 'one-vote', 0],
      ['discord:T1', 'longest-wait', 0],
    ]);
    expect(log[1]!.cardBefore).toMatchObject({ reps: 1, lastReview: NOON });
    const card = await group.store.cards.get(merged.id, 'one-vote');
    expect(card).toMatchObject({ reps: 2, lastReview: NOON + DAY_MS });
    expect(await group.store.cards.listByLearner(merged.id)).toHaveLength(2);
    expect(await group.store.leaderboards.list({ scope: 'discord:T1' })).toEqual([]);
    expect(await group.store.leaderboards.sumPoints({ scope: 'page:page' }, merged.id)).toBe(2);
    expect((await group.store.answers.listActivity(merged.id, 9)).map((d) => d.answers)).toEqual([2, 1]);
    // Undo restores the state that the merged log implies.
    await group.store.answers.undo(log[1]!.id, group.now);
    expect(await group.store.cards.get(merged.id, 'one-vote')).toMatchObject({ reps: 1, lastReview: NOON });
    await group.store.answers.rebuildActivity();
    expect(await group.store.leaderboards.list({ scope: 'page:page' })).toHaveLength(1);
  });

  it('links a third identity and accepts each code only once', async () => {
    const slack = group.join('U1', {}, { platform: 'slack' });
    const usedCode = await createCode(page);
    await enterCode(discord, usedCode);
    await expect(enterCode(slack, usedCode)).rejects.toThrow('invalid or has expired');
    await linkAccounts(discord, slack);
    expect(await slack.run('/settings')).toContain('Discord, the web app, Slack');
    expect(new Set(await Promise.all([page, discord, slack].map((one) => one.getLearnerId()))).size).toBe(1);
    await expect(linkAccounts(page, slack)).rejects.toThrow('created by this account');
  });

  it('expires a code after ten minutes, replaces it with a newer one and rate-limits guesses [AUTH-15]', async () => {
    const eve = group.join('Eve');
    const expectRefusal = (code: string, reason: string) =>
      expect(eve.run(`/settings link ${code}`)).rejects.toThrow(reason);
    const [first, second] = [await createCode(page), await createCode(page)];
    await expectRefusal(first, 'invalid or has expired');
    group.now += 10 * MINUTE_MS;
    await expectRefusal(second, 'invalid or has expired');
    await expectRefusal('hello', '`hello`');
    for (let i = 0; i < 3; i++) await expectRefusal('0000-0000', 'invalid or has expired');
    await expectRefusal(await createCode(page), 'too many incorrect codes');
    group.now += 61 * MINUTE_MS;
    expect(await linkAccounts(page, eve)).toContain('Your accounts are linked.');
  });

  it('hides the merged account from leaderboards if either account was hidden', async () => {
    await earnPoints(page);
    await discord.run('/settings public=off');
    await linkAccounts(discord, page);
    expect(await group.store.leaderboards.list({ scope: 'page:page' })).toHaveLength(0);
  });
});
