import { render } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { txgAfter } from '#course/models/storage/interrupted-write.ts';
import { ShopPicture, TreePicture } from '#widgets/explorables/zfs/power-cut/TxgPictures.tsx';
import { powerCutTexts } from '#widgets/explorables/zfs/power-cut/texts.ts';

it.each([
  [3, 'async', 'Order lost.', '1–6: unused', 'The intent log is empty'],
  [4, 'sync', 'Order restored from the ZIL.', 'Uberblock 42: bad checksum', 'The intent log holds the order'],
  [0, 'disabled', 'Order lost despite fsync.', '1–5: current', 'The intent log is empty'],
  [5, 'async', 'Order kept.', '1–6: current', 'The intent log is empty'],
])('a power cut at step %i of a write in mode %s is described as "%s"', (step, mode, verdict, block, log) => {
  const view = { text: powerCutTexts('en'), after: txgAfter(step, mode), isPowered: false };
  expect(render(<ShopPicture {...view} />)).toContain(verdict);
  expect(render(<TreePicture {...view} />)).toMatch(new RegExp(`${block}.*${log}`));
});
