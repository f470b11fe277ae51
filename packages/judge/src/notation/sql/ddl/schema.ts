/**
 * Runs the statements of a schema in order, as a server would. A statement that cannot affect a verdict is skipped, and
 * one that the judge doesn't model becomes a limitation of its table.
 *
 * Reading order: `script.ts` finds the statements, this file and `tables.ts`, `columns.ts` and `constraints.ts` build
 * the relations (`relation.ts`), and `usage.ts` turns those that the flows use into the design's tables.
 */
import { findClosestMatch } from '@quorum/util';
import { pull, remove, sumBy } from 'es-toolkit';
import type { Line } from '../../lines.ts';
import type { Table } from '../../syntax.ts';
import { collectError, NotationSyntaxError, TokenReader } from '../../token-reader.ts';
import { findWord, isWord, MAX_TOKENS_PER_LINE, type Token } from '../../tokens.ts';
import { acceptValues, UNNAMED_COLUMN } from '../clauses.ts';
import { readEnum, readLabel, readSequenceOptions } from './columns.ts';
import { findIndex, readIndex } from './constraints.ts';
import {
  always,
  createLimitation,
  type Enum,
  isTouched,
  type Limitation,
  limitTable,
  type QualifiedName,
  type Relation,
  readIdentifier,
  readQualifiedName,
  tryReading,
} from './relation.ts';
import {
  type Context,
  dropColumn,
  dropConstraint,
  limitFeature,
  type OptionReader,
  readLeniently,
  readTableChanges,
  readTableDefinition,
} from './tables.ts';

const MAX_RELATIONS = 1000;
export const MAX_ERRORS = 50;

/** A statement such as `DROP INDEX` searches the whole schema, and a domain is read for each column, so this bounds the tokens visited. */
const MAX_WORK = 1e8;

const TOO_LARGE_MESSAGE = 'The schema has too many changes. Paste a dump of the result, from `pg_dump -s`.';

/** These have an effect only through a table, a trigger or a flow that names them, and it is refused there. */
const INERT_OBJECTS = [
  ...'function procedure routine aggregate operator cast language extension schema role user group database'.split(
    ' ',
  ),
  ...'system default policy publication subscription statistics server tablespace collation conversion'.split(
    ' ',
  ),
  ...['type', 'text search', 'event trigger', 'foreign data', 'access method', 'large object', 'keyspace'],
];

const INERT_STATEMENTS = [
  ...'set reset comment grant revoke begin start commit end analyze vacuum lock refresh'.split(' '),
  ...['select pg_catalog . set_config', 'select set_config', 'select pg_catalog . setval', 'select setval'],
];

/** The words of a `DO` block that can change a table's definition or add rows to it. */
const CHANGING_WORDS = ['create', 'alter', 'drop', 'insert', 'execute', 'perform', 'call'];

const SEED_MESSAGE =
  "Outside a flow, a table can have one insert such as `INSERT INTO seats (seat) VALUES (:seat)`, which adds a row for each record of the problem's existing data. Indent any other statement below a line such as `on OPERATION:`.";

/** Whether a line that has no semicolon belongs to the schema. An insert in the notation's own form has lost its indentation. */
export const isSchemaLine = ({ tokens }: Line): boolean =>
  !isWord(tokens[1], ':') &&
  (isWord(tokens[0], 'create', 'alter', 'drop') ||
    (isWord(tokens[0], 'insert') && tokens.some((token) => isWord(token, 'values', 'select'))));

function acceptSeed(reader: TokenReader): ReturnType<typeof acceptValues> {
  let values: ReturnType<typeof acceptValues>;
  const error = tryReading(() => {
    values = acceptValues(reader);
  });
  return error ? reader.fail(`The judge cannot load the row of this insert. ${error.message}`) : values;
}

const has = ({ line }: TokenReader, ...words: string[]) =>
  line.tokens.some((token) => isWord(token, ...words));

function assertNoServerSetting(reader: TokenReader): void {
  const values = reader.line.tokens.map(({ value }) => value);
  if (values.includes('isolation') || values.includes('default_transaction_isolation'))
    reader.fail(
      'The judge has no default isolation level to set. Write `BEGIN ISOLATION LEVEL …` in each flow.',
    );
  if (values.includes('synchronous_commit'))
    reader.fail(
      'The judge doesn’t model `synchronous_commit`. Leave it out, and give the database a `standby`.',
    );
}

export class Schema implements Context {
  readonly relations: Relation[] = [];
  readonly enums = new Map<string, Enum>();
  readonly domains = new Map<string, readonly Token[]>();
  readonly looseCollations = new Set<string>();
  /** The error for each sequence that the judge doesn't model. */
  readonly sequenceErrors = new Map<string, NotationSyntaxError>();
  isIdempotent = false;
  #size = 0;
  #work = 0;
  readonly #byName = new Map<string, Relation[]>();
  readonly #stores: readonly string[];
  readonly #acceptOption: OptionReader;
  /** A design, unlike a server, can add to a table that is declared further down. */
  #postponed: Line[] | undefined = [];

  /**
   * @param tables Those in the notation's own form, to which a statement can add.
   * @param stores The qualifiers that name a store, and not a schema.
   */
  constructor(tables: readonly Table[], stores: readonly string[], acceptOption: OptionReader) {
    this.#stores = stores;
    this.#acceptOption = acceptOption;
    for (const table of tables)
      this.#add({ table: { ...table }, qualifier: 'public', columns: [], constraints: [], isOwn: true });
  }

  /** Adds the mistakes that count whichever tables the flows use to `errors`. */
  run(lines: readonly Line[], errors: NotationSyntaxError[]): void {
    const runAll = (some: readonly Line[], found: NotationSyntaxError[]) => {
      for (const line of some) {
        if (this.#work > MAX_WORK || found.length >= MAX_ERRORS) return;
        collectError(found, () => this.#runStatement(line));
        if (this.#work > MAX_WORK) errors.push(new NotationSyntaxError(TOO_LARGE_MESSAGE, line.number));
      }
    };
    this.#size = sumBy([...lines, ...lines.flatMap(({ block }) => block)], ({ tokens }) => tokens.length);
    runAll(lines, errors);
    const postponed = this.#postponed ?? [];
    this.#postponed = undefined;
    // A line that could not be parsed may be the one that declares the table.
    runAll(postponed, errors.length === 0 ? errors : []);
  }

  addWork(tokens = this.#size): void {
    this.#work += tokens;
    if (this.#work > MAX_WORK) throw new NotationSyntaxError(TOO_LARGE_MESSAGE, 1);
  }

  /** A name without a qualifier is in `public`, or else in the first schema that has it. */
  find({ qualifier, name }: QualifiedName): Relation | undefined {
    const candidates = this.#byName.get(name) ?? [];
    return (
      candidates.find((one) => one.qualifier === (qualifier ?? 'public') || one.table.store === qualifier) ??
      (qualifier ? undefined : candidates[0])
    );
  }

  /** Returns a relation's name in the design, which has no schemas. */
  getName(relation: Relation): string {
    const { name } = relation.table;
    return this.find({ name })?.qualifier === relation.qualifier ? name : `${relation.qualifier}_${name}`;
  }

  rename(relation: Relation, { qualifier = relation.qualifier, name }: QualifiedName): void {
    this.addWork();
    for (const { constraints } of this.relations)
      for (const key of constraints)
        if (key.parent?.name === relation.table.name && this.find(key.parent) === relation)
          key.parent = { qualifier, name };
    this.#remove(relation);
    relation.qualifier = qualifier;
    relation.table.name = name;
    this.#add(relation);
  }

  #add(relation: Relation): void {
    const { name } = relation.table;
    this.relations.push(relation);
    this.#byName.set(name, [...(this.#byName.get(name) ?? []), relation]);
  }

  #remove(relation: Relation): void {
    for (const list of [this.relations, this.#byName.get(relation.table.name) ?? []])
      remove(list, (one) => one === relation);
  }

  #runStatement(line: Line): void {
    const reader = new TokenReader(line);
    reader.isInSchema = true;
    if (reader.acceptSql('create or replace', 'create')) this.#create(reader);
    else if (reader.acceptSql('alter')) this.#alter(reader);
    else if (reader.acceptSql('drop')) this.#drop(reader);
    else if (reader.acceptSql('insert into', 'copy')) this.#insert(reader);
    else if (reader.acceptSql('do')) this.#runBlock(reader);
    else if (line.tokens.some(({ kind }) => kind === 'name'))
      reader.fail('A statement belongs to a flow. Indent it below a line such as `on OPERATION:`.');
    else if (reader.isAt('set')) assertNoServerSetting(reader);
    else if (reader.acceptSql(...INERT_STATEMENTS)) return;
    // A migration's backfill finds no rows, unless the schema has inserted some.
    else if (isWord(line.tokens[0], 'update', 'delete', 'truncate', 'with') && !has(reader, 'insert'))
      this.#limitNamed(reader, SEED_MESSAGE, always, ({ table }) => table.initialRows !== undefined);
    else this.#limitNamed(reader, this.#describeUnknown(reader), isTouched);
  }

  #describeUnknown({ line }: TokenReader): string {
    const start = line.tokens
      .slice(0, isWord(line.tokens[0], 'do') ? 1 : 2)
      .map(({ source }) => source.trim());
    return `The judge cannot tell what this \`${start.join(' ')}\` does to a table that the flows use. Write its effect in \`CREATE TABLE\`, or leave it out.`;
  }

  /** Adds a limitation to each table that a statement names, even in a string. Returns whether there is any. */
  #limitNamed(
    reader: TokenReader,
    message: string,
    matters: Limitation['matters'],
    isAffected: (relation: Relation) => boolean = always,
  ): boolean {
    const words = new Set(reader.line.tokens.flatMap(({ value }) => value.toLowerCase().split(/[^\w-]+/)));
    const named = [...words].flatMap((word) => this.#byName.get(word) ?? []);
    this.addWork(10 * named.length);
    const limitation = createLimitation(reader, message, matters);
    for (const relation of named.filter(isAffected)) limitTable(relation, limitation);
    return named.length > 0;
  }

  /** Reads the name of a table, and lets the rest of the statement change it. */
  #change(reader: TokenReader, read: (relation: Relation) => void): void {
    const isOptional = reader.acceptSql('if exists') !== undefined || this.isIdempotent;
    reader.acceptSql('only');
    const name = readQualifiedName(reader);
    const relation = this.find(name);
    if (relation) {
      readLeniently(reader, relation, reader.line.tokens.length, () => read(relation));
      return;
    }
    // `pg_dump --clean` starts by dropping things, and `ALTER TABLE … OWNER TO` also works on a sequence.
    if (isOptional || has(reader, 'drop', 'owner')) return;
    if (this.#postponed) this.#postponed.push(reader.line);
    else this.#limitMisspelled(reader, name.name);
  }

  /** A migration can change a table that an earlier one created. That is a mistake if another table was likely meant. */
  #limitMisspelled(reader: TokenReader, name: string): void {
    const message = `There is no table \`${name}\`.`;
    if (reader.line.tokens.some(({ kind }) => kind === 'name')) reader.fail(message);
    if (this.find({ name })) return;
    this.addWork(1000 * this.relations.length);
    const meant = this.find({ name: findClosestMatch(name, [...this.#byName.keys()]) ?? '' });
    if (meant)
      limitTable(meant, createLimitation(reader, `${message} Did you mean \`${meant.table.name}\`?`, always));
  }

  #create(reader: TokenReader): void {
    const modifier = reader.acceptSql(
      'unlogged',
      'temporary',
      'temp',
      'materialized',
      'recursive',
      'constraint',
    );
    const kind = reader.acceptSql('table', 'foreign table', 'view');
    if (kind) {
      this.#createRelation(reader, kind, modifier);
      return;
    }
    const index = reader.acceptSql('index', 'unique index');
    if (index) this.#createIndex(reader, index === 'index' ? 'index' : 'unique');
    else if (reader.isAt('trigger') || reader.isAt('rule')) this.#createTrigger(reader);
    else if (reader.acceptSql('sequence if not exists', 'sequence')) this.#readSequence(reader);
    else if (reader.acceptSql('type')) {
      const { name } = readQualifiedName(reader);
      if (reader.acceptSql('as enum') && !(this.isIdempotent && this.enums.has(name)))
        this.enums.set(name, readEnum(reader));
    } else if (reader.acceptSql('domain')) {
      const { name } = readQualifiedName(reader);
      reader.acceptSql('as');
      // Each column of the domain reads these again, so their number is bounded.
      this.domains.set(
        name,
        reader.line.tokens.slice(reader.position, reader.position + MAX_TOKENS_PER_LINE),
      );
    } else if (reader.acceptSql('collation if not exists', 'collation')) {
      if (has(reader, 'deterministic')) this.looseCollations.add(readQualifiedName(reader).name);
    } else this.#skipObject(reader);
  }

  #skipObject(reader: TokenReader): void {
    if (isWord(reader.peek(), 'system', 'database', 'role', 'user')) assertNoServerSetting(reader);
    if (
      reader.acceptSql(...INERT_OBJECTS) ||
      this.#limitNamed(reader, this.#describeUnknown(reader), isTouched)
    )
      return;
    reader.accept('table');
    reader.accept('index');
    reader.failUnexpected();
  }

  #createRelation(reader: TokenReader, kind: string, modifier: string | undefined): void {
    const isOptional =
      reader.acceptSql('if not exists') !== undefined || this.isIdempotent || kind === 'view';
    const { qualifier = 'public', name } = readQualifiedName(reader);
    const existing = this.find({ qualifier, name });
    if (existing && isOptional) return;
    if (existing) {
      limitTable(existing, createLimitation(reader, `\`${name}\` is already declared.`, always));
      return;
    }
    if (this.relations.length >= MAX_RELATIONS)
      reader.fail('A schema can have at most 1,000 tables and views.');
    const isStore = this.#stores.includes(qualifier);
    const relation: Relation = {
      table: {
        name,
        store: isStore ? qualifier : '',
        key: [],
        uniqueKeys: [],
        indexes: [],
        columns: [],
        line: reader.line.number,
      },
      qualifier: isStore ? 'public' : qualifier,
      columns: [],
      constraints: [],
      isOwn: isStore,
    };
    this.#add(relation);
    if (kind !== 'table') limitFeature(reader, relation, kind === 'view' ? 'view' : 'foreign');
    else if (modifier?.startsWith('temp')) limitFeature(reader, relation, 'temporary');
    else {
      if (modifier) limitFeature(reader, relation, 'unlogged');
      readTableDefinition(reader, relation, this, this.#acceptOption);
    }
  }

  #createIndex(reader: TokenReader, kind: 'index' | 'unique'): void {
    reader.acceptSql('concurrently');
    const isOptional = reader.acceptSql('if not exists') !== undefined || this.isIdempotent;
    const name = reader.isAt('on') ? undefined : readIdentifier(reader);
    reader.expect('on');
    this.#change(reader, (relation) => {
      if (name && isOptional && findIndex(relation, name)) reader.position = reader.line.tokens.length;
      else readIndex(reader, relation, { kind, name, columns: [] });
    });
  }

  /** Reads a trigger or a rule, which matters if a flow runs a statement that fires it. */
  #createTrigger(reader: TokenReader): void {
    const { tokens } = reader.line;
    const kind = readIdentifier(reader);
    const name = readIdentifier(reader);
    const end = findWord(tokens, [kind === 'rule' ? 'to' : 'on'], reader.position);
    const events = tokens.slice(reader.position, end).map(({ value }) => value);
    const limitation = createLimitation(
      reader,
      `The judge doesn’t run the ${kind} \`${name}\`, which a flow would fire. Leave it out, and write what it does in the flow's transaction.`,
      ({ verbs }) => events.some((event) => verbs.has(event)),
    );
    reader.position = end + 1;
    this.#change(reader, (relation) => {
      dropConstraint(relation, `${kind} ${name}`);
      limitTable(relation, limitation, `${kind} ${name}`);
      reader.position = tokens.length;
    });
  }

  #readSequence(reader: TokenReader): void {
    const { name } = readQualifiedName(reader);
    const message = readSequenceOptions(reader);
    if (message) this.sequenceErrors.set(name, createLimitation(reader, message, always).error);
  }

  #alter(reader: TokenReader): void {
    if (reader.acceptSql('table', 'view', 'materialized view', 'foreign table'))
      this.#change(reader, (relation) => readTableChanges(reader, relation, this));
    else if (reader.acceptSql('index if exists', 'index')) {
      const { name } = readQualifiedName(reader);
      if (!reader.acceptSql('rename to')) return;
      this.addWork();
      const relation = this.relations.find((one) => findIndex(one, name));
      const index = relation && findIndex(relation, name);
      if (index) index.name = readIdentifier(reader);
    } else if (reader.acceptSql('sequence if exists', 'sequence')) this.#readSequence(reader);
    else if (reader.acceptSql('type')) this.#alterType(reader);
    else if (reader.acceptSql('domain')) this.#alterDomain(reader);
    else this.#skipObject(reader);
  }

  #alterType(reader: TokenReader): void {
    const { name } = readQualifiedName(reader);
    const type = this.enums.get(name);
    if (!type) return;
    const { labels } = type;
    this.addWork(reader.isAt('rename') ? undefined : labels.length);
    if (reader.acceptSql('rename to')) {
      this.enums.delete(name);
      this.enums.set(readIdentifier(reader), type);
    } else if (reader.acceptSql('rename value')) {
      const old = readLabel(reader);
      reader.expect('to');
      const label = readLabel(reader);
      if (labels.includes(old)) labels[labels.indexOf(old)] = label;
      for (const { columns } of this.relations)
        for (const column of columns)
          if (
            column.enum === type &&
            column.defaultValue?.kind === 'literal' &&
            column.defaultValue.value === old
          )
            column.defaultValue = { kind: 'literal', value: label };
    } else if (reader.acceptSql('add value if not exists', 'add value')) {
      const label = readLabel(reader);
      const side = reader.acceptSql('before', 'after');
      const index = side ? labels.indexOf(readLabel(reader)) + Number(side === 'after') : labels.length;
      if (!labels.includes(label)) labels.splice(index, 0, label);
    }
  }

  #alterDomain(reader: TokenReader): void {
    const { name } = readQualifiedName(reader);
    if (reader.isAt('owner')) return;
    this.addWork();
    const message =
      'The judge doesn’t model `ALTER DOMAIN`. Write the domain as it ends up in `CREATE DOMAIN`.';
    const limitation = createLimitation(reader, message, isTouched);
    for (const relation of this.relations)
      if (relation.columns.some(({ domains }) => domains.includes(name))) limitTable(relation, limitation);
    // A column that is declared later fails at these words.
    this.domains.set(name, [...(this.domains.get(name) ?? []), ...reader.line.tokens.slice(0, 2)]);
  }

  #drop(reader: TokenReader): void {
    const kind = reader.acceptSql(
      ...['table', 'view', 'materialized view', 'foreign table', 'index concurrently', 'index'],
      ...['trigger', 'rule', 'type', 'domain', 'sequence', 'schema'],
    );
    if (!kind) {
      this.#skipObject(reader);
      return;
    }
    reader.acceptSql('if exists');
    for (const target of reader.readList(() => readQualifiedName(reader))) {
      const { name } = target;
      // `pg_dump --clean` drops everything while there is nothing to search.
      if (this.relations.length > 0) this.addWork();
      if (kind === 'trigger' || kind === 'rule') {
        const relation = reader.acceptSql('on') && this.find(readQualifiedName(reader));
        if (relation) dropConstraint(relation, `${kind} ${name}`);
      } else if (kind.startsWith('index')) {
        const relation = this.relations.find((one) => findIndex(one, name));
        if (relation) pull(relation.constraints, [findIndex(relation, name)]);
      } else if (kind === 'sequence') this.sequenceErrors.delete(name);
      else if (kind === 'type' || kind === 'domain') this.#dropType(name);
      else if (kind === 'schema') this.#dropRelations(this.relations.filter((one) => one.qualifier === name));
      else this.#dropRelations([this.find(target) ?? []].flat());
    }
  }

  #dropType(name: string): void {
    const type = this.enums.get(name);
    for (const relation of this.relations)
      for (const column of relation.columns)
        if ((type && column.enum === type) || column.domains.includes(name)) dropColumn(relation, column);
    this.enums.delete(name);
    this.domains.delete(name);
  }

  #dropRelations(relations: readonly Relation[]): void {
    // A table in the notation's own form is declared wherever its line is.
    const dropped = new Set<Relation | undefined>(relations.filter(({ table }) => table.columns));
    if (dropped.size === 0) return;
    for (const { constraints } of this.relations)
      remove(constraints, ({ parent }) => parent !== undefined && dropped.has(this.find(parent)));
    for (const relation of relations) if (dropped.has(relation)) this.#remove(relation);
  }

  #insert(reader: TokenReader): void {
    this.#change(reader, (relation) => {
      const { tokens } = reader.line;
      const { table, columns } = relation;
      relation.isOwn ||= tokens.some(({ kind }) => kind === 'name');
      if (!relation.isOwn && this.#isEmptyQuery(reader)) {
        reader.position = tokens.length;
        return;
      }
      const values = tokens.length <= MAX_TOKENS_PER_LINE && acceptSeed(reader);
      if (reader.isAt('nothing', tokens.length - reader.position - 1) && reader.isAt('conflict', 1))
        reader.position = tokens.length;
      if (!values || table.initialRows || !reader.isAtEnd) return reader.fail(SEED_MESSAGE);
      // A later migration can change the positions of the columns.
      table.initialRows = {
        values: values.map((one, index) =>
          one.column === UNNAMED_COLUMN ? { ...one, column: columns[index]?.name ?? one.column } : one,
        ),
      };
    });
  }

  /** Whether the rest of an insert copies rows from a table that has none, as a migration's backfill does. */
  #isEmptyQuery({ line, position }: TokenReader): boolean {
    const { tokens } = line;
    const source = new TokenReader(line);
    source.position = findWord(tokens, ['from'], position) + 1;
    const relation = source.peek()?.kind === 'word' && this.find(readQualifiedName(source));
    return Boolean(
      relation &&
        !relation.isOwn &&
        !relation.table.initialRows &&
        !relation.constraints.some(({ limitation }) => limitation?.matters === always),
    );
  }

  /**
   * Runs a `DO` block that only makes statements safe to repeat, with `EXCEPTION WHEN duplicate_object` or a test of the
   * catalog. Any other statement in it is a limitation of the tables that it names.
   */
  #runBlock(reader: TokenReader): void {
    const guards: boolean[] = [];
    const limit = (tokens: readonly Token[]) => {
      const statement = new TokenReader({ ...reader.line, tokens: [...tokens] });
      const message = this.#describeUnknown(reader);
      if (!has(statement, ...CHANGING_WORDS)) return;
      const text = tokens.map(({ value }) => value).join(' ');
      // A statement that is put together at run time can name any table.
      const isDynamic =
        isWord(tokens[0], 'execute') && /%I|\|\|/.test(text) && /create|alter|drop|insert/i.test(text);
      if (!isDynamic) this.#limitNamed(statement, message, isTouched);
      else {
        this.addWork();
        const limitation = createLimitation(reader, message, isTouched);
        for (const relation of this.relations) limitTable(relation, limitation);
      }
    };
    this.isIdempotent = true;
    try {
      for (const line of reader.line.block) {
        const tokens = enterBranches(line.tokens, guards);
        if (isWord(tokens[0], 'end') && isWord(tokens[1], 'if', 'loop')) guards.pop();
        else if (guards.every(Boolean) && isWord(tokens[0], 'create', 'alter', 'drop', 'insert'))
          this.#runStatement({ ...line, number: tokens[0]?.line ?? line.number, tokens });
        else limit(tokens);
      }
    } finally {
      this.isIdempotent = false;
    }
  }
}

/**
 * Returns a statement of PL/pgSQL without the `BEGIN`, `IF … THEN` and the like before it.
 *
 * @param guards For each open branch or loop, whether running it unless its work is done has the same result.
 */
function enterBranches(tokens: Token[], guards: boolean[]): Token[] {
  let start = 0;
  for (; start < tokens.length; start++) {
    const token = tokens[start];
    if (isWord(token, 'begin')) continue;
    if (!isWord(token, 'if', 'elsif', 'else', 'for', 'foreach', 'while', 'loop')) break;
    const end = isWord(token, 'else') ? start : findWord(tokens, ['then', 'loop'], start);
    const test = tokens.slice(start, end);
    const isNegated = isWord(test[1], 'not');
    const verb =
      tokens.slice(end + 1, end + 12).find((one) => isWord(one, 'add', 'drop', 'rename')) ?? tokens[end + 1];
    // What is missing is added, and what exists is dropped or renamed.
    const isGuard =
      isWord(test[isNegated ? 2 : 1], 'exists') &&
      test.some(({ value }) => /^(?:pg_|information_schema$)/.test(value)) &&
      (isNegated ? isWord(verb, 'create', 'add') : isWord(verb, 'drop', 'rename'));
    if (isWord(token, 'elsif', 'else')) guards.pop();
    guards.push(isGuard);
    start = end;
  }
  return tokens.slice(start);
}
