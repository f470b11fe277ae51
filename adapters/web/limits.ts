/** The web app's limits. A request that exceeds one gets an explanatory error. */

import { HOUR_MS, SECONDS_PER_DAY } from '@quorum/util';
import { PLATFORM_TRAITS } from '../../src/chat/platforms.ts';
import { DRAWING_LIMITS } from '../../src/lib/drawing.ts';

/** The maximum characters in a message or command. It matches Discord's limit for paying members. */
export const MAX_MESSAGE_LENGTH = 4000;
/** This matches the length limit of Discord's display names. */
export const MAX_USER_NAME_LENGTH = 32;
export const MAX_CHANNEL_NAME_LENGTH = 32;
export const MAX_CHANNELS = 60;
/** The maximum size of a posted event, excluding attachments. */
export const MAX_EVENT_BODY_BYTES = 64 * 1024;
/** The maximum size of a call to the JSON API, which may carry a solution of 500,000 characters. */
export const MAX_ENDPOINT_BODY_BYTES = 1024 * 1024;
/** The maximum size of one attachment. */
export const MAX_WEB_ATTACHMENT_BYTES = 512 * 1024;
/** Parsing and validating a body takes time for each of its values or parts, however few bytes they have. */
export const MAX_JSON_VALUES = 1000;
export const MAX_MULTIPART_PARTS = 30;
/** A draft may also have a drawing, in which a box or an arrow is an object with up to five fields. */
export const MAX_DRAFT_JSON_VALUES = MAX_JSON_VALUES + 6 * (DRAWING_LIMITS.boxes + DRAWING_LIMITS.arrows);
export const MAX_FORM_FIELDS = 25;
export const MAX_FORM_FIELD_LENGTH = PLATFORM_TRAITS.page.maxFieldLength;
export const MAX_SELECT_VALUES = 25;

/** Each user may send `count` events to one process every `windowMs` milliseconds. */
export const USER_EVENT_RATE_LIMIT = { count: 20, windowMs: 5000 };
/** The combined limit for all users at one network address, regardless of how many names they use. */
export const NETWORK_EVENT_RATE_LIMIT = { count: 300, windowMs: 5000 };
/** How long the browser waits before resending an event that was rejected because of overload. */
export const OVERLOAD_RETRY_SECONDS = 5;
/** Limits how many names one network address can register, because each is stored. */
export const NAME_REGISTRATION_RATE_LIMIT = { count: 300, windowMs: HOUR_MS };
/** A view makes a few calls when it opens, and an interview room polls and saves its draft several times a second. */
export const ENDPOINT_RATE_LIMIT = { count: 100, windowMs: 5000 };
/** The combined limit for all users at one network address. It leaves room for a study group that shares one. */
export const NETWORK_ENDPOINT_RATE_LIMIT = { count: 600, windowMs: 5000 };
/** This limit is higher because autocomplete requests follow keystrokes. */
export const AUTOCOMPLETE_RATE_LIMIT = { count: 60, windowMs: 5000 };
export const NETWORK_AUTOCOMPLETE_RATE_LIMIT = { count: 600, windowMs: 5000 };
/**
 * Wrong tokens are limited per network and globally, so that an attacker locks out their own network first.
 */
export const NETWORK_WRONG_TOKEN_LIMIT = { count: 10, windowMs: 60_000 };
export const GLOBAL_WRONG_TOKEN_LIMIT = { count: 100, windowMs: 60_000 };
/** The number of users or networks that each rate limiter tracks. */
export const MAX_RATE_LIMIT_KEYS = 10_000;

/** Each browser tab opens one event stream. */
export const MAX_STREAMS_PER_USER = 8;
export const MAX_EVENT_STREAMS = 500;
/** How long a guest's event stream can stay open after their session has ended. */
export const GUEST_STREAM_CHECK_INTERVAL_MS = 10_000;
/** How often the change log is polled when no broadcast arrives. */
export const CHANGE_LOG_POLL_INTERVAL_MS = 1000;
/**
 * Work in progress is announced again at this interval, and forgotten after too many missed announcements.
 */
export const BUSY_INDICATOR_HEARTBEAT = { intervalMs: 2000, maxMissed: 2 };
/** A slow client is disconnected when this many events are queued. It catches up when it reconnects. */
export const MAX_QUEUED_SSE_EVENTS = 300;
/**
 * Proxies close idle connections after 60 seconds (nginx's proxy_read_timeout), so heartbeats must be more
 * frequent.
 */
export const STREAM_HEARTBEAT_INTERVAL_MS = 20_000;

/** The number of messages in one history response. */
export const MESSAGE_HISTORY_PAGE_SIZE = 60;

/** The minimum interval between edits of a progress message, each of which is a database write. */
export const MIN_PROGRESS_EDIT_INTERVAL_MS = 500;
/** How long shutdown waits for replies in progress. */
export const SHUTDOWN_GRACE_MS = 5000;
/** Browsers keep a cookie for at most 400 days (RFC 6265bis, 5.5). */
export const SESSION_MAX_AGE_SECONDS = 400 * SECONDS_PER_DAY;
/** The example group is discarded after this long without a request. */
export const EXAMPLE_IDLE_TIMEOUT_MS = HOUR_MS;
