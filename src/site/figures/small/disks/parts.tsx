/** The parts of the storage figures: blocks, disks that hold them, and arrows between rows of parts. */
import type { ComponentChildren } from 'preact';
import { Disk } from '../../../../widgets/ui/drawings/Pool.tsx';
import { Status, StatusIcon, type Tone } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import './parts.css';

interface Parent {
  readonly children?: ComponentChildren;
}

/** The root of a picture. Screen readers get the caption instead. */
export function Picture({ class: name, children }: Parent & { readonly class: string }) {
  return (
    <div class={`disks-picture ${name}`} aria-hidden="true">
      {children}
    </div>
  );
}

export function Caption({ result, children }: Parent & { readonly result: string }) {
  return (
    <>
      <b>{result}</b> {children}
    </>
  );
}

/** `new` was just written, `old` is a superseded version, and `gone` is on a failed disk. */
export type BlockKind = 'data' | 'parity' | 'new' | 'old' | 'damaged' | 'gone' | 'free';

export function Block({ kind = 'data', children }: Parent & { readonly kind?: BlockKind }) {
  return (
    <span class="disks-block" data-kind={kind}>
      {children}
    </span>
  );
}

export interface Note {
  readonly tone: Tone;
  readonly text: string;
}

/** A remark under a part. Without one, its space stays reserved, so that nothing moves between states. */
export function NoteLine({ note }: { readonly note: Note | undefined }) {
  return <p class="disks-note">{note && <Status tone={note.tone}>{note.text}</Status>}</p>;
}

interface DiskProps extends Parent {
  readonly name: string;
  readonly size?: string | undefined;
  readonly tone?: Tone | undefined;
  /** How many blocks fit. Without it, the disk is as high as its content. */
  readonly rows?: number;
}

/** A disk with its blocks stacked from the bottom, above its name. */
export function BlockDisk({ name, size, tone, rows, children }: DiskProps) {
  return (
    <Disk tone={tone}>
      <span class="disks-stack" style={rows ? { '--rows': rows } : {}}>
        {children}
      </span>
      <span class="disks-name">
        {tone === 'failed' && <StatusIcon />} {name}
      </span>
      {size && <span class="disks-size">{size}</span>}
    </Disk>
  );
}

export interface Link {
  /** Where the link meets the rows above and below, in percent of the width. */
  readonly top: number;
  readonly bottom: number;
  /** Without a direction, the link is an idle connection. */
  readonly direction?: 'up' | 'down';
  readonly tone?: Tone | undefined;
  /** What travels along the link. */
  readonly label?: string;
  readonly isNew?: boolean;
}

/** The band between two rows of parts, with the links that cross it. */
export function Links({ links }: { readonly links: readonly Link[] }) {
  return (
    <div class="disks-links">
      {links.map(({ top, bottom, direction, tone, label, isNew }) => (
        <div
          key={`${top}-${bottom}`}
          class="disks-link"
          data-direction={direction}
          data-tone={tone}
          data-new={isNew}
          style={{ '--top': `${top}%`, '--bottom': `${bottom}%` }}
        >
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            <path d={`M${top} 0C${top} 70 ${bottom} 30 ${bottom} 100`} />
          </svg>
          {label && (
            <span class="disks-cargo">
              {tone && <StatusIcon />} {label}
            </span>
          )}
        </div>
      ))}
    </div>
  );
}
