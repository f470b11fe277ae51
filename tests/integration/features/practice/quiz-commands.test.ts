import { beforeEach, describe, expect, it } from 'vitest';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { getSampleOptionKeys } from '../../../support/app/questions.ts';
import { expectRejection, inOrder } from '../../../support/app/replies.ts';
import { sampleBank } from '../../../support/app/test-app.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';

/** Tests the commands through the bot, as users run them, with restarts in between. */
const NOON = Date.UTC(2026, 10, 22, 12);
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

const bank = sampleBank;
let group: TestGroup;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'page', isOnDisk: true, startsAt: new Date(NOON).toISOString() });
});

const createBankWithout = (...excludedIds: readonly string[]) =>
  createQuestionBank(bank.questions.filter(({ id }) => !excludedIds.includes(id)));

/** Returns the letter of the option with this text. */
function findLetter({ replyText }: Member, optionText: string): string {
  const lines = replyText.split('\n').filter((line) => /^\*\*[A-E]\*\* /.test(line));
  return (lines.find((line) => line.slice(6) === optionText) ??
    lines.find((line) => line.includes(optionText)))!.charAt(2);
}

const loadReviewLog = async (user: Member) => group.store.answers.listByLearner(await user.getLearnerId());

describe('/quiz', () => {
  it('asks privately, explains why each option is right or wrong and continues in the same message', async () => {
    const user = group.join('Ana');
    expect(await user.run('/quiz consensus level=2')).toMatch(/^consensus · level 2\nHow many votes/);
    expect(user.reply?.private).toBe(true);
    const wrong = findLetter(user, 'As many as it likes');
    await user.press(wrong);
    expect(user.replyText).toContain('**Incorrect.**');
    expect(user.replyText).toContain(`✗ **${wrong}** (your answer) As many as it likes`);
    expect(user.replyText).toContain('> A restart would forget');
    expect(user.replyText).toContain('✓ **');
    expect(user.replyText).toContain('> The vote is remembered on disk.');
    expect(user.replyText).toContain('A vote is a promise.');
    expect(user.replyText).toContain('Ongaro & Ousterhout 2014, §5.2');
    expect(user.replyText).toMatch(inOrder('*Forgot*', '10 minutes'));
  });

  it('handles every question kind across restarts between question and answer', async () => {
    const user = group.join('Ana');
    await user.run('/quiz');
    expect(user.replyText).toContain('1 of 5');
    // The questions go from easiest to hardest: order, choice, multi, number, text.
    await group.restart();
    for (const item of ['append', 'replicate', 'commit']) await user.press(new RegExp(`· ${item}`));
    expect(user.replyText).toMatch(/\*\*Correct\.\*\* {2}\+2 points/);
    await user.press('Next');
    await group.restart();
    await user.press(findLetter(user, 'One'));
    expect(user.replyText).toMatch(/\*\*Correct\.\*\* {2}\+2 points/);
    await user.press('Next');
    await user.press('Answer');
    await group.restart();
    await user.submit({ options: getSampleOptionKeys('multi', 0, 2) });
    expect(user.replyText).toMatch(/\*\*Correct\.\*\* {2}\+2 points/);
    await user.press('Next');
    await user.fill('Answer', { number: 'a while' });
    expect(user.replyText).toMatch(inOrder('`while`', '12 ms'));
    await user.fill('Answer', { number: '0.3 s' });
    expect(user.replyText).toMatch(/\*\*Correct\.\*\* {2}\+2 points/);
    await user.press('Next');
    await user.fill('Answer', {
      words: 'The votes are split. They wait randomly,\nthen stand in later terms.',
    });
    await group.restart();
    expect(user.replyText).toContain('> The votes are split. They wait randomly,\n> then stand');
    expect(user.replyText).toContain(
      '**1** Required: No majority in this term.\nYou wrote: *The votes are split*',
    );
    await user.press('Grade my answer');
    expect(user.form.fields[0]).toMatchObject({ kind: 'several', required: false });
    await user.submit({ covered: getSampleOptionKeys('text', 0) });
    expect(user.replyText).toMatch(/\*\*Partially correct\.\*\*(?! +\+)/);
    expect(user.replyText).toContain('*Why random?*');
    expect(user.read()).toEqual([expect.stringMatching(inOrder('4 of 5', 8))]);
    expect((await loadReviewLog(user)).map((r) => [r.question, r.grade, r.points])).toEqual([
      ['write-path', 3, 2],
      ['one-vote', 3, 2],
      ['what-persists', 3, 2],
      ['longest-wait', 3, 2],
      ['split-vote', 2, 0],
    ]);
  });

  it('counts a double tap or a redelivered event once', async () => {
    const user = group.join('Ana');
    await user.run('/quiz consensus level=2');
    const skip = user.findControl('I don’t know');
    const { action } = user.findControl(findLetter(user, 'One'));
    const event = { id: 'delivered twice', kind: 'press', action };
    await user.forge(event);
    expect(await user.forge(event)).toBeUndefined();
    expect(await user.press(skip)).toMatch(/Correct\.[\s\S]*Only your first answer counts/);
    expect(await loadReviewLog(user)).toHaveLength(1);
    const other = group.join('Ben');
    await other.forgePress(action);
    expectRejection(other.reply, 'someone else');
  });

  it('halves the points and grades the answer as hard after a hint', async () => {
    const user = group.join('Ana');
    await user.run('/quiz consensus level=2');
    await user.press('Hint');
    const ruledOut = /The answer is not \*\*(.)\*\*/.exec(user.replyText)?.[1];
    expect(user.buttons.find(({ label }) => label === ruledOut)?.disabled).toBe(true);
    await user.press(findLetter(user, 'One'));
    expect(user.replyText).toMatch(/\*\*Correct\.\*\* {2}\+2 points/);
    expect(user.replyText).toContain('Graded *Hard*');
  });

  it('allows correcting a grade and undoing an answer without awarding points twice', async () => {
    const user = group.join('Ana');
    await user.run('/quiz consensus level=2');
    await user.press(findLetter(user, 'One'));
    await user.press('Change grade');
    expect(user.buttons.map((b) => b.label)).toEqual([
      'Forgot · 10 minutes',
      'Hard · 15 minutes',
      'Good · 2 days',
      'Easy · 8 days',
      'Continue',
      'Another question',
      'Run simulation',
      'Undo',
      'Report',
      'Set up study plan',
    ]);
    await user.press(/^Easy ·/);
    expect(user.replyText).toMatch(inOrder('*Easy*', '8 days'));
    const { id } = await user.loadLearner();
    // Reviews become due at 04:00 in the learner's time zone.
    expect((await group.store.cards.get(id, 'one-vote'))?.due).toBe(Date.parse('2026-11-30T04:00Z'));
    await user.press('Undo');
    expect((await loadReviewLog(user))[0]?.undoneAt).toBe(group.now);
    expect(await group.store.cards.listByLearner(id)).toEqual([]);
    await group.restart();
    await user.press('Answer again');
    await user.press(findLetter(user, 'One'));
    expect(user.replyText).toContain('**Correct.**');
    expect(user.replyText).not.toContain('points');
    expect(
      (await loadReviewLog(user)).map((r) => [r.points, r.derivedGrade, r.grade, r.undoneAt !== undefined]),
    ).toEqual([
      [2, 3, 4, true],
      [0, 3, 3, false],
    ]);
    expect(await group.store.leaderboards.list({ scope: 'page:page' })).toEqual([]);
  });

  it('continues the quiz after an undone answer is given again', async () => {
    const user = group.join('Ana');
    await user.run('/quiz consensus count=3');
    await user.press('I don’t know');
    await user.press('Undo');
    await user.press('Answer again');
    expect(user.replyText).toContain('1 of 3');
    await user.press('I don’t know');
    await user.press('Next');
    expect(user.replyText).toContain('2 of 3');
  });

  it.each([
    ['/quiz cooking', ['couldn’t find', 'Quiz on all topics']],
    ['/quiz clocks level=2', ['level 2', 'clocks', '4, 5']],
    ['/quiz level=9', ['level', 1, 5, '`9`']],
    ['/quiz count=many', ['count', 1, 20, '`many`']],
  ])('explains why %s is invalid', async (line, values) => {
    const user = group.join('Ana');
    await expect(user.run(line)).rejects.toThrow(inOrder(...values));
  });

  it('responds to a button for a question that no longer exists', async () => {
    const user = group.join('Ana');
    expect(await user.forgePress('quiz:answer:77:0:1')).toMatch(/no longer available/);
    expect(await user.forgePress('quiz:write:77:0:gone')).toMatch(/no longer available/);
    expect(await user.forgePress('quiz:answer')).toMatch(/invalid or has expired/);
  });
});

describe('/review', () => {
  it('says when nothing is due, and otherwise asks the most at-risk cards first with two taps each', async () => {
    const user = group.join('Ana');
    expect(await user.run('/review')).toMatch(/^You have nothing to review yet/);
    await user.run('/quiz');
    for (let i = 0; i < 5; i++) {
      await user.press(i === 1 ? findLetter(user, 'One') : 'I don’t know');
      if (i < 4) await user.press('Next');
    }
    expect(await user.run('/review')).toMatch(inOrder(5, '10 minutes'));
    group.now += 3 * DAY_MS;
    await group.restart();
    await user.run('/review');
    expect(user.replyText).toContain('1 of 5');
    const learner = await user.loadLearner();
    let taps = 0;
    for (let i = 0; i < 5; i++) {
      group.now += MINUTE_MS;
      if (user.replyText.includes('How many votes')) {
        expect(i).toBe(4);
        await user.press(findLetter(user, 'One'));
        expect(user.replyText).toContain('+2 points');
        expect(user.replyText).toContain('Graded *Good*');
        taps++;
        break;
      }
      await user.press('Show answer');
      expect(user.buttons.map(({ label }) => label.split(' ')[0])).toEqual(
        expect.arrayContaining(['Forgot', 'Hard', 'Good', 'Easy']),
      );
      await group.restart();
      await user.press(/^Good ·/);
      taps += 2;
    }
    expect(taps).toBe(9);
    expect(user.replyText).toMatch(inOrder('5 of 5', '2 points', '[Continue]'));
    expect(await group.store.cards.listDue(learner.id, group.now)).toEqual([]);
  });

  it('undoes a self-graded recall', async () => {
    const user = group.join('Ana');
    await user.run('/quiz consensus level=3 count=1');
    await user.press('I don’t know');
    group.now += DAY_MS;
    await user.run('/review');
    await user.press('Show answer');
    await user.press(/^Easy ·/);
    expect(user.replyText).toContain('*Easy*');
    const { id } = await user.loadLearner();
    expect(await group.store.cards.listDue(id, group.now)).toEqual([]);
    await user.press('Undo previous');
    expect(await group.store.cards.listDue(id, group.now)).toHaveLength(1);
  });
});

describe('/leaderboard', () => {
  it("ranks the workspace's learners", async () => {
    const [user, ben, outsider] = [
      group.join('Ana'),
      group.join('Ben'),
      group.join('Far', {}, { workspaceId: 'elsewhere' }),
    ];
    expect(await user.run('/leaderboard')).toContain('this week');
    for (const [who, level] of [
      [user, 2],
      [ben, 2],
      [outsider, 2],
      [ben, 3],
    ] as const) {
      await who.run(`/quiz consensus level=${level} count=1`);
      if (level === 2) await who.press(findLetter(who, 'One'));
      else await who.press('I don’t know');
    }
    group.now += DAY_MS - 12 * 60 * MINUTE_MS - 1;
    await user.run('/leaderboard');
    expect(user.reply?.private).toBeUndefined();
    expect(user.replyText).toContain('November 16 to 22, 2026 · 2 learners with points');
    expect(user.replyText).toMatch(inOrder('this week', 'Ana', 2, 'Ben', 2));
    group.now += 1;
    expect(await user.run('/leaderboard week')).toContain('No one has earned points this week');
    expect(await user.run('/leaderboard all')).toMatch(inOrder('all time', 'Ana'));
    await expect(user.run('/leaderboard year')).rejects.toThrow(inOrder('week, season, all'));
  });
});

describe('/progress', () => {
  it('reports mastery, load, streak and weakest questions as text and offers a drill', async () => {
    const user = group.join('Ana');
    expect(await user.run('/progress')).toMatch(inOrder(`of the ${listUnits().length} units`, 'Next: '));
    await user.run('/quiz');
    for (let i = 0; i < 5; i++) {
      await user.press(i === 1 ? findLetter(user, 'One') : 'I don’t know');
      if (i < 4) await user.press('Next');
    }
    group.now += DAY_MS;
    await user.run('/quiz consensus level=2');
    await user.press('I don’t know');
    await user.run('/progress');
    expect(user.reply?.private).toBe(true);
    expect(user.replyText).toMatch(inOrder('2-day streak', '4 due'));
    expect(user.replyText).toMatch(inOrder(0, 'week', 2, 'total'));
    await user.press('Weak spots');
    expect(await user.choose('Go to a page', /^Topics/)).toMatch(
      inOrder('of the 5 questions', 'Weak topics', 'Consensus', '0 of 2', 'Raft', '0 of 1'),
    );
    await user.press('Practice weak topics');
    expect(user.replyText).toContain('1 of 5');
    await user.run('/progress');
    await user.press('Review 4 due');
    expect(user.replyText).toContain('1 of 4');
  });

  it("shows other members' progress but not their mistakes", async () => {
    const [user, ben] = [group.join('Ana'), group.join('Ben')];
    await expect(user.run('/progress member=Cleo')).rejects.toThrow(inOrder('no points'));
    await ben.run('/quiz consensus level=2');
    await ben.press(findLetter(ben, 'One'));
    await user.run('/progress member=Ben');
    expect(user.replyText).toMatch(inOrder('Ben', `of the ${listUnits().length} units`, '1-day streak'));
    expect(user.replyText).not.toContain('Memory');
    await group.store.learners.setHidden((await ben.loadLearner()).id, true);
    await expect(user.run('/progress member=Ben')).rejects.toThrow(inOrder('private'));
  });

  it('says that no member has a name, in the same words as for a private member', async () => {
    const [user, ben] = [group.join('Ana'), group.join('Ben')];
    await ben.run('/quiz consensus level=2');
    await ben.press(findLetter(ben, 'One'));
    await group.store.learners.setHidden((await ben.loadLearner()).id, true);
    const refusal = await user.run('/progress details').catch(String);
    expect(refusal).toMatch(
      inOrder('No member has the name', 'details', '/progress weak', '/progress group'),
    );
    expect(await user.run('/progress Ben').catch(String)).toBe(refusal.replace('details', 'Ben'));
    await expect(user.run('/progress waek')).rejects.toThrow('Did you mean `weak`?');
  });
});

describe('a question that is withdrawn while it is on screen', () => {
  it('is replaced by the next question, or by a new one at the end of the quiz', async () => {
    const ana = group.join('Ana');
    await ana.run('/quiz count=3');
    const { questions } = (await group.store.practiceSessions.getItem(1, 0))!.session;
    await group.restart({ bank: createBankWithout(questions[0]!, questions[1]!) });
    await ana.press('I don’t know');
    expect(ana.replyText).toContain('withdrawn');
    expect(ana.replyText).toContain('3 of 3');
    await group.restart({ bank: createBankWithout(...questions) });
    await ana.press('I don’t know');
    expect(ana.replyText).toContain('withdrawn');
    await ana.press('I don’t know');
    expect(ana.replyText).toContain('Incorrect.');
  });
});
