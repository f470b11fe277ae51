import './unit-grid.css';
import { Check } from 'lucide-react';
import type { CSSProperties } from 'react';
import { Link } from 'wouter';
import type { UnitProgress } from '../../src/features/plan/api.ts';

/** Shows every unit's five marks. A unit's title opens its card. */
export function UnitGrid({ units }: { readonly units: readonly UnitProgress[] }) {
  return (
    <table className="unit-grid" aria-label="Units">
      <thead>
        <tr>
          <th>Unit</th>
          {units[0]?.marks.map(({ kind, label }) => (
            <th key={kind}>
              <span>{label}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {units.map(({ id, number, title, isCurrent, marks }) => (
          <tr key={id} aria-current={isCurrent ? 'step' : undefined}>
            <th scope="row">
              <Link href={`/units/${id}`}>
                <span className="hint">{number}</span> {title}
              </Link>
            </th>
            {marks.map(({ kind, share }) => (
              <td key={kind}>
                <Mark share={share} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A circle that fills as `share` goes from 0 to 1, so that its shape says as much as its color. */
export function Mark({ share }: { readonly share: number }) {
  const percent = `${Math.round(100 * share)}%`;
  return (
    <span
      className="unit-mark"
      role="img"
      aria-label={share === 1 ? 'Done' : share === 0 ? 'Not done' : `${percent} done`}
      data-started={share > 0}
      style={{ '--share': percent } as CSSProperties}
    >
      {share === 1 && <Check />}
    </span>
  );
}
