import { MINUTE_MS } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import type { SlackInstallation, SlackInstallationStore } from '../../src/chat/installations.ts';
import { getSlackErrorCode, REVOKED_TOKEN_ERRORS } from './api.ts';
import { createSlackOAuthHandler, getInstallUrl, type SlackAppCredentials } from './install.ts';
import { findMissingScopes } from './register.ts';
import { createTokenKeyring, reencryptTokens } from './tokens.ts';
import {
  createWorkspaceConnector,
  type SlackWorkspace,
  type SlackWorkspaceOptions,
  type SlackWorkspaceRegistry,
} from './workspace.ts';

export interface MultiWorkspaceConfig extends SlackAppCredentials {
  readonly installations: SlackInstallationStore;
  /** A previous secret key that is used only for decryption. See `createTokenKeyring`. */
  readonly fallbackKey?: string;
  /** The milliseconds between checks that a workspace still has the bot installed. */
  readonly checkIntervalMs?: number;
}

/** Each cached workspace uses about 70 kB. Recreating one takes a third of a millisecond and no API call. */
const MAX_CACHED_WORKSPACES = 200;

/**
 * Serves every workspace that has installed the bot. The installation is read on every use, so a process
 * never uses a token that another has replaced or removed, and no invalidation messages are needed.
 *
 * @throws Error with a one-line message if the tokens were encrypted with a different key.
 */
export async function createMultiWorkspaceRegistry(
  app: MultiWorkspaceConfig,
  options: SlackWorkspaceOptions,
): Promise<SlackWorkspaceRegistry> {
  const { installations, checkIntervalMs = MINUTE_MS } = app;
  const { bot, log, now = Date.now } = options;
  const keys = createTokenKeyring(app.secretKey, app.fallbackKey);
  await reencryptTokens(keys, installations, log);
  const { identify, open } = createWorkspaceConnector(options);
  const cache = new LRUCache<string, { readonly version: string; readonly workspace: SlackWorkspace }>({
    max: MAX_CACHED_WORKSPACES,
  });
  const dedupeRead = createSingleFlight<SlackWorkspace | undefined>();
  const dedupeRemoval = createSingleFlight<void>();

  /** Deletes the row last, so that an interrupted removal is retried. A concurrent reinstallation wins. */
  const remove = (row: SlackInstallation) =>
    dedupeRemoval(row.token, async () => {
      const { workspaceId } = row;
      if ((await installations.get(workspaceId))?.token !== row.token) return;
      await bot.workspaces?.onRemoved({ platform: 'slack', workspaceId });
      await installations.remove(row);
      cache.delete(workspaceId);
      if (await installations.get(workspaceId))
        await bot.workspaces?.onAdded({ platform: 'slack', workspaceId });
      else log.info({ workspaceId }, 'a Slack workspace removed the bot; deleted its token');
    });

  const getWorkspace = (row: SlackInstallation): SlackWorkspace | undefined => {
    const { workspaceId } = row;
    const cached = cache.get(workspaceId);
    if (cached?.version === row.token) return cached.workspace;
    const token = keys.decrypt(row);
    if (token === undefined) {
      log.error(
        { workspaceId },
        'cannot decrypt a Slack token; it was encrypted with a different SECRET_KEY or has been modified',
      );
      return undefined;
    }
    const missingScopes = findMissingScopes(row.scopes.split(','));
    const me = { workspaceId, userId: row.botUserId, botId: row.botId, name: row.botName, missingScopes };
    const workspace = open(token, me, () =>
      remove(row).catch((err) => log.warn({ err, workspaceId }, 'failed to delete a revoked token')),
    );
    cache.set(workspaceId, { version: row.token, workspace });
    return workspace;
  };

  const read = async (workspaceId: string) => {
    try {
      const row = await installations.get(workspaceId);
      if (!row) cache.delete(workspaceId);
      return row && getWorkspace(row);
    } catch (error) {
      // During a database outage, the cached token lets the bot tell users about the problem.
      const cached = cache.get(workspaceId);
      if (!cached) throw error;
      return cached.workspace;
    }
  };

  /**
   * Slack sends revocation events twice, in any order, and even after a reinstallation
   * (https://github.com/slackapi/bolt-js/issues/673 and /1558). An event therefore only triggers a check of
   * whether the stored token still works.
   */
  const onRevoked: SlackWorkspaceRegistry['onRevoked'] = async (workspaceId, at) => {
    const row = await installations.get(workspaceId);
    if (!row) return;
    const workspace = getWorkspace(row);
    const isAfterInstall = at > row.at;
    if (workspace ? await isTokenRejected(workspace) : isAfterInstall) return remove(row);
    if (isAfterInstall) throw new Error('Slack still accepts a token that it says is revoked');
  };

  const install = async (workspaceId: string, token: string, scopes: readonly string[]) => {
    const me = await identify(token, workspaceId);
    const botIdentity = { botUserId: me.userId, botId: me.botId, botName: me.name };
    await installations.put({
      workspaceId,
      ...keys.encrypt(workspaceId, token),
      ...botIdentity,
      scopes: scopes.join(),
      at: now(),
    });
    await bot.workspaces?.onAdded({ platform: 'slack', workspaceId });
    log.info({ workspaceId, missingScopes: me.missingScopes }, 'a Slack workspace installed the bot');
  };

  /**
   * Checks workspaces in rotation to find those that removed the bot while it was down. Slack retries events
   * for only a few minutes.
   */
  const checkNextWorkspace = async () => {
    const count = (await installations.countByKeyId()).get(keys.keyId);
    if (!count) return;
    const [row] = await installations.list(keys.keyId, Math.floor(now() / checkIntervalMs) % count, 1);
    if (row) await getWorkspace(row)?.api.singleAttemptClient.auth.test();
  };
  const checkTimer = setInterval(
    () => checkNextWorkspace().catch((err) => log.info({ err }, 'a Slack workspace failed its token check')),
    checkIntervalMs,
  ).unref();

  return {
    // Sharing one read among all waiting callers also keeps events in arrival order.
    get: (workspaceId) => dedupeRead(workspaceId, () => read(workspaceId)),
    notInstalledMessage: `Quorum isn't installed in this workspace, or needs to be reinstalled: ${getInstallUrl(app)}`,
    onRevoked,
    handle: createSlackOAuthHandler(app, options, install),
    close: async () => clearInterval(checkTimer),
  };
}

/**
 * After a revocation event, `invalid_auth` also counts, because Slack returns it for a token that was
 * replaced.
 */
const isTokenRejected = ({ api }: SlackWorkspace): Promise<boolean> =>
  api.singleAttemptClient.auth.test().then(
    () => false,
    (error: unknown) => {
      const code = getSlackErrorCode(error) ?? '';
      if (REVOKED_TOKEN_ERRORS.has(code) || code === 'invalid_auth') return true;
      throw error;
    },
  );

/** Lets concurrent callers with the same key share one result. */
function createSingleFlight<T>(): (key: string, work: () => Promise<T>) => Promise<T> {
  const inFlight = new Map<string, Promise<T>>();
  return (key, work) => {
    const flight = inFlight.get(key) ?? work().finally(() => inFlight.delete(key));
    inFlight.set(key, flight);
    return flight;
  };
}
