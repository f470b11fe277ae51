/** How much interviews ask for each question and scenario, according to the syllabus and the problems' rubrics. */
import { groupBy, once, sumBy, uniq } from 'es-toolkit';
import { type Frequency, scoreFrequency } from './frequency.ts';
import { getProblemCatalog, INTERVIEW_LEVELS, loadRubric } from './problems/index.ts';
import { listUnits } from './syllabus.ts';

/**
 * Returns weights by question ID and by scenario ID. Each problem whose rubric links to one adds its frequency, summed
 * over the levels, and each unit counts like a problem that is always asked. What nothing links to is absent.
 *
 * @throws ContentFileError if a rubric or the syllabus is malformed.
 */
export const loadInterviewWeights = once(
  async (): Promise<Record<'questions' | 'scenarios', ReadonlyMap<string, number>>> => {
    const questions = new Map<string, number>();
    const scenarios = new Map<string, number>();
    for (const unit of listUnits()) {
      const questionIds = unit.questions.map(({ id }) => id);
      const scenarioIds = [unit.simulation, unit.secondSimulation].flatMap((one) => one?.scenarioId ?? []);
      addWeight(questions, questionIds, 'always');
      addWeight(scenarios, scenarioIds, 'always');
    }
    for (const problem of getProblemCatalog().problems) {
      const links = (await loadRubric(problem)).points.flatMap(({ learn }) => learn);
      const { question = [], run = [] } = groupBy(links, ({ kind }) => kind);
      const questionIds = question.map(({ id }) => id);
      const scenarioIds = run.flatMap(({ id }) => id.split('/', 1));
      addWeight(questions, questionIds, problem.frequency);
      addWeight(scenarios, scenarioIds, problem.frequency);
    }
    return { questions, scenarios };
  },
);

function addWeight(weights: Map<string, number>, ids: readonly string[], frequency: Frequency): void {
  const weight = sumBy(INTERVIEW_LEVELS, (level) => scoreFrequency(frequency, level));
  for (const id of uniq(ids)) weights.set(id, (weights.get(id) ?? 0) + weight);
}
