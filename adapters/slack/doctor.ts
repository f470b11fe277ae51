import { sum } from 'es-toolkit/math';
import {
  checkCanPostInDailyChannels,
  createHealthOkResult,
  createHealthProblemResult,
  createHealthWarningResult,
  type HealthCheck,
  MAX_CHAT_PLACES_TO_CHECK,
} from '../../src/chat/diagnostics.ts';
import type { ChannelRef } from '../../src/chat/index.ts';
import type { SlackInstallationStore } from '../../src/chat/installations.ts';
import { createBoltLogger, createSlackApiClients, getSlackErrorCode } from './api.ts';
import { createSlackRateLimiters } from './rate-limiter.ts';
import { authenticateSlackBot, createAppTokenError, REQUIRED_SLACK_SCOPES } from './register.ts';
import { createTokenKeyring } from './tokens.ts';
import { createWorkspaceConnector, type SlackWorkspaceOptions } from './workspace.ts';

export interface SlackDoctorOptions extends Pick<SlackWorkspaceOptions, 'log' | 'apiUrl'> {
  readonly botToken?: string;
  readonly appToken?: string;
  /**
   * The settings for a multi-workspace deployment. `installations` is omitted if the database is unavailable.
   */
  readonly multiWorkspace?: {
    secretKey: string;
    fallbackKey?: string;
    installations?: SlackInstallationStore;
  };
}

/** The bot cannot answer anything without these scopes. */
const ESSENTIAL_SCOPES = ['chat:write', 'commands'];

/** Creates a client that does not retry. */
const createClient = (token: string, { log, apiUrl }: SlackDoctorOptions) =>
  createSlackApiClients(token, {
    apiUrl,
    logger: createBoltLogger(log),
    rateLimiter: createSlackRateLimiters()(''),
  }).singleAttemptClient;

/** @throws Error with a one-line message if the token is rejected or Slack is unreachable. */
export const verifySlackBotToken = (token: string, settings: SlackDoctorOptions) =>
  authenticateSlackBot(createClient(token, settings));

/** @throws Error with a one-line message if the token is rejected or Slack is unreachable. */
export async function verifySlackAppToken(token: string, settings: SlackDoctorOptions): Promise<void> {
  try {
    // The returned URL is not opened, because a socket would take events from the running bot.
    await createClient(token, settings).apps.connections.open();
  } catch (error) {
    throw createAppTokenError(error);
  }
}

/** @param places The channels where a daily question is scheduled. */
export async function* checkSlackHealth(
  settings: SlackDoctorOptions,
  places: readonly ChannelRef[],
): HealthCheck {
  const { botToken, appToken, multiWorkspace } = settings;
  yield appToken
    ? await verifySlackAppToken(appToken, settings).then(
        () => createHealthOkResult('SLACK_APP_TOKEN is valid.'),
        (error) => createHealthProblemResult(error.message),
      )
    : createHealthOkResult(
        'Slack events arrive over HTTP. SLACK_SIGNING_SECRET can only be verified when one arrives, so check the log for signature errors.',
      );
  if (multiWorkspace?.installations)
    yield* checkInstalledWorkspaces(
      settings,
      createTokenKeyring(multiWorkspace.secretKey, multiWorkspace.fallbackKey),
      multiWorkspace.installations,
      places,
    );
  if (!botToken) return;
  const me = await verifySlackBotToken(botToken, settings);
  yield createHealthOkResult(
    `SLACK_BOT_TOKEN is valid for workspace ${me.workspaceId}${me.missingScopes.length === 0 ? ' and has all required scopes' : ''}.`,
  );
  for (const scope of me.missingScopes)
    yield (ESSENTIAL_SCOPES.includes(scope) ? createHealthProblemResult : createHealthWarningResult)(
      `The ${scope} scope is missing (needed to ${REQUIRED_SLACK_SCOPES[scope]}). Add it under “OAuth & Permissions”, reinstall the app, and restart.`,
    );
  yield* checkCanPostInDailyChannels(
    places,
    createWorkspaceOpener(settings)(botToken, me).messenger.checkCanPost,
  );
}

const createWorkspaceOpener = (settings: SlackDoctorOptions) =>
  createWorkspaceConnector({ ...settings, bot: { commands: [] } }).open;

async function* checkInstalledWorkspaces(
  settings: SlackDoctorOptions,
  keys: ReturnType<typeof createTokenKeyring>,
  installations: SlackInstallationStore,
  places: readonly ChannelRef[],
): HealthCheck {
  const counts = await installations.countByKeyId();
  const keyProblem = keys.describeKeyProblem(counts);
  if (keyProblem) return yield createHealthProblemResult(keyProblem);
  const lists = await Promise.all(
    [...counts.keys()].map((keyId) => installations.list(keyId, 0, MAX_CHAT_PLACES_TO_CHECK)),
  );
  const rows = lists.flat().slice(0, MAX_CHAT_PLACES_TO_CHECK);
  const open = createWorkspaceOpener(settings);
  const accepted = new Map<string, ReturnType<typeof open>>();
  for (const row of rows) {
    const createReinstallWarning = (reason: string) =>
      createHealthWarningResult(
        `Workspace ${row.workspaceId}: ${reason}. Ask a member to reinstall the bot at /slack/install.`,
      );
    const token = keys.decrypt(row);
    if (!token) {
      yield createReinstallWarning('its token cannot be decrypted');
      continue;
    }
    try {
      const me = await verifySlackBotToken(token, settings);
      accepted.set(row.workspaceId, open(token, me));
      if (me.missingScopes.length > 0)
        yield createReinstallWarning(`it has not granted ${me.missingScopes.join(', ')}`);
    } catch (error) {
      const code = getSlackErrorCode((error as Error).cause);
      if (!code) throw error;
      yield createReinstallWarning(`Slack rejected its token (${code})`);
    }
  }
  const installed = sum([...counts.values()]);
  yield createHealthOkResult(
    `Workspaces: ${installed} installed, ${rows.length} checked, ${accepted.size} with a valid token.`,
  );
  yield* checkCanPostInDailyChannels(
    places.filter(({ workspaceId }) => accepted.has(workspaceId)),
    async (channelRef) => accepted.get(channelRef.workspaceId)?.messenger.checkCanPost(channelRef),
  );
}
