import { MINUTE_MS } from '@quorum/util';
import { PLATFORM_TRAITS } from '../../src/chat/platforms.ts';

/**
 * Discord's limits, with their sources. Lengths are in characters. We count UTF-16 code units, which never
 * gives a lower count than Discord's.
 */
export const DISCORD_LIMITS = {
  /**
   * The calls per second for one bot. See
   * https://docs.discord.com/developers/topics/rate-limits#global-rate-limit.
   */
  perSecond: 50,
  /** https://docs.discord.com/developers/events/gateway#session-start-limit-object */
  identifyMs: 5_000,
  /** The text of a plain message. See https://docs.discord.com/developers/resources/message#create-message. */
  text: 2000,
  /**
   * The text of all of a message's components together. The reference omits this limit, but Discord enforces it with
   * `COMPONENT_DISPLAYABLE_TEXT_SIZE_EXCEEDED`.
   */
  componentText: 4000,
  /** This counts each row and each button in it. See https://docs.discord.com/developers/components/reference. */
  components: 40,
  files: 10,
  /**
   * The size of one file on a server without boosts. See
   * https://docs.discord.com/developers/reference#uploading-files.
   */
  fileBytes: 20 * 1024 * 1024,
  /** https://docs.discord.com/developers/resources/message#attachment-object */
  altText: 1024,
  nonce: 25,
  /** https://docs.discord.com/developers/resources/message#allowed-mentions-object */
  mentions: 100,
  /** The action rows of a plain message. */
  rows: 5,
  /** https://docs.discord.com/developers/components/reference#action-row */
  buttonsInRow: 5,
  /** https://docs.discord.com/developers/components/reference#anatomy-of-a-component */
  customId: 100,
  /** https://docs.discord.com/developers/components/reference#button */
  buttonLabel: 80,
  /** https://docs.discord.com/developers/components/reference#string-select */
  options: 25,
  optionText: 100,
  placeholder: 150,
  /** https://docs.discord.com/developers/interactions/receiving-and-responding#interaction-response-object-modal */
  formTitle: 45,
  formParts: 5,
  /** https://docs.discord.com/developers/components/reference#text-display */
  formText: 4000,
  /** https://docs.discord.com/developers/components/reference#label */
  fieldLabel: 45,
  fieldHint: 100,
  /** https://docs.discord.com/developers/components/reference#text-input */
  fieldValue: PLATFORM_TRAITS.discord.maxFieldLength,
  /** https://docs.discord.com/developers/interactions/application-commands#application-command-object */
  commandSummary: 100,
  choices: 25,
  choiceText: 100,
  /** https://docs.discord.com/developers/resources/channel#start-thread-from-message */
  threadTitle: 100,
  /** Discord archives a thread after this many minutes of inactivity. */
  threadArchiveMinutes: 1440,
  /** https://docs.discord.com/developers/resources/message#get-channel-messages */
  history: 100,
  /**
   * How long an interaction token is valid, minus a 30-second margin. See
   * https://docs.discord.com/developers/interactions/receiving-and-responding#followup-messages.
   */
  tokenMs: 15 * MINUTE_MS - 30_000,
  /**
   * An interaction must be acknowledged within three seconds, which allows two hedged requests at this interval.
   * Later retries, up to `acknowledgeMs` in total, only reveal whether an earlier request succeeded.
   */
  hedgeDelayMs: 1_300,
  acknowledgeHedges: 2,
  acknowledgeMs: 10_000,
  /** Our own timeout for the typing indicator, which would otherwise linger after the reply. */
  typingTimeoutMs: 900,
  /** The typing indicator expires after ten seconds, so it is renewed this often. */
  typingIntervalMs: 8_000,
  /** Autocomplete gives up after this long, to stay within the three-second deadline. */
  completionMs: 2_500,
  /** Our own limit on how long to wait for the gateway to echo a message whose HTTP response was lost. */
  echoTimeoutMs: 1_000,
  /** Our own minimum interval between edits of a progress message. */
  progressIntervalMs: 1_500,
  followUpAttempts: 5,
  /** https://docs.discord.com/developers/reference#file-type-filtering */
  fileTypes: 10,
  /** Our own timeout for downloading an attachment. */
  downloadTimeoutMs: 10_000,
} as const;

/**
 * The Discord error codes that this adapter handles. See
 * https://docs.discord.com/developers/topics/opcodes-and-status-codes#json.
 */
export const DISCORD_ERROR_CODES = {
  unknownChannel: 10003,
  unknownGuild: 10004,
  unknownMember: 10007,
  unknownMessage: 10008,
  unknownUser: 10013,
  unknownWebhook: 10015,
  unknownInteraction: 10062,
  alreadyAcknowledged: 40060,
  /** An interaction allows only five follow-ups if the bot is installed for the user but not the server. */
  tooManyFollowUps: 40094,
  missingAccess: 50001,
  cannotMessagePerson: 50007,
  missingPermissions: 50013,
  wrongChannelType: 50024,
  invalidWebhookToken: 50027,
  threadArchived: 50083,
  noSharedServer: 50278,
  threadExists: 160004,
} as const;
