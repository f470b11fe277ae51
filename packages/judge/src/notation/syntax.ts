/** The syntax tree of a design that is submitted to the judge. `docs/reference/judge-notation.md` has the grammar. */

/** A mistake in the text, which keeps the design from being judged. */
export interface NotationError {
  /** The line number, starting at 1. */
  readonly line: number;
  /** Complete sentences that say what is accepted, without the line number. */
  readonly message: string;
}

/** What is known about a mistake besides its wording. Only the mistakes that other code acts on have a kind. */
export interface Finding {
  readonly message: string;
  readonly kind?:
    | 'unknown table'
    | 'unknown component'
    | 'unknown column'
    | 'unknown name'
    | 'column without a row'
    | 'not a condition'
    | 'unread queue'
    | 'unsent queue'
    | 'refused spelling'
    | 'not in the problem'
    | 'malformed if';
  /** The word of the text that it is about, in lowercase and without a colon. */
  readonly subject?: string;
  /** The name that was probably meant instead. */
  readonly closest?: string;
}

/** A mistake before it is shown. Its column starts at 1. */
export type Mistake = Finding & NotationError & { readonly column?: number };

/** A part of the tree that the parser is still filling in. */
export type Draft<Part> = { -readonly [Key in keyof Part]: Part[Key] };

export interface FlowDesign {
  /** The components, including those that are used without being declared. */
  readonly components: readonly Component[];
  readonly tables: readonly Table[];
  /** The names of the tables from `CREATE TABLE` that are left out, because no flow uses them. */
  readonly unusedTables?: readonly string[];
  readonly caches: readonly Cache[];
  readonly flows: readonly Flow[];
  /** Once a design has been read, its flows have copies of these statements in place of each `run`. */
  readonly namedSteps: readonly NamedSteps[];
  readonly awsNotes?: readonly AwsNote[];
}

/** What became of some words of AWS. `aws/spellings.ts` lists them all. */
export interface AwsNote {
  readonly written: string;
  /** Without this, they are not judged. */
  readonly takenFor?: string;
  /** They declare something that is no component here, such as a load balancer. */
  readonly isLeftOut?: boolean;
  readonly line: number;
}

/** The AWS product as which a component was declared. */
export interface AwsProduct {
  readonly title: string;
  /** The learner's word for it, such as `Valkey` for ElastiCache. */
  readonly written: string;
  /** The other product whose prices stand in for its own. */
  readonly pricedAs?: string;
  /** The settings that no other part of the tree has, as written. */
  readonly settings: readonly string[];
  /** The timeout of a function, or the visibility timeout of a queue. */
  readonly timeoutSeconds?: number;
  /** The names by which a FIFO queue recognizes a repeated message. */
  readonly deduplicationId?: readonly string[];
}

/** A statement that was written with words of AWS, and rewritten in the notation. */
export interface AwsRequest {
  /** As written, such as `GetItem`. */
  readonly verb: string;
  /** It has the meaning of `PutItem` or `UpdateItem`: see `aws/items.ts`. */
  readonly isItemWrite: boolean;
}

/** Statements that several flows share. They behave as if they were written where they are run. */
export interface NamedSteps {
  readonly name: string;
  readonly statements: readonly Statement[];
  readonly line: number;
}

export const STORE_TYPES = ['postgres', 'dynamodb', 'redis', 'cassandra', 's3', 'opensearch'] as const;
export const TABLE_TYPES = [...STORE_TYPES, 'local'] as const;
export const CACHE_TYPES = ['redis', 'cdn', 'local'] as const;
export const COMPONENT_TYPES = [...STORE_TYPES, 'cdn', 'local', 'queue', 'stream', 'service'] as const;
/** No line declares a `workflow` component. Each workflow implies one, which stands for its engine. */
export type ComponentType = (typeof COMPONENT_TYPES)[number] | 'workflow';

/** The sizes that a line states. The catalog has the defaults, and says which sizes each type takes. */
export interface ComponentSize {
  readonly instances?: number;
  readonly vcpus?: number;
  readonly gigabytes?: number;
  readonly shards?: number;
  readonly replicas?: number;
  readonly nodes?: number;
  readonly partitions?: number;
  readonly standby?: 1;
  readonly shield?: 1;
  /** The stream is Amazon Kinesis, whose partitions are smaller than Kafka's. */
  readonly kinesis?: 1;
}

export interface Component {
  readonly name: string;
  readonly type: ComponentType;
  readonly size: ComponentSize;
  readonly product?: AwsProduct;
  /** Messages that have the same values for these names are delivered in order, one at a time. */
  readonly key?: readonly string[];
  /** The line that declares it, or else the first line that uses it. */
  readonly line: number;
}

export interface Table {
  readonly name: string;
  readonly store: string;
  /** The primary key, which starts with the partition key. */
  readonly key: readonly string[];
  /** How many columns the partition key has, if that is more than one. */
  readonly partitionKeyLength?: number;
  readonly uniqueKeys: readonly UniqueKey[];
  readonly indexes: readonly Index[];
  /** For the keys and indexes that have any, the columns of `INCLUDE` and those with `DESC`. They affect only the cost. */
  readonly indexOptions?: readonly Readonly<Record<'key' | 'included' | 'descending', readonly string[]>>[];
  /** The table starts with `copies` rows for each row of the problem's existing data. Copies are numbered in `n`. */
  readonly initialRows?: { readonly copies?: Expression; readonly values: readonly Assignment[] };
  /** The table is in memory, and each instance copies the current rows of this one when it starts. */
  readonly loadedFrom?: string;
  /** Only this many rows are kept for each value of the partition key. */
  readonly newest?: number;
  /** Each value of the partition key is spread over this many pieces, which a read of a counter or of several rows must all visit. */
  readonly pieces?: number;
  /** The `ttl` of each insert that has none of its own. `sql/resolve.ts` copies it to those inserts. */
  readonly ttlSeconds?: number;
  /** The columns that `CREATE TABLE` declares. Outside PostgreSQL, others exist once something writes them. */
  readonly columns?: readonly ColumnDefinition[];
  readonly checks?: readonly Condition[];
  readonly foreignKeys?: readonly ForeignKey[];
  /** The columns of the keys that have a name, for `ON CONFLICT ON CONSTRAINT`. */
  readonly keyNames?: Readonly<Record<string, readonly string[]>>;
  /** If it is used as a cache, it started empty this long ago. No text sets this: see `load/faults.ts`. */
  readonly ageSeconds?: number;
  readonly line: number;
}

/** An index has a key of the same shape as a table's, but several rows can share it. */
export type Index = Pick<Table, 'key' | 'partitionKeyLength'> &
  Pick<UniqueKey, 'where'> & {
    /** A sparse index has no entry for a row that lacks one of these. No text sets this: see `sparse-indexes.ts`. */
    readonly requiredColumns?: readonly string[];
  };

export interface UniqueKey {
  readonly columns: readonly string[];
  /** A partial index holds only the rows that meet this condition, which has no names and doesn't use the time. */
  readonly where?: Condition;
}

export interface ColumnDefinition {
  readonly name: string;
  /** In lowercase, such as `varchar(10)`. */
  readonly type: string;
  readonly isRequired?: boolean;
  readonly defaultValue?: Expression;
}

export interface ForeignKey {
  readonly columns: readonly string[];
  readonly parent: string;
  /** If there are none, they are the parent's key. */
  readonly parentColumns: readonly string[];
}

/** A cache-aside cache. A `select` from it reads `source` on a miss and stores the result. */
export interface Cache extends Consistency {
  readonly name: string;
  /** A table or another cache. */
  readonly source: string;
  readonly store: string;
  readonly ttlSeconds: number;
  /** A miss gives the reader a lease, an invalidation cancels it, and the cache stores rows only under a valid one. */
  readonly hasLeases?: boolean;
  readonly line: number;
}

export interface Flow {
  readonly trigger: Trigger;
  /** The flow is a durable workflow. Its trigger is a message to its own name, which `start` sends. */
  readonly workflow?: Workflow;
  /** The rest of the flow runs once for each matching row, whose columns become names. */
  readonly forEachRow?: {
    readonly table: string;
    readonly where?: Condition;
    readonly limit?: number;
  } & Consistency;
  /** Only one run at a time holds the lease on this name's value. */
  readonly lease?: string;
  /** The instance that owns this name's value runs the flow. If that is serial, it has one run for the value at a time. */
  readonly routing?: { readonly name: string; readonly isSerial?: boolean };
  /** Runs are collected for this long, and their writes to the same row are combined. */
  readonly batchSeconds?: number;
  /** The most runs in progress at once, on all instances together. A stream's consumer then works on several keys of a partition. */
  readonly concurrency?: number;
  /** The most runs that start in a second, on all instances together. */
  readonly maxRunsPerSecond?: number;
  /** The service that runs the flow. */
  readonly service: string;
  readonly statements: readonly Statement[];
  /** The trigger as written, such as `on change in orders`. */
  readonly text: string;
  readonly line: number;
}

export interface Workflow {
  readonly name: string;
  /** The names whose values are the workflow ID. Only one execution with an ID is open at a time. */
  readonly id: readonly string[];
  /** An ID stays taken for this long after its execution has closed. */
  readonly uniqueSeconds?: number;
  /** Whether a cancellation starts the compensations while a step is in flight, or waits for its result. */
  readonly cancellation?: 'at once' | 'between steps';
}

export type Trigger =
  | { readonly kind: 'operation'; readonly operation: string }
  | { readonly kind: 'message'; readonly queue: string }
  /** Deletes come only on request, because a flow that was written for new rows would do its work again for each. */
  | {
      readonly kind: 'change';
      readonly table: string;
      readonly where?: Condition;
      readonly hasDeletes?: true;
      readonly isInsertOnly?: true;
    }
  | { readonly kind: 'timer'; readonly periodSeconds: number };

export type Statement = StatementBody & {
  /**
   * The branch that runs if no row matches, the key is taken, the call is refused or the `if` is true. `branches.ts` says
   * where a run goes afterward. Each `else on (columns)` is an `if` at its start: see `findRefusingKey`. For
   * `compensate` and a loop, these are its steps.
   */
  readonly exit?: readonly Statement[];
  /** The `else` of an `if`. */
  readonly otherwise?: readonly Statement[];
  /** The steps of a call's `on timeout`. Without them, a timeout ends the run as a crash does, or a workflow repeats the call. */
  readonly onTimeout?: readonly Statement[];
  /** The statement as written, without its exit. */
  readonly text: string;
  readonly line: number;
  readonly awsRequest?: AwsRequest;
  /** If it is a copy of a named step, the line of the `run` in its flow. */
  readonly runLine?: number;
  /** It is a DynamoDB write whose `where` had `key is not null`, which stands for `attribute_exists`: see `normalize.ts`. */
  readonly requiresRow?: true;
  /** A later step computes with its outputs, which means what the SQL did only if it has at most one row. */
  readonly needsOneRow?: boolean;
  /** It is a subquery of the next statement, so its results are never the reply. */
  readonly isSubquery?: boolean;
};

export type StatementBody =
  | {
      readonly verb: 'insert';
      readonly table: string;
      readonly values: readonly Assignment[];
      readonly ttlSeconds?: number;
      /** Without `set`, an update on conflict writes the inserted values. */
      readonly onConflict?: 'nothing' | { readonly set?: readonly Assignment[] };
      /** The only key that `onConflict` handles. Once a design has been read, it is given by its columns. */
      readonly conflictTarget?: UniqueKey | { readonly constraint: string } | 'any key';
      /** It was written with `VALUES`, so a conflict that it doesn't handle is an error, as in SQL. */
      readonly isStandard?: boolean;
      /** The condition that the existing row must meet to be updated. */
      readonly where?: Condition;
      readonly outputs: readonly Output[];
    }
  | {
      readonly verb: 'update';
      readonly table: string;
      readonly values: readonly Assignment[];
      /** The rows expire this long after the update. Without it, they keep their expiry. */
      readonly ttlSeconds?: number;
      readonly where?: Condition;
      readonly orderBy?: Order;
      readonly limit?: number;
      readonly skipsLocked?: boolean;
      /** A subquery picks the rows by these columns, which must be a key for the clauses above to mean the same. */
      readonly pickedBy?: readonly string[];
      /** That subquery locks its rows `FOR NO KEY UPDATE`, and not `FOR UPDATE`. */
      readonly allowsKeyShare?: boolean;
      readonly outputs: readonly Output[];
    }
  | {
      readonly verb: 'delete';
      readonly table: string;
      readonly where?: Condition;
      readonly outputs: readonly Output[];
    }
  | {
      readonly verb: 'select';
      readonly table: string;
      readonly outputs: readonly Output[];
      readonly where?: Condition;
      readonly orderBy?: Order;
      readonly limit?: number;
      readonly isForUpdate?: boolean;
      /** Its lock is `FOR NO KEY UPDATE`, which doesn't conflict with the lock that a foreign key takes on its parent. */
      readonly allowsKeyShare?: boolean;
      readonly skipsLocked?: boolean;
      readonly isOnReplica?: boolean;
      readonly isConsistent?: Consistency['isConsistent'];
      /** It is a subquery that picks the rows of the next write by these columns, which must be a key. */
      readonly pickedBy?: readonly string[];
      /** It sees only this many of each partition's last rows. No text sets this: see `search/bounds/limits.ts`. */
      readonly newest?: number;
      /** It finds nothing in its caches. No text sets this: see `search/bounds/readers.ts`. */
      readonly missesCache?: boolean;
    }
  /** A `select` without `from`, which gives names to values. It has no exit, and leaves `found` as it was. */
  | {
      readonly verb: 'compute';
      readonly results: readonly (Pick<Output, 'name' | 'isVariable' | 'type' | 'spelling'> & {
        readonly value: Expression;
      })[];
      /** It finishes the results of a statement on this table. */
      readonly source?: string;
    }
  | {
      readonly verb: 'transaction';
      readonly statements: readonly Statement[];
      /** It has the steps of one SQL statement. */
      readonly isImplicit?: boolean;
      readonly isReadOnly?: boolean;
      /** Without one, it runs at its store's default, which in PostgreSQL is read committed. */
      readonly isolation?: (typeof ISOLATION_LEVELS)[number];
    }
  | {
      readonly verb: 'send';
      readonly queue: string;
      readonly delay?: Expression;
      /** The statement is written with this word, and `queue` is a workflow. */
      readonly command?: 'start' | 'signal' | 'cancel';
      readonly signal?: string;
    }
  /** It has a signal, a delay or both, and ends with the first of them. */
  | { readonly verb: 'wait'; readonly signal?: string; readonly delay?: Expression }
  /** From here on, the workflow runs the steps of `exit` if it fails or is canceled. */
  | { readonly verb: 'compensate' }
  | {
      readonly verb: 'call';
      readonly name: string;
      /** The names in parentheses after it, which can only repeat those that the problem lists. */
      readonly arguments?: readonly string[];
      readonly idempotencyKey?: readonly Expression[];
    }
  /** Waits for the lease on a name's value, which the run then holds until it ends. */
  | { readonly verb: 'lease'; readonly name: string }
  /** Reading a design replaces this with the named steps, so no test sees it. */
  | { readonly verb: 'run'; readonly name: string }
  | { readonly verb: 'if'; readonly condition: Condition }
  /** Runs its `exit` for each row that the statement before it returned, in order, with that row's values as the names. */
  | { readonly verb: 'loop' }
  /** Ends the open transaction before the end of its block. `exits.ts` adds the implied ones. */
  | { readonly verb: 'commit'; readonly isImplied?: boolean }
  | { readonly verb: 'rollback' }
  /** A reply that has values has the status `ok`, unless one of them turns out to be a refusal when it runs. */
  | { readonly verb: 'return'; readonly status: string; readonly values: readonly Expression[] };

export type StatementOf<Verb extends Statement['verb']> = Extract<Statement, { verb: Verb }>;
export type TableStatement = StatementOf<'insert' | 'update' | 'delete' | 'select'>;

export interface Consistency {
  /**
   * The text asks for a strongly consistent read or, if this is false, spells out DynamoDB's default. For a cache, that is
   * the read of its table after a miss.
   */
  readonly isConsistent?: boolean;
}

export interface Order {
  readonly column: string;
  readonly isDescending: boolean;
  /** The columns that break ties. */
  readonly thenBy?: readonly Order[];
}

export interface Assignment {
  readonly column: string;
  readonly value: Expression;
  /** The column keeps this many decimal places, and the value may have more. */
  readonly scale?: number;
}

/** A column or an aggregate that a statement makes known as `:name`. `count(*)` has no column. */
export interface Output {
  readonly name: string;
  readonly column?: string;
  readonly aggregate?: (typeof AGGREGATES)[number];
  /** It counts the column's different values. */
  readonly isDistinct?: boolean;
  /** The constant that `COALESCE` puts in place of a null. */
  readonly ifNull?: string | number;
  /** `INTO` named it, so it holds one value, and can also be written without its colon. */
  readonly isVariable?: boolean;
  /** How the text writes the variable where it sets it. One that the parser made up has no spelling. */
  readonly spelling?: 'bare' | 'colon';
  /** The type that `DECLARE` gives the variable, in lowercase. */
  readonly type?: string;
}

export const ISOLATION_LEVELS = ['repeatable read', 'serializable'] as const;

export const AGGREGATES = ['count', 'sum', 'max', 'min'] as const;

/** `floor` divides and rounds down, so `floor(x)` has 1 on the right. `round` has the decimal places there, and `abs` has 0. */
export type ArithmeticOperator =
  | '+'
  | '-'
  | '*'
  | '/'
  | '%'
  | 'min'
  | 'max'
  | 'floor'
  | 'round'
  | 'abs'
  | 'coalesce';

export type Expression = ExpressionBody & {
  /** The types that it is cast to, innermost first. `sql/meaning.ts` replaces them with what they do. */
  readonly casts?: readonly string[];
};

type ExpressionBody =
  | {
      readonly kind: 'name' | 'column';
      readonly name: string;
      /** It names a time that was read from the clock, and is compared as `now` is. No text sets this: see `named-values.ts`. */
      readonly isClockReading?: boolean;
      /** It stands alone as a condition, as in `where is_paid`. */
      readonly isCondition?: boolean;
      /** The identifier as it was written between double quotes. */
      readonly quoted?: string;
      /** It was written with its table. `sql/meaning.ts` removes this. */
      readonly isQualified?: boolean;
      /** PostgreSQL searches no index for this use of a column, which has a cast or is in `IS NOT DISTINCT FROM`. */
      readonly hidesIndex?: boolean;
    }
  /** A duration is a number of seconds. */
  | {
      readonly kind: 'literal';
      readonly value: string | number | null;
      readonly isDuration?: boolean;
      /** It is a whole number with a decimal point, such as `2.0`, which SQL doesn't take for an integer. */
      readonly isDecimal?: boolean;
    }
  /** In a PostgreSQL transaction, it is the time of `BEGIN`, unless it is current, as `clock_timestamp()` is. */
  | { readonly kind: 'now'; readonly isCurrent?: boolean }
  | IdExpression
  | {
      readonly kind: ArithmeticOperator;
      readonly left: Expression;
      readonly right: Expression;
      /** It is SQL's division of integers, which drops the remainder. */
      readonly isInteger?: boolean;
    }
  /** It is `left` if the condition holds, and otherwise `right`. */
  | {
      readonly kind: 'case';
      readonly condition: Condition;
      readonly left: Expression;
      readonly right: Expression;
    };

/** A call to a function that makes an ID or a code. A length is a number of base62 characters. */
export type IdExpression =
  | { readonly kind: 'uuid' | 'uuidv7' | 'snowflake' }
  | { readonly kind: 'nextval'; readonly sequence?: string }
  | { readonly kind: 'random'; readonly length: number }
  | { readonly kind: 'hash'; readonly inputs: readonly Expression[]; readonly length: number };

export const COMPARISON_OPERATORS = ['=', '!=', '<', '<=', '>', '>='] as const;
export type ComparisonOperator = (typeof COMPARISON_OPERATORS)[number];

/** The operator that means the same once the two sides have changed places. */
export const MIRRORED_OPERATORS: Readonly<Record<ComparisonOperator, ComparisonOperator>> = {
  '=': '=',
  '!=': '!=',
  '<': '>',
  '<=': '>=',
  '>': '<',
  '>=': '<=',
};

export type Condition =
  | { readonly kind: 'and' | 'or'; readonly operands: readonly Condition[] }
  /** With `refusedBy`, it holds if the last write collided with another row on the key that has these columns. */
  | { readonly kind: 'found'; readonly isNegated: boolean; readonly refusedBy?: readonly string[] }
  | { readonly kind: 'null'; readonly value: Expression; readonly isNegated: boolean }
  /** `in` is `=` with several values on the right, and `not in` is `!=`. */
  | {
      readonly kind: 'comparison';
      readonly left: Expression;
      readonly operator: ComparisonOperator;
      readonly right: readonly Expression[];
      /** It was written as `in`, so even one name on the right can stand for several values. */
      readonly isIn?: boolean;
      /** It was written as `not in`, which differs from `!=` in that it holds for an empty list. */
      readonly isNotIn?: boolean;
    };

/** The built-in table that has the current fencing `token` for the `name` of each lease. */
export const LEASES_TABLE = 'leases';

/** The reply that asks the client, the queue or the change stream to try again. */
export const RETRY_STATUS = 'retry';

/** A workflow that returns this runs its compensations. */
export const FAILED_STATUS = 'failed';
