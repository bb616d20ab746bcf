/**
 * A widget in which the reader cuts the power while ZFS writes a transaction group, and sees the pool's state after
 * the next import.
 */
import { TXG_STEPS, txgAfter, WRITE_MODES } from '#course/models/storage/interrupted-write.ts';
import {
  Button,
  Choice,
  Stepper,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { BlockFrame } from '../block-parts/parts.tsx';
import './power-cut.css';
import { TXG_PRESETS, txgCodec, txgOutcome } from './settings.ts';
import { ORDER, ShopPicture, TreePicture } from './TxgPictures.tsx';
import { powerCutTexts } from './texts.ts';

function TxgCut() {
  const text = powerCutTexts(useLang());
  const linked = useLinkedSettings(txgCodec);
  const { step, mode, isPowered } = linked.settings;
  const after = txgAfter(step, mode);
  const view = { text, after, isPowered };
  const name = TXG_STEPS[step] ?? 'open';
  return (
    <BlockFrame
      linked={linked}
      title={text('txg.title')}
      question={text('txg.question', { order: ORDER })}
      presets={TXG_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={
        isPowered
          ? text(`say.running.${name}`)
          : `${text(`say.${name}`)} ${text(`say.outcome.${after.outcome}`)}`
      }
      guess={{
        options: {
          old: text('guess.orders', { last: ORDER - 1 }),
          new: text('guess.orders', { last: ORDER }),
          damaged: text('guess.damaged'),
        },
        outcome: txgOutcome(linked.settings),
      }}
    >
      <div class="blk-controls cut-moment">
        <span class="cut-plug blk-secondary">
          <Button onClick={() => linked.update({ isPowered: !isPowered })}>
            {text(isPowered ? 'move.cut' : 'move.undo')}
          </Button>
        </span>
        <Stepper
          labels={TXG_STEPS.map((one) => text(`txg.${one}`))}
          at={step}
          onChange={(next) => linked.update({ step: next })}
        />
      </div>
      <div class="cut-txg">
        <ShopPicture {...view} />
        <TreePicture {...view} />
      </div>
      <div class="blk-controls blk-secondary">
        <Choice
          {...linked.field('mode')}
          legend={text('mode')}
          options={WRITE_MODES.map((value) => ({ value, label: text(`mode.${value}`) }))}
        />
      </div>
    </BlockFrame>
  );
}

export default withErrorBoundary(TxgCut);
