/** Invalid user input. The message says what was wrong and what would be accepted. */
export class InvalidInputError extends Error {}
