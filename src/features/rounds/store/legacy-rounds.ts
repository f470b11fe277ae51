/** Converts the puzzles that earlier versions stored. */
import { upgradeFaultOption, upgradeRunConfigField } from '../../../sim/legacy-run-config.ts';
import type { RoundImageSpec, RoundPuzzle } from '../puzzle.ts';

const upgradeScene = (stored: RoundImageSpec) =>
  'incident' in stored ? stored : upgradeRunConfigField(stored);

export const upgradePuzzle = (stored: RoundPuzzle): RoundPuzzle => ({
  ...stored,
  scene: upgradeScene(stored.scene),
  options: stored.options.map((option) => ({
    ...option,
    scene: upgradeScene(option.scene),
    ...(option.move && { move: upgradeFaultOption(option.move) }),
  })),
});
