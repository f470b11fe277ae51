import { formatThousands } from '@quorum/util';

/**
 * Returns a field's `ref`, which keeps its form from being submitted while the text is too long. The `maxlength`
 * attribute would cut pasted text without a warning.
 */
export const refuseExcessLength =
  (length: number, maxLength = Number.POSITIVE_INFINITY) =>
  (field: { setCustomValidity(problem: string): void } | null): void =>
    field?.setCustomValidity(
      length > maxLength
        ? `This can have up to ${formatThousands(maxLength)} characters, but yours has ${formatThousands(length)}.`
        : '',
    );
