/** The JSON API of the exam. See `src/chat/endpoints.ts`. It never tells whether a single answer was correct. */
import type { Brief } from '@quorum/judge/notation';
import type { Verdict } from '@quorum/judge/verdict';
import type { ColorTheme } from '../../infra/render/palette.ts';
import type { QuestionInput, QuizResponse } from '../practice/api.ts';

/** Questions are numbered from 1. */
export interface ExamQuestionRef {
  readonly attemptId: number;
  readonly questionNumber: number;
}

export interface RunningExam extends ExamQuestionRef {
  readonly prompt: string;
  readonly input: QuestionInput;
  readonly hasDiagram: boolean;
  /** The time that was left when the server responded. */
  readonly timeLeftMs: number;
}

/** The rules, the notice, the prompt and the report are Markdown. */
export interface KnowledgeExam {
  readonly rules: string;
  /** Tells what administrators can see. */
  readonly flagsNotice: string;
  readonly canStart: boolean;
  /**
   * What the learner hasn't studied, in plain text, while they can start. Each ID is the lesson to begin with. If they have
   * studied every topic, `topics` has the first lesson that they haven't started.
   */
  readonly unstudied?: {
    readonly text: string;
    readonly topics: readonly { readonly id: string; readonly title: string }[];
  };
  readonly running?: RunningExam;
  /** The latest attempt, once it has ended. */
  readonly report?: {
    readonly attemptId: number;
    readonly title: string;
    /** The lessons behind the missed questions, with the most missed first. */
    readonly lessons: readonly { readonly id: string; readonly title: string; readonly missCount: number }[];
    readonly markdown: string;
    readonly canRate: boolean;
  };
  /** Explains why an answer didn't count, or why the exam can't be started. */
  readonly notice?: string;
}

/** The learner's current attempt at the design exam. All of its prose is Markdown. */
export interface DesignExam {
  readonly status: 'not-started' | 'open' | 'passed' | 'failed';
  /** What to know before starting. It is present only until then. */
  readonly introduction?: string;
  /** It is absent before the start, and for a result from before the judge graded the exam. */
  readonly task?: {
    readonly id: number;
    readonly statement: string;
    readonly rules: readonly string[];
    readonly brief: Brief;
    /** The catalog's figures that most designs need. */
    readonly figures: readonly string[];
    readonly starter: string;
  };
  /** The graded design. In the reply to a submission that wasn't graded, it is that design. */
  readonly submission?: { readonly text: string; readonly verdict: Verdict };
  /** Explains why a submission wasn't graded, or when the next attempt can begin. */
  readonly notice?: string;
}

export interface CertificateRequirement {
  readonly title: string;
  readonly isMet: boolean;
  /** What the learner has completed toward this requirement so far. */
  readonly evidence: readonly string[];
  /** The chat command that starts work on this requirement, and the page of the web app that does the same. */
  readonly next: { readonly command: string; readonly path: string };
}

export interface CertificateProgress {
  readonly requirements: readonly CertificateRequirement[];
  /** Whether the learner holds a certificate or meets every requirement for one. */
  readonly isEarned: boolean;
  /** A sentence that says who can verify a certificate from this installation. */
  readonly verifiers: string;
}

/** A certificate that is in force. */
export interface IssuedCertificate {
  readonly code: string;
  /** The PNG has the credential embedded in it, and is in Base64. */
  readonly image: { readonly png: string; readonly alt: string };
  /** The signed credential as JSON. */
  readonly credential: string;
  /** Says how others can verify it, in Markdown. */
  readonly verification: string;
}

export type ExamApi = {
  'assess/exam': { input: object; output: KnowledgeExam };
  /** Starts the clock, unless an exam is running or the waiting period isn't over. */
  'assess/begin': { input: object; output: KnowledgeExam };
  /** Only the first answer to a question counts. It accepts `options`, `text` and `skip`. */
  'assess/answer': { input: ExamQuestionRef & { response: QuizResponse }; output: KnowledgeExam };
  /** Draws the run of the open question, up to the moment that it asks about. The PNG is in Base64. */
  'assess/diagram': {
    input: ExamQuestionRef & { theme: ColorTheme };
    output: { image?: { png: string; alt: string } };
  };
  'assess/rate': { input: { attemptId: number; stars: number }; output: object };
  'assess/progress': { input: object; output: CertificateProgress };
  'assess/design': { input: object; output: DesignExam };
  /** Begins an attempt, unless the learner has an open one, has passed or has to wait. */
  'assess/begin-design': { input: object; output: DesignExam };
  'assess/submit-design': { input: { taskId: number; text: string }; output: DesignExam };
  'assess/certificate': { input: object; output: { certificate?: IssuedCertificate } };
  /** Returns the certificate in force, if there is one, whatever the name. */
  'assess/issue-certificate': { input: { name: string }; output: { certificate: IssuedCertificate } };
  /** Revokes one of the learner's own certificates. */
  'assess/revoke-certificate': { input: { code: string }; output: object };
};
