import { copyFileSync, existsSync, globSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from '@commander-js/extra-typings';
import { downloadModelFiles } from '../infra/embeddings/download.ts';
import { EMBEDDING_MODEL_NAME, EMBEDDING_SOURCE } from '../infra/embeddings/files.ts';
import { openEmbeddingModel } from '../infra/embeddings/index.ts';
import {
  getRuntimeFolder,
  ModelSetupError,
  RUNTIME_MANIFEST_FOLDER,
} from '../infra/embeddings/installation.ts';
import { EXIT_FAILURE, exitOnSignals, showProgressLine, writeOutput } from './command-line.ts';
import { readModelSettings } from './configured-model.ts';
import { runNpm } from './npm.ts';

const DETAILS = `
Installs ONNX Runtime from npm and the model from Hugging Face, at pinned versions with verified checksums. They go
into EMBEDDING_MODEL_DIR, which defaults to model/ in the data folder. Run it again to repair or update the installation.

Exit status: 0 the model works, 1 it could not be installed, 2 an argument or a setting is malformed.`;

const PROGRESS_BAR_WIDTH = 30;
const NATIVE_BINARIES = 'node_modules/onnxruntime-node/bin/napi-v6';

export function configureCliCommand(command: Command): void {
  command
    .command('install')
    .description(`Install ${EMBEDDING_MODEL_NAME}, the optional local model that matches text by meaning`)
    .addHelpText('after', DETAILS)
    .action(async () => {
      const { folder, hubUrl } = readModelSettings();
      exitOnSignals();
      try {
        await installModel(folder, hubUrl);
        writeOutput(`${EMBEDDING_MODEL_NAME} is installed in ${folder}. Restart Quorum to use it.`);
      } catch (error) {
        if (!(error instanceof ModelSetupError)) throw error;
        process.stderr.write(`${error.message} Quorum still works, and matches text by keywords.\n`);
        process.exitCode = EXIT_FAILURE;
      }
    });
}

async function installModel(folder: string, hubUrl: string): Promise<void> {
  try {
    await downloadModelFiles(folder, { hubUrl, source: EMBEDDING_SOURCE, onProgress: drawProgressBar });
  } finally {
    showProgressLine('');
  }
  const model = await openEmbeddingModel(folder).catch(() => undefined);
  if (model) return model.close();
  await installRuntime(folder);
  await (await openEmbeddingModel(folder))?.close();
}

function drawProgressBar(receivedBytes: number, totalBytes: number): void {
  const bar = '#'.repeat((PROGRESS_BAR_WIDTH * receivedBytes) / totalBytes).padEnd(PROGRESS_BAR_WIDTH);
  const [received, total] = [receivedBytes, totalBytes].map((bytes) => (bytes / 2 ** 20).toFixed(1));
  showProgressLine(`Downloading the model [${bar}] ${received} of ${total} MB`);
}

/** Installs into a temporary folder and then renames it, so that a failure leaves the previous runtime in place. */
async function installRuntime(modelFolder: string): Promise<void> {
  writeOutput('Installing ONNX Runtime with npm…');
  const runtimeFolder = getRuntimeFolder(modelFolder);
  try {
    mkdirSync(modelFolder, { recursive: true });
    const staging = mkdtempSync(`${runtimeFolder}-`);
    process.on('exit', () => rmSync(staging, { recursive: true, force: true, maxRetries: 3 }));
    for (const name of ['package.json', 'package-lock.json'])
      copyFileSync(join(RUNTIME_MANIFEST_FOLDER, name), join(staging, name));
    // The package's install script would download GPU libraries that the lockfile doesn't cover.
    await runNpm(['ci', '--ignore-scripts', '--no-audit', '--fetch-timeout=60000'], staging);
    removeOtherPlatforms(join(staging, NATIVE_BINARIES));
    rmSync(runtimeFolder, { recursive: true, force: true });
    renameSync(staging, runtimeFolder);
  } catch (error) {
    throw new ModelSetupError(`Could not install ONNX Runtime with npm (${(error as Error).message}).`);
  }
}

/** The package ships binaries for five platforms, and the other four take about 250 MB. */
function removeOtherPlatforms(binariesFolder: string): void {
  const platform = join(process.platform, process.arch);
  if (!existsSync(join(binariesFolder, platform))) throw new Error(`it has no build for ${platform}`);
  for (const other of globSync('*/*', { cwd: binariesFolder }))
    if (other !== platform) rmSync(join(binariesFolder, other), { recursive: true });
}
