import { MINUTE_MS } from '@quorum/util';
import { beforeEach, describe, expect, it } from 'vitest';
import { type Platform, toPlainText } from '../../../../src/chat/index.ts';
import { EXAM_RULES } from '../../../../src/features/exam/rules/item-selection.ts';
import { getWorkspaceScope } from '../../../../src/infra/db/index.ts';
import { qualifyForCertificate } from '../../../support/exam/exam.ts';
import {
  answerExamQuestion,
  beginExam,
  loadAttempt,
  openExamGroup,
  takeExam,
} from '../../../support/exam/examinees.ts';
import type { Member, TestGroup } from '../../../support/group/index.ts';
import { eraseData, linkAccounts, play } from '../../../support/group/steps.ts';

let group: TestGroup;
let store: TestGroup['store'];
let ana: Member;
let admin: Member;
beforeEach(async () => {
  group = await openExamGroup({ platform: 'discord' });
  ({ store } = group);
  [ana, admin] = [group.join('Ana'), group.join('Dee', { isManager: true })];
});

const readDms = (platform: Platform = 'discord') =>
  group.chats[platform].directMessages.map(({ reply }) => toPlainText(reply.blocks));
const answerQuiz = (member: Member) => play(member, '/quiz consensus level=1 count=1', 'I don’t know');
const expectFailedTick = () =>
  expect(group.errors.splice(0)).toEqual([expect.stringContaining('Failed to process')]);

/** Returns the certificate's code. */
async function award(member: Member): Promise<string> {
  await qualifyForCertificate(store, await member.getLearnerId(), getWorkspaceScope(member.channelRef));
  await member.run('/assess certificate');
  return /verify ([0-9a-f-]{19})/.exec(await member.fill('Enter name', { name: 'Ana' }))![1]!;
}

describe('the end of an exam', () => {
  it('brings one warning and one result, even if several processes tick at once', async () => {
    await beginExam(ana);
    await group.advance({ minutes: 54 });
    expect(readDms()).toEqual([]);
    for (let i = 0; i < 10; i++) {
      group.now += MINUTE_MS;
      await Promise.all([group.tick(), group.tick(), group.tick()]);
    }
    expect(readDms()).toEqual([
      expect.stringMatching(/almost over.*5 minutes left\*\*, until 2026-03-02 13:00/),
      expect.stringMatching(/not passed.*Time ran out/s),
    ]);
  });

  it('does not repeat a result that was sent just before a crash, or shown in a reply', {
    tags: 'slow',
  }, async () => {
    const ben = group.join('Ben', {}, { platform: 'page' });
    await takeExam(ben, 0, EXAM_RULES.doubleTapWindowMs);
    await beginExam(ana);
    await group.advance({ minutes: 59 });
    const { finish } = store.outbox;
    store.outbox.finish = () => Promise.reject(new Error('killed'));
    await group.advance({ minutes: 2 });
    expectFailedTick();
    store.outbox.finish = finish;
    await group.advance({ minutes: 5 });
    expect(readDms().filter((one) => one.includes('Time ran out'))).toHaveLength(1);
    expect(readDms('page')).toEqual([]);
    expect(await store.outbox.listDue(['exam-notice'], Number.MAX_SAFE_INTEGER)).toEqual([]);
  });
});

describe('an outage', () => {
  it('makes a notice back off for a day before it is given up on', async () => {
    await beginExam(ana);
    await group.advance({ minutes: 58 });
    group.chat.sendDirect = () => Promise.reject(new Error('502'));
    await group.advance({ minutes: 2 });
    expectFailedTick();
    const failedAt = group.now;
    const findNotice = async () => (await store.outbox.listDue(['exam-notice'], Number.MAX_SAFE_INTEGER))[0];
    const delaysMinutes: number[] = [];
    for (let notice = await findNotice(); notice; notice = await findNotice()) {
      delaysMinutes.push((notice.dueAt! - group.now) / MINUTE_MS);
      group.now = notice.dueAt!;
      await group.tick();
      expectFailedTick();
      expect(group.now - failedAt).toBeLessThan(25 * 60 * MINUTE_MS);
    }
    expect(delaysMinutes).toEqual([0.5, 1, 2, 4, 8, 16, ...Array(47).fill(30)]);
  });

  it('stops the timer, whether a tick or an answer comes first afterward', async () => {
    await beginExam(ana);
    await group.advance({ minutes: 52 });
    expect(await answerExamQuestion(ana, 5, 10 * MINUTE_MS)).toMatch(
      /Question 2.*ends at 2026-03-02 13:10.*8 minutes left.*10 minutes to make up for an outage/s,
    );
    Object.assign(group.chat, { isReady: () => false });
    await group.advance({ minutes: 12 });
    Object.assign(group.chat, { isReady: () => true });
    await Promise.all([group.tick(), group.tick()]);
    expect(readDms()).toEqual([expect.stringMatching(/offline.*22 minutes.*8 minutes left/)]);
    await group.advance({ minutes: 8 });
    expect((await loadAttempt(ana)).endedAt).toBe(group.now);
  });

  it('voids the attempt if it is long, unless the answers so far are enough to pass', async () => {
    const ben = group.join('Ben', {}, { platform: 'page' });
    await qualifyForCertificate(store, await ben.getLearnerId(), 'page:page');
    const { items } = await loadAttempt(ben);
    await beginExam(ben);
    await store.exams.updateAttempt((await loadAttempt(ben)).id, () => ({ items }));
    await beginExam(ana);
    group.now += 180 * MINUTE_MS;
    await group.tick();
    expect(readDms()).toEqual([expect.stringMatching(/voided.*offline.*retake the exam now/s)]);
    expect(readDms('page')).toEqual([expect.stringMatching(/exam: passed.*outage ended the exam early/s)]);
    await beginExam(ana);
    expect(ana.replyText).toMatch(/^Question 1/);
  });
});

describe('an administrator', () => {
  it('can grant extra time before or during an exam', async () => {
    await expect(admin.run('/assess extend Ana 10')).rejects.toThrow('can’t find that member');
    await answerQuiz(ana);
    await admin.run('/assess extend ana 10');
    await beginExam(ana);
    expect(ana.replyText).toContain('70 minutes left');
    await group.advance({ minutes: 66 });
    for (const _ of [1, 2])
      expect(await admin.run('/assess extend <@Ana> 20')).toContain('ends at 2026-03-02 13:20');
    await group.advance({ minutes: 14 });
    expect(
      readDms().map((one) => /almost over|20 minutes of extra time|Time ran out/.exec(one)?.[0]),
    ).toEqual(['almost over', '20 minutes of extra time', 'almost over', 'Time ran out']);
  });

  it('can reset an attempt, but not their own or another server’s', { tags: 'slow' }, async () => {
    await beginExam(ana);
    await beginExam(admin);
    await expect(admin.run('/assess reset Dee')).rejects.toThrow('your own exam');
    const friend = group.join('Eve', { isManager: true }, { workspaceId: 'T2' });
    const anaElsewhere = ana.visit({ workspaceId: 'T2' });
    await answerQuiz(anaElsewhere);
    await expect(friend.run('/assess reset Ana')).rejects.toThrow('another server');
    expect(await admin.run('/assess reset Ana')).toContain('end without a result');
    const reset = admin.findControl('Reset exam');
    expect(await friend.forgePress(reset.action)).toContain('Only the administrators');
    await admin.press(reset);
    await group.advance({ minutes: 1 });
    await beginExam(anaElsewhere);
    await expect(admin.press(reset)).rejects.toThrow('expired');
    await group.advance({ minutes: 1 });
    expect(readDms()).toEqual([expect.stringContaining('reset your exam')]);
    expect(await ana.run('/assess start')).toMatch(/already in progress.*Question 1/s);
    expect(await friend.run('/assess flags')).toContain('after a reset in another server');
  });

  it('oversees a member’s exam in a direct message', { tags: 'slow' }, async () => {
    const { learner, scope } = await takeExam(ana.openDirectMessages(), 5, EXAM_RULES.doubleTapWindowMs);
    const { code } = await store.certificates.reserve(learner, {
      code: 'aaaa-0000-0000-0000',
      scope,
      at: group.now,
    });
    expect(await admin.run('/assess flags')).toContain('0 flags');
    await expect(admin.run(`/assess revoke ${code}`)).rejects.toThrow('Only the certificate holder');
    await answerQuiz(ana);
    expect(await admin.run('/assess flags')).toMatch(/Ana.*faster than/);
    await admin.run(`/assess revoke ${code}`);
    expect(await admin.press('Revoke')).toContain('was revoked');
  });
});

describe('the waiting period', () => {
  it('cannot be skipped by passing on a second account and linking it', { tags: 'slow' }, async () => {
    const second = group.join('Ana', {}, { platform: 'slack' });
    await takeExam(ana, 0, EXAM_RULES.doubleTapWindowMs);
    await takeExam(second, 5);
    expect(await second.run('/assess')).toContain('✓ Pass the knowledge exam');
    await linkAccounts(ana, second);
    expect(await ana.run('/assess')).toMatch(/○ Pass the knowledge exam.*waiting period of a linked/s);
    expect(await admin.run('/assess flags')).toContain('retaken on a linked account');
  });

  it('outlives erasure on every linked account, and leaves nothing behind when it ends', async () => {
    const second = group.join('Ana', {}, { platform: 'slack' });
    await beginExam(ana);
    await linkAccounts(ana, second);
    await eraseData(ana);
    for (const user of [ana, second])
      expect(await user.forgePress('assess:begin')).toContain('after 2026-03-09 12:00');
    const exportHolds = async () => (await store.learners.exportData(await ana.getLearnerId())).examHolds;
    expect(await exportHolds()).toEqual([
      { accountHash: expect.stringMatching(/^[0-9a-f]{64}$/), until: group.now + EXAM_RULES.cooldownMs },
    ]);
    group.now += EXAM_RULES.cooldownMs;
    await group.tick();
    expect(await exportHolds()).toBeUndefined();
    expect(await ana.run('/assess start')).toContain('Knowledge exam');
  });
});

describe('a revocation', () => {
  it.each(['before', 'after'])('covers an account that is linked %s it', async (when) => {
    const second = group.join('Ana', {}, { platform: 'slack' });
    const codes = [await award(ana), await award(second)];
    if (when === 'before') await linkAccounts(ana, second);
    await play(admin, `/assess revoke ${codes[0]}`, 'Revoke');
    if (when === 'after') await linkAccounts(ana, second);
    group.chats.slack.usersBlockingDms.add('Ana');
    for (const _ of [1, 2, 3]) await group.tick();
    expect(readDms()).toEqual(
      codes.map((code) => expect.stringContaining(`revoked your certificate \`${code}`)),
    );
    expect(await admin.run(`/assess verify ${codes[1]}`)).toContain('was revoked');
    expect(await second.run('/assess status')).toMatch(
      /○ Pass the knowledge exam.*An administrator revoked your certificate/s,
    );
    await expect(second.run('/assess certificate')).rejects.toThrow('pass the knowledge exam again');
  });
});
