/** Problems and designs that were written from the references alone keep their verdicts. */
import { globSync, readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { parseProblem } from '@quorum/judge/problem-text';
import { expect, it } from 'vitest';
import { toPosixPath } from '../../support/runner/paths.ts';
import { IS_FULL_SWEEP } from '../../support/runner/sweep.ts';

const FOLDER = 'tools/eval/blind-problems';

/** Few runs show these bugs, which need an overwrite with other values, a value that isn't tested or a retry that comes late. */
const EASILY_MISSED = [
  'feature-flags/rejected/wrong-1.design',
  'followers/rejected/wrong-1.design',
  'password-reset/rejected/wrong-1.design',
  'polls/rejected/wrong-2.design',
  'wiki/rejected/wrong-1.design',
  'wiki/rejected/wrong-3.design',
  'sms-codes/rejected/wrong-1.design',
  'loyalty/rejected/wrong-2.design',
  'domains/rejected/wrong-2.design',
  'approvals/rejected/wrong-3.design',
  'streams/rejected/wrong-2.design',
  'ratings/rejected/wrong-1.design',
  'parcel-tracking/rejected/wrong-3.design',
  'lockout/rejected/wrong-3.design',
  'domains/right-2.design',
  'parcel-tracking/right-2.design',
];

/** It has a statement that the judge doesn't model. */
const UNSUPPORTED = 'comments/rejected/wrong-2.design';

it.each(IS_FULL_SWEEP ? globSync('**/*.design', { cwd: FOLDER }).map(toPosixPath) : EASILY_MISSED)(
  '%s',
  (path) => {
    const [name] = path.split('/');
    const { problem } = parseProblem(readFileSync(`${FOLDER}/${name}/${name}.problem`, 'utf8'));
    const failure =
      path === UNSUPPORTED
        ? { verdict: 'not-judged', test: 'Paths' }
        : { verdict: 'rejected', test: 'Races' };
    const isWrong = path.includes('rejected');
    // A right design never ends the random runs early, so most get only a sample of them.
    const effort = isWrong || EASILY_MISSED.includes(path) ? 1 : 0.2;
    expect(
      judgeDesign(problem!.specification, readFileSync(`${FOLDER}/${path}`, 'utf8'), { effort }),
    ).toMatchObject(isWrong ? failure : { verdict: 'accepted' });
  },
);
