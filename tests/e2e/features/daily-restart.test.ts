// @module-tag slow

import { expect, it } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { TestDeployment } from '../../load/deployment.ts';
import { query } from '../../support/database/used-database.ts';
import { DiscordRejectionError } from '../../support/discord/rules.ts';
import { waitFor } from '../../support/runner/wait.ts';

it.each([
  { name: 'Discord', isRecorded: false },
  { name: 'Discord', isRecorded: true },
  { name: 'Slack', isRecorded: false },
  { name: 'Slack', isRecorded: true },
])(
  'posts an opening and its question once on $name, with kill -9 between them (opening recorded: $isRecorded)',
  ({ name, isRecorded }) =>
    TestDeployment.run('sqlite', async (deployment) => {
      const { discord, slack, platforms, url } = deployment;
      const channel = platforms.find((platform) => platform.name === name)!.channel('Mia');
      const listPublic = () => channel.listMessages().filter(({ only }) => !only);
      const readChannel = () => listPublic().map(({ text }) => /Unit 1|Play privately/.exec(text)?.[0]);
      const run = (line: string) => channel.member('Mia').perform((client) => client.command(line));
      await deployment.start();
      await run('/daily post at=09:00 timezone=UTC content=season');
      await waitFor('the schedule', () =>
        channel.listMessages().some(({ text }) => text.includes('Schedule created')),
      );

      // The bot dies either before it hears that the opening arrived, or as it sends the question, which is lost.
      let sendCount = 0;
      let killed: Promise<void> | undefined;
      const isLost = () => {
        if (++sendCount !== (isRecorded ? 2 : 1)) return false;
        killed = deployment.stop('SIGKILL');
        return isRecorded;
      };
      discord.rest.chooseRefusal = ({ method, path }) =>
        method === 'POST' && path.endsWith(`${channel.id}/messages`) && isLost()
          ? new DiscordRejectionError(500, 0, 'Internal Server Error')
          : undefined;
      slack.chooseFault = (path) =>
        path.endsWith('chat.postMessage') && isLost() ? { status: 'closed', done: false } : undefined;
      await run('/daily now');
      await waitFor('the kill', () => killed !== undefined);
      await killed;
      expect(readChannel()).toEqual(['Unit 1']);

      expect((await query(url, 'select 1 from outbox where "messageId" is not null'))[0]).toHaveLength(
        isRecorded ? 1 : 0,
      );
      const store = await openStore(url);
      // This saves waiting for the dead process's claim to expire.
      await store.dailyPosts.renewLease((await store.dailyPosts.get(1))!, 0);
      await store.close();
      await deployment.start();
      await waitFor('the question', () => readChannel().includes('Play privately'));
      expect(readChannel()).toEqual(['Unit 1', 'Play privately']);
      // Discord would hide a repeat that came this soon.
      expect(sendCount).toBe(isRecorded ? 3 : 2);
      if (name === 'Discord') for (const { raw } of listPublic()) expect(raw).toMatchObject({ flags: 0 });
    }),
);
