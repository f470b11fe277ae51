import { hash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { diagnoseEmbeddingModel } from '../../../../src/cli/doctor/models.ts';
import { downloadModelFiles } from '../../../../src/infra/embeddings/download.ts';
import { openEmbeddingModel, startEmbeddingModel } from '../../../../src/infra/embeddings/index.ts';
import { getRuntimeFolder, RUNTIME_MANIFEST_FOLDER } from '../../../../src/infra/embeddings/installation.ts';
import { startEmbeddingThread } from '../../../../src/infra/embeddings/thread.ts';
import { runCliAsync } from '../../../support/processes/process.ts';
import { silentLog } from '../../../support/runner/log.ts';

const WEIGHTS = Buffer.alloc(1000, 'weights');
const files = [{ path: 'onnx/model.onnx', sizeBytes: WEIGHTS.length, sha256: hash('sha256', WEIGHTS) }];
const source = { repository: 'example/model', revision: 'main', files };

let respond: (response: ServerResponse) => void;
let requestCount = 0;
const hub = createServer((_request, response) => {
  requestCount++;
  respond(response);
}).listen(0, '127.0.0.1');
await once(hub, 'listening');
const hubUrl = `http://127.0.0.1:${(hub.address() as AddressInfo).port}`;

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-model-'));
  requestCount = 0;
  respond = (response) => response.writeHead(503).end();
});
afterEach(() => rmSync(folder, { recursive: true }));
afterAll(() => {
  hub.closeAllConnections();
  hub.close();
});

/** Makes the runtime look installed, without its packages. */
const copyRuntimeManifest = () =>
  cpSync(RUNTIME_MANIFEST_FOLDER, getRuntimeFolder(folder), { recursive: true });

describe('downloading the model', () => {
  it('reports progress, skips intact files and replaces damaged ones', async () => {
    respond = (response) => response.end(WEIGHTS);
    const progress: number[] = [];
    await downloadModelFiles(folder, {
      hubUrl,
      source,
      onProgress: (done, total) => progress.push(done / total),
    });
    expect(progress.at(-1)).toBe(1);
    await downloadModelFiles(folder, { hubUrl, source });
    expect(requestCount).toBe(1);
    writeFileSync(join(folder, 'onnx/model.onnx'), 'damaged');
    await downloadModelFiles(folder, { hubUrl, source });
    expect(readFileSync(join(folder, 'onnx/model.onnx'))).toEqual(WEIGHTS);
  });

  it.each<[string, typeof respond]>([
    ['the server responded with HTTP 403', (response) => response.writeHead(403).end()],
    ['the file ended after 400 of 1000 bytes', (response) => response.end(WEIGHTS.subarray(0, 400))],
    ['the file is larger than expected', (response) => response.end(Buffer.alloc(1001))],
    ['its SHA-256 checksum is wrong', (response) => response.end(Buffer.alloc(1000))],
    ['the connection closed early', (response) => response.write('partial', () => response.destroy())],
    ['nothing arrived for 0.05 seconds', (response) => response.write('partial')],
  ])('leaves nothing behind if %s', async (reason, misbehave) => {
    respond = misbehave;
    const stallTimeoutMs = reason.startsWith('nothing') ? 50 : undefined;
    await expect(downloadModelFiles(folder, { hubUrl, source, stallTimeoutMs })).rejects.toThrow(
      `Could not download onnx/model.onnx from ${new URL(hubUrl).host}: ${reason}.`,
    );
    expect(readdirSync(folder)).toEqual([]);
  });

  it('fails with one line on the command line', { tags: 'slow' }, async () => {
    const env = { ...process.env, EMBEDDING_MODEL_DIR: folder, HF_ENDPOINT: hubUrl };
    expect(await runCliAsync('model', ['install'], env)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/^Could not download .* HTTP 503\. Quorum still works.*\n$/),
    });
    expect(readdirSync(folder)).toEqual([]);
  });
});

describe('starting the model', () => {
  it('does nothing unless the runtime is installed', async () => {
    expect(startEmbeddingModel(folder, hubUrl, silentLog)).toBeUndefined();
    expect(await openEmbeddingModel(folder)).toBeUndefined();
    expect((await diagnoseEmbeddingModel(folder).next()).value).toMatchObject({ level: 'ok' });
    expect(requestCount).toBe(0);
  });

  it('logs one warning and embeds nothing if the weights cannot be downloaded', async () => {
    copyRuntimeManifest();
    const warnings: object[] = [];
    const model = startEmbeddingModel(folder, hubUrl, {
      ...silentLog,
      warn: (details) => warnings.push(details),
    })!;
    expect(await model.ready).toBe(false);
    expect(await model.embed(['a'])).toBeUndefined();
    expect(warnings).toEqual([{ reason: expect.stringContaining('HTTP 503') }]);
    expect((await diagnoseEmbeddingModel(folder).next()).value).toEqual({
      level: 'warning',
      message: expect.stringMatching(/missing or damaged.*quorum model install/),
    });
  });

  it('explains a runtime that is broken or outdated', async () => {
    copyRuntimeManifest();
    await expect(startEmbeddingThread(folder, () => {})).rejects.toThrow(
      "The model's runtime failed to start: Cannot find module 'onnxruntime-node'.",
    );
    writeFileSync(join(getRuntimeFolder(folder), 'package-lock.json'), '{}');
    await expect(openEmbeddingModel(folder)).rejects.toThrow('another version of Quorum');
  });
});
