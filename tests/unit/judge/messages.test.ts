/** One queue that carries several kinds of message. */
import { judgeDesign } from '@quorum/judge';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

const { specification } = (await loadJudgedProblem('payments'))!;

const PAYMENTS = `table purchases in dynamodb, key (reader, purchase_id)

on buy:
  select 'charge' as kind
  send to jobs
  return ok

on message in jobs:
  if :kind = 'audit': return
  call charge idempotency key :purchase_id else return
  insert into purchases (:reader, :purchase_id, :book) on conflict do nothing
  call unlock

on receipts:
  select count(*) as paid from purchases where reader = :reader
  select 'audit' as kind
  send to jobs
  return :paid
`;

describe('a queue with several kinds of message', () => {
  it('gives its flow the names of every sender', { tags: 'slow' }, () => {
    expect(judgeDesign(specification, PAYMENTS).verdict).toBe('accepted');
  });

  it('refuses a call whose field only another sender knows', () => {
    const text = `table purchases in dynamodb, key (reader, purchase_id)
on buy:
  if :book is null: send to unlocks; return ok
  send to charges
on message in charges:
  call charge idempotency key :purchase_id else return
  insert into purchases (:reader, :purchase_id) on conflict do nothing
on change in purchases:
  send to unlocks
on message in unlocks:
  call unlock
on receipts:
  select count(*) as paid from purchases where reader = :reader
  return :paid`;
    const { test, counterexample } = judgeDesign(specification, text);
    expect(test).toBe('Races');
    expect(JSON.stringify(counterexample)).toContain(
      'refused because the message lacks a name that it needs',
    );
  });
});
