import { hash } from 'node:crypto';
import { writeSync } from 'node:fs';
import { capitalize } from '@quorum/util';
import pino from 'pino';
import type { AppLogger } from '../../chat/adapter.ts';
import { getChatEventKey } from '../../chat/index.ts';
import { getCurrentChatEvent } from '../../chat/request-context.ts';
import type { AppConfig } from '../../lib/config.ts';
import type { LogSeverity } from './journal.ts';
import { listConfigSecretValues, redactLogFields, redactSecrets } from './redact.ts';

/**
 * Creates a logger that writes JSON lines. Lines caused by a chat event carry a `request` id derived from the
 * event's key, so the id stays the same across restarts and processes.
 */
export function createLogger(config: AppConfig, write: (line: string) => void): AppLogger {
  const secrets = listConfigSecretValues(config);
  const logger = pino({ level: config.LOG_LEVEL, serializers: { err: (picked) => picked } }, { write });
  const createLogMethod = (level: keyof AppLogger) => (details: object, message: string) => {
    if (!logger.isLevelEnabled(level)) return;
    const currentEvent = getCurrentChatEvent();
    const request = currentEvent && hash('sha256', getChatEventKey(currentEvent)).slice(0, 16);
    logger[level](
      { request, ...redactLogFields(details, secrets, currentEvent) },
      redactSecrets(message, secrets),
    );
  };
  return {
    debug: createLogMethod('debug'),
    info: createLogMethod('info'),
    warn: createLogMethod('warn'),
    error: createLogMethod('error'),
  };
}

/**
 * Rewrites a line from `createLogger`, which is already redacted, for a person to read.
 *
 * @returns Plain text for a notice, a warning or an error, and an empty string for a routine event.
 */
export function formatLogLineForTerminal(line: string): string {
  const { level, msg, notice, time: _time, pid: _pid, hostname: _hostname, ...details } = JSON.parse(line);
  const label = pino.levels.labels[level];
  if (label !== 'warn' && label !== 'error') return notice ? `${capitalize(msg)}\n` : '';
  const detailText = formatDetails(details);
  const stack =
    label === 'error' && details.err?.stack ? `${details.err.stack.replace(/^/gm, '    ')}\n` : '';
  return `${label === 'warn' ? 'Warning' : 'Error'}: ${msg}${detailText && ` (${detailText})`}\n${stack}`;
}

/** Returns the severity of a line from `createLogger`. */
export const getLogSeverity = (line: string) => pino.levels.labels[JSON.parse(line).level] as LogSeverity;

function formatDetails(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return value.map(formatDetails).join(', ');
  return Object.entries(value)
    .filter(([name]) => name !== 'stack')
    .map(([name, item]) => (name === 'err' ? formatDetails(item) : `${name}: ${formatDetails(item)}`))
    .join(', ');
}

/**
 * Writes to standard output or standard error. If that is a file on a full disk, lines are dropped and the
 * bot keeps running.
 */
export const createLogWriter = (descriptor: 1 | 2) => (line: string) => {
  try {
    writeSync(descriptor, line);
  } catch {
    // There is nowhere left to report this error.
  }
};
