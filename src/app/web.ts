import { startWebAdapter } from '../../adapters/web/index.ts';
import type { PlatformAdapter } from '../chat/adapter.ts';
import type { Platform } from '../chat/index.ts';
import type { WebChatStore } from '../chat/web-store.ts';
import type { createCertificateHttpHandler } from '../features/exam/index.ts';
import { importAndDeleteLegacyWebFiles } from '../infra/db/legacy-web-import.ts';
import type { AppConfig } from '../lib/config.ts';
import type { AdapterDependencies } from './adapter-dependencies.ts';
import type { Monitoring } from './monitoring.ts';

/**
 * Starts the web app. Its HTTP server also handles health checks, metrics, certificates and Slack requests.
 */
export async function startWebApp(
  config: AppConfig,
  dependencies: AdapterDependencies & { readonly store: WebChatStore },
  adapters: ReadonlyMap<Platform, PlatformAdapter>,
  monitoring: Monitoring,
  certificates: ReturnType<typeof createCertificateHttpHandler>,
) {
  const legacyImport = await importAndDeleteLegacyWebFiles(config.DATABASE_URL, dependencies.store);
  if (legacyImport === 'imported')
    dependencies.log.info({}, 'imported page.db and page-secret into the database');
  if (legacyImport === 'other-installation')
    dependencies.log.warn(
      {},
      'ignoring page.db and page-secret because they belong to a different installation; move them out of the data folder',
    );
  return startWebAdapter({
    ...dependencies,
    host: config.HOST,
    port: config.PORT,
    token: config.WEB_TOKEN,
    secretKey: config.SECRET_KEY,
    fallbackKey: config.SECRET_KEY_FALLBACK,
    publicUrl: config.PUBLIC_URL,
    metrics: monitoring.metrics,
    // Slack connects after the server starts. Until then its requests get a 404, and Slack retries them.
    handleExtraRoute: (request) =>
      monitoring.handle(request) ?? certificates(request) ?? adapters.get('slack')?.handle?.(request),
  });
}
