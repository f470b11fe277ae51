import { existsSync } from 'node:fs';
import path from 'node:path';

/** Finds dist/page. This module runs at different depths from source and from the bundle, so it searches upward. */
export function findBuiltClient(): string {
  let root = import.meta.dirname;
  while (!existsSync(path.join(root, 'package.json')) && root !== path.dirname(root))
    root = path.dirname(root);
  return path.join(root, 'dist/page');
}
