/** Every mutant of a built-in problem's right designs is rejected, unless `survivors.yaml` says why it is not. */
import { readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { listConstantReplies, listMutants } from '@quorum/judge/mutants';
import { createBrief } from '@quorum/judge/notation';
import { getFollowUp } from '@quorum/judge/problem';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { loadAllJudgedProblems } from '../../support/judge/judge.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

/** The mutants, by design and then by reason. */
const SURVIVORS: Record<string, Record<string, string[]>> = parse(
  readFileSync('tests/unit/judge/survivors.yaml', 'utf8'),
);

const rightDesigns = (await loadAllJudgedProblems())
  .filter(({ tutorial, specification }) => !tutorial && !specification.sizingOnly)
  .flatMap(({ id, specification, designs }) => {
    const first = designs.find(({ folder }) => folder === 'accepted');
    return designs
      .filter(({ isRejected }) => !isRejected)
      .map((design) => ({
        path: `${id}/${design.folder}/${design.name}`,
        specification: getFollowUp(specification, design.followUp) ?? specification,
        text: design.text,
        isFirst: design === first,
      }));
  });

it('lists survivors only for designs that exist', () => {
  expect(rightDesigns.map(({ path }) => path)).toEqual(expect.arrayContaining(Object.keys(SURVIVORS)));
});

// A problem's first design gets a whole audit. Each survivor costs an acceptance, so the others get only the rewrites.
it.each(sampleSweep(rightDesigns, 4))(
  '$path has only the listed survivors',
  { tags: 'slow' },
  ({ path, specification, text, isFirst }) => {
    const brief = createBrief(specification);
    const survivors = [...listMutants(brief, text), ...listConstantReplies(brief, text)]
      .filter(({ kind }) => isFirst || kind === 'rewrite')
      .flatMap(({ line, change, text: mutant }) => {
        const { verdict } = judgeDesign(specification, mutant);
        return verdict === 'rejected'
          ? []
          : `line ${line}, ${change}${verdict === 'accepted' ? '' : ' (no verdict)'}`;
      });
    expect(survivors.sort()).toEqual(
      Object.values(SURVIVORS[path] ?? {})
        .flat()
        .sort(),
    );
  },
);
