import { createBrief, describeDeepDives, listBriefSections } from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { loadJudgedProblem, omitMenuDirections } from '../content/problems/judged.ts';
import { listJudgedTitles, requireJudgedTarget } from '../content/problems/judged-targets.ts';
import { UsageError } from './command-line.ts';
import { isProblemPath, type Target } from './design-input.ts';

export const formatProblemList = async () =>
  (await listJudgedTitles())
    .map(({ id, title, isTutorial }) => `${id.padEnd(20)} ${isTutorial ? 'Tutorial: ' : ''}${title}`)
    .join('\n');

export function formatBrief({ title, statement = '', specification }: Target): string {
  const sections = [
    ...listBriefSections(createBrief(specification)),
    describeDeepDives(specification),
  ].flatMap((section) =>
    section ? [section.title, ...section.items.map((item) => `- ${item}`)].join('\n') : [],
  );
  return [title, omitMenuDirections(statement), ...sections, ...describeSizingOnly(specification)]
    .filter(Boolean)
    .join('\n\n');
}

export function describeSizingOnly({ sizingOnly }: Specification): string[] {
  if (!sizingOnly) return [];
  const command =
    'exercise' in sizingOnly ? `quorum exercise init ${sizingOnly.exercise}` : `/learn ${sizingOnly.lesson}`;
  return [`Only the sizes are tested in this problem. To practice the rest, use \`${command}\`.`];
}

/** @throws UsageError if the problem is written in TypeScript. */
export async function requireProblemText(name: string): Promise<string> {
  if (isProblemPath(name))
    throw new UsageError(`To save the template, use \`quorum design template --out ${name}\`.`);
  const { problem } = await requireJudgedTarget(name);
  const text = (await loadJudgedProblem(problem))?.text;
  if (text !== undefined) return text;
  const all = await Promise.all((await listJudgedTitles()).map(({ id }) => loadJudgedProblem(id)));
  const ids = all.flatMap((one) => (one?.text === undefined ? [] : one.id));
  throw new UsageError(
    `\`${problem}\` is not written in the problem format. You can copy one of these: ${ids.join(', ')}.`,
  );
}
