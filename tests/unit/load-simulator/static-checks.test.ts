import { describe, expect, it } from 'vitest';
import { runStaticDesignChecks } from '../../../src/load-simulator/analysis/static-checks.ts';
import { parseDesign } from '../../../src/load-simulator/text/parse.ts';

const listProblems = (text: string) =>
  runStaticDesignChecks(parseDesign(text).design!).map(
    ({ line, message, isBlocking }) => `${line ?? '-'}${isBlocking ? '!' : ''} ${message}`,
  );

/** Each design has exactly one problem. */
const CASES: Readonly<Record<string, readonly [text: string, problem: RegExp]>> = {
  'no client': ['shop: service', /^-! The design has no client/],
  'a client with no calls': [
    'u: client\nv: client\na: service\nu -> a',
    /^2! Client `v` does not call anything/,
  ],
  'more than can be simulated': [
    'all: client, 10^9/s\nshop: service\nall -> shop',
    /^1! 1,000,000,000 requests per second .* check the unit/,
  ],
  'a call cycle': [
    'u: client\na: service\nb: service\nu -> a -> b\nb -> a',
    /^5! a → b → a is an infinite loop/,
  ],
  'an unused component': ['u: client\na: service\nb: service\nu -> a', /^3 Nothing calls `b`/],
  'a queue without a consumer': ['u: client\nmails: queue\nu -> mails', /^2 `mails` has no consumer/],
  'a cache that does not relieve its store': [
    'u: client\na: service\nc: cache\ndb: database\nu -> a -> c\na -> db',
    /^6 `a` calls `db` even after a hit in `c`/,
  ],
  'request classes without a mix': [
    'u: client\na: service\nu -> a: on reads',
    /^1! .* `u` needs a share of reads/,
  ],
  'a timeout that outlasts its caller’s': [
    'u: client\na: service\nb: service\nu -> a: timeout 1 s\na -> b: timeout 800 ms, 2 retries',
    /^5 `a` waits up to 2.4 s for `b` over 3 attempts, but its caller `u` times out after 1 s/,
  ],
  'retry amplification': [
    'u: client\na: service\nb: service\nc: service\nu -> a: 2 retries\na -> b: 2 retries\nb -> c: 3 retries',
    /^7 .* 3 × 3 × 4 = 36 calls/,
  ],
  'a third party without a timeout': [
    'u: client\na: service\nbank: third party\nu -> a -> bank',
    /^4 `a` calls `bank` without a timeout/,
  ],
};

describe('static checks', () => {
  it.each(Object.entries(CASES))('%s', (_name, [text, problem]) => {
    expect(listProblems(text)).toEqual([expect.stringMatching(problem)]);
  });

  it('accepts a cycle with an exit and a design that spans two zones', () => {
    expect(listProblems('u: client\na: service\nb: service\nu -> a -> b\nb -> a: 10 %')).toEqual([]);
    expect(
      listProblems(
        'u: client\nlb: load balancer\na: service, in zone a\nb: service, in zone b\nu -> lb\nlb -> a\nlb -> b',
      ),
    ).toEqual([]);
  });
});
