/** The pool for the capacity calculator's prediction question: how much of its capacity is left with 8 KiB blocks? */
import { capacityOf, effectiveBytes } from '#course/models/capacity-calculator/capacity.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { blockBytes, type Design } from '#course/models/pool-setup/design.ts';

export const QUESTION_DESIGN = presetDesigns['six-raidz2'];
const SMALL_BLOCK_BYTES = 8192;

/** Returns the answer to the prediction question; undefined until the reader has chosen 8 KiB blocks. */
export function capacityOutcome(design: Design): 'all' | 'most' | 'half' | undefined {
  if (blockBytes(design) !== SMALL_BLOCK_BYTES) return undefined;
  const bytesWith = (recordBytes: number) => effectiveBytes(capacityOf({ ...QUESTION_DESIGN, recordBytes }));
  const share = bytesWith(SMALL_BLOCK_BYTES) / bytesWith(QUESTION_DESIGN.recordBytes);
  if (share > 0.9) return 'all';
  return share > 0.6 ? 'most' : 'half';
}
