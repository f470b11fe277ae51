import { getProblemCatalog, INTERVIEW_STAGE_IDS } from '../../../content/problems/index.ts';
import { createInterviewState, type InterviewState } from '../interview.ts';

/** The state of an interview that began when points were identified by position and earned by keywords. */
interface KeywordEraState extends Omit<InterviewState, 'level' | 'burst' | 'open'> {
  readonly made: readonly { readonly point: string; readonly message: number; readonly quote: string }[];
  readonly burst?: { readonly words: string; readonly last: string; readonly at: number };
  readonly open?: { readonly about: string; readonly point?: string };
}

/** Converts a stored state to the current shape. Points that were earned by keywords become mentions. */
export function upgradeInterviewState(stored: InterviewState | KeywordEraState): InterviewState {
  if (!('made' in stored)) return stored;
  const { made, burst, open, ...kept } = stored;
  const problem = getProblemCatalog().find(stored.problem);
  const findId = (position: string | undefined) =>
    problem?.rubric.points.find(({ formerId }) => formerId !== undefined && formerId === position)?.id;
  const mentions = made.flatMap(({ point: position, message, quote }) => {
    const point = findId(position);
    return point === undefined ? [] : [{ point, message, quote }];
  });
  const openPoint = findId(open?.point);
  return {
    ...createInterviewState({ problem: stored.problem, level: problem?.level ?? 3, seed: 0 }, stored.seen),
    ...kept,
    mentions,
    touched: mentions.map(({ point }) => point),
    hints: Object.fromEntries(
      Object.entries(stored.hints).map(([position, count]) => [findId(position) ?? position, count]),
    ),
    uncheckedStages:
      stored.clock.is === 'over'
        ? INTERVIEW_STAGE_IDS
        : INTERVIEW_STAGE_IDS.slice(0, Math.max(1, INTERVIEW_STAGE_IDS.indexOf(stored.stage))),
    ...(burst && { burst: { ...burst, answers: [], isOnlyQuestions: false } }),
    ...(openPoint !== undefined && { open: { about: 'point', point: openPoint } }),
    ...((open?.about === 'principle' || open?.about === 'twist') && { open: { about: open.about } }),
  };
}
