/** A host of the rack: its name on top, its guests, and its disks at the bottom, those of a pool together. */
import type { Texts } from '../../ui/frame/texts.ts';
import { StateSign } from './StateSign.tsx';
import './host-state.css';
import { type DrawnCopy, type DrawnDisk, type HostUnit, keyOf } from '../../../course/models/faults/parts.ts';
import { type Hand, PartButton } from './PartButton.tsx';
import { copyState, type FaultsText, harmName, harmState } from './texts.ts';

interface Props {
  readonly hand: Hand;
  readonly unit: HostUnit;
  /** A time in words. */
  readonly span: (ms: number) => string;
}

function Disks({ hand, disks }: { readonly hand: Hand; readonly disks: readonly DrawnDisk[] }) {
  return disks.map((disk) => (
    <PartButton key={keyOf(disk)} hand={hand} part={disk} class="rack-disk">
      {disk.label}
      {disk.note ? <small> {disk.note}</small> : null}
    </PartButton>
  ));
}

function Head({ hand, unit, span }: Props) {
  const { part, picture, reset } = unit;
  const stopped = part.harms.filter(({ kind, isDone }) => kind === 'service' && isDone);
  return (
    <div class="rack-head">
      {unit.vote ? (
        <svg class={`rack-diamond rack-vote-${unit.vote}`} width="72" height="40" aria-hidden="true">
          <path d="M36 2 L70 20 L36 38 L2 20 Z" />
          <text x="36" y="24">
            QDevice
          </text>
        </svg>
      ) : null}
      <PartButton hand={hand} part={part} class="rack-name">
        {part.label}
      </PartButton>
      {picture ? (
        <span class="rack-state">
          <svg width="15" height="15" viewBox="0 -12 15 15" aria-hidden="true">
            <g class="rack-state-sign">
              <StateSign state={picture.state} />
            </g>
          </svg>
          {hand.text(`state.${picture.state}`)}
        </span>
      ) : null}
      {picture?.count ? <span>{hand.text('votesOf', { ...picture.count })}</span> : null}
      {picture && picture.misses.length > 0 ? <span>{hand.text('notNoticed')}</span> : null}
      {reset ? <strong class="rack-reset">{hand.text('resets', { span: span(reset.inMs) })}</strong> : null}
      {stopped.map((harm) => (
        <span key={harm.name} class="rack-dead">
          ✕ {harmName(hand.text, harm)} {harmState(hand.text, harm)}
        </span>
      ))}
    </div>
  );
}

function Copy({ text, copy, span }: Pick<Props, 'span'> & { text: Texts<FaultsText>; copy: DrawnCopy }) {
  return (
    <span class="rack-copy">
      {text('copy', { guest: copy.guest })} <small>{copyState(text, copy, span)}</small>
    </span>
  );
}

export function HostBox(props: Props) {
  const { hand, unit, span } = props;
  const { guests, copies, pools, disks } = unit;
  return (
    <div class={`rack-box rack-${unit.kind}${unit.picture ? ` rack-is-${unit.picture.state}` : ''}`}>
      <Head {...props} />
      {guests.length + copies.length > 0 ? (
        <div class="rack-row">
          {guests.map((guest) => (
            <PartButton
              key={guest.name}
              hand={hand}
              part={guest}
              class={`rack-guest rack-guest-${guest.state}`}
            >
              {guest.label} <small>{hand.text(`guest.${guest.state}`)}</small>
            </PartButton>
          ))}
          {copies.map((copy) => (
            <Copy key={copy.guest} text={hand.text} copy={copy} span={span} />
          ))}
        </div>
      ) : null}
      {pools.map((pool) => (
        <div key={pool.name} class="rack-row rack-pool-row">
          <PartButton hand={hand} part={pool} class="rack-pool">
            {pool.label} {pool.state ? <small>{pool.state}</small> : null}
          </PartButton>
          <Disks hand={hand} disks={pool.disks} />
        </div>
      ))}
      {disks.length > 0 ? (
        <div class="rack-row">
          <Disks hand={hand} disks={disks} />
        </div>
      ) : null}
    </div>
  );
}
