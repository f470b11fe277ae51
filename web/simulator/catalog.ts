/** The list of scenarios, which needs neither a server nor the scenarios' code. */
import catalog from 'virtual:scenario-catalog';
import type { ScenarioCatalogEntry } from '@quorum/sim';

export const SCENARIO_CATALOG: readonly ScenarioCatalogEntry[] = catalog;

export const findCatalogEntry = (id: string): ScenarioCatalogEntry | undefined =>
  catalog.find((entry) => entry.id === id);
