/**
 * The fonts of every diagram. They ship with the project, in `assets/fonts` and two npm packages, so a machine without
 * any fonts draws the same images. They are TrueType files because librsvg cannot use WOFF.
 */
import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { writeFileAtomically } from '../../lib/atomic-file.ts';
import { projectRoot } from '../content-loader.ts';
import { CACHE_FOLDER } from '../installation.ts';
import { FONT_FAMILY, type FontWeight } from './font-family.ts';

export { FONT_FAMILY, type FontWeight };

const require = createRequire(import.meta.url);
const toFolderName = (family: string) => family.toLowerCase().replaceAll(' ', '-');

/** Families that come from npm, because they are too large to commit and their packages hold only the weight we use. */
const PACKAGED_FAMILIES = ['Chocolate Classical Sans', 'Gowun Dodum'];

/** Returns the absolute path of the folder that holds a family's TrueType files. */
function getFamilyFolder(family: string): string {
  if (!PACKAGED_FAMILIES.includes(family)) return join(projectRoot, 'assets/fonts', toFolderName(family));
  const manifest = require.resolve(`@expo-google-fonts/${toFolderName(family)}/package.json`);
  return join(dirname(manifest), '400Regular');
}

/** Returns the path of the TrueType file for each font weight. */
export const getFontFiles = (): Readonly<Record<FontWeight, string>> => {
  const inter = getFamilyFolder(FONT_FAMILY);
  return {
    400: join(inter, 'Inter_400Regular.ttf'),
    600: join(inter, 'Inter_600SemiBold.ttf'),
    700: join(inter, 'Inter_700Bold.ttf'),
  };
};

/**
 * Fonts for the characters that Inter lacks, in order of preference: DejaVu for Arabic, Hebrew, Lao and
 * mathematics, Noto for emoji, one font for Chinese and Japanese, one for Korean, and Noto for each remaining
 * script.
 */
const FALLBACK_FAMILIES: readonly string[] = [
  'DejaVu Sans',
  'Noto Emoji',
  ...PACKAGED_FAMILIES,
  ...['Devanagari', 'Bengali', 'Gurmukhi', 'Gujarati', 'Oriya', 'Tamil', 'Telugu', 'Kannada'].map(
    toNotoFamily,
  ),
  ...['Malayalam', 'Sinhala', 'Thai', 'Myanmar', 'Khmer', 'Ethiopic'].map(toNotoFamily),
];
function toNotoFamily(script: string): string {
  return `Noto Sans ${script}`;
}

/** Returns the folders of the fallback fonts, in order of preference. */
export const getFallbackFontFolders = (): readonly string[] => FALLBACK_FAMILIES.map(getFamilyFolder);

let configPath: string | undefined;

/**
 * Restricts fontconfig to the bundled fonts and returns the absolute path of its configuration file.
 * fontconfig reads `FONTCONFIG_FILE` once per process from the C environment, which worker threads cannot
 * change. Call this in the main thread before any worker starts or any text is rendered. Later calls do
 * nothing.
 */
export function configureFonts(): string {
  if (configPath !== undefined) return configPath;
  if (!isMainThread) throw new Error('Call configureFonts in the main thread before a worker renders.');
  const folders = [getFamilyFolder(FONT_FAMILY), ...getFallbackFontFolders()];
  configPath = writeConfig(folders);
  process.env.FONTCONFIG_FILE = configPath;
  // On macOS and Windows, Pango otherwise uses only the system's fonts (https://github.com/lovell/sharp/issues/2399).
  process.env.PANGOCAIRO_BACKEND = 'fontconfig';
  return configPath;
}

const escapeXml = (text: string) => text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;');

function writeConfig(folders: readonly string[]): string {
  // bin/quorum.mjs names the same file on Windows.
  const directory = join(CACHE_FOLDER, 'quorum-fonts');
  try {
    return writeConfigTo(directory, folders);
  } catch {
    // A read-only installation falls back to a temporary folder, so its font cache is not reused across
    // processes.
    return writeConfigTo(mkdtempSync(join(tmpdir(), 'quorum-fonts-')), folders);
  }
}

function writeConfigTo(directory: string, folders: readonly string[]): string {
  mkdirSync(join(directory, 'cache'), { recursive: true });
  const families = [FONT_FAMILY, ...FALLBACK_FAMILIES].map((name) => `<family>${name}</family>`).join('');
  const formatAlias = (generic: string) =>
    `  <alias binding="strong"><family>${generic}</family><prefer>${families}</prefer></alias>`;
  const text = [
    '<?xml version="1.0"?>',
    '<!DOCTYPE fontconfig SYSTEM "urn:fontconfig:fonts.dtd">',
    '<fontconfig>',
    ...folders.map((folder) => `  <dir>${escapeXml(folder)}</dir>`),
    `  <cachedir>${escapeXml(join(directory, 'cache'))}</cachedir>`,
    ...[FONT_FAMILY, 'sans-serif'].map(formatAlias),
    '</fontconfig>',
    '',
  ].join('\n');
  const file = join(directory, 'fonts.conf');
  // Another process may be reading the file.
  if (!hasContent(file, text)) writeFileAtomically(file, text);
  return file;
}

function hasContent(file: string, text: string): boolean {
  try {
    return readFileSync(file, 'utf8') === text;
  } catch {
    return false;
  }
}
