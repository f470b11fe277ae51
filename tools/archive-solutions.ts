/**
 * `node tools/archive-solutions.ts COMMIT…` stores the tokens of the starters and solutions in those commits,
 * so that copies of them are still recognized after they are rewritten. Name every release, because the files
 * are replaced. Run it again whenever `tokenizeSolution` changes.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { tokenizeSolution } from '../src/grader/fingerprint.ts';
import { listExerciseIds } from '../src/grader/library.ts';
import { getEarlierSolutionsPath } from '../src/grader/published.ts';
import { projectRoot } from '../src/infra/content-loader.ts';

const runGit = (...args: string[]) => execFileSync('git', args, { cwd: projectRoot, encoding: 'utf8' });

const commits = process.argv.slice(2);
if (commits.length === 0) throw new Error('Name the commits to archive, such as 1566209.');
for (const id of listExerciseIds()) {
  const namesByTokens = new Map<string, string>();
  // Version 1.0 and those before it keep the exercises at the top level.
  const folders = [`content/exercises/${id}`, `exercises/${id}`];
  for (const commit of commits)
    for (const path of runGit('ls-tree', '-r', '--name-only', commit, ...folders).split('\n')) {
      const [, name, extension] =
        /\/(reference|starter|right\/[\w-]+|java\/\w+)\.(ts|java)$/.exec(path) ?? [];
      if (!name) continue;
      const isJava = extension === 'java';
      const tokens = tokenizeSolution(runGit('show', `${commit}:${path}`), isJava ? 'java' : 'typescript');
      namesByTokens.set(
        tokens.join(' '),
        `${commit}:${isJava && name !== 'java/Reference' ? 'java/starter' : name}`,
      );
    }
  if (namesByTokens.size > 0)
    writeFileSync(
      getEarlierSolutionsPath(id),
      [...namesByTokens].map(([tokens, name]) => `${name} ${tokens}\n`).join(''),
    );
}
