/** The JSON API of the judge. This file has only types, so that the browser can import it. */

import type { Brief, BriefSection } from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import type { ProblemMessage } from '@quorum/judge/problem-text';
import type { AttackView } from '@quorum/judge/puzzle-play';
import type { DesignSummary, ReadbackSection } from '@quorum/judge/readback';
import type { StressResult, StressSettings } from '@quorum/judge/stress-report';
import type { ProblemAudit, TestName, Verdict } from '@quorum/judge/verdict';

export type DesignApi = JudgeApi & OwnProblemsApi & AttackApi & TranslationApi & DesignTestApi;

/**
 * Test my design. Starting or answering a test only saves the words. Then `design/run-test` sends them to the operator's
 * model, or the member takes `design/test-prompt` to a chatbot. Everything but the description is refused during an exam.
 */
export type DesignTestApi = {
  /** Returns the words in which the user last described this design, or an empty text. */
  'design/description': { input: JudgeTarget; output: { text: string } };
  /** The same words lead to the latest test that they have had. */
  'design/start-test': { input: JudgeTarget & { text: string }; output: { id: number } };
  'design/test': { input: { id: number }; output: DesignTest };
  /** Asks the model for what the test lacks. Show the test's `notice` first. If the model fails, the test has a `failure`. */
  'design/run-test': { input: { id: number }; output: DesignTest; progress: { stage: TestStage } };
  'design/test-prompt': { input: { id: number }; output: { prompt: string } };
  'design/paste-reply': {
    input: { id: number; reply: string };
    output: PastedReplyResult;
    progress: { stage: TestStage };
  };
  /** Answers the test's `challenge`, or skips it with an empty text. */
  'design/predict': { input: { id: number; prediction: string }; output: DesignTest };
  /** Starts a test that has this one's words and the answer. */
  'design/answer-test': { input: { id: number; text: string }; output: { id: number } };
  /** Draws the run's `failedVerdict`, if that is a race. */
  'design/test-diagram': { input: { id: number }; output: { diagram?: SubmissionDetails['diagram'] } };
  /** Returns a readback for `design/confirm`, if the run `canReadBack`. */
  'design/read-back': { input: { id: number }; output: PendingTranslation };
};

export type TestStage = 'reading' | 'writing' | 'running';

/** A reply that can't be used has the `cause` for the member, and a `correction` that they can send to the chatbot. */
export type PastedReplyResult =
  | { readonly test: DesignTest }
  | { readonly test?: undefined; readonly cause: string; readonly correction: string };

/** What a member may see of a test now. Their own words and a model's opinion are plain text. */
export interface DesignTest extends JudgeTarget {
  readonly id: number;
  readonly title: string;
  /** Their drawing, notes and answers. */
  readonly words: readonly string[];
  /** What they added after earlier results. Testing the same notes again keeps these. */
  readonly answers: readonly string[];
  /** The test before this one, if it has answers that were left behind when the notes changed. */
  readonly answeredTest?: { readonly id: number; readonly answerCount: number };
  /** If the judge doesn't have the problem, the opinion is the whole result. */
  readonly isJudged: boolean;
  /** Whether there is nothing more to ask a model for. */
  readonly isComplete: boolean;
  /** Says where the words are sent. It is absent if the server has no language model. */
  readonly notice?: string;
  /** Says why the request that returned this left it incomplete. */
  readonly failure?: string;
  /** The scenario of a proof, as Markdown. Until it is answered or skipped, `run` and `opinion` are withheld. */
  readonly challenge?: string;
  readonly prediction?: string;
  readonly run?: TestRun;
  readonly opinion?: ModelOpinion;
}

export interface TestRun {
  readonly finding: TestFinding;
  readonly untested: readonly UntestedSentence[];
  readonly assumptions: readonly Assumption[];
  /** The sentences that the translator says need no line, such as reasons. */
  readonly remarks: readonly string[];
  readonly notJudged: readonly string[];
  /** The notation, with a comment on each line that was assumed or altered. */
  readonly design: string;
  /** It is about the translation, so only the `finding` says whether it proves anything. */
  readonly failedVerdict?: Verdict;
  readonly canReadBack: boolean;
}

/** The one thing that a result leads with, in the order of its fields. Only `words` has no inline code in backticks. */
export interface TestFinding {
  readonly kind: 'proof' | 'question' | 'passed' | 'undecided';
  readonly title: string;
  readonly question?: string;
  /** The member's sentences that it is about. */
  readonly words: readonly string[];
  readonly paragraphs: readonly string[];
}

/** Something that the member said, and that the judge didn't run as they said it. */
export interface UntestedSentence {
  readonly kind: 'left-out' | 'altered';
  readonly words: string;
  /** What the translator did instead, as plain text. */
  readonly note: string;
  /** The requirements that depend on it, with inline code in backticks. */
  readonly protects: readonly string[] | 'unknown';
}

/** A decision that the translator made for the member. Its texts may have inline code in backticks. */
export interface Assumption extends Pick<UntestedSentence, 'protects'> {
  readonly text: string;
  readonly question: string;
}

export interface ModelOpinion {
  /** The name of the operator's model. It is absent for a reply that the member pasted. */
  readonly model?: string;
  readonly points: readonly OpinionPoint[];
}

/** It has either the member's `words` or the name of what is `missing`. */
export interface OpinionPoint {
  readonly kind: 'flaw' | 'gap' | 'strength';
  readonly words?: string;
  readonly missing?: string;
  readonly text: string;
}

/** A mistake that a run has proved in a member's design. `happened` and `fix` have inline code in backticks. */
export interface ProvedMistake extends JudgeTarget {
  /** The kind of bug. */
  readonly name: string;
  /** What they said, in plain text. It is empty for a design in the notation, which may have the line of `code` instead. */
  readonly words: readonly string[];
  readonly code?: string;
  readonly happened: string;
  readonly fix: string;
  /** The button and the app path that lead to where they can repair it. */
  readonly action: string;
  readonly path: string;
}

export interface DesignReadback {
  /** What is shown by default. */
  readonly summary: DesignSummary;
  readonly sections: readonly ReadbackSection[];
}

export type TranslationApi = {
  /** Submits the design that was read back, once. It is refused if a later translation has replaced it. */
  'design/confirm': { input: { id: number }; output: SubmissionDetails };
};

/** All that the candidate sees of a translation before they confirm it. */
export type TranslationReview =
  | { readonly kind: 'questions'; readonly questions: readonly string[] }
  | (DesignReadback & {
      readonly kind: 'readback';
      /** It leaves out what the candidate's previous design already decided. */
      readonly decisions: readonly { readonly question: string; readonly quotes: readonly string[] }[];
      readonly areQuotesVerified: boolean;
      readonly untested?: readonly UntestedSentence[];
      /** The sentences that the translator says need no line, such as reasons. */
      readonly remarks?: readonly string[];
      /** It is not shown, but kept with the submission. */
      readonly sources?: readonly QuotedDecision[];
    });

/** A member's words for one decision, with the statements of the design that make it. */
export interface QuotedDecision {
  /** Such as `buy.retry`. */
  readonly id: string;
  readonly quotes: readonly string[];
  /** These are keys from `listStatementKeys`, which outlast an edit elsewhere in the design. */
  readonly statements: readonly string[];
}

export interface PendingTranslation {
  readonly id: number;
  readonly review: TranslationReview;
}

/** Try to break it yourself: the user looks for the run that got their own submission rejected by Races. */
export type AttackApi = {
  /**
   * Plays `moves` from the start, and keeps nothing. Each is an index into the `choices` of its turn. Call it with none to
   * learn whether to offer the game: there is no `attack` if there is nothing to find, the search is too large, or the user
   * is in an interview or an exam. A move that was not on offer is refused.
   */
  'design/attack': { input: { id: number; moves: readonly number[] }; output: { attack?: AttackView } };
};

/** A follow-up that is still locked is refused. So are submissions, hints and answers during an interview on the problem. */
export type JudgeApi = {
  /** Lists the tutorials in teaching order, and then the problems that have a specification, by level. */
  'design/problems': { input: Record<string, never>; output: { problems: readonly JudgedProblemSummary[] } };
  'design/problem': { input: JudgeTarget; output: JudgedProblemDetails };
  /** Judges a design and keeps the submission. Mistakes in the text are not a failure: see `Verdict.errors`. */
  'design/submit': {
    input: JudgeTarget & { text: string };
    output: SubmissionDetails;
    progress: JudgingProgress;
  };
  /**
   * Judges solutions whose `RecheckState` is `pending` again: the target's, or else as many as take a few seconds. Reload
   * the problems afterward, and call it again if any are left.
   */
  'design/recheck': { input: { target?: JudgeTarget }; output: Record<string, never> };
  /** Stress-tests a design, and keeps nothing. It is refused if the design fails Paths, and in an interview or an exam. */
  'design/stress': { input: StressRequest; output: StressResult };
  /** Lists the user's submissions to a problem that came before the one with `beforeId`. */
  'design/submissions': { input: JudgeTarget & { beforeId: number }; output: SubmissionPage };
  /** Opens one of the user's own submissions. */
  'design/submission': { input: { id: number }; output: SubmissionDetails };
  /** Returns one hint as Markdown. `index` is below the problem's `hintCount`, or its count for `test`. */
  'design/hint': { input: JudgeTarget & { index: number; test?: TestName }; output: { hint: string } };
  /** Says whether to ask before opening a problem's answer, because the user's group is saving it for an interview. */
  'design/reserved': { input: { problem: string }; output: { isReserved: boolean } };
  /** Returns the listed right designs, and records that the user has seen the problem. */
  'design/answer': { input: JudgeTarget; output: { designs: readonly { title: string; text: string }[] } };
  /** Judges a design that the model answer shows, such as `rejected/1-no-cache`. */
  'design/listed': {
    input: { problem: string; path: string };
    output: { title: string; text: string; verdict: Verdict; diagram?: SubmissionDetails['diagram'] };
  };
  /**
   * Judges a design from a link, for a built-in problem. It is not a submission. A text that the judge can't read is
   * refused.
   */
  'design/shared': {
    input: SharedDesign;
    output: { verdict: Verdict; diagram?: SubmissionDetails['diagram'] };
  };
  /** Saves one of the user's own submissions for the operator. The note has up to 1,000 characters, and may be empty. */
  'design/dispute': { input: { id: number; note: string }; output: { submission: DesignSubmission } };
};

/**
 * The problems that a user writes. Another user's id is refused like an unknown one. Once a text has no errors, its id
 * works as the `problem` of `JudgeApi` and in the names of drafts. `design/problems` never lists it.
 */
export type OwnProblemsApi = {
  /** Lists the user's problems, most recently changed first. */
  'design/own-problems': { input: Record<string, never>; output: { problems: readonly OwnProblemSummary[] } };
  /** Returns a problem with its text, for editing or downloading. */
  'design/own-problem': { input: { id: string }; output: OwnProblem };
  /**
   * Creates a problem, or replaces the text of the problem `id`. A text with errors is saved too. It is refused only
   * beyond `MAX_OWN_PROBLEMS` or `MAX_SAVED_PROBLEM_LENGTH`, which are in `browser.ts`.
   */
  'design/save-problem': { input: { id?: string; text: string }; output: OwnProblem };
  /** Deletes a problem with the user's submissions and drafts for it. */
  'design/delete-problem': { input: { id: string }; output: Record<string, never> };
  /**
   * Audits a `proven` problem with the latest design that it accepted, and keeps nothing. It can take half a minute, and
   * is partial if time runs out. The audit's line numbers refer to `designText`.
   */
  'design/audit-problem': { input: { id: string }; output: { audit: ProblemAudit; designText: string } };
  /** Lists the built-in text problems, without their spoilers. One that the user is being interviewed on is left out. */
  'design/templates': { input: Record<string, never>; output: { templates: readonly ProblemTemplate[] } };
};

/**
 * A problem is `invalid` while its text has errors, and then `unproven` until a design is accepted for that exact text.
 * `OWN_PROBLEM_STATE_LABELS` in `browser.ts` has their names.
 */
export type OwnProblemState = 'invalid' | 'unproven' | 'proven';

export interface OwnProblemSummary {
  /** It starts with `own-`, which `isOwnProblemId` in `browser.ts` tests. */
  readonly id: string;
  /** Untrusted plain text. An invalid problem keeps its last title, or has `UNTITLED_PROBLEM`. */
  readonly title: string;
  readonly state: OwnProblemState;
  /** In epoch milliseconds. */
  readonly updatedAt: number;
}

export interface OwnProblem extends OwnProblemSummary {
  readonly text: string;
  readonly errors: readonly ProblemMessage[];
  readonly warnings: readonly ProblemMessage[];
}

export interface ProblemTemplate {
  /** The id of the built-in problem or tutorial. */
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

/** A problem or tutorial, or one of its follow-ups. Endpoints also accept an alias as `problem`. */
export interface JudgeTarget {
  readonly problem: string;
  /** The follow-up's number, which counts from 1, or 0 for the original problem. */
  readonly followUp: number;
}

/** It is sent each time a test passes. Only the verdict says whether the design is accepted. */
export interface JudgingProgress {
  readonly passedTests: readonly string[];
}

export type SharedDesign = JudgeTarget & { readonly text: string };

export type StressRequest = JudgeTarget & StressSettings & { readonly text: string };

/** `docs/reference/scoring.md` says when each applies. `PROBLEM_STATUS_LABELS` in `browser.ts` has their names. */
export type ProblemStatus = 'not-started' | 'attempted' | 'solved';

/**
 * Where a solution stands that an earlier version of the judge accepted. It is `pending` until the current version has
 * judged it, and `failing` if it no longer passes. One that passes, or that the judge can't decide, has no state.
 */
export type RecheckState = 'pending' | 'failing';

export interface JudgedProblemSummary {
  readonly id: string;
  readonly title: string;
  readonly isTutorial: boolean;
  readonly status: ProblemStatus;
  /** It is about the latest accepted submission. */
  readonly recheckState?: RecheckState;
  /** The same for each follow-up that the learner has started, in order. */
  readonly startedFollowUps: readonly {
    readonly followUp: number;
    readonly status: ProblemStatus;
    readonly recheckState?: RecheckState;
  }[];
}

/** A part of the learner's submissions to a problem. */
export interface SubmissionPage {
  /** The most recent comes first. */
  readonly submissions: readonly DesignSubmission[];
  readonly hasEarlierSubmissions: boolean;
}

/** It has the learner's latest submissions, and `design/submissions` has the earlier ones. */
export interface JudgedProblemDetails extends JudgeTarget, SubmissionPage {
  readonly title: string;
  readonly isTutorial: boolean;
  /** The interviewer's prompt or the tutorial's text, as Markdown. */
  readonly statement: string;
  readonly brief: Brief;
  readonly starter: string;
  /** A colleague's nearly right design, which the editor opens with unless the learner has a draft or a submission. */
  readonly flawedDesign?: string;
  readonly status: ProblemStatus;
  /** Which deep dives are judged. A tutorial or a follow-up has no such list. */
  readonly deepDives?: BriefSection;
  readonly hintCount: number;
  /** How many of the hints are offered after a rejection by each test. */
  readonly hintCountsByTest: Partial<Record<TestName, number>>;
  /** Says where a description in words is sent. It is absent if the server has no language model. */
  readonly translationNotice?: string;
  /**
   * Set for a problem that a user wrote. It has an empty `statement`, no answer and no disputes, and its follow-ups are
   * never locked. It doesn't count toward progress, so every `status` stays `not-started` and should not be shown.
   */
  readonly own?: {
    /** Identifies the current text. A submission with another `problemVersion` was judged against an earlier one. */
    readonly version: string;
    readonly isProven: boolean;
  };
  /** All the problem's follow-ups, in order. Solving the original problem unlocks them. */
  readonly followUps: readonly {
    readonly followUp: number;
    readonly name: string;
    readonly status: ProblemStatus;
  }[];
  /** Set if only the sizes are tested. It names the exercise or lesson that covers the rest. */
  readonly sizingOnly?: Specification['sizingOnly'];
  /** The learner's latest accepted submission, however many have followed it. */
  readonly solution?: DesignSubmission;
}

export interface DesignSubmission extends JudgeTarget {
  readonly id: number;
  /** When it was submitted, in epoch milliseconds. */
  readonly at: number;
  readonly text: string;
  readonly verdict: Verdict;
  /** For a problem that a user wrote, the `own.version` that it was judged against. */
  readonly problemVersion?: string;
  /** What a later version of the judge said, if it has judged this solution again. It never affects the status. */
  readonly recheck?: Verdict;
  /** Set if a model wrote it down from the learner's words, or else if it came over MCP. Neither kind is ranked. */
  readonly origin?: 'translated' | 'assistant';
  /** For a translation, what the judge's verdict means for the words that it was written from. */
  readonly translation?: {
    readonly untested: readonly UntestedSentence[];
    /** The learner's words for the step that a rejection blames. */
    readonly blamedWords: readonly string[];
    /** A later version of the design finds its own `blamedWords` in these. */
    readonly sources?: readonly QuotedDecision[];
  };
  readonly isDisputed: boolean;
}

export interface SubmissionDetails {
  readonly submission: DesignSubmission;
  /** The status of the submission's problem or follow-up now. */
  readonly status: ProblemStatus;
  /** A sentence about the points. Only the response to a problem's first solution has one. */
  readonly reward?: string;
  /** The counterexample as a sequence diagram, with its size in pixels. Only a rejection by Races has one. */
  readonly diagram?: {
    readonly url: string;
    readonly width: number;
    readonly height: number;
    readonly alt: string;
  };
}
