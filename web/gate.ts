import { updateStoredAccounts } from './lib/account-changes.ts';

// A guest who has erased their data arrives here, and their drafts must go too.
void updateStoredAccounts();

/**
 * Carries a link's fragment, such as a shared design, through the access token form. The server never sees a fragment,
 * but the browser keeps the one in the form's address when it follows the redirect.
 */
const form = document.querySelector('form');
form?.addEventListener('submit', () => {
  form.action = new URL(location.hash, form.action).href;
});
