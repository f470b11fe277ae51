import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { diffAwsSdkClientVersions } from '../../../tools/facts/client-changes.ts';
import { downloadPackageFiles, fetchPackageVersions } from '../../../tools/facts/npm-packages.ts';
import {
  checkAwsConstants,
  formatAwsClientChanges,
  formatAwsFactsByReviewDate,
} from '../../../tools/facts/report.ts';
import { TRACKED_AWS_SERVICES } from '../../../tools/facts/services.ts';

/** Builds the files of one version of an SDK client, in the layout that AWS publishes. */
const createClientFiles = (timeout: string, ...commands: string[]) => ({
  'dist-types/models/models_0.d.ts': `
    /**
     * <p>How long S3 waits, an integer. The default is 3 seconds, and the most is
     *     ${timeout}. Hashes are SHA-256.</p>
     */
    Timeout?: number;`,
  'dist-es/retry/util-retry/constants.js': `export const MAXIMUM_RETRY_DELAY = ${timeout.length} * 1000;`,
  ...Object.fromEntries(
    commands.map((name) => [`dist-types/commands/${name}Command.d.ts`, '/** Does it. */']),
  ),
});
const OLD_CLIENT = createClientFiles('900 seconds', 'Invoke', 'InvokeAsync');
const NEW_CLIENT = createClientFiles('1,800 seconds', 'Invoke', 'PauseExecution');
const toPackageFiles = (files: Record<string, string>) =>
  new Map(Object.entries(files).map(([path, text]) => [`package/${path}`, text]));

describe('comparing two SDK client versions', () => {
  it('finds changed numbers in documentation and code, and added or removed operations', () => {
    expect(diffAwsSdkClientVersions(toPackageFiles(OLD_CLIENT), toPackageFiles(NEW_CLIENT))).toEqual({
      changedSentences: [
        {
          was: 'The default is 3 seconds, and the most is 900 seconds.',
          now: 'The default is 3 seconds, and the most is 1,800 seconds.',
        },
        { was: 'MAXIMUM_RETRY_DELAY = 11 * 1000', now: 'MAXIMUM_RETRY_DELAY = 13 * 1000' },
      ],
      added: ['PauseExecution'],
      removed: ['InvokeAsync'],
    });
  });

  it('ignores changes of wording and names that contain digits', () => {
    const createDocumentedFiles = (text: string) =>
      new Map([['package/dist-types/models/models_0.d.ts', `/** ${text} */`]]);
    const before = createDocumentedFiles('Names can be used again after 90 days. Takes SHA-1 sums from S3.');
    const after = createDocumentedFiles(
      'Names can be used once more after 90 days. Takes SHA-256 sums from S3.',
    );
    expect(diffAwsSdkClientVersions(before, after).changedSentences).toEqual([]);
  });
});

describe('reporting the content that a change affects', () => {
  const service = TRACKED_AWS_SERVICES.find(({ name }) => name === 'Lambda')!;
  const lambda = { ...service, documentedConstants: service.documentedConstants.slice(0, 1) };
  const createDocumentedFiles = (docText: string, declarations = '') =>
    toPackageFiles({ 'dist-types/models/m.d.ts': `/** ${docText} */${declarations}` });
  const createClientWithTimeout = (seconds: string) =>
    createDocumentedFiles(`Time before stopping it. The allowed value is ${seconds} seconds.`);
  const lessons = new Map([
    ['lambda/old.md', '# Limits\nIt may run for fifteen minutes, in `SLOW_MODE`.'],
    ['new.md', 'A Lambda timeout of 30 min. Developer Guide, read 2026-03'],
    ['other.md', 'An S3 job may run for 15 minutes.\nLambda may run 115 minutes.'],
  ]);

  it('finds the constant and mentions of its value in other units or spelled out', () => {
    const report = formatAwsClientChanges(
      lambda,
      createClientWithTimeout('900'),
      createClientWithTimeout('1,800'),
      lessons,
    ).join('\n');
    expect(report).toMatch(
      /LAMBDA_LIMITS.timeout: 900,000 ms → 1,800,000 ms\s+↳ lambda\/old.md:2\s+↳ new.md:1/,
    );
    expect(report).not.toContain('other.md');
  });

  it('reports a stale value when the client states a different one or none', () => {
    expect(checkAwsConstants(lambda, createClientWithTimeout('1,800'), lessons)).toEqual({
      stale: 0,
      lines: [],
    });
    expect(checkAwsConstants(lambda, createClientWithTimeout('3,600'), lessons).lines.join()).toMatch(
      /STALE.*says 3,600,000 ms.*new.md:1/,
    );
    expect(checkAwsConstants(lambda, createDocumentedFiles('No more.'), lessons).stale).toBe(1);
  });

  it('detects enum and error changes but ignores a switch from HTML to Markdown', () => {
    const before = createDocumentedFiles(
      '<p>From 1 to 9.</p><note><p>Each <code>part</code> of it must start at 1.</p></note>',
      'declare const Mode: { readonly SLOW_MODE: "slow"; }',
    );
    const after = createDocumentedFiles(
      'From 1 to 9.\n * > **Note:** Each `part` of it must\n * > start at 1.',
      'class Busy extends __BaseException',
    );
    expect(formatAwsClientChanges(lambda, before, after, lessons).join('')).toMatch(
      /^ +new +Busy +removed +Mode.SLOW_MODE +↳ lambda\/old.md:2$/,
    );
  });

  it('reports the age of the remaining facts', () => {
    expect(formatAwsFactsByReviewDate(lessons, Date.UTC(2026, 11, 20), true).join('')).toMatch(
      /reviewed 2026-03, 9 months ago +↳ new.md/,
    );
  });
});

describe('fetching packages through npm', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-facts-test-'));
  const name = '@aws-sdk/client-lambda';
  const tarballs = new Map<string, Buffer>();
  const registry = createServer((request, response) => {
    const tarball = tarballs.get(request.url!.slice(1));
    if (tarball) return void response.end(tarball);
    const { port } = registry.address() as AddressInfo;
    const versions = [...tarballs.keys()].map((version) => {
      return [version, { name, version, dist: { tarball: `http://127.0.0.1:${port}/${version}` } }];
    });
    const time = {
      created: '2026-01-01',
      '3.10.0': '2026-12-02T17:05:32+00:00',
      '3.9.0': '2026-09-15T19:02:02Z',
    };
    const latest = { 'dist-tags': { latest: '3.10.0' } };
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ name, ...latest, time, versions: Object.fromEntries(versions) }));
  });

  beforeAll(async () => {
    vi.stubEnv('npm_config_cache', join(folder, 'cache'));
    for (const [version, files] of Object.entries({ '3.9.0': OLD_CLIENT, '3.10.0': NEW_CLIENT })) {
      const source = join(folder, version);
      for (const [path, text] of Object.entries({
        ...files,
        'package.json': JSON.stringify({ name, version }),
      })) {
        mkdirSync(join(source, path, '..'), { recursive: true });
        writeFileSync(join(source, path), text);
      }
      const packed = execFileSync('npm', ['pack', source, '--silent', '--pack-destination', folder]);
      tarballs.set(version, readFileSync(join(folder, packed.toString().trim())));
    }
    await new Promise<void>((done) => void registry.listen(0, '127.0.0.1', done));
    vi.stubEnv('npm_config_registry', `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`);
  });
  afterAll(() => {
    vi.unstubAllEnvs();
    registry.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it('lists versions by publication date and extracts the requested files', { tags: 'slow' }, async () => {
    const versions = await fetchPackageVersions(name);
    expect(versions.map(({ version }) => version)).toEqual(['3.9.0', '3.10.0']);
    const [before, after] = await downloadPackageFiles([`${name}@3.9.0`, `${name}@3.10.0`], /\.d\.ts$/);
    expect([...before!.keys()].sort()).toEqual([
      'package/dist-types/commands/InvokeAsyncCommand.d.ts',
      'package/dist-types/commands/InvokeCommand.d.ts',
      'package/dist-types/models/models_0.d.ts',
    ]);
    expect(after!.get('package/dist-types/models/models_0.d.ts')).toContain('1,800 seconds');
  });

  it('explains in one sentence that it needs a network connection', { tags: 'slow' }, async () => {
    vi.stubEnv('npm_config_registry', 'http://127.0.0.1:1/');
    await expect(fetchPackageVersions('@aws-sdk/client-sqs')).rejects.toThrow(
      /^npm could not download the AWS SDK clients \(ECONNREFUSED\)\. This command needs access to the npm registry\.$/,
    );
  });
});
