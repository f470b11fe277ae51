/** A configuration problem that prevents startup. The message is a single line. */
export class ConfigError extends Error {}
