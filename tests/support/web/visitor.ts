import { randomUUID } from 'node:crypto';
import { expect, vi } from 'vitest';

/** A browser's cookies and requests. */
export class Visitor {
  readonly cookies = new Map<string, string>();
  readonly #getUrl: () => string;

  /** @param getUrl The server may change, since a browser sends a host's cookies to all of its ports. */
  constructor(getUrl: () => string) {
    this.#getUrl = getUrl;
  }

  async request(path: string, body?: object, headers = {}): Promise<Response> {
    const cookie = [...this.cookies].map((pair) => pair.join('=')).join('; ');
    const response = await fetch(this.#getUrl() + path, {
      redirect: 'manual',
      headers: { cookie, ...headers },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    });
    for (const line of response.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^(\w+)=([^;]*)/.exec(line) ?? [];
      if (line.includes('Max-Age=0')) this.cookies.delete(name);
      else this.cookies.set(name, value);
    }
    return response;
  }
  getStatus = async (path: string, body?: object, headers = {}) =>
    (await this.request(path, body, headers)).status;
  // biome-ignore lint/suspicious/noExplicitAny: The tests check the shapes of the responses.
  read = async (path: string, body?: object): Promise<any> => (await this.request(path, body)).json();
  call = (name: string, input: object = {}) => this.read(`/api/call/${name}`, { id: randomUUID(), input });
  signIn = (token: string, headers = {}) => this.getStatus('/api/sign-in', { token }, headers);
  getMe = async () => (await this.read('/api/start')).me;

  /** Sends a command in the private channel, and returns the reply as JSON. */
  async runCommand(text: string): Promise<string> {
    const [id, channel] = [randomUUID(), `@${(await this.getMe()).id}`];
    await this.request('/api/event', { kind: 'write', id, channel, text });
    return vi.waitFor(async () => {
      const { messages } = await this.read(`/api/history?channel=${channel}`);
      expect(messages.at(-1)).toMatchObject({ event: id, from: { bot: true } });
      return JSON.stringify(messages.at(-1).blocks);
    }, 10_000);
  }
}
