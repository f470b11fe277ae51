/** Loads the problems and tutorials that the judge knows, with the designs that each lists. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Specification } from '@quorum/judge/problem';
import { memoize } from 'es-toolkit';
import { importContentModule, projectRoot } from '../../infra/content-loader.ts';

/**
 * - `accepted` and `rejected` designs get that verdict. The first accepted one fails the follow-up.
 * - `follow-up` designs are accepted with the changed requirement.
 * - `sized` designs pass the Capacity test of a problem that is never accepted.
 */
const DESIGN_FOLDERS = ['accepted', 'rejected', 'follow-up', 'sized'] as const;

export interface ListedDesign {
  /** The file's name without its extension. Designs are listed in this order. */
  readonly name: string;
  /** The comment on its first line. */
  readonly title: string;
  readonly folder: (typeof DESIGN_FOLDERS)[number];
  readonly text: string;
}

export interface JudgedProblem {
  readonly id: string;
  readonly specification: Specification;
  /** A tutorial's title and text. A problem has these in the problem catalog. */
  readonly tutorial?: { readonly title: string; readonly markdown: string };
  readonly designs: readonly ListedDesign[];
}

const listFiles = (folder: string) => (existsSync(folder) ? readdirSync(folder).sort() : []);

/** The folders are read only once, because every interview move and every view of a study plan asks about them. */
const listIds = memoize((root: string): readonly string[] =>
  listFiles(join(projectRoot, root)).filter((id) => existsSync(join(projectRoot, root, id, 'judge.ts'))),
);

export const listJudgedProblemIds = (): readonly string[] => listIds('content/problems');

/** The ids start with `tutorial-` and a number, so this is the order in which they teach. */
export const listTutorialIds = (): readonly string[] => listIds('content/tutorials');

const readDesigns = memoize((problemFolder: string): readonly ListedDesign[] =>
  DESIGN_FOLDERS.flatMap((folder) =>
    listFiles(join(problemFolder, folder)).map((file) => {
      const text = readFileSync(join(problemFolder, folder, file), 'utf8');
      return { name: file.replace(/\.design$/, ''), title: /^# (.+)/.exec(text)?.[1] ?? file, folder, text };
    }),
  ),
);

/** Finds a design by a path such as `rejected/1-no-cache`. Answers to the follow-up are left out, because they are unlocked separately. */
export const findListedDesign = (problemId: string, path: string): ListedDesign | undefined =>
  listJudgedProblemIds().includes(problemId)
    ? readDesigns(join(projectRoot, 'content/problems', problemId)).find(
        ({ folder, name }) => folder !== 'follow-up' && `${folder}/${name}` === path,
      )
    : undefined;

function readTutorial(folder: string): JudgedProblem['tutorial'] {
  const [heading = '', ...lines] = readFileSync(join(folder, 'tutorial.md'), 'utf8').split('\n');
  return { title: heading.replace(/^# /, ''), markdown: lines.join('\n').trim() };
}

/** Returns undefined unless `id` is exactly the id of a problem or tutorial that has a specification. */
export async function loadJudgedProblem(id: string): Promise<JudgedProblem | undefined> {
  const root = id.startsWith('tutorial-') ? 'content/tutorials' : 'content/problems';
  const specification =
    /^[a-z0-9-]+$/.test(id) && (await importContentModule<Specification>(`${root}/${id}/judge`));
  if (!specification) return undefined;
  const folder = join(projectRoot, root, id);
  return {
    id,
    specification,
    tutorial: root === 'content/tutorials' ? readTutorial(folder) : undefined,
    designs: readDesigns(folder),
  };
}
