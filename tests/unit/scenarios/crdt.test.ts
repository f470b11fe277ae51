import { createRunConfig, simulate } from '@quorum/sim';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  CRDT_DEFINITIONS,
  type CrdtDefinition,
  type CrdtState,
  type CrdtTypeName,
  type CrdtVersionVector,
  formatCrdtUpdateId,
  joinVersionVectors,
} from '../../../scenarios/crdt/data-types.ts';
import crdt from '../../../scenarios/crdt/scenario.ts';
import {
  type CrdtUpdateRegistry,
  computeExpectedCrdtValue,
  type RegisteredCrdtUpdate,
} from '../../../scenarios/crdt/spec.ts';
import { listViolatedGuarantees } from '../../support/simulation/guarantees.ts';

type Settings = Record<string, string>;
const runPreset = (preset: string, settings: Settings = {}, seed?: number) =>
  simulate(crdt, createRunConfig(crdt, preset, { settings, ...(seed !== undefined && { seed }) }));

/** Each generated step is an update at one of these replicas or a merge between two of them. */
const IDS = ['r1', 'r2', 'r3'] as const;
const stepArbitrary = fc.oneof(
  fc.record({
    do: fc.constant('update' as const),
    at: fc.nat(2),
    f: fc.boolean(),
    arg: fc.integer({ min: 1, max: 3 }),
    time: fc.integer({ min: 1, max: 4 }),
  }),
  fc.record({ do: fc.constant('merge' as const), to: fc.nat(2), from: fc.nat(2) }),
);
const stepsArbitrary = fc.array(stepArbitrary, { maxLength: 40 });
type Steps = typeof stepsArbitrary extends fc.Arbitrary<infer S> ? S : never;

interface ReplicaSnapshot {
  data: CrdtState;
  versions: CrdtVersionVector;
  seen: readonly number[];
}

const OPERATION_NAMES = {
  'g-counter': ['inc', 'inc'],
  'pn-counter': ['inc', 'dec'],
  'or-set': ['add', 'remove'],
  'lww-register': ['write', 'write'],
} as const;

/** Applies the steps and returns every intermediate state and all updates. */
function applySteps(
  type: CrdtTypeName,
  steps: Steps,
  definition: CrdtDefinition<CrdtState> = CRDT_DEFINITIONS[type],
): { states: ReplicaSnapshot[]; all: CrdtUpdateRegistry } {
  const replicas: ReplicaSnapshot[] = IDS.map(() => ({
    data: definition.initialState,
    versions: {},
    seen: [],
  }));
  const states: ReplicaSnapshot[] = [...replicas];
  const registry: Record<number, RegisteredCrdtUpdate> = {};
  let op = 0;
  for (const step of steps) {
    if (step.do === 'update') {
      const by = IDS[step.at]!;
      const local = replicas[step.at]!;
      const n = (local.versions[by] ?? 0) + 1;
      const f = OPERATION_NAMES[type][step.f ? 0 : 1];
      const arg =
        type === 'or-set' ? 'abc'[step.arg - 1]! : type === 'lww-register' ? `v${op + 1}` : step.arg;
      // As in the protocol, a write is timestamped later than the one it replaces.
      const latest = 'latest' in local.data ? local.data.latest : null;
      const time = Math.max(step.time, latest ? latest.time + 1 : 0);
      const update: RegisteredCrdtUpdate = {
        operationId: ++op,
        f,
        arg,
        dot: formatCrdtUpdateId(by, n),
        by,
        time,
        observedOps: local.seen,
      };
      registry[op] = update;
      replicas[step.at] = {
        data: definition.update(local.data, update),
        versions: { ...local.versions, [by]: n },
        seen: [...local.seen, op],
      };
      states.push(replicas[step.at]!);
    } else {
      const local = replicas[step.to]!;
      const remote = replicas[step.from]!;
      replicas[step.to] = {
        data: definition.merge(local.data, remote.data),
        versions: joinVersionVectors(local.versions, remote.versions),
        seen: [...new Set([...local.seen, ...remote.seen])],
      };
      states.push(replicas[step.to]!);
    }
  }
  return { states, all: registry };
}

/** Compares two states, ignoring the order of their keys. */
const areStatesEqual = (a: CrdtState, b: CrdtState) => toCanonicalJson(a) === toCanonicalJson(b);
const toCanonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_key, v: unknown) =>
    v !== null && typeof v === 'object' && !Array.isArray(v)
      ? Object.fromEntries(Object.entries(v).sort(([a], [b]) => (a < b ? -1 : 1)))
      : v,
  );

const types = Object.keys(CRDT_DEFINITIONS) as CrdtTypeName[];
const pickStates = (
  steps: Steps,
  type: CrdtTypeName,
  at: readonly number[],
  definition?: CrdtDefinition<CrdtState>,
) => {
  const { states, all: registry } = applySteps(type, steps, definition);
  return { all: registry, picked: at.map((i) => states[i % states.length]!) };
};
const indexesArbitrary = fc.tuple(fc.nat(), fc.nat(), fc.nat());

describe.each(types)('%s is a join semilattice', (type) => {
  const { merge, delta, value } = CRDT_DEFINITIONS[type];
  it('merge is commutative, associative, and idempotent on all reachable states', () => {
    fc.assert(
      fc.property(stepsArbitrary, indexesArbitrary, (steps, at) => {
        const [a, b, c] = pickStates(steps, type, at).picked.map((snapshot) => snapshot.data) as [
          CrdtState,
          CrdtState,
          CrdtState,
        ];
        return (
          areStatesEqual(merge(a, b), merge(b, a)) &&
          areStatesEqual(merge(merge(a, b), c), merge(a, merge(b, c))) &&
          areStatesEqual(merge(a, a), a) &&
          areStatesEqual(merge(merge(a, b), b), merge(a, b))
        );
      }),
      { numRuns: 300 },
    );
  });

  it('every reachable state has the value that the specification gives for its updates', () => {
    fc.assert(
      fc.property(stepsArbitrary, (steps) => {
        const { states, all: registry } = applySteps(type, steps);
        return states.every(
          (snapshot) => value(snapshot.data) === computeExpectedCrdtValue(type, snapshot.seen, registry),
        );
      }),
      { numRuns: 300 },
    );
  });

  it('merging a delta into its base equals merging the full state', () => {
    fc.assert(
      fc.property(stepsArbitrary, indexesArbitrary, (steps, at) => {
        const [a, b, older] = pickStates(steps, type, at).picked as [
          ReplicaSnapshot,
          ReplicaSnapshot,
          ReplicaSnapshot,
        ];
        // A delta must also work for a replica that is ahead of its base.
        const ahead = {
          data: merge(a.data, older.data),
          versions: joinVersionVectors(a.versions, older.versions),
        };
        return [older, ahead].every((to) =>
          areStatesEqual(merge(to.data, delta(b.data, older.versions, b.versions)), merge(to.data, b.data)),
        );
      }),
      { numRuns: 300 },
    );
  });
});

describe('the merge laws catch broken merges', () => {
  const withMerge = (
    type: CrdtTypeName,
    merge: CrdtDefinition<CrdtState>['merge'],
  ): CrdtDefinition<CrdtState> => ({ ...CRDT_DEFINITIONS[type], merge });
  const addingCounter = withMerge('g-counter', (a, b) => {
    const slots: Record<string, number> = { ...('inc' in a ? a.inc : {}) };
    for (const [by, n] of Object.entries('inc' in b ? b.inc : {})) slots[by] = (slots[by] ?? 0) + n;
    return { inc: slots };
  });
  const noTieBreakRegister = withMerge('lww-register', (a, b) => {
    if (!('latest' in a) || !('latest' in b) || !b.latest) return a;
    return !a.latest || b.latest.time > a.latest.time ? b : a;
  });
  it.each([
    [
      'Addition is not idempotent',
      'g-counter',
      addingCounter,
      (k: CrdtDefinition<CrdtState>, a: CrdtState) => areStatesEqual(k.merge(a, a), a),
    ],
    [
      'keeping one’s own in a tie is not commutative',
      'lww-register',
      noTieBreakRegister,
      (k: CrdtDefinition<CrdtState>, a: CrdtState, b: CrdtState) =>
        areStatesEqual(k.merge(a, b), k.merge(b, a)),
    ],
  ] as const)('%s', (_name, type, definition, law) => {
    const result = fc.check(
      fc.property(stepsArbitrary, indexesArbitrary, (steps, at) => {
        const [a, b] = pickStates(steps, type, at, definition).picked as [
          ReplicaSnapshot,
          ReplicaSnapshot,
          ReplicaSnapshot,
        ];
        return law(definition, a.data, b.data);
      }),
      { numRuns: 500 },
    );
    expect(result.failed).toBe(true);
  });
});

describe('deltas', () => {
  it('converge like full states while sending fewer bytes', () => {
    for (const preset of ['g-counter', 'or-set', 'lww-register'])
      for (const seed of [1, 2, 3]) {
        const fullState = runPreset(preset, { faults: 'none' }, seed);
        const delta = runPreset(preset, { faults: 'none', sync: 'delta' }, seed);
        expect(listViolatedGuarantees(fullState)).toEqual([]);
        expect(listViolatedGuarantees(delta)).toEqual([]);
        expect(delta.metrics.updates).toBe(fullState.metrics.updates);
        expect(delta.metrics.state_bytes).toBeLessThan(fullState.metrics.state_bytes! * 0.75);
      }
  });

  it.each(['g-counter', 'pn-counter', 'or-set', 'lww-register'])(
    '%s tolerates loss, duplication, reordering, and crashes',
    (preset) => {
      const violations: string[] = [];
      for (let seed = 1; seed <= 60; seed++)
        violations.push(
          ...listViolatedGuarantees(
            runPreset(
              preset,
              {
                sync: 'delta',
                loss: '0.2',
                duplicate: '0.3',
                faults:
                  'reorder:0.4x120:0,slow-disk:exp(6)@n2:0,crash:n2:240,restart:n2:380,crash:n3:410,restart:n3:560,clock:n1-300:200',
              },
              seed,
            ),
          ),
        );
      expect(violations.slice(0, 3)).toEqual([]);
    },
  );
});

describe('tombstones', () => {
  it('are collected only once every replica has them', () => {
    const runUntilSettled = (set: Settings) => {
      const run = runPreset(
        'or-set',
        { ...set, think: 'uniform:20:60', duration: '2500', settle: '1800' },
        1,
      );
      expect(listViolatedGuarantees(run)).toEqual([]);
      return run;
    };
    const uncollected = runUntilSettled({ collect: 'off', faults: 'none' });
    const collected = runUntilSettled({ faults: 'none' });
    expect(collected.observedProperties['a tombstone is garbage-collected']).toBe(true);
    expect(collected.metrics.state_bytes).toBeLessThan(uncollected.metrics.state_bytes! / 2);
    // A replica that is down has not seen the removes and could resurrect the elements.
    const replicaDown = runUntilSettled({ faults: 'crash:n4:5' });
    expect(replicaDown.observedProperties['a tombstone is garbage-collected']).toBe(false);
  });
});

describe('presets', () => {
  it('each preset shows the behavior that it describes', () => {
    expect(runPreset('g-counter').metrics).toMatchObject({ excess: 0, lost: 0 });
    expect(runPreset('pn-counter').metrics.lowest).toBeLessThan(0);
    expect(runPreset('or-set').metrics.add_wins).toBeGreaterThan(0);
    expect(runPreset('lww-register').metrics.overwritten).toBeGreaterThan(0);
    expect(runPreset('wrong-merge').metrics.excess).toBeGreaterThan(0);
    expect(runPreset('replica-lost').metrics.excess).toBeLessThanOrEqual(0);
  });
});

describe('invalid parameters', () => {
  it.each([
    [{ settle: '2000' }, /settle \(2000 ms\) must be shorter than duration/],
    [{ floor: 'on' }, /requires type=pn-counter, not g-counter/],
    [{ type: 'gcounter' }, /valid value for `type`\. Use g-counter, pn-counter, or-set, or lww-register/],
    [{ nodes: '1000' }, /nodes must be a whole number from 2 to 8/],
  ])('rejects %j', (set, message) => {
    expect(() => runPreset('g-counter', set as Settings)).toThrow(message);
  });
});
