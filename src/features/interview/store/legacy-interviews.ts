/** Converts the interviews and behavioral rounds that earlier versions stored. Current values stay as they are. */

import { renameLegacyFields } from '@quorum/util';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { chooseDeepDives, INTERVIEW_DURATION_MS } from '../agenda.ts';
import type { BehavioralRoundState } from '../behavioral/round.ts';
import type { InterviewEffect } from '../effects.ts';
import { createInterviewState, type Interviewer, type InterviewState, NEW_DISCUSSION } from '../interview.ts';
import type { InterviewerBallot } from '../participants.ts';
import type { RubricLevel } from '../rubric.ts';
import type { ArchivedState } from './archived-state.ts';

/** The fields that are still read from version 1's scorecard. */
export interface OldScorecard {
  /** From 0 to 100. It is absent unless Quorum or the operator's model conducted the interview. */
  readonly score?: number;
  /** It is absent if the score came from matching keywords. */
  readonly checks?: object;
  /** There is one entry for each of `RUBRIC_DIMENSIONS`. */
  readonly dimensions: readonly { readonly level: RubricLevel }[];
  readonly nextSteps: readonly { readonly point: string }[];
}

const STATE_FIELDS = {
  by: 'format',
  from: 'stageStartMs',
  for: 'stageDurationMs',
  added: 'extensionMs',
  seen: 'lastSeenAt',
  away: 'downtimeMs',
  messages: 'messageCount',
  burst: 'pendingMessages',
};

/** An unfinished interview goes on from the matching topic, with its clock, estimates and design. */
export function upgradeInterviewState(stored: InterviewState | ArchivedState): InterviewState {
  if ('interviewer' in stored) return stored;
  const archive = renameLegacyFields(stored, STATE_FIELDS);
  const {
    stage,
    stageStartMs,
    messageCount,
    lastSeenAt,
    checks = [],
    submissions = [],
    pendingMessages,
  } = archive;
  const clock = renameLegacyFields(archive.clock, { is: 'status', used: 'elapsedMs', why: 'endReason' });
  const isOver = clock.status === 'over';
  const problem = getProblemCatalog().find(archive.problem);
  const deepDives = problem && !isOver ? chooseDeepDives(problem, []) : [];
  // Version 1 never asked the central question, so no interview resumes beyond it.
  const topic = ['dive', 'failure', 'wrap'].includes(stage)
    ? (deepDives[0] ?? 'operations')
    : stage.replace('data', 'design');
  const text = archive.designSource ?? archive.design;
  const interviewer = upgradeInterviewer(archive);
  const level = archive.level ?? problem?.level ?? 3;
  return {
    ...createInterviewState({ problem: archive.problem, level, interviewer, deepDives }, lastSeenAt),
    clock: {
      ...clock,
      sectionStartMs: stageStartMs,
      sectionEndMs: stageStartMs + archive.stageDurationMs,
      totalMs: INTERVIEW_DURATION_MS + archive.extensionMs,
      lastSeenAt,
      downtimeMs: archive.downtimeMs ?? 0,
      announcedLimit: 'none',
    },
    topic,
    step: { kind: archive.format || topic === 'clarify' ? 'question' : 'upgraded' },
    discussions: isOver ? {} : { [topic]: NEW_DISCUSSION },
    askedFacts: archive.statedFacts ?? [],
    estimates: checks.flatMap(({ kind, title, outcome }) =>
      kind === 'estimate' ? { name: title, outcome } : [],
    ),
    design: {
      ...(text !== undefined && {
        latest: {
          text,
          ...(archive.submissions && { cacheId: archive.designId }),
          messageCount,
          isTranslated: archive.isTranslated ?? false,
        },
      }),
      submissions: submissions.map(({ id }) => ({ id, topic })),
      awaiting: { kind: 'nothing' },
    },
    messageCount,
    ...(pendingMessages && {
      pending: {
        ...renameLegacyFields(pendingMessages, { words: 'text', last: 'lastEventKey' }),
        // Version 1 kept the answers that it was about to give, and not the questions.
        questions: (problem?.factSheet.facts ?? [])
          .filter(({ answer }) => pendingMessages.answers?.includes(answer))
          .map(({ id }) => ({ quote: '', factIds: [id] })),
      },
    }),
    archive,
  };
}

function upgradeInterviewer({ format, conductor, modelReview, cardPosts = {} }: ArchivedState): Interviewer {
  if (format) return { kind: format, cardPosts };
  if (conductor === 'model') return { kind: 'model', name: modelReview?.model ?? '', hasFailed: false };
  return { kind: conductor ?? 'quorum' };
}

const REMOVED_EFFECTS = [
  'start-stage',
  'show-design-brief',
  'offer-design-help',
  'show-fault-run',
  'judge-design',
];

/** Only the words remain of a reply that version 1 saved, but was stopped before it could send. */
export const upgradeEffects = (effects: readonly InterviewEffect[]): InterviewEffect[] =>
  effects.filter(({ type }) => !REMOVED_EFFECTS.includes(type));

export const upgradeScorecard = (stored: OldScorecard): OldScorecard =>
  renameLegacyFields(stored, { estimate: 'score', next: 'nextSteps' });

export const upgradeBallot = (stored: InterviewerBallot): InterviewerBallot =>
  renameLegacyFields(stored, { because: 'evidence' });

export const upgradeBehavioralState = (stored: BehavioralRoundState): BehavioralRoundState => ({
  ...renameLegacyFields(stored, { handled: 'handledEvents' }),
  stories: stored.stories.map((story) => renameLegacyFields(story, { asked: 'askedFollowUps' })),
});
