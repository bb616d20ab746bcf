/** A node and its parts: guests, the power button and the QDevice beside it. The widget places them. */
import { Power } from 'lucide-preact';
import type { ComponentChildren, JSX } from 'preact';
import './node.css';
import { StatusIcon, type Tone } from './StatusIcon.tsx';

interface PartProps {
  /** Without it, the part is drawn in neutral colours. */
  readonly tone?: Tone | undefined;
  readonly isOff?: boolean | undefined;
  readonly class?: string;
  readonly style?: JSX.CSSProperties;
  readonly children: ComponentChildren;
}

/** `head` is the top row: the name in a `<b>` or on a button, and anything shown beside it. */
export function NodeBox(props: PartProps & { readonly head: ComponentChildren }) {
  const { head, tone, isOff, class: name = '', style, children } = props;
  return (
    <div class={`draw-node ${name}`} style={style} data-tone={tone} data-power={isOff ? 'off' : 'on'}>
      <div class="draw-node-head">{head}</div>
      {children}
    </div>
  );
}

export function GuestPill({ tone, isOff, class: name = '', style, children }: PartProps) {
  return (
    <span class={`draw-guest ${name}`} style={style} data-tone={tone} data-off={isOff}>
      {tone && <StatusIcon />} {children}
    </span>
  );
}

export function PowerButton({ children, class: name = '', ...button }: JSX.IntrinsicElements['button']) {
  return (
    <button type="button" class={`draw-power ${name}`} {...button}>
      <Power aria-hidden="true" /> {children}
    </button>
  );
}

/** Takes its colour from the nearest `data-tone`. */
export function QDeviceMark() {
  return (
    <span class="draw-qdevice">
      <StatusIcon />
    </span>
  );
}
