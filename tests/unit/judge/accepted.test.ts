import { judgeDesign } from '@quorum/judge';
import { createBrief } from '@quorum/judge/notation';
import { formatVerdict } from '@quorum/judge/report';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { DEADLOCKING_WALLET_DESIGN } from '../../support/judge/judged-designs.ts';

const digitalWallet = (await loadJudgedProblem('digital-wallet'))!.specification;
const promoCodes = (await loadJudgedProblem('promo-codes'))!.specification;

describe('an accepted verdict', () => {
  const verdict = judgeDesign(digitalWallet, DEADLOCKING_WALLET_DESIGN);

  it('states the bounds of the search', () => {
    expect(verdict.verdict).toBe('accepted');
    expect(verdict.bounds).toMatchObject({
      scenarios: digitalWallet.scenarios.length,
      clients: 2,
      faults: 1,
      pauseSeconds: 36 * 3600,
    });
    expect(formatVerdict(verdict)).toContain('up to 2 clients at a time');
  });

  it('warns of two transfers that lock in opposite orders', () => {
    expect(verdict.warnings).toHaveLength(1);
    const text = formatVerdict(verdict);
    for (const client of ['A', 'B'])
      expect(text).toContain(
        `(for ${client}) is blocked at \`select 1 from wallets where account = :recipient for update\``,
      );
  });

  it('has no warning if transactions only wait for each other', () => {
    const scenarios = digitalWallet.scenarios.filter(
      ({ title }) => !title.endsWith('from the second to the first.'),
    );
    expect(judgeDesign({ ...digitalWallet, scenarios }, DEADLOCKING_WALLET_DESIGN)).toMatchObject({
      verdict: 'accepted',
      warnings: [],
    });
  });

  it('is still shown if it was stored without bounds and warnings', () => {
    const { bounds: _bounds, warnings: _warnings, ...stored } = verdict;
    expect(formatVerdict(stored)).toMatch(/^Accepted/);
    expect(formatVerdict(stored)).not.toMatch(/searched|Warning/);
  });
});

/** It recognizes a retry up front, but two copies of a request can both pass that check. */
const LOOKS_FOR_RETRY_FIRST = `db: postgres, 16 vCPUs, standby
table codes in db, key (code), starts with (:code, remaining = :cap), split 50 ways
table uses in db, key (customer, code), index (status, expires)

on redeem:
  select 1 from uses where customer = :customer and code = :code and order_id = :order_id
  if found: return ok
  transaction:
    update codes set remaining = remaining - 1 where code = :code and remaining > 0 else return refused
    insert into uses (:customer, :code, :order_id, status = 'held', expires = now + 10 min) else return refused
  return ok

on commit:
  update uses set status = 'committed' where customer = :customer and code = :code and order_id = :order_id else return refused
  return ok

every 1 s, for each row in uses where status = 'held' and expires < now:
  transaction:
    delete from uses where customer = :customer and code = :code and status = 'held' and expires < now else return
    update codes set remaining = remaining + 1 where code = :code
`;

describe('the promise that a retry gets the same answer', () => {
  it('is judged for copies that overlap, and is in the brief', { tags: 'slow' }, () => {
    const { verdict, headline, requirement, counterexample } = judgeDesign(promoCodes, LOOKS_FOR_RETRY_FIRST);
    expect(verdict).toBe('rejected');
    expect(headline).toMatch(/B's `redeem` was refused.*another `redeem` of order-\w+ succeeded/);
    expect(createBrief(promoCodes).normally).toContain(requirement);
    expect(counterexample.find(({ cause }) => cause)).toMatchObject({
      text: expect.stringContaining('no row matches'),
      cause: 'The run gets here because the read in step 5 did not see step 8.',
    });
  });
});
