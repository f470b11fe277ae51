/** Checks the syllabus against the content that it names, by the rules in docs/contributing/syllabus.md. */
import type { ScenarioRegistry } from '@quorum/sim';
import { compact, uniq } from 'es-toolkit';
import { type Curriculum, loadCurriculum } from '../../src/content/lessons/curriculum.ts';
import { getProblemCatalog, INTERVIEW_LEVELS } from '../../src/content/problems/index.ts';
import { loadJudgedProblem } from '../../src/content/problems/judged.ts';
import { listPuzzleIds } from '../../src/content/puzzles.ts';
import type { Question, QuestionBank } from '../../src/content/questions/index.ts';
import {
  findUnitOfPriority,
  isGradedByCode,
  listPriorities,
  listRankedUnitIds,
  listUnits,
  PREDICTION_SLOT,
  type Priority,
  SYLLABUS_FILE,
  type Unit,
} from '../../src/content/syllabus.ts';
import { listExerciseIds } from '../../src/grader/library.ts';

/** Days count from 0. */
const DESIGN_REVIEW_DAY = 4;
const MAX_PROMPT_WORDS = 60;
const MAX_DESIGN_REVIEW_WORDS = 90;

/** Checks the units, every level's priorities and the sections that other questions name, and returns one message per mistake. */
export async function checkSyllabus(bank: QuestionBank, scenarios: ScenarioRegistry): Promise<string[]> {
  const messages = findSyllabusProblems(listUnits(), bank, scenarios);
  messages.push(...findSeasonProblems(listUnits(), listRankedUnitIds()));
  for (const level of INTERVIEW_LEVELS)
    messages.push(...(await findPriorityProblems(level, listPriorities(level), bank, scenarios)));
  return [...messages, ...findQuestionSectionProblems(bank.allQuestions, loadCurriculum(scenarios, bank))];
}

/** Returns one message per mistake in what a shorter season is chosen by. */
export function findSeasonProblems(units: readonly Unit[], ranking: readonly string[]): string[] {
  const unitIds = units.map(({ id }) => id);
  return [
    ...checkIds('unit', ranking, unitIds),
    ...units.flatMap(({ id, buildsOn }, index) => [
      ...(ranking.includes(id) ? [] : [`${id}: add it to \`ranking\``]),
      ...(!buildsOn || unitIds.slice(0, index).includes(buildsOn)
        ? []
        : [`${id}: \`buildsOn\` must name an earlier unit`]),
    ]),
  ];
}

/** Returns one message for each `section` header that leads nowhere or would be ignored. */
export function findQuestionSectionProblems(
  questions: readonly Question[],
  curriculum: Curriculum,
): string[] {
  const unitQuestionIds = listUnits().flatMap((unit) =>
    unit.questions.flatMap(({ id, section }) => (section ? id : [])),
  );
  return questions.flatMap(({ id, file, section, twinOf, fixFor }) => {
    if (!section) return [];
    if (twinOf || fixFor || unitQuestionIds.includes(id))
      return `${file}: remove \`section\`, because a twin, a fix or a unit’s question doesn’t name its own`;
    return checkSections([section], curriculum).map((message) => `${file}: ${message}`);
  });
}

/** Returns one message per mistake in the units. */
export function findSyllabusProblems(
  units: readonly Unit[],
  bank: QuestionBank,
  scenarios: ScenarioRegistry,
): string[] {
  const curriculum = loadCurriculum(scenarios, bank);
  const problemIds = getProblemCatalog().problems.map(({ id }) => id);
  const unitIds = units.map(({ id }) => id);
  const questionIds = units.flatMap(({ questions }) => questions.map(({ id }) => id));
  return [
    ...findRepeats('unit', unitIds),
    ...checkIds(
      'problem',
      units.flatMap(({ problem, secondProblem }) => [problem, secondProblem]),
      problemIds,
    ),
    ...checkIds(
      'question',
      questionIds,
      bank.questions.map(({ id }) => id),
    ),
    ...findRepeats('simulation', units.flatMap(listSimulationIds)),
    ...checkIds(
      'puzzle',
      units.map(({ puzzle }) => puzzle),
      listPuzzleIds(),
    ),
    ...checkIds(
      'exercise',
      units.flatMap(({ exercises }) => exercises),
      listExerciseIds(),
    ),
    ...units.flatMap((unit) => checkSections(unit.sections, curriculum)),
    ...units.flatMap((unit) => unit.questions.flatMap(({ id }, day) => checkQuestion(id, day, unit, bank))),
    ...units.flatMap((unit) => checkPredictions(unit, bank)),
  ].map((message) => `${SYLLABUS_FILE}: ${message}`);
}

function checkPredictions(unit: Unit, bank: QuestionBank): string[] {
  const { id, questions, simulation, secondSimulation } = unit;
  return compact([
    questions[PREDICTION_SLOT]?.id !== bank.getPrediction(simulation)?.id &&
      `the fourth question of \`${id}\` must be the prediction about its simulation`,
    questions.some(({ section }, slot) => (section === undefined) !== (slot === PREDICTION_SLOT)) &&
      `every question of \`${id}\` needs a section, except the prediction, whose own file names one`,
    secondSimulation &&
      !bank.getPrediction(secondSimulation) &&
      `the second simulation of \`${id}\` needs a prediction`,
  ]);
}

const listSimulationIds = ({ simulation, secondSimulation }: Unit): string[] =>
  [simulation, secondSimulation].flatMap((one) => (one ? `${one.scenarioId}/${one.preset}` : []));

/** Returns one message per mistake in a level's priorities. */
export async function findPriorityProblems(
  level: number,
  priorities: readonly Priority[],
  bank: QuestionBank,
  scenarios: ScenarioRegistry,
): Promise<string[]> {
  const curriculum = loadCurriculum(scenarios, bank);
  // Designing a problem and sketching it earn the same mark, and the sketch would give the design away.
  const names = priorities.map(({ kind, id }) => `${kind === 'design' ? 'problem' : kind}/${id}`);
  const messages = findRepeats('entry', names);
  for (const [index, priority] of priorities.entries()) {
    const { kind, id } = priority;
    if (!(await isAssignable(priority, curriculum))) messages.push(`\`${kind}/${id}\` does not exist`);
    if (
      kind === 'follow-up' &&
      !priorities.slice(0, index).some((one) => one.kind === 'design' && one.id === id)
    )
      messages.push(`\`follow-up/${id}\` must come after its design`);
    for (const name of listRequiredReading(priority))
      if (!names.slice(0, index).includes(name))
        messages.push(`\`${kind}/${id}\` must come after \`${name}\``);
  }
  for (const unit of listUnits()) {
    const { id, problem, secondProblem } = unit;
    for (const name of [`reading/${id}`, `questions/${id}`, `problem/${problem}`, `interview/${id}`])
      if (!names.includes(name)) messages.push(`\`${name}\` is missing`);
    if (priorities.find((one) => findUnitOfPriority(one) === unit)?.kind !== 'simulation')
      messages.push(`the unit \`${id}\` must begin with a simulation`);
    if (names.includes(`problem/${secondProblem}`))
      messages.push(`\`${secondProblem}\` must be left for its unit’s interview`);
  }
  return messages.map((message) => `${SYLLABUS_FILE}: at level ${level}, ${message}`);
}

/** A sketch needs none, because it teaches its problem with the model answer. An interview or a design only tests it. */
function listRequiredReading(priority: Priority): string[] {
  const { kind, id } = priority;
  if (kind !== 'interview' && kind !== 'design') return [];
  const unit = findUnitOfPriority(priority);
  const problem = getProblemCatalog().find(kind === 'interview' && unit ? unit.secondProblem : id);
  return [
    ...(unit ? [`reading/${unit.id}`] : []),
    ...(problem?.lessons ?? []).map((lessonId) => `lesson/${lessonId}`),
  ];
}

async function isAssignable({ kind, id }: Priority, curriculum: Curriculum): Promise<boolean> {
  if (kind === 'lesson') return curriculum.get(id)?.id === id;
  if (kind !== 'problem' && kind !== 'design' && kind !== 'follow-up')
    return findUnitOfPriority({ kind, id }) !== undefined;
  if (getProblemCatalog().find(id)?.id !== id) return false;
  if (kind === 'problem') return true;
  const specification = (await loadJudgedProblem(id))?.specification;
  return Boolean(
    specification && !specification.sizingOnly && (kind === 'design' || specification.followUps),
  );
}

const findRepeats = (kind: string, ids: readonly string[]): string[] =>
  uniq(ids.filter((id, index) => ids.indexOf(id) < index)).map(
    (id) => `the ${kind} \`${id}\` is used more than once`,
  );

const checkIds = (kind: string, ids: readonly string[], knownIds: readonly string[]): string[] => [
  ...ids.filter((id) => !knownIds.includes(id)).map((id) => `no ${kind} has the ID \`${id}\``),
  ...findRepeats(kind, ids),
];

const checkSections = (sections: Unit['sections'], { lessons }: Curriculum): string[] =>
  sections.flatMap(({ lessonId, pageId }) => {
    const pageIds = lessons.find(({ id }) => id === lessonId)?.pages.map(({ id }) => id);
    if (!pageIds) return `no lesson has the ID \`${lessonId}\``;
    return pageIds.includes(pageId)
      ? []
      : `the lesson \`${lessonId}\` has no section \`${pageId}\`; it has ${pageIds.join(', ')}`;
  });

function checkQuestion(id: string, day: number, unit: Unit, bank: QuestionBank): string[] {
  const question = bank.get(id);
  if (!question) return [];
  if (!isGradedByCode(question))
    return [`the question \`${id}\` takes free text; choose one that code grades`];
  const isReview = day === DESIGN_REVIEW_DAY;
  const companion = isReview ? bank.getFix(id) : bank.getTwin(id);
  const limit = isReview ? MAX_DESIGN_REVIEW_WORDS : MAX_PROMPT_WORDS;
  for (const one of companion ? [question, companion] : [question]) {
    const wordCount = one.prompt.replace(/^- /gm, '').split(/\s+/).length;
    if (wordCount > limit)
      return [`the prompt of \`${one.id}\` has ${wordCount} words, and the limit is ${limit}`];
    if (!one.subject || !one.followUp) return [`the question \`${one.id}\` needs a subject and a follow-up`];
  }
  if (!companion) return [`the question \`${id}\` needs a ${isReview ? 'fix' : 'twin'}`];
  return question.judged && question.judged.problem !== unit.problem
    ? [`the question \`${id}\` must review the problem of its unit`]
    : [];
}
