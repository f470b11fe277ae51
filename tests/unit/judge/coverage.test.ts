/** What a model answer rejects, the judge rejects, or else its acceptance names that as not judged. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { loadAllJudgedProblems } from '../../support/judge/judge.ts';

/** A key is the ID of a must-have point, or an option of a deep dive, as in `nearby: option A`. */
interface Coverage {
  rejected?: Record<string, string[]>;
  notJudged?: Record<string, string>;
  notAboutCorrectness?: string[];
}

const readYaml = (file: string) => parse(readFileSync(file, 'utf8'));

const problems = (await loadAllJudgedProblems()).filter(
  ({ tutorial, specification }) => !tutorial && !specification.sizingOnly,
);

describe.each(problems)('$id', ({ id, specification, designs }) => {
  const coverage: Coverage = readYaml(`tests/unit/judge/coverage/${id}.yaml`);
  const { rejected = {}, notJudged = {}, notAboutCorrectness = [] } = coverage;
  const keys = [...Object.keys(rejected), ...Object.keys(notJudged), ...notAboutCorrectness];

  it('accounts for every must-have point, and names only options that its answer has', () => {
    const points: { id: string; weight: string }[] = readYaml(`content/problems/${id}/rubric.yaml`).points;
    const mustHaves = points.filter(({ weight }) => weight === 'must').map((point) => point.id);
    const sections = readFileSync(`content/problems/${id}/answer.md`, 'utf8').split(/^### (?=.*<!--)/m);
    const options = sections.flatMap((section) => {
      const deepDive = /<!-- ([\w-]+) -->/.exec(section)?.[1];
      return [...section.matchAll(/(?:\*\*|### )Option ([A-Z])/g)].map(
        ([, letter]) => `${deepDive}: option ${letter}`,
      );
    });
    expect(keys).toEqual(expect.arrayContaining(mustHaves));
    expect([...points.map((point) => point.id), ...options]).toEqual(expect.arrayContaining(keys));
  });

  it('has a rejected design for each point that it judges, and names the others', () => {
    const paths = designs
      .filter(({ isRejected }) => isRejected)
      .map(({ folder, name }) => `${folder}/${name}`);
    expect(Object.values(rejected).map(({ length }) => length)).not.toContain(0);
    expect(paths).toEqual(expect.arrayContaining(Object.values(rejected).flat()));
    expect(specification.notJudged).toEqual(expect.arrayContaining(Object.values(notJudged)));
  });
});
