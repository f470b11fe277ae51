/** Finds the functions that write or send, directly or through others. It follows names, without a type checker. */
import { type Node, parseSync, visitorKeys } from 'oxc-parser';
import type { Module, Project } from './project.ts';

interface NamedFunction {
  readonly file: string;
  readonly name: string;
  /** A method is reached through its object, so no bare name refers to it. */
  readonly isMethod: boolean;
  readonly names: Set<string>;
  /** Its member expressions, such as `cards.get` for `store.cards.get`. */
  readonly members: Set<string>;
}

const getLastName = (node: Node): string | undefined => {
  if (node.type === 'Identifier') return node.name;
  if (node.type === 'MemberExpression') return getLastName(node.property);
  if (node.type === 'CallExpression') return getLastName(node.callee);
  return node.type === 'ChainExpression' || node.type === 'TSNonNullExpression'
    ? getLastName(node.expression)
    : undefined;
};

const isFunction = (node: Node | null) =>
  node?.type === 'ArrowFunctionExpression' ||
  node?.type === 'FunctionExpression' ||
  (node?.type === 'CallExpression' && getLastName(node) === 'prepareQuery');

function getFunctionName(node: Node): string | undefined {
  if (node.type === 'FunctionDeclaration') return node.id?.name;
  if (node.type === 'VariableDeclarator' && isFunction(node.init)) return getLastName(node.id);
  return node.type === 'Property' && isFunction(node.value) ? getLastName(node.key) : undefined;
}

const functionsByModule = new WeakMap<Module, NamedFunction[]>();

function listFunctions(module: Module): NamedFunction[] {
  const known = functionsByModule.get(module);
  if (known) return known;
  const functions: NamedFunction[] = [];
  const visit = (node: Node, outer?: NamedFunction): void => {
    const name = getFunctionName(node);
    const owner = name
      ? {
          file: module.file,
          name,
          isMethod: node.type === 'Property',
          names: new Set<string>(),
          members: new Set<string>(),
        }
      : outer;
    if (owner && name) functions.push(owner);
    if (node.type === 'CallExpression')
      for (const one of [node.callee, ...node.arguments])
        if (one.type === 'Identifier') owner?.names.add(one.name);
    if (node.type === 'MemberExpression')
      owner?.members.add(`${getLastName(node.object)}.${getLastName(node.property)}`);
    if (node.type === 'TaggedTemplateExpression')
      owner?.members.add(`${getLastName(node.tag)}.${node.quasi.quasis[0]!.value.raw.trim().split(' ')[0]}`);
    for (const key of visitorKeys[node.type] ?? [])
      for (const child of [node[key as keyof Node] as unknown as Node | null].flat())
        if (child) visit(child, owner);
  };
  visit(parseSync(module.file, module.text).program);
  functionsByModule.set(module, functions);
  return functions;
}

/**
 * Lists the functions in `src` that write, each with the chain of calls that leads to its first write.
 *
 * @param isWrite Decides on a member expression, such as `cards.save`.
 */
export function listWriters(project: Project, isWrite: (member: string) => boolean) {
  const modules = project.source.filter(({ file }) => /^src\/(features|bot|app|infra\/db)\//.test(file));
  const resolve = (file: string, name: string): NamedFunction[] => {
    const module = project.modules.get(file);
    if (!module || !modules.includes(module)) return [];
    const own = listFunctions(module).filter((one) => one.name === name && !one.isMethod);
    if (own.length > 0) return own;
    return module.imports.flatMap(({ target, names }) =>
      names.filter(({ local }) => local === name).flatMap(({ imported }) => resolve(target, imported)),
    );
  };
  const functions = modules.flatMap(listFunctions);
  const callers = Map.groupBy(
    functions.flatMap((caller) =>
      [...caller.names].flatMap((name) => resolve(caller.file, name)).map((callee) => ({ caller, callee })),
    ),
    ({ callee }) => callee,
  );
  const chains = new Map<NamedFunction, string>();
  for (const one of functions) {
    const write = [...one.members].find(isWrite);
    if (write) chains.set(one, write);
  }
  for (const [callee, chain] of chains)
    for (const { caller } of callers.get(callee) ?? [])
      if (!chains.has(caller)) chains.set(caller, `${callee.name} > ${chain}`);
  return [...chains].map(([{ file, name }, chain]) => ({ file, name, chain }));
}
