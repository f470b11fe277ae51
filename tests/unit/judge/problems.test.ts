/** Every judged problem and tutorial must keep the promises in docs/contributing/judged-problems.md. */

import { readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { getCatalog } from '@quorum/judge/catalog';
import { createBrief, createStarter } from '@quorum/judge/notation';
import {
  getFollowUp,
  listRequestedOperations,
  MAX_FOLLOW_UPS,
  type Specification,
} from '@quorum/judge/problem';
import { memoize, partition, sortBy, sumBy } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { scoreFrequency } from '../../../src/content/frequency.ts';
import { getProblemCatalog } from '../../../src/content/problems/index.ts';
import type { ListedDesign } from '../../../src/content/problems/judged.ts';
import { judgeEdited, listEmptiedDesigns, loadAllJudgedProblems } from '../../support/judge/judge.ts';
import { IS_FULL_SWEEP } from '../../support/runner/sweep.ts';

const problems = await loadAllJudgedProblems();

/** The problems for which we found no honest second design or follow-up. */
const WITHOUT_SECOND_DESIGN: string[] = [];
const WITHOUT_FOLLOW_UP: string[] = [];

/** The costliest designs of these problems are billed mostly by use, so they need less room for generous sizes. */
const WITH_TIGHT_BUDGET = ['ad-clicks', 'device-telemetry', 'video-streaming'];

const isAnswer = (kind: 'naive' | 'popular', { name, text }: ListedDesign) =>
  name.includes(kind) || text.includes(`\n# The ${kind} answer`);

/** A verdict must not change if every assumed figure in the catalog is off by a factor of 2, in either direction. */
const speeds = IS_FULL_SWEEP ? [1, 0.5, 2] : [1];

/** The share of the Races test's random runs that is made where no bug has to be found. */
const SAMPLED_EFFORT = 0.1;

function judge(specification: Specification, text: string, speed: number, effort = 1) {
  // No figure can affect the Races test, so it runs only once.
  return judgeDesign(speed === 1 ? specification : { ...specification, scenarios: [] }, text, {
    catalog: getCatalog(speed),
    effort,
  });
}

/** This stores whatever it is given, on generous hardware. */
function createGenericDesign({ operations, calls = {} }: Specification): string {
  const flows = Object.entries(operations).flatMap(([name, { fields }]) => [
    `on ${name}:`,
    `  insert into records (${['id = uuid()', ...fields.map((field) => `:${field}`)].join(', ')})`,
    ...Object.entries(calls).flatMap(([call, needed]) =>
      needed.fields.every((field) => fields.includes(field))
        ? `  call ${call} idempotency key :${needed.fields[0]}`
        : [],
    ),
    '  return ok',
  ]);
  return ['table records in dynamodb, key (id)', ...flows].join('\n');
}

describe.each(problems)('$id', ({ id, specification, designs, tutorial }) => {
  const count = (folder: string) => designs.filter((design) => design.folder === folder).length;
  const followUps = specification.followUps ?? [];

  it('lists enough designs', () => {
    const isComplete = !tutorial && !specification.sizingOnly;
    expect(Boolean(tutorial) || getProblemCatalog().find(id)?.id === id).toBe(true);
    expect(count(specification.sizingOnly ? 'sized' : 'accepted')).toBeGreaterThanOrEqual(
      !specification.sizingOnly && !WITHOUT_SECOND_DESIGN.includes(id) ? 2 : 1,
    );
    expect(count('rejected')).toBeGreaterThanOrEqual(specification.sizingOnly ? 1 : 3);
    expect(followUps.length > 0).toBe(isComplete && !WITHOUT_FOLLOW_UP.includes(id));
    expect(followUps.length).toBeLessThanOrEqual(MAX_FOLLOW_UPS);
    const answered = designs.filter(({ isRejected }) => !isRejected).map(({ followUp }) => followUp);
    expect([...new Set(answered)]).toEqual([0, ...followUps.map((_, i) => i + 1)]);
    expect(specification.hints.length).toBeGreaterThan(0);
  });

  it('gives each follow-up its own name', () => {
    for (const [index, { name }] of followUps.entries()) {
      expect(name).toMatch(/^[a-z]+(-[a-z]+)*$/);
      expect(followUps.findIndex((other) => other.name === name)).toBe(index);
    }
  });

  if (!tutorial)
    it('says how much of each deep dive is judged', () => {
      const answer = readFileSync(`content/problems/${id}/answer.md`, 'utf8');
      const section = answer.split(/^## /m).find((one) => one.startsWith('Deep dives'))!;
      const questions = [...section.matchAll(/^### (.+) <!-- [\w-]+ -->$/gm)].map(([, question]) => question);
      const { deepDives = [] } = specification;
      expect(deepDives.map(({ question }) => question)).toEqual(questions);
      expect(deepDives.filter(({ isCentral }) => isCentral)).toHaveLength(1);
      for (const { coverage, followUp, note } of deepDives) {
        if (followUp) expect(followUps.map(({ name }) => name)).toContain(followUp);
        if (coverage === 'partly judged') expect(note).toBeDefined();
      }
    });

  it('refers only to fields, operations and parties that it defines', () => {
    for (const { fields, operations, calls = {}, data = {}, scenarios, traffic, faults } of [
      specification,
      ...followUps.map((_, i) => getFollowUp(specification, i + 1)!),
    ]) {
      const situations = [...scenarios, ...traffic];
      const usedFields = [
        ...Object.values(data).flatMap((part) => part.fields),
        ...[...Object.values(operations), ...Object.values(calls)].flatMap((part) => [
          ...part.fields,
          ...(part.returns ?? []),
        ]),
        ...situations.flatMap((one) => [...(one.shared ?? []), ...Object.keys(one.fields ?? {})]),
        ...traffic.flatMap((one) => Object.keys({ ...one.hottest, ...one.popularity, ...one.has })),
      ];
      expect(usedFields.filter((field) => !(field in fields))).toEqual([]);
      const usedOperations = listRequestedOperations(
        situations.flatMap(({ before = [], clients, later = [] }) => [...before, ...clients, ...later]),
      );
      expect(new Set(usedOperations)).toEqual(new Set(Object.keys(operations)));
      const parties = Object.values(calls).map(({ party }) => party);
      expect(faults.filter((fault) => fault.kind === 'outage' && !parties.includes(fault.party))).toEqual([]);
    }
  });

  it('has a starter that promises a plain `ok` only where no listed design returns a value', () => {
    const starter = createStarter(createBrief(specification));
    for (const { text } of designs.filter(({ folder }) => folder === 'accepted'))
      for (const [flow, name] of text.matchAll(/^on (\w+)[:,].*(?:\n .*)*/gm))
        if (/\breturn :/.test(flow)) expect(starter).not.toMatch(new RegExp(`on ${name}:\n.*Returns ok`));
  });

  it('rejects the starter and a generic design', () => {
    expect(judgeDesign(specification, createStarter(createBrief(specification)))).toMatchObject({
      verdict: 'rejected',
      test: 'Paths',
    });
    expect(judgeDesign(specification, createGenericDesign(specification))).toMatchObject({
      verdict: 'rejected',
    });
  });
});

const mostAsked = sortBy(
  problems.filter(({ tutorial }) => !tutorial),
  [
    ({ id }) =>
      -sumBy([3, 4, 5] as const, (level) => scoreFrequency(getProblemCatalog().find(id)!.frequency, level)),
    'id',
  ],
).slice(0, 20);

describe.each(mostAsked)('$id, which is often asked,', ({ specification, designs }) => {
  const listAnswers = (kind: 'naive' | 'popular') =>
    designs.filter((design) => design.followUp === 0 && isAnswer(kind, design));

  it.each(['naive', 'popular'] as const)('lists the %s answer', (kind) => {
    expect(listAnswers(kind)).not.toEqual([]);
  });

  if (listAnswers('naive').some(({ isRejected }) => !isRejected))
    it('does not call its central question judged, since the naive answer passes', () => {
      const { coverage, followUp } = specification.deepDives!.find(({ isCentral }) => isCentral)!;
      expect(coverage === 'judged' && !followUp).toBe(false);
    });
});

it('shows in a stub what its operation returns', () => {
  const { specification } = problems.find(({ id }) => id === 'amazon-locker')!;
  expect(createStarter(createBrief(specification))).toMatch(/on deposit:\n.*Returns the :door.*full/);
});

it('names a timer that is too slow for a deadline', () => {
  const { specification, designs } = problems.find(({ id }) => id === 'job-scheduler')!;
  const { text } = designs.find(({ name }) => name === '5-slow-poll')!;
  expect(judgeDesign(specification, text).counterexample.at(-1)?.text).toMatch(
    /^`every 5 min.*a whole period away/,
  );
});

it('says that a store is at its limit if both figures round to the same number', async () => {
  const { headline, counterexample } = await judgeEdited('tutorial-5-sizes', '1-cache', [', 8 shards', '']);
  expect(headline).toBe('The CPU of `memory` is at its limit, with nothing to spare.');
  expect(counterexample[0]?.text).toMatch(/That is 1 core\.$/);
});

it.each([
  ['on open:\n  return 404', 'To refuse it, return `missing` instead of an HTTP status.'],
  ['events: Kinesis\non events:\n  return', 'To read it, write `on message in events:`.'],
])('says what to write instead of %j', (text, advice) => {
  const { specification } = problems.find(({ id }) => id === 'url-shortener')!;
  expect(JSON.stringify(judgeDesign(specification, text).errors)).toContain(advice);
});

const tutorials = problems.filter(({ tutorial }) => tutorial);

it.each(tutorials)('$id accepts no constant reply in place of a flow', ({ specification, designs }) => {
  const emptied = listEmptiedDesigns(designs[0]!.text, ['ok', 'retry', '0']);
  expect(emptied).not.toEqual([]);
  expect(emptied.filter((text) => judgeDesign(specification, text).verdict === 'accepted')).toEqual([]);
});

describe.each(problems)('the listed designs of $id', ({ id, specification, designs, tutorial }) => {
  const getPart = (followUp: number) => getFollowUp(specification, followUp) ?? specification;
  const judgeListed = memoize(({ followUp, text }: ListedDesign) => {
    const part = getPart(followUp);
    const failedTest = /^# Fails (\w+)/m.exec(text)?.[1];
    if (failedTest === 'Races') return judge(part, text, 1);
    if (failedTest === undefined) return judge(part, text, 1, IS_FULL_SWEEP ? 1 : SAMPLED_EFFORT);
    // Only the full sweep shows that a design that fails a later test passes the Races test first.
    return judge(IS_FULL_SWEEP ? part : { ...part, scenarios: [] }, text, 1, SAMPLED_EFFORT);
  });

  function expectListedVerdict(design: ListedDesign) {
    const { folder, followUp, isRejected, text } = design;
    const [, test, reason] = /^# Fails (\w+)(?:\.|: (.+))$/m.exec(text) ?? [];
    const expected = isRejected
      ? {
          verdict: 'rejected',
          test,
          ...(reason && { [test === 'Races' ? 'requirement' : 'causeKind']: reason }),
        }
      : folder === 'sized'
        ? { verdict: 'not-judged', test: null, errors: [] }
        : { verdict: 'accepted' };
    expect(judgeListed(design)).toMatchObject(expected);
    if (test === 'Races') return;
    for (const speed of speeds.slice(1))
      expect(judge(getPart(followUp), text, speed), `at speed ${speed}`).toMatchObject({
        verdict: expected.verdict,
      });
  }

  // A rejection ends the search early, so the first few of each problem are quick.
  const [quick, slow] = partition(
    designs,
    ({ folder, name }) => tutorial !== undefined || (folder === 'rejected' && Number.parseInt(name, 10) <= 3),
  );
  it.each(quick)('$folder/$name', expectListedVerdict);
  it.each(slow)('$folder/$name', { tags: 'slow' }, expectListedVerdict);

  const flawed = designs.find(
    ({ folder, name }) => `${folder}/${name}` === getProblemCatalog().find(id)?.flawedDesign,
  );
  if (flawed)
    it('open on one that works with one request at a time', () => {
      expect(judgeListed(flawed).summary?.isWrongAnswer).toBe(false);
    });

  const followUps = specification.followUps?.map(({ name }, i) => ({ name, number: i + 1 })) ?? [];

  if (!tutorial)
    it.each([{ name: 'the problem', number: 0 }, ...followUps])(
      'cost about a third of the budget for $name',
      { tags: 'slow' },
      ({ number }) => {
        const right = designs.filter(
          ({ followUp, isRejected }) => !isRejected && [0, number].includes(followUp),
        );
        const getCost = (design: ListedDesign) => judgeListed(design).monthlyCost ?? 0;
        const { monthlyBudget } = getPart(number);
        // In a follow-up, a learner may build on any of the original problem's designs.
        expect(monthlyBudget).toBeLessThanOrEqual(4 * Math.max(...right.map(getCost)));
        if (WITH_TIGHT_BUDGET.includes(id)) return;
        for (const design of right.filter((one) => one.followUp === number && !isAnswer('naive', one)))
          expect(monthlyBudget, design.name).toBeGreaterThanOrEqual(2 * getCost(design));
      },
    );

  it.each(followUps)(
    'the first accepted design fails the follow-up $name',
    { tags: 'slow' },
    ({ number }) => {
      const judgeFollowUp = (speed: number) =>
        judge(getFollowUp(specification, number)!, designs[0]!.text, speed);
      const { verdict, test, errors } = judgeFollowUp(1);
      // A follow-up can change the fields of an operation or a call, so that the design lacks a name.
      if (errors.length > 0) return expect(errors[0]!.message).toContain("The flow doesn't know");
      expect(verdict).toBe('rejected');
      if (test !== 'Races')
        for (const speed of speeds.slice(1)) expect(judgeFollowUp(speed).verdict).toBe('rejected');
    },
  );
});
