import { getElementOrThrow } from '@quorum/util';
import { createSequentialSpec, type HistoryOperation, type SequentialSpecName } from '../checkers.ts';
import { createRandomStream } from '../random.ts';
import type { OperationValue } from '../trace.ts';

/** By default, there is one key, every written value is unique and every outcome is known. */
export interface SyntheticHistoryOptions {
  readonly model: SequentialSpecName;
  readonly count: number;
  readonly processes: number;
  readonly seed: number;
  readonly keys?: number;
  /** The number of distinct values that are written. */
  readonly values?: number;
  /** The fraction of operations with an unknown outcome. Half of them take effect. */
  readonly unknown?: number;
  /** The fraction of reads that return the value from before the last write. */
  readonly stale?: number;
  /** The maximum duration of an operation. Gaps between operations last up to a quarter of it. */
  readonly length?: number;
}

/**
 * Generates a history by executing each operation at a random moment between its invocation and return. It is
 * linearizable by construction unless `stale` is set.
 */
export function generateSyntheticHistory(options: SyntheticHistoryOptions): HistoryOperation[] {
  const {
    model: name,
    count,
    processes,
    seed,
    keys = 1,
    values,
    unknown = 0,
    stale = 0,
    length = 80,
  } = options;
  const model = createSequentialSpec(name);
  const random = createRandomStream(seed, 'history');
  const randomBelow = (n: number) => Math.floor(random() * n);
  const idleSince = new Array<number>(processes).fill(0);
  const isTextModel = name === 'map';
  const planned = Array.from({ length: count }, (_, i) => {
    const process = idleSince.indexOf(Math.min(...idleSince));
    const invoke = getElementOrThrow(idleSince, process) + 1 + randomBelow(length / 4);
    const end = invoke + randomBelow(length);
    idleSince[process] = end;
    const number = values === undefined ? i + 1 : 1 + randomBelow(values);
    const f = getElementOrThrow(model.functions, randomBelow(model.functions.length));
    return {
      op: i + 1,
      process: `p${process}`,
      f,
      key: `k${randomBelow(keys)}`,
      value: (isTextModel ? `(${number})` : number) as OperationValue,
      outcome: random() < unknown ? ('unknown' as const) : ('ok' as const),
      invoke,
      return: end,
      effect: invoke + random() * (end - invoke),
      happens: random() < 0.5,
      old: random() < stale,
    };
  });
  const objects = new Map<
    string,
    { state: OperationValue; before: OperationValue; waiting: OperationValue[]; taken: number }
  >();
  for (const op of [...planned].sort((a, b) => a.effect - b.effect)) {
    const object = objects.get(op.key) ?? {
      state: model.initial,
      before: model.initial,
      waiting: [],
      taken: 0,
    };
    objects.set(op.key, object);
    const happens = op.outcome === 'ok' || op.happens;
    const { state } = object;
    // The queue is simulated here because the model would copy its whole contents on every step.
    if (op.f === 'enqueue') {
      if (happens) object.waiting.push(op.value);
    } else if (op.f === 'dequeue') {
      const head = object.waiting[object.taken] ?? null;
      if (happens && head !== null) object.taken++;
      op.value = op.outcome === 'ok' ? head : null;
    } else if (op.f === 'read' || op.f === 'get') op.value = op.old ? object.before : state;
    else {
      if (op.f === 'cas') op.value = [state, op.value];
      if (happens) Object.assign(object, { before: state, state: model.step(state, op) });
    }
  }
  return planned
    .map(({ effect: _, happens: __, old: ___, ...op }) => op)
    .sort((a, b) => a.invoke - b.invoke || a.op - b.op);
}
