import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import fc from 'fast-check';
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { resolveDatabaseUrl } from '../../../src/cli/command-line.ts';
import { describeIgnoredSettings, loadSettingsFile, unloadSettings } from '../../../src/cli/settings-file.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import {
  getDataFolder,
  getEmbeddingModelFolder,
  readConfig,
  SETTING_NAMES,
} from '../../../src/lib/config.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-settings-'));
const file = join(folder, '.env');
afterAll(() => rmSync(folder, { recursive: true }));
beforeEach(() => {
  for (const name of SETTING_NAMES) vi.stubEnv(name, undefined);
});
afterEach(() => {
  unloadSettings();
  vi.unstubAllEnvs();
});

async function load(content: string | Buffer) {
  writeFileSync(file, content);
  await loadSettingsFile(file);
}

async function listWarnings(text: string) {
  writeFileSync(file, text);
  return (await describeIgnoredSettings(file)).map((warning) => warning.replace(` of ${file}`, ''));
}

describe('a line that sets nothing', () => {
  it.each([
    ['DISCORD_BOT_TOKEN=hunter2', 'The nearest is DISCORD_TOKEN.'],
    ['ALLOWED_WORKSPACE=hunter2', 'The nearest is ALLOWED_WORKSPACES.'],
    ['web-token=hunter2', 'The nearest is WEB_TOKEN.'],
    ['QUORUM_PORT=hunter2', 'The nearest is PORT.'],
    ['OPENAI_API_KEY=hunter2', 'The nearest is MODEL_KEY.'],
    ['DB_URL=hunter2', 'The nearest is DATABASE_URL.'],
    ['GUILD_ID=hunter2', 'The nearest is DISCORD_GUILD_ID.'],
    ['FLAVOR=hunter2', 'no setting with that name. See .env.example'],
    ['PORT: hunter2', 'a colon in place of =. Write it as PORT=value.'],
    [
      'DATABASE_URL: postgres://a:hunter2@b/c?sslmode=require',
      'colon in place of =. Write it as DATABASE_URL',
    ],
    ['"LOG_LEVEL=hunter2" ', 'in quotation marks. Write it as LOG_LEVEL=value.'],
    ['"LOG_LEVEL": "hunter2",', 'in quotation marks. Write it as LOG_LEVEL=value.'],
    ['$env:WEB_TOKEN = "hunter2"', 'PowerShell’s $env:. Write it as WEB_TOKEN=value.'],
    ['set WEB_TOKEN=hunter2', 'set command. Write it as WEB_TOKEN=value.'],
    ['setx WEB_TOKEN hunter2', 'set command. Write it as WEB_TOKEN=value.'],
    ['WEB_TOKEN hunter2', 'it has no =. Write it as WEB_TOKEN=value.'],
    ['  - WEB_TOKEN=hunter2', 'other text before the name. Write it as WEB_TOKEN=value.'],
    ['WEB TOKEN=hunter2', 'WEB_TOKEN'],
    ['NODE_OPTIONS=hunter2', 'NODE_OPTIONS has no effect in this file'],
    ['HOST=hunter2', 'line 4 sets HOST again'],
    ['xoxb-1-hunter2', 'not in the form NAME=value'],
    ['hunter2hunter2==', 'no setting with that name'],
    ['=hunter2', 'not in the form NAME=value'],
  ])('is named without its value: %s', async (line, reason) => {
    const warnings = await listWarnings(`# Settings\n\n${line}\nHOST=localhost\n`);
    expect(warnings).toEqual([expect.stringMatching(/^Line 3 sets nothing: /)]);
    expect(warnings[0]).toContain(reason);
    expect(warnings[0]).not.toMatch(/hunter/i);
  });

  it('is always reported, and never quoted, whatever surrounds a secret', async () => {
    const fragment = fc.constantFrom(...['', ' ', '=', ':', '"', "'", '$env:', 'set ', 'NODE_', 'WEB_TOKN']);
    await fc.assert(
      fc.asyncProperty(fragment, fragment, fragment, async (first, second, last) => {
        const warnings = await listWarnings(`${first}${second}Zq7Zq7Zq7${last}\nPORT=1\n`);
        expect(warnings).toEqual([expect.stringMatching(/^Line 1 /)]);
        expect(warnings[0]).not.toMatch(/zq7/i);
      }),
      { seed: 1, numRuns: 200 },
    );
  });

  it('is not one of the example’s, another program’s, or an empty default', async () => {
    const example = readFileSync(join(projectRoot, '.env.example'), 'utf8').replace(/^#(?=\w+=)/gm, '');
    expect(await listWarnings(`${example}WEB_TOKEN=x\nPOSTGRES_PASSWORD=x\nPGSSLMODE=require\n`)).toEqual([]);
  });

  it('does not hide the next lines with a forgotten quotation mark', async () => {
    await load('TOKN="a\nPORT=80\nHOST="b"\n');
    expect(process.env).toMatchObject({ PORT: '80', HOST: 'b' });
  });
});

describe('a value', () => {
  it.each([
    ['WEB_TOKEN="a#b" # why', 'a#b'],
    ['export WEB_TOKEN = a # why', 'a'],
    ['\u00a0WEB_TOKEN\u00a0=a', 'a'],
    ["WEB_TOKEN='$(a)\\n“b”'", '$(a)\\n“b”'],
    ['WEB_TOKEN=a$B%c_AB_CD==', 'a$B%c_AB_CD=='],
    ['WEB_TOKEN="a,\nb"', 'a,\nb'],
    ['WEB_TOKEN=“a”\nWEB_TOKEN=b', 'b'],
    ['WEB_TOKEN= # none\nPORT=1', undefined],
    ['POSTGRES_PASSWORD=a#b', undefined],
  ])('is read from %j', async (text, value) => {
    await load(text);
    expect(process.env.WEB_TOKEN).toBe(value);
  });

  it.each([
    ['WEB_TOKEN=“hunter2#queue”', 'curly quotation marks'],
    ['WEB_TOKEN=‘hunter2’', 'curly quotation marks'],
    ['WEB_TOKEN="hunter2”', 'never closed'],
    ['WEB_TOKEN="hunter2\nHOST="a"', 'never closed'],
    ['WEB_TOKEN="hunter2"queue', 'text after its closing'],
    ['WEB_TOKEN=hunter2#queue', 'a # that would cut'],
    ['WEB_TOKEN=#hunter2', 'a # that would cut'],
    ['WEB_TOKEN=$(openssl rand -hex 32)', 'doesn’t expand'],
    ['DATABASE_URL="file:$HOME/hunter2.db"', 'doesn’t expand'],
    ['EMBEDDING_MODEL_DIR=%USERPROFILE%\\hunter2', 'doesn’t expand'],
    ['EMBEDDING_MODEL_DIR="C:\\new\\hunter2"', 'a line break'],
    ['DISCORD_TOKEN=hunter2WEB_TOKEN=hunter2', 'a second setting'],
    ['HOST=hunter2 PORT=80', 'a second setting'],
  ])('is refused with its cause in %j', async (line, cause) => {
    const error = await load(`LOG_LEVEL=info\n${line}\n`).catch(String);
    expect(error).toContain(`Line 2 of ${file}: ${line.split('=')[0]} `);
    expect(error).toContain(cause);
    expect(error).not.toContain('hunter');
  });

  it('has the home folder in place of a leading ~', () => {
    const config = readConfig({ DATABASE_URL: 'file:~/quorum/q.db', EMBEDDING_MODEL_DIR: '~' });
    expect(getDataFolder(config.DATABASE_URL)).toBe(join(homedir(), 'quorum'));
    expect(getEmbeddingModelFolder(config)).toBe(resolve(homedir()));
    expect(resolveDatabaseUrl('file:~/q.db')).toBe(`file:${join(homedir(), 'q.db')}`);
    expect(readConfig({ DATABASE_URL: 'file:./~/q.db' }).DATABASE_URL).toBe('file:./~/q.db');
  });
});

it('refuses a UTF-8 file to which PowerShell appended a line in UTF-16', async () => {
  const bytes = Buffer.concat([Buffer.from('LOG_LEVEL=info\n'), Buffer.from('PORT=80\r\n', 'utf16le')]);
  await expect(load(bytes)).rejects.toThrow(/line 2 .* UTF-16 .* PowerShell\. Save it as UTF-8 text\.$/);
});
