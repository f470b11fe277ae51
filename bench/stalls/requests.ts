/** Targets in front of the bot: the web app's decoding of request bodies, and its formatting of members' messages. */
import { randomUUID } from 'node:crypto';
import * as limits from '../../adapters/web/limits.ts';
import { COSTLY_INPUTS } from './inputs.ts';

export interface CostlyRequest {
  readonly path: string;
  readonly input: string;
  readonly body: string;
  readonly contentType: string;
}

/** JSON values with as many parts as fit in `length` characters. */
const JSON_SHAPES: Readonly<Record<string, (length: number) => string>> = {
  'a long list': (length) => `[${'{},'.repeat(length / 3)}{}]`,
  'many keys': (length) => `{${Array.from({ length: length / 12 }, (_, i) => `"k${i}":1`).join()}}`,
  'a long string': (length) => JSON.stringify('"'.repeat(length / 2)),
};

/** Each route's size limit, and a valid body in which `VALUE` marks the place that is validated in depth. */
const ROUTES: readonly (readonly [path: string, maxBytes: number, template: string])[] = [
  ['/api/join', limits.MAX_EVENT_BODY_BYTES, '{"name":VALUE}'],
  ['/api/channels', limits.MAX_EVENT_BODY_BYTES, '{"name":VALUE}'],
  ['/api/complete', limits.MAX_EVENT_BODY_BYTES, '{"enteredOptions":VALUE}'],
  ['/api/event', limits.MAX_WEB_ATTACHMENT_BYTES, '{"kind":"choose","values":VALUE}'],
  ['/api/event', limits.MAX_WEB_ATTACHMENT_BYTES, '{"kind":"submit","fields":VALUE}'],
  ['/api/call/mock/problems', limits.MAX_ENDPOINT_BODY_BYTES, '{"id":"request-1","input":VALUE}'],
  [
    '/api/call/quiz/answer',
    limits.MAX_ENDPOINT_BODY_BYTES,
    '{"id":"request-1","input":{"response":{"type":"options","keys":VALUE}}}',
  ],
];

export function* generateCostlyRequests(): Generator<CostlyRequest> {
  const contentType = 'application/json';
  for (const [path, maxBytes, template] of ROUTES)
    for (const [input, build] of Object.entries(JSON_SHAPES))
      yield { path, input, contentType, body: template.replace('VALUE', build(maxBytes - 200)) };
  for (const { name: input, build } of COSTLY_INPUTS) {
    const event = {
      kind: 'write',
      id: randomUUID(),
      channel: 'general',
      text: build(limits.MAX_MESSAGE_LENGTH),
    };
    yield { path: '/api/event', input, contentType, body: JSON.stringify(event) };
  }
  const part = '--b\r\ncontent-disposition: form-data; name="file:a"; filename="a"\r\n\r\na\r\n';
  yield {
    path: '/api/event',
    input: 'many files',
    contentType: 'multipart/form-data; boundary=b',
    body: `${part.repeat(limits.MAX_WEB_ATTACHMENT_BYTES / part.length)}--b--\r\n`,
  };
}
