import { expect, it } from 'vitest';
import { buildCatalogMarkdown } from '../src/explain/catalog-reference.ts';

it("generates the catalog's reference from the figures that the judge uses", async () => {
  await expect(buildCatalogMarkdown()).toMatchFileSnapshot('../../../docs/reference/judge-catalog.md');
});
