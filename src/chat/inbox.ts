/**
 * What was acknowledged is answered, once. An adapter has an event written down and claimed before it tells the platform
 * that it arrived; what a process leaves unanswered is taken up by another, or after the next start.
 */
import type { Incoming, Place, Plan, Platform } from './index.ts';

export interface Inbox {
  /** Asked before `take`; undefined where there is room. What finds none is not taken: see `bot/admission.ts`. */
  busy?(incoming: Incoming, plan: Plan): Busy | undefined;
  /**
   * @param way the adapter's own: what any process will need to answer, and to read files handed over, as JSON
   * @param answer handles the event and shows the reply. Called after what came before it in its conversation has had
   * its turn in other processes; not for a repetition. Where it rejects, the event comes to `resume` a little later.
   */
  take(incoming: Incoming, plan: Plan, way: object, answer: () => Promise<void>): Taken;
  /** From now on `answer` gets what was left on that platform, each conversation in its order. Never rejects. */
  resume(platform: Platform, answer: (left: Left) => Promise<void>): Promise<void>;
  /**
   * Threads in which the bot listens, the latest days' only, for a platform that does not tell a new connection what was
   * said while there was none. Never rejects.
   */
  threads(platform: Platform): Promise<readonly Place[]>;
  /** whether that delivery was answered, or is being answered */
  knows(incoming: Pick<Incoming, 'id' | 'place'>): Promise<boolean>;
}

export interface Busy {
  /** one sentence, for a client that keeps what was typed and sends the same delivery again */
  readonly why: string;
  /**
   * Turns the delivery away for good. Rejects as `say` does.
   * @param say shows the words to the person alone; not called for a repetition of what was taken or turned away
   * @returns false where too many are being told already: it is not to be acknowledged then
   */
  tell(say: (words: string) => Promise<void>): Promise<boolean>;
}

/** Neither rejects. */
export interface Taken {
  /** The time to acknowledge: it is on the disk, or cannot be and is answered all the same. False for a repetition. */
  readonly kept: Promise<boolean>;
  /** this process has no more to do for it */
  readonly done: Promise<void>;
}

export interface Left {
  readonly incoming: Incoming;
  /** as it was given to `take` */
  readonly way: unknown;
  /** when it came, epoch ms */
  readonly at: number;
}

/** For an adapter without a store: a restart loses what is under way. */
export const unkept = (log: { error(details: object, message: string): void }): Inbox => ({
  take(_incoming, _plan, _way, answer) {
    const kept = Promise.resolve(true);
    return { kept, done: kept.then(answer).catch((err) => log.error({ err }, 'a delivery failed')) };
  },
  async resume() {},
  threads: async () => [],
  knows: async () => false,
});
