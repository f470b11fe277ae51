/** Proposes new lines in the learner's own tables and names. Each is only a start, which a form then edits. */
import { uniq } from 'es-toolkit';
import { listCandidates } from '../notation/complete.ts';
import { findEnclosingFlow, findStore, findTable, getComponent, listColumns } from '../notation/names.ts';
import { findLease, receivesFrom } from '../notation/queries.ts';
import {
  CACHE_TYPES,
  COMPONENT_TYPES,
  type ComponentType,
  type FlowDesign,
  LEASES_TABLE,
  TABLE_TYPES,
  type Table,
} from '../notation/syntax.ts';
import type { FormContext } from './form.ts';

export interface Draft {
  readonly line: string;
  /** The component or third party that the line concerns. */
  readonly target?: string;
  /** What the line does, in plain words. */
  readonly description: string;
}

const COMPONENT_NAMES: Readonly<Record<(typeof COMPONENT_TYPES)[number], string>> = {
  postgres: 'db',
  dynamodb: 'items',
  redis: 'memory',
  cassandra: 'wide',
  s3: 'files',
  opensearch: 'search',
  cdn: 'edge',
  local: 'nearby',
  queue: 'jobs',
  stream: 'events',
  service: 'backend',
};

const COMPONENT_DESCRIPTIONS: Readonly<Record<string, string>> = {
  postgres: 'A relational database.',
  dynamodb: 'A key-value store that is billed by the request.',
  redis: 'An in-memory store.',
  cassandra: 'A wide-column store.',
  s3: 'An object store for large files.',
  opensearch: 'A search index.',
  cdn: 'A cache that is close to the clients.',
  local: 'Lives in the memory of each instance, and is lost in a crash.',
  queue: 'Holds messages for background work.',
  stream: 'A log of records that several flows can read.',
  service: 'Servers that run your flows.',
};

/** @param target The name of a component, or a type. */
const describeTarget = ({ components }: FlowDesign, target: string): string =>
  COMPONENT_DESCRIPTIONS[components.find(({ name }) => name === target)?.type ?? target] ?? '';

function chooseName({ components, tables, caches }: FlowDesign, base: string): string {
  const taken = new Set([...components, ...tables, ...caches].map(({ name }) => name));
  let name = base;
  for (let number = 2; taken.has(name); number++) name = `${base}${number}`;
  return name;
}

export const draftComponents = ({ design }: FormContext): Draft[] =>
  COMPONENT_TYPES.map((type) => ({
    line: `${chooseName(design, COMPONENT_NAMES[type])}: ${type}`,
    description: describeTarget(design, type),
  }));

/** Lists the declared components of these types, and then the types that are missing, which need no declaration. */
function listStores({ components }: FlowDesign, types: readonly ComponentType[]): string[] {
  const declared = components.filter(({ type }) => types.includes(type));
  return [
    ...declared.map(({ name }) => name),
    ...types.filter((type) => !declared.some((one) => one.type === type)),
  ];
}

/** Names a table after what its key identifies, as in `purchases` for `purchase_id`. */
function nameTable(design: FlowDesign, key: string): string {
  const noun = key.replace(/_id$/, '');
  const plural = `${noun}s`
    .replace(/iess$/, 'ies')
    .replace(/([^aeiou])ys$/, '$1ies')
    .replace(/(s|x|ch|sh)s$/, '$1es');
  return chooseName(design, plural === LEASES_TABLE ? 'records' : plural);
}

export function draftTables({ brief, design }: FormContext): Draft[] {
  const [key = 'id'] = Object.values(brief.operations).flatMap(({ fields }) => fields);
  return listStores(design, TABLE_TYPES).map((target) => ({
    line: `table ${nameTable(design, key)} in ${target}, key (${key})`,
    target,
    description: describeTarget(design, target),
  }));
}

const TABLE_LINE = /^table (\w+) in \w+, key \((\w+)/;

/** Returns the edited line. If it declares a new table that still has its default name, the name follows the key. */
export function updateDefaultName({ design }: FormContext, line: string, edited: string): string {
  const [, name, key] = TABLE_LINE.exec(line) ?? [];
  const [, newName, newKey] = TABLE_LINE.exec(edited) ?? [];
  if (!key || !newKey || newName !== name || name !== nameTable(design, key)) return edited;
  return edited.replace(`table ${name}`, `table ${nameTable(design, newKey)}`);
}

export const draftCaches = ({ design }: FormContext): Draft[] =>
  listStores(design, CACHE_TYPES).flatMap((target) =>
    design.tables.map(({ name }) => ({
      line: `cache ${chooseName(design, `cached_${name}`)} of ${name} in ${target}, ttl 1 min`,
      target,
      description: describeTarget(design, target),
    })),
  );

const listQueues = ({ components }: FlowDesign) =>
  components.filter(({ type }) => type === 'queue' || type === 'stream').map(({ name }) => name);

export function draftTriggers({ brief, design }: FormContext): Draft[] {
  const handled = design.flows.flatMap(({ trigger }) =>
    trigger.kind === 'operation' ? trigger.operation : [],
  );
  const canHaveAnotherFlow = (name: string) =>
    getComponent(design, name).type === 'stream' || !design.flows.some((flow) => receivesFrom(flow, name));
  return [
    ...Object.keys(brief.operations).flatMap((name) =>
      handled.includes(name) ? [] : { line: `on ${name}:`, description: 'Handles a client’s request.' },
    ),
    ...listQueues(design)
      .filter(canHaveAnotherFlow)
      .map((target) => ({
        line: `on message in ${target}:`,
        target,
        description: 'Runs for each message.',
      })),
    ...design.tables.map(({ name, store }) => ({
      line: `on change in ${name}:`,
      target: store,
      description: 'Runs after a row changes.',
    })),
    { line: 'every 1 min:', description: 'Runs on a timer.' },
  ];
}

/** Lists the names that the flow knows at the context's line, without their colons. */
const listKnownNames = ({ brief, design, line }: FormContext): string[] =>
  uniq(listCandidates(brief, design, line, ' ')['a :name']?.[1] ?? []).map((name) => name.slice(1));

const matchColumns = (columns: readonly string[]) =>
  columns.map((column) => `${column} = :${column}`).join(' and ');

/** A new row has its key and the other names that the flow knows, except for `own`, which get other values. */
function listInsertedValues({ key }: Table, names: readonly string[], own: readonly string[] = []): string {
  return uniq([...key, ...names.filter((name) => name !== 'offset' && !own.includes(name))])
    .map((column) => (names.includes(column) ? `:${column}` : `${column} = uuid()`))
    .join(', ');
}

function draftTableSteps(context: FormContext, name: string): Draft[] {
  const { design } = context;
  const table = findTable(design, name);
  if (!table) return [];
  const names = listKnownNames(context);
  const columns = listColumns(design, name);
  const known = [table.key, columns]
    .map((list) => list.filter((column) => names.includes(column)))
    .find((list) => list.length > 0);
  const where = known ? ` where ${matchColumns(known)}` : '';
  const output = columns.find((column) => !names.includes(column)) ?? '1';
  const [select, remove] = [`select ${output} from ${name}${where}`, `delete from ${name}${where}`];
  const type = findStore(design, name)?.type;
  // A cache fills itself, and a `delete` would reach only one copy of a local one.
  if (name !== table.name)
    return [
      { line: select, description: `On a miss, reads ${table.name} and fills the cache.` },
      ...(type === 'local' ? [] : [{ line: remove, description: 'Invalidates the cached copy.' }]),
    ];
  const changed = names.find(
    (one) => !table.key.includes(one) && one !== 'offset' && !columns.includes('status'),
  );
  return [
    {
      line: `insert into ${name} (${listInsertedValues(table, names)}) on conflict do nothing`,
      description: 'Adds a row.',
    },
    {
      line: select,
      description:
        type === 'dynamodb' ? 'Reads rows, which can be stale unless you add “consistent”.' : 'Reads rows.',
    },
    // An S3 object can be replaced, but not changed in part.
    ...(type === 's3'
      ? []
      : [
          {
            line: `update ${name} set ${changed ? `:${changed}` : "status = 'done'"}${where}`,
            description: 'Changes rows.',
          },
        ]),
    { line: remove, description: 'Removes rows.' },
  ];
}

/** An operation that has read a value usually replies with it. */
function draftValueReply(context: FormContext): Draft[] {
  const trigger = findEnclosingFlow(context.design, context.line)?.trigger;
  if (trigger?.kind !== 'operation') return [];
  const fields = context.brief.operations[trigger.operation]?.fields ?? [];
  const value = listKnownNames(context).findLast((name) => !fields.includes(name) && name !== 'token');
  return value ? [{ line: `return :${value}`, description: 'Replies with this value.' }] : [];
}

/** Lists the statements that can go at the context's line. */
export function draftSteps(context: FormContext): Draft[] {
  const { brief, design } = context;
  const queues = listQueues(design);
  return [
    ...[...design.tables, ...design.caches].flatMap(({ name }) =>
      draftTableSteps(context, name).map((draft) => ({ ...draft, target: findStore(design, name)?.name })),
    ),
    ...(queues.length > 0 ? queues : [chooseName(design, 'jobs')]).map((target) => ({
      line: `send to ${target}`,
      target,
      description: 'Hands the work to another flow, with every name that this one knows.',
    })),
    ...Object.entries(brief.calls).map(([name, { party, description }]) => ({
      line: `call ${name}`,
      target: party,
      description,
    })),
    ...design.namedSteps.map(({ name }) => ({
      line: `run ${name}`,
      description: 'Runs the steps that have this name.',
    })),
    { line: 'if not found: return', description: 'Stops if the step before it found no row.' },
    ...draftValueReply(context),
    { line: 'return ok', description: 'A flow that ends without a return does this too.' },
  ];
}

/** A common technique, as ordinary lines. It knows nothing of the problem, so it never has a call or a reply's values. */
export interface PatternDraft {
  readonly title: string;
  readonly table: string;
  readonly target: string;
  readonly description: string;
  /** The statements for the current flow. */
  readonly steps: readonly string[];
  /** The lines of a further flow. */
  readonly flow?: readonly string[];
}

/**
 * Lists the patterns for each table whose key the flow knows. A sweeper needs a table with deadlines, and a fenced write
 * needs a flow with a lease.
 */
export function draftPatterns(context: FormContext): PatternDraft[] {
  const { brief, design, line } = context;
  const names = listKnownNames(context);
  const flow = findEnclosingFlow(design, line);
  const trigger = flow?.trigger;
  const lease = flow && names.includes('token') ? findLease(flow)?.name : undefined;
  const refusal =
    trigger?.kind === 'operation' ? brief.operations[trigger.operation]?.refusals?.[0] : undefined;
  const exit = refusal ? `else return ${refusal}` : 'else return';
  return design.tables
    .filter(({ key }) => key.every((column) => names.includes(column)))
    .flatMap((table) => {
      const { name, store } = table;
      const byKey = matchColumns(table.key);
      const insert = `insert into ${name} (${listInsertedValues(table, names, ['status', 'expires'])}`;
      const columns = listColumns(design, name);
      const patterns: Omit<PatternDraft, 'table' | 'target'>[] = [
        {
          title: 'Counter',
          description: 'Adds one to a count, and creates its row the first time.',
          steps: [
            `insert into ${name} (${listInsertedValues(table, table.key)}, n = 1) on conflict do update set n = n + 1`,
          ],
        },
        {
          title: 'Conditional update',
          description: 'Changes a row only if it is still in the state that you expect.',
          steps: [`update ${name} set status = 'done' where ${byKey} and status = 'pending' ${exit}`],
        },
        {
          title: 'Outbox',
          description:
            'Saves the work as a row, whose change starts a second flow. Add the work to that flow.',
          steps: [`${insert}, status = 'pending') on conflict do nothing`],
          flow: [
            `on change in ${name} where status = 'pending':`,
            `  update ${name} set status = 'done' where ${byKey}`,
          ],
        },
        {
          title: 'Hold with a deadline',
          description:
            'Claims a row for a while. Someone else can take it over once the deadline has passed.',
          steps: [
            `${insert}, status = 'held', expires = now + 1 min) on conflict do update where status = 'held' and expires < now ${exit}`,
          ],
        },
      ];
      if (columns.includes('status') && columns.includes('expires'))
        patterns.push({
          title: 'Sweeper of expired holds',
          description:
            'Adds a flow that marks holds whose deadline has passed. Add the steps that undo a hold to it.',
          steps: [],
          flow: [
            `every 1 s, for each row in ${name} where status = 'held' and expires < now:`,
            '  transaction:',
            `    update ${name} set status = 'expired' where ${byKey} and status = 'held' and expires < now else return`,
          ],
        });
      if (lease)
        patterns.push({
          title: 'Fenced write',
          description: 'Changes a row only if this run still holds its lease.',
          steps: [
            'transaction:',
            `  select 1 from ${LEASES_TABLE} where name = :${lease} and token = :token for update else return retry`,
            `  update ${name} set status = 'done' where ${byKey}`,
          ],
        });
      return patterns.map((pattern) => ({ ...pattern, table: name, target: store }));
    });
}
