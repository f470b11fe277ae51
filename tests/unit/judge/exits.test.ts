import { createBrief, formatFlowDesign, listCompletions, readFlowDesign } from '@quorum/judge/notation';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeSampled } from '../../support/judge/judge.ts';

const { specification } = (await loadJudgedProblem('tutorial-3-transactions'))!;
const brief = createBrief(specification);

const MARK = 'insert into seen (:deposit_id) on conflict do nothing';
const ADD = 'update accounts set balance = balance + :amount where account = :account';
const READ = 'select balance from accounts where account = :account';
const LOG = 'insert into log (:deposit_id) on conflict do nothing';

const write = (
  store: string,
  lines: readonly string[],
) => `table accounts in ${store}, key (account), starts with (:account, balance = 0)
table seen in ${store}, key (deposit_id)
table log in postgres, key (deposit_id)
${lines.join().includes('run add') ? `steps add:\n  ${ADD}\n` : ''}on deposit:
  transaction:
${lines.map((line) => `    ${line}\n`).join('')}  return ok
on balance:
  ${READ}
  return :balance
`;

describe('a return inside a transaction', () => {
  it.each([
    ['postgres', [MARK, 'if found:', `  ${ADD}`, '  return ok']],
    ['postgres', [MARK, 'IF FOUND THEN', `  ${ADD};`, '  RETURN ok;', 'END IF;']],
    ['postgres', [MARK, `IF FOUND THEN ${ADD}; RETURN ok; END IF;`]],
    ['postgres', [ADD, MARK, 'if found: return ok']],
    ['postgres', [`${READ} for update`, `if :balance > 0: ${READ}; return ok`, ADD]],
    ['postgres', [`insert into seen (:deposit_id) else on (deposit_id) ${ADD}; return ok`]],
    ['dynamodb', [`${MARK} else run add; return ok`]],
    ['redis', [`${MARK} else ${LOG}; return ok`]],
  ])('must say how it ends in %s: %#', (store, lines) => {
    const text = write(store, lines);
    expect(readFlowDesign(brief, text).errors).toMatchObject([
      { message: expect.stringMatching(/`commit`|`rollback`/) },
    ]);
  });

  it.each([
    [[MARK, 'if found:', `  ${ADD}`, '  commit', '  return ok']],
    [[ADD, `${MARK} else return ok`]],
    [[ADD, MARK, 'if not found: return ok']],
  ])('commits if it says so, and rolls back after a failure: %#', (lines) => {
    const text = write('postgres', lines);
    expect(judgeSampled(specification, text)).toMatchObject({ errors: [], verdict: 'accepted' });
  });

  it.each(['redis', 'local'])('ends a script in %s after its last statement', (store) => {
    const text = write(store, [MARK, `if found: ${ADD}; return ok`]);
    const format = (version: string) => formatFlowDesign(readFlowDesign(brief, version).design);
    expect(format(text)).toContain(`if found: ${ADD}; commit; return ok`);
    expect(format(format(text))).toBe(format(text));
  });

  it('is offered both endings', () => {
    const text = write('postgres', [MARK, 'if found: ']);
    const { options } = listCompletions(brief, text, text.indexOf('found: ') + 'found: '.length);
    expect(options.map(({ label }) => label)).toEqual(expect.arrayContaining(['commit', 'rollback']));
  });
});
