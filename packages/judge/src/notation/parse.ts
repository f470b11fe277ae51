/** Parses the lines at the top level of a design: components, tables, caches and the triggers of flows. */

import { formatThousands, joinWithOr } from '@quorum/util';
import { partition, sortBy } from 'es-toolkit';
import { COMPONENT_SIZES, SIZE_UNITS } from '../catalog/index.ts';
import { resolveItemRequests } from './aws/items.ts';
import { AwsTranslation } from './aws/translate.ts';
import { readFlowBlock } from './blocks.ts';
import { acceptConsistency, acceptFinalConsistency, peekConsistency } from './consistency.ts';
import {
  readAssignment,
  readColumns,
  readCount,
  readDuration,
  readExpression,
  readKey,
  readWhere,
} from './expressions.ts';
import { type Line, splitIntoLines } from './lines.ts';
import { findKey } from './sql/ddl/relation.ts';
import { isSchemaLine, Schema } from './sql/ddl/schema.ts';
import { type Script, splitScript } from './sql/ddl/script.ts';
import { joinQualifiedNames, selectTables } from './sql/ddl/usage.ts';
import { splitStatements } from './sql/lines.ts';
import { assertAreSequential, splitAtLoops } from './sql/loops.ts';
import { VERBS } from './statements.ts';
import {
  type Cache,
  COMPONENT_TYPES,
  type Component,
  type ComponentSize,
  type ComponentType,
  type Draft,
  type Flow,
  type FlowDesign,
  type Mistake,
  type NamedSteps,
  type Statement,
  type Table,
  type Trigger,
} from './syntax.ts';
import { collectError, NotationSyntaxError, TokenReader } from './token-reader.ts';
import { isWord, MAX_TOKENS_PER_LINE } from './tokens.ts';
import { readWorkflow } from './workflows.ts';

/** Reads a size such as `8 vCPUs` or `standby`. */
function readSize(reader: TokenReader, type: ComponentType): ComponentSize {
  const ranges = COMPONENT_SIZES[type];
  const count = reader.acceptNumber();
  if (reader.isAt('replica', 1) || reader.isAt('replicas', 1)) reader.acceptSql('read');
  const word = reader.peek()?.value;
  const options = (Object.keys(ranges) as (keyof ComponentSize)[]).map((key) => ({
    key,
    ...SIZE_UNITS[key],
  }));
  const option = options.find(({ key, singular, plural }) =>
    count === undefined
      ? !plural && reader.accept(singular)
      : plural &&
        // Kinesis calls a partition a shard.
        ((key === 'partitions' && reader.acceptSql('shards', 'shard')) ||
          reader.accept(word === singular.toLowerCase() ? word : plural.toLowerCase())),
  );
  if (!option) {
    const sizes = options.map(({ singular, plural }) => (plural ? `\`N ${plural}\`` : `\`${singular}\``));
    if (type === 'queue' || type === 'stream') sizes.push('`key (name)`');
    const message =
      sizes.length > 0
        ? `A \`${type}\` component takes ${joinWithOr(sizes)}.`
        : `A \`${type}\` component takes no settings.`;
    reader.failUnexpected([], `${message} Speeds and hit rates come from the catalog.`);
  }
  const { min = 0, max = 1 } = ranges[option.key] ?? {};
  if (count !== undefined && !(Number.isInteger(count) && count >= min && count <= max))
    reader.fail(`A \`${type}\` component can have ${min} to ${formatThousands(max)} ${option.plural}.`);
  return { [option.key]: count ?? 1 };
}

/** Other names for the types. `aws/spellings.ts` has those of AWS. */
const OTHER_NAMES = new Map<string, ComponentType>([
  ['postgresql', 'postgres'],
  ['kafka', 'stream'],
]);

/** Products that the catalog lacks. They differ in their guarantees or prices, so none is silently read as another. */
const SIMILAR_PRODUCTS: Readonly<Partial<Record<ComponentType, readonly string[]>>> = {
  postgres: ['mysql', 'mariadb'],
  dynamodb: ['mongodb', 'documentdb'],
  redis: ['memcached'],
  cassandra: ['scylladb', 'keyspaces', 'hbase', 'bigtable'],
  opensearch: ['elasticsearch', 'solr'],
  queue: ['rabbitmq', 'activemq'],
  stream: ['pulsar', 'redpanda'],
};

function failUnknownType(reader: TokenReader): never {
  const word = reader.peek()?.value ?? '';
  const similar = COMPONENT_TYPES.find((type) => SIMILAR_PRODUCTS[type]?.includes(word));
  // A single word can be a typo, for which the usual message suggests a fix.
  if (!similar && reader.peek(1)?.kind === 'word')
    return reader.failUnexpected(
      [],
      'The catalog doesn’t have this product. If it only passes requests on, put its line in a comment after `#`. Otherwise, write the closest type, such as `service`, `queue`, `stream`, `dynamodb` or `postgres`.',
    );
  return reader.failUnexpected(
    [],
    similar && `The catalog has no \`${word}\`. Write \`${similar}\`, which is the closest type.`,
  );
}

function readComponent(reader: TokenReader): Component {
  const name = reader.readWord('a new name');
  reader.expect(':');
  const type =
    OTHER_NAMES.get(reader.acceptSql(...OTHER_NAMES.keys()) ?? '') ??
    reader.acceptOneOf(COMPONENT_TYPES) ??
    failUnknownType(reader);
  const size: Draft<ComponentSize> = {};
  let key: string[] | undefined;
  let hasStandby = false;
  while (reader.accept(',')) {
    if ((type === 'queue' || type === 'stream') && reader.accept('key')) key = readColumns(reader);
    else if (type === 'redis' && reader.acceptSql('standby')) hasStandby = true;
    else Object.assign(size, readSize(reader, type));
  }
  // Redis fails over to any of its replicas, so one of them is its standby.
  if (hasStandby) size.replicas ||= 1;
  return { name, type, size, key, line: reader.line.number };
}

function readInitialRows(reader: TokenReader): Table['initialRows'] {
  reader.offer('(');
  const copies = reader.isAt('(') ? undefined : readExpression(reader);
  if (copies) reader.expect('rows');
  return { copies, values: reader.readListInParentheses(() => readAssignment(reader)) };
}

function acceptTableOption(reader: TokenReader, table: Draft<Table>): boolean {
  if (reader.accept('key') || reader.acceptSql('primary key')) Object.assign(table, readKey(reader));
  else if (reader.accept('unique'))
    table.uniqueKeys = [...table.uniqueKeys, { columns: readColumns(reader), where: readWhere(reader) }];
  else if (reader.accept('index'))
    table.indexes = [...table.indexes, { ...readKey(reader), where: readWhere(reader) }];
  else if (reader.accept('starts with')) table.initialRows = readInitialRows(reader);
  else if (reader.accept('loaded from')) table.loadedFrom = reader.readWord('a table');
  else if (reader.accept('newest')) table.newest = readCount(reader);
  else if (reader.accept('split')) {
    table.pieces = readCount(reader);
    reader.expect('ways');
  } else return false;
  return true;
}

function readTable(reader: TokenReader): Table {
  const name = reader.readWord('a new name');
  if (reader.isAt('('))
    reader.fail(
      `Write \`table ${name} in STORE, key (column)\`, or declare its columns with \`CREATE TABLE\`.`,
    );
  const hasStore = !reader.isAt(',');
  if (hasStore) reader.expect('in');
  const store = hasStore ? reader.readWord('a component') : '';
  const table: Draft<Table> = { name, store, key: [], uniqueKeys: [], indexes: [], line: reader.line.number };
  while (reader.accept(',') || reader.isAt('ttl')) {
    if (acceptTableOption(reader, table)) continue;
    reader.expect('ttl');
    table.ttlSeconds = readDuration(reader);
  }
  reader.expectEnd();
  if (table.key.length === 0)
    reader.fail(
      `The table \`${name}\` has no key. Name the columns that identify a row, as in \`table ${name} in ${store || 'STORE'}, key (id)\`.`,
    );
  return table;
}

function readCache(reader: TokenReader): Cache {
  const name = reader.readWord('a new name');
  reader.expect('of');
  const source = reader.readWord('a table');
  reader.expect('in');
  const store = reader.readWord('a component');
  if (!reader.acceptSql('ttl')) reader.expect(', ttl');
  const ttlSeconds = readDuration(reader);
  const early = reader.isAt('leases', 3) ? acceptConsistency(reader) : undefined;
  const hasLeases = !peekConsistency(reader) && reader.accept(', leases');
  const consistency = early ?? acceptFinalConsistency(reader, ', consistent');
  return {
    name,
    source,
    store,
    ttlSeconds,
    ...(hasLeases && { hasLeases }),
    ...consistency,
    line: reader.line.number,
  };
}

function readTrigger(reader: TokenReader): Trigger {
  // An operation may itself be called `message` or `change`.
  const isOperation = reader.isAt(':', 1) || reader.isAt(',', 1);
  if (!isOperation && reader.accept('message in'))
    return { kind: 'message', queue: reader.readWord('a queue') };
  // Both phrases start with the same word, and completion offers only those that are tried.
  const isPlainChange = reader.isAt('change') && !reader.isAt('or', 1);
  const hasDeletes = !isOperation && !isPlainChange && reader.accept('change or delete in');
  // `aws/spellings.ts` writes this for `on INSERT in`, and menus don't offer it.
  const isInsertOnly = !isOperation && !hasDeletes && reader.isAt('new') && reader.accept('new row in');
  if (hasDeletes || isInsertOnly || (!isOperation && reader.accept('change in'))) {
    const table = reader.readWord('a table');
    if (reader.isAt('where', 1)) reader.acceptSql(',');
    return {
      kind: 'change',
      table,
      where: readWhere(reader),
      ...(hasDeletes && { hasDeletes }),
      ...(isInsertOnly && { isInsertOnly }),
    };
  }
  if (!isOperation && reader.isAt('in', 1))
    reader.failUnexpected(
      [],
      'The judge has no such event. Write `on message in QUEUE:`, `on change in TABLE:`, `on change or delete in TABLE:` or `on insert in TABLE:`. For a request, write `on OPERATION:` or `on OPERATION, in SERVICE:`.',
    );
  return { kind: 'operation', operation: reader.readWord('an operation') };
}

function readRate(reader: TokenReader): number {
  const count = readCount(reader);
  if (!reader.accept('/ s'))
    reader.failUnexpected([], 'Write a rate as `at most 3000/s`, and a concurrency as `2000 at a time`.');
  return count;
}

/**
 * @param tables The design's tables.
 * @returns One flow, or several if it is a timer that has a loop and something else.
 */
function readFlow(
  reader: TokenReader,
  trigger: Trigger,
  tables: readonly Pick<Table, 'name' | 'key'>[],
  errors: NotationSyntaxError[],
): Flow[] {
  const flow: Draft<Flow> = {
    trigger,
    service: trigger.kind === 'operation' ? 'api' : 'worker',
    statements: [],
    text: reader.line.tokens[0]?.original?.text ?? reader.getTextFrom(0),
    line: reader.line.number,
  };
  while (reader.accept(',')) {
    if (reader.accept('for each row in'))
      flow.forEachRow = {
        table: reader.readWord('a table'),
        ...(reader.isAt('where', peekConsistency(reader)?.end) && acceptConsistency(reader)),
        where: readWhere(reader),
        ...(reader.acceptSql('limit') && { limit: readCount(reader) }),
        ...acceptFinalConsistency(reader),
      };
    else if (reader.accept('with lease on'))
      flow.lease = reader.acceptToken('name', 'a :name') ?? reader.failUnexpected();
    else if (reader.accept('routed by')) {
      const name = reader.acceptToken('name', 'a :name') ?? reader.failUnexpected();
      flow.routing = { name, ...(reader.accept('one at a time') && { isSerial: true }) };
    } else if (reader.accept('batch')) flow.batchSeconds = readDuration(reader);
    else if (reader.accept('at most')) flow.maxRunsPerSecond = readRate(reader);
    else if (reader.accept('in')) flow.service = reader.readWord('a component');
    else {
      flow.concurrency = readCount(reader);
      reader.expect('at a time');
    }
  }
  reader.expect(':');
  const errorCount = errors.length;
  const { statements, loops } = readFlowBlock(reader.line.block, errors);
  const whole = { ...flow, statements };
  return errors.length > errorCount ? [whole] : splitAtLoops(whole, loops, tables);
}

/** Reads the block of a workflow or of named steps, whose loops go through their rows in order. */
function readStatements(lines: readonly Line[], errors: NotationSyntaxError[]): Statement[] {
  const { statements, loops } = readFlowBlock(lines, errors);
  assertAreSequential(loops);
  return statements;
}

function readNamedSteps(reader: TokenReader, errors: NotationSyntaxError[]): NamedSteps {
  const name = reader.readWord('a new name');
  if (reader.isAt('('))
    reader.fail('Named steps take no arguments. They use the names of the flow that runs them.');
  reader.expect(':');
  return { name, statements: readStatements(reader.line.block, errors), line: reader.line.number };
}

const hasSqlToken = ({ tokens, block }: Line): boolean =>
  tokens.some(({ isSql }) => isSql) || block.some(hasSqlToken);

const isDeclaration = ({ tokens }: Line) => isWord(tokens[1], ':') || isWord(tokens[0], 'table');

/**
 * Parses a text that `splitScript` has split, without checking its names.
 *
 * @returns The design, which leaves out the lines that have errors, whether the text uses spellings that only SQL has,
 *   or those of AWS, and its tokens. `refusals` are about words of AWS that were left out of lines that otherwise parse.
 */
export function parseScript({ statements, rest }: Script): {
  design: FlowDesign;
  errors: NotationSyntaxError[];
  refusals: readonly Mistake[];
  usesSql: boolean;
  usesAws: boolean;
  lines: readonly Line[];
} {
  const design = {
    components: [] as Component[],
    tables: [] as Table[],
    caches: [] as Cache[],
    flows: [] as Flow[],
    namedSteps: [] as NamedSteps[],
  };
  const errors: NotationSyntaxError[] = [];
  const hasSchema = statements.some(
    ({ tokens }) => isWord(tokens[0], 'create') && tokens.slice(1, 3).some((one) => isWord(one, 'table')),
  );
  const {
    lines,
    notes,
    products,
    refusals,
    hasChanges: usesAws,
  } = new AwsTranslation(splitIntoLines(rest, hasSchema));
  const [schemaLines, ownLines] = partition(lines.flatMap(splitStatements), isSchemaLine);
  function readLines(some: readonly Line[], tables: readonly Pick<Table, 'name' | 'key'>[]): void {
    for (const line of some) {
      const reader = new TokenReader(line);
      let isFlow = false;
      collectError(errors, () => {
        assertShortLines(line);
        isFlow = isWord(line.tokens[0], 'on', 'every', 'workflow');
        if (VERBS.some((verb) => reader.isAt(verb)) && !(reader.isAt(':', 1) && reader.peek(2)))
          reader.fail('A statement belongs to a flow. Indent it below a line such as `on OPERATION:`.');
        if (reader.isAt(':', 1)) design.components.push(readComponent(reader));
        else if (reader.accept('table')) design.tables.push(readTable(reader));
        else if (reader.accept('cache')) design.caches.push(readCache(reader));
        else if (reader.accept('on'))
          design.flows.push(...readFlow(reader, readTrigger(reader), tables, errors));
        else if (reader.accept('every'))
          design.flows.push(
            ...readFlow(reader, { kind: 'timer', periodSeconds: readDuration(reader) }, tables, errors),
          );
        else if (reader.accept('workflow'))
          design.flows.push({ ...readWorkflow(reader), statements: readStatements(line.block, errors) });
        else if (reader.accept('steps')) design.namedSteps.push(readNamedSteps(reader, errors));
        else reader.failUnexpected(['a component such as `db: postgres`']);
        reader.expectEnd();
      });
      // A mistake in a flow's first line must not hide those below it.
      if (isFlow && !reader.isAtEnd && !reader.isAt(':', -1)) readFlowBlock(line.block, errors);
    }
  }
  // The schema needs the stores and can add to any table, and the flows need the schema.
  const [declarations, others] = partition(ownLines, isDeclaration);
  readLines(declarations, []);
  const stores = [...COMPONENT_TYPES, ...design.components.map(({ name }) => name)];
  const schema = new Schema(design.tables, stores, acceptTableOption);
  schema.run(sortBy([...statements, ...schemaLines], ['number']), errors);
  joinQualifiedNames(others, schema);
  readLines(
    others,
    schema.relations.map((relation) => ({ name: schema.getName(relation), key: findKey(relation) })),
  );
  const whole = {
    ...design,
    components: design.components.map((one) =>
      products.has(one.name) ? { ...one, product: products.get(one.name) } : one,
    ),
    ...selectTables(schema, design, errors),
    ...(notes.length > 0 && { awsNotes: sortBy(notes, ['line']) }),
  };
  return {
    design: usesAws ? resolveItemRequests(whole) : whole,
    refusals,
    usesAws,
    errors: sortBy(errors, ['line']),
    usesSql: statements.length > 0 || lines.some(hasSqlToken),
    lines,
  };
}

/** Like `parseScript`, for a whole text. */
export const parseFlowDesign = (text: string): ReturnType<typeof parseScript> =>
  parseScript(splitScript(text));

function assertShortLines({ tokens, block, number }: Line): void {
  if (tokens.length > MAX_TOKENS_PER_LINE)
    throw new NotationSyntaxError(
      `A line can have at most ${MAX_TOKENS_PER_LINE} words and symbols.`,
      number,
    );
  block.forEach(assertShortLines);
}
