/** The JSON API of the daily question. See `src/chat/endpoints.ts`. */
import type { QuestionView, QuizItemRef, QuizResponse } from '../practice/api.ts';

export interface GroupPost {
  readonly id: number;
  /** The name of its platform, such as `Slack`, and the command that shows it there. */
  readonly platformName: string;
  readonly command: string;
  /** Present if it was posted in the web app's chat. */
  readonly channel?: string;
  /** When it closes, in epoch milliseconds. */
  readonly closesAt: number;
  readonly isOpen: boolean;
  /** Whether the board shows who was right. */
  readonly countsRightAnswers: boolean;
}

export interface UnansweredPost extends Pick<QuestionView, 'prompt' | 'input'> {
  readonly kind: 'question';
  readonly post: GroupPost;
  /** A Base64 PNG of the run, up to the moment in question. */
  readonly image?: { readonly png: string; readonly alt: string };
}

export interface PostedPuzzle {
  readonly kind: 'puzzle';
  readonly post: GroupPost;
  readonly puzzleId: string;
  readonly title: string;
  readonly isEntered: boolean;
}

export type DailyView =
  | UnansweredPost
  | PostedPuzzle
  /** A member's own question, or their answer to a post. `QuizApi` shows both. */
  | { readonly kind: 'item'; readonly item: QuizItemRef; readonly post?: GroupPost }
  | { readonly kind: 'none' };

export type DailyApi = {
  /** Returns the group's open post, or else the member's own question, which stays the same all day. */
  'daily/today': { input: Record<string, never>; output: DailyView };
  /** Only the first answer counts, and once the post has closed, it counts as practice. */
  'daily/answer': { input: { postId: number; response: QuizResponse }; output: DailyView };
  /** Enters the member in a puzzle's post, so that their attempt counts for it. */
  'daily/enter': { input: { postId: number }; output: Record<string, never> };
};
