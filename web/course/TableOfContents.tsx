import { Check } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { Link, useLocation } from 'wouter';
import { useLocationProperty } from 'wouter/use-browser-location';
import { useIsWideScreen } from '../lib/media-query.ts';

export function scrollToSection(id: string): void {
  const section = document.getElementById(id);
  section?.scrollIntoView();
  section?.focus({ preventScroll: true });
}

interface TableOfContentsProps {
  readonly title: string;
  readonly sections: readonly { readonly id: string; readonly title: string; readonly isRead?: boolean }[];
  readonly currentId: string | undefined;
  /** Appears below the title on a wide screen. */
  readonly children?: ReactNode;
}

/** A sidebar on a wide screen, and a bar that expands on a phone. It also scrolls to the section that the URL names. */
export function TableOfContents({ title, sections, currentId, children }: TableOfContentsProps) {
  const isWide = useIsWideScreen();
  const [path] = useLocation();
  const [isExpanded, setExpanded] = useState(false);
  const hash = useLocationProperty(() => location.hash);
  useEffect(() => {
    // The shell scrolls to the top after a navigation, so this waits until it has done so.
    const frame = requestAnimationFrame(() => scrollToSection(hash.slice(1)));
    return () => cancelAnimationFrame(frame);
  }, [hash]);

  const links = (
    <ol>
      {sections.map((section) => (
        <li key={section.id}>
          <Link
            href={`${path}#${section.id}`}
            aria-current={section.id === currentId ? 'location' : undefined}
            onClick={() => {
              setExpanded(false);
              scrollToSection(section.id);
            }}
          >
            {section.title}
            {section.isRead && <Check role="img" aria-label="read" />}
          </Link>
        </li>
      ))}
    </ol>
  );
  return (
    <nav className="contents" aria-label="Contents">
      {isWide ? (
        <>
          <h2>{title}</h2>
          {children}
          {links}
        </>
      ) : (
        <details open={isExpanded} onToggle={({ currentTarget }) => setExpanded(currentTarget.open)}>
          <summary>
            Contents <span>{sections.find(({ id }) => id === currentId)?.title}</span>
          </summary>
          {links}
        </details>
      )}
    </nav>
  );
}
