import { beforeEach, describe, expect, it } from 'vitest';
import { getCurriculum } from '../../../../src/features/course/index.ts';
import { listExerciseIds } from '../../../../src/grader/index.ts';
import { TestGroup } from '../../../support/group/index.ts';
import type { Member } from '../../../support/group/member.ts';

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await TestGroup.open({ platform: 'slack' });
  ana = group.join('Ana');
});

async function loadShownQuiz(member: Member) {
  const id = member.buttons.map(({ action }) => /^quiz:\w+:(\d+)/.exec(action)?.[1]).find(Boolean);
  return (await group.store.practiceSessions.getItem(Number(id), 0))!.session;
}

async function complete(name: string, partialValue: string) {
  const option = name === 'exercise' ? 'id' : 'topic';
  const { user, channelRef } = ana;
  const options = await group.bot.complete({ name, option, partialValue, user, channelRef });
  return options.map(({ value }) => value);
}

describe('a subject', () => {
  it.each([
    ['dynamodb architecture', 'dynamodb'],
    ['Two-phase commit (2PC)', 'two-phase-commit'],
    ['Amazon Simple Queue Service', 'sqs'],
    ['Paxos consensus', 'paxos'],
    ['leader election', 'raft'],
    ['leader election in Kafka', 'kafka'],
    ['Lambda architecture', 'stream-processing'],
    ['Lambda throttling', 'lambda'],
    ['consistency models', 'consistency'],
  ])('“%s” is the lesson %s', async (words, id) => {
    expect((await group.services.subjects.resolve(words)).certain?.lesson?.id).toBe(id);
  });

  it.each(['binary search', 'lock-free data structures', 'token bucket', 'Raft or Paxos', 'bulkhed'])(
    '“%s” is not certain',
    async (words) => {
      expect((await group.services.subjects.resolve(words)).certain).toBeUndefined();
    },
  );

  it('is reached by the name that a suggestion or an offer gives it', async () => {
    const { subjects } = group.services;
    const { topics, lessons } = getCurriculum(group.services);
    const all = subjects.complete('');
    expect(all).toHaveLength(topics.length + lessons.length);
    for (const { name, topic, lesson } of all) {
      const { certain } = await subjects.resolve(name);
      expect([certain?.topic.id, certain?.lesson?.id], name).toEqual([topic.id, lesson?.id]);
    }
  });

  it.each([
    ['learn', 'All topics'],
    ['quiz', 'Quiz on all topics'],
    ['exercise', 'All exercises'],
  ])('that the course lacks gets a next step from /%s', async (name, label) => {
    await expect(ana.run(`/${name} machine learning`)).rejects.toThrow('couldn’t find');
    expect(await ana.press(label)).not.toBe('');
  });

  it('is completed from names and terms', async () => {
    expect((await complete('quiz', 'cap')).slice(0, 2)).toEqual(['cap', 'design']);
    expect(await complete('quiz', 'dynamod')).toContain('dynamodb');
    expect(await complete('learn', 'write sk')).toContain('isolation');
    expect(await complete('exercise', 'cqrs')).toEqual(['projection']);
    expect((await complete('exercise', '')).toSorted()).toEqual(listExerciseIds());
  });
});

describe('/learn', () => {
  it('opens the page that a term names', async () => {
    expect(await ana.run('/learn DynamoDB global tables')).toMatch(/^\W*Global tables/m);
  });

  it('offers a lesson that it is unsure of', async () => {
    await expect(ana.run('/learn event-driven architecture')).rejects.toThrow('Did you mean');
    expect(await ana.press('Event sourcing and CQRS')).toContain('Event sourcing and CQRS · page');
  });
});

describe('/quiz', () => {
  it.each(['dynamodb', 'raft', 'CAP theorem'])('%s is the quiz that its lesson opens', async (words) => {
    await ana.run(`/learn ${words}`);
    await ana.press('Quiz me');
    const { filter } = await loadShownQuiz(ana);
    await ana.run(`/quiz ${words}`);
    expect((await loadShownQuiz(ana)).filter).toEqual(filter);
  });

  it('prefers a topic to the lesson with the same ID', async () => {
    await ana.run('/quiz consistency');
    expect((await loadShownQuiz(ana)).filter).toEqual({ topic: 'consistency', count: 5 });
  });

  it('reads a level and a count after the subject', async () => {
    await ana.run('/quiz CAP theorem 2 3 bank');
    const { questions } = await loadShownQuiz(ana);
    expect(questions.map((id) => group.services.learning.bank.get(id)?.level)).toEqual([2, 2, 2]);
  });

  it('says that a lesson has no such questions, instead of asking about the rest of its topic', async () => {
    await expect(ana.run('/quiz cdn from=runs')).rejects.toThrow(
      'no generated questions on Content delivery',
    );
  });

  it('keeps its options in an offer', async () => {
    await expect(ana.run('/quiz Raft or Paxos count=2')).rejects.toThrow('Did you mean');
    await ana.press('Paxos');
    expect((await loadShownQuiz(ana)).filter).toMatchObject({ focusRun: { scenario: 'paxos' }, count: 2 });
  });

  it('is not started by a remark that begins with its name', async () => {
    expect(await ana.mentionBot('quiz was hard today')).not.toContain('Quiz on all topics');
    expect(ana.reply?.isRejection).toBeUndefined();
  });
});

describe('/exercise', () => {
  it.each([
    ['raft', 'raft'],
    ['cqrs', 'projection'],
    ['kinesis', 'shard-consumer'],
    ['distributed lock service', 'lock-service'],
    ['read repair', 'quorum-register'],
    ['how to do read repair', 'quorum-register'],
    ['lost updates', 'snapshot-isolation'],
  ])('%s opens %s', async (words, id) => {
    await ana.run(`/exercise ${words}`);
    expect(ana.buttons.find(({ label }) => label === 'Submit')?.action).toContain(`:${id}`);
  });

  it('agrees with the Exercise button of a lesson without a scenario', async () => {
    await expect(ana.run('/exercise cdn')).rejects.toThrow('no coding exercise');
    await ana.run('/learn cdn');
    await expect(ana.press('Exercise')).rejects.toThrow();
    expect(await ana.run('/exercise consensus-overview')).toContain('`leader-election`');
    await ana.run('/learn consensus-overview');
    expect(ana.findControl('Exercise').action).toBe('exercise:open:leader-election');
  });

  it('lists only the exercises of a subject that has several', async () => {
    const list = await ana.run('/exercise event sourcing');
    expect(listExerciseIds().filter((id) => list.includes(`\`${id}\``))).toEqual([
      'event-store',
      'projection',
    ]);
  });

  it('says that a lesson has none, and offers its quiz', async () => {
    await expect(ana.run('/exercise kafka')).rejects.toThrow('no coding exercise');
    await ana.press('Take its quiz');
    expect((await loadShownQuiz(ana)).filter.focusRun).toEqual({ scenario: 'kafka' });
  });

  it('still points out a misspelled subcommand', async () => {
    await expect(ana.run('/exercise sumbit raft')).rejects.toThrow('Did you mean `submit`?');
  });
});
