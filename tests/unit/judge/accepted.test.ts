import { judgeDesign } from '@quorum/judge';
import { formatVerdict } from '@quorum/judge/report';
import { describe, expect, it } from 'vitest';
import digitalWallet from '../../../content/problems/digital-wallet/judge.ts';

const LOCKS_SENDER_FIRST = `db: postgres, 64 vCPUs, standby, 5 replicas
table wallets in db, key (account), starts with (:account, balance = :opening_balance)
table transfers in db, key (transfer_id)

on transfer:
  transaction:
    select balance from wallets where account = :account for update
    select 1 from wallets where account = :recipient for update
    insert into transfers (:transfer_id, :account, :recipient, :amount, :details) else return ok
    if :balance < :amount: return insufficient
    update wallets set balance = balance - :amount where account = :account
    update wallets set balance = balance + :amount where account = :recipient
  return ok

on balance:
  select balance from wallets where account = :account
  return :balance
`;

describe('an accepted verdict', () => {
  const verdict = judgeDesign(digitalWallet, LOCKS_SENDER_FIRST);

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
    const scenarios = digitalWallet.scenarios.slice(0, -1);
    expect(judgeDesign({ ...digitalWallet, scenarios }, LOCKS_SENDER_FIRST)).toMatchObject({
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
