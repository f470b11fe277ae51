import { formatThousands, formatUsAsDuration, getElementOrThrow, InvalidInputError } from '@quorum/util';
import type { AnyParamDefinitions, ParamValues } from './params.ts';
import type { Scenario } from './scenario.ts';

/** Thrown when the caller's `shouldAbort` callback stops a run. */
export class RunAbortedError extends InvalidInputError {
  /** The virtual time reached, in µs. `endUs` is the run's full length. */
  readonly at: number;
  readonly endUs: number;
  /**
   * A setting that would let the run finish within the same budget, such as `duration=20000`, or undefined if
   * there is none.
   */
  readonly suggestedSetting: string | undefined;
  constructor(at: number, until: number, suggestedSetting: string | undefined) {
    super(
      `The run was stopped at ${formatUsAsDuration(at)} of ${formatUsAsDuration(until)}${suggestedSetting === undefined ? '' : `; try ${suggestedSetting}`}`,
    );
    this.at = at;
    this.endUs = until;
    this.suggestedSetting = suggestedSetting;
  }
}

/** The work that a node has done, as counted by the kernel. */
interface NodeActivity {
  readonly nodeId: string;
  /** The number of handlers run. */
  steps: number;
}

/** The number of steps between two checks of whether to abort the run. */
const CHECK_INTERVAL_STEPS = 16;
const NODE_SCAN_INTERVAL_STEPS = 256;
/**
 * A node that handles this many events within this many µs never waits, so its run would never end. The
 * busiest preset handles five events per millisecond.
 */
const LIVELOCK_THRESHOLD = { steps: 500, us: 1000 };

/** Watches a run's progress: whether it should be aborted, and whether virtual time is advancing at all. */
export class SimulationProgressWatchdog {
  /** The step count at which the next check is due. */
  nextCheckStep = CHECK_INTERVAL_STEPS;
  #nextScanStep = NODE_SCAN_INTERVAL_STEPS;
  readonly #nodes: readonly NodeActivity[];
  readonly #marks: { steps: number; at: number }[];
  readonly #options: WatchdogOptions;

  constructor(nodes: readonly NodeActivity[], options: WatchdogOptions) {
    this.#nodes = nodes;
    this.#marks = nodes.map(() => ({ steps: 0, at: 0 }));
    this.#options = options;
  }

  /**
   * Checks whether the run may continue.
   * @throws RunAbortedError if the caller asks to abort.
   * @throws InvalidInputError if virtual time has stopped advancing.
   */
  check(now: number): void {
    this.nextCheckStep += CHECK_INTERVAL_STEPS;
    const { scenario, params, endUs, shouldAbort } = this.#options;
    if (shouldAbort?.())
      throw new RunAbortedError(now, endUs, suggestSettingToShortenRun(scenario, params, now / endUs));
    if (this.nextCheckStep < this.#nextScanStep) return;
    this.#nextScanStep += NODE_SCAN_INTERVAL_STEPS;
    this.#nodes.forEach((node, i) => {
      const mark = getElementOrThrow(this.#marks, i);
      const steps = node.steps - mark.steps;
      if (steps < LIVELOCK_THRESHOLD.steps) return;
      if (now - mark.at < LIVELOCK_THRESHOLD.us)
        throw new InvalidInputError(describeLivelock(node.nodeId, steps, now - mark.at, this.#options));
      mark.steps = node.steps;
      mark.at = now;
    });
  }
}

interface WatchdogOptions {
  readonly scenario: Scenario;
  readonly params: ParamValues<AnyParamDefinitions>;
  /** The length of the run, in µs. */
  readonly endUs: number;
  readonly shouldAbort?: (() => boolean) | undefined;
}

function describeLivelock(
  node: string,
  steps: number,
  us: number,
  { scenario, params }: WatchdogOptions,
): string {
  const instantParams = Object.entries(scenario.params).filter(
    ([name, param]) =>
      param.type === 'distribution' &&
      params[name].mean < MIN_DELAY_MS &&
      param.parse(param.default, name).mean >= MIN_DELAY_MS,
  );
  const problem = `Simulated time has stopped advancing: ${node} handled ${formatThousands(steps)} events within ${us / 1000} ms`;
  const [first] = instantParams;
  if (first === undefined) return `${problem}. Try a lower request rate.`;
  const names = instantParams
    .map(([name]) => `${name}=${params[name].text.replace('fixed:', '')}`)
    .join(', ');
  return `${problem} because its delays are too short (${names}). Set ${instantParams.length > 1 ? 'one of them' : 'that delay'} to at least ${MIN_DELAY_MS} ms. The default is ${first[0]}=${first[1].default}.`;
}

/** A delay shorter than this does not count as waiting. */
const MIN_DELAY_MS = 0.1;

/**
 * Suggests a setting that shortens the run to this fraction of its length, with some margin. It finds the
 * parameter that controls the length by halving each one in turn.
 */
export function suggestSettingToShortenRun(
  scenario: Scenario,
  params: ParamValues<AnyParamDefinitions>,
  completedFraction: number,
): string | undefined {
  const fullLengthMs = scenario.durationMs(params);
  for (const [name, param] of Object.entries(scenario.params)) {
    const value: unknown = params[name];
    if (typeof value !== 'number' || value <= 0) continue;
    if (scenario.durationMs({ ...params, [name]: value / 2 }) > fullLengthMs * 0.6) continue;
    const shorter = roundDownToTwoDigits(value * completedFraction * 0.8);
    if (shorter < (param.min ?? 0) || shorter <= 0) return undefined;
    return scenario.validateParams?.({ ...params, [name]: shorter }) === undefined
      ? `${name}=${shorter}`
      : undefined;
  }
  return undefined;
}

/** Rounds down to two significant digits, which gives a whole number from 10 up. */
function roundDownToTwoDigits(value: number): number {
  const unit = 10 ** (Math.floor(Math.log10(value)) - 1);
  return Number((Math.floor(value / unit) * unit).toPrecision(2));
}
