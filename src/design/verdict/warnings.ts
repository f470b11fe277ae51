import { getDesignComponent } from '../model/design.ts';
import { formatFractionAsPercent, formatRoundedCount } from '../model/format.ts';
import { componentKinds } from '../model/kinds/index.ts';
import { computeStaleReadRate } from './targets.ts';
import type { MultiSeedDesignTrial } from './trial.ts';

/** A stale read rate below this value is not worth a warning. */
const STALE_READ_THRESHOLD = 0.0005;

/** Returns one sentence for each important finding of the run that no target covers. */
export function collectDesignRunWarnings({
  design,
  runs,
}: Pick<MultiSeedDesignTrial, 'design' | 'runs'>): readonly string[] {
  const [run] = runs;
  const hasStaleTarget = design.targets.some(({ what }) => what === 'stale');
  const staleWarnings = run.components.flatMap(({ name, replicas }) =>
    !hasStaleTarget && replicas !== undefined && computeStaleReadRate(replicas) >= STALE_READ_THRESHOLD
      ? [
          `${formatFractionAsPercent(computeStaleReadRate(replicas))} of reads from the \`${name}\` replicas were stale. If that matters, add an SLO such as \`at most 1% stale reads\`.`,
        ]
      : [],
  );
  // Duplicates inside the system can be undone, but a third party's charge or email cannot.
  const duplicateWarnings = run.calls.flatMap(({ from, to, duplicates }) =>
    duplicates > 0 && componentKinds[getDesignComponent(design, to).kind].isThirdParty === true
      ? [
          `\`${to}\` processed ${formatRoundedCount(duplicates)} of the requests from \`${from}\` twice, because they were retried after the first attempt had succeeded. If it deduplicates requests, mark the call \`idempotent\`.`,
        ]
      : [],
  );
  return [...staleWarnings, ...duplicateWarnings];
}
