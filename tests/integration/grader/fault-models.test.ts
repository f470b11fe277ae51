import type { SimulationRun, TraceEventOfKind } from '@quorum/sim';
import { describe, expect, it } from 'vitest';
import { getMaxSubmissionNodeCount } from '../../../src/grader/exercise.ts';
import { selectForStage } from '../../../src/grader/fault-model.ts';
import { createNativeProgram } from '../../../src/grader/javascript/native.ts';
import { listExerciseIds, loadExercise } from '../../../src/grader/library.ts';
import { buildGradeReport } from '../../../src/grader/report.ts';
import { FULL_RUN_COUNT, planRuns } from '../../../src/grader/run-plan.ts';
import { GradingTrialScheduler } from '../../../src/grader/seed-scheduler.ts';
import { SubmissionRunner } from '../../../src/grader/submission-runner.ts';
import { chooseSweepSize } from '../../support/runner/sweep.ts';

const MIN_SEEDS_PER_STAGE = chooseSweepSize({ quick: 2, full: 30 });
const BURST_LENGTH = 3;
/** These briefs set no limit on a delay. */
const UNBOUNDED_DELAYS = ['leader-election', 'raft'];
/** In a stage without delays, no message takes longer than this. */
const NORMAL_LATENCY_MS = 15;

type Flight = TraceEventOfKind<'send'> & { deliveredAt?: number; dropReason?: string };

async function createRunner(id: string) {
  const { grader, reference } = await loadExercise(id);
  return new SubmissionRunner(grader, createNativeProgram(reference, getMaxSubmissionNodeCount(grader)));
}

function listFlights({ events }: SimulationRun): Flight[] {
  const flights = new Map<number, Flight>();
  for (const event of events) {
    if (event.kind === 'send') flights.set(event.id, { ...event });
    if (event.kind === 'deliver') flights.get(event.id)!.deliveredAt = event.at;
    if (event.kind === 'drop') flights.get(event.id)!.dropReason = event.why;
  }
  return [...flights.values()].filter(({ from, to }) => from !== to);
}

/** Compares what happened to the messages of real runs with what the fault model says can happen. */
class FaultCensus {
  /** Whether each promised fault has been seen, by message type and fault. */
  readonly #seen = new Map<string, boolean>();
  readonly forbidden = new Set<string>();
  losableCount = 0;
  lostCount = 0;

  get missing(): string[] {
    return [...this.#seen].filter(([, isSeen]) => !isSeen).map(([name]) => name);
  }

  #record(name: string, promise: unknown, hasHappened: boolean) {
    if (promise) this.#seen.set(name, this.#seen.get(name) || hasHappened);
    else if (hasHappened) this.forbidden.add(name);
  }

  addRun(runner: SubmissionRunner, stage: string, seed: number) {
    const { faultModel: model, role, scenario } = runner.grader;
    const callIds = new Map<number, unknown>();
    const run = runner.inspect(runner.createRunConfig(stage, seed), {
      inspector: {
        onSend: (id, message) => void callIds.set(id, 'id' in message && message.id),
        onStart() {},
        onHandled() {},
        onTimerChange() {},
      },
    });
    const roleOf = Object.fromEntries(run.actors.map((actor) => [actor.id, actor.role]));
    const isWith = ({ from, to }: Flight, roles = model.roles) =>
      (roleOf[from] === role && roles.includes(roleOf[to]!)) ||
      (roleOf[to] === role && roles.includes(roleOf[from]!));
    const faults = run.events.filter((event) => event.kind === 'fault');
    const delay = selectForStage(model.delay, stage);
    const loss = selectForStage(model.loss, stage);
    const flights = listFlights(run).filter((flight) => isWith(flight));
    const lossStreaks = new Map<string, number>();
    for (const flight of flights) {
      const { type, from, to, at, deliveredAt = at, dropReason, copyOf } = flight;
      const happenedInFlight = (name: string, node: string) =>
        faults.some(
          (fault) =>
            fault.fault === name && fault.at >= at && fault.at <= deliveredAt && fault.nodes.includes(node),
        );
      // A paused node takes its messages late, which is not the network's doing.
      const latencyMs = happenedInFlight('resume', to) ? 0 : (deliveredAt - at) / 1000;
      if (delay) this.#record(`${type}: longest delay`, true, latencyMs >= 0.9 * delay.maxMs);
      if (!UNBOUNDED_DELAYS.includes(scenario.id))
        this.#record(`${type}: too slow in ${stage}`, false, latencyMs > (delay?.maxMs ?? NORMAL_LATENCY_MS));
      this.#record(`${type}: duplicate`, selectForStage(model.duplicate, stage), copyOf !== undefined);
      const isLosable = loss && isWith(flight, loss.roles);
      const streaks = [type, `${type} ${from} ${to}`].map(
        (key) => lossStreaks.set(key, dropReason === 'loss' ? (lossStreaks.get(key) ?? 0) + 1 : 0).get(key)!,
      );
      const streak = Math.max(...streaks);
      this.#record(`${type}: loss`, isLosable, streak > 0);
      this.#record(`${type}: burst of loss`, isLosable, streak >= BURST_LENGTH);
      if (isLosable && faults.length > 0) {
        this.losableCount++;
        this.lostCount += Math.sign(streak);
      }
      if (selectForStage(model.outage, stage) && isWith(flight, model.outage?.roles))
        this.#record('outage', true, dropReason === 'partition');
      if (model.crash && !selectForStage(model.crash, stage)) continue;
      const canOutlastCrash = (model.crash?.downMs[0] ?? 0) < (delay?.maxMs ?? NORMAL_LATENCY_MS);
      if (roleOf[from] === role)
        this.#record(`${type}: sender crashes`, model.crash, happenedInFlight('crash', from));
      if (roleOf[to] === role)
        this.#record(
          `${type}: receiver crashes`,
          model.crash,
          canOutlastCrash
            ? happenedInFlight('crash', to) && happenedInFlight('restart', to)
            : dropReason === 'crashed',
        );
    }
    if (!model.service) return;
    const { maxCallMs, silenceRate, duplicateRate } = model.service;
    const calls: (Flight & { responses: Flight[] })[] = [];
    for (const flight of flights)
      if (roleOf[flight.from] === role) calls.push({ ...flight, responses: [] });
      else calls.findLast(({ id }) => callIds.get(id) === callIds.get(flight.id))?.responses.push(flight);
    for (const { id, at, type, deliveredAt, responses } of calls) {
      // A response cannot be attributed if an earlier call with the same ID may still be running.
      if (
        calls.some(
          (other) =>
            other.id < id && callIds.get(other.id) === callIds.get(id) && at - other.at < maxCallMs * 1000,
        )
      )
        continue;
      if (deliveredAt === undefined || deliveredAt + maxCallMs * 1000 > run.durationUs) continue;
      const [response, copy] = responses;
      this.#record(`${type}: no response`, silenceRate, !response);
      if (!response) continue;
      const callMs = (response.at - deliveredAt) / 1000;
      this.#record(`${response.type}: slowest call`, true, callMs >= 0.9 * maxCallMs);
      this.#record(`${response.type}: call too slow`, false, callMs > maxCallMs);
      this.#record(`${response.type}: second response`, duplicateRate, copy !== undefined);
    }
  }
}

it.each(listExerciseIds())(
  'a grading of %s brings each promised fault to each message type, and no other fault',
  { tags: 'large' },
  async (id) => {
    const runner = await createRunner(id);
    const stages = Object.keys(runner.grader.stages);
    const census = new FaultCensus();
    // The last stage has every kind of fault, so it usually settles the matter.
    for (const stage of stages.toReversed())
      for (let seed = 1; seed <= FULL_RUN_COUNT / stages.length; seed++)
        if (seed <= MIN_SEEDS_PER_STAGE || census.missing.length > 0) census.addRun(runner, stage, seed);
    expect({ missing: census.missing, forbidden: [...census.forbidden] }).toEqual({
      missing: [],
      forbidden: [],
    });
    expect(census.lostCount).toBeLessThanOrEqual(
      census.losableCount * (runner.grader.faultModel.loss?.rate ?? 0),
    );
  },
);

it.each(['shares-a-delete', 'counter-ids', 'four-delete-attempts'])('cache-aside rejects %s', async (id) => {
  const { grader, mutants } = await loadExercise('cache-aside');
  const { source, knownFailingRun } = mutants.find((mutant) => mutant.id === id)!;
  const runner = new SubmissionRunner(grader, createNativeProgram(source));
  expect(runner.runSeed(knownFailingRun!.stage, knownFailingRun!.seed)).toMatchObject({
    property: 'no stale reads',
  });
});

it('recognizes a saved run whose settings no longer exist', async () => {
  const runner = await createRunner('cache-aside');
  const config = runner.createRunConfig('herd', 1);
  expect(runner.isOutdated(config)).toBe(false);
  expect(runner.isOutdated({ ...config, settings: { latencyGet: 'uniform:1:10' } })).toBe(true);
});

describe('a liveness check', () => {
  it.each([
    [
      'is reported as not checked if the faults end too late',
      { seed: 2 },
      [expect.stringContaining('Not checked: “leadership is stable”')],
    ],
    ['passes if any run puts it to the test', { seeds: 2 }, []],
  ])('%s', async (_, selection, warnings) => {
    const exercise = await loadExercise('leader-election');
    const runner = await createRunner(exercise.id);
    const scheduler = new GradingTrialScheduler(
      exercise.id,
      planRuns(['election'], FULL_RUN_COUNT, selection),
      {
        runTrials: async (trials) => ({
          elapsedMs: 0,
          seedResults: trials.map(({ stage, seed }) => runner.runSeed(stage, seed)),
        }),
        explainFailure: () => expect.unreachable(),
        getStopReason: () => undefined,
      },
    );
    await scheduler.runUntilDone();
    const report = buildGradeReport(exercise, scheduler.grade, { source: '' });
    expect(report).toMatchObject({ verdict: 'pass', warnings });
    expect(report.checks.filter(({ skipReason }) => skipReason)).toHaveLength(warnings.length);
  });
});
