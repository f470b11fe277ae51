import { capitalize } from '@quorum/util';
import { useState } from 'react';
import { Link } from 'wouter';
import type { SolveHistory } from '../../src/features/practice/api.ts';
import { Panel } from './Panel.tsx';

const COLLAPSED_COUNT = 8;

export function SolvedPanel({ solves, summary }: SolveHistory) {
  const [isExpanded, setExpanded] = useState(false);
  const toggle = solves.length > COLLAPSED_COUNT && (
    <button type="button" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
      {isExpanded ? 'Show fewer' : `Show all ${solves.length}`}
    </button>
  );
  return (
    <Panel title="Solved" action={toggle}>
      <p className="hint">{summary}</p>
      <ul className="rows">
        {solves.slice(0, isExpanded ? undefined : COLLAPSED_COUNT).map(({ kind, title, path, at, note }) => (
          <li key={path}>
            <Link className="row" href={path}>
              <span className="title">
                {title} {note && <span className="hint">({note})</span>}
              </span>
              <span className="badge success">{capitalize(kind)}</span>
              <span className="hint">
                {new Date(at).toLocaleDateString('en-US', { month: 'short', day: 'numeric' })}
              </span>
            </Link>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
