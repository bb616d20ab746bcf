/** A static drawing of one to three nodes with their guests, the links between them and an optional QDevice. */
import type { ComponentChildren } from 'preact';
import type { Lang } from '../../../../i18n/language.ts';
import { GuestPill, NodeBox, QDeviceMark } from '../../../../widgets/ui/drawings/Node.tsx';
import { Status, StatusIcon, type Tone } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import '../../../../widgets/ui/drawings/disk.css';
import './cluster-sketch.css';
import './sketch-links.css';
import { clusterTexts } from './texts.ts';

interface SketchGuest {
  readonly vmid: number;
  readonly name: string;
  /** Without it, the guest is running. */
  readonly tone?: Tone;
  /** A word after the name, such as "offline". */
  readonly note?: string;
}

export interface SketchNode {
  readonly name: string;
  /** A node that has failed or is switched off is drawn dashed, and says so. */
  readonly power?: 'on' | 'off' | 'failed';
  /** Colours the node and adds a word or two beside its name. */
  readonly status?: { readonly tone: Tone; readonly text: string } | undefined;
  readonly guests?: readonly SketchGuest[];
  /** Shown at the bottom of the node, such as a `SketchDisk`. */
  readonly content?: ComponentChildren;
}

export interface SketchLink {
  readonly label: ComponentChildren;
  /** With three nodes, the cut separates the first node from the others. */
  readonly isCut?: boolean;
  readonly tone?: Tone | undefined;
  /** Draws the link as a dashed replication arrow that points to this side. */
  readonly arrow?: 'left' | 'right';
  /** Drawn on top of the wire. */
  readonly traffic?: ComponentChildren;
  /** Keeps the link's space free, so that nothing moves when another state shows it. */
  readonly isHidden?: boolean;
}

interface SketchQDevice {
  readonly hasFailed?: boolean;
  /** The names of the nodes that get its vote. Their wires are highlighted. */
  readonly votesFor?: readonly string[];
  /** A line below its name. */
  readonly note?: string;
  readonly isHidden?: boolean;
}

interface Props {
  readonly lang: Lang;
  readonly nodes: readonly SketchNode[];
  /** From top to bottom. Three nodes take one link, which joins them all. */
  readonly links?: readonly SketchLink[];
  /** Only for two nodes. */
  readonly qdevice?: SketchQDevice | undefined;
  /** The number of guests that each node keeps space for. */
  readonly guestRows?: number;
  /** Further parts, which place themselves in the sketch's grid. */
  readonly children?: ComponentChildren;
}

/** The course's running example, VM 100. */
export function shopGuest(lang: Lang, isRunning = true): SketchGuest {
  const text = clusterTexts(lang);
  const shop = { vmid: 100, name: text('sketch.shop') };
  return isRunning ? shop : { ...shop, tone: 'failed', note: text('sketch.offline') };
}

interface DiskProps {
  /** `data` is a guest's disk, `copy` is its replica, and `none` is the empty place of one. */
  readonly kind?: 'data' | 'copy' | 'none';
  readonly tone?: Tone | undefined;
  readonly children: ComponentChildren;
}

export function SketchDisk({ kind = 'data', tone, children }: DiskProps) {
  return (
    <span class="draw-disk sketch-disk" data-kind={kind} data-tone={tone}>
      <span>
        {tone && <StatusIcon />} {children}
      </span>
    </span>
  );
}

const isOn = (node: SketchNode | undefined): boolean => (node?.power ?? 'on') === 'on';

function statusOf({ power, status }: SketchNode, lang: Lang): SketchNode['status'] {
  if (status) return status;
  if (power === 'failed') return { tone: 'failed', text: clusterTexts(lang)('sketch.failed') };
  if (power === 'off') return { tone: 'unknown', text: clusterTexts(lang)('sketch.off') };
  return undefined;
}

function Node({ node, lang }: { readonly node: SketchNode; readonly lang: Lang }) {
  const status = statusOf(node, lang);
  const head = (
    <>
      <b>{node.name}</b>{' '}
      <span>
        {status && (
          <Status>
            <span>{status.text}</span>
          </Status>
        )}
      </span>
    </>
  );
  return (
    <NodeBox head={head} tone={status?.tone} isOff={!isOn(node)}>
      <div class="sketch-guests">
        {node.guests?.map(({ vmid, name, tone = 'healthy', note }) => (
          <GuestPill key={vmid} tone={tone} isOff={tone === 'failed' || tone === 'unknown'}>
            VM&nbsp;{vmid}
            <span class="sketch-guest-dot"> · </span>
            <span class="sketch-guest-name">
              {name} {note && <b>{note}</b>}
            </span>
          </GuestPill>
        ))}
      </div>
      {node.content && <div class="sketch-content">{node.content}</div>}
    </NodeBox>
  );
}

function Links({ lang, nodes, links = [] }: Props) {
  const isPair = nodes.length === 2;
  const isDown = (end: SketchNode | undefined) => (isPair ? !nodes.every(isOn) : !isOn(end));
  return (
    <div class="sketch-links">
      {links.map(({ label, isCut = false, tone, arrow, traffic, isHidden }, at) => (
        <div
          key={at}
          class="sketch-link"
          style={{ '--row': at + 1 }}
          data-tone={isCut ? 'failed' : tone}
          data-arrow={arrow}
          data-hidden={isHidden}
        >
          <span class="sketch-wire">
            <i data-down={isCut || isDown(nodes[0])} />
            <i data-down={(isCut && isPair) || isDown(nodes.at(-1))} />
            {nodes.length > 2 && <i data-down={isDown(nodes[1])} />}
            {isCut && (
              <span class="sketch-cut" role="img" aria-label={clusterTexts(lang)('sketch.cut')}>
                <StatusIcon />
              </span>
            )}
          </span>
          <span class="sketch-link-label">{label}</span>
          {traffic}
        </div>
      ))}
    </div>
  );
}

function QDevice({ lang, nodes, qdevice = {} }: Props) {
  const { hasFailed = false, votesFor = [], note, isHidden } = qdevice;
  return (
    <div class="sketch-qdevice" data-hidden={isHidden}>
      <span class="sketch-wire">
        {nodes.map((node) => (
          <i key={node.name} data-down={hasFailed || !isOn(node)} data-vote={votesFor.includes(node.name)} />
        ))}
      </span>
      <span class="sketch-qdevice-label" data-tone={hasFailed ? 'failed' : 'healthy'}>
        <QDeviceMark />
        <span>
          <b>QDevice</b>{' '}
          {hasFailed ? <span class="draw-status">{clusterTexts(lang)('sketch.failed')}</span> : note}
        </span>
      </span>
    </div>
  );
}

export function ClusterSketch(props: Props) {
  const { lang, nodes, links = [], qdevice, guestRows = 1, children } = props;
  return (
    <div
      class="sketch"
      data-nodes={nodes.length}
      style={{ '--guest-rows': guestRows, '--links': links.length }}
    >
      {nodes.map((node) => (
        <Node key={node.name} node={node} lang={lang} />
      ))}
      {links.length > 0 && <Links {...props} />}
      {qdevice && <QDevice {...props} />}
      {children}
    </div>
  );
}
