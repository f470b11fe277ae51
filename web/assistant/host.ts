/**
 * The view's side of the MCP Apps protocol, which is JSON-RPC over `postMessage`. The official client would add 225 kB
 * and take the page past 1 MB, at which some assistants reject a result. The tests run this against the official host.
 */
import type { CallToolResult } from '@modelcontextprotocol/client';
import type { McpUiHostContext, McpUiInitializeResult } from '@modelcontextprotocol/ext-apps';

const PROTOCOL_VERSION = '2026-01-26';
const METHOD_NOT_FOUND = { code: -32601, message: 'Method not found' };
const REQUEST_TIMEOUT_MS = 60_000;

const pendingRequests = new Map<number, (response: { result?: unknown; error?: unknown }) => void>();
let requestCount = 0;

const send = (message: object) => parent.postMessage({ jsonrpc: '2.0', ...message }, '*');

/** @throws Error if the host refuses the request or doesn't answer in time. */
export function requestFromHost<Result>(method: string, params: object): Promise<Result> {
  const id = ++requestCount;
  return new Promise((resolve, reject) => {
    pendingRequests.set(id, ({ result, error }) => {
      pendingRequests.delete(id);
      if (error) reject(new Error(`${method} failed.`, { cause: error }));
      else resolve(result as Result);
    });
    setTimeout(() => pendingRequests.get(id)?.({ error: 'timeout' }), REQUEST_TIMEOUT_MS);
    send({ id, method, params });
  });
}

function applyTheme({ theme }: McpUiHostContext = {}): void {
  if (theme) document.documentElement.dataset.theme = theme;
}

function reportHeight(): void {
  const height = Math.ceil(document.body.getBoundingClientRect().height);
  send({ method: 'ui/notifications/size-changed', params: { height } });
}

/** Connects, and from then on follows the host's theme and has the frame fit the page. */
export async function connectToHost(onToolResult: (result: CallToolResult) => void): Promise<void> {
  addEventListener('message', ({ source, data }) => {
    if (source !== parent || data?.jsonrpc !== '2.0') return;
    const { id, method, params } = data;
    if (method === undefined) pendingRequests.get(id)?.(data);
    else if (method === 'ui/notifications/tool-result') onToolResult(params);
    else if (method === 'ui/notifications/host-context-changed') applyTheme(params);
    else if (method === 'ping' || method === 'ui/resource-teardown') send({ id, result: {} });
    else if (id !== undefined) send({ id, error: METHOD_NOT_FOUND });
  });
  const { hostContext } = await requestFromHost<McpUiInitializeResult>('ui/initialize', {
    protocolVersion: PROTOCOL_VERSION,
    appInfo: { name: 'quorum', version: '1' },
    appCapabilities: {},
  });
  applyTheme(hostContext);
  send({ method: 'ui/notifications/initialized' });
  reportHeight();
  new ResizeObserver(reportHeight).observe(document.body);
  // A browser may stop rendering a frame that has no height, and then reports no resizing when the content arrives.
  new MutationObserver(() => innerHeight === 0 && reportHeight()).observe(document.body, {
    childList: true,
    subtree: true,
  });
}
