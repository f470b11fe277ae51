/** A debrief as data, which chat and the browser both show. This file contains only types. Text is Markdown unless noted. */

/** An Amazon round that reached its design goes by that interview. */
export type DebriefRef = { readonly interviewId: number } | { readonly roundId: number };

export interface Passage {
  readonly label: string;
  readonly text: string;
}

/** What one author says about the whole round. */
export interface Opinion {
  /** Names the author, in plain text. */
  readonly title: string;
  readonly summary?: string;
  /** What worked, and what to change. */
  readonly passages: readonly Passage[];
  /** A model's corrections, which are long enough to wait until after the next step. */
  readonly corrections?: Passage;
}

/** `action` is that of the button in chat, and `target` is where the browser goes instead. */
export interface DebriefLink {
  readonly label: string;
  readonly action: string;
  readonly target:
    | { readonly path: string }
    | { readonly rowId: string }
    | { readonly questionIds: readonly string[] };
}

export interface NextStep {
  readonly advice: string;
  readonly link: DebriefLink;
  /** A lesson or a simulation on the same subject. */
  readonly resource?: DebriefLink;
}

export interface DebriefPoint {
  readonly id: string;
  /** A short name, in plain text. */
  readonly term: string;
  readonly text: string;
  readonly outcome: 'made' | 'prompted' | 'missed' | 'unassessed';
  /** Such as `you` or `your interviewer`. */
  readonly assessor?: string;
  /** The candidate's words that a model cited for it. */
  readonly quote?: string;
  /** It is false once someone else has assessed the point. */
  readonly canTick: boolean;
}

/** One topic of a design, or one story. */
export interface DebriefRow {
  readonly id: string;
  readonly title: string;
  /** `index` counts the stories that were told in that round, from 0. `isPractice` marks a retelling of a saved story. */
  readonly story?: { readonly roundId: number; readonly index: number; readonly isPractice: boolean };
  readonly wasAsked: boolean;
  /** Each `answer` is the candidate's plain text, and is empty if they wrote nothing. A row that is only to be read has none. */
  readonly exchanges: readonly { readonly question: string; readonly answer?: string }[];
  /** What a model says about this story. */
  readonly feedback?: string;
  /** The strong answer or example, if there is a vetted one, and any pitfalls. */
  readonly references: readonly Passage[];
  readonly points: readonly DebriefPoint[];
  readonly tickHint?: string;
  /** Only the colleague's design has a trace. While it is `unseen`, the candidate can still look for the bug. */
  readonly trace?: 'seen' | 'unseen';
}

export interface Debrief {
  readonly title: string;
  /** People come before models. If nobody wrote one, it is a single summary that Quorum computed from the ticks. */
  readonly opinions: readonly Opinion[];
  /** Who has yet to give an opinion. `mock/review` asks the model for its own. */
  readonly awaiting?: 'people' | 'model';
  /** The focus that the round was given, and how its readers say that it went. */
  readonly focus?: string;
  readonly nextStep: NextStep;
  /** Only what code checked: the figures in the estimates' fields, and the judge's verdicts. */
  readonly verified: readonly string[];
  readonly rows: readonly DebriefRow[];
  /** What the level calls for, and the common false claims. */
  readonly background: readonly string[];
  readonly notes: readonly string[];
  /** The id of the problem, if it has a model answer and a quiz. */
  readonly problemId?: string;
  /** Says what a question about the interview sends to the model. Without it, there is no model to ask. */
  readonly askNotice?: string;
}

/** What one interviewer said to change. Both fields are plain text. */
interface Advice {
  readonly author: string;
  readonly text: string;
}

/** `title` names the round in plain text, `at` is its start in epoch milliseconds, and `advice` is never empty. */
export interface RoundAdvice {
  readonly title: string;
  readonly at: number;
  readonly advice: readonly Advice[];
}

/** Names the debrief whose advice the focus form shows. Without either ID, or any advice there, it shows the latest. */
export type FocusSource = { readonly interviewId?: number; readonly roundId?: number };

/** What a candidate is told in private while their round runs: their focus, or else their latest advice. */
export interface FocusReminder {
  readonly text: string;
  /** Says who has the focus, and who could be given it. */
  readonly note?: string;
  readonly canShare?: boolean;
  /** Set if they have yet to write a focus. */
  readonly offersForm?: true;
}

/** `option` answers the question at `index`, provided that it still has this hash. */
export interface QuizMove {
  readonly interviewId: number;
  readonly index: number;
  readonly questionHash?: string;
  readonly option?: number;
}

/** The result of the last answer, if there was one, and the next question, unless the quiz is over. */
export interface QuizStep {
  readonly result?: string;
  readonly question?: {
    readonly prompt: string;
    readonly options: readonly string[];
    readonly move: QuizMove;
  };
}

/** Only the candidate may call these for a round. */
export type DebriefApi = {
  'mock/debrief': { input: DebriefRef; output: Debrief };
  /** Has the model write what it still owes, which can take two minutes. If it didn't, `failure` says why. */
  'mock/review': { input: DebriefRef; output: { readonly failure?: string } };
  /** Replaces the candidate's own ticks in one row. */
  'mock/assess': {
    input: DebriefRef & { readonly rowId: string; readonly pointIds: readonly string[] };
    output: Debrief;
  };
  /** Starts a session of `/quiz` on the next step's questions. */
  'mock/practice': { input: DebriefRef; output: { readonly sessionId: number } };
  /** Show the debrief's `askNotice` first. It can take two minutes, and `label` says whose opinion the answer is. */
  'mock/ask-about': { input: DebriefRef & { readonly question: string }; output: Passage };
  /** Returns the user's focus in plain text, and what to show above the form for it. */
  'mock/focus': { input: FocusSource; output: { readonly focus?: string; readonly about: string } };
  'mock/focus-reminder': { input: DebriefRef; output: { readonly reminder?: FocusReminder } };
  /** Shares the user's focus with those who lead this running round now. */
  'mock/share-focus': { input: DebriefRef; output: { readonly reminder?: FocusReminder } };
  /** An empty text clears the focus. */
  'mock/set-focus': { input: { readonly focus: string }; output: { readonly focus?: string } };
  'mock/quiz': { input: QuizMove; output: QuizStep };
  /** Returns what the judge finds in the colleague's design. The diagram is a data URL, with its size in pixels. */
  'mock/colleague-trace': {
    input: { readonly interviewId: number };
    output: {
      readonly text: string;
      readonly diagram?: { url: string; width: number; height: number; alt: string };
    };
  };
  /** Returns a plain text file. */
  'mock/transcript': {
    input: { readonly interviewId: number };
    output: { readonly name: string; readonly text: string };
  };
};
