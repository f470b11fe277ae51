import { useSyncExternalStore } from 'react';
import type { ColorTheme } from '../../src/infra/render/palette.ts';
import { useMediaQuery } from './media-query.ts';
import { readStoredText, subscribeToStorage, writeStoredText } from './storage.ts';

export const THEME_PREFERENCES = ['auto', 'light', 'dark'] as const;
type ThemePreference = (typeof THEME_PREFERENCES)[number];

const DARK_QUERY = '(prefers-color-scheme: dark)';

const readPreference = (): ThemePreference =>
  THEME_PREFERENCES.find((preference) => preference === readStoredText('theme')) ?? 'auto';
const writePreference = (preference: ThemePreference) => writeStoredText('theme', preference);

/** Keeps the document's `data-theme` attribute, which the style sheets read, equal to the stored preference. */
export function applyThemePreference(): void {
  const apply = () => {
    document.documentElement.dataset.theme = readPreference();
  };
  apply();
  subscribeToStorage(apply);
}

export const useThemePreference = () =>
  [useSyncExternalStore(subscribeToStorage, readPreference), writePreference] as const;

const resolveTheme = (preference: ThemePreference, isSystemDark: boolean): ColorTheme =>
  preference === 'auto' ? (isSystemDark ? 'dark' : 'light') : preference;

/** Returns the theme in effect, for code outside of components. */
export const getTheme = (): ColorTheme => resolveTheme(readPreference(), matchMedia(DARK_QUERY).matches);

/** Returns the theme in effect, for diagrams that choose their own colors from `THEME_PALETTES`. */
export const useTheme = (): ColorTheme => resolveTheme(useThemePreference()[0], useMediaQuery(DARK_QUERY));
