/** No problem of the season accepts an operation that always gives the same reply. */
import { listConstantReplies } from '@quorum/judge/mutants';
import { createBrief } from '@quorum/judge/notation';
import { getFollowUp } from '@quorum/judge/problem';
import { uniqBy } from 'es-toolkit';
import { expect, it } from 'vitest';
import { listUnits } from '../../../src/content/syllabus.ts';
import { judgeSampled, loadAllJudgedProblems } from '../../support/judge/judge.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

const seasonIds = listUnits().flatMap(({ problem, secondProblem }) => [problem, secondProblem]);

// The rules are what is tested, so one right design for each problem and follow-up is enough.
const parts = (await loadAllJudgedProblems())
  .filter(({ id, specification }) => seasonIds.includes(id) && !specification.sizingOnly)
  .flatMap(({ id, specification, designs }) =>
    uniqBy(
      designs.filter(({ isRejected }) => !isRejected),
      ({ followUp }) => followUp,
    ).map(({ folder, followUp, text }) => ({
      path: `${id}/${folder}`,
      specification: getFollowUp(specification, followUp) ?? specification,
      text,
    })),
  );

it.each(sampleSweep(parts, 3))(
  '$path rejects constant replies',
  { tags: 'slow' },
  ({ specification, text }) => {
    // A mutant that breaks no rule must not be rejected for its cost instead.
    const withoutTraffic = { ...specification, traffic: [] };
    const lines = text.split('\n');
    const mutants = listConstantReplies(createBrief(specification), text);
    const survivors = mutants.flatMap((mutant) => {
      const { verdict } = judgeSampled(withoutTraffic, mutant.text);
      return verdict === 'rejected' ? [] : `${lines[mutant.line - 1]} ${mutant.change} (${verdict})`;
    });
    expect(mutants).not.toEqual([]);
    expect(survivors).toEqual([]);
  },
);
