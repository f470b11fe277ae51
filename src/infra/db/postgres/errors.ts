/** The SQLSTATE codes in this file are listed in appendix A of the PostgreSQL manual. */
import { getErrorCode } from '../sql/errors.ts';

/** The error code for a server that cannot be reached or that closed the connection. */
export const POSTGRES_UNREACHABLE_CODE = 'POSTGRES_AWAY';

/** Temporary failures are mapped to codes that the bot can explain to users. */
const TEMPORARY_FAILURES: readonly (readonly [states: RegExp, code: string])[] = [
  // The connection was lost or timed out, or the server is stopping, starting or out of connections.
  [/^(08(?!P01)|57P0|53300|25P03)/, POSTGRES_UNREACHABLE_CODE],
  [/^53100/, 'POSTGRES_FULL'],
  [/^25006/, 'POSTGRES_READONLY'],
  [/^(55P03|57014)/, 'POSTGRES_BUSY'],
  [/^58030/, 'POSTGRES_IOERR'],
];

/** A driver error that is safe to log. The original is dropped, because its details quote rows and hold the client. */
export class SanitizedPostgresError extends Error {
  readonly code: string;
  /** The SQLSTATE, or the operating system's code for a socket error. */
  readonly state: string;

  constructor(driverError: unknown) {
    const state = getErrorCode(driverError);
    const message = (driverError instanceof Error && driverError.message) || state;
    // Data exceptions (class 22) quote the offending value.
    super(state.startsWith('22') ? message.replace(/".*"/s, '…') : message);
    this.state = state;
    const isFromServer = driverError instanceof Error && 'severity' in driverError;
    // A file that reaches a size limit or a quota is reported as an internal error, and not as an I/O error.
    const isFileError = state === 'XX000' && /^could not (?:extend|write) /.test(message);
    this.code = isFromServer
      ? (TEMPORARY_FAILURES.find(([states]) => states.test(isFileError ? '58030' : state))?.[1] ?? state)
      : POSTGRES_UNREACHABLE_CODE;
  }

  /** Whether a concurrent transaction caused the error: a deadlock, a duplicate key or a deleted parent row. */
  get isConflict(): boolean {
    return ['40001', '40P01', '23505', '23503'].includes(this.state);
  }

  /** Whether the server is known to have rolled back, even if the error is its reply to a commit. */
  get isRolledBack(): boolean {
    return this.isConflict || this.state === '25P03';
  }

  /**
   * Whether this connection would keep failing where a new one would succeed. After a failover, the old primary may
   * live on as a read-only standby (25006). A migration that changes a column's type breaks prepared statements (0A000).
   */
  get needsNewConnection(): boolean {
    return this.code === POSTGRES_UNREACHABLE_CODE || ['25006', '0A000'].includes(this.state);
  }
}
