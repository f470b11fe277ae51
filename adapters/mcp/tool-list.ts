/** Lists the tools with schemas that every model vendor supports, and validates their calls with the full ones. */
import type { CallToolResult, McpServer, ServerContext, Tool } from '@modelcontextprotocol/server';
import * as z from 'zod';
import { nameByPath, validateInput } from '../../src/lib/validation.ts';
import { acceptLooseArguments, toPortableSchema } from './schemas.ts';

export interface McpToolConfig<Input = z.ZodObject> extends Pick<Tool, 'description' | 'annotations'> {
  readonly inputSchema: Input;
}

/** The SDK would refuse arguments in the validator's own words, so it is told to accept any. */
const anyArguments = z.looseObject({});

/**
 * Returns the function with which every tool must be added to a server. The SDK lists each tool with the schema that
 * validates it, so this replaces its listing.
 */
export function createToolAdder(server: McpServer) {
  const listed = new Map<string, McpToolConfig>();
  const listTools = () => ({
    tools: [...listed].map(([name, config]) => ({
      name,
      ...config,
      inputSchema: toPortableSchema(config.inputSchema) as Tool['inputSchema'],
    })),
  });
  return (
    name: string,
    config: McpToolConfig,
    run: (args: unknown, context: ServerContext) => Promise<CallToolResult>,
  ): void => {
    const schema = acceptLooseArguments(config.inputSchema);
    server.registerTool(name, { inputSchema: anyArguments }, async (args, context) => {
      const { data, problem } = validateInput(schema, args, nameByPath);
      return problem === undefined
        ? run(data, context)
        : { isError: true, content: [{ type: 'text', text: problem }] };
    });
    listed.set(name, config);
    // The SDK installs its own handler along with the first tool, and throws if there already is one.
    server.server.setRequestHandler('tools/list', listTools);
  };
}
