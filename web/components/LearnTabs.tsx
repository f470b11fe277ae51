import { Link, useLocation } from 'wouter';

const TABS = { '/learn': 'Lessons', '/simulate': 'Simulations' };

export function LearnTabs() {
  const [path] = useLocation();
  return (
    <nav className="link-tabs" aria-label="Ways to learn">
      {Object.entries(TABS).map(([href, label]) => (
        <Link key={href} href={href} aria-current={path.startsWith(href) ? 'page' : undefined}>
          {label}
        </Link>
      ))}
    </nav>
  );
}
