/** A lesson's text names chat commands. In the browser, each one becomes a few words that fit its sentence. */

import { capitalize } from '@quorum/util';
import type { RichTextElement, RichTextNode } from '../../adapters/web/wire.ts';

export interface CommandElement extends RichTextElement {
  readonly command: string;
  readonly label: string;
  /** The view that stands in for the command. A simulation has none, because its article lists its runs. */
  readonly path?: string;
}

export const isCommandElement = (element: RichTextElement): element is CommandElement => 'command' in element;

/** Each name is a singular noun phrase, as the command is in its sentence. The first match wins. */
const COMMANDS: readonly { pattern: RegExp; name: string; path?: string }[] = [
  { pattern: /^\/simulate .+/, name: 'this simulation' },
  { pattern: /^\/design submit$/, name: 'the problem catalog', path: '/practice?kind=problem' },
  { pattern: /^\/design stress\b.*/, name: 'a problem’s stress test', path: '/practice?kind=problem' },
  {
    pattern: /^\/mock start round=behavioral$/,
    name: 'a behavioral interview',
    path: '/interviews?round=behavioral',
  },
  { pattern: /^\/mock stories$/, name: 'My stories', path: '/stories' },
  { pattern: /^\/mock start$/, name: 'a mock interview', path: '/interviews' },
  { pattern: /^\/quiz ([\w-]+)$/, name: 'the topic’s quiz', path: '/quiz?topic=$1' },
];

function fitToSentence(name: string, previous: RichTextNode = ''): string {
  if (typeof previous !== 'string') return name;
  if (/(^|[.?!])\s*$/.test(previous)) return capitalize(name);
  return /:\s*$/.test(previous) ? `see ${name}` : name;
}

/** Turns the inline code that is a known command into a `CommandElement`. */
export function markCommands(nodes: readonly RichTextNode[]): RichTextNode[] {
  return nodes.map((node, i): RichTextNode | CommandElement => {
    if (typeof node === 'string' || !node.has) return node;
    if (node.tag !== 'code') return { ...node, has: markCommands(node.has) };
    const command = node.has.join('');
    const match = COMMANDS.find(({ pattern }) => pattern.test(command));
    if (!match) return node;
    const { pattern, name, path } = match;
    const label = fitToSentence(name, nodes[i - 1]);
    return { ...node, command, label, path: path && command.replace(pattern, path) };
  });
}
