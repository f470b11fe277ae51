/** The requirements for a certificate, which can be met in any order, and a learner's progress on them. */

import { findPuzzle } from '../../../content/puzzles.ts';
import { listExerciseIds, loadExercise } from '../../../grader/index.ts';
import type { CertificateRequirement } from '../api.ts';
import { findPassedDesignAttempt, findQualifyingAttempt } from '../rules/eligibility.ts';
import type { ExamViewStore } from '../services.ts';

export async function evaluateCertificateRequirements(
  learner: number,
  store: ExamViewStore,
): Promise<CertificateRequirement[]> {
  const { exams, certificates, exerciseAttempts } = store;
  const passed = (await exerciseAttempts.listPassed(learner)).map((one) => one.exercise);
  const ids = listExerciseIds();
  const solved = await Promise.all(passed.filter((id) => ids.includes(id)).map(loadExercise));
  const [consensus, pattern] = ['consensus', 'patterns'].map((topic) =>
    solved.find((one) => one.topic === topic),
  );
  const third = solved.find((one) => one !== consensus && one !== pattern);
  const toExerciseRequirement = (title: string, solvedExercise: typeof third, suggestedId?: string) => ({
    title,
    isMet: solvedExercise !== undefined,
    evidence: solvedExercise ? [solvedExercise.title] : [],
    next: suggestedId
      ? { command: `/exercise show ${suggestedId}`, path: `/exercises/${suggestedId}` }
      : { command: '/exercise show', path: '/practice?kind=exercise' },
  });
  const puzzles = (await listQualifyingPuzzles(learner, store)).slice(0, 2);
  const hasPassedKnowledge =
    findQualifyingAttempt(await exams.listByLearner(learner), await certificates.listByLearner(learner)) !==
    undefined;
  const hasPassedDesign = findPassedDesignAttempt(await exams.listDesignAttempts(learner)) !== undefined;
  return [
    {
      title: 'Pass the knowledge exam',
      isMet: hasPassedKnowledge,
      evidence: [],
      next: { command: '/assess start', path: '/exam' },
    },
    toExerciseRequirement('Solve a consensus exercise', consensus, 'leader-election'),
    toExerciseRequirement('Solve a pattern exercise', pattern, 'circuit-breaker'),
    toExerciseRequirement('Solve a third exercise of your choice', third),
    {
      title: 'Find the bug in two puzzles',
      isMet: puzzles.length === 2,
      evidence: puzzles,
      next: { command: '/puzzle', path: '/practice?kind=puzzle' },
    },
    {
      title: 'Pass the design exam',
      isMet: hasPassedDesign,
      evidence: [],
      next: { command: '/assess design', path: '/exam/design' },
    },
  ];
}

/**
 * Names the solved protocol puzzles, and the design puzzles that the learner broke at the first attempt, without an
 * assistant and before a daily post showed them the attack.
 */
async function listQualifyingPuzzles(
  learner: number,
  { bugHuntSolutions, puzzlePlays, exams }: ExamViewStore,
): Promise<string[]> {
  const names = (await bugHuntSolutions.listSolved(learner)).map(({ task }) => task);
  for (const { puzzle, score, finishedAt } of await puzzlePlays.list(learner)) {
    if (!score || finishedAt === null || score.movesOverPar === null || score.usedAssistant) continue;
    if (!(await exams.wasPuzzleRevealed(learner, puzzle, finishedAt)))
      names.push(findPuzzle(puzzle)?.title ?? puzzle);
  }
  return names;
}

/** The exams get no command, because `/assess` has their buttons. */
export const formatCertificateRequirement = ({
  title,
  isMet,
  evidence,
  next: { command },
}: CertificateRequirement): string =>
  `${isMet ? '✓' : '○'} ${title}${evidence.length > 0 ? ` (${evidence.join(', ')})` : ''}${isMet || command.startsWith('/assess') ? '' : `: \`${command}\``}`;
