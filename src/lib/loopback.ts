/** Whether a host name or address, without a port, can be reached only from the same machine. */
export const matchesLoopbackHost = (host: string): boolean =>
  /^(localhost|127\.\d+\.\d+\.\d+|\[?::1\]?)$/i.test(host);
