/** Enforces the rules that `docs/contributing/lessons.md` explains to authors. */

import { CAUSE_KINDS, getBug } from '@quorum/judge/bugs';
import type { ScenarioRegistry } from '@quorum/sim';
import { chooseRunsToCompare, resolveMarks, tellStory, validateAndResolveRunConfig } from '@quorum/sim';
import type { Command } from '../../src/bot/command.ts';
import type { Curriculum, Lesson } from '../../src/content/lessons/curriculum.ts';
import type { LessonPage } from '../../src/content/lessons/pages.ts';
import type { QuestionBank } from '../../src/content/questions/bank.ts';
import { formatMoments, parseSimulateCommandLine } from '../../src/features/course/views/embedded-run.ts';

interface SimulationContext {
  readonly scenarios: ScenarioRegistry;
  readonly commands: readonly Command[];
}

/** Discord allows 2,000 characters in a message. The heading and a diagram's caption need the rest. */
const MAX_PAGE_LENGTH = 1450;
/** A story's moments take the place of the caption. */
const MAX_STORY_PAGE_LENGTH = 1750;
/** Discord allows 25 options in the menu of pages. */
const MAX_PAGES = 25;
const MIN_DIAGRAMS = 2;
const REQUIRED_PAGES = ['Worked example', 'Trade-offs', 'In the interview', 'Sources'];
const FLAG_OR_SOURCE_PATH =
  /(?<![\w-])--[a-z][\w-]*|\bnpm run\b|\b(?:src|scenarios|questions)\/[\w./-]+|\b[\w-]+\.ts\b/;

export function findLessonProblems(
  { id, pages, scenario, isFundamental }: Lesson,
  context: SimulationContext,
): string[] {
  const problems = REQUIRED_PAGES.filter((title) => !pages.some((page) => page.title.startsWith(title))).map(
    (title) => `it needs a page whose title starts with "${title}"`,
  );
  if (pages.length > MAX_PAGES) problems.push(`it has ${pages.length} pages, and the limit is ${MAX_PAGES}`);
  if (new Set(pages.map((page) => page.id)).size < pages.length)
    problems.push('two page titles start with the same 32 characters');
  if (pages.filter(({ diagram, figure }) => diagram ?? figure).length < MIN_DIAGRAMS)
    problems.push(`it needs at least ${MIN_DIAGRAMS} diagrams or figures`);
  if ((scenario || !isFundamental) && !pages.some(({ diagram }) => diagram?.story || diagram?.marks))
    problems.push('it needs a diagram with a story or marks');
  if (!pages.some(({ selfCheck }) => selfCheck)) problems.push('it needs a self-check');
  return [
    ...problems.map((problem) => `lesson ${id}: ${problem}`),
    ...pages.flatMap((page) =>
      [
        ...findTextProblems(page),
        ...findRunProblems(page, context),
        ...findStoryPageProblems(page, context),
      ].map((problem) => `lesson ${id}, page "${page.title}": ${problem}`),
    ),
  ];
}

const joinPageText = ({ markdown, selfCheck }: LessonPage): string =>
  [markdown, selfCheck?.question, selfCheck?.answer].join('');

function findTextProblems(page: LessonPage): string[] {
  const { markdown, diagram, pictureOffset } = page;
  const text = joinPageText(page);
  const reference = FLAG_OR_SOURCE_PATH.exec(text.replace(/https?:\S+/g, ''))?.[0];
  const markCount = diagram?.marks?.length;
  const stepCount = markdown.slice(pictureOffset).match(/^\d+\. /gm)?.length ?? 0;
  const problems: string[] = [];
  if (text.length > MAX_PAGE_LENGTH)
    problems.push(`it has ${text.length} characters, and the limit is ${MAX_PAGE_LENGTH}`);
  if (reference) problems.push(`a reader in chat cannot use \`${reference}\``);
  if (markCount !== undefined && markCount !== stepCount)
    problems.push(`the diagram has ${markCount} marks, but the list below it has ${stepCount} steps`);
  if (diagram?.story && /^\s*1\. /.test(markdown.slice(pictureOffset)))
    problems.push('a story lists its own moments, so remove the numbered list below it');
  return problems;
}

function findStoryPageProblems(page: LessonPage, context: SimulationContext): string[] {
  if (!page.diagram?.story || findRunProblems(page, context).length > 0) return [];
  const { runConfig } = parseSimulateCommandLine(page.diagram.command, context);
  const story = tellStory(context.scenarios.run(runConfig));
  if (!story)
    return [
      `scenarios/${runConfig.scenario}/stories.ts has no story that is true of \`${runConfig.preset}\``,
    ];
  const { length } = joinPageText(page) + formatMoments(story);
  return length > MAX_STORY_PAGE_LENGTH
    ? [`with the story's moments, it has ${length} characters, and the limit is ${MAX_STORY_PAGE_LENGTH}`]
    : [];
}

function findRunProblems({ runCommands, diagram }: LessonPage, context: SimulationContext): string[] {
  return runCommands.flatMap((command) => {
    try {
      const { runConfig, against, hasStory } = parseSimulateCommandLine(command, context);
      const scenario = context.scenarios.get(runConfig.scenario);
      validateAndResolveRunConfig(scenario, runConfig);
      const shownConfig =
        against === undefined ? runConfig : chooseRunsToCompare(scenario, runConfig, against).runConfig;
      if (command !== diagram?.command || !diagram.marks) return [];
      if (hasStory)
        return `this run has a story, so replace its marks and their list with \`story: ${scenario.id}/${runConfig.preset}\``;
      resolveMarks(context.scenarios.run(shownConfig), diagram.marks);
      return [];
    } catch (error) {
      return `\`${command}\`: ${error instanceof Error ? error.message : error}`;
    }
  });
}

export const findMissingLessons = (
  { lessons }: Pick<Curriculum, 'lessons'>,
  scenarioIds: readonly string[],
): string[] =>
  scenarioIds
    .filter((id) => !lessons.some(({ scenario }) => scenario?.id === id))
    .map((id) => `scenarios/${id}/lesson.md: The scenario needs a lesson. See docs/contributing/lessons.md.`);

/** Finds the kinds of bug whose link leads to no page, as it does after a page is renamed. */
export const findMissingBugSections = ({ lessons }: Pick<Curriculum, 'lessons'>): string[] =>
  CAUSE_KINDS.map(getBug)
    .filter(
      ({ lesson, sectionTitle }) =>
        !lessons.some(({ id, pages }) => id === lesson && pages.some(({ title }) => title === sectionTitle)),
    )
    .map(({ id, lesson, sectionTitle }) => `bug ${id}: lesson ${lesson} has no page "${sectionTitle}"`);

/** Finds scenarios and lessons whose topic doesn't exist. Learners would see its id as a heading of its own. */
export function findUnknownTopics(
  curriculum: Pick<Curriculum, 'lessons'>,
  scenarios: ScenarioRegistry,
  bank: QuestionBank,
): string[] {
  const validTopics = bank.topics.map(({ id }) => id);
  const topicsByFile = [
    ...scenarios.ids.map((id) => [`scenarios/${id}/scenario.ts`, scenarios.get(id).topic] as const),
    ...curriculum.lessons
      .filter(({ isFundamental }) => isFundamental)
      .map(({ id, topic }) => [`content/lessons/${id}.md`, topic.id] as const),
  ];
  return topicsByFile
    .filter(([, topic]) => !validTopics.includes(topic))
    .map(([file, topic]) => `${file}: unknown topic \`${topic}\`. Use one of ${validTopics.join(', ')}.`);
}
