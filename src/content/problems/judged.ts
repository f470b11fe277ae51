/** Loads the problems and tutorials that the judge knows, with the designs that each lists. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Specification } from '@quorum/judge/problem';
import { parseProblem } from '@quorum/judge/problem-text';
import { memoize } from 'es-toolkit';
import { importContentModule, projectRoot } from '../../infra/content-loader.ts';
import { readTextFile } from '../../lib/text-file.ts';

/**
 * - `accepted` and `rejected` designs get that verdict. The first accepted one fails every follow-up.
 * - `sized` designs pass the Capacity test of a problem that is never accepted.
 * - `follow-up`, `follow-up-2` and so on have a follow-up's right designs, and its wrong ones in `rejected` below them.
 */
const DESIGN_FOLDER_PATTERN = /^(?:accepted|rejected|sized|(follow-up)(?:-(\d+))?(?:\/rejected)?)$/;

export interface ListedDesign {
  /** The file's name without its extension. Designs are listed in order of the number that it starts with. */
  readonly name: string;
  /** The comment on its first line. */
  readonly title: string;
  /** Its path below the problem's folder, such as `accepted` or `follow-up-2/rejected`. */
  readonly folder: string;
  /** The number of the follow-up that it answers, or 0 for the original problem. */
  readonly followUp: number;
  readonly isRejected: boolean;
  readonly text: string;
}

export interface JudgedProblem {
  readonly id: string;
  readonly specification: Specification;
  /** The problem in the text format, unless it is written in TypeScript. */
  readonly text?: string;
  /** A tutorial's title and text. A problem has these in the problem catalog. */
  readonly tutorial?: { readonly title: string; readonly markdown: string };
  readonly designs: readonly ListedDesign[];
}

const PROBLEM_FILE = 'judge.problem';

const listFiles = (folder: string) => (existsSync(folder) ? readdirSync(folder).sort() : []);

/** The folders are read only once, because every interview move and every view of a study plan asks about them. */
const listIds = memoize((root: string): readonly string[] =>
  listFiles(join(projectRoot, root)).filter((id) =>
    [PROBLEM_FILE, 'judge.ts'].some((file) => existsSync(join(projectRoot, root, id, file))),
  ),
);

export const listJudgedProblemIds = (): readonly string[] => listIds('content/problems');

/** The ids start with `tutorial-` and a number, so this is the order in which they teach. */
export const listTutorialIds = (): readonly string[] => listIds('content/tutorials');

/** Tells from a built-in problem's folders that it is `sizing only`, so that a list needn't parse every problem. */
export const isSizingOnly = (id: string): boolean =>
  existsSync(join(projectRoot, 'content/problems', id, 'sized'));

/** Removes a tutorial's paragraph about the menus, which only the browser has. */
export const omitMenuDirections = (statement: string): string =>
  statement.replace(/\n\nIf you design with \*\*Menus\*\*.*/s, '');

const readDesigns = memoize((problemFolder: string): readonly ListedDesign[] =>
  listFiles(problemFolder)
    .flatMap((folder) => [folder, `${folder}/rejected`])
    .flatMap((folder) => {
      const match = DESIGN_FOLDER_PATTERN.exec(folder);
      if (!match) return [];
      const followUp = match[1] ? Number(match[2] ?? 1) : 0;
      const isRejected = folder.endsWith('rejected');
      return listFiles(join(problemFolder, folder))
        .filter((file) => file.endsWith('.design'))
        .sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10))
        .map((file) => {
          const text = readTextFile(join(problemFolder, folder, file));
          const title = /^# (.+)/.exec(text)?.[1] ?? file;
          return { name: file.replace(/\.design$/, ''), title, folder, followUp, isRejected, text };
        });
    })
    .sort((a, b) => a.followUp - b.followUp),
);

/** Finds a design by a path such as `rejected/1-no-cache`. Designs for follow-ups are left out, because they are unlocked separately. */
export const findListedDesign = (problemId: string, path: string): ListedDesign | undefined =>
  listJudgedProblemIds().includes(problemId)
    ? readDesigns(join(projectRoot, 'content/problems', problemId)).find(
        ({ folder, name, followUp }) => followUp === 0 && `${folder}/${name}` === path,
      )
    : undefined;

function readTutorial(folder: string): JudgedProblem['tutorial'] {
  const [heading = '', ...lines] = readTextFile(join(folder, 'tutorial.md')).split('\n');
  return { title: heading.replace(/^# /, ''), markdown: lines.join('\n').trim() };
}

const readTextProblem = memoize(async (file: string) => {
  if (!existsSync(file)) return undefined;
  // Parsing all the problems in a row would block other requests.
  await setImmediate();
  const text = readTextFile(file);
  const { problem, errors } = parseProblem(text, { isTrusted: true });
  if (problem) return { text, specification: problem.specification };
  throw new Error(
    errors.map(({ line, column, message }) => `${file}:${line}:${column}: ${message}`).join('\n'),
  );
});

/** Returns undefined unless `id` is exactly the id of a problem or tutorial that has a specification. */
export async function loadJudgedProblem(id: string): Promise<JudgedProblem | undefined> {
  const root = id.startsWith('tutorial-') ? 'content/tutorials' : 'content/problems';
  if (!listIds(root).includes(id)) return undefined;
  const folder = join(projectRoot, root, id);
  const { text, specification = await importContentModule<Specification>(`${root}/${id}/judge`) } =
    (await readTextProblem(join(folder, PROBLEM_FILE))) ?? {};
  if (!specification) return undefined;
  return {
    id,
    specification,
    text,
    tutorial: root === 'content/tutorials' ? readTutorial(folder) : undefined,
    designs: readDesigns(folder),
  };
}

/** Returns the file of a design that a question names. Those in `review` aren't listed, so nobody can open their text. */
export const getDesignFile = (problemId: string, path: string): string =>
  join(projectRoot, 'content/problems', problemId, `${path}.design`);
