/** The types that the browser shares with the server. */

export interface RecordingSummary {
  readonly id: string;
  readonly experiment: string;
  readonly title: string;
  readonly product: string;
  readonly scenario: string;
  readonly preset: string;
  /** The settings in which the matching simulation differs from its preset. */
  readonly settings: Readonly<Record<string, string>>;
}
