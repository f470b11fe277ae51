/** Decides which tools a client is shown. Saved prompts and cached lists still name the others, so they keep working. */
import type { CallToolResult, McpServer, ServerContext, Tool } from '@modelcontextprotocol/server';
import type * as z from 'zod';
import { acceptLooseArguments, toPortableSchema } from './schemas.ts';

/** The tools of version 1.0 whose work `command` and `press` now do. */
export const UNLISTED_TOOLS: ReadonlySet<string> = new Set([
  'simulate',
  'design_stress',
  'ask',
  'learn',
  'quiz',
  'review',
  'progress_me',
  'mock_start',
  'exercise_show',
  'exercise_submit',
  'choose',
  'submit',
  'suggest',
]);

/** The tools whose commands no longer exist. Each command still names its replacement. */
export const COMMANDS_BY_REMOVED_TOOL: ReadonlyMap<string, string> = new Map([
  ['design_run', '/design run'],
  ['design_break', '/design break'],
]);

export interface McpToolConfig<Input = z.ZodObject>
  extends Pick<Tool, 'description' | 'annotations' | '_meta'> {
  readonly inputSchema: Input;
}

/**
 * Returns the function with which every tool must be added to a server. The SDK lists each tool that it can answer, with
 * the schema that validates it, so this replaces its listing.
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
    server.registerTool(name, { inputSchema: acceptLooseArguments(config.inputSchema) }, run);
    if (!UNLISTED_TOOLS.has(name) && !COMMANDS_BY_REMOVED_TOOL.has(name)) listed.set(name, config);
    // The SDK installs its own handler along with the first tool, and throws if there already is one.
    server.server.setRequestHandler('tools/list', listTools);
  };
}
