import { existsSync } from 'node:fs';
import type { Command } from '@commander-js/extra-typings';
import { formatCountWithNoun } from '@quorum/util';
import { isReachableFromOtherMachines, MISSING_WEB_TOKEN_MESSAGE } from '../../adapters/web/auth.ts';
import { decodeCookieSecret } from '../../adapters/web/cookie-secret.ts';
import type { Store } from '../app/store/index.ts';
import {
  createHealthOkResult,
  createHealthWarningResult,
  type HealthCheck,
  type HealthCheckResult,
  type SampleChannel,
} from '../chat/diagnostics.ts';
import type { Platform } from '../chat/index.ts';
import { createLogger } from '../infra/ops/log.ts';
import { type AppConfig, parseShardRange, readConfig } from '../lib/config.ts';
import { EXIT_FAILURE, UsageError, writeOutput } from './command-line.ts';
import { type PlatformDiagnostics, runDiagnostics } from './doctor/index.ts';
import { checkSampleMessages, parseSampleTarget, type SampleTarget } from './doctor/samples.ts';
import { describeIgnoredSettings, describeOverriddenSettings, SETTINGS_FILE } from './settings-file.ts';

interface ConfiguredPlatform extends PlatformDiagnostics {
  openSampleChannel?(target: SampleTarget, store: Store | undefined): Promise<SampleChannel>;
}

const DETAILS = `
Checks the native modules, database, data folder, certificate keys, clock, time zones, fonts and local model, and the
tokens, scopes, permissions and intents of Discord and Slack. It also tests a language model's tool calls and context
size, which uses about 21,000 tokens. It ends by saying whether Quorum is running and connected.
Run it with the bot's account and environment. The bot can keep running, and without --post nothing changes.

Exit status: 0 no problems (warnings are allowed), 1 a problem was found, 2 a setting is malformed.`;

export function configureCliCommand(command: Command): void {
  command
    .option(
      '--post <channel>',
      'also post a sample of each kind of message for you to look at in this Discord or Slack channel (ID or link)',
      parseSampleTarget,
    )
    .addHelpText('after', DETAILS)
    .action(async ({ post }) => {
      const counts = { ok: 0, warning: 0, problem: 0 };
      const report = (area: string, finding: HealthCheckResult) => {
        counts[finding.level]++;
        const label = finding.level === 'ok' ? finding.level : finding.level.toUpperCase();
        writeOutput(`${label.padEnd(9)}${area.padEnd(10)}${finding.message}`);
      };
      // One of these lines may be why a setting is missing, so they come before that error.
      for (const warning of await describeIgnoredSettings())
        report('settings', createHealthWarningResult(warning));
      const config = readConfig(process.env);
      const platforms = [...listConfiguredPlatforms(config)];
      const platformNames = platforms.map(({ name }) => name).join(', ');
      if (post) platforms.push(createSampleDiagnostics(post, platforms));
      for (const finding of checkSettingsFile()) report('settings', finding);
      report('settings', createHealthOkResult(`Enabled platforms: ${platformNames}.`));
      if (!config.WEB_TOKEN && isReachableFromOtherMachines({ publicUrl: config.PUBLIC_URL }))
        report('settings', createHealthWarningResult(MISSING_WEB_TOKEN_MESSAGE));
      if (Object.entries(process.env).some(([name, value]) => value && /^(https?|all)_proxy$/i.test(name)))
        report(
          'settings',
          createHealthWarningResult(
            'A proxy is set in the environment, but Quorum needs a direct connection to Discord and Slack.',
          ),
        );
      await runDiagnostics(config, platforms, Date.now, report);
      writeOutput(
        `\n${formatCountWithNoun(counts.problem, 'problem')}, ${formatCountWithNoun(counts.warning, 'warning')}.`,
      );
      // A call that is waiting out a rate limit would otherwise keep the process alive.
      if (counts.problem > 0) process.stdout.write('', () => process.exit(EXIT_FAILURE));
    });
}

/** @throws UsageError if the channel's platform is not configured. */
function createSampleDiagnostics(
  target: SampleTarget,
  platforms: readonly ConfiguredPlatform[],
): PlatformDiagnostics {
  const { platformName: name } = target;
  const open = platforms.find((platform) => platform.name === name)?.openSampleChannel;
  if (!open) throw new UsageError(`--post names a ${name} channel, but no ${name} token is set.`);
  return {
    name,
    async examine(store) {
      const channel = await open(target, store);
      // Ctrl-C must leave time to delete the samples, and under npm it arrives twice.
      const interruption = new AbortController();
      for (const event of ['SIGINT', 'SIGTERM']) process.on(event, () => interruption.abort());
      const { signal } = interruption;
      return checkSampleMessages(channel, Date.now(), {
        signal,
        ask: (question) => askOperator(question, signal),
      });
    },
  };
}

function checkSettingsFile(): HealthCheckResult[] {
  if (!SETTINGS_FILE) return [];
  if (!existsSync(SETTINGS_FILE))
    return [createHealthOkResult(`There is no settings file at ${SETTINGS_FILE}.`)];
  return [
    createHealthOkResult(`Read ${SETTINGS_FILE}.`),
    ...describeOverriddenSettings(SETTINGS_FILE).map((message) => createHealthWarningResult(message)),
  ];
}

/** Resolves to undefined if there is no terminal, or the operator cancels. */
async function askOperator(message: string, signal: AbortSignal): Promise<boolean | undefined> {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return undefined;
  const { confirm, isCancel } = await import('@clack/prompts');
  const answer = await confirm({ message, signal, active: 'Yes, delete them', inactive: 'No, keep them' });
  return isCancel(answer) ? undefined : answer;
}

/** Lists the channels that have a schedule, where the bot needs permission to post unprompted. */
async function listScheduledChannels(store: Store | undefined, platform: Platform) {
  const schedules = ((await store?.schedules.listActive()) ?? []).filter(
    ({ owner, channelRef }) => owner === undefined && channelRef.platform === platform,
  );
  return [
    ...new Map(
      schedules.map(({ channelRef }) => [`${channelRef.workspaceId} ${channelRef.channel}`, channelRef]),
    ).values(),
  ];
}

/** @throws Error with the message that would stop the next start, if the secret's key is missing. */
async function* checkCookieSecret(stored: string | undefined, config: AppConfig): HealthCheck {
  if (
    stored &&
    decodeCookieSecret(stored, { secretKey: config.SECRET_KEY, fallbackKey: config.SECRET_KEY_FALLBACK })
      .secret
  )
    yield createHealthOkResult('The cookie secret is readable.');
}

function* listConfiguredPlatforms(config: AppConfig): Generator<ConfiguredPlatform> {
  const log = createLogger(config, () => {});
  const { DISCORD_TOKEN: token, SLACK_BOT_TOKEN: botToken } = config;
  yield {
    name: 'web app',
    examine: async (store) => checkCookieSecret(await store?.webChat.getSecret(), config),
  };
  if (token)
    yield {
      name: 'Discord',
      url: config.DISCORD_API_URL ?? 'https://discord.com/api',
      async examine(store) {
        const { checkDiscordHealth } = await import('../../adapters/discord/doctor.ts');
        const { DISCORD_API_URL: apiUrl, DISCORD_GUILD_ID: guildId } = config;
        const shards = parseShardRange(config.DISCORD_SHARDS);
        return checkDiscordHealth(
          { log, token, apiUrl, guildId, shards },
          await listScheduledChannels(store, 'discord'),
        );
      },
      async openSampleChannel({ channel }) {
        const { openDiscordSampleChannel } = await import('../../adapters/discord/sample-channel.ts');
        return openDiscordSampleChannel({ log, token, apiUrl: config.DISCORD_API_URL }, channel);
      },
    };
  const getSlackSettings = (store: Store | undefined) => {
    const { SECRET_KEY: secretKey = '', SECRET_KEY_FALLBACK: fallbackKey } = config;
    const multiWorkspace = botToken
      ? undefined
      : { secretKey, fallbackKey, installations: store?.installations };
    return { log, apiUrl: config.SLACK_API_URL, botToken, appToken: config.SLACK_APP_TOKEN, multiWorkspace };
  };
  if (botToken || config.SLACK_CLIENT_ID)
    yield {
      name: 'Slack',
      url: config.SLACK_API_URL ?? 'https://slack.com/api/',
      async examine(store) {
        const { checkSlackHealth } = await import('../../adapters/slack/doctor.ts');
        return checkSlackHealth(getSlackSettings(store), await listScheduledChannels(store, 'slack'));
      },
      async openSampleChannel(target, store) {
        const { openSlackSampleChannel } = await import('../../adapters/slack/sample-channel.ts');
        return openSlackSampleChannel(getSlackSettings(store), target);
      },
    };
}
