/** Components shared by the RAID and ZFS explorables. */

import type { ComponentChildren } from 'preact';
import de from '#content/i18n/block-parts.de.json' with { type: 'json' };
import en from '#content/i18n/block-parts.en.json' with { type: 'json' };
import {
  ACTIONS_MAX,
  Button,
  type GuessProps,
  LinkedFrame,
  type LinkedSettings,
  Presets,
  Status,
  type Tone,
  textsFor,
  useLang,
} from '../../../authoring.ts';
import './parts.css';

interface FrameProps<Settings, Name extends string> {
  readonly linked: LinkedSettings<Settings>;
  readonly title: string;
  readonly question: string;
  readonly guess?: GuessProps;
  /** Extra controls, shown after the presets. A lesson collapses both. */
  readonly more?: ComponentChildren;
  readonly presets: Readonly<Record<Name, Settings>>;
  readonly presetLabel: (name: Name) => string;
  readonly sentence: string;
  /** True if the widget has reached its limit of recorded actions and rejected the last one. */
  readonly isFull?: boolean;
  readonly children: ComponentChildren;
}

/** The common frame of these widgets: title, question, presets and a summary `sentence` around the drawing. */
export function BlockFrame<Settings, Name extends string>(props: FrameProps<Settings, Name>) {
  const { linked, presets, title, question } = props;
  const text = textsFor(useLang(), { de, en });
  const frameTexts = { title, question, noScript: text('noScript') };
  return (
    <LinkedFrame
      linked={linked}
      text={(key) => frameTexts[key]}
      guess={props.guess}
      more={
        <div class="widget-stack blk">
          <Presets linked={linked} presets={presets} label={props.presetLabel} />
          {props.more}
        </div>
      }
      stageClass="widget-stack widget-pinned blk"
      summary={props.isFull ? text('tooManyActions', { max: ACTIONS_MAX }) : props.sentence}
    >
      {props.children}
    </LinkedFrame>
  );
}

interface Move {
  readonly label: string;
  readonly run: () => void;
  /** True if the move would change nothing. The button stays, so that it keeps the focus. */
  readonly isDisabled?: boolean;
}

interface MovesProps {
  readonly moves: readonly Move[];
  /** The index of the move to make now. */
  readonly next: number | undefined;
  readonly children?: ComponentChildren;
}

/** A row of numbered buttons for the steps that answer a widget's question. The next step is highlighted. */
export function Moves({ moves, next, children }: MovesProps) {
  return (
    <div class="blk-controls blk-moves blk-secondary">
      {moves.map(({ label, run, isDisabled }, at) => (
        <Button
          key={at}
          isPrimary={at === next}
          aria-disabled={isDisabled}
          onClick={() => isDisabled || run()}
        >
          <span aria-hidden="true">{at + 1}</span> {label}
        </Button>
      ))}
      {children}
    </div>
  );
}

/** One side of a comparison. */
export function Lane({ name, children }: { readonly name: string; readonly children: ComponentChildren }) {
  return (
    <fieldset class="draw-panel blk-lane">
      <legend>{name}</legend>
      {children}
    </fieldset>
  );
}

interface ResultProps {
  readonly tone: Tone;
  readonly label: string;
  readonly value: ComponentChildren;
  readonly verdict: string;
}

/** Prominently shows the value that the application reads, with a verdict. */
export function Result({ tone, label, value, verdict }: ResultProps) {
  return (
    <p class="draw-panel blk-result" data-tone={tone}>
      <span>{label}</span> <b>{value}</b> <Status tone={tone}>{verdict}</Status>
    </p>
  );
}
