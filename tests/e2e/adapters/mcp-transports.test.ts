// @module-tag slow

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, it, onTestFinished } from 'vitest';
import { LOST_CHARGE_DESIGN, RIGHT_DESIGN } from '../../support/judge/judged-designs.ts';
import {
  connectAssistant,
  createHttpTransport,
  getResultImages,
  getResultText,
  MCP_REVISIONS,
} from '../../support/platforms/mcp-client.ts';
import {
  BotProcess,
  findFreePort,
  getMcpLaunchOptions,
  WITHOUT_JAVA,
} from '../../support/processes/process.ts';
import { WebUser } from '../../support/web/web-user.ts';

it('keeps an assistant’s progress and shares it with the web app, over both transports and revisions', {
  timeout: 240_000,
}, async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'quorum-mcp-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const file = join(cwd, 'data/assistant/quorum.db');
  const first = await connectAssistant(new StdioClientTransport(getMcpLaunchOptions(cwd)));
  onTestFinished(() => first.client.close());
  await first.run('/settings timezone=Europe/Lisbon');
  await first.call('design_submit', { problem: 'payments', design: RIGHT_DESIGN });
  await first.client.close();

  let linkCode: string | undefined;
  for (const revision of MCP_REVISIONS) {
    const { client, run } = await connectAssistant(
      new StdioClientTransport(getMcpLaunchOptions(cwd)),
      revision,
    );
    onTestFinished(() => client.close());
    expect(await run('/settings')).toContain('Europe/Lisbon');
    expect(await run('/design submit payments')).toContain('Solved');
    linkCode = /\w{4}-\w{4}/.exec(await run('/settings link'))?.[0];
    await client.close();
  }

  const server = new BotProcess({
    ...WITHOUT_JAVA,
    PORT: String(await findFreePort()),
    DATABASE_URL: `file:${file}`,
  });
  onTestFinished(() => server.kill());
  await server.start();
  const ana = await WebUser.join(server.url, 'Ana');
  const waitForReply = (words: string) =>
    expect.poll(async () => JSON.stringify(await ana.readMessages()), { timeout: 30_000 }).toContain(words);
  await ana.send(`/settings link ${linkCode}`);
  await waitForReply('Link accounts');
  await ana.press('settings:merge');
  await waitForReply('Your accounts are linked');

  const { token } = (await ana.call('settings/create-token', {})) as { token: string };
  for (const revision of MCP_REVISIONS) {
    const { client, call, run } = await connectAssistant(createHttpTransport(server.url, token), revision);
    onTestFinished(() => client.close());
    expect(await run('/design submit payments')).toContain('Solved');
    // Its search would block every other member's requests.
    expect(JSON.stringify(await client.listTools())).not.toMatch(/check.history/);
    const verdict = await call('design_submit', {
      problem: 'payments',
      design: `${LOST_CHARGE_DESIGN}\n# ${revision}`,
    });
    expect(getResultText(verdict)).toContain('Rejected by the Races test');
    expect(getResultImages(verdict)).toHaveLength(1);
  }
  expect(await ana.call('design/problem', { problem: 'payments', followUp: 0 })).toHaveProperty(
    'submissions.length',
    3,
  );
  expect(server.output).not.toContain(token);
});
