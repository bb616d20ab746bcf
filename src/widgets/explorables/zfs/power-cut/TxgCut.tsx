/**
 * A widget in which the reader cuts the power while ZFS writes a transaction group, and sees the pool's state after
 * the next import.
 */
import '../../../ui/drawings/wires.css';
import { TXG_STEPS, txgAfter, WRITE_MODES } from '../../../../course/models/storage/interrupted-write.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { Stepper } from '../../../ui/controls/Stepper.tsx';
import { Status } from '../../../ui/drawings/StatusIcon.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { BlockFrame, Lane, Result } from '../parts/parts.tsx';
import './power-cut.css';
import { TXG_PRESETS, txgCodec, txgOutcome } from './settings.ts';
import { type PowerCutTexts, powerCutTexts } from './texts.ts';

interface Props {
  readonly text: PowerCutTexts;
  readonly after: ReturnType<typeof txgAfter>;
  readonly isPowered: boolean;
}

/** Formats the example data in block A, an account balance, before or after the write. */
const balance = (text: PowerCutTexts, version: 'old' | 'new') =>
  text('euros', { value: version === 'old' ? 100 : 250 });

/** The edges of the old tree, in a box of 100 × 100. The new tree is their mirror image. */
const EDGES = { root: 'M25 11V50', leaves: 'M25 58L12.5 79M25 58L37.5 79M25 58L62.5 79' };

function Tree({ text, after, isPowered }: Props) {
  const old = after.isCommitted ? 'freed' : 'live';
  const newBlockState = (isWritten: boolean) => {
    if (after.isCommitted) return 'live';
    if (!isWritten) return 'free';
    return isPowered ? 'written' : 'orphan';
  };
  const halfWritten = isPowered ? 'writing' : 'torn';
  const uberblock = after.hasUberblock && !after.isCommitted ? halfWritten : newBlockState(false);
  const blocks = [
    { area: 'u1', name: 'Uberblock 41', state: after.isCommitted ? 'previous' : 'live' },
    { area: 'u2', name: 'Uberblock 42', state: uberblock },
    { area: 'p1', name: text('pointers'), state: old },
    { area: 'p2', name: `${text('pointers')}′`, state: newBlockState(after.hasPointers) },
    { area: 'a1', name: `A: ${balance(text, 'old')}`, state: old },
    { area: 'b', name: 'B', state: 'live' },
    { area: 'c', name: 'C', state: 'live' },
    { area: 'a2', name: `A′: ${balance(text, 'new')}`, state: newBlockState(after.hasData) },
  ] as const;
  return (
    <div class="cut-tree">
      <svg class="draw-wires" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <path d={EDGES.root + EDGES.leaves} data-live={!after.isCommitted} />
        <g transform="matrix(-1 0 0 1 100 0)">
          {after.hasPointers && <path d={EDGES.leaves} data-live={after.isCommitted} />}
          {after.isCommitted && <path d={EDGES.root} data-live />}
        </g>
      </svg>
      {blocks.map(({ area, name, state }) => (
        <p key={area} data-area={area} data-state={state}>
          <b>{name}</b> <span>{text(`block.${state}`)}</span>
        </p>
      ))}
    </div>
  );
}

function Server({ text, after, isPowered }: Props) {
  const { isCommitted, isLogged, survives, outcome } = after;
  const pending = isPowered ? 'waiting' : 'restart';
  const logState = isCommitted ? 'zil.obsolete' : (`zil.${pending}` as const);
  const lossTone = outcome === 'lost' ? 'degraded' : 'failed';
  return (
    <Lane name={text(isPowered ? 'running' : 'afterImport')}>
      <dl class="cut-facts">
        <dt>RAM</dt>
        <dd>{text(isCommitted ? 'ram.clean' : `ram.${pending}`, { value: balance(text, 'new') })}</dd>
        <dt>ZIL</dt>
        <dd>{text(isLogged ? logState : 'zil.empty', { value: balance(text, 'new') })}</dd>
        <dt>Pool</dt>
        <dd>
          <Status tone="healthy">{text('consistent', { txg: isCommitted ? 42 : 41 })}</Status>
        </dd>
      </dl>
      {isPowered && !survives ? (
        <Result tone="unknown" label="A" value={balance(text, 'new')} verdict={text('outcome.pending')} />
      ) : (
        <Result
          tone={survives ? 'healthy' : lossTone}
          label="A"
          value={survives ? balance(text, 'new') : balance(text, 'old')}
          verdict={text(isPowered ? 'outcome.safe' : `outcome.${outcome}`)}
        />
      )}
    </Lane>
  );
}

function TxgCut({ lang }: { readonly lang: Lang }) {
  const text = powerCutTexts(lang);
  const linked = useLinkedSettings(txgCodec);
  const { step, mode, isPowered } = linked.settings;
  const after = txgAfter(step, mode);
  const view = { text, after, isPowered };
  const name = TXG_STEPS[step] ?? 'open';
  return (
    <BlockFrame
      {...{ lang, linked }}
      title={text('txg.title')}
      question={text('txg.question', { from: balance(text, 'old'), to: balance(text, 'new') })}
      presets={TXG_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={
        isPowered
          ? text(`say.running.${name}`)
          : `${text(`say.${name}`)} ${text(`say.outcome.${after.outcome}`)}`
      }
      guess={{
        options: { old: balance(text, 'old'), new: balance(text, 'new'), damaged: text('guess.damaged') },
        outcome: txgOutcome(linked.settings),
      }}
      more={
        <div class="blk-controls blk-secondary">
          <Choice
            {...linked.field('mode')}
            legend={text('mode')}
            options={WRITE_MODES.map((value) => ({ value, label: text(`mode.${value}`) }))}
          />
        </div>
      }
    >
      <div class="blk-controls cut-moment">
        <span class="cut-plug blk-secondary">
          <Button onClick={() => linked.update({ isPowered: !isPowered })}>
            {text(isPowered ? 'move.cut' : 'move.undo')}
          </Button>
        </span>
        <Stepper
          lang={lang}
          labels={TXG_STEPS.map((one) => text(`txg.${one}`))}
          at={step}
          onChange={(next) => linked.update({ step: next })}
        />
      </div>
      <div class="drawing cut-txg">
        <Lane name={text('onDisk')}>
          <Tree {...view} />
        </Lane>
        <Server {...view} />
      </div>
    </BlockFrame>
  );
}

export default withErrorBoundary(TxgCut);
