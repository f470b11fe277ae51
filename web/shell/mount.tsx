import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { Router } from 'wouter';
import { Toasts } from '../components/Toasts.tsx';
import { ignoreHeldEnter } from '../lib/keyboard.ts';
import { applyThemePreference } from '../lib/theme.ts';

/** Renders the app, with its routes relative to the page's `<base>` element. */
export function mountApp(app: ReactNode): void {
  const root = document.getElementById('app');
  if (!root) throw new Error('The page has no #app element.');
  // The server sends a relative base. Making it absolute keeps it correct after the router changes the URL.
  document.querySelector('base')?.setAttribute('href', document.baseURI);
  applyThemePreference();
  ignoreHeldEnter();
  createRoot(root).render(
    <Router base={new URL(document.baseURI).pathname.replace(/\/$/, '')}>
      {app}
      <Toasts />
    </Router>,
  );
}
