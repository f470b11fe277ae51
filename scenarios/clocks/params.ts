import {
  booleanParam,
  choiceParam,
  distributionParam,
  fractionParam,
  intParam,
  LOSS_PARAM,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const clocksParams = {
  work: choiceParam({
    description:
      'workload: exchange messages and timestamp events, replicate a last-write-wins register, or take turns holding a lease',
    choices: ['messages', 'register', 'lease'],
    default: 'register',
  }),
  clock: choiceParam({
    description:
      'type of clock used for timestamps (vector needs work=messages, and truetime needs work=register)',
    choices: ['wall', 'lamport', 'vector', 'hybrid', 'truetime'],
    default: 'wall',
  }),
  nodes: intParam({
    description: 'number of processes, replicas or lease holders',
    default: 3,
    min: 2,
    max: 7,
    unit: 'nodes',
  }),
  latency: latencyParam('uniform:8:25'),
  loss: LOSS_PARAM,
  think: distributionParam({
    description: 'time between a process’s events or a client’s operations, or the duration of a task',
    default: 'uniform:30:90',
  }),
  local: fractionParam(
    'for work=messages: fraction of a process’s events that are local and send no message',
    0.3,
  ),
  maxAhead: numberParam({
    description:
      'for clock=hybrid: a message is rejected if its timestamp is more than this far ahead of the receiver’s wall clock',
    default: 500,
    min: 1,
    max: 3_600_000,
    unit: 'ms',
  }),
  clients: intParam({
    description: 'for work=register: number of clients',
    default: 2,
    min: 1,
    max: 6,
    unit: 'clients',
  }),
  near: distributionParam({
    description: 'for work=register: one-way latency between a client and a replica',
    default: 'uniform:2:6',
  }),
  reads: fractionParam('for work=register: fraction of operations that are reads', 0.3),
  sync: numberParam({
    description: 'for work=register: interval at which a replica sends its value to the others',
    default: 250,
    min: 1,
    max: 600_000,
    unit: 'ms',
  }),
  uncertainty: numberParam({
    description: 'for clock=truetime: clock uncertainty, or half the width of the TrueTime interval',
    default: 7,
    min: 0,
    max: 10_000,
    unit: 'ms',
  }),
  wait: booleanParam({
    description:
      'for clock=truetime: acknowledge a write only once its timestamp is guaranteed to be in the past',
    default: true,
  }),
  timer: choiceParam({
    description: 'for work=lease: the clock a holder uses to time its lease and its tasks',
    choices: ['wall', 'monotonic'],
    default: 'wall',
  }),
  lease: numberParam({
    description: 'for work=lease: lease duration',
    default: 200,
    min: 10,
    max: 600_000,
    unit: 'ms',
  }),
  margin: numberParam({
    description: 'for work=lease: how long before its lease expires a holder stops working',
    default: 5,
    min: 0,
    max: 60_000,
    unit: 'ms',
  }),
  poll: numberParam({
    description: 'for work=lease: interval between NTP polls',
    default: 120,
    min: 10,
    max: 3_600_000,
    unit: 'ms',
  }),
  step: numberParam({
    description:
      'for work=lease: larger offsets are corrected at once (stepped), and smaller ones gradually (slewed)',
    default: 128,
    min: 0,
    max: 3_600_000,
    unit: 'ms',
  }),
  settle: numberParam({
    description: 'quiet period at the end of the run, when no new work starts',
    default: 60,
    min: 0,
    max: 600_000,
    unit: 'ms',
  }),
  duration: numberParam({
    description: 'length of the run',
    default: 800,
    min: 10,
    max: 600_000,
    unit: 'ms',
  }),
} as const;

export type ClocksParams = ParamValues<typeof clocksParams>;

/** Returns a message for the user if the parameters contradict each other. */
export function validateClocksParams(params: ClocksParams): string | undefined {
  if (params.settle >= params.duration)
    return `settle (${params.settle} ms) must be shorter than duration (${params.duration} ms), or no work can start.`;
  if (params.work === 'register' && params.clock === 'vector')
    return 'clock=vector cannot order concurrent writes, so work=register needs wall, lamport, hybrid or truetime. To keep or merge both writes, see the crdt scenario.';
  if (params.clock === 'truetime' && params.work !== 'register')
    return `clock=truetime applies to commits, so it needs work=register instead of work=${params.work}.`;
  if (params.work === 'lease' && params.clock !== 'wall')
    return `work=lease measures durations, which clock=${params.clock} cannot do. Use clock=wall, and choose timer=wall or timer=monotonic.`;
  if (params.work === 'lease' && params.margin >= params.lease)
    return `margin (${params.margin} ms) must be shorter than lease (${params.lease} ms), or a lease can never be used.`;
  if (params.work === 'messages' && params.think.mean < 0.05)
    return `think (${params.think.text}) must average at least 0.05 ms for work=messages.`;
  return undefined;
}
