import { startWebAdapter } from '../../../adapters/web/index.ts';
import type { WebAdapterOptions } from '../../../adapters/web/options.ts';
import { openStore } from '../../../src/app/store/index.ts';
import { silentLog } from '../runner/log.ts';

export type TestWebAppOptions = Partial<WebAdapterOptions> & { readonly database?: string };

/**
 * Starts the web app on a free port. Unless it is given a store, it opens its own and closes it on shutdown.
 */
export async function startTestWebApp({
  database = 'file::memory:',
  ...options
}: TestWebAppOptions & Pick<WebAdapterOptions, 'bot'>) {
  const ownedStore = options.store ? undefined : await openStore(database);
  const store = options.store ?? ownedStore!.webChat;
  const page = await startWebAdapter({ log: silentLog, host: '127.0.0.1', port: 0, ...options, store });
  async function close(): Promise<void> {
    await page.close();
    await options.bot.waitUntilIdle?.();
    await ownedStore?.close();
  }
  return { ...page, store, close };
}
