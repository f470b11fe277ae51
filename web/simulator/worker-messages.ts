/** The messages between the page and the simulator's Web Worker. */
import type { Playback, RunConfig, ScenarioDescription } from '@quorum/sim';
import type { Contrast, Explanation } from './explanation.ts';

/** The worker sends this before each response, once it has downloaded the scenario. */
export const LOADED_MESSAGE = 'loaded';

/** A run as a user asks for it. Whatever is left out comes from the preset. */
export interface RunSettings {
  readonly scenario: string;
  readonly preset?: string;
  readonly seed?: number;
  /** Parameter values as typed in chat, including `variant`, `faults` and `inject`. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Which of the story's contrasts to run as well. The main one is 0. */
  readonly contrastIndex?: number;
}

export type RunRequest = RunConfig | RunSettings;

/** Asks only whether a run's settings are valid. The response has no `run`, and an `error` if they aren't. */
export type RunCheck = RunConfig & { readonly isCheckOnly: true };

export interface CompletedRun {
  /** Its `config` is the request with every default filled in. */
  readonly playback: Playback;
  readonly explanation: Explanation;
  /** Says which preset ran, if the request named none and its settings ruled out the default. */
  readonly presetNotice: string | undefined;
  /** It is there only if the request asked for it. */
  readonly contrast: Contrast | undefined;
  /** The chat command that reproduces the run, such as `/simulate raft preset=leader-crash seed=7`. */
  readonly command: string | undefined;
  /** A longer version of the run, if it ends before the system has reacted to what the user injected. */
  readonly extendedConfig: RunConfig | undefined;
  /** Names the faults that the user injected, if any, and compares the outcome with what it was without them. */
  readonly faultExplanation: string | undefined;
  /** The value of each parameter that affects this run, as a user would type it. */
  readonly settings: Readonly<Record<string, string>>;
}

/** A run has either `run` or `error`. `scenario` is missing only if the scenario could not be loaded. */
export interface RunResponse {
  readonly scenario?: ScenarioDescription;
  readonly run?: CompletedRun;
  /** A message for the user. */
  readonly error?: string;
}

/** The worker stops a run after this long and suggests a shorter one. */
export const RUN_TIME_LIMIT_MS = 5_000;
