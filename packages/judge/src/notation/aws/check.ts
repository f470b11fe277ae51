/** Refuses what a component's type allows, but the product that it was declared as cannot do. */
import { sumBy } from 'es-toolkit';
import type { Brief } from '../../problem/brief.ts';
import { TIMING } from '../../problem/timing.ts';
import { listLocalUses } from '../memory.ts';
import { findStore, listStatements } from '../names.ts';
import { findFixedDelay, flattenStatements, receivesFrom } from '../queries.ts';
import {
  type Component,
  type Flow,
  type FlowDesign,
  type Mistake,
  RETRY_STATUS,
  type Statement,
} from '../syntax.ts';
import { ignoresRepeats } from './deduplication.ts';

/** See https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html. */
const MAX_LAMBDA_SECONDS = 900;
const DEFAULT_VISIBILITY_SECONDS = 30;

export const isInDax = (design: FlowDesign, name: string): boolean =>
  findStore(design, name)?.product?.title === 'DAX';

function* checkDax(design: FlowDesign): Generator<Mistake> {
  for (const { name, store, line } of design.tables)
    if (isInDax(design, name))
      yield {
        line,
        message: `DAX holds no tables. Keep this one in DynamoDB, and write \`cache NAME of ${name} in ${store}, ttl 5 min\`.`,
      };
  for (const { name, source, isConsistent, line } of design.caches)
    if (isConsistent && isInDax(design, name))
      yield {
        line,
        message: `DAX never caches a consistent read. Remove \`consistent\`, or read \`${source}\` itself.`,
      };
  for (const { name, source, hasLeases, line } of design.caches)
    if (
      isInDax(design, name) &&
      (hasLeases || (findStore(design, source)?.type ?? 'dynamodb') !== 'dynamodb')
    )
      yield {
        line,
        message: 'DAX caches only DynamoDB tables, and has no leases. Put this cache in `ElastiCache`.',
      };
  for (const one of listStatements(design))
    if (one.verb === 'delete' && isInDax(design, one.table))
      yield {
        line: one.line,
        message:
          'DAX has no request that invalidates an entry. Remove this and rely on its writing through, or put the cache in `ElastiCache`.',
      };
}

function* checkLambda(design: FlowDesign, flow: Flow): Generator<Mistake> {
  const { line, service, statements } = flow;
  if (flow.routing || listLocalUses(design, flow).length > 0)
    yield {
      line,
      message: `Lambda can’t route a run to an instance, or keep its memory between runs. Keep the data in a store, or write \`${service}: Fargate\`.`,
    };
  for (const block of [
    statements,
    ...flattenStatements(statements).flatMap((one) => [
      one.exit ?? [],
      one.otherwise ?? [],
      one.onTimeout ?? [],
    ]),
  ]) {
    const late = block.find((_, index) => block[index - 1]?.verb === 'return');
    if (late)
      yield {
        line: late.line,
        message:
          'Lambda freezes once it has replied. Move this before the `return`, or `send` the work to a queue.',
      };
  }
}

/** Returns how long a slow run calls and waits, in seconds. Each step of a workflow is a run of its own. */
function estimateSlowRun({ calls }: Brief, { statements, workflow }: Flow): number {
  const all = flattenStatements(statements);
  const getCallSeconds = (one: Statement) => (one.verb === 'call' ? (calls[one.name]?.p99Ms ?? 0) / 1000 : 0);
  const slowestCall = Math.max(0, ...all.map(getCallSeconds));
  return (
    slowestCall + sumBy(all, (one) => (one.verb === 'wait' && !workflow ? (findFixedDelay(one) ?? 0) : 0))
  );
}

/** Says why a setting that usually can't hide a bug could do so with this consumer. */
function* checkQueue(
  brief: Brief,
  design: FlowDesign,
  { name, key, product }: Component,
  flow: Flow,
): Generator<string> {
  const { settings, timeoutSeconds = 0, deduplicationId: id } = product ?? {};
  const retries = flattenStatements(flow.statements).some(
    (one) => one.verb === 'return' && one.status === RETRY_STATUS,
  );
  if (retries && settings?.includes('DLQ'))
    yield 'Each `return retry` uses up a receive, so a message could be set aside although nothing failed, which the judge would miss. Remove the DLQ.';
  if (retries && timeoutSeconds > DEFAULT_VISIBILITY_SECONDS)
    yield 'Each `return retry` would wait for this long visibility timeout, and the judge would not see a missed deadline. Remove the timeout.';
  else if (timeoutSeconds > TIMING.retryWindowSeconds)
    yield `With this visibility timeout, a message comes back later than the ${TIMING.retryWindowSeconds / 60} minutes that the judge tries. Shorten or remove it.`;
  if (id && !key)
    yield `Only a FIFO queue has a deduplication ID. Remove it, or write \`${name}: SQS FIFO\`.`;
  else if (id && !ignoresRepeats(brief, design, flow, id))
    yield `SQS drops a second message with the same \`${id.join(', ')}\` for 5 minutes, and the judge can’t tell that this loses no work. Remove the deduplication ID. A message can arrive twice either way, so the consumer must be idempotent.`;
}

export function* checkProducts(brief: Brief, design: FlowDesign): Generator<Mistake> {
  if (!design.components.some(({ product }) => product)) return;
  yield* checkDax(design);
  for (const component of design.components) {
    const { name, type, product, line } = component;
    const isLambda = product?.title === 'Lambda';
    const flows = design.flows.filter((flow) => flow.service === name || receivesFrom(flow, name));
    if (isLambda) for (const flow of flows) yield* checkLambda(design, flow);
    if (type === 'queue')
      for (const flow of flows)
        for (const message of checkQueue(brief, design, component, flow)) yield { line, message };
    // A rare timeout is a crash or a second delivery, both of which Races tries. A regular one is neither.
    const limit = Math.min(product?.timeoutSeconds ?? Infinity, isLambda ? MAX_LAMBDA_SECONDS : Infinity);
    const seconds = Math.max(0, ...flows.map((flow) => estimateSlowRun(brief, flow)));
    if (seconds > limit)
      yield {
        line,
        message: `A run can take ${seconds} s, so \`${name}\` would often time out after ${limit} s, which the judge tries only as a rare fault. ${isLambda && seconds > MAX_LAMBDA_SECONDS ? `Write \`${name}: Fargate\`.` : 'Write a longer timeout.'}`,
      };
  }
}
