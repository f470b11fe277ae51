import type { InjectedFault, RunConfig } from '@quorum/sim';
import { createRandomStream, createRunConfig, simulate, validateAndResolveRunConfig } from '@quorum/sim';
import { exploreStateSpace, generateRandomFaults } from '@quorum/sim/exploration';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type AccountAggregate,
  applyAccountEvent,
  createInitialEventLog,
  EMPTY_ACCOUNT,
  type StoredAccountEvent,
  upcastEvent,
} from '../../../scenarios/event-sourcing/domain.ts';
import type { EventSourcingParams } from '../../../scenarios/event-sourcing/params.ts';
import eventSourcing from '../../../scenarios/event-sourcing/scenario.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

function checkRuns(configs: Iterable<RunConfig>) {
  const failures: string[] = [];
  let runs = 0;
  for (const config of configs) {
    const run = simulate(eventSourcing, config, { traceLimit: 0 });
    runs++;
    const violations = listViolatedGuarantees(run);
    if (violations.length > 0) failures.push(`${JSON.stringify(config)}: ${violations.join('; ')}`);
  }
  expect(failures.slice(0, 5)).toEqual([]);
  return runs;
}

/** Yields the base run with each node crashed at each event time, both permanently and with a restart. */
function* generateCrashConfigs(preset: string, settings: Record<string, string>): Generator<RunConfig> {
  const base = simulate(eventSourcing, createRunConfig(eventSourcing, preset, { settings }));
  const end = eventSourcing.presentation.window?.(base)?.to ?? base.durationUs;
  const nodes = base.actors.filter((a) => eventSourcing.presentation.lanes.includes(a.role)).map((a) => a.id);
  for (const atUs of new Set(base.events.map((e) => e.at)))
    for (const node of atUs <= end ? nodes : []) {
      const crash: InjectedFault = { atUs, fault: 'crash', nodes: [node] };
      yield createRunConfig(eventSourcing, preset, { settings, interventions: [crash] });
      const restart: InjectedFault = { atUs: atUs + 90_000, fault: 'restart', nodes: [node] };
      yield createRunConfig(eventSourcing, preset, { settings, interventions: [crash, restart] });
    }
}

/** Messages are duplicated and reordered throughout the run. */
const UNRELIABLE_NETWORK = { duplicate: '0.3', faults: 'reorder:0.4x60:0' };

describe('a crash at any point loses no event, applies none twice, and violates no invariant', () => {
  it.each([
    ['append-and-project', {}],
    ['append-and-project', { ...UNRELIABLE_NETWORK, checkpointEvery: '4' }],
    ['concurrency-conflict', UNRELIABLE_NETWORK],
    ['replay', UNRELIABLE_NETWORK],
    ['snapshot', { history: '12', operations: '2', faults: 'none' }],
    ['store-crash', { ...UNRELIABLE_NETWORK, gap: '5' }],
  ])('%s %j', { tags: 'slow' }, (preset, settings) => {
    expect(checkRuns(generateCrashConfigs(preset, settings as Record<string, string>))).toBeGreaterThan(300);
  });

  it('tolerates random faults from its fault model, with several streams, snapshots, replays, and slow disks', () => {
    const seeds = chooseSweepSize({ quick: 20, full: 300 });
    const rng = createRandomStream(7, 'event sourcing');
    const pick = (...list: readonly string[]): string => list[Math.floor(rng() * list.length)] as string;
    function* generateRandomConfigs(): Generator<RunConfig> {
      for (let seed = 1; seed <= seeds; seed++) {
        const settings = {
          mailer: pick('on', 'off'),
          snapshotEvery: pick('0', '1', '3'),
          clients: pick('2', '4'),
          handlers: pick('1', '2', '3'),
          accounts: pick('1', '3'),
          operations: '3',
          history: pick('1', '6'),
          oldHistory: pick('on', 'off'),
          rebuildAt: pick('0', '300'),
          checkpointEvery: pick('1', '5', '20'),
          disk: pick('uniform:1:3', 'exp:15'),
          apply: pick('fixed:0', 'uniform:4:10'),
          attempts: pick('1', '5'),
          loss: pick('0', '0.15'),
          duplicate: '0.2',
        };
        const baseConfig = createRunConfig(eventSourcing, 'append-and-project', { seed, settings });
        yield { ...baseConfig, interventions: generateRandomFaults(eventSourcing, baseConfig, seed, 8) };
      }
    }
    expect(checkRuns(generateRandomConfigs())).toBe(seeds);
  });
});

/** This configuration is small and has no delays, so that every interleaving can be explored. */
const TINY = {
  clients: '2',
  handlers: '2',
  operations: '1',
  withdraw: '1',
  amount: 'fixed:60',
  reads: 'off',
  think: 'fixed:0',
  apply: 'fixed:0',
  readEvent: '0',
  checkpointEvery: '2',
};

describe('exhaustive exploration', () => {
  it('two concurrent commands, one crash, and one duplicate violate no guaranteed property', {
    tags: 'slow',
  }, () => {
    const result = exploreStateSpace(
      eventSourcing,
      createRunConfig(eventSourcing, 'append-and-project', { settings: TINY }),
      {
        timers: 4,
        crashes: 1,
        duplicates: 1,
        states: 40_000,
      },
    );
    expect(result.violation).toBeUndefined();
    expect(result.properties).toEqual(expect.arrayContaining(['no overdrafts', 'safe checkpoints']));
  });

  it.each([
    ['no-expected-version', 'no overdrafts', { timers: 2 }],
    ['retries-without-revalidating', 'no overdrafts', { timers: 2 }],
    ['overwrites', 'append-only log', { timers: 2 }],
    ['responds-before-append', 'responses match the log', { timers: 2 }],
    ['double-applies', 'projections match the log', { timers: 2, crashes: 1 }],
    ['checkpoint-first', 'safe checkpoints', { timers: 2 }],
    ['no-command-deduplication', 'idempotent commands', { timers: 1, duplicates: 1 }],
  ])('finds a shortest counterexample for mutant %s: %s', (mutant, property, bounds) => {
    const amount = mutant === 'no-command-deduplication' ? 'fixed:20' : 'fixed:60';
    const apply = mutant === 'checkpoint-first' ? 'fixed:1' : 'fixed:0';
    const settings = { ...TINY, amount, apply };
    const config = { ...createRunConfig(eventSourcing, 'append-and-project', { settings }), mutant };
    const { violation } = exploreStateSpace(eventSourcing, config, { depth: 16, ...bounds });
    expect(violation?.property).toBe(property);
    // The counterexample is an ordinary run config, so running it reproduces the violation.
    expect(
      listViolatedGuarantees(simulate(eventSourcing, violation?.runConfig as RunConfig)).join(),
    ).toContain(property);
  });
});

describe('the domain', () => {
  const resolveParams = (settings: Record<string, string>) =>
    validateAndResolveRunConfig(eventSourcing, createRunConfig(eventSourcing, undefined, { settings }))
      .params as unknown as EventSourcingParams;
  const fold = (log: readonly StoredAccountEvent[], from: AccountAggregate = EMPTY_ACCOUNT) =>
    log.map(upcastEvent).reduce(applyAccountEvent, from);

  it('folding from any snapshot gives the same state as folding all events', () => {
    const event = fc.record({
      old: fc.boolean(),
      euros: fc.integer({ min: -500, max: 500 }),
      declined: fc.boolean(),
    });
    fc.assert(
      fc.property(fc.array(event, { maxLength: 30 }), fc.nat(), (events, cut) => {
        const log = events.map(({ old, euros, declined }, i): StoredAccountEvent => {
          const envelope = { position: i + 1, stream: 'A', version: i + 1, command: `x-${i}`, at: i };
          if (old) return { ...envelope, schema: 1, type: 'Moved', euros };
          const type = declined ? 'Declined' : euros < 0 ? 'Withdrawn' : 'Deposited';
          return { ...envelope, schema: 2, type, cents: Math.abs(euros) * 100 };
        });
        const at = cut % (log.length + 1);
        const snapshot = JSON.parse(JSON.stringify(fold(log.slice(0, at)))) as AccountAggregate;
        expect(fold(log.slice(at), snapshot)).toEqual(fold(log));
      }),
    );
  });

  it.each([1, 2, 7, 60])('%i events in schema v1 fold to the same state as in schema v2', (history) => {
    const settings = { history: String(history), readEvent: '0' };
    const [old, current] = ['on', 'off'].map((oldHistory) =>
      createInitialEventLog(resolveParams({ ...settings, oldHistory })),
    );
    expect(old?.every((e) => e.schema === 1)).toBe(true);
    expect(fold(old ?? [])).toEqual(fold(current ?? []));
    expect(fold(current ?? []).cents).toBe(10_000);
  });
});

describe('presets', () => {
  const getMetrics = (preset: string, settings: Record<string, string> = {}, mutant?: string) =>
    simulate(eventSourcing, {
      ...createRunConfig(eventSourcing, preset, { settings }),
      ...(mutant && { mutant }),
    }).metrics;

  it('conflicting commands are retried, and the third withdrawal is declined', () => {
    expect(getMetrics('concurrency-conflict')).toMatchObject({
      conflicts: 3,
      declined: 1,
      lowest_balance: 20,
    });
    expect(getMetrics('concurrency-conflict', {}, 'retries-without-revalidating').lowest_balance).toBe(-20);
  });
  it('a replay folds every event once more in each projection and mails nothing', () => {
    expect(getMetrics('replay')).toMatchObject({ replayed: 12, mails: 3, mailed_twice: 0 });
    // Idempotency keys derived from the event prevent duplicates for as long as the provider remembers them.
    expect(getMetrics('replay', { idempotencyKeyTtl: '60' }, 'replay-resends-emails').mailed_twice).toBe(3);
    expect(getMetrics('replay', { idempotencyKeyTtl: '1000000' }, 'replay-resends-emails').mailed_twice).toBe(
      0,
    );
  });
  it('a snapshot reduces the events read, and losing it only causes a full read', () => {
    const { most_read, tail_read } = getMetrics('snapshot');
    expect(most_read).toBeGreaterThan(40);
    expect(tail_read).toBeLessThanOrEqual(2);
  });
  it('waiting for the version prevents stale reads', () => {
    expect(getMetrics('projection-lag').stale_reads).toBe(3);
    expect(getMetrics('projection-lag', { wait: 'on' }).stale_reads).toBe(0);
  });
  it('events are redelivered after the projection crashes', () => {
    expect(getMetrics('projection-crash').delivered_again).toBeGreaterThan(1);
  });
});

describe('invalid parameters', () => {
  it.each([
    [{ idempotencyKeyTtl: '100' }, /idempotencyKeyTtl \(100 ms\) .* requires mailer=on/],
    [
      { history: '60', readEvent: '2' },
      /timeout \(80 ms\) must be longer than the time to read a whole stream/,
    ],
    [{ amount: 'fixed:2000' }, /Invalid amount .*: the values must be from 0 to 1000/],
    [{ opening: '0' }, /opening must be a whole number from 10 to 10000/],
    [{ faults: 'crash:mailer:10' }, /Unknown node `mailer`/],
  ])('%j', (set, message) => {
    expect(() =>
      simulate(
        eventSourcing,
        createRunConfig(eventSourcing, undefined, { settings: set as Record<string, string> }),
      ),
    ).toThrow(message);
  });
});
