/** Records a submission's failing run for the web app's player. */
import type { NodeDescription, Playback, ProtocolMessage, RunConfig } from '@quorum/sim';
import { PlaybackRecorder } from '@quorum/sim';
import { assignMessageStyles, withSubmissionPresentation } from './presentation.ts';
import { SubmittedProgramError } from './program.ts';
import { locateViolation } from './run-trace.ts';
import { tryDeserializeValue } from './sandbox/serialization.ts';
import type { SubmissionNodeState } from './submission-adapter.ts';
import type { SubmissionRunner } from './submission-runner.ts';

/** The limit on a playback's JSON, which a submission could otherwise inflate by printing or sending a lot. */
const MAX_PLAYBACK_CHARACTERS = 4_000_000;
/** A larger message or disk write is not decoded, because a run can have thousands of them. */
const MAX_DECODED_BYTES = 10_000;
const MAX_DISK_FIELDS = 6;

/** Only TypeScript's data can be read here. A Java program keeps its own and sends references. */
const decodeData = (data: unknown): unknown =>
  typeof data === 'string' && data.length <= MAX_DECODED_BYTES ? tryDeserializeValue(data) : undefined;

class SubmissionPlaybackRecorder extends PlaybackRecorder {
  override onSend(id: number, message: ProtocolMessage): void {
    if (!('body' in message)) {
      super.onSend(id, message);
      return;
    }
    const body = decodeData(message.body);
    if (body !== undefined) super.onSend(id, { type: message.type, ...(isRecord(body) ? body : { body }) });
  }
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A submission's variables are out of reach, so a node is described by the last value that it persisted. */
function createNodeDescriber(): (state: SubmissionNodeState) => NodeDescription {
  const descriptions = new WeakMap<object, NodeDescription>();
  return ({ lastDiskWrite }) => {
    const description = descriptions.get(lastDiskWrite) ?? describeDisk(lastDiskWrite.image);
    descriptions.set(lastDiskWrite, description);
    return description;
  };
}

function describeDisk(image: unknown): NodeDescription {
  if (image === null) return { fields: { Persisted: 'nothing' } };
  const data = decodeData(image);
  if (!isRecord(data)) return { fields: { Persisted: JSON.stringify(data) ?? 'not shown' } };
  const entries = Object.entries(data).slice(0, MAX_DISK_FIELDS);
  return {
    fields: Object.fromEntries(
      entries.map(([key, value]) => [`saved.${key.slice(0, 30)}`, JSON.stringify(value)]),
    ),
  };
}

/**
 * Records a run up to shortly after it violates `property`, or up to the submission's error. Returns undefined if
 * neither happens or the run is too large to send. After an error, the runner cannot be used again.
 */
export function recordFailurePlayback(
  runner: SubmissionRunner,
  runConfig: RunConfig,
  property?: string,
): Playback | undefined {
  const playback = recordUntilFailure(runner, runConfig, property);
  const fits = (candidate: Playback) => JSON.stringify(candidate).length <= MAX_PLAYBACK_CHARACTERS;
  return playback && [playback, { ...playback, messageBodies: {} }].find(fits);
}

function recordUntilFailure(
  runner: SubmissionRunner,
  runConfig: RunConfig,
  property?: string,
): Playback | undefined {
  const { role, scenario, getLookBackMs } = runner.grader;
  const recorder = new SubmissionPlaybackRecorder();
  const describeSubmission = createNodeDescriber();
  try {
    const run = runner.inspect(runConfig, {
      inspector: recorder,
      describeNode: (state, node) =>
        node.role === role
          ? describeSubmission(state as SubmissionNodeState)
          : scenario.describeNode?.(state, node),
    });
    const violation = property && locateViolation(run, property);
    if (!violation) return undefined;
    const verdicts = run.verdicts.filter((verdict) => verdict.property === property);
    const playback = recorder.finish(
      withSubmissionPresentation({ ...run, verdicts }, getLookBackMs?.(property)),
    );
    // The recorder places a violation where its operation returned, which can be long before or after a check caught it.
    const keyMoments = playback.keyMoments
      .map((moment) =>
        moment.kind === 'violation' && moment.at !== violation.at
          ? { ...moment, at: violation.at, eventIndex: undefined }
          : moment,
      )
      .sort((a, b) => a.at - b.at);
    return truncatePlayback(
      { ...playback, keyMoments },
      Math.ceil(Math.max(violation.at, playback.window?.to ?? 0)),
    );
  } catch (error) {
    if (!(error instanceof SubmittedProgramError)) throw error;
    const playback = recorder.finishInterrupted(runConfig, error.message);
    return { ...playback, messageStyles: assignMessageStyles(playback.events, scenario) };
  }
}

/** Drops everything after `endUs`. A run goes on long after its first violation, which only obscures the cause. */
function truncatePlayback(playback: Playback, endUs: number): Playback {
  const keepUntilEnd = <T extends { readonly at: number }>(items: readonly T[]) =>
    items.filter(({ at }) => at <= endUs);
  const events = keepUntilEnd(playback.events);
  const sentIds = new Set(events.flatMap((event) => (event.kind === 'send' ? [String(event.id)] : [])));
  return {
    ...playback,
    durationUs: endUs,
    events,
    nodes: playback.nodes.map((node) => ({ ...node, snapshots: keepUntilEnd(node.snapshots) })),
    messageBodies: Object.fromEntries(
      Object.entries(playback.messageBodies).filter(([id]) => sentIds.has(id)),
    ),
    steps: playback.steps.filter((index) => index < events.length),
    keyMoments: keepUntilEnd(playback.keyMoments),
    verdicts: playback.verdicts.map((verdict) => ({ ...verdict, at: Math.min(verdict.at ?? endUs, endUs) })),
  };
}
