/**
 * The rules in this folder keep ARCHITECTURE.md true. The comment above each gives the reason, and a failure lists the
 * files that break it.
 */
import { expect, it } from 'vitest';
import { loadProject, type Project } from './project.ts';

type Violation = Parameters<Project['plant']>[0];

/**
 * Tests that the project keeps a rule, and that the rule catches each violation when it is planted. A violation names
 * real files and folders, so that moving one can't silently turn its rule off.
 */
export function rule(
  name: string,
  findViolations: (project: Project) => readonly unknown[],
  ...violations: [Violation, ...Violation[]]
): void {
  it(name, () => {
    const project = loadProject();
    expect(findViolations(project)).toEqual([]);
    for (const violation of violations) {
      const planted = project.plant(violation);
      const files = Object.keys(violation);
      const missing = files
        .flatMap((file) => planted.listLocalImports(file))
        .filter((file) => !planted.modules.has(file));
      expect(missing, 'what the planted violation imports').toEqual([]);
      expect(findViolations(planted), `the violation planted in ${files}`).not.toEqual([]);
    }
  });
}

/** Adds code at the end of an existing file. */
export const append = (code: string) => (text: string) => `${text}\n${code}`;

/** Defines the two rules of a folder whose entries are ordered from top to bottom. Entries on one line may import each other. */
export function orderedFolder(
  folder: string,
  layers: readonly (readonly string[])[],
  upwardImport: Violation,
): void {
  const getDepth = (file: string) =>
    layers.findIndex((names) => names.some((name) => `${file}/`.startsWith(`${folder}/${name}/`)));
  rule(
    `every file in ${folder} belongs to a layer`,
    ({ source }) =>
      source.map(({ file }) => file).filter((file) => file.startsWith(`${folder}/`) && getDepth(file) === -1),
    { [`${folder}/stray/file.ts`]: '' },
  );
  rule(
    `imports in ${folder} point down`,
    (project) =>
      project.findImports(
        (importer, target) => getDepth(target) >= 0 && getDepth(target) < getDepth(importer),
      ),
    upwardImport,
  );
}
