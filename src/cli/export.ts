import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from '@commander-js/extra-typings';
import { requireDefined } from '@quorum/util';
import type { Store } from '../app/store/index.ts';
import { toWebAccount } from '../chat/guest-sessions.ts';
import { loadQuestionBank } from '../content/questions/index.ts';
import { buildDataExport } from '../features/account/cli.ts';
import { projectRoot } from '../infra/content-loader.ts';
import type { Learner } from '../infra/db/index.ts';
import {
  resolvePathFromCallerDirectory,
  sanitizeForTerminal,
  UsageError,
  writeOutput,
} from './command-line.ts';
import { withConfiguredStore } from './configured-store.ts';
import { findWebMember, foldName } from './web-members.ts';

const DETAILS = `
Without an ID, it lists everyone who has used Quorum, on any platform. The files are those of /privacy export.
Reads DATABASE_URL. The bot can keep running.`;

type Identity = Awaited<ReturnType<Store['learners']['listAllIdentities']>>[number];

export function configureCliCommand(command: Command): void {
  command
    .argument(
      '[id...]',
      "the member's number in the list, their user ID in Discord, Slack or the web app, or their name",
    )
    .option(
      '--out <folder>',
      'the folder to write (default: quorum-export-<number>)',
      resolvePathFromCallerDirectory,
    )
    .addHelpText('after', DETAILS)
    .action((words, { out }) =>
      withConfiguredStore(async (store) => {
        if (words.length === 0) return writeOutput(formatLearners(await store.learners.listAllIdentities()));
        const learner = await requireLearner(store, words.join(' ').trim());
        const bank = await loadQuestionBank(join(projectRoot, 'questions'));
        const { dataFile, ankiFile } = await buildDataExport(learner, store, bank, Date.now());
        const folder = out ?? resolvePathFromCallerDirectory(`quorum-export-${learner.id}`);
        const paths = [dataFile, ankiFile ?? []].flat().map((file) => writeNewFile(folder, file));
        writeOutput([`Exported the data of ${sanitizeForTerminal(learner.name)} to:`, ...paths].join('\n'));
      }),
    );
}

function formatLearners(identities: readonly Identity[]): string {
  const lines = [...Map.groupBy(identities, ({ learner }) => learner)].map(([number, own]) => {
    const accounts = own.map(
      ({ platform, userId, userIdScope }) =>
        `${platform === 'page' ? 'web' : platform} ${userId}${platform === 'slack' ? ` in ${userIdScope}` : ''}`,
    );
    return sanitizeForTerminal(`${String(number).padStart(4)}  ${own[0]?.name}  (${accounts.join(', ')})`);
  });
  return lines.join('\n') || 'No one has used Quorum yet.';
}

/** @throws UsageError unless exactly one learner matches. */
async function requireLearner(store: Store, wanted: string): Promise<Learner> {
  const identities = await store.learners.listAllIdentities();
  const byId = identities.filter(
    ({ learner, userId }) => String(learner) === wanted || foldName(userId) === foldName(wanted),
  );
  // IDs take precedence, because anyone can choose another member's ID as a display name.
  const matches =
    byId.length > 0 ? byId : identities.filter(({ name }) => foldName(name) === foldName(wanted));
  const [id, ...others] = new Set(matches.map(({ learner }) => learner));
  if (id !== undefined && others.length === 0)
    return requireDefined(await store.learners.get(id), 'the learner');
  // Someone who has only talked in the web app's chat has messages to export, but no learner yet.
  const webMember = id === undefined && (await findWebMember(store.webChat, wanted));
  if (webMember)
    return store.learners.getOrCreate({ ...toWebAccount(webMember.id), name: webMember.name }, Date.now());
  const problem =
    id === undefined
      ? `No member has the ID or name “${wanted}”.`
      : `Several members match “${wanted}”, so give one of their numbers: ${[id, ...others].join(', ')}.`;
  throw new UsageError(`${sanitizeForTerminal(problem)} Run \`quorum export\` to see the members.`);
}

/** Every member's files have the same names, so one must never replace another's. */
function writeNewFile(folder: string, { name, bytes }: { name: string; bytes: Uint8Array }): string {
  const path = join(folder, name);
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(path, bytes, { flag: 'wx' });
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    const problem =
      syscall === 'mkdir'
        ? `${folder} can’t be made a folder (${code})`
        : code === 'EEXIST'
          ? 'it already exists'
          : code;
    throw new UsageError(`Cannot write ${path}: ${problem}. Choose another folder with --out.`);
  }
  return path;
}
