import { findClosestMatch, InvalidInputError, readSetting } from '@quorum/util';
import { parseDistribution } from './random.ts';
import type { Actor, PlannedFault, Scenario } from './scenario.ts';
import { type Cast, resolveNodeName } from './vocabulary.ts';

/**
 * The text format for faults in settings and on the command line: comma-separated `name:argument:time`, with
 * times in ms.
 *   crash:@leader:430,restart:@crashed:800      partition:n1.n2|n3.n4.n5:430,heal::760
 *   pause:n1:200,resume:n1:500                  cut:n1>n2.n3:300    loss:0.2:100    duplicate:0.1:0
 *   reorder:0.3x20:0 (fraction x maximum ms)    delay:exp(40)@n1:300    slow-disk:fixed(30)@n1:0
 *   clock:n1+250:300  clock:n1-250x100:300 (ms x drift in ppm)    byzantine:n1/equivocate:0
 *   request:c1/put:300 (a client starts an operation)
 */
export const FAULT_GRAMMAR =
  'crash:n1:430, restart:@crashed:800, partition:n1.n2|n3.n4.n5:430, heal::760, pause:n1:200, resume:n1:500, cut:n1>n2:300, loss:0.2:100, duplicate:0.1:0, reorder:0.3x20:0, delay:exp(40):300, slow-disk:fixed(30)@n1:0, clock:n1+250:300 or byzantine:n1/silent:0';

const FAULT_NAMES = [
  'crash',
  'restart',
  'wipe',
  'pause',
  'resume',
  'partition',
  'cut',
  'heal',
  'loss',
  'duplicate',
  'reorder',
  'delay',
  'slow-disk',
  'clock',
  'byzantine',
  'request',
];

/** A node can be given by its ID or by its name. The result has only IDs. */
export function parseFaults(text: string, cast: Cast): PlannedFault[] {
  if (text.trim() === '' || text.trim() === 'none') return [];
  const entries = text.split(',');
  if (entries.length > 50)
    throw new InvalidInputError(`A run can have at most 50 faults; got ${entries.length}.`);
  return entries.map((entry) => parseFault(entry.trim(), cast));
}

function parseFault(text: string, cast: Cast): PlannedFault {
  const { scenario, actors } = cast;
  const reject = (reason: string): never => {
    throw new InvalidInputError(
      `Invalid fault \`${text.slice(0, 60)}\`: ${reason}. Examples: ${FAULT_GRAMMAR}.`,
    );
  };
  const first = text.indexOf(':');
  const last = text.lastIndexOf(':');
  if (first < 0 || first === last) reject('the format is name:target:time');
  const name = text.slice(0, first);
  const argument = text.slice(first + 1, last);
  const at =
    readSetting(text.slice(last + 1), { unit: 'ms', min: 0, max: 1e9 }).value ??
    reject('the time must be a non-negative number of milliseconds');
  const parseNodes = (list: string) => {
    const ids = list
      .split('.')
      .filter((id) => id !== '')
      .map((id) => resolveNodeName(cast, id));
    if (ids.length === 0) reject('a node is missing');
    for (const id of ids) assertNodeExists(id, scenario, actors);
    return ids;
  };
  const parseRate = (text: string) =>
    readSetting(text, { unit: 'share', min: 0, max: 1 }).value ??
    reject('the rate must be a number from 0 to 1');
  const parseDelay = () => {
    const atSign = argument.indexOf('@');
    const [distribution, nodeList] =
      atSign < 0 ? [argument, undefined] : [argument.slice(0, atSign), argument.slice(atSign + 1)];
    const delay = parseDistribution(distribution.replace('(', ':').replace(')', ''), name).text;
    return { delay, nodes: nodeList === undefined ? [] : parseNodes(nodeList) };
  };
  switch (name) {
    case 'crash':
    case 'pause':
    case 'resume':
    case 'restart':
      return { at, fault: name, nodes: parseNodes(argument) };
    case 'wipe':
      return { at, fault: 'restart', nodes: parseNodes(argument), wipe: true };
    case 'partition': {
      const groups = argument.split('|').map(parseNodes);
      if (groups.length < 2) reject('a partition needs at least two groups separated by |');
      return { at, fault: 'partition', groups };
    }
    case 'cut': {
      const [from = '', to = ''] = argument.split('>');
      return { at, fault: 'cut', from: parseNodes(from), to: parseNodes(to) };
    }
    case 'heal':
      return { at, fault: 'heal' };
    case 'loss':
    case 'duplicate':
      return { at, fault: name, rate: parseRate(argument) };
    case 'reorder': {
      const [share = '', by = ''] = argument.split('x');
      const byMs = readSetting(by, { unit: 'ms' }).value ?? 0;
      if (!(byMs > 0 && byMs <= 1e6)) reject('reorder takes a rate and a delay in ms, such as 0.3x20');
      return { at, fault: 'reorder', rate: parseRate(share), byMs };
    }
    case 'delay':
      return { at, fault: 'delay', ...parseDelay() };
    case 'slow-disk': {
      const slow = parseDelay();
      if (slow.nodes.length === 0) reject('slow-disk needs nodes after @, such as slow-disk:fixed(30)@n1:0');
      return { at, fault: 'slow-disk', ...slow };
    }
    case 'clock': {
      const { who: nodeList, ...skew } = parseClockSkew(argument, reject);
      return { at, fault: 'clock', nodes: parseNodes(nodeList), ...skew };
    }
    case 'byzantine': {
      const [nodeList = '', behavior = ''] = argument.split('/');
      const behaviorNames = ['silent', ...Object.keys(scenario.byzantineBehaviors ?? {})];
      if (!behaviorNames.includes(behavior))
        reject(`the behavior must be one of ${behaviorNames.join(', ')}`);
      return { at, fault: 'byzantine', nodes: parseNodes(nodeList), behavior };
    }
    case 'request': {
      const [client = '', operation = ''] = argument.split('/');
      const nodes = parseNodes(client);
      const listOperations = (role: string) => scenario.roles[role]?.userRequests?.operations ?? [];
      const accepted = actors.flatMap(({ id, role }) => listOperations(role).map((one) => `${id}/${one}`));
      if (!accepted.includes(argument.replace(client, nodes.join('.'))))
        reject(
          accepted.length === 0
            ? 'no client in this run takes requests'
            : `the request must be one of ${accepted.slice(0, 20).join(', ')}`,
        );
      return { at, fault: 'request', nodes, operation };
    }
    default: {
      const hint = findClosestMatch(name, FAULT_NAMES);
      return reject(
        `there is no fault type \`${name.slice(0, 20)}\`${hint ? ` (did you mean ${hint}?)` : ''}`,
      );
    }
  }
}

function parseClockSkew(argument: string, reject: (reason: string) => never) {
  const match = /^(.+?)([+-]\d+(?:\.\d+)?)(?:x([+-]?\d+))?$/.exec(argument);
  if (!match) return reject('clock takes a node and an offset in ms, such as n1+250 or n1-250x100');
  const [, who = '', offset, drift = 0] = match;
  const driftPpm = Number(drift);
  // If a clock stops or runs backward, its timers either never fire or all fire at once forever.
  if (driftPpm < -900_000 || driftPpm > 9_000_000)
    reject('clock drift must be from -900000 to 9000000 ppm (0.1x to 10x speed)');
  return { who, offsetMs: Number(offset), driftPpm };
}

/** Formats faults as text that `parseFaults` reads back unchanged. */
export const formatFaults = (faults: readonly PlannedFault[]): string => faults.map(formatFault).join(',');

function formatFault({ at, fault, ...fields }: PlannedFault): string {
  const nodes = (fields.nodes ?? []).join('.');
  const formatDelay = () =>
    `${(fields.delay ?? '').replace(/^([^:]+):(.*)$/, '$1($2)')}${nodes === '' ? '' : `@${nodes}`}`;
  const formatArgument = (): string => {
    switch (fault) {
      case 'partition':
        return (fields.groups ?? []).map((group) => group.join('.')).join('|');
      case 'cut':
        return `${(fields.from ?? []).join('.')}>${(fields.to ?? []).join('.')}`;
      case 'loss':
      case 'duplicate':
        return String(fields.rate);
      case 'reorder':
        return `${fields.rate}x${fields.byMs}`;
      case 'delay':
      case 'slow-disk':
        return formatDelay();
      case 'clock': {
        const jump = fields.offsetMs ?? 0;
        return `${nodes}${jump < 0 ? '' : '+'}${jump}${fields.driftPpm ? `x${fields.driftPpm}` : ''}`;
      }
      case 'byzantine':
        return `${nodes}/${fields.behavior}`;
      case 'request':
        return `${nodes}/${fields.operation}`;
      default:
        return nodes;
    }
  };
  return `${fault === 'restart' && fields.wipe ? 'wipe' : fault}:${formatArgument()}:${at}`;
}

/**
 * Checks that a node id or an `@` target exists in the run.
 * @throws InvalidInputError if it does not.
 */
export function assertNodeExists(id: string, scenario: Scenario, actors: readonly Actor[]): void {
  if (id.startsWith('@')) {
    const targets = ['rest', 'crashed', 'paused', ...Object.keys(scenario.targets ?? {})];
    if (targets.includes(id.slice(1))) return;
    throw new InvalidInputError(
      `Unknown target ${id.slice(0, 20)} in ${scenario.id}. Available targets: ${targets.map((t) => `@${t}`).join(', ')}.`,
    );
  }
  if (actors.some((a) => a.id === id)) return;
  throw new InvalidInputError(
    `Unknown node \`${id.slice(0, 20)}\`. Nodes in this run: ${actors
      .map((a) => a.id)
      .slice(0, 20)
      .join(', ')}.`,
  );
}
