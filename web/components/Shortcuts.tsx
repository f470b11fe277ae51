import { ChartGantt, Mic, Network, Puzzle } from 'lucide-react';
import { Link } from 'wouter';
import { useHasServer } from '../lib/session.ts';

/** The four things that people come for, for someone who would rather choose than follow a suggestion. */
export function Shortcuts() {
  const hasServer = useHasServer();
  const shortcuts = [
    { Icon: ChartGantt, label: 'Run a simulation', href: '/simulate' },
    { Icon: Puzzle, label: 'Solve a puzzle', href: '/puzzles/next' },
    { Icon: Network, label: 'Get a design judged', href: '/practice?kind=problem' },
    { Icon: Mic, label: 'Start an interview', href: hasServer ? '/interviews' : '/full-app' },
  ];
  return (
    <ul className="shortcuts-grid" aria-label="Shortcuts">
      {shortcuts.map(({ Icon, label, href }) => (
        <li key={label}>
          <Link className="card" href={href}>
            <Icon /> {label}
          </Link>
        </li>
      ))}
    </ul>
  );
}
