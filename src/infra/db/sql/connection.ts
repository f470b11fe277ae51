import type { SQL } from 'drizzle-orm';
import type { NodePgDatabase } from 'drizzle-orm/node-postgres';
import type { SqlDialect } from './dialect.ts';
import type { SchemaBuilder } from './tables.ts';

/**
 * The part of drizzle's API that both engines share. Queries are typed against Postgres, so a few Postgres-only
 * clauses, such as `.for('update')`, compile but fail on SQLite. Those belong behind a helper that checks the dialect.
 */
export type Orm = Pick<NodePgDatabase, 'select' | 'selectDistinct' | 'insert' | 'update' | 'delete'>;

/** What was deleted: a request's inbox row, a member's text or an account. `startup` finishes what earlier processes left. */
export type PurgeReason = 'request' | 'text' | 'account' | 'startup';

/** A drizzle instance that is bound to one physical connection. */
export interface DatabaseDriver {
  readonly schema: SchemaBuilder;
  readonly orm: Orm;
  /** Runs raw SQL and returns its rows as objects. */
  execute(query: SQL): Promise<unknown[]>;
  purgeDeletedRows?(reason: PurgeReason): void;
}

/**
 * Access to a driver for the duration of one callback. It throws once the callback has ended. Otherwise a branch that
 * outlived a failed callback would write after the rollback, and that write would commit.
 */
export class DatabaseConnection implements Orm {
  readonly dialect: SqlDialect;
  readonly schema: SchemaBuilder;
  #driver: DatabaseDriver | undefined;

  constructor(driver: DatabaseDriver) {
    this.dialect = driver.schema.dialect;
    this.schema = driver.schema;
    this.#driver = driver;
  }

  get driver(): DatabaseDriver {
    if (!this.#driver) throw new Error('a database connection was used after its callback had ended');
    return this.#driver;
  }

  get select(): Orm['select'] {
    return this.driver.orm.select.bind(this.driver.orm);
  }

  get selectDistinct(): Orm['selectDistinct'] {
    return this.driver.orm.selectDistinct.bind(this.driver.orm);
  }

  get insert(): Orm['insert'] {
    return this.driver.orm.insert.bind(this.driver.orm);
  }

  get update(): Orm['update'] {
    return this.driver.orm.update.bind(this.driver.orm);
  }

  get delete(): Orm['delete'] {
    return this.driver.orm.delete.bind(this.driver.orm);
  }

  /** Runs raw SQL. Its rows are not decoded, so Postgres returns `bigint` and `numeric` values as strings. */
  execute<Row = unknown>(query: SQL): Promise<Row[]> {
    return this.driver.execute(query) as Promise<Row[]>;
  }

  /** Removes the copies of deleted rows from an SQLite file once the callback has ended. See `sqlite/purge.ts`. */
  purgeDeletedRows(reason: PurgeReason): void {
    this.driver.purgeDeletedRows?.(reason);
  }

  /** Runs `work` with this connection and then revokes it. */
  async lendTo<T>(work: (connection: this) => PromiseLike<T>): Promise<T> {
    try {
      return await work(this);
    } finally {
      this.#driver = undefined;
    }
  }
}

/** A connection with an open transaction. Functions that lock rows or write several tables require this type. */
export class Transaction extends DatabaseConnection {
  readonly isTransaction = true;
}
