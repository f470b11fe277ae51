/**
 * The web app's entry point.
 *
 * Reading order:
 * 1. `adapters/web/pages.json` lists the pages. Each is in the folder for its part of the app, and is loaded on demand.
 * 2. `shell/` has the navigation, the themes and the sign-in form.
 * 3. `lib/api.ts` calls the server. `components/` has the building blocks that several views share.
 */
import './shell/base.css';
import { SIGN_IN_PAGE } from '../src/chat/guest-sessions.ts';
import { mountApp } from './shell/mount.tsx';
import { SessionGate } from './shell/SessionGate.tsx';
import { SignInPage } from './shell/SignInPage.tsx';

mountApp(
  location.pathname === new URL(SIGN_IN_PAGE, document.baseURI).pathname ? <SignInPage /> : <SessionGate />,
);
