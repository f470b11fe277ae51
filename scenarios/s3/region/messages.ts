import type { OperationValue } from '@quorum/sim';
import { S3_EMPTY_LISTING, S3_GET_NOT_FOUND } from '../values.ts';

/**
 * Models one S3 Region, simplified from W. Vogels, "Diving Deep on S3 Consistency" (All Things Distributed,
 * April 2021). A persistence tier (the index) orders the writes to each key, and front ends cache its
 * metadata. Since December 2020, a witness is notified of every write and acts as a read barrier.
 *
 * Between a client and a front end:
 * - Read is a GET, HEAD or LIST. Write is a PUT or DELETE, optionally with If-Match or If-None-Match.
 * - Reply is a 200 or a 404. Refused is 412 Precondition Failed or 409 Conflict.
 *
 * Inside the Region:
 * - Load and Loaded (front end ↔ index) read one key. List and Listed read all keys.
 * - Store and Stored (front end ↔ index) perform a write, which ends with 200, 412 or 409.
 * - Check and Checked (front end ↔ witness) determine whether a cached version is the latest.
 * - Wrote and Noted (index ↔ witness) register a version with the witness before it becomes readable.
 * - Hello (witness → index) announces that the witness has started with an empty memory.
 * - Changed (index → front end) reports a write after a propagation delay.
 */
export type S3RegionMessage =
  | S3ReadRequest
  | S3WriteRequest
  | S3Response
  | PreconditionErrorResponse
  | { readonly type: 'Load'; readonly id: number; readonly key: string }
  | {
      readonly type: 'Loaded';
      readonly id: number;
      readonly key: string;
      readonly entry: ObjectMetadataEntry;
    }
  | { readonly type: 'List'; readonly id: number }
  | { readonly type: 'Listed'; readonly id: number; readonly contents: ObjectMetadataByKey }
  | MetadataIndexWriteRequest
  | {
      readonly type: 'Stored';
      readonly id: number;
      readonly key: string;
      readonly status: S3WriteStatus;
      readonly entry: ObjectMetadataEntry;
    }
  | { readonly type: 'Check'; readonly id: number; readonly key: string; readonly version: number }
  | { readonly type: 'Checked'; readonly id: number; readonly verdict: CacheFreshness }
  | { readonly type: 'Wrote'; readonly key: string; readonly version: number; readonly epoch: number }
  | { readonly type: 'Noted'; readonly key: string; readonly version: number; readonly epoch: number }
  | { readonly type: 'Hello'; readonly epoch: number }
  | ObjectChangeNotice;

export interface S3ReadRequest {
  readonly type: 'Read';
  readonly serial: number;
  readonly f: 'get' | 'head' | 'list';
  readonly key: string;
}

export interface S3WriteRequest {
  readonly type: 'Write';
  readonly serial: number;
  readonly key: string;
  /** The new contents, or null to delete the object. */
  readonly value: OperationValue;
  readonly condition: WritePrecondition;
}

export interface MetadataIndexWriteRequest {
  readonly type: 'Store';
  readonly id: number;
  readonly key: string;
  readonly value: OperationValue;
  readonly condition: WritePrecondition;
}

interface S3Response {
  readonly type: 'Reply';
  readonly serial: number;
  /** The object's contents, a 404 or a listing. */
  readonly value: OperationValue;
  readonly etag: number;
}

interface PreconditionErrorResponse {
  readonly type: 'Refused';
  readonly serial: number;
  readonly status: 412 | 409;
}

interface ObjectChangeNotice {
  readonly type: 'Changed';
  readonly key: string;
  readonly entry: ObjectMetadataEntry;
  /** The propagation delay in ms. */
  readonly after: number;
}

/**
 * Whether a cached version is the latest. `unknown` means that the key has not been written since the witness
 * started.
 */
export type CacheFreshness = 'newest' | 'behind' | 'unknown';

type S3WriteStatus = 200 | 412 | 409;

/**
 * `null` is unconditional, `'absent'` is `If-None-Match: *`, and a number is `If-Match` with that version as
 * the ETag.
 */
export type WritePrecondition = null | 'absent' | number;

export interface ObjectMetadataEntry {
  /** The position in this key's write order, or 0 before the first write. */
  readonly version: number;
  /** The contents, or null if the object was deleted or never existed. */
  readonly value: OperationValue;
}
export const ABSENT_OBJECT_METADATA: ObjectMetadataEntry = { version: 0, value: null };
export type ObjectMetadataByKey = Readonly<Record<string, ObjectMetadataEntry>>;

export const getObjectValueOrNotFound = (entry: ObjectMetadataEntry): OperationValue =>
  entry.value ?? S3_GET_NOT_FOUND;

/** Formats a node's view of the objects for the timeline, such as `a=3 b=404`. */
export const formatObjectVersions = (contents: ObjectMetadataByKey): string =>
  Object.entries(contents)
    .filter(([, entry]) => entry.version > 0 || entry.value === null)
    .map(([key, entry]) =>
      key === SHARED_LOG_OBJECT_KEY ? `v${entry.version}` : `${key}=${getObjectValueOrNotFound(entry)}`,
    )
    .sort()
    .join(' ');

/**
 * The key of the object that conditional writers share. Its contents are long, so the timeline shows its
 * version.
 */
export const SHARED_LOG_OBJECT_KEY = 'log';

/** Formats a LIST result. It includes every key's ETag, so it reveals as much as a HEAD of each key. */
export const formatObjectListing = (contents: ObjectMetadataByKey): string =>
  Object.entries(contents)
    .filter(([, entry]) => entry.value !== null)
    .map(([key, entry]) => `${key}=${entry.value}`)
    .sort()
    .join(' ') || S3_EMPTY_LISTING;

export const METADATA_INDEX_NODE_ID = 'index';
export const WITNESS_NODE_ID = 'witness';
