import { getElementOrThrow, getOrThrow } from '@quorum/util';
import { AppendSearchModel } from './append-machine.ts';
import { buildReadOperationMask, type HistorySearchModel, ModelTransitionCache } from './machine.ts';
import type { SequentialSpec } from './models.ts';
import type { HistoryOperation } from './operation.ts';
import type { RankedHistory } from './order.ts';
import { QueueSearchModel } from './queue-machine.ts';
import { RegisterSearchModel } from './register-machine.ts';

/** Creates the machine for one key. `times` gives the operations' endpoints when real-time order matters. */
export function createSingleKeySearchModel(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
  times?: RankedHistory,
): HistorySearchModel {
  if (model.name === 'queue') return new QueueSearchModel(ops, model, times);
  if (model.name === 'multi-register') {
    const states = new ModelTransitionCache(ops, model);
    return {
      initialState: 0,
      readOnlyFlags: buildReadOperationMask(ops, model),
      step: (state, index) => states.step(state, index),
      onPlace() {},
    };
  }
  return ops.some((op) => op.f === 'append')
    ? new AppendSearchModel(ops, model)
    : new RegisterSearchModel(ops, model);
}

/** Combines one machine per key into a single machine. */
export function createMultiKeySearchModel(
  ops: readonly HistoryOperation[],
  model: SequentialSpec,
): HistorySearchModel {
  const keys = new Map<string, HistoryOperation[]>();
  const indexInKey = new Int32Array(ops.length);
  for (const [i, op] of ops.entries()) {
    const keyOps = keys.get(op.key) ?? [];
    keys.set(op.key, keyOps);
    indexInKey[i] = keyOps.push(op) - 1;
  }
  const keyIndexes = new Map([...keys.keys()].map((key, i) => [key, i]));
  const keyIndexOfOp = Int32Array.from(ops, (op) => getOrThrow(keyIndexes, op.key));
  const machines = [...keys.values()].map((keyOps) => createSingleKeySearchModel(keyOps, model));
  if (machines.length === 1) return getElementOrThrow(machines, 0);
  const states: number[][] = [];
  const ids = new Map<string, number>();
  const internState = (state: number[]) => {
    const name = state.join();
    let stateId = ids.get(name);
    if (stateId === undefined) {
      stateId = states.push(state) - 1;
      ids.set(name, stateId);
    }
    return stateId;
  };
  // biome-ignore-start lint/style/noNonNullAssertion: Each search step indexes arrays sized by operation or key count.
  return {
    initialState: internState(machines.map((machine) => machine.initialState)),
    readOnlyFlags: buildReadOperationMask(ops, model),
    step(state, index) {
      const key = keyIndexOfOp[index]!;
      const before = states[state]!;
      const after = machines[key]!.step(before[key]!, indexInKey[index]!);
      return after < 0 ? -1 : after === before[key] ? state : internState(before.with(key, after));
    },
    onPlace: (index, direction) => machines[keyIndexOfOp[index]!]!.onPlace(indexInKey[index]!, direction),
  };
  // biome-ignore-end lint/style/noNonNullAssertion: See the start of the range.
}
