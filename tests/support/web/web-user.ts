import { randomUUID } from 'node:crypto';

/** What a browser needs to stay signed in. */
export interface WebSession {
  readonly id: string;
  readonly cookie: string;
}

/** The part of a message that every version of the web API has. */
export interface WebMessage {
  readonly id: string;
  readonly replies?: unknown;
  readonly blocks: readonly (Partial<WebControl> & {
    readonly buttons?: readonly WebControl[];
    readonly name?: string;
    readonly url?: string;
  })[];
}

/** A button, or a select menu if it has options. */
interface WebControl {
  readonly action: string;
  readonly label?: string;
  readonly options?: readonly { readonly value: string }[];
}

export type WebFormFields = Readonly<Record<string, string | readonly string[]>>;

/** A user of the web API. It imports nothing from the server, so it also works with servers built from other commits. */
export class WebUser {
  readonly session: WebSession;
  readonly #url: string;
  readonly #channel: string;

  /** @param channel Where the user writes and reads. The default is their direct conversation with the bot. */
  constructor(url: string, session: WebSession, channel = `@${session.id}`) {
    this.session = session;
    this.#url = url;
    this.#channel = channel;
  }

  static async join(url: string, name: string): Promise<WebUser> {
    const response = await fetch(`${url}/api/join`, { method: 'POST', body: JSON.stringify({ name }) });
    const { id } = (await response.json()) as { id: string };
    const [cookie = ''] = response.headers.getSetCookie().join().split(';');
    return new WebUser(url, { id, cookie });
  }

  inChannel(channel: string): WebUser {
    return new WebUser(this.#url, this.session, channel);
  }

  /** Returns the channel's messages, oldest first, each followed by the replies in its thread. */
  async readMessages(): Promise<WebMessage[]> {
    const readHistory = async (thread?: string) => {
      const query = new URLSearchParams({ channel: this.#channel, ...(thread && { thread }) });
      return (await this.#request<{ messages: WebMessage[] }>(`/api/history?${query}`)).messages;
    };
    const threads = (await readHistory()).map((message) =>
      message.replies ? readHistory(message.id) : [message],
    );
    return (await Promise.all(threads)).flat();
  }

  /** Resolves when the server has acknowledged the message, which is before it has replied. */
  async send(text: string, thread?: string): Promise<void> {
    await this.#postEvent({ kind: 'write', channel: this.#channel, thread, text });
  }

  /**
   * Presses the newest button whose action starts with `action`, or matches it. If that opens a form, submits it with
   * `fields`.
   *
   * @throws Error if the channel has no such button.
   */
  async press(action: string | RegExp, fields: WebFormFields = {}): Promise<void> {
    const button = await this.#findControl(action);
    const { form: opened } = await this.#postEvent({ kind: 'press', ...button });
    if (!opened && Object.keys(fields).length > 0) throw new Error(`${action} opened no form`);
    if (!opened) return;
    const { form, seal } = opened;
    await this.#postEvent({ kind: 'submit', message: button.message, action: form.action, seal, fields });
  }

  /** Chooses an option, by default the first, in the newest select menu whose action starts with `action`, or matches it. */
  async choose(action: string | RegExp, value?: string): Promise<void> {
    const { options, ...menu } = await this.#findControl(action);
    await this.#postEvent({ kind: 'choose', ...menu, values: [value ?? options?.[0]?.value] });
  }

  /** Calls an endpoint of the JSON API, such as `design/submit`, and returns its output. */
  call(endpoint: string, input: object): Promise<object> {
    return this.#request(`/api/call/${endpoint}`, {
      method: 'POST',
      body: JSON.stringify({ id: randomUUID(), input }),
    });
  }

  /** Returns the text of the newest file in the channel whose name has this ending. */
  async download(ending: string): Promise<string> {
    const file = (await this.readMessages())
      .flatMap(({ blocks }) => blocks)
      .findLast(({ name }) => name?.endsWith(ending));
    if (!file?.url) throw new Error(`No file in ${this.#channel} ends in ${ending}.`);
    const response = await fetch(new URL(file.url, this.#url), { headers: { cookie: this.session.cookie } });
    return response.text();
  }

  async #findControl(wanted: string | RegExp): Promise<WebControl & { message: string }> {
    const control = (await this.readMessages())
      .flatMap(({ id, blocks }) =>
        blocks
          .flatMap((block): readonly Partial<WebControl>[] => block.buttons ?? [block])
          .flatMap(({ action, options }) => (action === undefined ? [] : [{ message: id, action, options }])),
      )
      .findLast(({ action }) =>
        typeof wanted === 'string' ? action.startsWith(wanted) : wanted.test(action),
      );
    if (!control) throw new Error(`No button or menu in ${this.#channel} matches ${wanted}.`);
    return control;
  }

  #postEvent(event: object): Promise<{ form?: { form: { action: string }; seal: string } }> {
    return this.#request('/api/event', {
      method: 'POST',
      body: JSON.stringify({ id: randomUUID(), ...event }),
    });
  }

  async #request<T>(path: string, init?: RequestInit): Promise<T> {
    const response = await fetch(`${this.#url}${path}`, {
      ...init,
      headers: { cookie: this.session.cookie },
    });
    if (!response.ok) throw new Error(`${path} returned ${response.status}: ${await response.text()}`);
    return (await response.json()) as T;
  }
}
