/**
 * Implicit per-request state: the event being handled, the claim that entitles this process to handle it, and
 * the requester whom the work is charged to.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'es-toolkit/function';
import type { LivenessLease } from './cluster.ts';
import type { ChatEvent, MessageBlock } from './index.ts';

interface RequestContext {
  readonly event?: ChatEvent;
  readonly claim?: WorkClaim;
  readonly requester?: Requester;
  readonly skipsMetrics?: boolean;
  readonly onParked?: () => void;
  readonly onRendering?: () => void;
  readonly onModelTurn?: () => void;
}

const storage = new AsyncLocalStorage<RequestContext>();
const runWithContext = <T>(overrides: RequestContext, work: () => T): T =>
  storage.run({ ...storage.getStore(), ...overrides }, work);

/** Runs `work` so that everything it logs, even asynchronously, carries the event's request id. */
export const runWithCurrentChatEvent = <T>(event: ChatEvent | undefined, work: () => T): T =>
  runWithContext({ event }, work);
export const getCurrentChatEvent = (): ChatEvent | undefined => storage.getStore()?.event;

/**
 * A process's exclusive right to a piece of work. It survives a database outage and ends when another process
 * takes over.
 */
export interface WorkClaim {
  readonly lease: LivenessLease;
  /** The key of an event that was verified to be unhandled when it was claimed. */
  readonly unhandledEventKey?: string;
  /** Signals that the work is slow, so events queued behind it in other processes may proceed. */
  releaseTurn?(): void;
  /**
   * Waits for a database outage to end, and never rejects. Call it before a delayed send of a message that
   * cannot be looked up later. If such a message were sent during an outage, the send could not be recorded,
   * and a crash would repeat it.
   */
  waitForStore?(): Promise<unknown>;
}

export const runWithWorkClaim = <T>(claim: WorkClaim | undefined, work: () => T): T =>
  runWithContext({ claim }, work);
export const getCurrentWorkClaim = (): WorkClaim | undefined => storage.getStore()?.claim;

/** The user on whose behalf work is done. It follows a request all the way to the worker pools. */
export interface Requester {
  /**
   * The group and user keys for fair queuing, which rotates among groups and then among each group's users.
   * The group is something that is costly to replace: an account, or a network address where anyone can
   * create a new identity.
   */
  readonly fairnessKey: readonly [string, string];
  /** True if nobody has asked for the work yet, so that all other work goes first. */
  readonly isSpeculative?: boolean;
  /** Aborts when the requester stops waiting. */
  readonly signal?: AbortSignal;
  /** Called in advance when the work is expected to take a long time. */
  onLongWait?(estimate: JobWaitEstimate): void;
  /** Called whenever the work's place in the judge's queue changes. It is 1 if the work is next, and 0 once it runs. */
  onQueued?(place: number): void;
  /** Displays the progress of a private reply above a cancel button, replacing the previous update. */
  onProgress?(blocks: readonly MessageBlock[]): void;
}

export interface JobWaitEstimate {
  /** The maximum compute time in milliseconds, counted from when the job starts. */
  readonly budgetMs: number;
  /** The maximum number of other users' long jobs that will run first. */
  readonly jobsAhead: number;
}

/** The requester for background work, such as scheduled posts and pregenerated questions. */
const SYSTEM_REQUESTER: Requester = { fairnessKey: ['', ''] };
export const runAsRequester = <T>(requester: Requester, work: () => T): T =>
  runWithContext({ requester }, work);
export const getCurrentRequester = (): Requester => storage.getStore()?.requester ?? SYSTEM_REQUESTER;

/** Runs work whose result may never be needed. It belongs to no request, so it can outlast the one that started it. */
export const runSpeculatively = <T>(work: () => T): T =>
  storage.run({ requester: { ...SYSTEM_REQUESTER, isSpeculative: true } }, work);

/** Keeps `work` and everything that it starts out of the metrics and the health checks. */
export const runWithoutMetrics = <T>(work: () => T): T => runWithContext({ skipsMetrics: true }, work);
export const shouldSkipMetrics = (): boolean => storage.getStore()?.skipsMetrics ?? false;

/** Runs the answer to an event so that `onRendering` hears when it starts to wait for a new image. */
export const runWithRenderingListener = <T>(onRendering: () => void, work: () => T): T =>
  runWithContext({ onRendering }, work);
export const announceRendering = (): void => storage.getStore()?.onRendering?.();

/** Runs the answer to an event so that `onParked` hears when it starts a long wait that takes no CPU time. */
export const runWithParkingListener = <T>(onParked: () => void, work: () => T): T =>
  runWithContext({ onParked }, work);
export const getParkingListener = (): (() => void) | undefined => storage.getStore()?.onParked;

/**
 * Runs the answer to an event so that `onModelTurn` hears, once, when it starts to wait for a language model. The adapter
 * then shows that a reply is coming. Unlike an interim reply, this doesn't let the conversation's later events go ahead.
 */
export const runWithModelTurnListener = <T>(onModelTurn: () => void, work: () => T): T =>
  runWithContext({ onModelTurn: once(onModelTurn) }, work);
export const reportModelTurn = (): void => storage.getStore()?.onModelTurn?.();
