import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SimulationRun } from '@quorum/sim';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Store } from '../../../../src/app/store/index.ts';
import { getLocalDate, getStudyDayStart } from '../../../../src/bot/learner-days.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import type { SingleChoiceQuestion } from '../../../../src/content/questions/kinds/choice.ts';
import { numericQuestionHandler } from '../../../../src/content/questions/kinds/number.ts';
import { parseExpectedNumericAnswer } from '../../../../src/content/questions/numeric-key.ts';
import {
  fromStoredResponse,
  getShuffledOptionOrder,
  toStoredResponse,
} from '../../../../src/content/questions/option-keys.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import {
  getQuestionKindHandler,
  type Question,
  scoreResponse,
} from '../../../../src/content/questions/question.ts';
import {
  findUnmetExpectations,
  parseQuestionRunSpec,
  parseRunExpectation,
} from '../../../../src/content/questions/run-expectations.ts';
import { computeStreak } from '../../../../src/features/leaderboard/rules/streak.ts';
import { createLearningService } from '../../../../src/features/practice/flows/learning.ts';
import type { FsrsGrade } from '../../../../src/features/practice/rules/answer-log.ts';
import {
  createFsrsMemoryModel,
  DEFAULT_FSRS_LEARNING_STEPS,
} from '../../../../src/features/practice/rules/fsrs.ts';
import { deriveFsrsGrade, isNewOrDue } from '../../../../src/features/practice/rules/scoring.ts';
import { SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';
import { openStore } from '../../../support/database/engine.ts';
import { createCardState, createChatUser } from '../../../support/database/store.ts';

const parseSource = (source: string) => parseQuestion(source, 'questions/consensus/q.md');

describe('a question file', () => {
  it('is parsed completely for every kind', () => {
    expect(parseSource(SAMPLE_QUESTION_SOURCES.choice)).toEqual({
      id: 'one-vote',
      section: { lessonId: 'raft', pageId: 'leader-election' },
      topic: 'consensus',
      level: 2,
      kind: 'choice',
      prompt: 'How many votes does a server give in one term?\n\n- a list in the prompt\n- is no choice',
      options: [
        { text: 'One', isCorrect: true, explanation: 'The vote is remembered on disk.' },
        {
          text: 'One for each candidate',
          isCorrect: false,
          explanation: 'Then two could win the same term.',
        },
        {
          text: 'As many as it likes, until a leader is known',
          isCorrect: false,
          explanation: 'A restart would forget, and the majority would mean nothing.',
        },
      ],
      explanation: 'A vote is a promise.',
      sources: ['Ongaro & Ousterhout 2014, §5.2'],
      run: { scenario: 'raft', preset: 'split-vote', seed: 3, settings: { nodes: '5' } },
      expectations: [{ kind: 'verdict', property: 'election safety', holds: true }],
      file: 'questions/consensus/q.md',
    });
    expect(parseSource(SAMPLE_QUESTION_SOURCES.multi)).toMatchObject({
      kind: 'multi',
      options: { length: 4 },
    });
    expect(parseSource(SAMPLE_QUESTION_SOURCES.order)).toMatchObject({
      kind: 'order',
      items: ['append', 'replicate', 'commit'],
    });
    expect(parseSource(SAMPLE_QUESTION_SOURCES.number)).toMatchObject({
      answer: { value: 300, unit: 'ms', tolerance: 30, written: '300 ms ± 10 %' },
    });
    expect(parseSource(SAMPLE_QUESTION_SOURCES.text)).toMatchObject({
      kind: 'text',
      explanation: '',
      points: [
        {
          weight: 'must',
          text: 'No majority in this term.',
          relatedTerms: ['split vote'],
          phrasings: ['no majority', 'votes split', 'nobody wins'],
        },
        {
          weight: 'must',
          text: 'Each waits a random time, then stands in a new term.',
          relatedTerms: ['randomised timeout', 'back-off (random)'],
          phrasings: ['wait random'],
          followUp: 'Why random?',
        },
        { weight: 'should', text: 'Almost surely, not certainly.', relatedTerms: [], phrasings: [] },
        { weight: 'trap', text: 'The highest id wins.', relatedTerms: [], phrasings: [] },
      ],
    });
  });

  const editSource = (kind: keyof typeof SAMPLE_QUESTION_SOURCES, from: string | RegExp, to: string) => {
    const changed = SAMPLE_QUESTION_SOURCES[kind].replace(from, to);
    expect(changed).not.toBe(SAMPLE_QUESTION_SOURCES[kind]);
    return changed;
  };
  const invalidFiles: readonly [name: string, source: () => string, says: string][] = [
    ['no front matter', () => 'Hello', ':1: a question must begin with --- and a header'],
    ['unclosed front matter', () => '---\nid: x\n', ':1: the header has no closing ---'],
    [
      'a missing field',
      () => editSource('choice', /sources:.*\n/, ''),
      ':2: sources: is missing; it must be a list',
    ],
    ['a level out of range', () => editSource('choice', 'level: 2', 'level: 7'), ':5: level: must be'],
    [
      'an unknown kind',
      () => editSource('choice', 'kind: choice', 'kind: chioce'),
      ':6: kind: must be one of choice,',
    ],
    [
      'a misspelled field',
      () => editSource('choice', 'sources:', 'source:'),
      ':9: unknown header field source; did you mean sources?',
    ],
    [
      'an ID that contains spaces',
      () => editSource('choice', 'id: one-vote', 'id: One Vote'),
      ':2: id: must be lowercase words joined by hyphens',
    ],
    ['invalid YAML', () => editSource('choice', 'level: 2', 'level: [2'), ': the header is not valid YAML: '],
    [
      'two correct choices',
      () => editSource('choice', '- [ ] One for', '- [x] One for'),
      ':16: a choice question needs 3 to 5 options, with exactly one marked [x]; found 3, with 2 marked [x]',
    ],
    [
      'a choice without a reason',
      () => editSource('choice', ' :: Then two could win the same term.', ''),
      ':17: each option needs an explanation after ` :: `',
    ],
    [
      'a duplicate choice',
      () => editSource('choice', 'One for each candidate', 'One'),
      ':17: "One" is listed twice',
    ],
    [
      'no explanation',
      () => editSource('choice', /## Explanation[\s\S]*/, ''),
      'needs an `## Explanation` section',
    ],
    [
      'text after the choices',
      () => editSource('choice', '## Explanation', 'And so on.\n\n## Explanation'),
      'unexpected text between',
    ],
    [
      'every choice marked correct',
      () => editSource('multi', /\[ \]/g, '[x]'),
      'a multi question needs 3 to 8 options, with some but not all marked [x]',
    ],
    [
      'only two items to order',
      () => editSource('order', '3. commit\n', ''),
      'an order question needs 3 to 10 numbered items in the correct order; found 2',
    ],
    [
      'a number without a tolerance',
      () => editSource('number', ' ± 10 %', ''),
      ':9: answer: must be a number with a tolerance',
    ],
    [
      'a tolerance in another unit',
      () => editSource('number', '± 10 %', '± 1 GB'),
      ':9: answer: the tolerance must be in % or in ms',
    ],
    [
      'only one required rubric point',
      () => editSource('text', '- must: No majority', '- should: No majority'),
      'a text question needs at least 2 `- must:` points; found 1',
    ],
    [
      'a phrasing made of stop words',
      () => editSource('text', 'heard: wait random', 'heard: wait random; it is the'),
      'the `- heard:` phrase `it is the` has no searchable words',
    ],
    [
      'a `shows` field but no `run` field',
      () => editSource('choice', /run:.*\n/, ''),
      ':7: `shows:` requires a `run:` field',
    ],
    [
      'a run without a preset',
      () => editSource('choice', 'raft/split-vote', 'raft'),
      ':7: run: must begin with a scenario and a preset',
    ],
    [
      'an invalid `shows` entry',
      () => editSource('choice', 'verdict election safety holds', 'verdict fine'),
      ':8: a claim about a run must be `verdict',
    ],
  ];
  it.each(invalidFiles)(
    'with %s is rejected with its file name and line',
    (_name, source, expectedMessage) => {
      expect(() => parseSource(source())).toThrow(`questions/consensus/q.md`);
      expect(() => parseSource(source())).toThrow(expectedMessage);
    },
  );
});

describe('grading', () => {
  const getQuestion = <K extends Question['kind']>(kind: K) =>
    parseSource(SAMPLE_QUESTION_SOURCES[kind]) as Extract<Question, { kind: K }>;

  it('requires the right choice, the exact set or the right order', () => {
    expect(
      [0, 1, 9].map((option) => scoreResponse(getQuestion('choice'), { kind: 'choice', option }).outcome),
    ).toEqual(['right', 'wrong', 'wrong']);
    const judgeMulti = (options: number[]) =>
      scoreResponse(getQuestion('multi'), { kind: 'multi', options }).outcome;
    expect([judgeMulti([2, 0]), judgeMulti([0]), judgeMulti([0, 1, 2]), judgeMulti([])]).toEqual([
      'right',
      'wrong',
      'wrong',
      'wrong',
    ]);
    const judgeOrder = (list: number[]) =>
      scoreResponse(getQuestion('order'), { kind: 'order', order: list }).outcome;
    expect([judgeOrder([0, 1, 2]), judgeOrder([0, 2, 1]), judgeOrder([0, 1])]).toEqual([
      'right',
      'wrong',
      'wrong',
    ]);
    expect(scoreResponse(getQuestion('choice'), { kind: 'none' }).outcome).toBe('wrong');
  });

  it.each([
    ['300', 'right'],
    ['300ms', 'right'],
    ['0.3 s', 'right'],
    ['330 ms', 'right'],
    ['270', 'right'],
    ['331', 'wrong'],
    ['~ 0,29 seconds', 'right'],
    ['300 000 µs', 'right'],
    ['5 min', 'wrong'],
  ])('parses and grades the number %s', (typed, outcome) => {
    const given = numericQuestionHandler.parseInput(getQuestion('number'), typed);
    expect(typeof given === 'string' ? given : scoreResponse(getQuestion('number'), given).outcome).toBe(
      outcome,
    );
  });

  it.each([
    ['500 ms ± 0', ['0,500 s', '.5 s', '½ s', '٥٠٠', '५०० ms', '５００', 'five hundred', '5×10^2', '5·10²']],
    ['2.16 s ± 0', ['2,16', '2.160 ms', '2160 ms']],
    ['10000 requests/s ± 0', ['10.000', '10,000', '10 000', '10’000', '10 k', '1万', 'ten thousand']],
    ['10000 requests/s ± 0', ['10 krps', '10k qps', '600,000 per minute', '10⁴']],
    ['1500000 rows ± 0', ['1.500.000', '15,00,000', '1.5M', '1,5 million', '15 lakh rows']],
    ['75 min ± 0', ['1h15', '1:15 h', '1 hour and 15 minutes', '1¼ h', '75m', '74 min 60 s']],
    ['25 % ± 0', ['0.25', '0,25', '1/4', '25 percent']],
    ['-20 euros ± 0', ['-€20', '− 20', '–20 €', 'minus twenty', 'about -20']],
  ])('accepts %s in any notation', (answer, spellings) => {
    const question = { ...getQuestion('number'), answer: parseExpectedNumericAnswer(answer) };
    const outcomes = spellings.map((written) => {
      const given = numericQuestionHandler.parseInput(question, written);
      return typeof given === 'string' ? given : scoreResponse(question, given).outcome;
    });
    expect(outcomes).toEqual(spellings.map(() => 'right'));
  });

  it.each([
    ['soon', 'I don’t understand `soon`. Enter a single number, such as 12 ms.'],
    ['300 MB', 'The unit `MB` doesn’t fit here. Enter your answer in ms.'],
    ['', 'I can’t find a number in that. Enter a single number, such as 12 ms.'],
    ['1 2', 'I don’t understand `2` in `1 2`. Enter a single number, such as 12 ms.'],
    [
      'three or four hundred',
      '`three or four hundred` gives two figures, 300 milliseconds and 400 milliseconds. Which one do you mean? Enter a single number, such as 12 ms.',
    ],
    [
      '300 M',
      '`300 M` could mean 300 minutes or 300,000,000 milliseconds. Which do you mean? Answer again with one of these.',
    ],
  ])('explains the expected format after the input %j', (typed, expectedMessage) => {
    expect(numericQuestionHandler.parseInput(getQuestion('number'), typed)).toBe(expectedMessage);
  });

  it.each([
    ['2 servers ± 0', { value: 2, unit: 'servers', tolerance: 0 }],
    ['99.95 % ± 0.01 %', { value: 99.95, unit: '%', tolerance: 0.01 }],
    ['1,000 requests/s +- 5 %', { value: 1000, unit: 'requests/s', tolerance: 50 }],
    ['10k ± 1k', { value: 10_000, unit: '', tolerance: 1000 }],
    ['1h30m ± 1 min', { value: 5400, unit: 's', tolerance: 60 }],
    ['2 s ± 100 ms', { value: 2, unit: 's', tolerance: 0.1 }],
    ['−3 ± 1', { value: -3, unit: '', tolerance: 1 }],
  ])('parses the answer key %s', (line, expected) => {
    const { value, unit, tolerance } = parseExpectedNumericAnswer(line);
    expect({ value, unit, tolerance: Number(tolerance.toFixed(9)) }).toEqual(expected);
  });

  it('stores an answer by its text, independent of the option order in the file', () => {
    const reverseOptions = <Q extends Question>(question: Q): Q =>
      ({
        ...question,
        ...('options' in question && { options: [...question.options].reverse() }),
        ...('items' in question && { items: [...question.items].reverse() }),
      }) as Q;
    const answers = [
      [getQuestion('choice'), { kind: 'choice', option: 0 }, { kind: 'choice', option: 2 }],
      [getQuestion('multi'), { kind: 'multi', options: [0, 1] }, { kind: 'multi', options: [2, 3] }],
      [getQuestion('order'), { kind: 'order', order: [0, 2, 1] }, { kind: 'order', order: [2, 0, 1] }],
    ] as const;
    for (const [question, given, after] of answers) {
      expect(fromStoredResponse(question, toStoredResponse(question, given))).toEqual(given);
      expect(fromStoredResponse(reverseOptions(question), toStoredResponse(question, given))).toEqual(after);
      // Older answers were stored by position rather than by text.
      expect(fromStoredResponse(question, given)).toEqual(given);
    }
    const [choice, option] = [getQuestion('choice'), { text: 'Two', isCorrect: false, explanation: '' }];
    const edited = { ...choice, options: [option, ...choice.options.slice(1)] };
    expect(fromStoredResponse(edited, toStoredResponse(choice, { kind: 'choice', option: 0 }))).toEqual({
      kind: 'removed-option',
    });
    const getShownOptions = (question: SingleChoiceQuestion) =>
      getShuffledOptionOrder(question, 's').map((place) => question.options[place]!.text);
    expect(getShownOptions(reverseOptions(choice))).toEqual(getShownOptions(choice));
  });

  it('never presents an ordering question in the correct order', () => {
    fc.assert(
      fc.property(fc.string(), (seed) =>
        /^(021|102|120|201|210)$/.test(getShuffledOptionOrder(getQuestion('order'), seed).join('')),
      ),
    );
  });

  it('grades free text only by the points marked as covered', () => {
    const judgeCovered = (covered: number[], text = '') =>
      scoreResponse(getQuestion('text'), { kind: 'text', text, covered }).outcome;
    expect(judgeCovered([0, 1])).toBe('right');
    expect(judgeCovered([0, 1, 3])).toBe('partial');
    expect(judgeCovered([1, 2])).toBe('partial');
    expect(judgeCovered([2])).toBe('wrong');
    expect(
      judgeCovered([], 'No majority in this term. Each waits a random time, then stands in a new term.'),
    ).toBe('wrong');
  });

  it('quotes the sentence that covers a point and follows up on the first missing one', () => {
    const { manualGrading } = getQuestionKindHandler(getQuestion('text'));
    const compareWithPoints = (words: string) => manualGrading!.matchPoints(getQuestion('text'), words);
    expect(compareWithPoints('It is a tie: the votes are split. They do not wait randomly.')).toEqual({
      parts: [
        '**1** Required: No majority in this term.\nYou wrote: *It is a tie: the votes are split*',
        '**2** Required: Each waits a random time, then stands in a new term.',
        '**3** Bonus: Almost surely, not certainly.',
        '**4** Pitfall: The highest id wins.',
      ],
      nextFollowUpIndex: 1,
    });
    expect(compareWithPoints('They wait at random.').nextFollowUpIndex).toBeUndefined();
  });

  it('derives the FSRS grade from the outcome, response time and hint use', () => {
    const question = getQuestion('choice');
    const known = createCardState({ state: 2 });
    const deriveTestGrade = (
      ...args: [Parameters<typeof deriveFsrsGrade>[1], number | undefined, boolean, typeof known?]
    ) => deriveFsrsGrade(question, args[0], args[1], args[2], args[3]);
    expect(deriveTestGrade('wrong', 1000, false, known)).toBe(1);
    expect(deriveTestGrade('right', 20_000, true, known)).toBe(2);
    expect(deriveTestGrade('right', 600_000, false, known)).toBe(2);
    expect(deriveTestGrade('right', 20_000, false, known)).toBe(3);
    expect(deriveTestGrade('right', 2000, false, known)).toBe(4);
    expect(deriveTestGrade('right', 2000, false)).toBe(3);
    expect(deriveTestGrade('right', undefined, false, known)).toBe(3);
    expect(deriveFsrsGrade(getQuestion('text'), 'partial', 2000, false, known)).toBe(2);
  });

  it('counts a question as new or due, but not early, within a night of a miss, or after an undo', () => {
    const NIGHT_MS = 12 * 3_600_000;
    const check = (now: number, state: 1 | 2, wasUndone = false) =>
      isNewOrDue(
        { card: createCardState({ due: 10, lastReview: 0, state }), isFirstAttempt: false, wasUndone },
        now,
      );
    expect(isNewOrDue({ isFirstAttempt: true, wasUndone: false }, 0)).toBe(true);
    expect([check(9, 2), check(10, 2), check(10, 2, true)]).toEqual([false, true, false]);
    expect([check(NIGHT_MS - 1, 1), check(NIGHT_MS, 1)]).toEqual([false, true]);
  });

  it('gives a hint that does not reveal the answer', () => {
    for (const kind of ['choice', 'multi', 'order', 'number', 'text'] as const) {
      const question = getQuestion(kind);
      const hint = getQuestionKindHandler(question).getHint(question, getShuffledOptionOrder(question, 'x'));
      expect(hint.text).not.toBe('');
      if (question.kind === 'choice')
        expect(question.options[hint.ruledOutPartIndex!]?.isCorrect).toBe(false);
      if (question.kind === 'number') expect(hint.text).toBe('The answer is between 100 and 1000 ms.');
    }
  });
});

describe('run assertions in questions', () => {
  const run = {
    verdicts: [{ property: 'election safety', holds: true, detail: 'in 3 terms' }],
    metrics: { unavailable_ms: 197 },
    events: [{ at: 1, kind: 'note', node: 'n1', text: 'stands for term 2' }],
    scenario: { presentation: { messages: {} } },
  } as unknown as SimulationRun;
  it.each([
    ['verdict election safety holds', []],
    ['verdict election safety violated', ['election safety holds: in 3 terms']],
    ['verdict no such holds', ['unknown check no such; available checks: election safety']],
    ['metric unavailable_ms <= 197', []],
    ['metric unavailable_ms > 300', ['unavailable_ms is 197, not > 300']],
    ['metric terms = 1', ['unknown metric terms; available metrics: unavailable_ms']],
    ['event stands for Term 2', []],
    ['event leads', ['no event contains "leads"']],
  ])('evaluates %s', (line, expected) => {
    expect(findUnmetExpectations([parseRunExpectation(line)], run)).toEqual(expected);
  });
  it('parses a run line into a run config', () => {
    expect(parseQuestionRunSpec('raft/figure-8 nodes=5 mutant=forgetful')).toEqual({
      scenario: 'raft',
      preset: 'figure-8',
      settings: { nodes: '5' },
      mutant: 'forgetful',
    });
    expect(() => parseQuestionRunSpec('raft/figure-8 seed=x')).toThrow('seed must be a non-negative integer');
    expect(() => parseQuestionRunSpec('raft/figure-8 fast')).toThrow('takes name=value after the preset');
  });
});

describe('learner days', () => {
  it("end at midnight in the learner's time zone", () => {
    const at = Date.parse('2026-11-22T23:30:00Z');
    expect([
      getLocalDate('UTC', at),
      getLocalDate('Asia/Tokyo', at),
      getLocalDate('America/Lima', at),
      getLocalDate('No/Where', at),
    ]).toEqual(['2026-11-22', '2026-11-23', '2026-11-22', '2026-11-22']);
  });
  it.each([
    [['2026-03-01', '2026-02-28', '2026-02-27'], 3],
    [['2026-02-28', '2026-02-27'], 2],
    [['2026-02-27'], 0],
    [[], 0],
  ])('form a streak from %j', (days, length) => {
    expect(
      computeStreak(
        days.map((day) => ({ day, firstAnswerAt: Date.parse(day), lastAnswerAt: Date.parse(day) })),
        '2026-03-01',
      ).lengthDays,
    ).toBe(length);
  });
});

describe('spaced repetition', () => {
  let folder: string;
  let store: Store;
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorum-memory-'));
    store = await openStore(`file:${join(folder, 'q.db')}`);
  });
  afterAll(async () => {
    await store.close();
    rmSync(folder, { recursive: true, force: true });
  });

  const DAY_MS = 86_400_000;
  const START = Date.UTC(2022, 11, 29, 12, 30);
  const bank = createQuestionBank([parseSource(SAMPLE_QUESTION_SOURCES.choice)]);
  let learnerCount = 0;

  /**
   * Answers one question repeatedly through the store. `waits` gives the days before each answer; without it,
   * each answer is given when the card is due.
   */
  async function replayRatings(parameters: object, ratings: readonly FsrsGrade[], waits?: readonly number[]) {
    const learning = createLearningService({ store, bank, parameters });
    const learner = await store.learners.getOrCreate(createChatUser(`m${++learnerCount}`), START);
    const intervals: number[] = [];
    let now = START;
    for (const [i, grade] of ratings.entries()) {
      if (waits) now += waits[i]! * DAY_MS;
      const item = (await learning.startDrill(learner, ['one-vote'], now))!;
      const answerContext = { learner, scope: 's', eventKey: `${learner.id}-${i}`, now, grade };
      await learning.submitAnswer(item, { kind: 'recalled' }, answerContext);
      const storedCard = (await store.cards.get(learner.id, 'one-vote'))!;
      intervals.push(storedCard.scheduledDays);
      if (!waits) now = storedCard.due;
    }
    return { intervals, held: (await store.cards.get(learner.id, 'one-vote'))! };
  }

  // These are the test vectors of ts-fsrs (packages/fsrs/__tests__/FSRS-6.test.ts), and through it of
  // fsrs-rs.
  it('produces the published FSRS-6 intervals through the store', async () => {
    const ratings: FsrsGrade[] = [3, 3, 3, 3, 3, 3, 1, 1, 3, 3, 3, 3, 3];
    expect((await replayRatings({}, ratings)).intervals).toEqual([
      0, 2, 11, 46, 163, 498, 0, 0, 2, 4, 7, 12, 21,
    ]);
  });

  it.each([
    ['short-term', { enable_short_term: true }, 53.62691],
    ['long-term', { enable_short_term: false }, 53.335106],
  ])('produces the published %s memory state', async (_name, parameters, stability) => {
    const { held } = await replayRatings(parameters, [1, 3, 3, 3, 3, 3], [0, 0, 1, 3, 8, 21]);
    expect(held.stability).toBeCloseTo(stability, 4);
    expect(held.difficulty).toBeCloseTo(6.3574867, 4);
  });

  it.each([
    ['America/Los_Angeles', '2026-11-21T23:55-08:00', '2026-11-22T00:06-08:00', 0],
    ['America/Los_Angeles', '2026-11-21T15:55-08:00', '2026-11-21T16:06-08:00', 0],
    ['America/Los_Angeles', '2026-11-21T23:55-08:00', '2026-11-22T07:00-08:00', 1],
    ['Asia/Tokyo', '2026-11-21T03:55+09:00', '2026-11-22T03:55+09:00', 1],
    [undefined, '2026-11-21T23:55Z', '2026-11-22T00:06Z', 0],
    [undefined, '2026-11-21T08:00Z', '2026-11-22T07:00Z', 1],
  ])("counts the learner's days in %s from %s to %s as %i", (timezone, from, to, days) => {
    const memory = createFsrsMemoryModel(DEFAULT_FSRS_LEARNING_STEPS, { timezone });
    const card = memory.scheduleCard(undefined, Date.parse(from), 3);
    expect(memory.scheduleCard(card, Date.parse(to), 3).elapsedDays).toBe(days);
  });

  it("makes a card due at the start of the learner's day, even across a clock change, and never after the interview", () => {
    const late = Date.parse('2026-10-30T23:00-04:00');
    const timezone = 'America/New_York';
    const good = createFsrsMemoryModel(DEFAULT_FSRS_LEARNING_STEPS, { timezone }).scheduleCard(
      undefined,
      late,
      3,
    );
    expect([new Date(good.due).toISOString(), good.scheduledDays]).toEqual(['2026-11-01T09:00:00.000Z', 2]);
    const deadlineAt = getStudyDayStart(timezone, '2026-10-31');
    for (const grade of [1, 2, 3, 4] as const) {
      const memory = createFsrsMemoryModel(
        { ...DEFAULT_FSRS_LEARNING_STEPS, request_retention: 0.8 },
        { timezone, deadlineAt },
      );
      let card = memory.scheduleCard(undefined, late - 20 * DAY_MS, 4);
      for (const before of [15, 9, 0]) card = memory.scheduleCard(card, late - before * DAY_MS, grade);
      expect(card.due).toBeLessThanOrEqual(deadlineAt);
      expect(card.due).toBeGreaterThan(late);
    }
  });

  it('schedules a right answer days ahead and a wrong one in ten minutes', async () => {
    const learning = createLearningService({ store, bank });
    const learner = await store.learners.getOrCreate(createChatUser('steps'), START);
    const item = (await learning.startDrill(learner, ['one-vote'], START))!;
    const due = await learning.previewDueDates(item, START);
    expect(due[1] - START).toBe(10 * 60_000);
    expect(due[3] - START).toBe(2 * DAY_MS);
  });
});
