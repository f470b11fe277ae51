/** `quorum setup` asks for a platform's tokens and a language model, checks them, and saves them in the settings file. */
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
import { configurePrompts, createDialog } from './setup/dialog.ts';
import { offerLanguageModel } from './setup/language-model.ts';

interface PlatformSetup {
  readonly settings: Readonly<Record<string, string>>;
  /** What to do once Quorum is running. */
  readonly nextStep?: string;
}

const DETAILS = `
Asks for a Discord or Slack token, checks it, and saves it in .env in Quorum's home folder, where only you can read it.
Then it offers to add a language model, which it tests first. For the web app alone, it asks only about the model.
Other settings and comments stay. Run it again to add the other platform, or to replace a token or the model.
It needs a terminal.`;

const SLACK_MANIFEST_FILE = join(projectRoot, 'adapters/slack/manifest.yaml');
/** This is the web app's icon, with room for Discord's circular crop. Slack takes a square of 512 to 2,000 pixels. */
const ICON_FILE = join(projectRoot, 'assets/bot-icon.png');
const CHECK_TIMEOUT_MS = 20_000;

const platformDialog = createDialog('Canceled. Nothing was saved.');

export function configureCliCommand(command: Command): void {
  command.addHelpText('after', DETAILS).action(runSetup);
}

async function runSetup(): Promise<void> {
  const { HOST, WEB_TOKEN, DISCORD_API_URL, SLACK_API_URL } = process.env;
  const hasPlatform = ['DISCORD_TOKEN', 'SLACK_BOT_TOKEN', 'SLACK_CLIENT_ID'].some(
    (name) => process.env[name],
  );
  // The container image listens on every interface, so it can't start without an access token.
  const needsWebToken = HOST && !isLoopbackHost(HOST) && !WEB_TOKEN;
  if (!process.stdin.isTTY || !process.stdout.isTTY)
    throw new UsageError(
      `Setup needs a terminal. Without one, set DISCORD_TOKEN, or SLACK_BOT_TOKEN and SLACK_APP_TOKEN, in ${SETTINGS_FILE ?? '.env'} or in the environment.${needsWebToken ? ' Also set WEB_TOKEN to a long random string.' : ''} Slack's manifest is ${SLACK_MANIFEST_FILE}. For a language model, see docs/setup/language-model.md.`,
    );
  if (!SETTINGS_FILE) throw new UsageError('Run setup through bin/quorum.mjs, which finds the home folder.');
  // The other settings are checked at the end, because a malformed token may be the reason for this run.
  const config = readConfig({ DISCORD_API_URL, SLACK_API_URL });

  configurePrompts();
  prompts.intro('Set up Quorum');
  const setUpPlatform = await platformDialog.ask(
    prompts.select({
      message: 'Where does your group meet?',
      options: [
        { label: 'Discord', value: setUpDiscord },
        { label: 'Slack', value: setUpSlack },
        hasPlatform
          ? { label: 'Keep that as it is, and go on to the language model', value: keepPlatforms }
          : { label: 'Only in the web app', value: setUpWebApp },
      ],
    }),
  );
  const platform = await setUpPlatform(config);
  const settings = { ...platform.settings };
  if (needsWebToken) settings.WEB_TOKEN = randomBytes(32).toString('hex');
  // These are saved first, so that nothing in the model's step can lose them.
  saveAndReport(SETTINGS_FILE, settings);
  if (needsWebToken) prompts.log.info('The web app will ask for WEB_TOKEN, which you can read in that file.');

  const file = SETTINGS_FILE;
  const modelDialog = createDialog('Canceled. No language model was saved.', () => {
    if (Object.keys(settings).length > 0) showNextSteps(file, settings, platform);
  });
  const modelSettings = await offerLanguageModel(modelDialog);
  saveAndReport(file, modelSettings);
  showNextSteps(file, { ...settings, ...modelSettings }, platform);
  // An abandoned check that is waiting out a rate limit would otherwise keep the process alive.
  process.stdout.write('', () => process.exit());
}

function saveAndReport(file: string, settings: Readonly<Record<string, string>>): void {
  const names = Object.keys(settings).filter((name) => settings[name]);
  if (names.length === 0) return;
  saveSettings(file, settings);
  prompts.log.success(`Saved ${names.join(', ')} in ${file}.`);
}

function showNextSteps(
  file: string,
  saved: Readonly<Record<string, string>>,
  { nextStep }: PlatformSetup,
): void {
  for (const warning of describeOverriddenSettings(file, Object.keys(saved))) prompts.log.warn(warning);
  try {
    readConfig({ ...process.env, ...saved });
  } catch (error) {
    prompts.log.warn(`Quorum won't start until you fix another setting: ${(error as Error).message}`);
  }
  prompts.outro(`Start Quorum with ${describeStartCommand()}, or restart it if it is running.`);
  if (nextStep) writeOutput(nextStep);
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

async function keepPlatforms(): Promise<PlatformSetup> {
  return { settings: {} };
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
    const token = (await platformDialog.ask(prompts.password({ message })))?.trim() || current || '';
    if (!/^[\w.-]+$/.test(token)) {
      prompts.log.error('Enter the token alone, without spaces or quotation marks. Ctrl-C cancels.');
      continue;
    }
    const verified = await platformDialog.showProgress('Checking the token', async (spinner) => {
      try {
        const result = await waitForCheck(verify(token));
        spinner.stop('The token works.');
        return { token, result };
      } catch (error) {
        spinner.error(redactSecrets((error as Error).message, [token]));
        return undefined;
      }
    });
    if (verified) return verified;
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

function describeStartCommand(): string {
  if (!IS_INSTALLED_PACKAGE) return '`npm start`';
  const isInContainer = ['/.dockerenv', '/run/.containerenv'].some((marker) => existsSync(marker));
  return isInContainer ? '`docker compose up -d` (without Compose, `quorum start`)' : '`quorum start`';
}
