/**
 * The unsubmitted work that follows a learner's account. The server and the browser share these types and limits.
 *
 * A draft is named after what it is for: `judge/<problem>`, `judge/<problem>/follow-up`, `judge/<problem>/follow-up-2`,
 * `problem-text/<problem>`, `exam/design`, `sketch/<problem>`,
 * `exercise/<id>/<language>` or `whiteboard/interview/<id>`. Only the last is ever shown to other people,
 * in the interview's room. Linking two accounts keeps a text that it displaces as `linked/<kind>/<id>`.
 *
 * A save names the versions that it replaces. Two editors that didn't see each other's changes therefore leave two
 * versions, like siblings in Dynamo, and the learner chooses between them. Nothing is ever merged or overwritten.
 */
import { DRAWING_LIMITS, type Drawing, type WhiteboardNote } from './drawing.ts';

export const getInterviewDraftName = (interviewId: number): string => `whiteboard/interview/${interviewId}`;

/** Names a follow-up in drafts and action IDs. The first has no number. */
export const formatFollowUpSlug = (followUp: number): string =>
  followUp > 1 ? `follow-up-${followUp}` : 'follow-up';

export const getProblemDraftName = (target: {
  readonly problem: string;
  readonly followUp: number;
}): string =>
  `judge/${target.problem}${target.followUp > 0 ? `/${formatFollowUpSlug(target.followUp)}` : ''}`;

/** One draft serves every attempt, so that a candidate continues from their last design. */
export const DESIGN_EXAM_DRAFT_NAME = 'exam/design';

export const getExerciseDraftName = (exerciseId: string, language: string): string =>
  `exercise/${exerciseId}/${language}`;

export const getSketchDraftName = (problemId: string): string => `sketch/${problemId}`;

/** Whether a form in chat opens with this draft. */
export const isEditableInChat = (name: string): boolean =>
  /^(whiteboard\/interview|judge|exam|exercise|sketch)\//.test(name);

/**
 * What a draft holds besides its text. Only a sketch or an interview has boxes and arrows of its own. Coordinates are
 * those of the top left corner, in pixels.
 */
export interface Whiteboard extends Partial<Drawing> {
  /** A component that has no entry is placed automatically. */
  readonly positions: readonly { readonly name: string; readonly x: number; readonly y: number }[];
  readonly notes: readonly WhiteboardNote[];
}

export const EMPTY_WHITEBOARD: Whiteboard = { positions: [], notes: [] };

export interface DraftContent {
  /** It is absent until the learner changes the text that the editor opened with. */
  readonly text?: string;
  readonly whiteboard?: Whiteboard;
}

export interface DraftVersion extends DraftContent {
  /** A random id that the editor chose. */
  readonly version: string;
  /** In epoch milliseconds. */
  readonly savedAt: number;
}

export interface DraftSummary extends Pick<DraftVersion, 'version' | 'savedAt'> {
  readonly name: string;
  /** The characters in the text and the whiteboard. */
  readonly size: number;
}

export interface DraftSave extends DraftContent {
  readonly name: string;
  readonly version: string;
  /** The versions to delete. A save with neither a text nor a whiteboard does nothing else. */
  readonly replaces: readonly string[];
}

/** Lengths are in characters. */
export const DRAFT_LIMITS = {
  /** This is also the limit on a solution, so whatever can be submitted can be saved. */
  textLength: 500_000,
  positions: 100,
  notes: DRAWING_LIMITS.notes,
  noteLength: 1000,
  replacedVersions: 30,
  versionsPerDraft: 5,
  versionsPerLearner: 400,
  lengthPerLearner: 4_000_000,
} as const;
