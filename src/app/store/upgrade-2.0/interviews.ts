/** Version 1's interviews had stages and a score, where today's have topics and a debrief. */
import { MINUTE_MS } from '@quorum/util';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { convertObject } from './converters.ts';

interface Clock {
  readonly status: string;
  readonly elapsedMs: number;
  readonly endReason?: string;
}

interface Version1State {
  readonly problem: string;
  readonly level?: number;
  readonly format?: string;
  readonly conductor?: string;
  readonly modelReview?: { readonly model: string };
  readonly cardPosts?: object;
  readonly clock: object;
  readonly stage: string;
  readonly stageStartMs: number;
  readonly stageDurationMs: number;
  readonly extensionMs: number;
  readonly lastSeenAt: number;
  readonly downtimeMs?: number;
  readonly messageCount: number;
  readonly pendingMessages?: { readonly answers?: readonly string[] };
  readonly statedFacts?: readonly string[];
  readonly checks?: readonly { readonly kind: string; readonly title: string; readonly outcome: string }[];
  readonly designSource?: string;
  readonly design?: string;
  readonly designId?: string;
  readonly isTranslated?: true;
  readonly submissions?: readonly { readonly id: number }[];
}

const renameStateFields = convertObject({
  by: 'format',
  from: 'stageStartMs',
  for: 'stageDurationMs',
  added: 'extensionMs',
  seen: 'lastSeenAt',
  away: 'downtimeMs',
  messages: 'messageCount',
  burst: 'pendingMessages',
});
const renameClockFields = convertObject({ is: 'status', used: 'elapsedMs', why: 'endReason' });
const renamePendingFields = convertObject({ words: 'text', last: 'lastEventKey' });

/** Converts a state from version 1, or one that 2.0 has already rebuilt. The original stays in `archive`, for exports. */
export function convertInterviewState(stored: unknown, hasScorecard: boolean): object {
  const state =
    'interviewer' in (stored as object)
      ? (stored as ReturnType<typeof rebuildState>)
      : rebuildState(renameStateFields(stored) as Version1State);
  const { archive, clock, step, messageCount } = state;
  if (!archive) return state;
  const isTeam = archive.format !== undefined;
  return {
    ...state,
    ...(step.kind === 'upgraded' && { step: { kind: 'question' } }),
    ...(clock.endReason === 'done' && { countsAsCompleted: true }),
    ...(hasScorecard && {
      countsAsCompleted: messageCount >= 5 || (isTeam && clock.elapsedMs >= 15 * MINUTE_MS),
    }),
    // No model may be asked to assess an interview against an agenda that it didn't follow.
    ...(hasScorecard && !isTeam && { interviewer: { kind: 'quorum' } }),
  };
}

/** An unfinished interview goes on from the matching topic, with its clock, estimates and design. */
function rebuildState(archive: Version1State) {
  const { stage, stageStartMs, messageCount, checks = [], submissions = [], pendingMessages } = archive;
  const clock = renameClockFields(archive.clock) as Clock;
  const isOver = clock.status === 'over';
  const problem = getProblemCatalog().find(archive.problem);
  const deepDives = problem && !isOver ? Object.keys(problem.rubric.agenda.deepDives).slice(0, 3) : [];
  // Version 1 never asked the central question, so no interview resumes beyond it.
  const topic = ['dive', 'failure', 'wrap'].includes(stage)
    ? (deepDives[0] ?? 'operations')
    : stage.replace('data', 'design');
  const text = archive.designSource ?? archive.design;
  return {
    problem: archive.problem,
    level: archive.level ?? problem?.level ?? 3,
    interviewer: rebuildInterviewer(archive),
    deepDives,
    clock: {
      ...clock,
      sectionStartMs: stageStartMs,
      sectionEndMs: stageStartMs + archive.stageDurationMs,
      totalMs: 45 * MINUTE_MS + archive.extensionMs,
      lastSeenAt: archive.lastSeenAt,
      downtimeMs: archive.downtimeMs ?? 0,
      announcedLimit: 'none',
    },
    topic,
    step: { kind: 'question' },
    discussions: isOver ? {} : { [topic]: { answer: '', hintCount: 0 } },
    askedFacts: archive.statedFacts ?? [],
    estimates: checks.flatMap(({ kind, title, outcome }) =>
      kind === 'estimate' ? { name: title, outcome } : [],
    ),
    design: {
      ...(text !== undefined && {
        latest: {
          text,
          cacheId: archive.submissions && archive.designId,
          messageCount,
          isTranslated: archive.isTranslated ?? false,
        },
      }),
      submissions: submissions.map(({ id }) => ({ id, topic })),
      awaiting: { kind: 'nothing' },
    },
    messageCount,
    pending: pendingMessages && {
      ...(renamePendingFields(pendingMessages) as object),
      // Version 1 kept the answers that it was about to give, and not the questions.
      questions: (problem?.factSheet.facts ?? [])
        .filter(({ answer }) => pendingMessages.answers?.includes(answer))
        .map(({ id }) => ({ quote: '', factIds: [id] })),
    },
    archive,
  };
}

function rebuildInterviewer({ format, conductor, modelReview, cardPosts = {} }: Version1State): object {
  if (format) return { kind: format, cardPosts };
  if (conductor === 'model') return { kind: 'model', name: modelReview?.model ?? '', hasFailed: false };
  return { kind: conductor ?? 'quorum' };
}
