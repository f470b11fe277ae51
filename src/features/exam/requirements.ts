/** The requirements for a certificate, which can be met in any order, and a learner's progress on them. */

import { listExerciseIds, loadExercise } from '../../grader/index.ts';
import { findPassedDesignAttempt, findQualifyingAttempt } from './eligibility.ts';
import type { ExamStore } from './services.ts';

export interface CertificateRequirementStatus {
  readonly title: string;
  readonly isMet: boolean;
  /** What the learner has completed toward this requirement so far. */
  readonly evidence: readonly string[];
  /** The command that starts work on this requirement. */
  readonly command: string;
}

export async function evaluateCertificateRequirements(
  learner: number,
  { exams, certificates, exerciseAttempts, bugHuntSolutions }: ExamStore,
): Promise<CertificateRequirementStatus[]> {
  const passed = (await exerciseAttempts.listPassed(learner)).map((one) => one.exercise);
  const ids = listExerciseIds();
  const solved = await Promise.all(passed.filter((id) => ids.includes(id)).map(loadExercise));
  const [consensus, pattern] = ['consensus', 'patterns'].map((topic) =>
    solved.find((one) => one.topic === topic),
  );
  const third = solved.find((one) => one !== consensus && one !== pattern);
  const toExerciseRequirement = (title: string, solvedExercise: typeof third, command: string) => ({
    title,
    isMet: solvedExercise !== undefined,
    evidence: solvedExercise ? [solvedExercise.title] : [],
    command,
  });
  const exposedFlaws = (await bugHuntSolutions.listSolved(learner)).slice(0, 2).map(({ task }) => task);
  const hasPassedKnowledge =
    findQualifyingAttempt(await exams.listByLearner(learner), await certificates.listByLearner(learner)) !==
    undefined;
  const hasPassedDesign = findPassedDesignAttempt(await exams.listDesignAttempts(learner)) !== undefined;
  return [
    { title: 'Pass the knowledge exam', isMet: hasPassedKnowledge, evidence: [], command: '/assess start' },
    toExerciseRequirement('Solve a consensus exercise', consensus, '/exercise show leader-election'),
    toExerciseRequirement('Solve a pattern exercise', pattern, '/exercise show circuit-breaker'),
    toExerciseRequirement('Solve a third exercise of your choice', third, '/exercise show'),
    {
      title: 'Find two hidden bugs',
      isMet: exposedFlaws.length === 2,
      evidence: exposedFlaws,
      command: '/exercise break',
    },
    {
      title: 'Pass the design exam',
      isMet: hasPassedDesign,
      evidence: [],
      command: '/assess design',
    },
  ];
}

/** The exams get no command, because `/assess` has their buttons. */
export const formatCertificateRequirement = ({
  title,
  isMet,
  evidence,
  command,
}: CertificateRequirementStatus): string =>
  `${isMet ? '✓' : '○'} ${title}${evidence.length > 0 ? ` (${evidence.join(', ')})` : ''}${isMet || command.startsWith('/assess') ? '' : `: \`${command}\``}`;
