/** Draws the clients, switches, nodes and power supplies. Every part is a button that fails or repairs it. */

import { BatteryCharging, Network, Power, Scissors } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import '../../../ui/drawings/cylinder.css';
import '../../../ui/drawings/disk.css';
import '../../../ui/drawings/handle.css';
import { disksOf, linksOf, type Outcome, type Part } from '#course/models/architecture/failure-points.ts';
import { Customers, GuestMark, NodeBox, QDeviceMark, StatusIcon, Wires } from '../../../authoring.ts';
import { HEIGHT, LINK_ROWS, layoutOf, ROWS } from './layout.ts';
import type { Settings } from './settings.ts';
import type { FailureTexts } from './texts.ts';

/**
 * The state of the single-point-of-failure widget that the drawing shows, and the callback that fails or repairs a
 * part.
 */
export interface View {
  readonly text: FailureTexts;
  readonly settings: Settings;
  readonly outcome: Outcome;
  /** The single points of failure that the learner has found. */
  readonly found: readonly Part[];
  toggle(part: Part): void;
}

export const SERVICE_TONES = { running: 'healthy', failover: 'degraded', down: 'failed' } as const;
const NODE_TONES = { up: 'healthy', off: 'unknown', blocked: 'blocked', fenced: 'fenced' } as const;

const powerTone = (isOn: boolean) => (isOn ? 'healthy' : 'unknown');
const rows = (count: number) => `calc(${count} * var(--unit))`;
const at = (x: number, y: number) => ({ left: `${x}%`, top: rows(y) });

interface PartProps {
  readonly view: View;
  readonly part: Part;
  readonly name: string;
  readonly class: string;
  /** The status colour of the part while it has not failed. */
  readonly tone?: string;
  readonly style?: ReturnType<typeof at>;
  readonly children?: ComponentChildren;
}

function PartButton({ view, part, name, tone, children, ...rest }: PartProps) {
  const isFailed = view.settings.failed.includes(part);
  const isFound = view.found.includes(part);
  return (
    <button
      {...rest}
      type="button"
      data-tone={isFailed ? 'failed' : (tone ?? powerTone(view.outcome.hasPower))}
      aria-pressed={isFailed}
      aria-label={view.text(isFound ? 'failFound' : 'fail', { name })}
      onClick={() => view.toggle(part)}
    >
      {children} <StatusIcon />
      {isFound && <b class="fp-badge">SPoF</b>}
    </button>
  );
}

function Node({ view, id, x }: { readonly view: View; readonly id: number; readonly x: number }) {
  const { text, settings, outcome } = view;
  const state = outcome.nodes[id - 1]?.state ?? 'off';
  const isFailed = settings.failed.includes(`node${id}`);
  const isDual = settings.architecture === 'dual-node';
  const isCeph = settings.architecture === 'ceph';
  const name = `PMX${id}`;
  const head = (
    <PartButton
      view={view}
      part={`node${id}`}
      name={name}
      class="draw-power draw-handle"
      tone={NODE_TONES[state]}
    >
      <Power aria-hidden="true" /> {name}
    </PartButton>
  );
  return (
    <NodeBox
      class="fp-node"
      head={head}
      tone={isFailed ? 'failed' : NODE_TONES[state]}
      isOff={isFailed || state === 'off'}
      style={{ ...at(x, ROWS.nodeTop), height: rows(ROWS.nodeBottom - ROWS.nodeTop) }}
    >
      {state !== 'up' && (
        <span class="draw-status">{text(isFailed ? 'state.failed' : `state.${state}`)}</span>
      )}
      {isDual && id === 1 && settings.qdevice === 'guest' && (
        <PartButton
          view={view}
          part="qdevice"
          name="QDevice"
          class="draw-guest"
          tone={powerTone(outcome.isQdeviceUp)}
        >
          QDevice
        </PartButton>
      )}
      {outcome.guests
        .filter(({ node }) => node === id)
        .map((guest) => (
          <span key={guest.name} class="fp-guest" style={{ '--moved': guest.home - id }}>
            <GuestMark isShop={guest === outcome.guests[0]} tone={guest.cause ? 'failed' : 'healthy'} />
            {guest.name}
          </span>
        ))}
      <div class="fp-disks">
        <span>{isCeph ? 'Ceph OSD' : 'Pool tank'}</span>
        {disksOf(settings.architecture, id).map((part, index) => (
          <PartButton
            key={part}
            view={view}
            part={part}
            name={text('disk', { number: index + 1, node: name })}
            class="draw-disk draw-cylinder"
            tone={powerTone(state !== 'off')}
          />
        ))}
      </div>
    </NodeBox>
  );
}

/** The direct Corosync cables and the replication arrow between two nodes. */
function NodeLinks({ view }: { readonly view: View }) {
  const { text, settings, outcome } = view;
  const isReplicating = outcome.service === 'running';
  return (
    <>
      {linksOf(settings).map((part, index) => (
        <PartButton
          key={part}
          view={view}
          part={part}
          name={`Corosync ${index + 1}`}
          class="draw-handle fp-part fp-link"
          style={at(50, LINK_ROWS[index] ?? 0)}
        >
          <Scissors aria-hidden="true" /> Corosync {index + 1}
        </PartButton>
      ))}
      <span
        class="draw-replication fp-replication"
        data-to-first={isReplicating}
        data-to-second={isReplicating}
        style={at(50, ROWS.replication)}
      >
        {text(isReplicating ? 'replication' : 'replication.stopped')}
      </span>
    </>
  );
}

export function Drawing({ view }: { readonly view: View }) {
  const { text, settings, outcome } = view;
  const layout = layoutOf(settings, outcome);
  const row = (parts: typeof layout.ups, kind: 'switch' | 'ups', icon: ComponentChildren) =>
    parts.map(({ part, x }, index) => {
      const name = parts.length > 1 ? `${text(kind)} ${index + 1}` : text(kind);
      return (
        <PartButton
          key={part}
          view={view}
          part={part}
          name={name}
          class="draw-handle fp-part fp-machine"
          style={at(x, ROWS[kind])}
        >
          {icon} {name}
        </PartButton>
      );
    });
  return (
    <div class="fp-drawing" style={{ height: rows(HEIGHT) }}>
      <Wires wires={layout.wires} height={HEIGHT} />
      <span
        class="fp-part fp-clients"
        data-tone={SERVICE_TONES[outcome.service]}
        style={at(layout.clientsX, ROWS.top)}
      >
        <svg viewBox="-34 -18 68 36" aria-hidden="true">
          <Customers x={0} y={0} areTurnedAway={outcome.service === 'down'} />
        </svg>
        {text('clients')} <StatusIcon />
      </span>
      {layout.hasExternalDevice && (
        <PartButton
          view={view}
          part="qdevice"
          name="QDevice"
          class="draw-handle fp-part fp-device"
          style={at(layout.deviceX, ROWS.top)}
        >
          <Power aria-hidden="true" /> QDevice <QDeviceMark />
        </PartButton>
      )}
      {row(layout.switches, 'switch', <Network aria-hidden="true" />)}
      {layout.nodes.map(({ part, x }, index) => (
        <Node key={part} view={view} id={index + 1} x={x} />
      ))}
      {settings.architecture === 'dual-node' && <NodeLinks view={view} />}
      {row(layout.ups, 'ups', <BatteryCharging aria-hidden="true" />)}
    </div>
  );
}
