import type { PlatformAdapter } from '../chat/adapter.ts';
import type { SlackInstallationStore } from '../chat/installations.ts';
import type { AppConfig } from '../lib/config.ts';
import { requireDefined } from '../lib/invariants.ts';
import type { AdapterDependencies } from './adapter-dependencies.ts';

/**
 * Connects to Slack, or returns `undefined` if it is not configured. The adapter is imported lazily to speed
 * up startup.
 */
export async function connectSlack(
  config: AppConfig,
  dependencies: AdapterDependencies,
  installations: SlackInstallationStore,
): Promise<PlatformAdapter | undefined> {
  if (!config.SLACK_BOT_TOKEN && !config.SLACK_CLIENT_ID) return undefined;
  const { startSlackAdapter } = await import('../../adapters/slack/index.ts');
  return startSlackAdapter({
    ...dependencies,
    botToken: config.SLACK_BOT_TOKEN,
    ...(config.SLACK_CLIENT_ID && {
      distribution: {
        installations,
        clientId: config.SLACK_CLIENT_ID,
        clientSecret: requireDefined(config.SLACK_CLIENT_SECRET, 'SLACK_CLIENT_SECRET'),
        secretKey: requireDefined(config.SECRET_KEY, 'SECRET_KEY'),
        fallbackKey: config.SECRET_KEY_FALLBACK,
        publicUrl: requireDefined(config.PUBLIC_URL, 'PUBLIC_URL'),
      },
    }),
    appToken: config.SLACK_APP_TOKEN,
    signingSecret: config.SLACK_SIGNING_SECRET,
    apiUrl: config.SLACK_API_URL,
  });
}
