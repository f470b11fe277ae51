/** Derives the mistakes that a run has proved in a member's designs, and that no later run has cleared. */
import { findBug } from '@quorum/judge/bugs';
import { findRaceAdvice } from '@quorum/judge/race-advice';
import { compact, sortBy, uniqBy } from 'es-toolkit';
import { designTestActions, judgeActions, toActionArgs } from '../actions.ts';
import type { DesignSubmission, JudgeTarget, ProvedMistake } from '../api.ts';
import { isRace, listBlamedLines } from './blame.ts';
import { describeProvedRace, keepsRequirement, type TestOutcome } from './design-test/finding.ts';
import { getTestPath } from './design-test/wording.ts';
import { getTargetPath, isSameTarget } from './targets.ts';
import { mayProtect } from './untested.ts';

const UNKNOWN_FIX =
  'The judge can’t name the usual fix for this one. The model answer shows a way to keep the requirement.';

interface Run extends JudgeTarget {
  /** In epoch milliseconds. */
  readonly at: number;
  readonly outcome: TestOutcome | null;
  /** Only a test has it. */
  readonly notesHash?: string;
}

export interface DesignRecords {
  readonly tests: readonly (Run & { readonly id: number })[];
  /** They must be the member's own work. */
  readonly unaccepted: readonly DesignSubmission[];
  readonly accepted: readonly Omit<Run, 'outcome'>[];
}

const PASSED = { kind: 'passed', assumed: [], unverified: [] } as const satisfies TestOutcome;

/** A translation was confirmed, so it is the member's design, unless it lacks something that keeps the requirement. */
function getSubmissionOutcome({ verdict, translation }: DesignSubmission): TestOutcome | null {
  if (verdict.passedTests.includes('Races'))
    return { ...PASSED, unverified: translation?.untested.map(({ protects }) => protects) ?? [] };
  if (
    !isRace(verdict) ||
    translation?.untested.some(({ protects }) => mayProtect(protects, verdict.requirement))
  )
    return null;
  return describeProvedRace(verdict, translation?.blamedWords ?? []);
}

function findBlamedCode({ verdict, text }: DesignSubmission): string | undefined {
  const [line] = listBlamedLines(verdict);
  return line === undefined ? undefined : text.split(/\r\n?|\n/)[line - 1]?.trim();
}

/** Vague notes pass on what is assumed for them, so other notes must keep the requirement by themselves. */
const clears = (later: Run, mistake: Run, requirement: string | null): boolean =>
  later.outcome?.kind === 'passed' &&
  keepsRequirement(later.outcome, requirement) &&
  later.at >= mistake.at &&
  isSameTarget(later, mistake) &&
  ((later.notesHash !== undefined && later.notesHash === mistake.notesHash) ||
    !later.outcome.assumed.some((protects) => mayProtect(protects, requirement)));

/** Lists each kind of mistake once for a problem or follow-up, the latest first. */
export function listProvedMistakes({ tests, unaccepted, accepted }: DesignRecords): ProvedMistake[] {
  const sources = [
    ...tests.map((test) => ({
      run: test,
      code: undefined,
      action: designTestActions['test-run'].id({ id: test.id }),
      path: `/${getTestPath(test.id)}`,
    })),
    ...unaccepted.map((submission) => ({
      run: { ...submission, outcome: getSubmissionOutcome(submission) },
      code: findBlamedCode(submission),
      action: judgeActions.brief.id(toActionArgs(submission)),
      path: `/${getTargetPath(submission)}`,
    })),
  ];
  const runs: Run[] = [
    ...sources.map(({ run }) => run),
    ...accepted.map((one) => ({ ...one, outcome: PASSED })),
  ];
  const mistakes = sortBy(sources, [({ run }) => -run.at]).flatMap(
    ({ run, code, ...link }): ProvedMistake | [] => {
      if (run.outcome?.kind !== 'proved') return [];
      const { words, requirement, happened, causeKind } = run.outcome;
      if (runs.some((later) => clears(later, run, requirement))) return [];
      const advice = findRaceAdvice(causeKind);
      return {
        problem: run.problem,
        followUp: run.followUp,
        name: findBug({ verdict: 'rejected', causeKind })?.name ?? 'A broken requirement',
        words,
        code: words.length === 0 ? code : undefined,
        happened: compact([advice?.mechanism, happened, !advice && requirement]).join(' '),
        fix: advice?.fix ?? UNKNOWN_FIX,
        ...link,
      };
    },
  );
  return uniqBy(mistakes, ({ problem, followUp, name }) => `${problem} ${followUp} ${name}`);
}
