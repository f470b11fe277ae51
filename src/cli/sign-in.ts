import type { Command } from '@commander-js/extra-typings';
import { MINUTE_MS } from '@quorum/util';
import { pick } from 'es-toolkit/object';
import { SIGN_IN_PAGE } from '../chat/guest-sessions.ts';
import { getLocalUrl, readConfig } from '../lib/config.ts';
import { writeOutput } from './command-line.ts';
import { withConfiguredStore } from './configured-store.ts';
import { formatWebMembers, NAME_DESCRIPTION, requireWebMember } from './web-members.ts';

const LINK_LIFETIME_MINUTES = 10;

const DETAILS = `
Without a name, it lists the web app's members. A link works once, for ${LINK_LIFETIME_MINUTES} minutes, and replaces the member's
earlier one. Whoever opens it gets the account, and needs no WEB_TOKEN, so send it only to its owner.
Reads DATABASE_URL, and takes the address from PUBLIC_URL, or else from HOST and PORT. The bot can keep running.`;

export function configureCliCommand(command: Command): void {
  command
    .argument('[name...]', NAME_DESCRIPTION)
    .addHelpText('after', DETAILS)
    .action((words) =>
      withConfiguredStore(async ({ webChat }) => {
        if (words.length === 0) return writeOutput(formatWebMembers(await webChat.listMembers()));
        const config = readConfig(pick(process.env, ['PUBLIC_URL', 'HOST', 'PORT']));
        const address = (config.PUBLIC_URL ?? getLocalUrl(config)).replace(/\/+$/, '');
        const { id, name } = await requireWebMember(webChat, words.join(' '), 'sign-in');
        const token = await webChat.createSignInLink(id, Date.now() + LINK_LIFETIME_MINUTES * MINUTE_MS);
        writeOutput(
          [
            `This link signs in as ${name}. It works once, for ${LINK_LIFETIME_MINUTES} minutes:`,
            // A browser sends the fragment to no server, so the token stays out of access logs and link previews.
            `${address}/${SIGN_IN_PAGE}#${token}`,
            ...(config.PUBLIC_URL
              ? []
              : ['If you open Quorum at another address or port, put that before /open.']),
          ].join('\n'),
        );
      }),
    );
}
