/** The source of a published value. */
export interface Citation {
  /** The title of the page, or the paper and its section. */
  readonly source: string;
  readonly url: string;
  /** The year and month in which the source was read, or only the year if the month was not recorded. */
  readonly accessedOn: string;
}

/** A value that AWS publishes for one of its services. */
export interface AwsPublishedValue extends Citation {
  readonly value: number;
  readonly unit: string;
  readonly description: string;
}

/** A value that AWS does not publish, together with our reason for assuming it. */
export interface AwsAssumedValue {
  readonly value: number | string;
  readonly unit?: string;
  readonly rationale: string;
}

export const defineAwsPublishedValue = (
  value: number,
  unit: string,
  description: string,
  citation: Citation,
): AwsPublishedValue => ({
  value,
  unit,
  description,
  ...citation,
});

/**
 * Returns a function that cites a page of one guide on docs.aws.amazon.com by title and file name. `month` is
 * the default date of reading.
 */
export const createAwsDocsCitationFactory =
  (base: string, month: string) =>
  (source: string, page: string, readOn = month): Citation => ({
    source,
    url: `${base}/${page}.html`,
    accessedOn: readOn,
  });
