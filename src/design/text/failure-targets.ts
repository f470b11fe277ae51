/** Parses and formats `survives losing a Region`, `RTO < 2 min` and `RPO < 5 s`. */
import { numberParam } from '@quorum/sim';
import type { FailureTarget } from '../model/design.ts';
import { formatDesignSettingValue, parseDesignSettingValue } from '../model/values.ts';

const duration = numberParam({ description: 'time', unit: 'ms', default: 0, min: 0, max: 31_536_000_000 });

const LOSS_NAMES = { instance: 'an instance', zone: 'a zone', region: 'a Region' } as const;

type Captures = Readonly<Record<string, string | undefined>>;

export const FAILURE_TARGET_FORMS = [
  ...(['instance', 'zone', 'region'] as const).map((loss) => ({
    examples: [`survives losing ${LOSS_NAMES[loss]}`],
    pattern: new RegExp(`^survives losing ${LOSS_NAMES[loss]}$`, 'i'),
    create: (): FailureTarget => ({ kind: 'survives', loss }),
  })),
  ...(['rto', 'rpo'] as const).map((kind) => ({
    examples: kind === 'rto' ? ['RTO < 2 min'] : ['RPO < 5 s', 'RPO 0'],
    pattern: new RegExp(String.raw`^${kind}(?: 0| ?<=? ?(?<ms>[\d.][\d.,]* ?[a-zµ]*))$`, 'i'),
    create: ({ ms = '0' }: Captures): FailureTarget => ({
      kind,
      ms: ms === '0' ? 0 : Number(parseDesignSettingValue(duration, ms).value),
    }),
  })),
];

export const formatFailureTarget = (target: FailureTarget): string =>
  target.kind === 'survives'
    ? `survives losing ${LOSS_NAMES[target.loss]}`
    : `${target.kind.toUpperCase()} ${target.ms === 0 ? '0' : `< ${formatDesignSettingValue(duration, target.ms)}`}`;
