import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { downloadFile } from '../../../src/chat/download.ts';

it('downloads a file that the platform takes for HTML, but not a sign-in page', async () => {
  const server = createServer(({ url }, response) => {
    if (url === '/drawing') response.setHeader('content-disposition', 'attachment; filename="drawing"');
    response.setHeader('content-type', 'text/html').end('<mxfile/>');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const download = (path: string) =>
    downloadFile(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`, 1000, {
      getHeaders: () => ({}),
      timeoutMs: 20_000,
      htmlResponseErrorMessage: 'needs a sign-in.',
      platformName: 'Slack',
    });
  expect(String(await download('/drawing'))).toBe('<mxfile/>');
  await expect(download('/sign-in')).rejects.toThrow('needs a sign-in.');
});
