import { InvalidInputError } from '@quorum/util';
import { expect, it } from 'vitest';
import {
  formatDesignIssue,
  simulateAndEvaluateDesign,
} from '../../../src/load-simulator/analysis/evaluate.ts';
import { parseDesign } from '../../../src/load-simulator/text/parse.ts';

/** These tests cover mistakes that an author can make in a design's text. */

/** Returns the message of a design that cannot run, or else the headline and the issues of its run. */
function describeRun(text: string): string {
  try {
    const { report } = simulateAndEvaluateDesign({ text, seed: 1, faults: [] });
    const issues = [...report.problems, ...report.diagnostics].map(formatDesignIssue);
    return [`${report.title}: ${report.verdict?.description}`, report.headline, ...issues].join('\n');
  } catch (error) {
    if (error instanceof InvalidInputError) return error.message;
    throw error;
  }
}

const describeIssues = (text: string) => parseDesign(text).diagnostics.map(formatDesignIssue).join('\n');

it('runs a sloppily typed design and reports the mistake on each line', { tags: 'slow' }, () => {
  const reply = describeRun(`Users: client, 300 per sec
Web server: service, 4 instances 20ms
db: postgres, 40 conections
Users > web server > db
p99 < 300ms`);
  expect(reply).toMatch(/Design for Users: 1 of 1 SLO undetermined/);
  expect(reply).toMatch(
    /Line 3: `40 conections` is not a valid database setting. Try `db: postgres, 40 connections`\./,
  );
  expect(reply).toMatch(/Line 2: `4 instances 20ms`/);
});

it('reports all five unparsable lines', () => {
  const designText =
    'users: client, 30 per fortnite\nweb: service, 4 instnces\ndb: database, 40 conections\nusers -> web -> db: timout 2 s\np99 below 300';
  const reply = describeIssues(designText);
  for (const line of [1, 2, 3, 4, 5]) expect(reply).toContain(`Line ${line}: `);
});

it('suggests possible meanings for each number without a unit', () => {
  const reply = describeIssues(`people: client, 300
shop: service, 4 instances, 8
db: database, 40
people -> shop -> db: timeout 200
p99 below 300`);
  expect(reply).toMatch(/Line 2: `8` needs a unit or a setting name, such as `8 ms`, `concurrency 8`/);
  expect(reply).toMatch(/Line 3: `40` needs a unit or a setting name, such as `40 ms`, /);
  expect(reply).toMatch(/Line 4: .* \(200 needs a unit, as in 200 ms/);
  expect(reply).toMatch(/Line 5: .* 300 needs a unit/);
});

it('rejects a call cycle and suggests the line that would end it', { tags: 'slow' }, () => {
  const cyclic = 'people: client, 100/s\na: service\nb: service\npeople -> a -> b -> a';
  const reply = describeRun(cyclic);
  expect(reply).toMatch(/Line 4: a → b → a is an infinite loop\. .* `b -> a: 10%`/);
  expect(describeRun(`${cyclic.replace(' -> a', '')}\nb -> a: 10 %`)).toMatch(/Availability was 100%/);
});

it('asks whether a billion requests per second has the right unit', () => {
  for (const rate of ['10^9/s', '1 billion per second', '1000000000 rps'])
    expect(describeRun(`all: client, ${rate}\nshop: service\nall -> shop`)).toMatch(
      /1,000,000,000 requests per second .* limit of 200,000, .* check the unit/,
    );
});
