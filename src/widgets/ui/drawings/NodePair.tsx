/** Draws two nodes side by side, each with the state of the same guest, and any content between them. */
import type { ComponentChildren } from 'preact';
import { GuestMark } from './GuestMark.tsx';
import { GuestPill, NodeBox } from './Node.tsx';
import './node-pair.css';
import type { Tone } from './StatusIcon.tsx';

export function NodePair({ children }: { readonly children: ComponentChildren }) {
  return <div class="draw-pair">{children}</div>;
}

interface Props {
  readonly name: string;
  /** The guest's status text on this node. */
  readonly guest: string;
  readonly tone: Tone;
  readonly isDown?: boolean;
  /** The state of the node itself, if it is blocked or has reset itself. */
  readonly nodeTone?: Tone | undefined;
  readonly children: ComponentChildren;
}

export function PairedNode({ name, guest, tone, isDown, nodeTone, children }: Props) {
  return (
    <NodeBox head={<b>{name}</b>} tone={nodeTone} isOff={isDown}>
      <div class="draw-pair-guest">
        <GuestMark isShop tone={tone} />
        <GuestPill tone={tone} isOff={tone === 'unknown'}>
          {guest}
        </GuestPill>
      </div>
      {children}
    </NodeBox>
  );
}
