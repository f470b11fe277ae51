import {
  addTraceNote,
  cancelTimer,
  type HandlerResult,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  recordInvocation,
  recordReturn,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import {
  formatConfiguredObjectSize,
  getUploaderObjectKey,
  getUploadPartSizeMib,
  type MultipartUploadMessage,
  UPLOAD_OBJECT_KEYS,
} from './bucket.ts';
import { logEvent } from './event-data.ts';
import { countUploadParts, type MultipartParams } from './params.ts';

/**
 * Uploads one object. It sends several parts in parallel, retries each until it is stored, and then completes
 * the upload.
 */
interface MultipartUploaderState {
  readonly operationId: number | null;
  readonly uploadId: number | null;
  /** Parts 1 through this number have been sent at least once. */
  readonly highestSentPart: number;
  readonly storedParts: readonly number[];
  readonly rejectedCompletions: number;
  readonly phase: 'idle' | 'uploading' | 'completing' | 'done' | 'gone';
}

type MultipartUploaderTimer = 'begin' | 'create' | 'part' | 'complete';
type Effects = ProtocolEffect<MultipartUploadMessage, MultipartUploaderTimer>[];
type UploaderStep = HandlerResult<MultipartUploaderState, MultipartUploadMessage, MultipartUploaderTimer>;
type Context = NodeContext<MultipartParams>;

const INITIAL_STATE: MultipartUploaderState = {
  operationId: null,
  uploadId: null,
  highestSentPart: 0,
  storedParts: [],
  rejectedCompletions: 0,
  phase: 'idle',
};

export const BUCKET_NODE_ID = 'bucket';
const formatEtag = (partNumber: number) => `etag${partNumber}`;

/** Allows four times a part's mean transfer time, plus half a second. */
const getResponseTimeoutUs = (ctx: Context) =>
  Math.round((4e6 * ctx.params.partSize) / Math.max(1, ctx.params.speed.mean)) + 500_000;

export const multipartUploaderProtocol: Protocol<
  MultipartUploaderState,
  MultipartUploadMessage,
  MultipartUploaderTimer,
  MultipartParams,
  'Created' | 'PartDone' | 'PartFailed' | 'Completed' | 'Invalid' | 'NoUpload'
> = (() => {
  const showProgress = (state: MultipartUploaderState, ctx: Context) =>
    state.phase === 'uploading' || state.phase === 'completing'
      ? setStateLabel(state.phase, `${state.storedParts.length} of ${countUploadParts(ctx.params)} parts`)
      : setStateLabel(state.phase);
  const uploadPart = (state: MultipartUploaderState, partNumber: number, ctx: Context): Effects => [
    send<MultipartUploadMessage>(
      BUCKET_NODE_ID,
      {
        type: 'Part',
        upload: requireDefined(state.uploadId, 'the upload ID'),
        partNumber,
        mib: getUploadPartSizeMib(ctx.params, partNumber),
        etag: formatEtag(partNumber),
      },
      `#${partNumber}`,
    ),
    scheduleUncancelableTimer('part', getResponseTimeoutUs(ctx), { upload: state.uploadId, n: partNumber }),
  ];
  const requestCompletion = (state: MultipartUploaderState, ctx: Context): UploaderStep => {
    const next: MultipartUploaderState = { ...state, phase: 'completing' };
    const parts = Array.from({ length: countUploadParts(ctx.params) }, (_, i) => ({
      partNumber: i + 1,
      etag: formatEtag(i + 1),
    }));
    return [
      next,
      showProgress(next, ctx),
      send<MultipartUploadMessage>(
        BUCKET_NODE_ID,
        { type: 'Complete', upload: requireDefined(state.uploadId, 'the upload ID'), parts },
        `${parts.length} parts`,
      ),
      setTimer('complete', getResponseTimeoutUs(ctx)),
    ];
  };
  /** Keeps as many parts in flight as allowed, then requests completion. */
  const continueUpload = (state: MultipartUploaderState, ctx: Context): UploaderStep => {
    const partCount = countUploadParts(ctx.params);
    let { highestSentPart } = state;
    const effects: Effects = [];
    while (highestSentPart < partCount && highestSentPart - state.storedParts.length < ctx.params.parallel)
      effects.push(...uploadPart(state, ++highestSentPart, ctx));
    const next = { ...state, highestSentPart };
    const canComplete = ctx.params.eager
      ? highestSentPart === partCount
      : state.storedParts.length === partCount;
    if (state.phase === 'uploading' && canComplete) {
      const [completing, ...more] = requestCompletion(next, ctx);
      return [completing, ...effects, ...more];
    }
    return [next, showProgress(next, ctx), ...effects];
  };
  const createUpload = (ctx: Context): Effects => [
    send<MultipartUploadMessage>(
      BUCKET_NODE_ID,
      { type: 'Create', key: getUploaderObjectKey(ctx.nodeId) },
      'create',
    ),
    setTimer('create', getResponseTimeoutUs(ctx)),
  ];

  return {
    // After a crash, the uploader has forgotten its upload ID, so its parts are left behind in the bucket.
    start: (ctx) =>
      ctx.uptimeUs > 0
        ? [{ ...INITIAL_STATE, phase: 'gone' }, setStateLabel('gone')]
        : [INITIAL_STATE, setStateLabel('idle'), setTimer('begin', ctx.sampleUs(ctx.params.think))],
    onMessage: {
      Created(state, message, _from, ctx) {
        if (state.uploadId !== null || state.operationId === null) return [state];
        const [next, ...effects] = continueUpload(
          { ...state, uploadId: message.upload, phase: 'uploading' },
          ctx,
        );
        return [next, cancelTimer('create'), ...effects];
      },
      PartDone(state, message, _from, ctx) {
        if (state.uploadId !== message.upload || state.storedParts.includes(message.partNumber))
          return [state];
        const stored = { ...state, storedParts: [...state.storedParts, message.partNumber] };
        // If completion was rejected because of a missing part, request it again once all parts are stored.
        const shouldRetryCompletion =
          state.phase === 'completing' &&
          state.rejectedCompletions > 0 &&
          stored.storedParts.length === countUploadParts(ctx.params);
        return shouldRetryCompletion ? requestCompletion(stored, ctx) : continueUpload(stored, ctx);
      },
      PartFailed(state, message, _from, ctx) {
        if (state.uploadId !== message.upload || state.storedParts.includes(message.partNumber))
          return [state];
        return [
          state,
          logEvent(`retries part #${message.partNumber} of ${getUploaderObjectKey(ctx.nodeId)}`, {
            eventType: 'retry part',
          }),
          ...uploadPart(state, message.partNumber, ctx),
        ];
      },
      Completed(state, message, _from, ctx) {
        if (state.uploadId !== message.upload || state.operationId === null) return [state];
        const next: MultipartUploaderState = { ...state, phase: 'done' };
        return [
          { ...next, operationId: null },
          showProgress(next, ctx),
          recordReturn(state.operationId, 'ok'),
          cancelTimer('complete'),
        ];
      },
      Invalid(state, message, _from, ctx) {
        if (state.uploadId !== message.upload || state.phase !== 'completing') return [state];
        const rejected = { ...state, rejectedCompletions: state.rejectedCompletions + 1 };
        // If parts are still in flight, the response to the last one triggers the next completion request.
        return rejected.storedParts.length === countUploadParts(ctx.params)
          ? requestCompletion(rejected, ctx)
          : [rejected, cancelTimer('complete')];
      },
      NoUpload(state, message) {
        if (state.uploadId !== message.upload || state.operationId === null) return [state];
        return [
          { ...state, phase: 'gone', operationId: null },
          setStateLabel('gone'),
          addTraceNote('gets a 404 because the upload no longer exists'),
          recordReturn(state.operationId, 'fail'),
          cancelTimer('complete'),
        ];
      },
    },
    onTimer: {
      begin(state, ctx) {
        const operationId = ctx.nextId();
        return [
          { ...state, operationId },
          recordInvocation(
            operationId,
            'upload',
            getUploaderObjectKey(ctx.nodeId),
            formatConfiguredObjectSize(ctx.params),
          ),
          ...createUpload(ctx),
        ];
      },
      create: (state, ctx) => (state.uploadId === null ? [state, ...createUpload(ctx)] : [state]),
      part(state, ctx, data) {
        const { upload, n: partNumber } = data as { upload: number; n: number };
        const isOutstanding =
          state.uploadId === upload && state.operationId !== null && !state.storedParts.includes(partNumber);
        return isOutstanding ? [state, ...uploadPart(state, partNumber, ctx)] : [state];
      },
      complete: (state, ctx) =>
        state.phase === 'completing' && state.operationId !== null ? requestCompletion(state, ctx) : [state],
    },
  };
})();

/** Periodically tries to read the first uploader's object. */
export const objectPollerProtocol: Protocol<
  { readonly op: number | null },
  MultipartUploadMessage,
  'think' | 'responseTimeout',
  MultipartParams,
  'Found'
> = {
  start: (ctx) => [{ op: null }, setTimer('think', ctx.sampleUs(ctx.params.think))],
  onMessage: {
    Found: (state, message, _from, ctx) =>
      state.op === message.serial
        ? [
            { op: null },
            recordReturn(message.serial, 'ok', message.value),
            cancelTimer('responseTimeout'),
            setTimer('think', ctx.sampleUs(ctx.params.think)),
          ]
        : [state],
  },
  onTimer: {
    think(state, ctx) {
      if (ctx.uptimeUs > (ctx.params.duration - ctx.params.settle) * 1000) return [state];
      const op = ctx.nextId();
      const key = UPLOAD_OBJECT_KEYS[0];
      return [
        { op },
        recordInvocation(op, 'get', key),
        send<MultipartUploadMessage>(BUCKET_NODE_ID, { type: 'Get', serial: op, key }),
        setTimer('responseTimeout', ctx.params.clientTimeout * 1000),
      ];
    },
    responseTimeout: (state, ctx) =>
      state.op === null
        ? [state]
        : [{ op: null }, recordReturn(state.op, 'fail'), setTimer('think', ctx.sampleUs(ctx.params.think))],
  },
};
