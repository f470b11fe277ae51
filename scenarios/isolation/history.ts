/**
 * Translates what the database did into a history for the transaction checker, which knows only registers. Each row is
 * one register. A search also depends on the rows that it did not find, so each pair of a search and a row is another
 * register, which changes whenever the row starts or stops matching (Adya 1999, section 3.2).
 */

import { checkTransactions, type MicroOperation, type TransactionAnomaly } from '@quorum/sim/checkers';
import {
  type Database,
  getVersion,
  getVersionStatus,
  type RowVersion,
  type StatementExecution,
} from './database.ts';
import { formatPredicate, matchesPredicate, type RowPredicate } from './sql.ts';

interface HistoryRegister {
  readonly key: string;
  readonly rowId: string;
  /** It is missing if the register is the row itself. */
  readonly predicate?: RowPredicate;
}

function listRegisters(db: Database): HistoryRegister[] {
  const searches = new Map(
    db.transactions
      .flatMap(({ executions }) => executions)
      .flatMap(({ statement }) =>
        'where' in statement ? [[formatPredicate(statement.where), statement.where]] : [],
      ),
  );
  return [...new Set(db.versions.map(({ row }) => row.id))].flatMap((rowId) => [
    { key: rowId, rowId },
    ...[...searches].map(([text, predicate]) => ({
      key: `${rowId} (in the search for ${text})`,
      rowId,
      predicate,
    })),
  ]);
}

const findPrevious = (db: Database, { previousPosition }: RowVersion) =>
  previousPosition === undefined ? undefined : getVersion(db, previousPosition);

const isWriteTo = (db: Database, { rowId, predicate }: HistoryRegister, version: RowVersion): boolean =>
  version.writerTransaction !== undefined &&
  version.row.id === rowId &&
  (!predicate ||
    matchesPredicate(version.row, predicate) !== matchesPredicate(findPrevious(db, version)?.row, predicate));

/** Returns the position of the write that gave the register its value as of a version, or null if there was none. */
function findWrite(db: Database, register: HistoryRegister, version: RowVersion | undefined): number | null {
  if (version === undefined) return null;
  return isWriteTo(db, register, version)
    ? version.position
    : findWrite(db, register, findPrevious(db, version));
}

function createOperation(
  db: Database,
  f: 'read' | 'write',
  register: HistoryRegister,
  position?: number,
): MicroOperation {
  const version = position === undefined ? undefined : getVersion(db, position);
  const write = findWrite(db, register, version);
  return { f, key: register.key, value: write === null ? null : `version ${write + 1}` };
}

function listOperations(
  db: Database,
  registers: readonly HistoryRegister[],
  { statement, visibleVersionByRow, processedVersions }: StatementExecution,
): MicroOperation[] {
  const text = 'where' in statement ? formatPredicate(statement.where) : undefined;
  const searchReads = registers
    .filter(({ predicate }) => predicate && formatPredicate(predicate) === text)
    .map((register) => createOperation(db, 'read', register, visibleVersionByRow[register.rowId]));
  const rowOperations = processedVersions.flatMap((position) => {
    const version = getVersion(db, position);
    return statement.kind === 'select'
      ? createOperation(db, 'read', { key: version.row.id, rowId: version.row.id }, position)
      : registers
          .filter((register) => isWriteTo(db, register, version))
          .map((register) => createOperation(db, 'write', register, position));
  });
  return [...searchReads, ...rowOperations];
}

/** Returns the anomalies that no serial order allows, most serious first. Open transactions count as aborted. */
export function findAnomalies(db: Database): TransactionAnomaly[] {
  const registers = listRegisters(db);
  const history = db.transactions.map(({ name, client, status, executions }, id) => ({
    id,
    name,
    process: client,
    outcome: status === 'committed' ? ('ok' as const) : ('fail' as const),
    // Serializability ignores real time, so all of the transactions can overlap.
    invoke: 0,
    return: 1,
    ops: executions.flatMap((execution) => listOperations(db, registers, execution)),
  }));
  const committed = db.versions.filter((version) => getVersionStatus(db, version) === 'committed');
  const versionOrders = Object.fromEntries(
    registers.map((register) => [
      register.key,
      committed
        .filter((version) => isWriteTo(db, register, version))
        .map(({ position }) => `version ${position + 1}`),
    ]),
  );
  const isSearch = (key?: string) => registers.some((register) => register.predicate && register.key === key);
  const { anomalies } = checkTransactions(history, {
    model: 'rw-register',
    isolation: 'serializable',
    versionOrders,
  });
  return anomalies.map((anomaly) =>
    anomaly.evidence.every(({ transaction, index }) => isSearch(history[transaction]?.ops[index]?.key))
      ? explainInTermsOfSearches(anomaly)
      : anomaly,
  );
}

function explainInTermsOfSearches(anomaly: TransactionAnomaly): TransactionAnomaly {
  const [a, b] = anomaly.transactions.map(({ name }) => name);
  if (anomaly.name === 'non-repeatable read')
    return {
      ...anomaly,
      name: 'phantom read',
      detail: `${a} repeated a search and found a different set of rows.`,
    };
  if (anomaly.name === 'write skew')
    return {
      ...anomaly,
      detail: `${b} and ${a} each changed what the other’s search would find, and neither saw the change.`,
    };
  return anomaly;
}
