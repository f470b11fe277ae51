import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadQuestionBank } from '../../../src/content/questions/index.ts';
import { listPriorities, listUnits, type Priority, type Unit } from '../../../src/content/syllabus.ts';
import { loadScenarios, projectRoot } from '../../../src/infra/content-loader.ts';
import {
  checkSyllabus,
  findPriorityProblems,
  findSeasonProblems,
  findSyllabusProblems,
} from '../../../tools/content/syllabus.ts';

const bank = await loadQuestionBank(join(projectRoot, 'questions'));
const scenarios = await loadScenarios();
const units = listUnits();
const { questions } = units[0]!;
const ask = (id: string) => questions.with(0, { ...questions[0]!, id });

describe('the syllabus', () => {
  it('passes the content check', async () => {
    expect(await checkSyllabus(bank, scenarios)).toEqual([]);
  });

  it('assigns the section of each question once', () => {
    for (const unit of units)
      for (const section of unit.questions.flatMap((question) => question.section ?? []))
        expect(unit.sections.filter(({ pageId }) => pageId === section.pageId)).toEqual([section]);
  });

  it('asks about deployments and cells', () => {
    const ids = units.flatMap((unit) => unit.questions.map(({ id }) => id));
    for (const lesson of [/^deployments-/, /^cells-/])
      expect(ids).toContainEqual(expect.stringMatching(lesson));
  });

  it('teaches Raft’s election in the first six units', () => {
    const unit = units.slice(0, 6).find(({ simulation }) => simulation.scenarioId === 'raft');
    expect(unit?.questions.map(({ section }) => section?.pageId)).toContain('leader-election');
  });

  it.each<[string, Partial<Unit>]>([
    ['unit `sagas` is used more than once', { id: 'sagas' }],
    ['no problem has the ID `bitly`', { secondProblem: 'bitly' }],
    ['problem `chat` is used more than once', { secondProblem: 'chat' }],
    ['no question', { questions: ask('gone') }],
    ['question `token-bucket-admits` is used more than once', { questions: ask('token-bucket-admits') }],
    ['needs a subject', { questions: ask('jitter-purpose') }],
    ['takes free text', { questions: ask('feed-fan-out-numbers') }],
    ['the limit is 60', { questions: ask('sloppy-quorum-miss') }],
    [
      'must be the prediction about its simulation',
      { simulation: { scenarioId: 'cache', preset: 'stale-set' } },
    ],
    ['needs a prediction', { secondSimulation: { scenarioId: 'cache', preset: 'stale-set' } }],
    ['needs a section', { questions: questions.map(({ id }) => ({ id })) }],
    ['no puzzle', { puzzle: 'gone' }],
    ['no exercise', { exercises: ['gone'] }],
    ['no lesson', { sections: [{ lessonId: 'cache', pageId: 'eviction' }] }],
    ['no section `gone`; it has raft, leader-election', { sections: [{ lessonId: 'raft', pageId: 'gone' }] }],
  ])('reports a mistake: %s', (message, change) => {
    expect(findSyllabusProblems(units.with(0, { ...units[0]!, ...change }), bank, scenarios)).toEqual([
      expect.stringContaining(message),
    ]);
  });
});

describe('a level’s priorities', () => {
  const check = (priorities: Priority[]) => findPriorityProblems(4, priorities, bank, scenarios);

  it.each<[Priority['kind'], string, string]>([
    ['lesson', 'gone', 'does not exist'],
    ['puzzle', 'gone', 'does not exist'],
    ['design', 'chat', 'more than once'],
    ['problem', 'autocomplete', 'left for its unit’s interview'],
    ['follow-up', 'chat', 'after its design'],
  ])('refuse %s/%s', async (kind, id, message) => {
    expect(await check([...listPriorities(4), { kind, id }])).toEqual([expect.stringContaining(message)]);
  });

  it.each([
    ['chat', '`problem/chat` is missing'],
    ['kinesis/hot-shard', '`streams` must begin with a simulation'],
    ['geospatial', '`design/proximity-search` must come after `lesson/geospatial`'],
  ])('need %s', async (missingId, message) => {
    expect(await check(listPriorities(4).filter(({ id }) => id !== missingId))).toEqual([
      expect.stringContaining(message),
    ]);
  });
});

it('names a unit that isn’t ranked, and one that builds on a later one', () => {
  const [first, second] = listUnits() as [Unit, Unit];
  expect(findSeasonProblems([{ ...first, buildsOn: second.id }, second], [first.id, 'gone'])).toEqual([
    'no unit has the ID `gone`',
    `${first.id}: \`buildsOn\` must name an earlier unit`,
    `${second.id}: add it to \`ranking\``,
  ]);
});
