/** Converts the puzzles that earlier versions stored. */

import { upgradeFaultOption, upgradeRunConfigField } from '@quorum/sim';
import { renameLegacyFields } from '@quorum/util';
import type { RoundImageSpec, RoundPuzzle } from '../puzzle.ts';

const upgradeScene = (stored: RoundImageSpec) =>
  'incident' in stored
    ? stored
    : upgradeRunConfigField(renameLegacyFields(stored, { secret: 'hidesAnswer' }));

export const upgradePuzzle = (stored: RoundPuzzle): RoundPuzzle => ({
  ...renameLegacyFields(stored, { about: 'subject' }),
  scene: upgradeScene(stored.scene),
  options: stored.options.map((option) => ({
    ...renameLegacyFields(option, { worth: 'credit' }),
    scene: upgradeScene(option.scene),
    ...(option.move && { move: upgradeFaultOption(option.move) }),
  })),
});
