import { dirname, resolve } from 'node:path';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import * as z from 'zod';
import { expandHomePath } from '../../bin/home-path.mjs';
import { ConfigError } from './config-error.ts';

/**
 * The environment is read and validated once. A missing or malformed value stops startup with one line that
 * names it. Values are never echoed, because they may be secrets.
 */
const LOG_LEVELS = ['fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent'] as const;
const createUrlSchema = (description: string, suffix: string) =>
  z
    .string()
    .refine(
      (v) => /^https?:\/\/[^\s]+$/.test(v) && v.endsWith(suffix),
      `must be ${description} that ends in ${suffix}`,
    );

const secretKeySchema = z
  .string()
  .min(32, 'must be at least 32 random characters; generate one with `openssl rand -hex 32`');

const MODEL_PROVIDERS = ['openai', 'anthropic', 'google', 'openai-compatible'] as const;
export type ModelProvider = (typeof MODEL_PROVIDERS)[number];

const HOSTED_MODEL_URLS: Readonly<Partial<Record<ModelProvider, string>>> = {
  openai: 'https://api.openai.com/v1',
  anthropic: 'https://api.anthropic.com/v1',
  google: 'https://generativelanguage.googleapis.com/v1beta',
};

const REASONING_EFFORTS = ['none', 'low', 'medium', 'high'] as const;
export type ReasoningEffort = (typeof REASONING_EFFORTS)[number];

const modelTimeoutSchema = z
  .string()
  .regex(/^[1-9]\d{2,5}$/, 'must be a whole number of milliseconds from 100 to 999999')
  .transform(Number);

const tokenCapSchema = z
  .string()
  .regex(/^[1-9]\d{0,11}$/, 'must be a positive whole number of tokens, such as 500000')
  .transform(Number);

const settingsSchema = z.object({
  DISCORD_TOKEN: z.string().optional(),
  DISCORD_API_URL: createUrlSchema('an http(s) URL', '/api').optional(),
  DISCORD_GUILD_ID: z
    .string()
    .regex(/^\d{15,21}$/, 'must be a server ID of 15 to 21 digits')
    .optional(),
  DISCORD_SHARDS: z
    .string()
    .regex(/^(auto|\d+(-\d+)?\/\d+)$/, 'must be auto, or a shard range and total such as 0-3/16')
    .optional(),
  SLACK_BOT_TOKEN: z.string().startsWith('xoxb-', 'must be a bot token, which begins with xoxb-').optional(),
  SLACK_APP_TOKEN: z
    .string()
    .startsWith('xapp-', 'must be an app-level token, which begins with xapp-')
    .optional(),
  SLACK_SIGNING_SECRET: z.string().optional(),
  SLACK_CLIENT_ID: z.string().optional(),
  SLACK_CLIENT_SECRET: z.string().optional(),
  SLACK_API_URL: createUrlSchema('an http(s) URL', '/api/').optional(),
  ALLOWED_WORKSPACES: z
    .string()
    .transform((list) => list.split(',').map((id) => id.trim()))
    .refine(
      (ids) => ids.every((id) => /^(\d{15,21}|T[A-Z0-9]{2,})$/.test(id)),
      'must be Discord server IDs or Slack workspace IDs, separated by commas, such as 123456789012345678,T0123ABCD',
    )
    .optional(),
  DATABASE_URL: z
    .string()
    .regex(/^(file:.+|postgres(ql)?:\/\/.+)$/, 'must be file:PATH or postgres://…')
    .transform((url) => url.replace(/(?<=^file:).+/, expandHomePath))
    .default('file:./data/quorum.db'),
  SECRET_KEY: secretKeySchema.optional(),
  SECRET_KEY_FALLBACK: z
    .string()
    .regex(/^(lost|.{32,})$/s, 'must be the other key in a SECRET_KEY rotation, or the word `lost`')
    .optional(),
  PUBLIC_URL: z
    .string()
    .regex(/^https?:\/\/[^\s?#@]{1,200}$/, 'must be the public http(s) URL of the bot')
    .optional(),
  HOST: z.string().default('127.0.0.1'),
  PORT: z.coerce
    .number()
    .int('must be a port from 0 to 65535')
    .min(0, 'must be a port from 0 to 65535')
    .max(65535, 'must be a port from 0 to 65535')
    .default(3000),
  WEB_TOKEN: z.string().min(8, 'must have at least 8 characters').optional(),
  METRICS_TOKEN: z.string().min(16, 'must have at least 16 characters').optional(),
  DRAIN_SECONDS: z
    .string()
    .regex(/^\d{1,3}$/, 'must be a whole number of seconds from 0 to 999')
    .transform(Number)
    .default(0),
  MODEL_PROVIDER: z.enum(MODEL_PROVIDERS, `must be one of ${MODEL_PROVIDERS.join(', ')}`).optional(),
  MODEL_URL: z
    .string()
    .regex(/^https?:\/\/\S+$/, 'must be the http(s) URL of the model’s endpoint, often ending in /v1')
    .optional(),
  MODEL_NAME: z.string().optional(),
  MODEL_KEY: z.string().optional(),
  MODEL_REASONING: z.enum(REASONING_EFFORTS, `must be one of ${REASONING_EFFORTS.join(', ')}`).optional(),
  MODEL_TIMEOUT_MS: modelTimeoutSchema.optional(),
  MODEL_INTERVIEWS: z.enum(['on', 'off'], 'must be on or off').default('off'),
  MODEL_TURN_TIMEOUT_MS: modelTimeoutSchema.optional(),
  MODEL_TOKENS_PER_INTERVIEW: tokenCapSchema.default(1_000_000),
  MODEL_TOKENS_PER_MEMBER: tokenCapSchema.optional(),
  // docs/setup/language-model.md derives this, and a member's fifth of it, from the size of an interview.
  MODEL_TOKENS_PER_DAY: tokenCapSchema.default(10_000_000),
  EMBEDDING_MODEL_DIR: z.string().transform(expandHomePath).optional(),
  HF_ENDPOINT: z
    .url({ protocol: /^https?$/, error: 'must be the http(s) URL of Hugging Face or of a mirror' })
    .default('https://huggingface.co'),
  LOG_LEVEL: z.enum(LOG_LEVELS, `must be one of ${LOG_LEVELS.join(', ')}`).default('info'),
});

export const SETTING_NAMES: readonly string[] = Object.keys(settingsSchema.shape);

/** These two are not settings. They come from bin/quorum.mjs and from systemd. */
const environmentSchema = settingsSchema.extend({
  QUORUM_SETTINGS_FILE: z.string().optional(),
  JOURNAL_STREAM: z.string().optional(),
});

export type AppConfig = z.infer<typeof environmentSchema>;

/**
 * Validates environment variables and applies their defaults.
 * @throws ConfigError naming the first variable that is missing or malformed.
 */
export function readConfig(env: Readonly<Record<string, string | undefined>>): AppConfig {
  // An empty value in an .env file means “not set”.
  const nonEmpty = Object.fromEntries(
    Object.entries(env).filter(([, value]) => value !== undefined && value !== ''),
  );
  const parsed = environmentSchema.safeParse(nonEmpty);
  if (!parsed.success) {
    const issue = getElementOrThrow(parsed.error.issues, 0);
    throw new ConfigError(
      `${String(issue.path[0])} ${issue.code === 'invalid_type' ? 'must be a port from 0 to 65535' : issue.message}.`,
    );
  }
  const config = parsed.data;
  validateSlackConfig(config);
  validateModelConfig(config);
  if (!isLoopbackHost(config.HOST) && !config.WEB_TOKEN)
    throw new ConfigError('WEB_TOKEN is missing. It is required when HOST is not a loopback address.');
  parseShardRange(config.DISCORD_SHARDS);
  return config;
}

/** Returns the address at which a program on this machine reaches the web app. */
export function getLocalUrl({ HOST, PORT }: AppConfig): string {
  const host = HOST.replace(/^\[|\]$/g, '').replace(/^(0\.0\.0\.0|::)$/, 'localhost');
  return `http://${host.includes(':') ? `[${host}]` : host}:${PORT}`;
}

function validateModelConfig(config: AppConfig): void {
  const { MODEL_PROVIDER: provider, MODEL_URL: url } = config;
  if ((provider || url) && !config.MODEL_NAME)
    throw new ConfigError(
      `${provider ? 'MODEL_PROVIDER' : 'MODEL_URL'} requires MODEL_NAME, the name of the model to use.`,
    );
  if (provider === 'openai-compatible' && !url)
    throw new ConfigError('MODEL_PROVIDER requires MODEL_URL for an OpenAI-compatible server.');
  if (provider && !url && !config.MODEL_KEY)
    throw new ConfigError('MODEL_PROVIDER requires MODEL_KEY. Quorum reads the key from no other variable.');
  if (config.MODEL_INTERVIEWS === 'on' && !provider && !url)
    throw new ConfigError(
      'MODEL_INTERVIEWS requires MODEL_URL or MODEL_PROVIDER, to choose the model that conducts them.',
    );
}

/** Returns the language model's endpoint, or undefined if none is configured. */
export function getLanguageModelEndpoint(config: AppConfig) {
  const { MODEL_PROVIDER: provider = 'openai-compatible', MODEL_NAME: modelName } = config;
  const url = config.MODEL_URL ?? HOSTED_MODEL_URLS[provider];
  if (!url || !modelName) return undefined;
  return {
    provider,
    url,
    modelName,
    apiKey: config.MODEL_KEY,
    reasoning: config.MODEL_REASONING,
    timeoutMs: config.MODEL_TIMEOUT_MS,
  };
}

export type LanguageModelSettings = NonNullable<ReturnType<typeof getLanguageModelSettings>>;

/** Returns undefined if there is no language model. `turnEndpoint` has the time limit of a turn with tool calls. */
export function getLanguageModelSettings(config: AppConfig) {
  const endpoint = getLanguageModelEndpoint(config);
  if (!endpoint) return undefined;
  return {
    endpoint,
    turnEndpoint: { ...endpoint, timeoutMs: config.MODEL_TURN_TIMEOUT_MS },
    isInterviewer: config.MODEL_INTERVIEWS === 'on',
    caps: {
      perDay: config.MODEL_TOKENS_PER_DAY,
      perMember: config.MODEL_TOKENS_PER_MEMBER ?? Math.ceil(config.MODEL_TOKENS_PER_DAY / 5),
      perInterview: config.MODEL_TOKENS_PER_INTERVIEW,
    },
  };
}

const SLACK_OAUTH_SETTINGS = [
  ['SLACK_CLIENT_ID', 'you can find it under Basic Information in the app’s settings'],
  ['SLACK_CLIENT_SECRET', 'you can find it under Basic Information in the app’s settings'],
  ['SECRET_KEY', 'it encrypts workspace tokens, and you can generate one with `openssl rand -hex 32`'],
  ['PUBLIC_URL', 'it is the https URL that Slack redirects to after installation'],
] as const;

function validateSlackConfig(config: AppConfig): void {
  if (config.SLACK_CLIENT_ID || config.SLACK_CLIENT_SECRET) {
    if (config.SLACK_BOT_TOKEN)
      throw new ConfigError(
        'Set either SLACK_BOT_TOKEN (one workspace) or SLACK_CLIENT_ID and SLACK_CLIENT_SECRET (multiple workspaces), not both. To switch, reinstall at /slack/install; the workspace keeps its data.',
      );
    for (const [name, hint] of SLACK_OAUTH_SETTINGS)
      if (!config[name])
        throw new ConfigError(`${name} is missing. Slack workspaces need it to install the bot: ${hint}.`);
    const publicUrl = URL.parse(requireDefined(config.PUBLIC_URL, 'PUBLIC_URL'));
    if (publicUrl?.protocol !== 'https:' && !isLoopbackHost(publicUrl?.hostname ?? ''))
      throw new ConfigError('PUBLIC_URL must be an https URL, because Slack only redirects to https.');
  }
  const credentialName = (['SLACK_BOT_TOKEN', 'SLACK_CLIENT_ID'] as const).find((name) => config[name]);
  const transport = config.SLACK_APP_TOKEN || config.SLACK_SIGNING_SECRET;
  if (credentialName && !transport)
    throw new ConfigError(
      `${credentialName} requires SLACK_APP_TOKEN (Socket Mode) or SLACK_SIGNING_SECRET (HTTP).`,
    );
  if (!credentialName && transport)
    throw new ConfigError(
      'SLACK_BOT_TOKEN is missing. SLACK_APP_TOKEN and SLACK_SIGNING_SECRET require either it or SLACK_CLIENT_ID.',
    );
}

export const getSecretKeys = (config: AppConfig) => ({
  secretKey: config.SECRET_KEY,
  fallbackKey: config.SECRET_KEY_FALLBACK,
});

/** Returns the folder for data files: the folder of a SQLite database, or `./data` with Postgres. */
export const getDataFolder = (databaseUrl: string): string =>
  databaseUrl.startsWith('file:') ? dirname(resolve(databaseUrl.slice('file:'.length))) : resolve('data');

/** Returns the absolute path of the local model's folder, which need not exist. */
export const getEmbeddingModelFolder = (config: AppConfig): string =>
  resolve(config.EMBEDDING_MODEL_DIR ?? resolve(getDataFolder(config.DATABASE_URL), 'model'));

export const isLoopbackHost = (host: string) => /^(127(\.\d{1,3}){3}|localhost|::1|\[::1\])$/.test(host);

/**
 * Parses a Discord shard range such as `0-3/16`. Returns `undefined` for `auto`, which is the default.
 * @throws ConfigError if the range is invalid.
 */
export function parseShardRange(
  text: string | undefined,
): { from: number; to: number; total: number } | undefined {
  if (text === undefined || text === 'auto') return undefined;
  const [range = '', count = ''] = text.split('/');
  const [first = '', last = first] = range.split('-');
  const [from, to, total] = [Number(first), Number(last), Number(count)];
  if (!(from <= to && to < total))
    throw new ConfigError(
      'DISCORD_SHARDS must be an ascending range of shard numbers below the total, such as 0-3/16.',
    );
  if (total > 1000)
    throw new ConfigError(
      'DISCORD_SHARDS must have a total of at most 1000 shards. Each shard handles up to 2,500 servers.',
    );
  return { from, to, total };
}
