/** Generates schemas and short flows as SQL text. It uses nothing of the judge, so it shares none of its assumptions. */
import { createRandomStream, pickRandom } from '@quorum/sim';
import { range } from 'es-toolkit';

type Type = 'integer' | 'numeric' | 'text' | 'boolean' | 'timestamptz' | 'stage';

interface Column {
  readonly name: string;
  readonly type: Type;
  /** The type as the table declares it. */
  readonly spelling: string;
  /** It is `NOT NULL`, and has no default. */
  isRequired?: boolean;
}

interface SqlSchema {
  readonly text: string;
  readonly key: readonly Column[];
  readonly columns: readonly Column[];
  /** Each is what `ON CONFLICT` can name. */
  readonly conflictTargets: readonly string[];
}

export interface SqlText {
  readonly seed: number;
  readonly schema: SqlSchema;
  /** Indented statements, each of which ends with a semicolon. */
  readonly flow: string;
  readonly parameters: Readonly<Record<keyof typeof PARAMETER_TYPES, string | number | null>>;
  /** The type of every variable, whether or not the flow declares it. */
  readonly variables: Readonly<Record<string, Type>>;
}

export const TABLE = 'items';

/** Most have the name of a column, as the fields of a request do. */
export const PARAMETER_TYPES = {
  id: 'integer',
  amount: 'integer',
  extra: 'integer',
  price: 'numeric',
  label: 'text',
} as const;

const TEXTS_PER_SCHEMA = 25;

const COLUMN_TYPES: Readonly<Record<string, Type>> = {
  amount: 'integer',
  stock: 'integer',
  price: 'numeric',
  label: 'text',
  note: 'text',
  is_open: 'boolean',
  due_at: 'timestamptz',
  state: 'stage',
};

const SPELLINGS: Readonly<Record<Type, readonly string[]>> = {
  integer: ['INT', 'INTEGER', 'BIGINT', 'BIGINT', 'INT8'],
  numeric: ['NUMERIC', 'NUMERIC(12, 2)', 'DECIMAL(10,1)', 'NUMERIC(9)'],
  text: ['TEXT', 'VARCHAR(20)', 'CHARACTER VARYING'],
  boolean: ['BOOLEAN', 'BOOL'],
  timestamptz: ['TIMESTAMPTZ', 'TIMESTAMP WITH TIME ZONE'],
  stage: ['stage'],
};

const CONSTANTS: Readonly<Record<Type, readonly string[]>> = {
  integer: ['0', '1', '1', '2', '2', '3', '5', '7', '10', '100', '-1', '-7'],
  numeric: ['0.1', '0.2', '0.3', '0.5', '1.005', '2.0', '2.5', '-1.5', '19.99', '100.0'],
  text: ["'a'", "'a'", "'ab'", "'b'", "'b'", "'B'", "'held'", "'held'", "'sold'", "'Z'", "''"],
  boolean: ['TRUE', 'FALSE'],
  timestamptz: [
    'NOW()',
    "NOW() + INTERVAL '1 hour'",
    "CURRENT_TIMESTAMP - INTERVAL '2 hours'",
    "NOW() + '1 day'::INTERVAL",
  ],
  stage: ["'new'", "'paid'", "'done'"],
};

const OPERATORS = ['=', '=', '<>', '!=', '<', '<=', '>', '>='];

/** Keywords are written in capitals and all else is not, so that `restyle` can tell them apart. */
class Writer {
  readonly #random: () => number;
  /** The columns that a value can use here, and what may come before each. */
  #columns: readonly Column[] = [];
  #qualifiers: readonly string[] = [''];
  /** The parameters and variables that a value can use here. */
  #names: { name: string; type: Type }[] = [];
  readonly variables: Record<string, Type> = {};
  readonly #declarations: string[] = [];

  constructor(random: () => number) {
    this.#random = random;
  }

  pick<Option>(options: readonly Option[]): Option {
    return pickRandom(options, this.#random)!;
  }

  #chance(share: number): boolean {
    return this.#random() < share;
  }

  #maybe(share: number, write: () => string): string {
    return this.#chance(share) ? write() : '';
  }

  /** Calls one of the writers, each as often as its weight says. */
  #choose<Result>(...options: (readonly [weight: number, write: () => Result])[]): Result {
    let rest = this.#random() * options.reduce((total, [weight]) => total + weight, 0);
    for (const [weight, write] of options) {
      rest -= weight;
      if (rest < 0) return write();
    }
    throw new Error('No option has any weight.');
  }

  #repeat(min: number, max: number, write: () => string): string {
    return range(this.pick(range(min, max + 1)))
      .map(write)
      .join(this.#chance(0.9) ? ', ' : ',');
  }

  #some<Item>(items: readonly Item[], share: number): Item[] {
    const chosen = items.filter(() => this.#chance(share));
    return chosen.length > 0 ? chosen : [this.pick(items)];
  }

  #quote(name: string): string {
    return this.#chance(0.05) ? `"${name}"` : name;
  }

  #column({ name }: Column): string {
    return this.pick(this.#qualifiers) + this.#quote(name);
  }

  restyle(text: string): string {
    const style = this.pick(['upper', 'upper', 'lower', 'mixed']);
    return text.replace(/'[^']*'|"[^"]*"|\w+/g, (word) => {
      if (/^['"]/.test(word) || style === 'upper') return word;
      return style === 'lower' || this.#chance(0.7) ? word.toLowerCase() : word.toUpperCase();
    });
  }

  /** A constant may be quoted or null where something else gives it its type. */
  #constant(type: Type): string {
    const constant = this.pick(CONSTANTS[type]);
    return this.#choose(
      [20, () => constant],
      [1, () => 'NULL'],
      [type === 'integer' || type === 'numeric' ? 1 : 0, () => `'${constant}'`],
      [type === 'text' ? 1 : 0, () => this.pick(["'10'", "'9'"])],
      [type === 'boolean' ? 2 : 0, () => this.pick(["'t'", "'false'"])],
    );
  }

  #leaf(type: Type): string {
    const columns = this.#columns.filter((column) => column.type === type);
    const names = this.#names.filter((name) => name.type === type);
    return this.#choose(
      [columns.length > 0 ? 5 : 0, () => this.#column(this.pick(columns))],
      [names.length > 0 ? 4 : 0, () => this.pick([...names, ...names.slice(-2)]).name],
      [2, () => this.pick(CONSTANTS[type])],
    );
  }

  /** Returns a value that can go with one of this type. Now and then, it has the wrong type. */
  #operand(type: Type, depth: number): string {
    return this.#choose(
      [40, () => this.#constant(type)],
      [60, () => this.#value(type, depth)],
      [type === 'numeric' ? 30 : 0, () => this.#value('integer', depth)],
      [0.1, () => this.#leaf(this.pick(['integer', 'text']))],
    );
  }

  #value(type: Type, depth: number): string {
    if (depth <= 0 || type === 'timestamptz' || type === 'stage' || this.#chance(0.45))
      return this.#leaf(type);
    const own = () => this.#value(type, depth - 1);
    const other = () => this.#operand(type, depth - 1);
    const number = () => this.#value(this.pick(['integer', 'numeric']), depth - 1);
    const cast = (value: string) => this.pick([`(${value})::${type}`, `CAST(${value} AS ${type})`]);
    const divisor = () =>
      this.pick(['2', '3', '4', '100', '-2', `NULLIF(${own()}, 0)`, `NULLIF(${own()}, 0)`, this.#leaf(type)]);
    const isNumber = Number(type === 'integer' || type === 'numeric');
    const isNumeric = Number(type === 'numeric');
    return this.#choose(
      [12 * isNumber, () => `${own()} ${this.pick(['+', '+', '-', '*'])} ${other()}`],
      [3 * isNumber, () => `(${other()} ${this.pick(['+', '-'])} ${own()})`],
      [4 * isNumber, () => `${own()} / ${divisor()}`],
      [isNumber, () => `${own()} % ${divisor()}`],
      [0.5 * isNumber, () => `MOD(${own()}, 3)`],
      [isNumber, () => `ABS(${own()})`],
      [isNumber, () => `(-(${own()}))`],
      [2 * isNumber, () => cast(number())],
      [3 * isNumeric, () => `${this.pick(['FLOOR', 'CEIL', 'ROUND'])}(${number()})`],
      [isNumeric, () => this.pick([`ROUND(${own()}, 1)`, `(${own()})::NUMERIC(10, 1)`])],
      [0.1 * isNumeric, () => `POWER(${own()}, 2)`],
      [
        type === 'text' ? 0.6 : 0,
        () => this.pick([`(${own()} || 'x')`, `LOWER(${own()})`, cast(own()), cast(number())]),
      ],
      [type === 'boolean' ? 1 : 0, () => `(${this.#condition(depth - 1)})`],
      [3, () => `COALESCE(${own()}, ${this.#repeat(1, 2, other)})`],
      [3, () => `${this.pick(['LEAST', 'GREATEST'])}(${own()}, ${this.#repeat(1, 2, other)})`],
      [1, () => `NULLIF(${own()}, ${other()})`],
      // PL/pgSQL ends the condition of an `IF` at the first `THEN` outside parentheses.
      [
        2,
        () =>
          `(CASE WHEN ${this.#condition(depth - 1)} THEN ${own()}${this.#maybe(0.7, () => ` ELSE ${other()}`)} END)`,
      ],
      [
        0.7,
        () =>
          `(CASE ${this.#leaf('integer')} WHEN 1 THEN ${own()} WHEN ${this.#constant('integer')} THEN ${other()} END)`,
      ],
      [1, () => `(${own()})`],
    );
  }

  #pickType(): Type {
    return this.pick([...this.#columns, ...this.#names].map(({ type }) => type));
  }

  #condition(depth: number): string {
    const type = this.#pickType();
    const left = () => this.#value(type, depth);
    const right = () => this.#operand(type, depth - 1);
    const not = () => this.#maybe(0.4, () => 'NOT ');
    const inner = () => this.#condition(depth - 1);
    // No two clocks agree to the microsecond, so a time is compared with one that is minutes away from any that is stored.
    if (type === 'timestamptz')
      return `${left()} ${this.pick(OPERATORS)} NOW() ${this.pick(['+', '-'])} INTERVAL '30 minutes'`;
    return this.#choose(
      [
        12,
        () =>
          `${left()} ${this.pick(OPERATORS)} ${this.#chance(0.8) ? right().replace(/^NULL$/, left) : right()}`,
      ],
      [2, () => `${left()} IS ${not()}NULL`],
      [3, () => `${left()} ${not()}IN (${this.#repeat(1, 3, right)})`],
      [1.5, () => `${left()} ${not()}BETWEEN ${right()} AND ${right()}`],
      [2, () => `${left()} IS ${not()}DISTINCT FROM ${right()}`],
      [
        type === 'stage' ? 0 : 0.7,
        () => `${left()} ${this.pick(['= ANY', '<> ALL'])} (ARRAY[${left()}, ${right()}])`,
      ],
      [
        2,
        () =>
          `(${left()}, ${this.#leaf('integer')}) ${this.pick(OPERATORS)} (${right()}, ${this.#operand('integer', 0)})`,
      ],
      [0.4, () => `(${left()}, ${this.#leaf('integer')}) ${not()}IN ((${right()}, 1), (${right()}, 2))`],
      [
        type === 'boolean' ? 12 : 0,
        () => this.pick([not() + this.#leaf(type), `${left()} IS ${not()}${this.pick(['TRUE', 'FALSE'])}`]),
      ],
      [type === 'text' ? 0.2 : 0, () => `${left()} LIKE 'a%'`],
      [depth > 0 ? 6 : 0, () => `${inner()} ${this.pick(['AND', 'OR'])} ${inner()}`],
      [depth > 0 ? 3 : 0, () => `${not()}(${inner()} ${this.pick(['AND', 'OR'])} ${inner()})`],
      [depth > 0 ? 3 : 0, () => this.pick([`NOT (${inner()})`, `NOT ${inner()}`])],
    );
  }

  writeSchema(): SqlSchema {
    const toColumn = (name: string, type: Type): Column => ({
      name,
      type,
      spelling: this.pick(SPELLINGS[type]),
    });
    const key = [toColumn('id', 'integer'), ...(this.#chance(0.25) ? [toColumn('part', 'text')] : [])];
    const others = Object.entries(COLUMN_TYPES)
      .filter(([name, type]) => name === 'amount' || this.#chance(type === 'stage' ? 0.15 : 0.5))
      .map(([name, type]) => toColumn(name, type));
    const keyNames = key.map(({ name }) => name).join(', ');
    const conflictTargets = [
      `(${keyNames})`,
      `(${keyNames})`,
      `(${keyNames})`,
      `ON CONSTRAINT ${TABLE}_pkey`,
    ];
    const isKeyInline = key.length === 1 && this.#chance(0.7);
    const definitions = [...key, ...others].map((column) => {
      const { name, type, spelling } = column;
      const start = `${this.#quote(name)} ${spelling}`;
      if (key.includes(column)) return isKeyInline ? `${start} PRIMARY KEY` : start;
      const fallback = this.#maybe(0.5, () => ` DEFAULT ${this.#constant(type)}`);
      const isUnique = (name === 'stock' || name === 'note') && this.#chance(0.2);
      if (isUnique) conflictTargets.push(`(${name})`);
      const check =
        type === 'integer' && this.#chance(0.2)
          ? ` CHECK (${name} ${this.pick(['>= 0', '<> 7', '< 100'])})`
          : '';
      const notNull = this.#maybe(fallback ? 0.3 : 0.1, () => ' NOT NULL');
      column.isRequired = notNull !== '' && !fallback;
      return `${start}${notNull}${fallback}${isUnique ? ' UNIQUE' : ''}${check}`;
    });
    this.#columns = others.filter(({ type }) => type !== 'timestamptz');
    if (!isKeyInline) definitions.push(`PRIMARY KEY (${keyNames})`);
    if (this.#chance(0.15)) definitions.push(`CHECK (${this.#condition(1)} OR id < 3)`);
    const partial = this.#maybe(0.12, () => `(amount) WHERE id ${this.pick(['> 1', 'IN (1, 4)'])}`);
    if (partial) conflictTargets.push(partial);
    const statements = [
      others.some(({ type }) => type === 'stage') &&
        `CREATE TYPE stage AS ENUM (${CONSTANTS.stage.join(', ')});`,
      `CREATE TABLE ${TABLE} (${this.pick([definitions.join(', '), `\n  ${definitions.join(',\n  ')}\n`])});`,
      partial && `CREATE UNIQUE INDEX ON ${TABLE} ${partial};`,
      this.#maybe(0.2, () => `CREATE INDEX by_amount ON ${TABLE} (amount DESC, id);`),
    ];
    return {
      text: this.restyle(statements.filter(Boolean).join('\n')),
      key,
      columns: [...key, ...others],
      conflictTargets,
    };
  }

  /** Returns the table of a statement, and puts its columns in scope. */
  #enterTable({ columns }: SqlSchema, keyword = this.pick(['', 'AS '])): string {
    const hasAlias = this.#chance(0.2);
    this.#columns = columns;
    this.#qualifiers = hasAlias ? ['i.', 'i.', ''] : ['', '', '', `${TABLE}.`];
    return `${this.#quote(TABLE)}${hasAlias ? ` ${keyword}i` : ''}`;
  }

  #keyValue({ type }: Column): string {
    return type === 'text'
      ? this.pick(["'a'", "'a'", "'a'", "'b'"])
      : this.pick(['1', '2', '3', '4', ':id', ':id']);
  }

  #where({ key }: SqlSchema, isByKey: boolean): string {
    const tests = isByKey ? key.map((column) => `${this.#column(column)} = ${this.#keyValue(column)}`) : [];
    if (this.#chance(isByKey ? 0.25 : 0.85))
      tests.push(isByKey ? `(${this.#condition(1)})` : this.#condition(2));
    return tests.length > 0 ? `${this.pick([' ', ' ', '\n'])}WHERE ${tests.join(' AND ')}` : '';
  }

  /** Returns an `INTO` clause. A variable that the flow doesn't declare has the type of its value. */
  #into(types: readonly Type[]): string {
    const names = types.map((valueType) => {
      const name = `v${Object.keys(this.variables).length + 1}`;
      const isDeclared = this.#chance(0.15);
      const type =
        isDeclared && (valueType === 'integer' || valueType === 'numeric')
          ? this.pick(['integer', 'numeric'] as const)
          : valueType;
      if (isDeclared) this.#declarations.push(`DECLARE ${name} ${type};`);
      this.variables[name] = type;
      this.#names.push({ name, type });
      return name;
    });
    return ` INTO ${names.join(', ')}`;
  }

  #returning(share: number): string {
    return this.#maybe(share, () => {
      const columns = this.#some(this.#columns, 0.25);
      return ` RETURNING ${columns.map((one) => this.#column(one)).join(', ')}${this.#into(columns.map(({ type }) => type))}`;
    });
  }

  #newValue({ type }: Column, depth: number): string {
    return type === 'integer' && this.#chance(0.1)
      ? this.#value('numeric', depth)
      : this.#operand(type, depth);
  }

  #assignments({ key, columns }: SqlSchema): string {
    return this.#some(this.#chance(0.01) ? columns : columns.slice(key.length), 0.25)
      .map(
        (column) =>
          `${this.#quote(column.name)} = ${this.#chance(0.01) ? 'DEFAULT' : this.#newValue(column, 2)}`,
      )
      .join(', ');
  }

  /** @param id The key of one of the first rows, which are plain so that most flows get past them. */
  #insert(schema: SqlSchema, id?: number): string {
    const { key } = schema;
    const isPositional = this.#chance(0.4);
    const columns = schema.columns.filter(
      (column) => isPositional || key.includes(column) || this.#chance(column.isRequired ? 0.99 : 0.8),
    );
    this.#columns = [];
    const values = columns.map((column) => {
      if (key.includes(column) && (id || this.#chance(0.95)))
        return id && column.name === 'id' ? id : this.#keyValue(column);
      if (this.#chance(column.isRequired ? 0.005 : 0.05)) return 'DEFAULT';
      return id ? this.#constant(column.type) : this.#newValue(column, 1);
    });
    const list = isPositional ? '' : ` (${columns.map(({ name }) => this.#quote(name)).join(', ')})`;
    const row = `${list}${this.pick([' ', ' ', '\n'])}VALUES (${values.join(', ')})`;
    if (id) return `INSERT INTO ${TABLE}${row} ON CONFLICT DO NOTHING;`;
    const table = this.#enterTable(schema, 'AS ');
    const own = this.#qualifiers.find(Boolean)!;
    const target = this.pick(schema.conflictTargets);
    const conflict = this.#choose(
      [2, () => ''],
      [2, () => ` ON CONFLICT ${this.pick(['', `${target} `])}DO NOTHING`],
      [
        5,
        () => {
          this.#qualifiers = this.#chance(0.03) ? [''] : [own, 'EXCLUDED.'];
          return ` ON CONFLICT ${target} DO UPDATE SET ${this.#assignments(schema)}${this.#maybe(0.3, () => ` WHERE ${this.#condition(1)}`)}`;
        },
      ],
    );
    this.#qualifiers = ['', own];
    return `INSERT INTO ${table}${row}${conflict}${this.#returning(0.3)};`;
  }

  #aggregate(): [text: string, type: Type] {
    const column = this.pick(this.#columns);
    const { type, spelling } = column;
    const name = this.#column(column);
    const isNumber = Number(type === 'integer' || type === 'numeric');
    const [text, result] = this.#choose<[string, Type]>(
      [
        2,
        () => [
          `COUNT(${this.pick(['*', '*', '1', name, `DISTINCT ${type === 'timestamptz' ? 'id' : name}`])})`,
          'integer',
        ],
      ],
      [type === 'boolean' ? 0 : 4, () => [`${this.pick(['MIN', 'MAX'])}(${name})`, type]],
      [3 * isNumber, () => [`SUM(${name})`, /BIGINT|INT8/.test(spelling) ? 'numeric' : type]],
      [0.1 * isNumber, () => [`AVG(${name})`, 'numeric']],
    );
    return [isNumber && this.#chance(0.3) ? `COALESCE(${text}, 0)` : text, result];
  }

  #select(schema: SqlSchema): string {
    const from = ` FROM ${this.#enterTable(schema)}`;
    const isAggregate = this.#chance(0.35);
    const isByKey = !isAggregate && this.#chance(0.5);
    const where = this.#where(schema, isByKey);
    const toOutput = (column: Column): [string, Type] => [
      this.#choose(
        [30, () => this.#column(column)],
        [3, () => `COALESCE(${this.#column(column)}, ${this.#constant(column.type)})`],
        [1, () => this.#value(column.type, 1)],
      ),
      column.type,
    ];
    const outputs = isAggregate
      ? range(this.pick([1, 1, 2])).map(() => this.#aggregate())
      : this.#some(schema.columns, 0.25).map(toOutput);
    if (isAggregate && this.#chance(0.01)) outputs.push(toOutput(schema.key[0]!));
    const [first] = outputs;
    if (first && outputs.length === 1 && isAggregate && first[1] === 'integer')
      first[0] += this.pick(['', '', ' + 1', ' / 2']);
    // SQL leaves the order of ties open, so an order ends with the key.
    const sortKeys = [
      ...this.#some(
        schema.columns.filter(({ type }) => type !== 'timestamptz'),
        0.2,
      ).toReversed(),
      ...schema.key,
    ];
    const direction = () =>
      this.pick(['', '', ' ASC', ' DESC', ' DESC']) +
      this.#maybe(0.01, () => this.pick([' NULLS FIRST', ' NULLS LAST']));
    const order =
      isByKey || (isAggregate && this.#chance(0.99))
        ? ''
        : ` ORDER BY ${sortKeys.map((one) => this.#column(one) + direction()).join(', ')}`;
    const limit = this.#maybe(
      order ? 0.6 : 0.02,
      () =>
        this.pick([' LIMIT 1', ' LIMIT 1', ' LIMIT 2', ' FETCH FIRST 1 ROW ONLY']) +
        this.#maybe(0.02, () => ' OFFSET 1'),
    );
    const rest = `${from}${where}${order}${limit}${this.#maybe(isAggregate ? 0.01 : 0.2, () => ' FOR UPDATE')}`;
    const list = outputs
      .map(([text]) => text + this.#maybe(0.04, () => ` AS ${this.pick(['total', 'total', 'amount'])}`))
      .join(', ');
    if (this.#chance(0.1)) return `SELECT ${list}${rest};`;
    const into = this.#into(outputs.map(([, type]) => type));
    return this.#chance(0.8) ? `SELECT ${list}${into}${rest};` : `SELECT ${list}${rest}${into};`;
  }

  #assignment(): string {
    const type = this.#pickType();
    const value = this.#value(type, 2);
    const earlier = this.#names.filter((one) => one.type === type && one.name in this.variables);
    const name =
      earlier.length > 0 && this.#chance(0.3)
        ? this.pick(earlier).name
        : this.#into([type]).replace(' INTO ', '');
    return this.#chance(0.7) ? `${name} := ${value};` : `SELECT ${value} INTO ${name};`;
  }

  #reply(): string {
    this.#columns = [];
    const variables = this.#names.filter(({ name }) => name in this.variables).map(({ name }) => name);
    const values = [...variables, ...(this.#chance(0.6) ? [this.#value(this.#pickType(), 2)] : [])];
    return `RETURN ${values.join(', ') || this.pick(['ok', 'taken'])};`;
  }

  #branch(schema: SqlSchema, isInTransaction: boolean): string[] {
    const test = () => {
      const query = (output: string) =>
        `(SELECT ${output} FROM ${this.#enterTable(schema)}${this.#where(schema, this.#chance(0.5))})`;
      this.#columns = [];
      return this.#choose(
        [4, () => this.pick(['FOUND', 'NOT FOUND'])],
        [5, () => this.#condition(2)],
        [0.7, () => `${this.pick(['', 'NOT '])}EXISTS ${query('1')}`],
        [0.4, () => `${query(this.pick(['COUNT(*)', 'MAX(amount)', 'amount']))} > 1`],
        [0.2, () => `:amount ${this.pick(['', 'NOT '])}IN ${query('amount')}`],
      ).replaceAll('\n', ' ');
    };
    const block = (canReturn: boolean) => {
      const names = [...this.#names];
      const ending = isInTransaction ? [this.pick(['COMMIT;', 'ROLLBACK;'])] : [];
      const lines = canReturn && this.#chance(0.4) ? [...ending, this.#reply()] : [this.#statement(schema)];
      this.#names = names;
      return lines.map(indent);
    };
    return [
      `IF ${test()} THEN`,
      ...block(true),
      ...(this.#chance(0.15) ? [`ELSIF ${test()} THEN`, ...block(true)] : []),
      ...(this.#chance(0.3) ? ['ELSE', ...block(false)] : []),
      'END IF;',
    ];
  }

  #statement(schema: SqlSchema): string {
    const isByKey = this.#chance(0.6);
    const ending = () => `${this.#where(schema, isByKey)}${this.#returning(isByKey ? 0.4 : 0.1)};`;
    this.#columns = [];
    return this.#choose(
      [3, () => this.#insert(schema)],
      [3, () => `UPDATE ${this.#enterTable(schema)} SET ${this.#assignments(schema)}${ending()}`],
      [1, () => `DELETE FROM ${this.#enterTable(schema)}${ending()}`],
      [4, () => this.#select(schema)],
      [1.5, () => this.#assignment()],
    );
  }

  writeFlow(schema: SqlSchema): string {
    this.#names = Object.entries(PARAMETER_TYPES).map(([name, type]) => ({ name: `:${name}`, type }));
    const rows = range(1, this.pick([1, 3, 3, 3, 4])).map((id) => this.#insert(schema, id));
    const isTransaction = this.#chance(0.3);
    const steps = range(this.pick([1, 2, 2, 3])).flatMap((index) =>
      index > 0 && this.#chance(0.45) ? this.#branch(schema, isTransaction) : this.#statement(schema),
    );
    const body = isTransaction ? ['BEGIN;', ...steps, this.#chance(0.97) ? 'COMMIT;' : 'ROLLBACK;'] : steps;
    return this.restyle([...this.#declarations, ...rows, ...body, this.#reply()].map(indent).join('\n'));
  }
}

const indent = (text: string) => text.replace(/^/gm, '  ');

/** The same seed always gives the same text. Each run of `TEXTS_PER_SCHEMA` seeds shares a schema. */
export function generateSqlText(seed: number): SqlText {
  const schema = new Writer(createRandomStream(Math.floor(seed / TEXTS_PER_SCHEMA), 'schema')).writeSchema();
  const writer = new Writer(createRandomStream(seed, 'flow'));
  const parameters = {
    id: writer.pick([1, 2, 3, 4]),
    amount: writer.pick([0, 1, 2, 5, 25, -3]),
    extra: writer.pick([null, null, 1, 3]),
    price: writer.pick([0.1, 0.5, 2.25, 19.99]),
    label: writer.pick(['a', 'b', 'held', 'Z', null]),
  };
  return { seed, schema, flow: writer.writeFlow(schema), parameters, variables: writer.variables };
}
