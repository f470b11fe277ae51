import type { Command } from '@commander-js/extra-typings';
import { writeOutput } from './command-line.ts';
import { withConfiguredStore } from './configured-store.ts';
import { formatWebMember, formatWebMembers, NAME_DESCRIPTION, requireWebMember } from './web-members.ts';

const DETAILS = `
On a shared web app, administrators can schedule a channel's daily question, read ratings and flags, and
revoke certificates. A change is written to DATABASE_URL and applies immediately in every running process.`;

export function configureCliCommand(command: Command): void {
  command.addHelpText('after', DETAILS);
  command
    .command('list', { isDefault: true })
    .description('List the members of the web app (the default)')
    .action(async () => {
      const members = await withConfiguredStore((store) => store.webChat.listMembers());
      writeOutput(formatWebMembers(members));
    });
  command
    .command('add')
    .description('Make a member an administrator')
    .argument('<name...>', NAME_DESCRIPTION)
    .action((words) => setAdministrator(words.join(' '), true));
  command
    .command('remove')
    .description("Revoke a member's administrator role")
    .argument('<name...>', NAME_DESCRIPTION)
    .action((words) => setAdministrator(words.join(' '), false));
}

function setAdministrator(nameOrId: string, isAdministrator: boolean): Promise<void> {
  return withConfiguredStore(async (store) => {
    const member = await requireWebMember(store.webChat, nameOrId, 'admin list');
    await store.webChat.setAdministrator(member.id, isAdministrator);
    writeOutput(formatWebMember({ ...member, isAdministrator }));
  });
}
