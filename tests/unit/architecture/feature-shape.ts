/** The checks of the shape that every feature has. `features.test.ts` gives the reason for each. */
import type { Store } from '../../../src/app/store/index.ts';
import type { Project } from './project.ts';
import { listWriters } from './writes.ts';

/** A feature's contents, from top to bottom. Entries on one line may import each other. */
const ROLES = [
  ['index.ts', 'browser.ts', 'cli.ts', 'worker.ts', 'text-handlers.ts'],
  ['commands'],
  ['interview/pairing'],
  ['interview/lobby'],
  ['interview/debrief'],
  ['flows'],
  ['interview/language-model'],
  ['interview/card'],
  ['views'],
  ['interview/whiteboard'],
  ['store', 'services.ts'],
  ['rules', 'actions.ts', 'jobs.ts', 'api.ts', 'interview/parsing'],
];

export const getFeature = (file: string) => /^src\/features\/([^/]+)\//.exec(file)?.[1];
export const getRole = (file: string) => /^src\/features\/[^/]+\/([^/]+)/.exec(file)?.[1];
const getDepth = (file: string) =>
  ROLES.findIndex((names) =>
    names.some((name) => name === getRole(file) || name === `${getFeature(file)}/${getRole(file)}`),
  );

export const findShapeViolations = (project: Project): string[] => [
  ...project.source
    .filter(({ file }) => getFeature(file) && getDepth(file) === -1)
    .map(({ file }) => `${file} has no role`),
  ...project.findImports(
    (importer, target) =>
      getFeature(importer) === getFeature(target) &&
      getDepth(target) >= 0 &&
      getDepth(target) < getDepth(importer),
  ),
];

const SERVICES = /(?:Services?|Context|Store|Repository|Repositories|Sources)$|^Messenger$/;
const VIEW_SERVICES = /View(?:Services|Context|Store)$/;

export const findForbiddenServices = ({ source }: Project): string[] =>
  source.flatMap(({ file, imports }) => {
    const role = getRole(file);
    if (role !== 'views' && role !== 'rules') return [];
    return imports
      .filter(({ target }) => /^src\/(features|bot|chat|infra\/(db|cluster))\//.test(target))
      .flatMap(({ names }) => names.map(({ imported }) => imported))
      .filter((name) => SERVICES.test(name) && !(role === 'views' && VIEW_SERVICES.test(name)))
      .map((name) => `${file} imports ${name}`);
  });

/** The compiler trusts the first kind of verb, and a reader trusts both. */
const OTHER_READING_VERBS = 'assert|build|can|compute|describe|format|render|require';

export function findMisplacedWriters(project: Project, store: Store): string[] {
  const verbs = /type ReadingVerb =([^;]+);/
    .exec(project.read('src/bot/read-only.ts'))![1]!
    .match(/\w+/g)!
    .join('|');
  const startsWith = (pattern: string) => new RegExp(`^(?!getOr[A-Z])(?:${pattern})(?![a-z])`);
  const [readingMethod, readingFunction] = [startsWith(verbs), startsWith(`${verbs}|${OTHER_READING_VERBS}`)];
  const isWrite = (member: string): boolean => {
    const [object = '', method = ''] = member.split('.');
    const repository = store[object as keyof Store];
    if (repository)
      return (
        Object.hasOwn(repository, method) && typeof repository === 'object' && !readingMethod.test(method)
      );
    if (object === 'learning' || object === 'planAdvisor')
      return !readingMethod.test(method) && !/^(bank|generators)$/.test(method);
    return /^(?:(?:db|tx|sql)\.(?:insert|update|delete)|store\.transaction|messenger\.(?:post|edit|delete|sendDirect))$/.test(
      member,
    );
  };
  return (
    listWriters(project, isWrite)
      // An outbox message's `render` is part of sending it, so it may open a thread or settle its subject first.
      .filter(({ file, name }) => name !== 'render' || /^(views|rules)$/.test(getRole(file) ?? ''))
      .filter(({ file, name }) => readingFunction.test(name) || /^(views|rules)$/.test(getRole(file) ?? ''))
      .map(({ file, name, chain }) => `${file}: ${name} > ${chain}`)
  );
}
