/** `quorum setup` asks for a platform's tokens, checks them, and saves them in the settings file. */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as prompts from '@clack/prompts';
import type { Command } from '@commander-js/extra-typings';
import { parse } from 'yaml';
import { projectRoot } from '../infra/content-loader.ts';
import { IS_INSTALLED_PACKAGE } from '../infra/installation.ts';
import { createLogger } from '../infra/ops/log.ts';
import { NOTICEABLE_WAIT_MS, watchLongRateLimits } from '../infra/ops/long-rate-limits.ts';
import { redactSecrets } from '../infra/ops/redact.ts';
import { type AppConfig, isLoopbackHost, readConfig } from '../lib/config.ts';
import { readTextFile } from '../lib/text-file.ts';
import { UsageError, writeOutput } from './command-line.ts';
import { describeOverriddenSettings, SETTINGS_FILE, saveSettings } from './settings-file.ts';

interface PlatformSetup {
  readonly settings: Readonly<Record<string, string>>;
  /** What to do once Quorum is running. */
  readonly nextStep: string;
}

const DETAILS = `
Asks for a Discord or Slack token, checks it, and saves it in .env in Quorum's home folder, where only you can read it.
Other settings and comments stay. Run it again to add the other platform or to replace a token. It needs a terminal.`;

const SLACK_MANIFEST_FILE = join(projectRoot, 'adapters/slack/manifest.yaml');
/** This is the web app's icon, with room for Discord's circular crop. Slack takes a square of 512 to 2,000 pixels. */
const ICON_FILE = join(projectRoot, 'assets/bot-icon.png');
const CHECK_TIMEOUT_MS = 20_000;
const CANCEL_MESSAGE = 'Canceled. Nothing was saved.';
/** Shells report this status for Ctrl-C. It keeps `quorum setup && quorum start` from going on. */
const EXIT_CANCELED = 130;

export function configureCliCommand(command: Command): void {
  command.addHelpText('after', DETAILS).action(runSetup);
}

async function runSetup(): Promise<void> {
  const { HOST, WEB_TOKEN, DISCORD_API_URL, SLACK_API_URL } = process.env;
  // The container image listens on every interface, so it can't start without an access token.
  const needsWebToken = HOST && !isLoopbackHost(HOST) && !WEB_TOKEN;
  if (!process.stdin.isTTY || !process.stdout.isTTY)
    throw new UsageError(
      `Setup needs a terminal. Without one, set DISCORD_TOKEN, or SLACK_BOT_TOKEN and SLACK_APP_TOKEN, in ${SETTINGS_FILE ?? '.env'} or in the environment.${needsWebToken ? ' Also set WEB_TOKEN to a long random string.' : ''} Slack's manifest is ${SLACK_MANIFEST_FILE}.`,
    );
  if (!SETTINGS_FILE) throw new UsageError('Run setup through bin/quorum.mjs, which finds the home folder.');
  // The other settings are checked at the end, because a malformed token may be the reason for this run.
  const config = readConfig({ DISCORD_API_URL, SLACK_API_URL });

  configurePrompts();
  prompts.intro('Set up Quorum');
  const setUpPlatform = await ask(
    prompts.select({
      message: 'Where does your group meet?',
      options: [
        { label: 'Discord', value: setUpDiscord },
        { label: 'Slack', value: setUpSlack },
        ...(needsWebToken ? [{ label: 'Only in the web app', value: setUpWebApp }] : []),
      ],
    }),
  );
  const platform = await setUpPlatform(config);
  const settings = { ...platform.settings };
  if (needsWebToken) settings.WEB_TOKEN = randomBytes(32).toString('hex');
  saveSettings(SETTINGS_FILE, settings);
  prompts.log.success(`Saved ${Object.keys(settings).join(', ')} in ${SETTINGS_FILE}.`);
  if (needsWebToken) prompts.log.info('The web app will ask for WEB_TOKEN, which you can read in that file.');
  for (const warning of describeOverriddenSettings(SETTINGS_FILE)) prompts.log.warn(warning);
  try {
    readConfig({ ...process.env, ...settings });
  } catch (error) {
    prompts.log.warn(`Quorum won't start until you fix another setting: ${(error as Error).message}`);
  }
  prompts.outro(`Start Quorum with ${describeStartCommand()}, or restart it if it is running.`);
  writeOutput(platform.nextStep);
  // An abandoned check that is waiting out a rate limit would otherwise keep the process alive.
  process.stdout.write('', () => process.exit());
}

async function setUpDiscord(config: AppConfig): Promise<PlatformSetup> {
  prompts.log.info(
    'Create an application at https://discord.com/developers/applications.\nUnder Bot, turn on Message Content Intent, and press Reset Token.',
  );
  const { token, result } = await askForToken('DISCORD_TOKEN', 'Paste the bot token', async (token) => {
    const { verifyDiscordToken } = await import('../../adapters/discord/setup.ts');
    return verifyDiscordToken({ token, apiUrl: config.DISCORD_API_URL, log: createLogger(config, () => {}) });
  });
  if (!result.canReadMessages)
    prompts.log.warn('To let Quorum read interview threads, turn on Message Content Intent under Bot.');
  prompts.log.info(`To give the bot its icon, upload this file under Bot:\n${ICON_FILE}`);
  return {
    settings: { DISCORD_TOKEN: token },
    nextStep: `Then add it to your server with this link, and press Set up under its greeting:\n${result.installUrl}`,
  };
}

async function setUpSlack(config: AppConfig): Promise<PlatformSetup> {
  const { SLACK_CLIENT_ID, SLACK_SIGNING_SECRET, SLACK_APP_TOKEN } = process.env;
  if (SLACK_CLIENT_ID)
    throw new UsageError(
      'SLACK_CLIENT_ID is set, so workspaces install Quorum at /slack/install and need no token here. See docs/setup/slack.md.',
    );
  // Slack takes JSON or YAML, and this is valid as both. It has no frame around it, so that it can be copied.
  writeOutput(`\n${JSON.stringify(parse(readTextFile(SLACK_MANIFEST_FILE)), null, 2)}\n\n`);
  prompts.log.info(
    'If you have no app yet, open https://api.slack.com/apps?new_app=1,\nchoose From a manifest, and paste the manifest above.\nUnder Install App, install it in your workspace.',
  );
  const options = { apiUrl: config.SLACK_API_URL, log: createLogger(config, () => {}) };
  // The client loads during the check, because the terminal would show a token that is pasted before the prompt opens.
  const loadChecks = () => import('../../adapters/slack/doctor.ts');
  const bot = await askForToken('SLACK_BOT_TOKEN', 'Paste the Bot User OAuth Token', async (token) => {
    if (!token.startsWith('xoxb-')) throw new Error('A bot token begins with `xoxb-`.');
    return (await loadChecks()).verifySlackBotToken(token, options);
  });
  if (bot.result.missingScopes.length > 0)
    prompts.log.warn(
      `The app lacks ${bot.result.missingScopes.join(', ')}. Paste the manifest under App Manifest, and reinstall the app.`,
    );
  const settings: Record<string, string> = { SLACK_BOT_TOKEN: bot.token };
  // An app-level token would switch an installation that uses HTTP to Socket Mode.
  if (SLACK_APP_TOKEN || !SLACK_SIGNING_SECRET) {
    prompts.log.info(
      'Under Basic Information, generate an app-level token with the connections:write scope.',
    );
    const app = await askForToken('SLACK_APP_TOKEN', 'Paste the app-level token', async (token) => {
      if (!token.startsWith('xapp-')) throw new Error('An app-level token begins with `xapp-`.');
      await (await loadChecks()).verifySlackAppToken(token, options);
    });
    settings.SLACK_APP_TOKEN = app.token;
  }
  prompts.log.info(
    `To give the bot its icon, upload this file under Basic Information > Display Information:\n${ICON_FILE}`,
  );
  return {
    settings,
    nextStep: `Then type /invite @${bot.result.name} in your group's channel, and press Set up under its greeting.`,
  };
}

async function setUpWebApp(): Promise<PlatformSetup> {
  return { settings: {}, nextStep: 'Then open the web app, and pick a name.' };
}

/**
 * Asks until a token passes. An empty answer stands for the current value of the variable `name`, if it has one.
 *
 * @param verify Throws an error that tells the person what is wrong with the token.
 */
async function askForToken<T>(name: string, question: string, verify: (token: string) => Promise<T>) {
  const current = process.env[name];
  const message = current ? `${question}, or press Enter to keep the current one` : question;
  for (;;) {
    const token = (await ask(prompts.password({ message })))?.trim() || current || '';
    if (!/^[\w.-]+$/.test(token)) {
      prompts.log.error('Enter the token alone, without spaces or quotation marks. Ctrl-C cancels.');
      continue;
    }
    // On Ctrl-C, the spinner ends the process itself, with status 0.
    const markCanceled = () => {
      process.exitCode = EXIT_CANCELED;
    };
    process.once('exit', markCanceled);
    const spinner = prompts.spinner({ cancelMessage: CANCEL_MESSAGE });
    spinner.start('Checking the token');
    try {
      const result = await waitForCheck(verify(token));
      spinner.stop('The token works.');
      return { token, result };
    } catch (error) {
      spinner.error(redactSecrets((error as Error).message, [token]));
    } finally {
      process.off('exit', markCanceled);
    }
  }
}

/** Rejects with the reason if a check is held up. The platforms' clients would wait for as long as they are told to. */
function waitForCheck<T>(check: Promise<T>): Promise<T> {
  const { promise: delayed, reject } = Promise.withResolvers<never>();
  const giveUp = (reason: string) =>
    reject(new Error(`${reason} The token wasn't checked. Try again later, or press Ctrl-C to cancel.`));
  const stopWatching = watchLongRateLimits(giveUp, NOTICEABLE_WAIT_MS);
  const timer = setTimeout(
    giveUp,
    CHECK_TIMEOUT_MS,
    `There was no answer in ${CHECK_TIMEOUT_MS / 1000} seconds.`,
  );
  return Promise.race([check, delayed]).finally(() => {
    stopWatching();
    clearTimeout(timer);
  });
}

/** Returns a prompt's answer, or ends the process if the person cancels. */
async function ask<T>(prompt: Promise<T | typeof prompts.CANCEL_SYMBOL>): Promise<T> {
  const answer = await prompt;
  if (!prompts.isCancel(answer)) return answer;
  prompts.cancel(CANCEL_MESSAGE);
  process.exit(EXIT_CANCELED);
}

function configurePrompts(): void {
  // Ctrl-D would otherwise close the input and leave the prompt unanswered.
  prompts.updateSettings({ aliases: { '\x04': 'cancel' } });
  // A pseudo-terminal can report a size of zero, at which the prompts wrap after every letter.
  process.stdout.columns ||= 80;
  process.stdout.rows ||= 24;
}

function describeStartCommand(): string {
  if (!IS_INSTALLED_PACKAGE) return '`npm start`';
  const isInContainer = ['/.dockerenv', '/run/.containerenv'].some((marker) => existsSync(marker));
  return isInContainer ? '`docker compose up -d` (without Compose, `quorum start`)' : '`quorum start`';
}
