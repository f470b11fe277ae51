/** Drafts a runnable design from the components that the candidate has mentioned, for them to correct. */
import type { Design } from '../../../design/model/design.ts';
import { formatDesign } from '../../../design/text/format.ts';
import { listSendingClients } from '../../../design/verdict/changing-traffic.ts';

interface DraftComponent {
  /** The code is a single letter, so that a button id can carry all of them. */
  readonly code: string;
  readonly pattern: RegExp;
  readonly line: string;
}

const COMPONENTS: readonly DraftComponent[] = [
  { code: 'c', pattern: /\bcdn\b|cloudfront|\bedge\b/i, line: 'edge: cdn' },
  { code: 'b', pattern: /load[- ]?balancer|\balb\b/i, line: 'balancer: balancer' },
  {
    code: 'm',
    pattern: /\bcach|redis|memcache/i,
    line: 'cache: cache, 3 instances, 90% hit rate',
  },
  { code: 'd', pattern: /dynamo|nosql|cassandra/i, line: 'table: dynamodb' },
  {
    code: 's',
    pattern: /database|postgres|mysql|\brds\b|aurora|\bsql\b/i,
    line: 'store: database, 40 connections, 5 ms',
  },
  { code: 'q', pattern: /\bqueue|\bsqs\b|rabbit/i, line: 'queue: queue' },
  { code: 'k', pattern: /kafka|kinesis|\bstream\b/i, line: 'stream: stream, 4 shards' },
  { code: 'o', pattern: /\bs3\b|object stor|blob/i, line: 'files: s3' },
  {
    code: 'p',
    pattern: /provider|third[- ]party|stripe|processor/i,
    line: 'provider: third party, 600 ms',
  },
];

/** Returns the codes of the components mentioned in a message, merged with those already known. */
export const encodeMentionedComponents = (message: string, knownCodes = ''): string =>
  COMPONENTS.filter(({ code, pattern }) => knownCodes.includes(code) || pattern.test(message))
    .map(({ code }) => code)
    .join('');

/**
 * Returns design text that connects the given components in a conventional way, under the reference design's
 * clients and SLOs. It is only a starting point for the form, and is never run unless the candidate submits it.
 */
export function draftDesignFromComponents(codes: string, reference: Design): string {
  const has = (code: string) => codes.includes(code);
  const store = has('d') ? 'table' : 'store';
  const included = COMPONENTS.filter(({ code }) => has(code) || (code === 's' && !has('d')));
  const clients = listSendingClients(reference).map((client) => ({
    ...client,
    zone: undefined,
    group: undefined,
  }));
  const [entry, ...path] = [has('c') && 'edge', has('b') && 'balancer', 'api'].filter(Boolean);
  const targets = reference.targets.filter((target) => ['latency', 'availability'].includes(target.kind));
  const formatLines = (parts: Partial<Design>) =>
    formatDesign({ title: 'Draft', components: [], calls: [], targets: [], ...parts })
      .split('\n')
      .slice(1);
  return [
    'My design',
    ...formatLines({ components: clients }),
    'api: service, 4 instances, concurrency 100, 10 ms',
    ...included.map(({ line }) => line),
    ...(has('q') || has('k') ? ['workers: service, 2 instances, concurrency 100, 20 ms'] : []),
    ...clients.map(({ name }) => `${name} -> ${entry}`),
    ...(path.length > 0 ? [[entry, ...path].join(' -> ')] : []),
    ...(has('m') ? ['api -> cache', `api -> ${store}: on a miss`] : [`api -> ${store}`]),
    ...(has('q') ? ['api -> queue -> workers'] : []),
    ...(has('k') ? ['api -> stream -> workers'] : []),
    ...(has('o') ? ['api -> files: 10%'] : []),
    ...(has('p') ? [`${has('q') || has('k') ? 'workers' : 'api'} -> provider: timeout 2 s`] : []),
    ...formatLines({ targets }),
  ].join('\n');
}
