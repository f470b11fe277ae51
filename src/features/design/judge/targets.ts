/** Resolves built-in problems and those that users wrote to one shape, so that nothing else has to tell them apart. */
import { UserError } from '../../../bot/command.ts';
import { requireJudgedTarget } from '../../../content/problems/judged-targets.ts';
import type { JudgedProblemDetails } from '../api.ts';
import type { DesignJobInput } from '../jobs.ts';
import { requireOwnProblem } from '../own-problems/library.ts';
import { isOwnProblemId } from '../own-problems/rules.ts';
import type { JudgeContext } from '../services.ts';
import type { StoredProblem } from '../store/own-problems.ts';
import { type SpecificationSummary, summarizeSpecification } from './rules.ts';

/** A target as a user typed it, who may give a follow-up's name instead of its number. */
export interface TargetRequest {
  readonly problem: string;
  readonly followUp: number | string;
}

/** It has no specification, because only a worker may build that of a user's problem. */
export interface ResolvedTarget
  extends Pick<JudgedProblemDetails, 'problem' | 'followUp' | 'title' | 'isTutorial' | 'statement'> {
  readonly followUpNames: readonly string[];
  /** The listed designs that pass every test. */
  readonly answers: readonly { readonly title: string; readonly text: string }[];
  readonly summary: SpecificationSummary;
  /** Set if a user wrote the problem. */
  readonly own?: StoredProblem;
}

/** @throws InvalidInputError if the problem is unknown or has no such follow-up. */
export async function requireBuiltInTarget({ problem, followUp }: TargetRequest): Promise<ResolvedTarget> {
  const { specification, ...content } = await requireJudgedTarget(problem, followUp);
  return { ...content, summary: summarizeSpecification(specification) };
}

/** @throws InvalidInputError or UserError if the problem is unknown, is someone else's, has errors or has no such follow-up. */
export async function refreshTarget(request: TargetRequest, context: JudgeContext): Promise<ResolvedTarget> {
  if (!isOwnProblemId(request.problem)) return requireBuiltInTarget(request);
  const own = await requireOwnProblem(request.problem, context);
  const { id, title, reading } = own;
  if (!reading.problem)
    throw new UserError(
      `That problem’s text has errors. Open it with \`/design problem ${id}\` to see them.`,
    );
  const { followUpNames, summaries } = reading.problem;
  const followUp =
    followUpNames.indexOf(String(request.followUp).toLowerCase()) + 1 || Number(request.followUp);
  const summary = summaries[followUp];
  if (!summary)
    throw new UserError(`\`${id}\` has no such follow-up. Open the problem to see those that it has.`);
  return {
    problem: id,
    followUp,
    followUpNames,
    title,
    isTutorial: false,
    statement: '',
    answers: [],
    summary,
    own,
  };
}

export const toJobInput = (
  { problem, followUp, own }: ResolvedTarget,
  designText: string,
): DesignJobInput => ({
  problem,
  followUp,
  text: designText,
  problemText: own?.text,
});
