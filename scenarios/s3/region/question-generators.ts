import type { QuestionGenerator, SimulationRun } from '@quorum/sim';
import { formatUsAsSeconds } from '@quorum/util';
import { findEvents, matchEvent } from './event-data.ts';
import type { S3RegionParams } from './params.ts';

/** Returns the objects, such as `a=2`, that a node's timeline lane last showed before the given time. */
function getShownObjects(
  run: SimulationRun<S3RegionParams>,
  node: string,
  before: number,
): string | undefined {
  let found: string | undefined;
  for (const event of run.events) {
    if (event.at >= before) break;
    const snapshot = matchEvent(event, 'show objects');
    if (snapshot?.node === node) found = snapshot.objects;
  }
  return found;
}

/** Asks what a read returns when it reaches a front end with a stale cache. */
export const staleCacheReadQuestion: QuestionGenerator<S3RegionParams> = {
  id: 's3-before-2020-read',
  topic: 'aws',
  level: 2,
  preset: 'eventual-before-2020',
  generate(run, rng) {
    const candidates = run.events.flatMap((event) => {
      const read = matchEvent(event, 'read');
      if (event.kind !== 'send' || !read || read.f === 'list') return [];
      const arrived = run.events.find((delivery) => delivery.kind === 'deliver' && delivery.id === event.id);
      if (!arrived) return [];
      const copy = getShownObjects(run, event.to, arrived.at);
      const newest = getShownObjects(run, 'index', event.at);
      // Skip reads during which the cache or the index changed, because the answer would be ambiguous.
      if (
        newest !== getShownObjects(run, 'index', arrived.at) ||
        copy !== getShownObjects(run, event.to, event.at)
      )
        return [];
      return copy && newest && copy !== newest && copy.startsWith('a=')
        ? [{ event, f: read.f, copy, newest }]
        : [];
    });
    const candidate = candidates[Math.floor(rng() * candidates.length)];
    if (!candidate) return undefined;
    const { event, f, copy, newest } = candidate;
    const parseValue = (label: string) => label.slice(2);
    const describeResult = (label: string) =>
      parseValue(label) === '404' ? '404 Not Found' : `Version ${parseValue(label)}`;
    return {
      until: event.at,
      prompt: `This run models S3 before December 2020. At ${formatUsAsSeconds(event.at, 2)}, ${event.from} sends a ${f.toUpperCase()} for key a to ${event.to}. The cache on ${event.to} has ${copy}, and the index has ${newest}. What response does ${event.from} get?`,
      choices: [
        {
          text: `${describeResult(copy)}, from the cache on ${event.to}`,
          isCorrect: true,
          explanation:
            'The front end responds from its cache, which can even hold a 404. The change has not reached it yet.',
        },
        {
          text: `${describeResult(newest)}, from the metadata index`,
          isCorrect: false,
          explanation:
            'That is how S3 works today, because a witness tells the front end that its cache is stale. There was no witness before December 2020.',
        },
        {
          text: 'No response until the caches converge',
          isCorrect: false,
          explanation:
            'An eventually consistent system does not wait. It responds immediately with whatever data it has.',
        },
      ],
      explanation:
        'Before December 1, 2020, overwrites, deletes and listings were eventually consistent, as were new keys that had been requested before they existed. Today, every GET, HEAD and LIST reflects all previously acknowledged writes.',
    };
  },
};

/** Asks what happens to a conditional write whose precondition no longer holds. */
export const failedPreconditionQuestion: QuestionGenerator<S3RegionParams> = {
  id: 's3-if-match',
  topic: 'aws',
  level: 3,
  preset: 'conditional-write',
  generate(run) {
    const [note] = findEvents(run, 'precondition failed');
    if (!note) return undefined;
    const put = findEvents(run, 'put').findLast((event) => event.node === note.node && event.at < note.at);
    const expectedVersion = put?.precondition;
    if (!put || typeof expectedVersion !== 'number') return undefined;
    const forwarded = findEvents(run, 'store').findLast(
      (event) => event.at > put.at && event.at < note.at && event.precondition === expectedVersion,
    );
    const currentVersion = forwarded && getShownObjects(run, 'index', forwarded.at + 1);
    if (!forwarded || !currentVersion || currentVersion === `v${expectedVersion}`) return undefined;
    return {
      until: forwarded.at,
      prompt: `${note.node} read version ${expectedVersion} of an object, appended a line, and is uploading the result with If-Match: v${expectedVersion}. When the upload finishes at ${formatUsAsSeconds(forwarded.at, 2)}, the object is at ${currentVersion}. What response does ${note.node} get?`,
      choices: [
        {
          text: '412, and its own line is not written',
          isCorrect: true,
          explanation:
            'The ETag no longer matches. The writer has to reread the object, append its line again and retry.',
        },
        {
          text: '200, and the other writer’s line is lost',
          isCorrect: false,
          explanation:
            'That happens with an unconditional PUT, where both writers get a 200 and the last writer wins.',
        },
        {
          text: '200, and S3 merges the two versions',
          isCorrect: false,
          explanation: 'S3 treats objects as opaque bytes. The writer has to do the merge after another GET.',
        },
        {
          text: `200, and its write is ordered before ${currentVersion}`,
          isCorrect: false,
          explanation: 'S3 checks the condition when the write takes effect, not when the upload starts.',
        },
      ],
      explanation:
        'If-Match turns a PUT into a compare-and-set on one key. A 412 means the object has changed, and a 409 means another write is in progress. In both cases, reread the object before retrying.',
    };
  },
};
