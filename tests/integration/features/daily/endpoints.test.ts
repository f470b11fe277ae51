import { describe, expect, it, vi } from 'vitest';
import type { DailyView } from '../../../../src/features/daily/api.ts';
import type { QuestionView, QuizResponse } from '../../../../src/features/practice/api.ts';
import { fullBank, type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, answerQuestion, play } from '../../../support/group/steps.ts';

async function openToday<Kind extends DailyView['kind']>(member: Member, kind: Kind) {
  const view = await member.callEndpoint<Extract<DailyView, { kind: Kind }>>('daily/today');
  expect(view.kind).toBe(kind);
  return view;
}

async function readItem(member: Member) {
  const { item, post } = await openToday(member, 'item');
  return { item, post, ...(await member.callEndpoint<QuestionView>('quiz/question', item)) };
}

function findRightResponse({ prompt, input }: Pick<QuestionView, 'prompt' | 'input'>): QuizResponse {
  const question = fullBank.allQuestions.find((one) => one.prompt === prompt)!;
  if (question.kind === 'number') return { type: 'text', text: String(question.answer.value) };
  if (question.kind !== 'choice' || input.type !== 'one') throw new Error(`Unexpected question: ${prompt}`);
  const { text } = question.options.find(({ isCorrect }) => isCorrect)!;
  return { type: 'options', keys: [input.options.find((option) => option.text === text)!.key] };
}

describe('the daily question of a lone learner', () => {
  const joinAlone = async () =>
    (await TestGroup.open({ platform: 'page', startsAt: '2027-03-05T08:00Z' }))
      .join('Ana')
      .openDirectMessages();

  it('stays all day, earns a post’s points, and is new on each day of the weekend', async () => {
    const ana = await joinAlone();
    const prompts = new Set<string>();
    for (let day = 0; day < 3; day++) {
      const view = await readItem(ana);
      prompts.add(view.prompt);
      await ana.group.advance({ minutes: 20 });
      expect(await readItem(ana)).toEqual(view);
      await ana.callEndpoint('quiz/answer', { ...view.item, response: findRightResponse(view) });
      // Leaving the page open doesn't make the answer count as a slow one.
      expect(await readItem(ana)).toMatchObject({ item: view.item, result: { points: 20, grade: 3 } });
      await ana.group.advance({ hours: 22 });
    }
    expect(prompts.size).toBe(3);
  });

  it('is the one that chat asks, even from an empty leaderboard', async () => {
    const ana = await joinAlone();
    const { item } = await readItem(ana);
    await play(ana, '/leaderboard', 'Today’s question');
    await answerQuestion(ana);
    await ana.run('/daily');
    expect(await readItem(ana)).toMatchObject({ item, result: { outcome: 'right' } });
    expect(await ana.run('/leaderboard')).toContain('20');
  });

  it('is replaced if they hide it, or answer it in the unit’s quiz', async () => {
    const ana = await joinAlone();
    const first = await readItem(ana);
    await ana.callEndpoint('quiz/report', { ...first.item, reason: 'wrong', note: '', isSetAside: true });
    const second = await readItem(ana);
    await ana.group.advance({ minutes: 1 });
    await play(ana, '/season', 'Questions');
    await answerQuestion(ana);
    expect(new Set([first, second, await readItem(ana)].map(({ prompt }) => prompt)).size).toBe(3);
  });

  it('is their scheduled one, once that has been sent', async () => {
    const ana = await joinAlone();
    await readItem(ana);
    await ana.run('/daily post at=09:00 timezone=UTC');
    await ana.group.advance({ hours: 2 });
    await answerQuestion(ana);
    expect((await readItem(ana)).result).toMatchObject({ points: 20 });
  });
});

describe('a group’s post in the web app', () => {
  /** Starts on a Friday. */
  async function joinGroup(content: string, platform: 'page' | 'slack' | 'discord' = 'slack') {
    const group = await TestGroup.open({ platform, startsAt: '2027-03-05T08:00Z' });
    await group
      .join('Olga', { isManager: true })
      .run(`/daily post at=09:00 timezone=UTC days=mon-fri content=${content}`);
    await group.advance({ hours: 2 });
    return group.join('Ana');
  }

  it.each(['page', 'slack', 'discord'] as const)(
    'counts once, as on %s, and lasts the weekend',
    async (platform) => {
      const ana = await joinGroup('season', platform);
      const view = await openToday(ana, 'question');
      expect(Object.keys(view)).toEqual(['kind', 'post', 'prompt', 'input']);
      await ana.group.advance({ days: 2 });
      const answer = (response: QuizResponse) =>
        ana.callEndpoint('daily/answer', { postId: view.post.id, response });
      await expect(answer({ type: 'reveal' })).rejects.toThrow('doesn’t fit');
      expect(await answer(findRightResponse(view))).toEqual(await answer(findRightResponse(view)));
      expect(await answerPost(ana, false)).toMatch(/already played.*Correct.*10 points/s);
      const { item, result } = await readItem(ana);
      expect(result).toMatchObject({ outcome: 'right', points: 10 });
      await expect(ana.callEndpoint('quiz/undo', item)).rejects.toThrow('final');
      await ana.group.advance({ days: 1 });
      expect((await openToday(ana, 'question')).prompt).not.toBe(view.prompt);
    },
  );

  it('counts as practice if it closed while the page was open', async () => {
    const ana = await joinGroup('season');
    const view = await openToday(ana, 'question');
    await ana.group.advance({ days: 3 });
    const input = { postId: view.post.id, response: findRightResponse(view) };
    const { item, post } = await ana.callEndpoint<DailyView & { kind: 'item' }>('daily/answer', input);
    expect(post?.isOpen).toBe(false);
    expect(await ana.callEndpoint('quiz/question', item)).toMatchObject({ result: { points: 2 } });
  });

  it('is shown only to those who are known to be in its channel', async () => {
    const ana = await joinGroup('season');
    await openToday(ana, 'question');
    vi.spyOn(ana.group.services.messenger('slack')!, 'getChannelAccess').mockRejectedValueOnce(
      new Error('Down'),
    );
    await expect(ana.callEndpoint('daily/today')).rejects.toThrow('couldn’t check');
    ana.group.chat.nonMembers.add('Ana');
    expect((await readItem(ana)).post).toBeUndefined();
  });

  it('shows a generated question with its diagram', async () => {
    const ana = await joinGroup('questions runs=100 topic=consistency level=3');
    expect((await openToday(ana, 'question')).image?.alt).toContain('up to');
  });

  it('enters a member in a puzzle only when they choose to play', async () => {
    const ana = await joinGroup('puzzles');
    const { post, isEntered } = await openToday(ana, 'puzzle');
    expect(isEntered).toBe(false);
    await ana.callEndpoint('daily/enter', { postId: post.id });
    expect((await openToday(ana, 'puzzle')).isEntered).toBe(true);
  });
});
