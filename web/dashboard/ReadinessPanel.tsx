import { formatPercent } from '@quorum/util';
import { Link } from 'wouter';
import type { Readiness } from '../../src/features/practice/api.ts';
import { Panel } from './Panel.tsx';

export function ReadinessPanel({ readiness: { target, areas, caveat } }: { readonly readiness: Readiness }) {
  return (
    <Panel title={`Readiness for ${target}`}>
      <p className="hint">{caveat}</p>
      <ul className="readiness">
        {areas.map(({ name, share, evidence, basis, nextStep }) => (
          <li key={name}>
            <h3>
              {name} <span>{formatPercent(share, 0)}</span>
            </h3>
            <div className="bar" aria-hidden="true">
              <div style={{ width: `${100 * share}%` }} />
            </div>
            <p>{evidence}</p>
            <p className="hint">{basis}</p>
            <Link href={nextStep.path}>{nextStep.label}</Link>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
