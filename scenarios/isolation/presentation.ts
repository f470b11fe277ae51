import type { ScenarioDisplayConfig, SimulationRun, Transcript, TranscriptEntry } from '@quorum/sim';
import { getFaultEvents } from '@quorum/sim';
import { capitalize } from '@quorum/util';
import { ANOMALY_METRICS, type IsolationMetrics } from './metrics.ts';
import { type IsolationParams, TURN_MS } from './params.ts';
import { CHECKS } from './properties.ts';
import { DATABASE_ID, findEvents } from './protocol.ts';
import { ERROR_NAMES, formatResult, formatRow, formatSql, type Row } from './sql.ts';

type Run = SimulationRun<IsolationParams, IsolationMetrics>;

const findFailure = (run: Run, check: string) =>
  run.verdicts.find(({ property, holds }) => property === check && !holds);

/** Describes a run without an anomaly by what kept the transactions apart. */
function describeSafeRun(run: Run): string {
  const failure = findEvents(run, 'result').find(({ result }) => result.error);
  const [retry] = findEvents(run, 'retry');
  const [wait] = findEvents(run, 'wait');
  const error = failure?.result.error;
  if (failure && error) {
    const hasRecovered = findEvents(run, 'result').some(
      ({ client, statement, result }) =>
        client === failure.client && statement?.kind === 'commit' && !result.error,
    );
    return `${capitalize(ERROR_NAMES[error])}: ${failure.client} is aborted${hasRecovered ? ', and its retry commits' : ''}`;
  }
  if (retry) return `${retry.node} finds that the row has changed and starts over`;
  if (wait) return `${wait.client} waits for ${wait.holder}’s lock, and no anomaly occurs`;
  return `No anomaly occurs at ${run.params.level.replace('-', ' ')}`;
}

function formatHeadline(run: Run): string {
  if (findFailure(run, CHECKS.durable)) return 'The database loses a committed transaction';
  const anomaly = Object.entries(ANOMALY_METRICS).find(([, metric]) => run.metrics[metric])?.[0];
  const damage = findFailure(run, CHECKS.invariant)?.detail;
  if (anomaly) return capitalize(`${anomaly}: ${damage ?? 'no serial order explains the results'}`);
  if (damage) return capitalize(damage);
  if (findFailure(run, CHECKS.serializable)) return 'No serial order explains the results';
  const hasError = findEvents(run, 'result').some(({ result }) => result.error);
  return findFailure(run, CHECKS.finishes) && !hasError
    ? 'A transaction never finishes'
    : describeSafeRun(run);
}

function listStatementEntries(run: Run): TranscriptEntry[] {
  return findEvents(run, 'wait', 'result').map((event) => {
    const { at, client: node, statement, hasWaited } = event;
    const sql = statement ? formatSql(statement, run.params.workload.table) : 'The database aborts it';
    const entry = {
      at,
      node,
      text: statement && hasWaited ? `The waiting ${statement.kind.toUpperCase()}` : sql,
    };
    if (event.eventType === 'wait') return { ...entry, result: `waits for ${event.holder}`, tone: 'warning' };
    const { result } = event;
    if (result.error) return { ...entry, result: formatResult(result), tone: 'bad' };
    if (statement?.kind === 'commit') return { ...entry, tone: 'good' };
    return statement?.kind === 'rollback'
      ? entry
      : { ...entry, result: formatResult(result), tone: 'strong' };
  });
}

function buildTranscript(run: Run): Transcript {
  const { table, rows } = run.params.workload;
  const formatTable = (label: string, contents: readonly Row[]) =>
    `${label}, ${table} has ${contents.map((row) => `(${formatRow(row)})`).join(' ')}`;
  const entries: TranscriptEntry[] = [
    ...findEvents(run, 'retry').map(({ at, node }) => ({ at, node, text: 'The client starts over' })),
    ...getFaultEvents(run, 'crash', 'restart').flatMap(({ at, fault, nodes }) =>
      nodes.map((node): TranscriptEntry => {
        const verb = fault === 'crash' ? 'crashes' : 'restarts';
        return node === DATABASE_ID
          ? { at, text: `The database ${verb}` }
          : { at, node, text: `The client ${verb}` };
      }),
    ),
    ...listStatementEntries(run),
  ].sort((a, b) => a.at - b.at);
  const last = findEvents(run, 'committed rows').at(-1);
  return {
    nodeIds: run.actors.filter(({ role }) => role === 'client').map(({ id }) => id),
    entries: [
      { at: 0, text: formatTable('At first', rows) },
      ...entries,
      ...(last
        ? [{ at: Math.max(last.at, entries.at(-1)?.at ?? 0), text: formatTable('In the end', last.rows) }]
        : []),
    ],
  };
}

export const presentation: ScenarioDisplayConfig<IsolationParams, IsolationMetrics> = {
  lanes: ['client', 'database'],
  states: {
    idle: { tone: 'quiet' },
    up: { tone: 'quiet', legend: 'idle' },
    open: { tone: 'strong', legend: 'in a transaction' },
    waiting: { tone: 'warning' },
    committed: { tone: 'good' },
    'rolled back': { tone: 'faded' },
    aborted: { tone: 'bad' },
    'in doubt': { tone: 'accent' },
  },
  messages: {
    Query: { style: 'quiet', legend: 'statement or result', noun: 'statement' },
    Result: { style: 'quiet', legend: 'statement or result', noun: 'result' },
    Disconnect: { style: 'bad', legend: 'connection reset' },
  },
  headline: formatHeadline,
  headlineChecks: (run) =>
    [CHECKS.serializable, CHECKS.invariant].filter((check) => findFailure(run, check)).slice(0, 1),
  transcript: buildTranscript,
  window(run) {
    const lastAt = run.events.findLast(({ kind }) => kind === 'note' || kind === 'fault')?.at ?? 0;
    const to = findFailure(run, CHECKS.finishes) ? run.durationUs : lastAt + TURN_MS * 1000;
    return { from: 0, to: Math.min(to, run.durationUs) };
  },
  footer: ({ level }) =>
    level === 'read-uncommitted'
      ? 'Textbook read uncommitted. PostgreSQL has no such level and runs read committed instead. BEGIN is not shown.'
      : `PostgreSQL’s ${level.replace('-', ' ')} level, with statements 2 s apart. BEGIN is not shown.`,
};
