import type { InjectedFault, RunConfig } from '@quorum/sim';
import {
  createPlaybackNarrator,
  createRunConfig,
  formatRunPath,
  getNodeStateAt,
  type Playback,
  PlaybackRecorder,
  recordPlayback,
  simulate,
} from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../src/infra/content-loader.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';

const scenarios = await loadScenarios();
const raft = scenarios.get('raft');
const leaderCrash = createRunConfig(raft, 'leader-crash', { seed: 7 });

const forkRunConfig = (
  config: RunConfig,
  atUs: number,
  faults: Omit<InjectedFault, 'atUs'>[],
): RunConfig => ({
  ...config,
  interventions: [...config.interventions, ...faults.map((fault) => ({ atUs, ...fault }))],
});

function readState(playback: Playback, id: string, atUs: number) {
  const node = requireDefined(
    playback.nodes.find((candidate) => candidate.id === id),
    id,
  );
  return requireDefined(getNodeStateAt(playback, node, atUs), `the state of ${id}`);
}

/** Serializes a value, and throws if JSON would change or lose any part of it. */
const stringifyLosslessly = (value: unknown): string =>
  JSON.stringify(value, (key, item) => {
    const isPlain =
      typeof item === 'object'
        ? item === null || Array.isArray(item) || Object.getPrototypeOf(item) === Object.prototype
        : typeof item !== 'function' && (typeof item !== 'number' || Number.isFinite(item));
    if (!isPlain) throw new Error(`${key} is not JSON data: ${String(item)}`);
    return item;
  });

describe.each(scenarios.ids)('%s', (id) => {
  const scenario = scenarios.get(id);

  test('every preset has a small JSON playback with node states and an unchanged trace', () => {
    for (const preset of sampleSweep(Object.keys(scenario.presets), 1)) {
      const config = createRunConfig(scenario, preset);
      const { playback } = recordPlayback(scenario, config);
      expect(stringifyLosslessly(playback).length, preset).toBeLessThan(2_000_000);
      expect(
        JSON.stringify(playback.events) === JSON.stringify(simulate(scenario, config).events),
        preset,
      ).toBe(true);
      const snapshots = playback.nodes.flatMap((node) => node.snapshots);
      expect(snapshots.length, preset).toBeGreaterThan(0);
      const shownText = JSON.stringify([snapshots.map(({ fields }) => fields), playback.logEntries]);
      expect(shownText.match(/undefined|NaN|\[object/), preset).toBeNull();
    }
  });

  test('a fork is identical up to the injected fault', () => {
    const original = recordPlayback(scenario, createRunConfig(scenario)).playback;
    const node = original.nodes.find(({ faults }) => faults.includes('crash'));
    const atUs = getElementOrThrow(original.events, original.events.length >> 1).at;
    const fault = node ? { fault: 'crash' as const, nodes: [node.id] } : { fault: 'heal' as const };
    const fork = recordPlayback(scenario, forkRunConfig(original.config, atUs, [fault])).playback;
    const sharedEvents = original.events.filter(({ at }) => at <= atUs);
    expect(fork.events.slice(0, sharedEvents.length)).toEqual(sharedEvents);
    expect(fork.events[sharedEvents.length]).toMatchObject({ at: atUs, kind: 'fault', ...fault });
  });
});

test('a client that stays down is still counted in the metrics', () => {
  const scenario = scenarios.get('timeout-retry');
  const crashed = createRunConfig(scenario, 'full-jitter', { settings: { inject: 'crash:c1:0' } });
  expect(simulate(scenario, crashed).metrics.answered_share).toBe(0.9);
});

describe('a Raft playback', () => {
  const { playback } = recordPlayback(raft, leaderCrash);

  test('keeps the uncommitted entry of a leader that crashes right after its election', () => {
    const elected = requireDefined(
      playback.keyMoments.find(({ text }) => text === 'n3 is now leader, term 2'),
      'the election',
    );
    const fork = recordPlayback(
      raft,
      forkRunConfig(leaderCrash, elected.at, [{ fault: 'crash', nodes: ['n3'] }]),
    ).playback;
    const { fields, log } = readState(fork, 'n3', elected.at + 50_000);
    expect(fields).toMatchObject({ Role: 'leader', Term: '2', 'Voted for': 'n3' });
    expect(log?.entries.at(-1)).toEqual({ label: 'no-op', group: 2, status: 'uncommitted' });
    expect(log?.entries[0]).toEqual({ label: 'no-op', group: 1, status: 'committed' });
    expect(fork.headline).toMatch(/^n2 takes over/);
  });

  test('has the body of every message, and describes events without the scenario', () => {
    const sends = playback.events.filter((event) => event.kind === 'send');
    for (const { id, type } of sends) expect(playback.messageBodies[id]).toMatchObject({ type });
    const first = getElementOrThrow(sends, 0);
    expect(createPlaybackNarrator(playback).describe(first)).toMatch(`${first.from} sends`);
  });

  test('a cut link drops messages in both directions, and only there, until the network heals', () => {
    const cut = forkRunConfig(leaderCrash, 0, [
      { fault: 'cut', from: ['n4'], to: ['n1'] },
      { fault: 'cut', from: ['n1'], to: ['n4'] },
    ]);
    const { events } = recordPlayback(raft, forkRunConfig(cut, 400_000, [{ fault: 'heal' }])).playback;
    const blockedIds = events.flatMap((event) =>
      event.kind === 'drop' && event.why === 'partition' ? [event.id] : [],
    );
    const blocked = events
      .filter((event) => event.kind === 'send')
      .filter(({ id }) => blockedIds.includes(id));
    expect(new Set(blocked.map(({ from, to }) => `${from}>${to}`))).toEqual(new Set(['n4>n1', 'n1>n4']));
    expect(blocked.every(({ at }) => at <= 400_000)).toBe(true);
  });

  test('survives a run that ends with an exception', () => {
    const recorder = new PlaybackRecorder();
    let checks = 0;
    const shouldAbort = () => ++checks > 5;
    expect(() => simulate(raft, leaderCrash, { inspector: recorder, shouldAbort })).toThrow();
    const partial = recorder.finishInterrupted(leaderCrash, 'It broke', [{ node: 'n1', text: 'last words' }]);
    expect(partial.events.slice(0, -1)).toEqual(playback.events.slice(0, partial.events.length - 1));
    expect(partial.events.at(-1)).toMatchObject({ kind: 'note', text: 'last words' });
    expect(partial.keyMoments.at(-1)).toEqual({
      at: partial.durationUs,
      kind: 'violation',
      text: 'It broke',
    });
  });

  test('a long run is sampled, and still ends in the final state', { tags: 'slow' }, () => {
    const long = recordPlayback(
      raft,
      createRunConfig(raft, 'leader-crash', { settings: { duration: '60000', think: '5' } }),
    ).playback;
    expect(long.truncationReason).toMatch('truncated');
    expect(long.nodes.flatMap(({ snapshots }) => snapshots).length).toBeLessThan(10_000);
    const { at, log } = readState(long, 'n1', long.durationUs);
    expect(at).toBeGreaterThan(long.durationUs - 1_000_000);
    expect(log?.entries).toHaveLength(40);
    expect(log?.firstIndex).toBeGreaterThan(100);
  });
});

describe('the path of a run', () => {
  function parsePath(path: string): RunConfig {
    const { pathname, searchParams } = new URL(path, 'http://localhost');
    const { preset, seed, ...settings } = Object.fromEntries(searchParams);
    return createRunConfig(scenarios.get(pathname.replace('/simulate/', '')), preset, {
      seed: Number(seed),
      settings,
    });
  }

  test('is readable', () => {
    const config = forkRunConfig(leaderCrash, 616_393, [{ fault: 'crash', nodes: ['n3'] }]);
    expect(formatRunPath(config, { atUs: 700_000, presets: raft.presets })).toBe(
      '/simulate/raft?preset=leader-crash&seed=7&inject=crash:n3:616.393&t=700',
    );
  });

  test('reproduces every preset and buggy variant, and every kind of fault', () => {
    const inject =
      'cut:n1>n2:1,partition:n1|@rest:2,heal::3,clock:n1+250x100:4,delay:exp(40)@n1:5,wipe:n2:6.001';
    const configs = scenarios.ids
      .map(scenarios.get)
      .flatMap((scenario) => [
        ...Object.keys(scenario.presets).flatMap((preset) => [
          createRunConfig(scenario, preset),
          createRunConfig(scenario, preset, { mutant: 'none' }),
        ]),
        ...Object.keys(scenario.mutants).map((mutant) => createRunConfig(scenario, undefined, { mutant })),
      ]);
    for (const config of [...configs, createRunConfig(raft, undefined, { settings: { inject } })])
      for (const presets of [undefined, scenarios.get(config.scenario).presets])
        expect(parsePath(formatRunPath(config, { presets }))).toEqual(config);
  });
});
