/**
 * The words of AWS, and what the judge takes each for. A setting has a meaning in the notation, or is accepted and listed
 * as not judged because it can't hide a bug, or is refused with what to write. So is any setting that is not listed.
 *
 * `words` is a regular expression that ignores case, with these differences, which `patterns.ts` defines:
 *
 *     sort key       A space is optional and can be `-` or `_`, so this matches `sortKey`. `\s` is a required space.
 *     max(imum)?     Parentheses only group.
 *     {COUNT}        Braces capture a value for `means`, `refusal` and `when`.
 *     timeout~TIME   `~` is an optional `:` or `=`.
 *     COUNT, TIME    These match `1,000`, and `30` or `5 min`.
 *     NAME, NAMES    These match `id`, and `id`, `:id` or `(id, at)`.
 */
import { SECONDS_PER_DAY } from '@quorum/util';
import type { ComponentType } from '../syntax.ts';
import { anyOf, compilePattern, toCount, toSeconds } from './patterns.ts';

const { raw } = String;

export interface Product {
  /** It matches `words`, so that the formatter can write it. */
  readonly title: string;
  readonly words: string;
  /** Without one, the product holds no data and runs no flow, so it is left out. */
  readonly type?: ComponentType;
  /** The other product whose prices stand in for its own. */
  readonly pricedAs?: string;
  /** Completes "It is taken for", including the price. */
  readonly takenFor?: string;
  readonly refusal?: string;
}

const A_SERVICE = 'a service, and priced as EC2 instances with 4 vCPUs each';

// biome-ignore format: A table is easier to read with a row on each line.
export const PRODUCTS: readonly Product[] = [
  { title: 'Lambda', words: raw`(api gateway \+ )?lambda`, type: 'service', pricedAs: 'EC2', takenFor: `${A_SERVICE}, not by the request. Cold starts and the account’s concurrency quota are not judged` },
  { title: 'Fargate', words: '((ecs|eks) (on )?|application load balanced )?fargate( service)?', type: 'service', pricedAs: 'EC2', takenFor: A_SERVICE },
  { title: 'ECS', words: 'ecs', type: 'service', pricedAs: 'EC2', takenFor: A_SERVICE },
  { title: 'EKS', words: 'eks', type: 'service', pricedAs: 'EC2', takenFor: A_SERVICE },
  { title: 'EC2', words: 'ec2', type: 'service', takenFor: A_SERVICE },
  { title: 'EC2', words: anyOf('app runner', '(elastic )?beanstalk'), type: 'service', pricedAs: 'EC2', takenFor: A_SERVICE },
  { title: 'RDS Proxy', words: 'rds proxy' },
  { title: 'Aurora', words: 'aurora', type: 'postgres', pricedAs: 'RDS', takenFor: 'PostgreSQL, with the limits and prices of RDS. If it has a reader, it also pays for a standby, because its failover loses nothing' },
  { title: 'RDS', words: 'rds', type: 'postgres', takenFor: 'PostgreSQL, and priced as RDS on m6g instances' },
  { title: 'DAX', words: anyOf('dax', 'dynamo db accelerator'), type: 'redis', pricedAs: 'ElastiCache', takenFor: 'a cache with the speed and price of ElastiCache. Every write goes through it, so an item that is read by its whole key is up to a second behind. Any other query’s result stays until its TTL ends, even an empty one' },
  { title: 'DynamoDB', words: anyOf('dynamo db', 'dynamo', 'ddb'), type: 'dynamodb', takenFor: 'DynamoDB in one Region, and priced on demand' },
  { title: 'ElastiCache', words: anyOf('elasticache', 'valkey'), type: 'redis', takenFor: 'Redis, and priced as ElastiCache for Valkey on r7g nodes' },
  { title: 'MemoryDB', words: 'memory db', type: 'redis', refusal: 'The judge has no durable Redis. Write `ElastiCache` for data that can be rebuilt, and keep the rest in `DynamoDB`.' },
  { title: 'S3', words: 's3', type: 's3', takenFor: 'S3, and priced as S3 Standard' },
  { title: 'OpenSearch', words: 'open search', type: 'opensearch', takenFor: 'OpenSearch, and priced as m6g nodes' },
  { title: 'CloudFront', words: 'cloud front', type: 'cdn', takenFor: 'a CDN, and priced by the request' },
  { title: 'SQS', words: 'sqs', type: 'queue', takenFor: 'a queue that delivers a message until a run finishes, and priced by the request' },
  { title: 'SNS', words: 'sns', type: 'queue', pricedAs: 'SQS', takenFor: 'a queue from which `worker` copies each message to any subscribed queues, and priced as SQS' },
  { title: 'Firehose', words: '(kinesis )?(data )?firehose', type: 'stream', refusal: 'Write `Kinesis`, and a flow with `batch 60 s` that inserts into a table in S3.' },
  { title: 'Kinesis', words: 'kinesis( data)?', type: 'stream', takenFor: 'a stream, and priced by the provisioned shard' },
  { title: 'MSK', words: 'msk', type: 'stream', takenFor: 'a Kafka stream, and priced as MSK Express brokers' },
  { title: 'Step Functions', words: anyOf('step functions?', 'sfn'), takenFor: 'the engine of each `workflow`, which is priced as a Standard Workflow' },
  { title: 'EventBridge Scheduler', words: 'event bridge (scheduler?|rule)', takenFor: 'the clock behind `every` and `after`, at no cost' },
  { title: 'EventBridge', words: 'event bridge', type: 'queue', refusal: 'For a bus, write `SNS`, with an `SQS, subscribed to TOPIC` for each target. For a schedule, write `every 1 min:`.' },
  { title: 'API Gateway', words: anyOf('api gateway', 'api gw', 'app sync') },
  { title: 'ELB', words: anyOf('[aen]lb', '(application |network |elastic )?load balancer', 'route 53', 'global accelerator') },
  { title: 'WAF', words: anyOf('waf', 'cognito', 'iam', 'kms', 'secrets manager', 'vpc') },
  { title: 'CloudWatch', words: anyOf('cloud watch', 'cloud trail', 'x ray') },
];

export interface Spelling {
  /** A text in which `words` matches, as the entries before this one leave it. A test keeps it true. */
  readonly example?: string;
  readonly words: string;
  /** The same in the notation, where `$1` is the first captured value. It is empty for what the judge assumes anyway. */
  readonly means?: string | ((...groups: string[]) => string);
  /** Says why the words are refused, and what to write. */
  readonly refusal?: string;
  /** The entry applies only if this holds for all the settings and the groups, or for a statement and its whole line. */
  readonly when?: (line: string, ...groups: string[]) => boolean;
}

/** A setting with neither `means` nor `refusal` is not judged. */
export interface Setting extends Spelling {
  /** Types of component, titles of products, `table`, `cache`, `flow`, `send`, `left out`, or `any`. */
  readonly on: readonly string[];
}

const isAutoscaled = (line: string) => /auto.?scal/i.test(line);
const isOrdered = (line: string) => /fifo(?!\W*false)|group|\bkey\b/i.test(line);
const hasFewReceives = (line: string) => /(?:count|after)\W*[0-2]\b/i.test(line);
const isNegated = (line: string) => /\b(?:no|never|without)\b/i.test(line);
/** A dead letter can come back late only where order doesn't matter, and one crash or duplicate must not be enough to make one. */
const canRedrive = (line: string) => !isOrdered(line) && !hasFewReceives(line) && !isNegated(line);
/** A `large` has 2 vCPUs, an `xlarge` 4, and a `2xlarge` 8. */
const countVcpus = (size: string) => (/xlarge/i.test(size) ? 4 * (Number.parseInt(size, 10) || 1) : 2);
const SMALL_NODE_GB: Readonly<Record<string, number>> = { micro: 1, small: 1, medium: 3 };
const countNodeGb = (family: string, size: string) =>
  SMALL_NODE_GB[size.toLowerCase()] ?? Math.round(countVcpus(size) * (/^r/i.test(family) ? 6.5 : 3.2));

const DLQ = '(dlq|dead letter( queue)?)';
const NODE_FAMILY = raw`[a-z]\d\w*`;
const NODE_SIZE = raw`\d*x?large|micro|small|medium`;
/** It matches `db.r6g.2xlarge` or `node type: cache.t4g.small`. */
const NODE = raw`((instance|node) (type|class)~)?(db\.|cache\.|dax\.)?{${NODE_FAMILY}}\.{${NODE_SIZE}}(\.search)?`;
/** It matches `(S)` or `(number)`, if there is one. */
const ATTRIBUTE_TYPE = raw`( \(([snb]|string|number)\))?`;
const TEXT_WITHOUT_COMMA = '[^,]*';
const DECIMAL = raw`[\d.]+`;
/** What follows is `(id HASH …` or `(pk id …`, whose keys other entries read. */
const BEFORE_KEY_LIST = raw`(?=\((NAME hash\b|(pk|partition key)\b~\w))`;
/** It matches `GSI1` or `local secondary index`, and captures the first letter. */
const INDEX_KIND = raw`({[gl]}si\d*|{[gl]}(lobal|ocal) (secondary )?index)\b`;
/** Any name that doesn’t start the index’s keys. */
const INDEX_NAME = raw`(?!(pk|sk|(partition|hash|sort|range) key)\b)NAME`;
const INDEX_COLUMNS = raw`\(NAMES(, NAME)*\)`;
/** Any name that doesn’t start the next setting. */
const DLQ_NAME = '(?!(with|and|after|max|visibility|retention|delay|subscribed))NAME';
/** Without `:` or `=`, `ttl` is the notation’s own word. */
const TTL_WITH_SIGN = 'ttl(?= [:=])';
const WITH_KMS = '(with |using |by |via )?(aws )?kms';

/** The first entry that matches applies. */
export const SETTINGS: readonly Setting[] = [
  // Services
  {
    on: ['service'],
    example: 'ReservedConcurrentExecutions: 100',
    words: '(reserved|max(imum)?) concurren(cy|t executions)~{COUNT}',
    refusal:
      'A limit belongs to a background flow. Remove it here, and write `on message in QUEUE, $1 at a time:`.',
  },
  {
    on: ['Lambda'],
    words: anyOf('timeout~{TIME}', '{TIME} timeout'),
    means: (time) => `timeout ${toSeconds(time)}`,
  },
  {
    on: ['service'],
    example: '2 to 20 tasks',
    words: anyOf('(COUNT (to )?)?COUNT (tasks?|pods?)', '(min|max)~COUNT( tasks)?'),
    when: isAutoscaled,
  },
  { on: ['service'], words: anyOf('{COUNT} (tasks?|pods?)', 'desired count~{COUNT}'), means: '$1 instances' },
  {
    on: ['Lambda', 'Fargate', 'ECS', 'EKS', 'EC2'],
    example: 'memory 512 MB',
    words: anyOf(`(memory( size)?~)?${DECIMAL} ([mg]i?b|vcpus?)( memory)?`, 'memory( size)?~COUNT', NODE),
  },
  {
    on: ['service'],
    words: anyOf(
      'provisioned concurrency(~COUNT)?',
      'snap start',
      'arm64',
      'x86(_64)?',
      raw`graviton\d?`,
      'spot',
      'launch type~NAME',
      'fargate',
      raw`(runtime~)?(node\.?js|python|java)[\d.x]*`,
      'behind (an? )?([aen]lb|api gateway)',
    ),
  },

  // Databases and caches
  {
    on: ['postgres'],
    words: anyOf('mysql', 'maria db', 'dsql', 'limitless'),
    refusal:
      'Its isolation differs from what the judge has. Write `Aurora PostgreSQL`, with `4 shards` if you need them.',
  },
  { on: ['postgres'], words: anyOf('postgres(ql)?( compatible)?', '(1 )?writer'), means: '' },
  { on: ['postgres'], words: 'multi az', means: 'standby' },
  { on: ['postgres'], words: NODE, means: (_, size) => `${countVcpus(size)} vCPUs` },
  // An ACU has 2 GB, and Aurora's instances have 8 GB for each vCPU.
  {
    on: ['Aurora'],
    example: '0.5 to 32 ACUs',
    words: `(${DECIMAL} (-|–|to) |max |up to )?{COUNT} acus?`,
    means: (count) => `${Math.max(2, Math.ceil(toCount(count) / 4))} vCPUs`,
  },
  { on: ['Aurora'], words: 'serverless( v2)?', when: (line) => /acu|vcpu/i.test(line), means: '' },
  { on: ['Aurora'], words: raw`{[1-9]\d*} (readers?|(read )?replicas?)`, means: '$1 replicas, standby' },
  {
    on: ['postgres', 'redis'],
    words: '{COUNT} (readers?|(read )?replicas? per shard|read replicas?)',
    means: '$1 replicas',
  },
  { on: ['postgres'], words: anyOf('rds proxy', 'gp3', 'i/o optimized', 'performance insights') },
  {
    on: ['postgres', 'redis', 'opensearch'],
    words: 'serverless( v2)?',
    refusal:
      'The judge needs the size at the peak. Write one instead, such as `32 ACUs` for Aurora, `26 GB, 2 shards` for ElastiCache or `4 nodes` for OpenSearch.',
  },
  { on: ['redis'], words: anyOf('redis( oss)?', 'valkey', 'cluster mode( disabled)?'), means: '' },
  { on: ['redis'], words: anyOf('multi az', 'automatic failover'), means: 'failover' },
  { on: ['redis'], words: NODE, means: (family, size) => `${countNodeGb(family, size)} GB` },
  {
    on: ['DAX'],
    words: anyOf('{[1-6]} nodes?', 'replication factor~{[1-6]}'),
    means: (count) => `${toCount(count) - 1} replicas`,
  },
  {
    on: ['DAX'],
    words: anyOf('COUNT nodes?', 'replication factor~COUNT'),
    refusal:
      'DAX is sized as Redis here, with up to 6 nodes for each shard. Write a size such as `5 nodes, 2 shards`.',
  },
  { on: ['DAX'], words: 'write through', means: '' },
  {
    on: ['cache'],
    words: 'write through',
    refusal:
      'Remove this. DAX always writes through, and any other cache needs a `delete from` it after the write.',
  },
  {
    on: ['cache'],
    words: `((item|query|default|max) ttl|max age|${TTL_WITH_SIGN})~{TIME}`,
    means: (time) => `ttl ${toSeconds(time)} s`,
  },
  {
    on: ['DAX'],
    words: '(item |query )?ttl~{TIME}',
    refusal: 'Put it on each cache, as in `cache NAME of TABLE in dax, ttl $1`.',
  },
  { on: ['redis'], words: 'COUNT nodes?', refusal: 'Say what the nodes do, as in `3 shards, 1 replica`.' },
  { on: ['cdn'], words: 'origin shield', means: 'shield' },
  {
    on: ['s3'],
    words: anyOf(
      'version(ed|ing)',
      'intelligent tiering',
      'transfer acceleration',
      'multipart( uploads?)?',
      'pre signed urls?',
    ),
  },

  // DynamoDB
  {
    on: ['dynamodb', 'table'],
    example: 'BillingMode: PAY_PER_REQUEST',
    words: '(billing( mode)?~)?(on demand|pay per request)( capacity| billing)?( mode)?',
    means: '',
  },
  { on: ['dynamodb', 'table'], words: '(billing( mode)?~)?provisioned( capacity)?' },
  { on: ['dynamodb', 'table'], words: anyOf('COUNT [rw]cus?', '[rw]cus?~COUNT'), when: isAutoscaled },
  {
    on: ['dynamodb', 'table'],
    words: anyOf('COUNT [rw]cus?', '[rw]cus?~COUNT'),
    refusal:
      'A fixed capacity can throttle, which the judge would not see. Write `on-demand`, or add `auto scaling`.',
  },
  {
    on: ['dynamodb', 'table'],
    words: anyOf('(dynamo db )?streams?( view type)?', '~new (and old )?images?'),
    means: '',
  },
  {
    on: ['any'],
    words: anyOf('global (tables?|database|datastore)', '(multi|cross) region'),
    refusal: 'The judge has one Region, so it would miss conflicts between several. Remove this.',
  },
  {
    on: ['table'],
    example: 'KeySchema (id HASH, at RANGE)',
    words: `(key schema|(primary )?key)~${BEFORE_KEY_LIST}`,
    means: '',
  },
  {
    on: ['table'],
    example: 'partition key: id (S)',
    words: anyOf(raw`(partition key|hash key|pk)\b~{NAMES}${ATTRIBUTE_TYPE}`, raw`{NAME}\shash(?! key)`),
    means: 'partition $1',
  },
  {
    on: ['table'],
    example: 'sort key: at (N)',
    words: anyOf(raw`(sort key|range key|sk)\b~{NAMES}${ATTRIBUTE_TYPE}`, raw`{NAME}\srange(?! key)`),
    means: 'sort $1',
  },
  {
    on: ['table'],
    example: 'GSI by_owner (owner, at)',
    words: `(sparse )?${INDEX_KIND}~(${INDEX_NAME}~)?(on |key )?{${INDEX_COLUMNS}}?`,
    means: (kind, columns = '') => `${kind.toLowerCase()}si ${columns}`,
  },
  { on: ['table'], words: '(project(ion|ing)?( type)?~)?all', means: '' },
  {
    on: ['table'],
    words: '(projection( type)?~)?(keys only|include NAMES)',
    refusal:
      'An index has every attribute here, so the judge would miss a read of one that it lacks. Write `projection ALL`.',
  },
  {
    on: ['table'],
    words: `(time to live|${TTL_WITH_SIGN})~{TIME}`,
    means: (time) => `ttl ${toSeconds(time)} s`,
  },
  {
    on: ['table', 'dynamodb'],
    example: 'TTL attribute expires_at',
    words: raw`(time to live|ttl)( attribute| on)?\b~(?!interval)NAMES`,
    refusal:
      'Give the table a lifetime instead, as in `ttl 30 days`. For an exact expiry, compare a column with `now`.',
  },
  { on: ['table'], words: '(sorted set|zset) {NAMES}', means: 'index $1' },
  {
    on: ['table'],
    words: anyOf('write shard(s|ing)~{COUNT}( ways)?', '{COUNT} write shards'),
    means: 'split $1 ways',
  },

  // Queues and streams
  {
    on: ['queue'],
    words: anyOf('(fifo|content based dedup(lication)?)~false', 'delay queue', 'raw message delivery'),
    means: '',
  },
  { on: ['queue'], words: 'fifo', means: 'fifo' },
  // A stream without a key already spreads its records evenly, in no order.
  {
    on: ['stream'],
    example: 'partition key: uuid()',
    words: anyOf(
      'random( uuid)? partition( keys?|ing)',
      raw`(partition key|partitioned by)~(random( uuid)?(\(\))?|uuid\(\))`,
    ),
    means: '',
  },
  {
    on: ['queue', 'stream', 'send'],
    example: 'MessageGroupId = :account',
    words: raw`((message )?group(ed)?( id| by)?|partition key|partitioned by)\b~{NAMES}`,
    means: 'group $1',
  },
  {
    on: ['queue', 'send'],
    example: 'MessageDeduplicationId = :id',
    words: raw`(message )?dedup(lication|e)? (id|by|on)\b~{NAMES}`,
    means: 'deduplication $1',
  },
  {
    on: ['queue', 'send'],
    example: 'ContentBasedDeduplication',
    words: raw`(content based |message )?dedup(lication|e)?( id| by| on)?\b(~NAMES)?`,
    refusal:
      'SQS would drop a new message that only looks like an earlier one, which the judge would miss. Remove this, or name an ID, as in `deduplication id order_id`.',
  },
  {
    on: ['queue'],
    example: 'redrive to failed_jobs',
    words: anyOf(
      raw`(redriven )?(${DLQ}|redrive( policy)?)((\sto\s|~)${DLQ_NAME})?`,
      'max receive count~COUNT',
      'after COUNT (attempts|receives|retries|tries|failures)',
    ),
    when: canRedrive,
    means: 'redrive',
  },
  {
    on: ['queue', 'stream', 'service', 'flow'],
    words: `(${DLQ}|redrive|max receive count|max(imum)? retr)${TEXT_WITHOUT_COMMA}`,
    refusal:
      'A message that is set aside loses its turn or is never handled, which the judge would miss. Remove this. A `DLQ` is accepted on a standard queue, after at least 3 receives.',
  },
  // The Races test already gives a message to a second consumer while the first is at work.
  { on: ['queue'], words: 'visibility( timeout)?~{TIME}', means: (time) => `timeout ${toSeconds(time)}` },
  { on: ['queue', 'stream'], words: 'retention period hours~COUNT' },
  {
    on: ['queue', 'stream'],
    words: anyOf('(message )?retention( period)?~{TIME}', '{TIME} retention'),
    when: (_, time) => toSeconds(time) >= SECONDS_PER_DAY,
  },
  {
    on: ['queue', 'stream'],
    words: anyOf(
      'long polling(~TIME)?',
      'wait time seconds~COUNT',
      'high throughput( mode)?',
      'enhanced fan out',
      'provisioned',
    ),
  },
  { on: ['queue'], words: 'subscribe[ds] to {NAME}', means: 'topic $1' },
  // A policy can have commas of its own, so this takes the rest of the line.
  {
    on: ['queue'],
    words: '(subscription |message )?filter.*',
    refusal:
      "Here, a subscribed queue gets every message. Replace the topic’s subscriptions and their filters with a flow, `on message in TOPIC:`, that has a line for each queue, such as `if :kind = 'order': send to QUEUE`.",
  },
  {
    on: ['queue'],
    words: '(delivery )?delay( seconds)?~TIME',
    refusal: 'Put the delay on each message, as in `send to QUEUE after 10 min`.',
  },
  {
    on: ['send'],
    words: 'delay( seconds)?~{TIME}',
    when: (_, time) => toSeconds(time) <= 900,
    means: (time) => `after ${toSeconds(time)} s`,
  },
  {
    on: ['send'],
    words: `delay${TEXT_WITHOUT_COMMA}`,
    refusal:
      'SQS delays a message by at most 15 minutes. Write `after` and the delay, which stands for a scheduler.',
  },
  { on: ['stream'], words: anyOf('shard count~{COUNT}', '{COUNT} shards?'), means: '$1 partitions' },
  {
    on: ['stream'],
    words: anyOf('on demand', 'serverless'),
    refusal: 'The judge needs the size at the peak. Write one instead, such as `32 shards`.',
  },

  // Event source mappings
  {
    on: ['flow'],
    example: 'MaximumBatchingWindowInSeconds: 60',
    words: '(max(imum)? )?(batch(ing)?|tumbling) window( in seconds)?~{TIME}',
    means: (time) => `batch ${toSeconds(time)} s`,
  },
  { on: ['flow'], words: '(reserved|max(imum)?) concurrency~{COUNT}', means: '$1 at a time' },
  { on: ['flow'], words: 'at most {COUNT} [tr]ps', means: 'at most $1/s' },
  {
    on: ['flow'],
    words: 'parallelization factor~{COUNT}',
    refusal: 'Write `N at a time`, where N is $1 times the number of shards.',
  },
  {
    on: ['flow'],
    words: anyOf('batch size~COUNT', 'report batch item failures', 'bisect( batch)? on( function)? error'),
  },

  // Everything else
  {
    on: ['Step Functions'],
    words: 'express',
    refusal: 'An Express Workflow doesn’t record its steps. Write `standard`, or use a flow on a queue.',
  },
  {
    on: ['left out'],
    words: `${TEXT_WITHOUT_COMMA}(cach|throttl|rate|usage plan|stick)${TEXT_WITHOUT_COMMA}`,
    refusal:
      'That changes what a request gets, so the design must show it. Remove this, and use a `cache` in CloudFront, a counter or `routed by`.',
  },
  { on: ['left out'], words: '[^,]+', means: '' },
  {
    on: ['component'],
    words: anyOf(
      'standard',
      'functions?',
      'service',
      'cluster',
      'table( v2)?',
      'queue',
      'topic',
      'bucket',
      'distribution',
      'streams?',
      'domain',
    ),
    means: '',
  },
  {
    on: ['service', 'dynamodb', 'table'],
    words: anyOf('auto scal(ing|ed)( group)?', 'multi az', '(across )?[23] azs'),
  },
  {
    on: ['any'],
    words: anyOf(
      'pitr',
      'point in time recovery',
      'backups?',
      'deletion protection',
      'removal policy~NAME',
      `((sse )?kms |sse |tls |server side )?encrypt(ed|ion)( at rest| in transit)?(~${WITH_KMS})?`,
      'sse( s3| kms)?',
      'kms',
      'tls',
      'x ray',
      'tracing',
      'vpc',
    ),
  },
];

/** Rewrites the actions of an update expression, such as `SET a = 1 ADD n 1 REMOVE b`. */
function toAssignments(actions: string): string {
  const lists = actions.split(/,? (?=(?:set|add|remove) \w)/i).map((action) => {
    const list = action.replace(/^\w+ /, '');
    if (/^set/i.test(action)) return list;
    if (/^remove/i.test(action)) return list.replace(/\w+/g, '$& = null');
    // An amount ends at a comma outside parentheses.
    const sums = list.replace(/(\w+) ((?:\([^)]*\)|[^,])+)/g, '$1 = if_not_exists($1, 0) + $2');
    // `ADD n -1` is a subtraction.
    return sums.replace(/\+ -(?=:?\w+(?:,|$))/g, '- ');
  });
  return lists.join(', ');
}

const isQuery = (text: string) => /^select /i.test(text);

const NEXT_CLAUSE = raw`,?\s`;
/** After one of these, `filter` is the name of a column or a table. */
const NOT_AT_A_COLUMN = raw`(?<!\b(query|scan|from|where|and|or|not|by)|[=<>])`;
/** This rules out `FilterExpression`, a selected column, and SQL’s `FILTER (WHERE …)`. */
const BEFORE_A_TEST = raw`(?!expression|from\s|\( where)(?=[\w(:"])`;
/** After one of these, `condition` is the name of a column or a value. */
const NOT_AT_AN_OPERAND = raw`(?<!\b(and|or|not|by|returning)|[:.,(=])`;
const BEFORE_TABLE_AND_WHERE = raw`(?=NAME\swhere)`;
const WITHOUT_ON_CONFLICT = '(?!.*on conflict)';
const UNTIL_RETURNING = raw`(?=\sreturning\s|$)`;
const UNTIL_WHERE_OR_TTL = raw`(?=\s(where|ttl)\s)`;
/** It takes each string whole, so that an `add` inside one is not an action. */
const SET_ACTION = raw`set\s([^']|'[^']*')*\s`;
/** Before one of these keywords, the word is the name of a column. */
const ADD_OR_REMOVE = raw`(add|remove)\s(?!(where|is|in|and|or)\s)\w`;
const ORDER_BY = raw`\sorder by\sNAME(\s(asc|desc))?`;
const EVENTUALLY = raw`consistent read~false|eventually consistent( read)?|\(eventually consistent( read)?\)`;
const STRONGLY = 'strongly consistent( read)?|consistent read(~true)?';
/** The notation has this word at the end of a query. */
const EARLY_CONSISTENT = raw`consistent(?=\s(order by|limit|filter expression))`;
/** Before `=`, `in` or `is`, `condition` is the name of a column. */
const CONDITION_WORD = anyOf(
  'condition expression~',
  raw`condition(:|\s(?!=|in\b|is\b))`,
  raw`if\s(?=attribute)`,
);
const CONDITION = raw`(,? |\swith )\b(${CONDITION_WORD})`;
const FILTER = raw`${NEXT_CLAUSE}(with\s)?filter expression\b~`;
const QUERY_END = raw`(?=${NEXT_CLAUSE}(order by\s|consistent$)|$)`;

/** Each of these rewrites the first line of a flow, in order. */
export const TRIGGERS: readonly Spelling[] = [
  {
    example: 'on SQS message from jobs:',
    words: raw`^on\s(sqs |sns |kinesis )?(message|record|event)s?\s(in|from|on)\s`,
    means: 'on message in ',
  },
  {
    example: 'on DynamoDB stream of orders:',
    words: raw`^on\s(dynamo db |ddb )?streams?( record)?\s((of|in|from|on)\s)?(?=\w)`,
    means: 'on change in ',
  },
  { example: 'on INSERT in orders:', words: raw`^on\sinsert\s(in|into|on)\s`, means: 'on new row in ' },
  {
    example: 'on ObjectCreated in uploads:',
    words: raw`^on\s(s3:? )?object created(:(\*|put))?( event)?\s(in|from|on)\s`,
    means: 'on change in ',
  },
  {
    example: 'on MODIFY in orders:',
    words: raw`^on\smodify\s(in|into|on)\s{NAME}`,
    means: 'on change in $1',
    refusal:
      "A flow gets both inserts and updates. Tell them apart by a column, as in `on change in $1 where status = 'paid':`.",
  },
  {
    example: 'on change in orders via DynamoDB Streams:',
    words: raw`\svia (dynamo db )?streams?`,
    means: '',
  },
  {
    example: 'on schedule rate(5 minutes):',
    words: raw`^(on schedule|every|on) rate \({TIME}\)`,
    means: 'every $1',
  },
  { example: 'state machine checkout:', words: raw`^state machine\s`, means: 'workflow ' },
];

/** Each of these rewrites a statement, in order. `items.ts` then gives `PutItem` and `UpdateItem` their meaning. */
export const STATEMENTS: readonly Spelling[] = [
  { example: 'TransactWriteItems:', words: '^transact (write|get)( items)?(?= :$)', means: 'transaction' },
  {
    example: 'Query t where id = :id filter n > 0',
    words: raw`${NOT_AT_A_COLUMN}\sfilter(:\s?|\s(by\s|on\s)?)${BEFORE_A_TEST}`,
    when: (text) => /^(?:query|scan) /i.test(text),
    means: ' FilterExpression ',
  },
  {
    example: 'GetItem t where id = :id',
    words: raw`^((batch )?get item|get object|query|scan)\s(from\s)?${BEFORE_TABLE_AND_WHERE}`,
    means: 'select * from ',
  },
  {
    example: 'DeleteItem t where id = :id if attribute_not_exists(owner)',
    words: raw`\battribute not exists \({NAME}\)`,
    when: (text) => /^(?:condition|delete)/i.test(text),
    means: '$1 is null',
    refusal:
      'Here, a missing item would fail the condition, although DynamoDB lets it pass. Write `$1 is null` if the item exists, or else `select 1 from …` and then `if found:`.',
  },
  {
    example: 'ConditionCheck t where id = :id',
    words: raw`^condition check\s(on\s)?${BEFORE_TABLE_AND_WHERE}`,
    means: 'select 1 from ',
    when: (_, line) => /\belse\b/i.test(line),
  },
  {
    example: 'GetItem n from t where id = :id',
    words: raw`^((batch )?get( item| object)?|query|scan)\s(?![:=])(?=.*\sfrom\s)`,
    means: 'select ',
  },
  { example: 'put t (:id)', words: raw`^put( item| object)?\s(into\s)?(?=NAME \()`, means: 'PutItem into ' },
  {
    example: 'insert into t (:id) if attribute_not_exists(id)',
    words: raw`^insert(?=\sinto NAME \(${WITHOUT_ON_CONFLICT}.*\)(${CONDITION}|\swhere attribute not exists))`,
    means: 'PutItem',
  },
  {
    example: 'DeleteItem t where id = :id if n = 0',
    words: raw`^{(update|delete) item\s.*?}\sif\s`,
    means: '$1 condition ',
  },
  {
    example: 'update t set n = if_not_exists(n, 0) + 1 where id = :id',
    words: raw`^update([_-]?item|(?=.*\b(if|attribute)_not_exists))\s`,
    means: 'UpdateItem ',
  },
  {
    example: 'DeleteItem t where id = :id',
    words: raw`^delete[_-]?(item|object)\s(from\s)?`,
    means: 'delete from ',
  },
  {
    example: 'SendMessage to jobs',
    words: raw`^(send message( batch)?|put records?|publish)\s((to|into)\s)?(?=\w)`,
    means: 'send to ',
  },
  { example: 'StartExecution checkout', words: raw`^start[_-]?execution\s`, means: 'start ' },
  {
    example: 'call charge with ClientRequestToken :id',
    words: raw`^{call\sNAME}${NEXT_CLAUSE}(with\s)?(idempotency|client( request)?) token~`,
    means: '$1 idempotency key ',
  },

  // Expressions
  {
    example: 'ConditionExpression: "n > 0"',
    words: '(?<=(condition|filter) expression~)"{[^"]*}"',
    means: '$1',
  },
  {
    example: 'where id = :id, ReturnValues ALL_NEW',
    words: `${NEXT_CLAUSE}return values~(all|updated) (new|old)`,
    means: '',
    refusal: 'Name the attributes that you need, as in `returning n`.',
  },
  {
    example: 'UpdateItem t SET a = 1 ADD n 1 where id = :id',
    words: raw`^update(item)?\s{NAME}\s(?=(${SET_ACTION})?${ADD_OR_REMOVE}){.*?}${UNTIL_WHERE_OR_TTL}`,
    means: (table, actions) => `UpdateItem ${table} set ${toAssignments(actions)}`,
  },
  {
    example: 'PutItem into t (:id) if not exists',
    words: raw`^{PutItem.*}\sif not exists(?! \()`,
    means: '$1 condition attribute_not_exists(pk)',
  },
  {
    example: 'PutItem into t (:id, :n) ConditionExpression n < :n',
    words: raw`^{PutItem${WITHOUT_ON_CONFLICT}.*?\)( ttl TIME)?}(${CONDITION}|\swhere\s|\sif\s)`,
    means: '$1 on conflict do update where ',
  },
  {
    example: 'PutItem into t (:id)',
    words: `^{PutItem${WITHOUT_ON_CONFLICT}.*?}${UNTIL_RETURNING}`,
    means: '$1 on conflict do update',
  },
  {
    example: 'UpdateItem t set n = 0 where id = :id ConditionExpression n > 0',
    words: raw`^{(update|delete|select).*?\swhere\s.*?\S}${NOT_AT_AN_OPERAND}${CONDITION}{.+?}${UNTIL_RETURNING}`,
    means: (head, test) => `${head} and (${test})`,
  },
  {
    example: 'attribute_not_exists(owner)',
    words: raw`\battribute not exists \({NAME}\)`,
    means: '$1 is null',
  },
  { example: 'attribute_exists(owner)', words: raw`\battribute exists \({NAME}\)`, means: '$1 is not null' },
  { example: 'if_not_exists(n, 0)', words: raw`\bif_not_exists(?= \()`, means: 'coalesce' },
  {
    example: 'begins_with(sk, :prefix)',
    words: raw`\bbegins_with \({NAME},[^)]*\)`,
    means: '$1 is not null',
    refusal:
      'Values have no prefixes here. Make the prefix a column, as in `sort key (kind, id)`, and test it with `=`.',
  },

  // Reads
  {
    example: 'select * from t using index by_owner',
    words: raw`${NEXT_CLAUSE}((using|on|via)\s(index|[gl]si)\s|indexname\b~)NAME`,
    when: isQuery,
    means: '',
  },
  {
    example: 'select * from t where id = :id, ScanIndexForward = false',
    words: `${NEXT_CLAUSE}scan index forward~{true|false}`,
    means: (isForward) => ` order by SortKey${/true/i.test(isForward) ? '' : ' desc'}`,
    when: (text) => isQuery(text) && !/order by/i.test(text),
  },
  {
    example: 'select * from t where id = :id, ConsistentRead = false',
    words: raw`${NEXT_CLAUSE}(with\s)?(${EVENTUALLY}|on\s(writer|primary)$)`,
    when: isQuery,
    means: '',
  },
  {
    example: 'select * from t where id = :id, ConsistentRead = true limit 1',
    words: raw`${NEXT_CLAUSE}(with\s)?\(?(${STRONGLY}|${EARLY_CONSISTENT})\)?{.*}`,
    when: isQuery,
    means: '$1 consistent',
  },
  {
    example: 'select * from t FilterExpression n > 0 limit 1',
    words: raw`${NEXT_CLAUSE}limit\b~(COUNT|:NAME)`,
    when: (text) => isQuery(text) && text.search(compilePattern(FILTER)) !== -1,
    means: '',
    refusal:
      'DynamoDB applies the limit before the filter, so it can return nothing although an item matches. Remove the limit, or put the filtered attribute in the key of an index and test it in `where`.',
  },
  {
    example: 'select * from t FilterExpression n > 0',
    words: raw`{\sfrom\sNAME}${FILTER}`,
    when: isQuery,
    means: '$1 where ',
  },
  {
    example: 'select * from t where id = :id order by at FilterExpression n > 0',
    words: `{(${ORDER_BY})?}${FILTER}{.+?}${QUERY_END}`,
    when: isQuery,
    means: (order, test) => ` and (${test})${order}`,
  },
  { example: 'select * from t on reader', words: raw`\son\s(read replica|reader)$`, means: ' on replica' },
];
