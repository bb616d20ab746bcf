/** Components that draw a cluster node, a guest, a power button and a QDevice. The calling widget positions them. */
import { Power } from 'lucide-preact';
import type { ComponentChildren, CSSProperties, JSX } from 'preact';
import './node.css';
import { StatusIcon, type Tone } from './StatusIcon.tsx';

export { QDeviceMark } from './GuestMark.tsx';

interface PartProps {
  /** The status colour. Without it, the part is drawn in neutral colours. */
  readonly tone?: Tone | undefined;
  readonly isOff?: boolean | undefined;
  readonly class?: string;
  readonly style?: CSSProperties;
  readonly children: ComponentChildren;
}

/** Draws a node as a server. `head` is its faceplate: the name in a `<b>` or on a button, and anything shown beside it. */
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
