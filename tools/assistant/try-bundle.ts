/** Uses an unpacked bundle as a host would: by its manifest, in an empty folder, and with no Node.js on the PATH. */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { PROJECT_ROOT } from '../checkout.ts';

const REQUEST_OPTIONS = { timeout: 300_000 };
const DATA_FOLDER = process.platform === 'darwin' ? 'Library/Application Support' : '.local/share';

const listFiles = (folder: string) => fs.readdirSync(folder, { recursive: true }).sort();

/** Runs a chat command, and returns the content of its result as JSON. */
async function runCommand(client: Client, line: string): Promise<string> {
  const { content, isError } = await client.callTool(
    { name: 'command', arguments: { line } },
    REQUEST_OPTIONS,
  );
  const result = JSON.stringify(content);
  assert(!isError, result);
  return result;
}

/** @throws AssertionError if the bundle in `folder` fails to judge a design, or to keep progress outside of itself. */
export async function tryBundle(folder: string, workFolder: string): Promise<void> {
  const manifest = JSON.parse(fs.readFileSync(join(folder, 'manifest.json'), 'utf8'));
  const createFolder = () => fs.mkdtempSync(join(workFolder, 'empty-'));
  const [cwd, userHome] = [createFolder(), createFolder()];
  const bundledFiles = listFiles(folder);
  // Some hosts unpack every file with this mode.
  fs.chmodSync(join(folder, manifest.server.entry_point), 0o600);

  async function withClient(home: string, homeOption: string, use: (client: Client) => Promise<void>) {
    const { command, args, env } = JSON.parse(
      JSON.stringify(manifest.server.mcp_config)
        .replace(/\$\{__dirname}/g, folder)
        .replace(/\$\{user_config\.home}/g, homeOption),
    );
    const client = new Client({ name: 'try-bundle', version: '1' });
    const server = { command, args, cwd, env: { ...env, HOME: home, PATH: cwd, LOG_LEVEL: 'warn' } };
    try {
      await client.connect(new StdioClientTransport(server), REQUEST_OPTIONS);
      await use(client);
    } finally {
      await client.close();
    }
  }

  await withClient(userHome, manifest.user_config.home.default, async (client) => {
    assert.equal(client.getServerVersion()?.version, manifest.version);
    const design = fs.readFileSync(join(PROJECT_ROOT, 'content/problems/payments/accepted/1-outbox.design'));
    assert.match(await runCommand(client, `/design submit payments\n${design}`), /Accepted/);
    assert.match(await runCommand(client, '/simulate raft'), /"image\/png"/);
    await runCommand(client, '/puzzle');
  });
  console.log('ok: the unpacked bundle judged a design, drew a simulation and opened a puzzle');

  const quorumHome = join(userHome, DATA_FOLDER, 'quorum');
  assert(fs.existsSync(join(quorumHome, 'data/assistant/quorum.db')), 'The database has moved.');
  await withClient(createFolder(), quorumHome, async (client) =>
    assert.match(await runCommand(client, '/design submit'), /\(1 of \d+ solved\)/),
  );
  assert.deepEqual(listFiles(cwd), []);
  assert.deepEqual(listFiles(folder), bundledFiles);
  console.log('ok: progress is where `quorum mcp` keeps it, and the home folder option finds it');
}
