/**
 * A model server whose replies are files, so that any model can stand in for a hosted one, and a trial can be replayed.
 * A request that has no reply yet is written beside the place where its reply belongs.
 */
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { getElementOrThrow } from '@quorum/util';
import { createInterviewerModel, type InterviewerModel } from '../../src/infra/llm/interviewer-model.ts';
import { UNLIMITED_BUDGET } from '../../src/infra/llm/token-budget.ts';
import { readTextFile } from '../../src/lib/text-file.ts';

interface Completion {
  /** The name of the conversation. */
  readonly model: string;
  readonly messages: readonly { readonly role: string }[];
  readonly tools: readonly { readonly function: { readonly name: string } }[];
}

interface FolderRequest {
  readonly conversation: string;
  /** The length of its messages and tools as JSON. */
  readonly characters: number;
  readonly isAnswered: boolean;
}

export interface ModelFolder {
  readonly requests: readonly FolderRequest[];
  /** Returns the product's own client. Its files are `TOOL/CONVERSATION.ATTEMPT.request.json` and `….reply.json`. */
  connect(conversation: string): InterviewerModel;
  close(): void;
}

export async function openModelFolder(folder: string): Promise<ModelFolder> {
  const requests: FolderRequest[] = [];
  const server = createServer(async (request, response) => {
    const { model: conversation, messages, tools } = (await json(request)) as Completion;
    const { name } = getElementOrThrow(tools, 0).function;
    const attempt = messages.filter(({ role }) => role === 'assistant').length + 1;
    const path = join(folder, name, `${conversation}.${attempt}`);
    const isAnswered = existsSync(`${path}.reply.json`);
    requests.push({ conversation, characters: JSON.stringify([messages, tools]).length, isAnswered });
    if (!isAnswered) {
      mkdirSync(join(folder, name), { recursive: true });
      writeFileSync(`${path}.request.json`, JSON.stringify({ messages, tools }, null, 1));
      return void response.writeHead(404).end('There is no reply yet.');
    }
    const call = { id: `call-${attempt}`, function: { name, arguments: readTextFile(`${path}.reply.json`) } };
    response.end(JSON.stringify({ choices: [{ message: { content: null, tool_calls: [call] } }] }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`;
  return {
    requests,
    connect: (modelName) =>
      createInterviewerModel({ url, modelName, apiKey: undefined }, UNLIMITED_BUDGET, Date.now, () => {}),
    close: () => server.close().closeAllConnections(),
  };
}
