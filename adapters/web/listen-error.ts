import type { WebAdapterOptions } from './options.ts';

/** Returns the error with one line of advice for the operator, or unchanged if its cause is unknown. */
export function explainListenError(
  error: NodeJS.ErrnoException,
  { host, port, settingsFile = '.env' }: Pick<WebAdapterOptions, 'host' | 'port' | 'settingsFile'>,
  platform = process.platform,
): Error {
  const isWindows = platform === 'win32';
  // Windows reserves whole ranges, so the next port would probably be refused too.
  const other = Math.abs(port - 8080) < 1000 ? 18080 : 8080;
  // A shell's variables don't reach a service, but the settings file does.
  const advice = `To use another port, add PORT=${other} to ${settingsFile} and start Quorum again. If PORT is set in the environment, change it there.`;
  switch (error.code) {
    case 'EADDRINUSE':
      return new Error(`PORT ${port} is in use on ${host}, perhaps by another copy of Quorum. ${advice}`);
    case 'EACCES': {
      const reason = isWindows
        ? 'Windows may have reserved it (see `netsh interface ipv4 show excludedportrange protocol=tcp`).'
        : port < 1024
          ? 'Ports below 1024 need extra privileges.'
          : 'It may be reserved, or blocked by a security policy.';
      return new Error(`Quorum is not allowed to listen on PORT ${port}. ${reason} ${advice}`);
    }
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return new Error(
        `HOST ${host} is not an address of this machine. Remove HOST from ${settingsFile} and the environment, or set it to 0.0.0.0 to accept connections from other machines.`,
      );
    default:
      return error;
  }
}
