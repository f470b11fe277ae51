import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { TestUpload } from '../platforms/test-chat.ts';
import type { SlackJson } from './blockkit.ts';
import { type SlackApiCall, SlackRejectionError } from './call.ts';
import type { FakeSlackOAuth } from './oauth.ts';
import {
  detectImageType,
  type FakeSlackFile,
  type FakeSlackUser,
  type FakeSlackWorkspace,
  generateSlackId,
} from './workspace.ts';

/** Models Slack's files: uploads through forms, file objects and downloads. */

/** The limit of a file input: https://docs.slack.dev/reference/block-kit/block-elements/file-input-element */
const MAX_UPLOAD_BYTES = 10 * 1024 * 1024;

/**
 * A fake of files.slack.com and the host that it redirects to on Enterprise Grid. Both require the token,
 * which clients drop when they follow a redirect automatically
 * (https://github.com/NousResearch/hermes-agent/pull/114483).
 */
export class FakeSlackFileHost {
  /** `silent` accepts connections but never responds, and `signed out` shows everyone the sign-in page. */
  fault: 'silent' | 'signed out' | undefined;
  /** The number of requests received so far. */
  requestCount = 0;
  private readonly oauth: FakeSlackOAuth;
  private readonly first = this.createHost((path, response) =>
    response.writeHead(302, { location: this.getUrl(this.origin, path) }).end(),
  );
  private readonly origin = this.createHost((path, response, world) => {
    const file = world.files.get(/-(F\w+)\//.exec(path)?.[1] ?? '');
    if (!file?.bytes || file.deleted) response.writeHead(404).end();
    else response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8' }).end(file.bytes);
  });

  constructor(oauth: FakeSlackOAuth) {
    this.oauth = oauth;
  }

  get address(): string {
    return this.getUrl(this.first, '/');
  }

  async open(): Promise<void> {
    for (const host of [this.first, this.origin])
      await new Promise<void>((done) => host.listen(0, '127.0.0.1', done));
    for (const world of this.oauth.worlds.values()) world.fileHost = this.getUrl(this.first, '');
  }

  async close(): Promise<void> {
    for (const host of [this.first, this.origin]) {
      host.closeAllConnections();
      await new Promise((done) => host.close(done));
    }
  }

  /**
   * Uploads a file and returns the file object for a form submission. Slack receives the file before the form
   * is submitted.
   */
  upload(
    world: FakeSlackWorkspace,
    user: FakeSlackUser,
    { name, bytes, size = bytes.length }: TestUpload,
  ): SlackJson {
    if (bytes.length > MAX_UPLOAD_BYTES)
      throw new Error(`Slack's client refuses ${name}: it is larger than 10 MB`);
    const file: FakeSlackFile = {
      id: generateSlackId('F'),
      name,
      title: name,
      alt: '',
      length: size,
      bytes,
      readyAt: Date.now(),
    };
    world.files.set(file.id, file);
    return { ...buildFilePayload(world, file), user: user.id, user_team: world.team.id };
  }

  /**
   * Creates a host that answers unauthorized requests with a sign-in page and status 200, as Slack does:
   * https://github.com/vercel/eve/pull/1531
   */
  private createHost(
    respond: (path: string, response: ServerResponse, world: FakeSlackWorkspace) => void,
  ): Server {
    return createServer((request, response) => {
      this.requestCount++;
      const path = request.url ?? '/';
      if (this.fault === 'silent') return;
      const { authorization } = request.headers;
      const world = this.oauth.owner(authorization);
      const canRead = world?.scopes.includes('files:read') && authorization === `Bearer ${world.token}`;
      if (this.fault === undefined && world && canRead) respond(path, response, world);
      else
        response
          .writeHead(200, { 'content-type': 'text/html; charset=utf-8' })
          .end('<!DOCTYPE html><html><title>Slack</title><h1>Sign in to your workspace</h1></html>');
    });
  }

  private getUrl(host: Server, path: string): string {
    return `http://127.0.0.1:${(host.address() as AddressInfo).port}${path}`;
  }
}

/**
 * Builds a file object (https://docs.slack.dev/reference/objects/file-object). An external file keeps the URL
 * that its owner gave.
 */
export function buildFilePayload(world: FakeSlackWorkspace, file: FakeSlackFile): SlackJson {
  const { name, title, length: size, external } = file;
  const path = `${world.fileHost}/files-pri/${world.team.id}-${file.id}`;
  return {
    id: file.id,
    name,
    title,
    mimetype: world.fileState(file.id) === 'ready' ? detectImageType(file.bytes) : '',
    size,
    mode: external ? 'external' : 'hosted',
    is_external: external !== undefined,
    url_private: external ?? `${path}/${encodeURIComponent(name)}`,
    ...(!external && { url_private_download: `${path}/download/${encodeURIComponent(name)}` }),
  };
}

/** Implements the `files.info` method. */
export function handleFilesInfo({ world, text }: SlackApiCall): SlackJson {
  const file = world.files.get(text('file'));
  if (!file || file.readyAt === undefined) throw new SlackRejectionError('file_not_found');
  if (file.deleted) throw new SlackRejectionError('file_deleted');
  return { file: buildFilePayload(world, file) };
}
