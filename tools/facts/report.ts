/**
 * Formats the output of `npm run task -- facts`: each change in an AWS client with the lessons it affects, and the age
 * of facts that no client documents.
 */

import type { AwsPublishedValue } from '@quorum/sim/aws/constant';
import { INSTANCE_PRICES } from '@quorum/sim/aws/instance-prices';
import { AWS_PRICES } from '@quorum/sim/aws/prices';
import { formatCountWithNoun } from '@quorum/util';
import {
  diffAwsSdkClientVersions,
  extractAwsSdkDocText,
  extractNumbersWithUnits,
  findDocumentedNumber,
  type NpmPackageFiles,
} from './client-changes.ts';
import { createQuantityPattern, findAwsServiceMentions, type MarkdownByPath } from './content-search.ts';
import { type DocumentedAwsConstant, TRACKED_AWS_SERVICES, type TrackedAwsService } from './services.ts';

const CONSTANT_NAMES = new Map(
  TRACKED_AWS_SERVICES.flatMap(({ tables }) => Object.entries(tables)).flatMap(([table, rows]) =>
    Object.entries(rows).flatMap(([key, tableRow]) =>
      'accessedOn' in tableRow ? [[tableRow as AwsPublishedValue, `${table}.${key}`] as const] : [],
    ),
  ),
);

const formatLine = (label: string, text: string): string => `    ${label.padEnd(9)}${text}`;
const formatLocations = (locations: readonly string[]): string[] =>
  locations.map((location) => formatLine('', `↳ ${location}`));
const formatAmount = (value: number, { unit }: AwsPublishedValue) => `${value.toLocaleString('en')} ${unit}`;

function findConstantValue(
  clientText: string,
  { template, unitFactor }: DocumentedAwsConstant,
): number | undefined {
  const number = findDocumentedNumber(clientText, template);
  return number && number * unitFactor;
}

const findLessonReferences = (
  content: MarkdownByPath,
  { name }: TrackedAwsService,
  { constant: { unit }, keywords }: DocumentedAwsConstant,
  ...values: number[]
) =>
  formatLocations(
    findAwsServiceMentions(
      content,
      name,
      keywords,
      createQuantityPattern(...values.map((value) => ({ value, unit }))),
    ),
  );

/**
 * Compares the simulator's AWS constants with a client's documentation. `stale` counts the constants that
 * differ or whose sentence can no longer be found.
 */
export function checkAwsConstants(
  service: TrackedAwsService,
  client: NpmPackageFiles,
  content: MarkdownByPath,
  shouldListAll = false,
) {
  const clientText = extractAwsSdkDocText(client);
  let stale = 0;
  const lines = service.documentedConstants.flatMap((documented) => {
    const { constant, template } = documented;
    const value = findConstantValue(clientText, documented);
    const ourValue = `${CONSTANT_NAMES.get(constant)} is ${formatAmount(constant.value, constant)}`;
    const listLocations = () => findLessonReferences(content, service, documented, constant.value);
    if (value === constant.value)
      return shouldListAll ? [formatLine('ok', ourValue), ...listLocations()] : [];
    stale++;
    const clientValue =
      value === undefined ? `no longer says "${template}"` : `says ${formatAmount(value, constant)}`;
    return [
      formatLine('STALE', `${ourValue}; the client ${clientValue}. ${constant.url}`),
      ...listLocations(),
    ];
  });
  return { stale, lines };
}

export function formatAwsClientChanges(
  service: TrackedAwsService,
  before: NpmPackageFiles,
  after: NpmPackageFiles,
  content: MarkdownByPath,
): string[] {
  const { changedSentences, added, removed } = diffAwsSdkClientVersions(before, after);
  const [oldText, newText] = [extractAwsSdkDocText(before), extractAwsSdkDocText(after)];
  const constants = service.documentedConstants.flatMap((documented) => {
    const { constant } = documented;
    const [was, now] = [findConstantValue(oldText, documented), findConstantValue(newText, documented)];
    if (was === undefined || now === undefined || was === now) return [];
    const change = `${CONSTANT_NAMES.get(constant)}: ${formatAmount(was, constant)} → ${formatAmount(now, constant)}`;
    return [formatLine('constant', change), ...findLessonReferences(content, service, documented, was, now)];
  });
  const sentences = changedSentences.flatMap(({ was, now }) => {
    // A number without a unit would match almost anywhere.
    const removedQuantities = extractNumbersWithUnits(was).filter(
      (one) => one.unit !== '' && !createQuantityPattern(one).test(now),
    );
    return [
      formatLine('was', was),
      formatLine('now', now),
      ...formatLocations(
        findAwsServiceMentions(content, service.name, createQuantityPattern(...removedQuantities)),
      ),
    ];
  });
  const formatNames = (label: string, list: readonly string[]) => {
    // Search only for enum values that contain an underscore, because the others are ordinary words.
    const searchableNames = list.flatMap((name) =>
      name.split('.').filter((part, i) => i === 0 || part.includes('_')),
    );
    const namePattern = new RegExp(`\\b(?:${searchableNames.join('|')})\\b`);
    const abbreviated = list.map((name, i) =>
      list[i - 1]?.startsWith(`${name.split('.')[0]}.`) ? name.replace(/^\w+/, '') : name,
    );
    return list.length === 0
      ? []
      : [
          formatLine(label, abbreviated.join(' ')),
          ...formatLocations(findAwsServiceMentions(content, service.name, namePattern)),
        ];
  };
  return [...constants, ...sentences, ...formatNames('new', added), ...formatNames('removed', removed)];
}

/** If only the year is known, the age is counted from January. */
function formatAge(readDate: string | undefined, now: number): string {
  if (readDate === undefined) return 'no review date';
  const months = Math.floor((now - Date.parse(readDate)) / (30.44 * 86_400_000));
  return `reviewed ${readDate}, ${readDate.length === 4 ? 'up to ' : ''}${months < 1 ? 'less than a month' : formatCountWithNoun(months, 'month')} ago`;
}

/**
 * Lists the facts that no client documents, oldest first. A lesson's date comes from its `read 2026-12` note
 * or from a constant that cites the same URL.
 */
export function formatAwsFactsByReviewDate(
  content: MarkdownByPath,
  now: number,
  shouldListAll: boolean,
): string[] {
  const documentedConstants = new Set(
    TRACKED_AWS_SERVICES.flatMap((service) => service.documentedConstants.map(({ constant }) => constant)),
  );
  const findReadDate = (markdown: string) =>
    /\bread (20\d\d(?:-\d\d)?)\b/.exec(markdown)?.[1] ??
    [...CONSTANT_NAMES.keys()].find(({ url }) => markdown.includes(url))?.accessedOn;
  const categories: Record<string, (readonly [name: string, read: string | undefined])[]> = {
    'Constants not documented in any client': [...CONSTANT_NAMES]
      .filter(([one]) => !documentedConstants.has(one))
      .map(([{ accessedOn, url }, name]) => [`${name} ${url}`, accessedOn]),
    Prices: Object.entries({ ...AWS_PRICES, ...INSTANCE_PRICES }).map(([name, { accessedOn: on }]) => [
      name,
      on.slice(0, 7),
    ]),
    'Lessons and questions that cite AWS': [...content]
      .filter(([, markdown]) => /aws\.amazon\.com|@aws-sdk|(Developer|User) Guide/.test(markdown))
      .map(([path, markdown]) => [path, findReadDate(markdown)]),
  };
  return Object.entries(categories).flatMap(([title, list]) => [
    `${title}: ${list.length}`,
    ...[...new Set(list.map(([, accessedOn]) => accessedOn))].sort().flatMap((accessedOn) => {
      const names = list.filter((one) => one[1] === accessedOn).map(([name]) => name);
      return [
        formatLine(String(names.length), formatAge(accessedOn, now)),
        ...formatLocations(shouldListAll ? names : []),
      ];
    }),
  ]);
}
