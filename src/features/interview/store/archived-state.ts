import type { InterviewLevel, InterviewStageId } from '../../../content/problems/index.ts';
import type { CardPosts } from '../card/posts.ts';
import type { Clock } from '../clock.ts';

/** The fields that are still read from version 1's state. The others are kept for the learner's data export. */
export interface ArchivedState {
  readonly problem: string;
  readonly level?: InterviewLevel;
  readonly format?: 'pair' | 'panel';
  readonly conductor?: 'model' | 'assistant';
  readonly modelReview?: { readonly model: string; readonly debrief?: string };
  readonly cardPosts?: CardPosts;
  /** It has only the status, `since` and `elapsedMs`. */
  readonly clock: Clock;
  readonly stage: InterviewStageId;
  readonly stageStartMs: number;
  readonly stageDurationMs: number;
  readonly extensionMs: number;
  readonly lastSeenAt: number;
  readonly downtimeMs?: number;
  readonly messageCount: number;
  readonly pendingMessages?: {
    readonly text: string;
    readonly lastEventKey: string;
    readonly at: number;
    readonly answers?: readonly string[];
  };
  readonly statedFacts?: readonly string[];
  readonly checks?: readonly {
    readonly kind: string;
    readonly title: string;
    readonly outcome: 'right' | 'wrong' | 'undetermined' | 'skipped';
    readonly feedback?: string;
  }[];
  /** While designs were load-tested, `designSource` had the candidate's own text. */
  readonly designSource?: string;
  readonly design?: string;
  readonly designId?: string;
  readonly isTranslated?: true;
  readonly submissions?: readonly { readonly id: number }[];
}
