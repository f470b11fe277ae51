/** Returns the files that are part of an import cycle, using Tarjan's algorithm (1972). */
export function findFilesInImportCycles(
  files: readonly string[],
  getImports: (file: string) => readonly string[],
): string[] {
  const known = new Set(files);
  const indexes = new Map<string, number>();
  const lowLinks = new Map<string, number>();
  const path: string[] = [];
  const found: string[] = [];
  const visit = (file: string): number => {
    indexes.set(file, indexes.size);
    let low = indexes.get(file)!;
    path.push(file);
    for (const other of getImports(file)) {
      if (!known.has(other)) continue;
      if (!indexes.has(other)) low = Math.min(low, visit(other));
      else if (path.includes(other)) low = Math.min(low, indexes.get(other)!);
    }
    lowLinks.set(file, low);
    if (low === indexes.get(file)) {
      const cycle = path.splice(path.indexOf(file));
      if (cycle.length > 1) found.push(...cycle);
    }
    return low;
  };
  for (const file of files) if (!indexes.has(file)) visit(file);
  return found.sort();
}
