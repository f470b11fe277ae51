/** Gives the lines that go to systemd's journal a severity, so that `journalctl --priority` can find them. */
import { fstatSync } from 'node:fs';

/** These are syslog's numbers. See sd-daemon(3). */
const PRIORITIES = { error: 3, warn: 4, info: 6, debug: 7 };

export type LogSeverity = keyof typeof PRIORITIES;

/**
 * Returns whether standard output or standard error is connected to the journal.
 *
 * @param journalStream The value of `JOURNAL_STREAM`, which is `DEVICE:INODE` (systemd.exec(5)). Its presence is not
 *   enough, because a process whose output is redirected inherits it too.
 */
export function isJournalStream(descriptor: 1 | 2, journalStream: string | undefined): boolean {
  if (!journalStream) return false;
  const { dev, ino } = fstatSync(descriptor, { bigint: true });
  return journalStream === `${dev}:${ino}`;
}

/** Prefixes every line, because the journal makes an entry of each. */
export const addJournalPriority = (text: string, severity: LogSeverity): string =>
  text.replace(/[^\n]+/g, `<${PRIORITIES[severity]}>$&`);
