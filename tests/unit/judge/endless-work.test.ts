// @module-tag slow
/** A random run whose work never ends decides the verdict, and one that is merely long does not. */
import { judgeDesign } from '@quorum/judge';
import { describe, expect, it } from 'vitest';
import { COUNTER_PROBLEM, createCounterDesign, INCREMENT } from '../../support/judge/counter-problem.ts';

function judge(rarePath: string) {
  const verdict = judgeDesign(COUNTER_PROBLEM, createCounterDesign(rarePath), { effort: 0.15 });
  expect(verdict.errors).toEqual([]);
  return verdict;
}

const JOBS = 'table jobs in postgres, key (add_id)';
const ADD_JOB = 'insert into jobs (:add_id, :counter, tries = 0) on conflict do nothing';
const TRY_JOB = 'update jobs set tries = tries + 1 where add_id = :add_id';
const QUEUE = 'send to a\non message in a:';

describe.each([
  ['a message that queues itself', `${QUEUE}\n  send to a`, 'on message in a'],
  ['a message that queues itself twice', `${QUEUE}\n  send to a\n  send to a`, 'on message in a'],
  [
    'an ordered message that queues itself',
    `${QUEUE}\n  send to a\na: queue, key (counter)`,
    'on message in a',
  ],
  [
    'two queues that feed each other',
    `${QUEUE}\n  send to b\non message in b:\n  send to a`,
    'on message in b',
  ],
  [
    'a change that causes another',
    `${ADD_JOB}\non change in jobs:\n  ${TRY_JOB}\n${JOBS}`,
    'on change in jobs',
  ],
  ['a retry that writes', `${ADD_JOB}\n  ${QUEUE}\n  ${TRY_JOB}\n  return retry\n${JOBS}`, 'on message in a'],
  [
    'a timer that is never done',
    `${ADD_JOB}\nevery 1 s, for each row in jobs:\n  ${TRY_JOB}\n${JOBS}`,
    'every 1 s',
  ],
  [
    'a timer that starts a loop',
    `${ADD_JOB}\nevery 1 s, for each row in jobs:\n  ${QUEUE}\n  send to a\n${JOBS}`,
    'on message in a',
  ],
])('%s', (_, loop, trigger) => {
  const loopStep = expect.objectContaining({ text: expect.stringMatching(`${trigger}.* never finishes`) });

  it('is rejected if that breaks a rule', () => {
    const verdict = judge(loop);
    expect(verdict).toMatchObject({ verdict: 'rejected', requirement: 'Every addition is counted.' });
    expect(verdict.counterexample).toContainEqual(loopStep);
  });

  it('is otherwise not judged', () => {
    const verdict = judge(`${INCREMENT}\n  ${loop}`);
    expect(verdict).toMatchObject({ verdict: 'not-judged', test: 'Races' });
    expect(verdict.counterexample).toContainEqual(loopStep);
  });
});

it.each([
  [
    'a long countdown',
    `select 2000 as hops\n  ${QUEUE}\n  select :hops - 1 as hops\n  if :hops > 0: send to a; return\n  ${INCREMENT}`,
  ],
  [
    'many retries',
    `${ADD_JOB}\n  ${QUEUE}\n  ${TRY_JOB} returning tries\n  if :tries < 200: return retry\n  ${INCREMENT}\n${JOBS}`,
  ],
  [
    'a loop that waits for the clock',
    `select now + 5 s as due\n  ${QUEUE}\n  if now < :due: send to a; return\n  ${INCREMENT}`,
  ],
  [
    'a loop that waits for a timer',
    `${ADD_JOB}\n  ${QUEUE}\n  select 1 from jobs where add_id = :add_id\n  if found: send to a; return\n  ${INCREMENT}\nevery 1 s, for each row in jobs:\n  delete from jobs where add_id = :add_id\n${JOBS}`,
  ],
  [
    'a loop that waits for a row to expire',
    `${ADD_JOB}\n  ${QUEUE}\n  select 1 from jobs where add_id = :add_id\n  if found: send to a; return\n  ${INCREMENT}\ntable jobs in redis, key (add_id), ttl 1 min`,
  ],
])('accepts %s', (_, rarePath) => {
  expect(judge(rarePath)).toMatchObject({ verdict: 'accepted', warnings: [] });
});

it('gives no verdict if only a random run divides by zero', () => {
  expect(judge(`if 1 / (:seen - :seen) > 0: return retry\n  ${INCREMENT}`)).toMatchObject({
    verdict: 'not-judged',
    headline: expect.stringContaining('divide by zero'),
  });
});

it('accepts transactions that all upgrade a shared lock, since each deadlock has a winner', () => {
  const design = `table counters in postgres, key (counter), starts with (:counter, n = 0)
CREATE TABLE adds (add_id TEXT PRIMARY KEY, counter TEXT REFERENCES counters);
on total:
  select n from counters where counter = :counter
  return :n
on add:
  transaction:
    insert into adds (:add_id, :counter) else return ok
    select n from counters where counter = :counter for update
    ${INCREMENT}`;
  const { verdict, warnings } = judgeDesign(COUNTER_PROBLEM, design, { effort: 0.15 });
  expect([verdict, warnings]).toMatchObject(['accepted', [{ kind: 'deadlock' }]]);
});

it('rejects a timer whose transaction handles the same row on every tick', () => {
  const design = `${createCounterDesign(INCREMENT).replace('on add:\n', `on add:\n  ${ADD_JOB}\n`)}
${JOBS}
every 1 s, for each row in jobs:
  transaction:
    ${TRY_JOB}`;
  expect(judgeDesign(COUNTER_PROBLEM, design)).toMatchObject({
    verdict: 'rejected',
    headline: expect.stringContaining('The work never finishes'),
  });
});
