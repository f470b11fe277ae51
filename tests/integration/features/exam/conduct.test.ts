import { describe, expect, it } from 'vitest';
import { getLocalDate } from '../../../../src/bot/learner-days.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import assess from '../../../../src/features/exam/commands/index.ts';
import { EXAM_RULES } from '../../../../src/features/exam/item-selection.ts';
import { qualifyForCertificate } from '../../../support/exam/exam.ts';
import { createExamFixture } from '../../../support/exam/examinees.ts';

const MINUTE_MS = 60_000;

async function createHall() {
  const hall = await createExamFixture();
  const { store, clock, platforms, createExaminee } = hall;
  type Examinee = ReturnType<typeof createExaminee>;
  const getId = async (user: Examinee) => (await user.learner()).id;
  return {
    ...hall,
    ana: createExaminee('Ana', {}, 'discord'),
    admin: createExaminee('Dee', { isManager: true }, 'discord'),
    tick: () => assess.onTick!(hall.tools),
    readDms: (platform: keyof typeof platforms = 'discord') =>
      platforms[platform].directMessages.map(({ reply }) => toPlainText(reply.blocks)),
    async link(a: Examinee, b: Examinee) {
      await store.accountLinks.issueCode(await getId(a), 'CODE', clock.now + 10, clock.now);
      await store.accountLinks.redeemCode(
        await getId(b),
        'CODE',
        clock.now,
        () => ({ reviews: [] }),
        getLocalDate,
      );
    },
    async answerQuiz(user: Examinee) {
      await user.runCommand('/quiz consensus level=1 count=1');
      await user.press('I don’t know');
    },
    /** Returns the certificate's code. */
    async award(user: Examinee) {
      await user.runCommand('/assess');
      await qualifyForCertificate(store, await getId(user), `${user.platform}:${user.space}`);
      await user.sendEvent({ kind: 'submit', action: 'assess:name', fields: { name: user.name } });
      return /verify ([0-9a-f-]{19})/.exec(user.replyText)![1]!;
    },
  };
}

describe('the end of an exam', () => {
  it('brings one warning and one result, even if several processes tick at once', async () => {
    const { ana, clock, passMinutes, tick, readDms } = await createHall();
    await ana.beginExam();
    await passMinutes(54);
    expect(readDms()).toEqual([]);
    for (let i = 0; i < 10; i++) {
      clock.now += MINUTE_MS;
      await Promise.all([tick(), tick(), tick()]);
    }
    expect(readDms()).toEqual([
      expect.stringMatching(/almost over.*5 minutes left\*\*, until 2026-03-02 13:00/),
      expect.stringMatching(/not passed.*Time ran out/s),
    ]);
  });

  it('does not repeat a result that was sent just before a crash, or shown in a reply', {
    tags: 'slow',
  }, async () => {
    const { ana, createExaminee, store, passMinutes, readDms } = await createHall();
    const ben = createExaminee('Ben');
    await ben.takeExam(0, EXAM_RULES.doubleTapWindowMs);
    await ana.beginExam();
    await passMinutes(58);
    const { finish } = store.outbox;
    store.outbox.finish = () => Promise.reject(new Error('killed'));
    await expect(passMinutes(2)).rejects.toThrow('Failed to process');
    store.outbox.finish = finish;
    await passMinutes(5);
    expect(readDms().filter((one) => one.includes('Time ran out'))).toHaveLength(1);
    expect(readDms('page')).toEqual([]);
    expect(await store.outbox.listDue(['exam-notice'], Number.MAX_SAFE_INTEGER)).toEqual([]);
  });
});

describe('an outage', () => {
  it('makes a notice back off for a day before it is given up on', async () => {
    const { ana, store, clock, passMinutes, tick, platforms } = await createHall();
    await ana.beginExam();
    await passMinutes(58);
    platforms.discord.sendDirect = () => Promise.reject(new Error('502'));
    await expect(passMinutes(2)).rejects.toThrow('Failed to process');
    const failedAt = clock.now;
    const findNotice = async () => (await store.outbox.listDue(['exam-notice'], Number.MAX_SAFE_INTEGER))[0];
    const delaysMinutes: number[] = [];
    for (let notice = await findNotice(); notice; notice = await findNotice()) {
      delaysMinutes.push((notice.dueAt! - clock.now) / MINUTE_MS);
      clock.now = notice.dueAt!;
      await expect(tick()).rejects.toThrow('Failed to process');
      expect(clock.now - failedAt).toBeLessThan(25 * 60 * MINUTE_MS);
    }
    expect(delaysMinutes).toEqual([0.5, 1, 2, 4, 8, 16, ...Array(47).fill(30)]);
  });

  it('stops the timer, whether a tick or an answer comes first afterward', async () => {
    const { ana, clock, passMinutes, tick, readDms, platforms } = await createHall();
    await ana.beginExam();
    await passMinutes(52);
    expect(await ana.answerQuestion(5, 10 * MINUTE_MS)).toMatch(
      /Question 2.*ends at 2026-03-02 13:10.*8 minutes left.*10 minutes to make up for an outage/s,
    );
    Object.assign(platforms.discord, { isReady: () => false });
    await passMinutes(12);
    Object.assign(platforms.discord, { isReady: () => true });
    await Promise.all([tick(), tick()]);
    expect(readDms()).toEqual([expect.stringMatching(/offline.*22 minutes.*8 minutes left/)]);
    await passMinutes(8);
    expect((await ana.getAttempt()).endedAt).toBe(clock.now);
  });

  it('voids the attempt if it is long, unless the answers so far are enough to pass', async () => {
    const { ana, createExaminee, store, clock, tick, readDms } = await createHall();
    const ben = createExaminee('Ben');
    await ben.runCommand('/assess');
    await qualifyForCertificate(store, (await ben.learner()).id, 'page:page');
    const { items } = await ben.getAttempt();
    await ben.beginExam();
    await store.exams.updateAttempt((await ben.getAttempt()).id, () => ({ items }));
    await ana.beginExam();
    clock.now += 180 * MINUTE_MS;
    await tick();
    expect(readDms()).toEqual([expect.stringMatching(/voided.*offline.*retake the exam now/s)]);
    expect(readDms('page')).toEqual([expect.stringMatching(/exam: passed.*outage ended the exam early/s)]);
    await ana.beginExam();
    expect(ana.replyText).toMatch(/^Question 1/);
  });
});

describe('an administrator', () => {
  it('can grant extra time before or during an exam', async () => {
    const { ana, admin, answerQuiz, passMinutes, readDms } = await createHall();
    expect(await admin.runCommand('/assess extend Ana 10')).toContain('can’t find that member');
    await answerQuiz(ana);
    await admin.runCommand('/assess extend ana 10');
    await ana.beginExam();
    expect(ana.replyText).toContain('70 minutes left');
    await passMinutes(66);
    for (const _ of [1, 2])
      expect(await admin.runCommand('/assess extend <@Ana> 20')).toContain('ends at 2026-03-02 13:20');
    await passMinutes(14);
    expect(
      readDms().map((one) => /almost over|20 minutes of extra time|Time ran out/.exec(one)?.[0]),
    ).toEqual(['almost over', '20 minutes of extra time', 'almost over', 'Time ran out']);
  });

  it('can reset an attempt, but not their own or another server’s', { tags: 'slow' }, async () => {
    const { ana, admin, createExaminee, answerQuiz, passMinutes, readDms } = await createHall();
    await ana.beginExam();
    await admin.beginExam();
    expect(await admin.runCommand('/assess reset Dee')).toContain('your own exam');
    const friend = createExaminee('Eve', { isManager: true }, 'discord');
    friend.workspace = ana.workspace = 'g2';
    await answerQuiz(ana);
    expect(await friend.runCommand('/assess reset Ana')).toContain('another server');
    expect(await admin.runCommand('/assess reset Ana')).toContain('end without a result');
    const press = { kind: 'press', action: admin.button('Reset exam').action };
    expect(await friend.sendEvent(press)).toContain('Only the administrators');
    await admin.sendEvent(press);
    await passMinutes(1);
    await ana.beginExam();
    await admin.sendEvent(press);
    await passMinutes(1);
    expect(readDms()).toEqual([expect.stringContaining('reset your exam')]);
    expect(await ana.runCommand('/assess start')).toMatch(/already in progress.*Question 1/s);
    expect(await friend.runCommand('/assess flags')).toContain('after a reset in another server');
  });

  it('oversees a member’s exam in a direct message', { tags: 'slow' }, async () => {
    const { ana, admin, store, clock, answerQuiz } = await createHall();
    Object.assign(ana, { workspace: 'dm1', direct: true });
    const { learner, scope } = await ana.takeExam(5, EXAM_RULES.doubleTapWindowMs);
    const { code } = await store.certificates.reserve(learner, {
      code: 'aaaa-0000-0000-0000',
      scope,
      at: clock.now,
    });
    expect(await admin.runCommand('/assess flags')).toContain('0 flags');
    expect(await admin.runCommand(`/assess revoke ${code}`)).toContain('Only the certificate holder');
    Object.assign(ana, { workspace: undefined, direct: false });
    await answerQuiz(ana);
    expect(await admin.runCommand('/assess flags')).toMatch(/Ana.*faster than/);
    await admin.runCommand(`/assess revoke ${code}`);
    expect(await admin.press('Revoke')).toContain('was revoked');
  });
});

describe('the waiting period', () => {
  it('cannot be skipped by passing on a second account and linking it', { tags: 'slow' }, async () => {
    const { ana, admin, createExaminee, link } = await createHall();
    const second = createExaminee('Ana', {}, 'slack');
    await ana.takeExam(0, EXAM_RULES.doubleTapWindowMs);
    await second.takeExam(5);
    expect(await second.runCommand('/assess')).toContain('✓ Pass the knowledge exam');
    await link(ana, second);
    expect(await ana.runCommand('/assess')).toMatch(/○ Pass the knowledge exam.*waiting period of a linked/s);
    expect(await admin.runCommand('/assess flags')).toContain('retaken on a linked account');
  });

  it('outlives erasure on every linked account, and leaves nothing behind when it ends', async () => {
    const { ana, createExaminee, store, clock, link, tick } = await createHall();
    const second = createExaminee('Ana', {}, 'slack');
    await ana.beginExam();
    await second.runCommand('/assess');
    await link(ana, second);
    await store.learners.erase((await ana.learner()).id);
    for (const user of [ana, second])
      expect(await user.sendEvent({ kind: 'press', action: 'assess:begin' })).toContain(
        'after 2026-03-09 12:00',
      );
    const exportHolds = async () => (await store.learners.exportData((await ana.learner()).id)).examHolds;
    expect(await exportHolds()).toEqual([
      { accountHash: expect.stringMatching(/^[0-9a-f]{64}$/), until: clock.now + EXAM_RULES.cooldownMs },
    ]);
    clock.now += EXAM_RULES.cooldownMs;
    await tick();
    expect(await exportHolds()).toBeUndefined();
    expect(await ana.runCommand('/assess start')).toContain('Knowledge exam');
  });
});

describe('a revocation', () => {
  it.each(['before', 'after'])('covers an account that is linked %s it', async (when) => {
    const { ana, admin, createExaminee, award, link, tick, readDms, platforms } = await createHall();
    const second = createExaminee('Ana', {}, 'slack');
    const codes = [await award(ana), await award(second)];
    if (when === 'before') await link(ana, second);
    await admin.runCommand(`/assess revoke ${codes[0]}`);
    await admin.press('Revoke');
    if (when === 'after') await link(ana, second);
    platforms.slack.usersBlockingDms.add('Ana');
    for (const _ of [1, 2, 3]) await tick();
    expect(readDms()).toEqual(
      codes.map((code) => expect.stringContaining(`revoked your certificate \`${code}`)),
    );
    expect(await admin.runCommand(`/assess verify ${codes[1]}`)).toContain('was revoked');
    expect(await second.runCommand('/assess status')).toMatch(
      /○ Pass the knowledge exam.*An administrator revoked your certificate/s,
    );
    expect(await second.runCommand('/assess certificate')).toContain('pass the knowledge exam again');
  });
});
