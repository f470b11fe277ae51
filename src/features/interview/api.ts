/** The endpoints behind the web app's problem pages, interview room and debrief. This file contains only types. */

import type { Brief } from '@quorum/judge/notation';
import type { Verdict } from '@quorum/judge/verdict';
import type { ColorTheme } from '../../infra/render/palette.ts';
import type { Drawing } from '../../lib/drawing.ts';
import type { DesignSubmission } from '../design/api.ts';
import type { QuizItemRef } from '../practice/api.ts';

/** 3 is SDE II, 4 is Senior SDE and 5 is Principal. */
type ProblemLevel = 3 | 4 | 5;

export interface ProblemSummary {
  readonly id: string;
  readonly title: string;
  /** Other names that find the problem, such as `bitly`. */
  readonly aliases: readonly string[];
  /** The question as an interviewer would ask it, in Markdown. */
  readonly prompt: string;
  readonly level: ProblemLevel;
  readonly levelName: string;
  /** The peak load in requests per second. */
  readonly peakRate: number;
  /** The number of interviews on this problem that the user has finished. */
  readonly attempts: number;
  /** The id of the user's unfinished interview, if it is on this problem. */
  readonly activeInterviewId?: number;
}

export interface ProblemDetails extends ProblemSummary {
  readonly lessons: readonly { readonly id: string; readonly title: string }[];
}

interface AnswerPage {
  readonly title?: string;
  /** The Markdown above and below the figure or design. */
  readonly above: string;
  readonly below: string;
  /** `mock/answer-figure` draws it. */
  readonly figure?: { readonly path: string; readonly description: string };
  /** `design/listed` judges it. */
  readonly designPath?: string;
}

/** What to sketch before reading a model answer. The last three fields are Markdown. */
export interface SketchTask {
  readonly id: string;
  readonly title: string;
  readonly prompt: string;
  readonly requirements: string;
  readonly instructions: string;
  /** Says where Test my design sends the sketch. It is absent if the server has no language model. */
  readonly translationNotice?: string;
}

/** A rubric point to look for in a sketch. `text` is Markdown. */
export interface SketchPoint {
  readonly id: string;
  readonly term: string;
  readonly text: string;
}

interface SketchResult {
  readonly problem: string;
  /** The points that the user ticked. */
  readonly pointIds: readonly string[];
}

export interface ProblemAnswer {
  readonly points: readonly SketchPoint[];
  readonly sections: readonly { readonly title: string; readonly pages: readonly AnswerPage[] }[];
}

export interface InterviewSummary {
  /** The last segment of the room's URL, such as `12` or `behavioral-3`. */
  readonly roomId: string;
  readonly title: string;
  readonly format: 'solo' | 'pair' | 'panel' | 'behavioral';
  readonly status: InterviewClock['status'];
  /** In epoch milliseconds. */
  readonly startedAt: number;
  /** The current stage or, once the interview is over, its result. */
  readonly progress: string;
  /** For its candidate, a line of plain text with the votes and the start of what to change. It may be empty. */
  readonly feedback?: string;
  /** The time that was left when the server responded. It is negative in overtime. A behavioral round has no clock. */
  readonly timeLeftMs?: number;
}

export interface InterviewInvitation extends InterviewSummary {
  readonly candidate: string;
  readonly hasJoined: boolean;
}

/** All durations are in milliseconds of interview time, which excludes pauses. */
export interface InterviewClock {
  readonly status: 'running' | 'paused' | 'over';
  /** The elapsed time when the server responded. */
  readonly elapsedMs: number;
  /** The elapsed time at which the current stage runs out. */
  readonly stageEndMs: number;
  /** The length of the interview, including extensions. */
  readonly totalMs: number;
}

/**
 * The newest version of the candidate's working copy, which they save through `settings/save-draft`. It is judged only
 * once they submit it.
 */
export interface DesignDraft {
  readonly text: string;
}

export interface RoomSubmission {
  /** The candidate can pass this to `design/submission` and `design/dispute`. A dispute shows in the debrief. */
  readonly id: number;
  readonly text: string;
  readonly verdict: Verdict;
  readonly origin?: 'translated' | 'assistant';
  readonly translation?: DesignSubmission['translation'];
  readonly isDisputed: boolean;
}

/** A thread can hold several rounds, as after Swap roles. Times are in epoch milliseconds. */
export interface WebVenue {
  readonly channel: string;
  readonly thread?: string;
  /** Both parts of an Amazon round have the same. See `getRoundKey`. */
  readonly roundKey: string;
  /** When the round started. */
  readonly since: number;
  readonly endedAt?: number;
  /** When the thread's next round started, if there is one. */
  readonly until?: number;
}

/** Where the participants talk: in a thread of the web app, or on another platform. */
export type InterviewVenue = WebVenue | { readonly platformName: string; readonly url?: string };

export interface ChecklistItem {
  readonly id: string;
  readonly title: string;
  readonly status: 'current' | 'done' | 'open';
}

/** The positions, from 0, of the points in a topic that the candidate says they made. */
interface OwnTicks {
  readonly topic: string;
  readonly indexes: readonly number[];
}

export interface InterviewRoom {
  readonly id: number;
  readonly problemId: string;
  readonly title: string;
  readonly levelName: string;
  readonly format: 'solo' | 'pair' | 'panel';
  readonly isAmazonRound: boolean;
  /** Only the candidate gets these, while they compare their `answer`, in plain text, with a strong one, in Markdown. */
  readonly ownTicks?: OwnTicks & { readonly answer: string; readonly strongAnswer?: string };
  /** The user's role. An `onlooker` can read the interview's channel but has not joined. */
  readonly role: 'candidate' | 'interviewer' | 'observer' | 'onlooker';
  readonly people: readonly { readonly name: string; readonly role: InterviewRoom['role'] }[];
  readonly venue: InterviewVenue;
  /** The title of the current topic's section. */
  readonly section: string;
  readonly checklist: readonly ChecklistItem[];
  readonly clock: InterviewClock;
  /** The waiting room of the turn that follows a finished interview, as when its people swap roles. */
  readonly nextLobbyId?: number;
  /** Whether a language model would lead this, if the operator had set one up. */
  readonly lacksModel: boolean;
  readonly draft: DesignDraft;
  /** It changes whenever `mock/drawing` may have. Until the end, it is the version of the candidate's draft, if any. */
  readonly drawingVersion: string | undefined;
  /**
   * What the judge requires. It is absent until the stage that first takes a design, because the candidate has to ask
   * for the requirements, and for a problem that the judge doesn't have.
   */
  readonly brief?: Brief;
  /** The design to start from. It is empty while there is no brief. */
  readonly starter: string;
  /** Whether the current stage accepts a design. */
  readonly acceptsDesign: boolean;
  /** True while a design that was submitted waits for the candidate to answer a question about it. */
  readonly isVerdictHeld: boolean;
  /** The latest submission, unless its verdict is held. A text with mistakes in it is not one. */
  readonly submission?: RoomSubmission;
}

export interface BehavioralRoom extends Pick<InterviewRoom, 'role' | 'lacksModel'> {
  readonly title: string;
  /** Says how much time the stories have left. */
  readonly timeText: string;
  /** The interview in which an Amazon round continues, once its stories are over. */
  readonly interviewId?: number;
  readonly venue: InterviewVenue;
  /** One title per story: its Leadership Principle, once the question has been asked. */
  readonly stages: readonly string[];
  readonly stageIndex: number;
  readonly isOver: boolean;
}

/** A question, pushback, hint or fact, in Markdown, that an interviewer can post in the thread once. */
export interface Cue {
  readonly id: string;
  readonly text: string;
  readonly isPosted: boolean;
}

/** Why a pushback needs no answer. */
export type PushbackDismissal = 'covered' | 'not-applicable';

/** `title` introduces the cue in the guide, and `label` is that of the button that posts it. */
export interface GuideCue extends Cue {
  readonly kind: 'question' | 'pushback' | 'hint' | 'trace' | 'fact';
  readonly title: string;
  readonly label: string;
  /** The ways to mark a pushback that needs no answer. */
  readonly dismissals?: readonly { readonly reason: PushbackDismissal; readonly label: string }[];
}

/** What a human interviewer needs for one question. The candidate must never receive it. Text is Markdown. */
export interface InterviewerGuide {
  readonly topic: string;
  readonly title: string;
  /** The candidate's focus, if they shared it with this reader. */
  readonly focus?: string;
  /** What has to happen before the script goes on. */
  readonly alert?: string;
  /** The question, its pushback and the next hint. */
  readonly script: readonly GuideCue[];
  /** Whether the user can post cues and change the topic now. */
  readonly canLead: boolean;
  readonly points: readonly {
    readonly term: string;
    readonly text: string;
    readonly isHeard: boolean;
    readonly isMissed: boolean;
  }[];
  /** Whether the topic was asked, and has points for this level that no interviewer has assessed. */
  readonly canMissRest: boolean;
  readonly canTick: boolean;
  /** What to check an answer against at a glance: the points for this level, or the key facts. */
  readonly essentials: readonly string[];
  /** At the hardest part, the deep dives that the interviewer can go to. It is empty for any other topic. */
  readonly deepDives: readonly ChecklistItem[];
  /** The strong answer or the calculations, and advice. */
  readonly notes: readonly string[];
  /** The answers to clarifying questions. */
  readonly facts: readonly GuideCue[];
  /** The button that leaves the current question, what it passes to `mock/move`, and what it will ask or do. */
  readonly next: { readonly label: string; readonly position: string; readonly preview: string };
}

/** A page of the prep sheet, which the candidate must never receive. The paragraphs are Markdown. */
export interface SheetPage {
  readonly title: string;
  readonly paragraphs: readonly string[];
}

/** A lobby, as the web app shows it. In a pair who interview each other, each sees themselves as the candidate. */
export interface WaitingRoom {
  readonly title: string;
  /** The kind of round and the level. */
  readonly details: string;
  /** The candidate's own question, in full. */
  readonly question?: string;
  readonly role: 'candidate' | 'interviewer' | 'onlooker';
  readonly candidate: string;
  readonly interviewers: readonly string[];
  /** Whether the interviewer gets a turn as the candidate too. */
  readonly isMutual: boolean;
  /** Whether it has a free seat, which anyone with its link may take. */
  readonly isJoinable: boolean;
  /** Where its card is. */
  readonly conversation: { readonly channel: string; readonly thread?: string };
  /** The agreed time, in epoch milliseconds. */
  readonly startsAt?: number;
  /** Whether starting now would give up that time. */
  readonly isEarly: boolean;
  readonly hasStarted: boolean;
  /** Whether it was both arranged and started in chat, where its people then stay. */
  readonly isHeldInChat: boolean;
  /** The room of the interview that it started, unless that is someone else's solo interview. */
  readonly roomId?: string;
}

type LobbyInput = { readonly lobbyId: number };
type NoInput = Record<string, never>;
type InterviewInput = { readonly interviewId: number };

export type InterviewApi = {
  'mock/problems': { input: NoInput; output: { readonly problems: readonly ProblemSummary[] } };
  /** `problem` is an id, an alias or a title. */
  'mock/problem': { input: { readonly problem: string }; output: ProblemDetails };
  'mock/model-answer': { input: { readonly problem: string }; output: ProblemAnswer };
  /** Returns a PNG as a data URL, with its size in pixels. `path` is that of a figure in the model answer. */
  'mock/answer-figure': {
    input: { readonly problem: string; readonly path: string; readonly theme: ColorTheme };
    output: { readonly url: string; readonly width: number; readonly height: number };
  };
  /** It doesn't count as seeing the answer. The user's notes are the draft that `getSketchDraftName` names. */
  'mock/sketch': { input: { readonly problem: string }; output: SketchTask };
  /** Saves the sketch's notes and drawing for Test my design, and returns the ID for `design/test`. */
  'mock/test-sketch': { input: { problem: string }; output: { id: number } };
  /** Marks a problem as sketched and read, or changes its ticks. The user must have opened the answer. */
  'mock/finish-sketch': {
    input: SketchResult;
    output: Pick<SketchResult, 'pointIds'> & { readonly notice?: string };
  };
  /** Lists the finished sketches with their latest ticks. `isRepeatDue` is set while the plan asks for another attempt. */
  'mock/sketches': {
    input: NoInput;
    output: { readonly sketches: readonly (SketchResult & { readonly isRepeatDue: boolean })[] };
  };
  /** Other people's finished design interviews that the user joined and can still read, newest first. */
  'mock/attended': {
    input: NoInput;
    output: {
      readonly interviews: readonly (Omit<InterviewSummary, 'progress'> & { readonly candidate: string })[];
    };
  };
  'mock/interviews': {
    input: NoInput;
    output: {
      /** The user's interviews as the candidate, newest first. */
      readonly ownInterviews: readonly InterviewSummary[];
      /** Other people's unfinished interviews that the user has joined or may join. */
      readonly invitations: readonly InterviewInvitation[];
      /** The web chat's open lobbies, newest first. Each has a waiting room, and a card in its channel. */
      readonly lobbies: readonly {
        readonly id: number;
        readonly title: string;
        readonly candidate: string;
        readonly channel: string;
        readonly isDirect?: boolean;
        /** The agreed time, in epoch milliseconds. */
        readonly startsAt?: number;
      }[];
    };
  };
  /** Opens a lobby, and posts its card in the request's conversation. The options are those of `/mock start`. */
  'mock/invite': {
    input: {
      readonly round?: string;
      readonly problem?: string;
      readonly question?: string;
      readonly level?: number;
    };
    output: LobbyInput;
  };
  /** The open lobbies on which the user has a seat, with the IDs of their cards' messages. */
  'mock/own-lobbies': {
    input: NoInput;
    output: { readonly lobbies: readonly { readonly id: number; readonly cardId?: string }[] };
  };
  'mock/lobby': { input: LobbyInput; output: WaitingRoom };
  'mock/lobby-sheet': { input: LobbyInput; output: { readonly pages: readonly SheetPage[] } };
  'mock/lobby-join': { input: LobbyInput; output: NoInput };
  /** Frees the user's seat or, for the only candidate, cancels the interview. The page must ask first. */
  'mock/lobby-leave': { input: LobbyInput; output: NoInput };
  /** `confirmedAt` is the booked time that the candidate has agreed to give up. */
  'mock/lobby-start': { input: LobbyInput & { readonly confirmedAt?: number }; output: NoInput };
  /** Draws the id of a problem that the user hasn't seen and that is often asked at a level, by default their own. */
  'mock/choose-problem': { input: { readonly level?: number }; output: { readonly problem: string } };
  /** Finds the room of the interview that is running in the request's conversation. */
  'mock/find-room': { input: NoInput; output: { readonly roomId?: string } };
  'mock/room': { input: InterviewInput; output: InterviewRoom };
  /** Returns the candidate's drawing, live or as it was at the end. Only they get later edits. It is empty if they drew nothing. */
  'mock/drawing': { input: InterviewInput; output: { readonly drawing: Drawing } };
  'mock/behavioral-room': { input: { readonly roundId: number }; output: BehavioralRoom };
  'mock/sheet': { input: InterviewInput; output: { readonly pages: readonly SheetPage[] } };
  /** `topic` is any topic on the agenda, and by default the current one. */
  'mock/guide': { input: InterviewInput & { readonly topic?: string }; output: InterviewerGuide };
  /** Posts a cue in the interview's thread. If it wasn't posted, `notice` says why. */
  'mock/cue': { input: InterviewInput & { readonly cueId: string }; output: { readonly notice?: string } };
  /** Ticks or unticks the point at `index`. Without one, it marks the topic's unticked points as missed. */
  'mock/tick': {
    input: InterviewInput & { readonly topic: string; readonly index?: number; readonly isHeard: boolean };
    output: InterviewerGuide;
  };
  /** Replaces the candidate's ticks without leaving the topic, which chat's menu would. */
  'mock/save-ticks': { input: InterviewInput & OwnTicks; output: object };
  /** Does what chat's buttons do. With a `position`, a move does nothing once that question has been left. */
  'mock/move': {
    input: InterviewInput & { readonly position?: string } & (
        | { readonly type: 'next' | 'pause' | 'end' }
        | { readonly type: 'go-to'; readonly topic: string }
        | { readonly type: 'dismiss-pushback'; readonly reason: PushbackDismissal }
      );
    output: { readonly message: string };
  };
  /**
   * Submits a design to the judge, as chat's form does. `message` says where the interviewer's response went, and
   * the room then has the verdict. A text with mistakes is only saved, and `readFlowDesign` finds them in the browser.
   */
  'mock/submit-design': {
    input: InterviewInput & { readonly text: string };
    output: { readonly message: string };
  };
};

export interface StoryContent {
  readonly title: string;
  /** Plain text. */
  readonly text: string;
  /** The names of the Leadership Principles that it shows. */
  readonly principles: readonly string[];
}

export interface SavedStory extends StoryContent {
  readonly id: number;
  /** It changes with every edit, so that an editor that was left open can't overwrite a newer text. */
  readonly revision: string;
}

/** Names a story that was told in a round. `page` is its index among the round's written stories. */
export interface TellingRef {
  readonly roundId: number;
  readonly page: number;
}

/** What a story lacked when it was last assessed, in plain text. The summary says whose opinion that is. */
export interface StoryAssessment {
  readonly summary: string;
  readonly gaps: readonly string[];
}

export interface StorySummary extends Omit<StoryContent, 'text'> {
  readonly assessment?: StoryAssessment;
}

export interface StoryInventory {
  readonly saved: readonly (StorySummary & { readonly id: number })[];
  readonly unsaved: readonly (StorySummary & TellingRef)[];
  /** Every principle, those that have a story and those that have none, each in Amazon's order. */
  readonly principles: readonly string[];
  readonly covered: readonly string[];
  readonly missing: readonly string[];
}

export type StoryApi = {
  'mock/stories': { input: NoInput; output: StoryInventory };
  'mock/story': { input: { readonly id: number }; output: SavedStory };
  'mock/write-story': { input: StoryContent; output: SavedStory };
  /** It is refused unless `revision` is the latest. */
  'mock/edit-story': { input: SavedStory; output: SavedStory };
  'mock/delete-story': { input: { readonly id: number }; output: Record<string, never> };
  /** `id` is absent until the telling has been saved. */
  'mock/find-saved-story': { input: TellingRef; output: { readonly id?: number } };
  'mock/save-told-story': { input: TellingRef; output: SavedStory };
  /** Starts a private round, whose page is `/interviews/<roomId>`. */
  'mock/practice-story': { input: { readonly id: number }; output: { readonly roomId: string } };
};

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
  /** Each `answer` is the candidate's plain text, and is empty if they wrote nothing. A topic that wasn't asked has none. */
  readonly exchanges: readonly { readonly question: string; readonly answer?: string }[];
  /** What a model says about this story. */
  readonly feedback?: string;
  /** The strong answer or example, if there is a vetted one, and any pitfalls. */
  readonly references: readonly Passage[];
  readonly points: readonly DebriefPoint[];
  readonly tickHint?: string;
  /** Only the colleague's design has a trace. While it is `unseen`, the candidate can still look for the bug. */
  readonly trace?: 'seen' | 'unseen';
  /**
   * Set for a topic that wasn't asked, until the candidate has answered it and ticked its points. Offer them that before
   * the strong answer.
   */
  readonly canAnswer?: true;
}

/** A debrief as data, which chat and the browser both show. Its text, and that of its parts, is Markdown unless noted. */
export interface Debrief {
  readonly title: string;
  /** People come before models. If nobody wrote one, it is a single summary that Quorum computed from the ticks. */
  readonly opinions: readonly Opinion[];
  /** It says who has yet to give an opinion. `mock/review` asks the model for its own. */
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
  /** It is set if Test my design is offered. The `notice` says where the words go, and is absent without a model. */
  readonly designTest?: { readonly notice?: string };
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

/** The ID for `design/test`, or a request for a description if the interview has no words or too many. */
export type InterviewTestStart = { readonly id: number } | DescriptionRequest;

export interface DescriptionRequest {
  readonly prompt: string;
  /** The member's latest description of this problem, which may be empty. */
  readonly description: string;
}

/** Only the candidate may call these for a round. */
export type DebriefApi = {
  'mock/debrief': { input: DebriefRef; output: Debrief };
  /** Saves the candidate's words and drawing for Test my design. */
  'mock/test-interview': { input: { interviewId: number }; output: InterviewTestStart };
  /** Saves a description in their place, and returns the ID for `design/test`. */
  'mock/test-description': { input: { interviewId: number; description: string }; output: { id: number } };
  /** Has the model write what it still owes, which can take two minutes. If it didn't, `failure` says why. */
  'mock/review': { input: DebriefRef; output: { readonly failure?: string } };
  /** Replaces the candidate's own ticks in one row. */
  'mock/assess': {
    input: DebriefRef & { readonly rowId: string; readonly pointIds: readonly string[] };
    output: Debrief;
  };
  /** Starts a session of `/quiz` on the next step's questions. */
  'mock/practice': { input: DebriefRef; output: { readonly sessionId: number } };
  /** Opens the question of a row that `canAnswer`, as the candidate left it. `QuizApi` shows it and takes the answer. */
  'mock/late-question': {
    input: { readonly interviewId: number; readonly rowId: string };
    output: QuizItemRef;
  };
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
