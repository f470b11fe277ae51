/** Finds the shell and chat commands that the documentation tells users to type. `npm run test:full -- tests/docs` runs them. */
import { globSync, readFileSync } from 'node:fs';
import { toPosixPath } from '../runner/paths.ts';

const PAGES = ['README.md', 'docs/{guide,setup}/*.md', 'docs/reference/{cli,commands}.md'];

const CODE_BLOCK_OR_SPAN = /^ *```(\w*)\n(.*?)^ *```|`([^`\n]+)`/gms;
const SHELL_COMMAND = /^(?:[A-Z_]+=\S+ )*(?:npm|npx|node|quorum|docker|git|curl) /;
const CHAT_COMMAND = /^(?:\/[a-z]+(?: |$)|@quorum )/;
/** These look like chat commands, but are addresses in the web app, or Slack's prefix on its own. */
const NOT_A_COMMAND = /^\/(?:chat|designs|exam|exercises|interviews|mcp|problems|puzzles|quorum)$/;

/** The commands that `npm run test:full -- tests/docs` doesn't run, with the reason and what runs them instead. */
const EXCUSES: readonly (readonly [command: RegExp, reason: string])[] = [
  [/^npm ci$/, 'It downloads packages. .ci/run runs it.'],
  [/^npm (test|run test:full)$/, 'It is a test suite. .ci/run runs it.'],
  [/^npm run bench -- \w+$/, 'It is a script of its own, which needs servers or a local model.'],
  [
    /^npm (run package$|install (-g|--global) )/,
    'It builds or installs the package, as `npm run task -- try-package` does.',
  ],
  [
    /^(npm run package:assistant|claude plugin install)\b/,
    'It downloads packages. The release workflow builds the plugin and installs it.',
  ],
  [/^npm run build$/, 'It would replace the build that is being tested. The tests run it when they need it.'],
  [/^npm run task -- test:inspector$/, 'It downloads the MCP inspector, and is a test of its own.'],
  [/quorum (-- )?model install\b/, 'It downloads a model. .ci/run runs it.'],
  [/^(DISCORD|SLACK)_\w+=/, 'It needs a real token. tests/e2e runs the bot against emulated platforms.'],
  [
    /quorum (-- )?doctor --post\b/,
    'It needs a real token. tests/e2e/cli runs it against emulated platforms.',
  ],
  [/^(npm run|quorum) setup$/, 'It asks for a token. tests/e2e/cli/setup.test.ts runs it in a terminal.'],
  [/^export MODEL_(PROVIDER|URL)=/, 'It needs a language model. The tests use a scripted server instead.'],
  [/^\/invite @quorum$/, "It is Slack's own command."],
];

export interface DocumentedCommand {
  /** The path of the page, relative to the project root. */
  readonly page: string;
  readonly kind: 'shell' | 'chat';
  readonly text: string;
  /** Why the command isn't run, if it is in `EXCUSES`. */
  readonly excuse: string | undefined;
}

/** Splits a script into commands, without its comments. */
const splitScript = (script: string): string[] =>
  script
    .replace(/\\\n */g, '')
    .replace(/(^| +)# .*/gm, '')
    .split(/\n| && /)
    .map((command) => command.trim())
    .filter(Boolean);

/**
 * Lists the distinct commands of each page in their order. These are all the lines of its `sh` blocks, and whatever looks
 * like a command in its other blocks and its inline code.
 */
export function listDocumentedCommands(): DocumentedCommand[] {
  return globSync(PAGES)
    .map(toPosixPath)
    .sort()
    .flatMap((page) => {
      const kinds = new Map<string, DocumentedCommand['kind']>();
      for (const [, language, block, span] of readFileSync(page, 'utf8').matchAll(CODE_BLOCK_OR_SPAN))
        for (const text of splitScript(block ?? span ?? '')) {
          if (language === 'sh' || SHELL_COMMAND.test(text)) kinds.set(text, 'shell');
          else if (CHAT_COMMAND.test(text) && !NOT_A_COMMAND.test(text)) kinds.set(text, 'chat');
        }
      return [...kinds].map(([text, kind]) => {
        const excuse = EXCUSES.find(([command]) => command.test(text))?.[1];
        return { page, kind, text, excuse };
      });
    });
}

/** Whether a shell command only runs Quorum or one of its npm scripts, so that a test can safely run it. */
export function isProjectCommand(text: string): boolean {
  const command = text.replace(/^(?:[A-Z_]+=\S+ )*/, '');
  const script = /^npm (?:run (?:-s )?|(?=start))(\S+)/.exec(command)?.[1];
  if (script) return script in JSON.parse(readFileSync('package.json', 'utf8')).scripts;
  return /^(?:quorum|node \S+\/quorum\.mjs)(?: |$)/.test(command);
}
