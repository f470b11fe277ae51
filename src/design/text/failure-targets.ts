/** The ways to write `survives losing a Region`, `RTO < 2 min` and `RPO < 5 s`. */
import { numberParam } from '../../sim/params.ts';
import type { FailureTarget } from '../model/design.ts';
import { formatDesignSettingValue, parseDesignSettingValue } from '../model/values.ts';

const duration = numberParam({ description: 'time', unit: 'ms', default: 0, min: 0, max: 31_536_000_000 });

const LIMIT = String.raw`\s*(?:(?:is|must be|should be|of)\s+)?(?::\s*)?(?:<=?|≤|=|below|under|within|at most|less than|no more than|up to|in)?\s*`;
const DURATION = String.raw`(?<ms>zero|[\d.][\d.,]*\s*[a-zµ]*)`;

const parseDurationMs = (text = ''): number =>
  /^(?:0|zero)$/i.test(text.trim()) ? 0 : Number(parseDesignSettingValue(duration, text).value);

const defineForms = (kind: 'rto' | 'rpo', sources: readonly string[]) =>
  sources.map((source) => ({
    pattern: new RegExp(`^${source}$`, 'i'),
    create: ({ ms }: Readonly<Record<string, string | undefined>>): FailureTarget => ({
      kind,
      ms: parseDurationMs(ms),
    }),
  }));

export const FAILURE_TARGET_FORMS = [
  {
    pattern:
      /^(?:survive|tolerate|withstand)s?\s+(?:(?:losing|(?:the\s+)?(?:loss|failure|outage) of)\s+)?(?:(?:an?|one|1|any|any one|a single)\s+)?(?:(?:whole|entire|full|aws)\s+)?region(?:al)?(?:\s+(?:failure|outage|loss)s?)?$/i,
    create: (): FailureTarget => ({ kind: 'survives', loss: 'region' }),
  },
  ...defineForms('rto', [
    `(?:rto|recovery time(?: objective)?|time to recover|failover time|recovers?|fails? over)${LIMIT}${DURATION}`,
    `${LIMIT}${DURATION}\\s+(?:rto|recovery time(?: objective)?)`,
  ]),
  ...defineForms('rpo', [
    `(?:rpo|recovery point(?: objective)?|data loss)${LIMIT}${DURATION}`,
    `(?:loses?)?${LIMIT}${DURATION}\\s+(?:rpo|of (?:data|writes)(?: loss| lost)?)`,
  ]),
];

const LOSS_NAMES = { instance: 'an instance', zone: 'a zone', region: 'a Region' } as const;

export const formatFailureTarget = (target: FailureTarget): string =>
  target.kind === 'survives'
    ? `survives losing ${LOSS_NAMES[target.loss]}`
    : `${target.kind.toUpperCase()} ${target.ms === 0 ? '0' : `< ${formatDesignSettingValue(duration, target.ms)}`}`;
