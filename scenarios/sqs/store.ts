import { addTraceNote, type Protocol, saveToDisk, send, setStateLabel } from '@quorum/sim';
import { formatCountWithNoun } from '@quorum/util';
import type { SqsProtocolMessage } from './messages.ts';
import type { SqsParams } from './params.ts';

/**
 * The table that holds side effects. It supports a write on the condition that the message's key does not
 * exist yet.
 */
export interface SideEffectStoreState {
  /**
   * Message keys in the order their side effects were applied. A repeated key means a duplicate side effect.
   */
  readonly appliedMessageKeys: readonly string[];
  /** The number of duplicates that the conditional write rejected. */
  readonly rejectedDuplicates: number;
}

/** Each mutant changes one of these rules. */
export interface SideEffectStoreRules {
  readonly usesConditionalWrites: boolean;
}

export const DEFAULT_SIDE_EFFECT_STORE_RULES: SideEffectStoreRules = { usesConditionalWrites: true };

const showStoredCount = ({ appliedMessageKeys }: SideEffectStoreState) =>
  appliedMessageKeys.length > 0
    ? setStateLabel('stored', formatCountWithNoun(appliedMessageKeys.length, 'side effect'))
    : setStateLabel('empty');

export function createSideEffectStoreProtocol(
  rules: SideEffectStoreRules,
): Protocol<SideEffectStoreState, SqsProtocolMessage, never, SqsParams, 'Write'> {
  return {
    start(_ctx, disk) {
      const state = (disk as SideEffectStoreState | undefined) ?? {
        appliedMessageKeys: [],
        rejectedDuplicates: 0,
      };
      return [state, showStoredCount(state)];
    },
    onMessage: {
      Write(state, message, from, ctx) {
        const { key, receipt } = message;
        const reply = (label: string) =>
          send<SqsProtocolMessage>(from, { type: 'Written', key, receipt }, label);
        const isDuplicate = state.appliedMessageKeys.includes(key);
        if (isDuplicate && ctx.params.idempotent && rules.usesConditionalWrites) {
          const deduplicated = { ...state, rejectedDuplicates: state.rejectedDuplicates + 1 };
          return [
            deduplicated,
            saveToDisk(deduplicated),
            setStateLabel('ignored', key),
            addTraceNote(`ignores the duplicate write for ${key}`),
            reply('already'),
          ];
        }
        const next = { ...state, appliedMessageKeys: [...state.appliedMessageKeys, key] };
        return [
          next,
          saveToDisk(next),
          isDuplicate ? setStateLabel('duplicate', key) : showStoredCount(next),
          addTraceNote(
            isDuplicate
              ? `applies the side effect of ${key} again (a duplicate)`
              : `applies the side effect of ${key}`,
          ),
          reply('written'),
        ];
      },
    },
    onTimer: {},
  };
}
