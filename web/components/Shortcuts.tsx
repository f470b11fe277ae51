import type { LucideIcon } from 'lucide-react';
import { Link } from 'wouter';

interface ShortcutsProps {
  readonly links: readonly { readonly Icon: LucideIcon; readonly label: string; readonly href: string }[];
}

/** The things that people come for, for someone who would rather choose than follow a suggestion. */
export function Shortcuts({ links }: ShortcutsProps) {
  return (
    <ul className="shortcuts-grid" aria-label="Shortcuts">
      {links.map(({ Icon, label, href }) => (
        <li key={label}>
          <Link className="card" href={href}>
            <Icon /> {label}
          </Link>
        </li>
      ))}
    </ul>
  );
}
