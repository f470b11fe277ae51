/** The addresses at which the server sends the web app's HTML. The browser's router then chooses the view. */
import pages from './pages.json' with { type: 'json' };

const getFirstSegment = (path: string) => /^\/([^/]+|$)/.exec(path)?.[1];

const PAGE_SEGMENTS = new Set(pages.map(({ path }) => getFirstSegment(path)));

export const isPagePath = (path: string): boolean => PAGE_SEGMENTS.has(getFirstSegment(path));

/**
 * Returns the relative URL of the app's root, as seen from a page. It is relative because a proxy may serve the app
 * below a path that the server does not know.
 */
const getRelativeRoot = (path: string): string => '../'.repeat(path.split('/').length - 2) || './';

/**
 * Applies the theme that `web/lib/theme.ts` has stored. It is inline because it must run before the first paint, which
 * a download would delay. The content security policy allows it by its hash.
 */
export const THEME_SCRIPT = `try {
  const theme = localStorage.getItem('theme');
  if (theme === 'light' || theme === 'dark')
    document.documentElement.dataset.theme = document.querySelector('[name=color-scheme]').content = theme;
} catch {}`;

/**
 * Fills in the placeholders of `index.html` or `gate.html` for the page at `path`.
 *
 * @param nonce Allows the style elements of the page and the code editor under the content security policy.
 */
export const renderPage = (template: string, path: string, nonce = ''): string =>
  template
    .replace('%BASE%', getRelativeRoot(path))
    .replaceAll('%NONCE%', nonce)
    .replace('<!--theme-->', `<script>${THEME_SCRIPT}</script>`);
