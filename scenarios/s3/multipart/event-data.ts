import { createScenarioEventHelpers } from '@quorum/sim';

/** The structured data attached to the trace notes of the bucket and the uploaders. */
type MultipartEventData =
  /** A part is being uploaded again. */
  | { readonly eventType: 'retry part' }
  | { readonly eventType: 'complete'; readonly key: string }
  /** The lifecycle rule aborted an upload and freed `mib` MiB of parts. */
  | { readonly eventType: 'abort'; readonly mib: number };

export const { logEvent, findEvents, countEvents, matchEvent } =
  createScenarioEventHelpers<MultipartEventData>();
