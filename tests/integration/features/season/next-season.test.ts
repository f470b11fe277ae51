import { beforeEach, describe, expect, it } from 'vitest';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { loadAnswerPolicy } from '../../../../src/features/course/index.ts';
import { loadExposure } from '../../../../src/features/season/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import {
  fullBank as bank,
  type Member,
  openSampleGroup,
  type TestGroup,
} from '../../../support/group/index.ts';
import { answerPost, play } from '../../../support/group/steps.ts';

const units = listUnits();
const originals = units[0]!.questions.map(({ id }) => id);
const toTwin = (id: string) => bank.getTwin(id)?.id ?? id;
let group: TestGroup;
let mia: Member;
let ana: Member;

// It is Sunday, and the first post is on Monday, January 4.
beforeEach(async () => {
  group = await openSampleGroup({ bank, startsAt: '2027-01-03T09:01Z' });
  [mia, ana] = [group.join('Mia', { isManager: true }), group.join('Ana')];
  await mia.run('/daily post at=09:00 content=season points=right-answers');
});

const restart = () =>
  play(mia, '/daily post', 'Dates and units', 'Restart the season', 'Restart from unit 1');

/** Has Ana answer each post until the next Sunday, and returns the IDs of their questions. */
async function playWeek(isRight = true): Promise<string[]> {
  const ids: string[] = [];
  for (let day = 0; day < 5; day++) {
    await group.advance({ days: 1 });
    ids.push(...(await group.store.dailyPosts.listOpenQuestions(group.now)));
    await answerPost(ana, isRight);
  }
  await group.advance({ days: 2 });
  return ids;
}

it('keeps its questions out of a member’s search until it has used them', { tags: 'slow' }, async () => {
  await group.advance({ days: 1 });
  await answerPost(ana, true);
  const { prompt } = bank.get(originals.slice(1).find((one) => !bank.get(one)!.outcomes)!)!;
  const search = async () => JSON.stringify(await ana.callEndpoint('learn/search', { question: prompt }));
  expect(await search()).not.toContain(prompt);
  await group.advance({ days: 8 });
  expect(await search()).toContain(prompt);
});

describe('a restarted season', () => {
  beforeEach(() => playWeek(false).then(restart));

  it('alternates the pairs, and pays for every post again on a board of its own', async () => {
    expect(await playWeek()).toEqual(originals.map(toTwin));
    expect(await ana.run('/leaderboard season')).toMatch(inOrder('Ana · 100', 'Since January 11'));
    await ana.forgePress(`leaderboard:season:${Date.parse('2027-01-05')}`);
    expect(ana.replyText).toMatch(inOrder('Final', 'Ana · 25', 'January 4 to 11'));
    const cards = await group.store.cards.listByLearner((await ana.loadLearner()).id);
    expect(cards.map(({ question }) => question).sort()).toEqual(originals.toSorted());
    await restart();
    await group.advance({ days: 1 });
    expect(await group.store.dailyPosts.listOpenQuestions(group.now)).toEqual([originals[0]]);
  });

  it('reserves only its current unit, and keeps a member’s marks', async () => {
    await group.advance({ days: 1 });
    const exposure = await loadExposure({ scope: 'slack:T1' }, group.services, group.now);
    expect([...exposure.reservedProblemIds]).toEqual([units[0]!.secondProblem]);
    expect(exposure.reservedQuestionIds).toEqual(
      new Set([...originals, ...originals.map(toTwin), bank.getFix(originals[4]!)!.id]),
    );
    const card = await ana.run('/season');
    expect(card).toContain('5 of 5 answered');
    expect(card).not.toContain('[Questions]');
  });

  it('reviews what is due with the question of each pair that it won’t post', async () => {
    await group.advance({ days: 1 });
    const item = await group.services.learning.startReview(await ana.loadLearner(), 5, group.now);
    expect(item!.sessionItem.session.questions.toSorted()).toEqual(originals.toSorted());
  });

  it('withholds the answer to a question while its twin is open', async () => {
    await group.advance({ days: 1 });
    const maySee = await loadAnswerPolicy({ ...group.services, learner: await mia.loadLearner() });
    expect(originals.filter((id) => !maySee({ question: bank.get(id) }))).toEqual([originals[0]]);
  });
});

it('follows a whole season with its twins, and keeps each one’s board', { tags: 'slow' }, async () => {
  const playSeason = async (isRight: boolean) => {
    const ids: string[] = [];
    for (const _ of units) ids.push(...(await playWeek(isRight)));
    return ids;
  };
  const first = await playSeason(false);
  expect(first).toEqual(units.flatMap(({ questions }) => questions.map(({ id }) => id)));
  const second = await playSeason(true);
  expect(second).toEqual(first.map(toTwin));
  expect(second.filter((id) => first.includes(id))).toHaveLength(units.length);
  expect(await playWeek()).toEqual(originals);
  const { pastSpans } = (await group.store.seasons.findBySchedule(1))!;
  for (const [index, points] of [5, 20].entries()) {
    await ana.forgePress(`leaderboard:season:${pastSpans[index]!.from}`);
    expect(ana.replyText).toContain(`Ana · ${(points * first.length).toLocaleString('en-US')}`);
  }
});
