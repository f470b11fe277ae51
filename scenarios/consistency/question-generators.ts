import type { QuestionGenerator, SimulationRun } from '@quorum/sim';
import { getCompletedOperations, getFaultEvents } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { ConsistencyParams } from './params.ts';

const doesPropertyHold = (run: SimulationRun<ConsistencyParams>, property: string) =>
  run.verdicts.some((v) => v.property === property && v.holds);

const MODELS = ['linearizable', 'sequential consistency', 'causal consistency'] as const;

const ADJECTIVES: Readonly<Record<(typeof MODELS)[number], string>> = {
  linearizable: 'linearizable',
  'sequential consistency': 'sequentially consistent',
  'causal consistency': 'causally consistent',
};

const EXPLANATIONS: Readonly<Record<(typeof MODELS)[number], string>> = {
  linearizable: 'every get reflects all operations that completed before it started',
  'sequential consistency':
    'one total order that preserves each client’s own order explains every result, although it need not match real time',
  'causal consistency':
    'every write was seen after its dependencies, but clients saw concurrent writes in different orders',
};

/** Lists each client's operations, with as many decimals as it takes to keep apart a response and a request. */
function formatHistory(history: ReturnType<typeof getCompletedOperations>): string {
  const formatTime = (us: number, decimals: number) => (us / 1000).toFixed(decimals);
  const keepsOrder = (decimals: number) =>
    history.every(({ end }) =>
      history.every(
        ({ call }) => call.at === end.at || formatTime(call.at, decimals) !== formatTime(end.at, decimals),
      ),
    );
  const decimals = [0, 1, 2].find(keepsOrder) ?? 3;
  const rows = history.map(({ call, end }) => ({
    client: call.process,
    action: call.f === 'put' ? `put ${call.key}=${call.value}` : `get ${call.key} → ${end.value ?? 'nil'}`,
    span: `${formatTime(call.at, decimals)}–${formatTime(end.at, decimals)}`,
  }));
  const width = Math.max(...rows.map(({ action }) => action.length));
  const clients = [...new Set(rows.map(({ client }) => client))].sort();
  const blocks = clients.map((name) =>
    rows
      .filter(({ client }) => client === name)
      .map(({ action, span }) => `${name} ${action.padEnd(width)} ${span}`)
      .join('\n'),
  );
  return ['```', blocks.join('\n\n'), '```'].join('\n');
}

/** Shows the whole history and asks for the strongest consistency model that it satisfies. */
const createStrongestModelQuestion = (id: string, preset: string): QuestionGenerator<ConsistencyParams> => ({
  id,
  topic: 'consistency',
  level: 4,
  preset,
  generate(run) {
    const history = getCompletedOperations(run);
    if (history.length === 0 || history.some(({ end }) => end.outcome !== 'ok')) return undefined;
    const strongestModel = MODELS.find((model) => doesPropertyHold(run, model));
    const violations = MODELS.map(
      (model) => run.verdicts.find((v) => v.property === model && !v.holds)?.detail,
    );
    const end = Math.max(...history.map(({ end }) => end.at));
    return {
      until: Math.min(end + 1, run.durationUs - 1),
      prompt: `Clients ran these operations on keys that start as nil. Each has its start and end time in ms.\n\n${formatHistory(history)}\n\nIgnore the replicas. What is the strongest consistency model that this history satisfies?`,
      choices: [
        ...MODELS.map((model, i) => ({
          text: ADJECTIVES[model],
          isCorrect: model === strongestModel,
          explanation:
            violations[i] ??
            (model === strongestModel
              ? EXPLANATIONS[model]
              : `the history satisfies this model, but it is also ${ADJECTIVES[strongestModel ?? model]}, which is stronger`),
        })),
        {
          text: 'none of these',
          isCorrect: strongestModel === undefined,
          explanation: strongestModel
            ? `The history is ${ADJECTIVES[strongestModel]}, because ${EXPLANATIONS[strongestModel]}.`
            : 'A client saw a write but then missed a write that it depends on.',
        },
      ],
      explanation:
        'Linearizability requires a total order that matches real time. Sequential consistency requires only a total order, and causal consistency orders only causally related operations. Each model implies the next, so start with the strongest and look for operations that violate it.',
    };
  },
});

const failoverQuestion: QuestionGenerator<ConsistencyParams> = {
  id: 'consistency-after-failover',
  topic: 'consistency',
  level: 3,
  preset: 'read-your-writes-violated',
  generate(run) {
    const crash = getFaultEvents(run, 'crash')[0];
    const [retry] = findEvents(run, 'retry at another replica');
    if (crash?.kind !== 'fault' || crash.fault !== 'crash' || !retry) return undefined;
    const newReplica = retry.replica;
    const history = getCompletedOperations(run);
    const get = history.find(
      ({ call, end }) => call.process === retry.node && call.at < retry.at && end.at > retry.at,
    );
    const put = history.findLast(
      ({ call, end }) =>
        call.process === retry.node &&
        call.f === 'put' &&
        get &&
        call.key === get.call.key &&
        end.at < get.call.at,
    );
    if (!get || !put || get.call.f !== 'get') return undefined;
    const sawOwnWrite = get.end.value === put.call.value;
    const { key, value } = put.call;
    return {
      until: retry.at,
      prompt: `In this eventually consistent store, ${crash.nodes.join()} acknowledged ${retry.node}’s put ${key}=${value} and crashed before replicating it. ${retry.node} now reads ${key} from ${newReplica}. What happens?`,
      choices: [
        {
          text: 'The read returns a stale value or no value',
          isCorrect: !sawOwnWrite,
          explanation: `${newReplica} responds from its local data and has no way to know that this client wrote.`,
        },
        {
          text: `The read returns the acknowledged value, ${value}`,
          isCorrect: sawOwnWrite,
          explanation: sawOwnWrite
            ? 'The write had already reached this replica.'
            : 'An acknowledgment from one replica does not mean that the others have the write.',
        },
        {
          text: 'The read blocks until the write is replicated',
          isCorrect: false,
          explanation: 'Without a session token, the replica cannot tell that it is missing a write.',
        },
        {
          text: 'The read fails with a retryable error',
          isCorrect: false,
          explanation:
            'An eventually consistent replica does not check whether another replica has newer data.',
        },
      ],
      explanation:
        'Read-your-writes is a session guarantee, and it breaks when the session moves to a lagging replica. A session token that records the client’s writes lets the replica wait until it catches up, or lets the client choose another replica.',
    };
  },
};

const missingDependencyQuestion: QuestionGenerator<ConsistencyParams> = {
  id: 'consistency-held-back',
  topic: 'consistency',
  level: 3,
  preset: 'causal',
  generate(run) {
    const [deferred] = findEvents(run, 'defer write');
    if (!deferred) return undefined;
    const { write } = deferred;
    const update = findEvents(run, 'replicate').find((e) => e.to === deferred.node && e.write === write);
    if (!update) return undefined;
    return {
      until: deferred.at - 1,
      prompt: `In this causally consistent store, ${update.node} received the post and then accepted the reply ${write}. The reply reaches ${deferred.node} at ${formatUsAsMs(deferred.at)}, before the post does. What does ${deferred.node} do?`,
      choices: [
        {
          text: `It buffers ${write} until the post arrives`,
          isCorrect: true,
          explanation:
            'The reply lists the post as a dependency. Applying it first would violate causal order.',
        },
        {
          text: `It applies ${write} now, using last write wins`,
          isCorrect: false,
          explanation:
            'Timestamps only resolve conflicts on a single key. They do not order writes to different keys.',
        },
        {
          text: 'It rejects all reads until the post arrives',
          isCorrect: false,
          explanation:
            'A causally consistent store stays available and keeps serving the data it already has.',
        },
        {
          text: `It drops ${write} and waits for a retransmission`,
          isCorrect: false,
          explanation: 'The write arrived safely and is stored. It just is not visible yet.',
        },
      ],
      explanation:
        'The receiving replica enforces causal consistency. Each write carries its dependencies and is buffered until they arrive. The cost is extra metadata and delayed visibility, but the store stays available.',
    };
  },
};

export const consistencyQuestionGenerators: readonly QuestionGenerator<ConsistencyParams>[] = [
  createStrongestModelQuestion('consistency-strongest-one', 'linearizable-violated'),
  createStrongestModelQuestion('consistency-strongest-two', 'sequential-violated'),
  createStrongestModelQuestion('consistency-strongest-three', 'monotonic-reads-violated'),
  failoverQuestion,
  missingDependencyQuestion,
];
