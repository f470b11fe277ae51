/**
 * Serves the example group at `/example/<member>/`. The address says who is looking, so it needs no cookie, and two tabs
 * can be two people. That is safe only because its members are made up and its data is thrown away.
 */
import type { Context, Hono } from 'hono';
import { createKeyedQueue } from '../../src/chat/ordering.ts';
import { runWithoutMetrics } from '../../src/chat/request-context.ts';
import { UserError } from '../../src/chat/user-error.ts';
import { isReachableFromOtherMachines } from './auth.ts';
import { HttpRequestError, readBrowserSettings } from './decode.ts';
import { requireTrustedHostAndOrigin, type WebHonoEnv } from './guards.ts';
import { EXAMPLE_IDLE_TIMEOUT_MS } from './limits.ts';
import type { ExampleGroup, WebServices } from './options.ts';

export const isExampleOffered = (services: WebServices): boolean =>
  services.openExample !== undefined && !isReachableFromOtherMachines(services);

/** Call this before adding the security headers, whose nonce would replace the one in the example's page. */
export function addExampleRoutes(app: Hono<WebHonoEnv>, services: WebServices): void {
  if (!isExampleOffered(services)) return;
  let group: ExampleGroup | undefined;
  let idleTimer: NodeJS.Timeout | undefined;
  const enqueue = createKeyedQueue();
  /** Tabs share one group, which must not be opened twice or closed in the middle of a scene. */
  const runInTurn = <T>(work: () => Promise<T>) => enqueue('example', '', work);

  function requireGroup(): ExampleGroup {
    if (!group) throw new HttpRequestError(404, 'The example group has closed.');
    return group;
  }

  const close = () =>
    runInTurn(async () => {
      const closing = group;
      group = undefined;
      clearTimeout(idleTimer);
      await closing?.close();
    });

  function postponeClosing(): void {
    clearTimeout(idleTimer);
    idleTimer = setTimeout(close, EXAMPLE_IDLE_TIMEOUT_MS).unref();
  }

  /** The visitor can act as any member, and so can put one in a state in which the bot refuses their next line. */
  const serveScene = (play: (group: ExampleGroup) => Promise<object>) => async (c: Context) => {
    postponeClosing();
    try {
      return c.json(await runInTurn(() => play(requireGroup())));
    } catch (error) {
      throw error instanceof UserError ? new HttpRequestError(400, error.message) : error;
    }
  };

  app.use('/example/*', requireTrustedHostAndOrigin(services), (_c, next) => runWithoutMetrics(next));
  // Only a POST opens it, so that neither a prefetch nor another site can.
  app.post('/example/open', async (c) => {
    await runInTurn(async () => {
      group ??= await services.openExample?.(readBrowserSettings(c));
      postponeClosing();
    });
    return c.json({});
  });
  app.post('/example/close', (c) => close().then(() => c.json({})));
  app.post(
    '/example/next-day',
    serveScene((one) => one.playNextDay().then(one.getStatus)),
  );
  app.post(
    '/example/interview',
    serveScene((one) => one.openInterview()),
  );
  app.post('/example/theme', (c) =>
    serveScene((one) => one.setTheme(readBrowserSettings(c).theme).then(one.getStatus))(c),
  );
  // Every tab polls this, so it doesn't count as use.
  app.get('/example/status', (c) => c.json(requireGroup().getStatus(), 200, { 'cache-control': 'no-store' }));
  app.all('/example/:member/*', (c) => {
    const viewer = group?.members.get(c.req.param('member'));
    if (!viewer && c.req.header('accept')?.includes('text/html')) return c.redirect('/');
    const { fetch } = requireGroup();
    if (!viewer) return c.notFound();
    postponeClosing();
    const url = new URL(c.req.url);
    url.pathname = url.pathname.split('/').slice(3).join('/');
    const { method, headers, body, signal } = c.req.raw;
    return fetch(new Request(url, { method, headers, body, signal, duplex: 'half' }), { ...c.env, viewer });
  });
}
