import { type Command, Option } from '@commander-js/extra-typings';
import { parseDistribution } from '@quorum/sim';
import { ISOLATION_LEVELS } from '@quorum/sim/checkers';
import {
  EFFICIENCY_CHALLENGE_SETTINGS,
  EFFICIENCY_CHALLENGES,
  hasEfficiencyChallengeSettings,
} from '../grader/maelstrom/efficiency.ts';
import { MAELSTROM_SERVICE_NAMES } from '../grader/maelstrom/services.ts';
import {
  BROADCAST_TOPOLOGIES,
  createMaelstromNodeIds,
  DEFAULT_MAELSTROM_SETTINGS,
  MAELSTROM_FAULT_KINDS,
  type MaelstromSettings,
} from '../grader/maelstrom/settings.ts';
import type { MaelstromWorkload } from '../grader/maelstrom/workload.ts';
import {
  createChoiceOption,
  createIntegerOption,
  parseChoice,
  parseInteger,
  UsageError,
} from './command-line.ts';

const MAX_NODES = 50;
const LATENCY_DISTRIBUTIONS = {
  constant: (meanMs: number) => `fixed:${meanMs}`,
  uniform: (meanMs: number) => `uniform:0:${2 * meanMs}`,
  exponential: (meanMs: number) => `exp:${meanMs}`,
};

/** Options have Maelstrom's names where it has them. `resolveMaelstromSettings` applies the defaults. */
export function defineMaelstromOptions(command: Command) {
  return command
    .option('-w, --workload <name>', 'the workload, as in Maelstrom (an alternative to maelstrom/<workload>)')
    .option('--bin <file>', 'the program to run, as in Maelstrom (an alternative to a command after --)')
    .addOption(
      createChoiceOption(
        '--challenge <name>',
        'use the settings of a Gossip Glomers broadcast challenge, and fail if its efficiency targets are missed',
        EFFICIENCY_CHALLENGES,
      ),
    )
    .option('--nodes <names>', 'a comma-separated list of node names (default: n1,n2,n3,n4,n5)', parseNodeIds)
    .addOption(
      createIntegerOption(
        '--node-count <n>',
        'number of nodes, named from n0; overrides --nodes',
        1,
        MAX_NODES,
      ),
    )
    .option('--concurrency <n>', 'number of clients (default: 1n, which means one per node)')
    .option('--rate <n>', 'requests per second, or 0 for none (default: 5)', (text) =>
      parseNumber(text, '--rate', 0, 100_000),
    )
    .addOption(
      createIntegerOption('--time-limit <seconds>', 'how long to send requests (default: 60)', 1, 600),
    )
    .addOption(
      createIntegerOption('--recovery <seconds>', 'quiet time before the final reads (default: 10)', 0, 600),
    )
    .addOption(
      createIntegerOption(
        '--timeout <ms>',
        'client timeout (default: 5000, or 1000 for lin-kv, and at least ten times the latency)',
        1,
        600_000,
      ),
    )
    .option('--latency <ms>', 'one-way latency, or a distribution such as exp:20 (default: 0)')
    .addOption(
      createChoiceOption(
        '--latency-dist <name>',
        'the distribution whose mean is --latency (default: constant)',
        ['constant', 'uniform', 'exponential'],
      ),
    )
    .option(
      '--nemesis <faults>',
      `a comma-separated list of ${MAELSTROM_FAULT_KINDS.join(', ')} (default: none)`,
      (list) =>
        splitList(list).map((fault) => parseChoice(fault, '--nemesis', ['none', ...MAELSTROM_FAULT_KINDS])),
    )
    .option(
      '--nemesis-interval <seconds>',
      'about how long each fault, and each gap between faults, lasts (default: 10)',
      (text) => parseNumber(text, '--nemesis-interval', 0.1, 600),
    )
    .option(
      '--availability <share>',
      'the fraction of requests that must succeed, such as 0.9, or `total` for all',
      parseAvailability,
    )
    .addOption(
      createChoiceOption(
        '--topology <name>',
        'the topology for broadcast (default: grid)',
        BROADCAST_TOPOLOGIES,
      ),
    )
    .option(
      '--consistency-models <levels>',
      `a comma-separated list of ${ISOLATION_LEVELS.join(', ')} (default: strict-serializable)`,
      (list) => splitList(list).map((level) => parseChoice(level, '--consistency-models', ISOLATION_LEVELS)),
    )
    .addOption(
      createIntegerOption(
        '--key-count <n>',
        'keys in use at a time, for transactions and kafka (default: 10)',
        1,
        1000,
      ),
    )
    .addOption(
      createIntegerOption(
        '--max-writes-per-key <n>',
        'writes after which a key is replaced (default: 16)',
        1,
        10_000,
      ),
    )
    .addOption(
      createIntegerOption('--max-txn-length <n>', 'maximum operations in a transaction (default: 4)', 1, 100),
    )
    .addOption(
      createIntegerOption(
        '--max-messages <n>',
        `abort the run after this many messages (default: ${DEFAULT_MAELSTROM_SETTINGS.maxMessages})`,
        1,
        5_000_000,
      ),
    )
    .addOption(createIntegerOption('--seed <n>', "the seed for the first run's faults (default: 1)", 0, 1e9))
    .addOption(
      createIntegerOption(
        '--seeds <n>',
        'number of runs, stopping at the first failure (default: 1)',
        1,
        1000,
      ),
    )
    .addOption(
      createIntegerOption('--test-count <n>', "Maelstrom's name for --seeds", 1, 1000).conflicts('seeds'),
    )
    .addOption(
      createChoiceOption('--format <format>', 'output format', ['text', 'json']).default('text' as const),
    )
    .addOption(new Option('--json', 'same as --format json').implies({ format: 'json' }))
    .option(
      '--diagram <file>',
      'where to save a diagram of the last run (default for text output: maelstrom-<workload>.png)',
    )
    .option('--logs <folder>', "save each node's stderr from the last run")
    .option('--log-stderr', "print each node's stderr during the run")
    .option('--log-net-send', 'print each message when it is sent')
    .option('--log-net-recv', 'print each message when it is received')
    .option('--out <file>', 'write to a file instead of stdout');
}

export type MaelstromOptions = ReturnType<ReturnType<typeof defineMaelstromOptions>['opts']>;

const splitList = (list: string) => list.split(',').map((item) => item.trim());

function parseNumber(text: string, name: string, min: number, max: number): number {
  const value = text.trim() === '' ? Number.NaN : Number(text);
  if (value >= min && value <= max) return value;
  throw new UsageError(`${name} must be a number from ${min} to ${max}; got \`${text.slice(0, 40)}\`.`);
}

/** A node's name is its address and the name of its log file, so it must be safe as both. */
function parseNodeIds(list: string): string[] {
  const names = splitList(list);
  const isValid = (name: string) =>
    /^[a-z][\w-]{0,19}$/i.test(name) &&
    !/^c\d+$/.test(name) &&
    !MAELSTROM_SERVICE_NAMES.some((service) => service === name);
  if (names.length <= MAX_NODES && new Set(names).size === names.length && names.every(isValid)) return names;
  throw new UsageError(
    `--nodes must list up to ${MAX_NODES} distinct names, such as n1,n2,n3, that aren't the names of clients (c1) or services (lin-kv); got \`${list.slice(0, 40)}\`.`,
  );
}

/** `--latency` is either a mean, to which `--latency-dist` gives a shape, or a complete distribution. */
function parseLatency(latency: string, shape: keyof typeof LATENCY_DISTRIBUTIONS | undefined) {
  const distribution = parseDistribution(latency, '--latency', 10_000);
  if (shape === undefined) return distribution;
  if (!distribution.text.startsWith('fixed:'))
    throw new UsageError(
      `With --latency-dist, --latency must be a number of milliseconds; got \`${distribution.text}\`.`,
    );
  return parseDistribution(LATENCY_DISTRIBUTIONS[shape](distribution.mean));
}

function parseAvailability(text: string): number {
  const share = text === 'total' ? 1 : Number(text);
  if (share >= 0 && share <= 1) return share;
  throw new UsageError(
    `--availability must be \`total\` or a number from 0 to 1; got \`${text.slice(0, 40)}\`.`,
  );
}

/** Accepts a count, or a multiple of the node count such as `2n`. */
function parseConcurrency(text: string, nodeCount: number): number {
  const perNode = /^([1-9]\d?)n$/.exec(text);
  return perNode ? Number(perNode[1]) * nodeCount : parseInteger(text, '--concurrency', 1, 1000);
}

/**
 * Fills in the defaults for the options that were not given.
 *
 * @throws UsageError or InvalidInputError for an invalid `--concurrency` or `--latency`, or for options that
 * contradict `--challenge`.
 */
export function resolveMaelstromSettings(
  workload: MaelstromWorkload,
  options: Partial<MaelstromOptions> = {},
): MaelstromSettings {
  const { challenge } = options;
  const defaults = {
    ...DEFAULT_MAELSTROM_SETTINGS,
    ...workload.defaults,
    ...(challenge && EFFICIENCY_CHALLENGE_SETTINGS),
  };
  const nodeIds = options.nodeCount
    ? createMaelstromNodeIds(options.nodeCount)
    : (options.nodes ?? defaults.nodeIds);
  const latency = parseLatency(options.latency ?? defaults.latency, options.latencyDist);
  const faults = options.nemesis ?? defaults.nemesis;
  const settings: MaelstromSettings = {
    seed: options.seed ?? defaults.seed,
    nodeIds,
    clients: parseConcurrency(options.concurrency ?? '1n', nodeIds.length),
    rate: options.rate ?? defaults.rate,
    loadMs: options.timeLimit === undefined ? defaults.loadMs : 1000 * options.timeLimit,
    recoveryMs: options.recovery === undefined ? defaults.recoveryMs : 1000 * options.recovery,
    timeoutMs: options.timeout ?? Math.max(defaults.timeoutMs, Math.min(100_000, 10 * latency.mean)),
    latency: latency.text,
    // A single node has no links, so pausing it is the only possible fault.
    nemesis: MAELSTROM_FAULT_KINDS.filter(
      (fault) => faults.includes(fault) && (nodeIds.length > 1 || fault === 'pause'),
    ),
    nemesisIntervalMs: options.nemesisInterval ? 1000 * options.nemesisInterval : defaults.nemesisIntervalMs,
    availability: options.availability ?? defaults.availability,
    topology: options.topology ?? defaults.topology,
    isolationLevels: options.consistencyModels ?? defaults.isolationLevels,
    keyCount: options.keyCount ?? defaults.keyCount,
    maxWritesPerKey: options.maxWritesPerKey ?? defaults.maxWritesPerKey,
    maxTransactionLength: options.maxTxnLength ?? defaults.maxTransactionLength,
    maxMessages: options.maxMessages ?? defaults.maxMessages,
    challenge,
  };
  if (challenge && !(workload.hasEfficiencyTargets && hasEfficiencyChallengeSettings(settings)))
    throw new UsageError(
      '--challenge applies only to maelstrom/broadcast with 25 nodes, 25 clients, --rate 100, --time-limit 20, --latency 100 and no faults. It sets all of these, so leave those options out.',
    );
  return settings;
}
