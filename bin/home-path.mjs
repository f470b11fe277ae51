import { homedir } from 'node:os';

/**
 * Replaces a leading `~` with the user's home folder. Nothing else does that in a settings file, after `file:`, or in the
 * shells of Windows.
 */
export const expandHomePath = (path) => path.replace(/^~(?=$|[/\\])/, () => homedir());
