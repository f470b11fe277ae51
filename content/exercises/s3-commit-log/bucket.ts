import {
  createScenarioEventHelpers,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  pickRandomElement,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import * as z from 'zod';
import { withMessageValidation } from '../../../src/grader/service.ts';

export const FAULTS_END_MS = 3000;
const KEY_PREFIX = 'log/';

const getSchema = z.object({
  id: z.union([z.string(), z.int()], 'expected a string or an integer'),
  key: z.string().regex(/^log\/[1-9]\d{0,5}$/, 'expected log/1, log/2 and so on'),
});
const putSchema = getSchema.extend({
  body: z.looseObject({ token: z.string(), value: z.int() }),
  ifNoneMatch: z.literal('*').nullish(),
});

export type LogEntry = z.infer<typeof putSchema>['body'];
type GetCall = { type: 'Get' } & z.infer<typeof getSchema>;
type PutCall = { type: 'Put' } & z.infer<typeof putSchema>;
type BucketResponse = z.infer<typeof getSchema> & {
  type: 'Found' | 'NotFound' | 'Written' | 'PreconditionFailed' | 'Conflict' | 'InternalError';
  body?: LogEntry;
};
type BucketMessage = GetCall | PutCall | BucketResponse;
type BucketTimer = 'finishUpload';
type BucketEffect = ProtocolEffect<BucketMessage, BucketTimer>;
type BucketContext = NodeContext<{ readonly unreliable: boolean }>;

interface Bucket {
  /** The entries by position, which starts at 1. */
  readonly entries: Map<number, LogEntry>;
  readonly initialEntryCount: number;
  readonly uploads: Set<PutCall>;
  /** This run's probability of a 500 for each type of call, which is drawn when it is first needed. */
  readonly errorRates: Record<string, number>;
}

export type WriteEventData = {
  eventType: 'write';
  by: string;
  position: number;
  entry: LogEntry;
  replaced: LogEntry | undefined;
};
export const { logEvent, matchEvent } = createScenarioEventHelpers<WriteEventData>();

export const formatEntry = ({ token, value }: LogEntry): string => `${token}=${value}`;
const getPosition = (key: string): number => Number(key.slice(KEY_PREFIX.length));

/** Half of the rates are zero, because one kind of fault can hide a bug that another would expose. */
function isErrorInjected({ errorRates }: Bucket, ctx: BucketContext, { type }: GetCall | PutCall): boolean {
  if (!ctx.params.unreliable || ctx.uptimeUs >= FAULTS_END_MS * US_PER_MS) return false;
  errorRates[type] ??= pickRandomElement(ctx, [0, 0, 0, 0.1, 0.4, 0.8]);
  return ctx.random() < errorRates[type];
}

const respond = (to: string, response: BucketResponse): BucketEffect =>
  send(to, response, response.body ? `${response.key}: ${formatEntry(response.body)}` : response.key);

/** The condition is checked when the upload finishes, so the first upload to finish wins. */
function finishUpload(bucket: Bucket, ctx: BucketContext, by: string, call: PutCall): BucketEffect[] {
  const { id, key, body: entry, ifNoneMatch } = call;
  const respondWith = (type: BucketResponse['type']) => [respond(by, { type, id, key })];
  const position = getPosition(key);
  const replaced = bucket.entries.get(position);
  bucket.uploads.delete(call);
  if (ifNoneMatch && replaced) return respondWith('PreconditionFailed');
  const isError = isErrorInjected(bucket, ctx, call);
  if (isError && ctx.random() < 0.5) return respondWith('InternalError');
  bucket.entries.set(position, entry);
  return [
    setStateLabel('storing', `${key}: ${formatEntry(entry)}`),
    logEvent(`writes ${formatEntry(entry)} to ${key} for ${by}`, {
      eventType: 'write',
      by,
      position,
      entry,
      replaced,
    }),
    ...respondWith(isError ? 'InternalError' : 'Written'),
  ];
}

const protocol: Protocol<Bucket, BucketMessage, BucketTimer, BucketContext['params'], 'Get' | 'Put'> = {
  start(ctx) {
    const initialEntryCount = ctx.randomInt(0, 4);
    const entries = new Map<number, LogEntry>();
    for (let position = 1; position <= initialEntryCount; position++)
      entries.set(position, { token: `old${position}`, value: ctx.randomInt(0, 2) });
    return [{ entries, initialEntryCount, uploads: new Set(), errorRates: {} }];
  },
  onMessage: {
    Get(bucket, call, by, ctx) {
      const { id, key } = call;
      if (isErrorInjected(bucket, ctx, call))
        return [bucket, respond(by, { type: 'InternalError', id, key })];
      const body = bucket.entries.get(getPosition(key));
      const response: BucketResponse = body
        ? { type: 'Found', id, key, body }
        : { type: 'NotFound', id, key };
      return [bucket, respond(by, response)];
    },
    Put(bucket, call, by, ctx) {
      const { id, key, ifNoneMatch } = call;
      const isOverlapping = [...bucket.uploads].some((upload) => upload.key === key);
      if (ifNoneMatch && isOverlapping && ctx.random() < 0.5)
        return [bucket, respond(by, { type: 'Conflict', id, key })];
      bucket.uploads.add(call);
      const uploadUs = ctx.randomInt(5, 25) * US_PER_MS;
      return [bucket, scheduleUncancelableTimer('finishUpload', uploadUs, { by, call })];
    },
  },
  onTimer: {
    finishUpload(bucket, ctx, data) {
      const { by, call } = data as { by: string; call: PutCall };
      return [bucket, ...finishUpload(bucket, ctx, by, call)];
    },
  },
};

/** An S3 bucket with conditional writes. It does not enforce any rule about the log. */
export const bucketProtocol = withMessageValidation(protocol, { Get: getSchema, Put: putSchema });
