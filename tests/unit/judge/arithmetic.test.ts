import { readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { formatFlowDesign, parseFlowDesign } from '@quorum/judge/notation';
import { getFollowUp, type Rule } from '@quorum/judge/problem';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { createRule, judgeScenario, judgeVariant } from '../../support/judge/judge-scenarios.ts';

const replies = (expected: number, holds: Rule['holds'] = 'normally') =>
  createRule(holds, (history) => history.getTotal('C', 'read') !== expected);

describe('arithmetic', () => {
  it.each([
    ['1 + 2 * 3', 7],
    ['(1 + 2) * 3', 9],
    ['10 - (4 - 1)', 7],
    ['7 / 2', 3.5],
    ['12 / (2 * 3)', 2],
    ['floor(7 / 2)', 3],
    ['min(4, max(1, 2))', 2],
    ['least(null, 3)', 3],
    ['1 min / 20 s', 3],
    ['7 % 4', 3],
    ['abs(2 - 5) + ceil(0.5) + round(2.5)', 7],
    ['0.1 + 0.2', 0.3],
    ['coalesce(null + 1, 5)', 5],
  ])('gives %s the value %d, also after it is printed back', (expression, value) => {
    const text = `on read:\n  return ${expression}\n`;
    for (const version of [text, formatFlowDesign(parseFlowDesign(text).design)]) {
      const scenario = { clients: [['C', 'read']] as const, rules: [replies(value)] };
      expect(judgeScenario(scenario, version).verdict).toBe('accepted');
    }
  });

  it('is refused on a column of a store that can only add and subtract', async () => {
    const { specification } = (await loadJudgedProblem('rate-limiter'))!;
    const verdict = judgeDesign(
      specification,
      `table quotas in dynamodb, key (api_key), starts with (:api_key, :quota)
on request:
  update quotas set tokens = min(quota, tokens + 1) where api_key = :api_key else return throttled
on set_quota:
  update quotas set quota = :quota where api_key = :api_key`,
    );
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Paths' });
  });
});

describe('a token bucket', () => {
  it.each([
    ['has no cap', /min\(:quota, (.+)\), last/, '$1, last'],
    ['refills too fast', '* :quota', '* :quota * 2'],
    ['refills too slowly', '* :quota', '* :quota / 2'],
    ['never moves its refill time', /\), last = now\n/, ')\n'],
  ])('is rejected if it %s', async (_, from, to) => {
    const verdict = await judgeVariant('rate-limiter', 'accepted/3-token-bucket', [from, to]);
    expect(verdict).toMatchObject({ verdict: 'rejected', test: 'Races' });
  });
});

it('a limit on bursts accepts a sliding log and a token bucket, and rejects a fixed window', async () => {
  const bursts = getFollowUp((await loadJudgedProblem('rate-limiter'))!.specification, 2)!;
  const judge = (name: string) =>
    judgeDesign(bursts, readFileSync(`content/problems/rate-limiter/accepted/${name}.design`, 'utf8'));
  expect(judge('2-sliding-log').verdict).toBe('accepted');
  expect(judge('3-token-bucket').verdict).toBe('accepted');
  expect(judge('1-fixed-window')).toMatchObject({
    test: 'Races',
    verdict: 'rejected',
    requirement: expect.stringContaining('(1 + t)'),
  });
});

describe('a time bucket', () => {
  const judge = (buckets: string) =>
    judgeScenario(
      { clients: [['C', 'write', 'read']], withinSeconds: 10, rules: [replies(1, 'without faults')] },
      `table events in postgres, key (id, hour)
on write:
  insert into events (:id, hour = floor(now / 1 h)) on conflict do nothing
on read:
  select count(*) from events where id = :id and hour in (${buckets})
  return :count`,
    );

  it('can end between a write and a read', () => {
    expect(judge('floor(now / 1 h)').verdict).toBe('rejected');
    expect(judge('floor(now / 1 h), floor(now / 1 h) - 1').verdict).toBe('accepted');
  });
});

describe('a computed delay', () => {
  const judge = (delay: string) =>
    judgeScenario(
      {
        fields: { value: 20 },
        clients: [['C', 'write']],
        withinSeconds: 30,
        later: [['C', 'read']],
        rules: [replies(1)],
      },
      `table done in postgres, key (id)
on write:
  send to due after ${delay}
on message in due:
  insert into done (:id) on conflict do nothing
on read:
  select count(*) from done where id = :id
  return :count`,
    );

  it('lasts as long as its value, and no time if that is negative', () => {
    expect(judge(':value').verdict).toBe('accepted');
    expect(judge('0 - :value').verdict).toBe('accepted');
    expect(judge(':value * 2').verdict).toBe('rejected');
  });
});

describe('count(distinct)', () => {
  const judge = (count: string) =>
    judgeScenario(
      {
        shared: ['id', 'value'],
        clients: [
          ['A', 'write'],
          ['B', 'write'],
        ],
        later: [['C', 'read']],
        rules: [replies(1)],
      },
      `table visits in postgres, key (id, visit)
on write:
  insert into visits (:id, visit = uuid(), :value) on conflict do nothing
on read:
  select ${count} from visits where id = :id
  return :count`,
    );

  it('counts a repeated value once', () => {
    expect(judge('count(distinct value)').verdict).toBe('accepted');
    expect(judge('count(*)').verdict).toBe('rejected');
  });
});
