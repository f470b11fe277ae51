/** Finds the misses that a default caused, by running the design again with a more favorable value in its place. */
import { joinWithAnd } from '@quorum/util';
import type { Design, DesignComponent, DesignSettingValue, DesignTarget } from '../model/design.ts';
import external from '../model/kinds/external.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { listDefaultedSettingPhrases } from '../text/component.ts';
import { canDoubtAffectTarget } from './doubts.ts';
import { runTrialForAllTargets } from './survival.ts';
import { markUndetermined } from './targets.ts';
import type { DesignTrialOptions, MultiSeedDesignTrial } from './trial.ts';

/** A default that makes requests fail or wait although no component is too small for its load. */
interface UnfavorableDefault {
  readonly setting: string;
  readonly targets: readonly DesignTarget['kind'][];
  /** Returns a plausible value that is more favorable, or `undefined` if the default played no part in the run. */
  findAlternative(component: DesignComponent, run: DesignRunMetrics): DesignSettingValue | undefined;
}

const findMetrics = ({ components }: DesignRunMetrics, name: string) =>
  components.find((one) => one.name === name);

/** We assume that a third party in the same Region could answer this fast. */
const FAST_THIRD_PARTY = external.settings.processingTime.param.parse('exp:20', 'the processing time');
const SHORT_VISIBILITY_TIMEOUT_MS = 1000;
const LONG_CLIENT_TIMEOUT_MS = 3_600_000;

const UNFAVORABLE_DEFAULTS: readonly UnfavorableDefault[] = [
  {
    setting: 'errors',
    targets: ['availability', 'latency', 'message-age', 'no-data-loss', 'survives'],
    findAlternative: ({ name, settings }, run) =>
      settings.errors !== 0 && findMetrics(run, name)?.errors ? 0 : undefined,
  },
  {
    setting: 'processingTime',
    targets: ['latency', 'mean-latency', 'availability', 'throughput'],
    findAlternative: ({ kind }) => (kind === 'external' ? FAST_THIRD_PARTY : undefined),
  },
  {
    setting: 'visibilityTimeout',
    targets: ['message-age'],
    findAlternative: ({ name }, run) => {
      const deliveries = run.calls.filter(({ from }) => from === name);
      if (deliveries.every(({ failed }) => failed === 0)) return undefined;
      const slowestJobsMs = deliveries.map(({ to }) => findMetrics(run, to)?.latency.max ?? 0);
      return Math.max(SHORT_VISIBILITY_TIMEOUT_MS, ...slowestJobsMs);
    },
  },
  {
    setting: 'timeout',
    targets: ['availability', 'throughput'],
    // A patient client would also hide an overload, so this applies only if nothing had to wait.
    findAlternative: ({ name }, { clients, components }) =>
      clients.some((client) => client.name === name && client.failed.timedOut > 0) &&
      components.every(({ waitedCount }) => waitedCount === 0)
        ? LONG_CLIENT_TIMEOUT_MS
        : undefined,
  },
];

/**
 * Makes each miss undetermined that disappears without the defaults that the author never wrote.
 *
 * @param options The options with which the trial was run.
 * @throws DesignTrialTimeoutError if `options.shouldAbort` returns true.
 */
export function withdrawMissesFromDefaults(
  trial: MultiSeedDesignTrial,
  options: DesignTrialOptions,
): MultiSeedDesignTrial {
  const { design, runs, targetResults } = trial;
  const suspects = design.components.flatMap((component) =>
    UNFAVORABLE_DEFAULTS.filter(({ setting }) => component.defaultedSettings.includes(setting)).flatMap(
      ({ setting, targets, findAlternative }) => {
        const value = findAlternative(component, runs[0]);
        if (value === undefined) return [];
        const [phrase] = listDefaultedSettingPhrases({ ...component, defaultedSettings: [setting] });
        const reason = `\`${phrase}\` on \`${component.name}\``;
        return {
          name: component.name,
          setting,
          value,
          doubt: { reason, targets, components: [component.name] },
        };
      },
    ),
  );
  const suspectsByResult = targetResults.map(({ target, isMetAsSimulated, isInDoubt }) =>
    isMetAsSimulated || isInDoubt
      ? []
      : suspects.filter(({ doubt }) => canDoubtAffectTarget(design, doubt, target)),
  );
  const changes = suspectsByResult.flat();
  if (changes.length === 0) return trial;
  const favorable: Design = {
    ...design,
    components: design.components.map((component) => {
      const values = changes
        .filter(({ name }) => name === component.name)
        .map(({ setting, value }) => [setting, value]);
      return { ...component, settings: { ...component.settings, ...Object.fromEntries(values) } };
    }),
  };
  const retried = runTrialForAllTargets(favorable, { ...options, seedCount: 1 }).targetResults;
  return {
    ...trial,
    targetResults: targetResults.map((result, i) => {
      const defaults = (suspectsByResult[i] ?? []).map(({ doubt }) => doubt.reason);
      return defaults.length > 0 && retried[i]?.isMetAsSimulated
        ? markUndetermined(
            result,
            `the miss depends on the assumed ${joinWithAnd(defaults)} (add your own figures)`,
          )
        : result;
    }),
  };
}
