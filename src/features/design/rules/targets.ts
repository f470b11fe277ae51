/** A target is a problem or one of its follow-ups. It has one shape, whether the problem is built in or a user wrote it. */
import { createBrief, createStarter, describeDeepDives } from '@quorum/judge/notation';
import type { Hint, Specification } from '@quorum/judge/problem';
import type { JudgedProblemDetails, JudgeTarget } from '../api.ts';
import { isOwnProblemId } from './own-problems.ts';

export const isSameTarget = (a: JudgeTarget, b: JudgeTarget): boolean =>
  a.problem === b.problem && a.followUp === b.followUp;

/** Returns `follow-up` for the first, and `follow-up 2` for the second. */
export const formatFollowUp = (followUp: number): string =>
  followUp > 1 ? `follow-up ${followUp}` : 'follow-up';

export const formatTargetTitle = ({
  title,
  followUp,
}: Pick<JudgedProblemDetails, 'title' | 'followUp'>): string =>
  followUp > 0 ? `${title}: ${formatFollowUp(followUp)}` : title;

/** Returns the web app's path for a problem or follow-up, without the leading slash. */
export const getTargetPath = ({ problem, followUp }: JudgeTarget): string =>
  `problems/${problem}${followUp > 0 ? '?follow-up' : ''}${followUp > 1 ? `=${followUp}` : ''}`;

/** Returns the web app's address at which any problem or follow-up is solved. */
export const getWorkspacePath = ({ problem, followUp }: JudgeTarget): string =>
  isOwnProblemId(problem)
    ? `/problems/own?id=${problem}${followUp > 0 ? `&follow-up=${followUp}` : ''}`
    : `/${getTargetPath({ problem, followUp })}`;

/** What is shown of a specification. It is plain data, so it can leave a worker and be stored. */
export interface SpecificationSummary
  extends Pick<JudgedProblemDetails, 'brief' | 'starter' | 'deepDives' | 'sizingOnly'> {
  readonly hints: readonly Hint[];
}

export function summarizeSpecification(specification: Specification): SpecificationSummary {
  const brief = createBrief(specification);
  return {
    brief,
    starter: createStarter(brief),
    deepDives: describeDeepDives(specification),
    hints: specification.hints,
    sizingOnly: specification.sizingOnly,
  };
}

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
  readonly own?: {
    readonly id: string;
    readonly learner: number;
    readonly version: string;
    readonly text: string;
  };
}
