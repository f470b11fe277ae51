/** Shows an MCP App as an assistant does: in a sandboxed frame, through the protocol's official bridge. */
import type { CallToolResult, Client } from '@modelcontextprotocol/client';
import { once } from 'es-toolkit';
import { build } from 'esbuild';
import type { Page } from 'playwright-core';

/** The MCP Apps specification of 2026-01-26 requires this policy for a view that declares none. */
const DEFAULT_POLICY =
  "default-src 'none'; script-src 'self' 'unsafe-inline'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; media-src 'self' data:; connect-src 'none'";

const HOST_SOURCE = `
import { AppBridge, PostMessageTransport } from '@modelcontextprotocol/ext-apps/app-bridge';
window.showResult = async (result) => {
  const frame = document.querySelector('iframe');
  const capabilities = { serverTools: {}, updateModelContext: { text: {} } };
  window.bridge = new AppBridge(null, { name: 'test', version: '1' }, capabilities, { hostContext: { theme: 'light' } });
  bridge.oncalltool = ({ name, arguments: args }) => callTool({ name, arguments: args });
  const sized = Promise.withResolvers();
  bridge.onsizechange = ({ height }) => { frame.height = height; requestAnimationFrame(sized.resolve); };
  bridge.onupdatemodelcontext = async ({ content }) => { window.modelContext = content[0].text; return {}; };
  await bridge.connect(new PostMessageTransport(frame.contentWindow, frame.contentWindow));
  await new Promise((resolve) => { bridge.oninitialized = resolve; frame.src = '/view'; });
  await bridge.sendToolInput({ arguments: {} });
  // A real result takes a while, so it finds the frame collapsed.
  await sized.promise;
  await bridge.sendToolResult(result);
};`;

const HOST_HTML =
  '<!doctype html><link rel="icon" href="data:,"><iframe sandbox="allow-scripts" width="100%" style="border: 0"></iframe>';

const bundleHost = once(() =>
  build({ stdin: { contents: HOST_SOURCE, resolveDir: import.meta.dirname }, bundle: true, write: false }),
);

/** Loads the view that a tool names into a new page, and gives it one of that tool's results. */
export async function showToolResult(page: Page, client: Client, tool: string, result: CallToolResult) {
  const { tools } = await client.listTools();
  const { resourceUri } = tools.find(({ name }) => name === tool)!._meta!.ui as { resourceUri: string };
  const { contents } = await client.readResource({ uri: resourceUri });
  const { text, mimeType } = contents[0] as { text: string; mimeType: string };
  await page.route('http://localhost/', (route) =>
    route.fulfill({ contentType: 'text/html', body: HOST_HTML }),
  );
  await page.route('http://localhost/view', (route) =>
    route.fulfill({
      contentType: mimeType,
      headers: { 'content-security-policy': DEFAULT_POLICY },
      body: text,
    }),
  );
  await page.exposeFunction('callTool', client.callTool.bind(client));
  await page.goto('http://localhost/');
  await page.addScriptTag({ content: (await bundleHost()).outputFiles[0]!.text });
  await page.evaluate(`showResult(${JSON.stringify(result)})`);
  return page.frameLocator('iframe');
}
