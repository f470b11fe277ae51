/**
 * Exam attempts and certificates, as the exam's rules and its store both see them. Times are epoch milliseconds. A
 * `scope` identifies a server or workspace.
 */
import type { Verdict } from '@quorum/judge/verdict';
import type { ChatUser } from '../../../chat/index.ts';
import type { Question } from '../../../content/questions/index.ts';
import type { DesignTask } from './design/variants.ts';

/** A platform account that can be sent a direct message. */
export type ExamAccount = Pick<ChatUser, 'platform' | 'workspaceId' | 'id'>;

/** A question's parameters in the item response model. */
export interface IrtQuestionParameters {
  /** The difficulty in logits. */
  readonly difficulty: number;
  /** The standard deviation of the difficulty, in logits. */
  readonly difficultyStdDev: number;
  /** The probability of answering correctly by guessing. */
  readonly guessing: number;
  /** Defaults to 1. */
  readonly discrimination?: number;
}

/** The kinds of question that an exam can ask: single choice, multiple select and numeric. */
export type ExamItemKind = 'choice' | 'multi' | 'number';

/**
 * A question presented in an attempt, stored as JSON. It includes the parameters used at the time, so a
 * result never changes afterward.
 */
export interface PresentedExamItem extends IrtQuestionParameters {
  /** The id of the question or of its generator. */
  readonly id: string;
  /** The id of the exact question shown. For a generated question it includes the run's seed. */
  readonly instanceId: string;
  readonly topic: string;
  readonly level: number;
  readonly kind: ExamItemKind;
  /** True if it was preferred as a pair that the candidate hadn't seen. */
  readonly isUnseenPair?: boolean;
  /** The number of words in the prompt and choices. */
  readonly wordCount: number;
  readonly at: number;
  readonly answer?: { readonly response: unknown; readonly right: boolean; readonly at: number };
}

export interface ExamAttempt {
  readonly id: number;
  readonly learner: number;
  readonly scope: string;
  readonly at: number;
  readonly endedAt: number | null;
  /** Only the last item can be unanswered. */
  readonly items: readonly PresentedExamItem[];
  /** The account that the candidate used last. */
  readonly account: ExamAccount;
  /** Whether the attempt was started in a place without administrators, such as a Discord direct message. */
  readonly isUnmanaged: boolean;
  /** The last time at which the bot is known to have been reachable for the candidate, or null if unknown. */
  readonly lastReachableAt: number | null;
  /** The time that was added to make up for outages. */
  readonly outageMs: number;
  /** The time that an administrator added. */
  readonly extraMs: number;
  /** Whether the warning about the deadline has been queued. */
  readonly warned: boolean;
  /** Whether the attempt was cut short by an outage or a reset, and so has no result. */
  readonly voided: boolean;
  /** Why no waiting period follows this attempt, or null if one does. */
  readonly cooldownWaiver: 'outage' | 'reset' | null;
}

/** An attempt at the design exam. It stays open until a design has been graded. */
export interface DesignAttempt {
  readonly learner: number;
  /** When the design was graded, or until then, when the attempt began. */
  readonly at: number;
  /** It is null in results from before the judge graded the exam, which still count. Any task would be invented. */
  readonly task: DesignTask | null;
  /** The index of the task's variant, by which forms name it. Without a task, it is the seed of that run's faults. */
  readonly seed: number;
  /** The graded design. While the attempt is open, it is empty. */
  readonly text: string;
  readonly verdict: Verdict | null;
  /** It is null until the design is graded. */
  readonly passed: boolean | null;
  /** How many designs had sizes that the judge could not decide. */
  readonly undecidedCount: number;
}

export interface CertificateRecord {
  /** The certificate's position in the status lists. Serials start at 1 and are never reused. */
  readonly serial: number;
  readonly code: string;
  readonly scope: string;
  readonly at: number;
  readonly revokedAt: number | null;
  /**
   * This and `credential` become null when the holder is erased. The other fields remain, because erasure
   * would otherwise undo a revocation.
   */
  readonly learner: number | null;
  /** The signed credential as JSON, or null until it is signed. */
  readonly credential: string | null;
}

export interface HeldCertificate extends CertificateRecord {
  /** True if the holder revoked it themselves. */
  readonly isRevokedByHolder: boolean | null;
}

export type AttemptNoticeKind = 'warning' | 'result' | 'paused' | 'extended' | 'reset';

export type ExamAttemptChange = Partial<
  Omit<ExamAttempt, 'id' | 'learner' | 'scope' | 'at' | 'isUnmanaged'>
> & {
  /** A notice to queue for the candidate in the same transaction. */
  readonly notice?: AttemptNoticeKind;
};

export interface ExamAttemptWithOpenQuestion {
  readonly attempt: ExamAttempt;
  /** The question of the last item. It is absent once the attempt has ended. */
  readonly question?: Question;
}
