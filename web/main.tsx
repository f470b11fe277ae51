/**
 * The web app's entry point.
 *
 * Reading order:
 * 1. `adapters/web/pages.json` lists the pages. Each is in the folder for its part of the app, and is loaded on demand.
 * 2. `shell/` has the navigation, the themes and the sign-in form.
 * 3. `lib/api.ts` calls the server. `components/` has the building blocks that several views share.
 */
import './shell/base.css';
import { createRoot } from 'react-dom/client';
import { Router } from 'wouter';
import { SIGN_IN_PAGE } from '../src/chat/guest-sessions.ts';
import { Toasts } from './components/Toasts.tsx';
import { ignoreSecondClicks } from './lib/double-click.ts';
import { ignoreHeldEnter } from './lib/keyboard.ts';
import { applyThemePreference } from './lib/theme.ts';
import { SessionGate } from './SessionGate.tsx';
import { SignInPage } from './shell/SignInPage.tsx';

const root = document.getElementById('app');
if (!root) throw new Error('The page has no #app element.');
// The server sends a relative base. Making it absolute keeps it correct after the router changes the URL.
document.querySelector('base')?.setAttribute('href', document.baseURI);
applyThemePreference();
ignoreHeldEnter();
ignoreSecondClicks();
const isSigningIn = location.pathname === new URL(SIGN_IN_PAGE, document.baseURI).pathname;
createRoot(root).render(
  <Router base={new URL(document.baseURI).pathname.replace(/\/$/, '')}>
    {isSigningIn ? <SignInPage /> : <SessionGate />}
    <Toasts />
  </Router>,
);
