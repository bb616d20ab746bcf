/** The rack: units from top to bottom, power and copies at their left, networks at their right. */
import { useRef, useState } from 'preact/hooks';
import {
  isHostUnit,
  isWhole,
  keyOf,
  partsOf,
  type Rack,
  type SharedUnit,
  type Unit,
} from '../../../course/models/faults/parts.ts';
import { useTabStops } from '../../ui/frame/useTabStops.ts';
import { HostBox } from './HostBox.tsx';
import { Lanes, type LineState, type Touch } from './Lanes.tsx';
import { COPY_AT, networkWiring, supplyWiring } from './lines.ts';
import { type Hand, PartButton } from './PartButton.tsx';
import { harmName, harmState } from './texts.ts';
import { stepFrom } from './walk.ts';

interface Props {
  readonly hand: Hand;
  readonly rack: Rack;
  readonly span: (ms: number) => string;
}

function SharedBox({ hand, unit }: { readonly hand: Hand; readonly unit: SharedUnit }) {
  const { text } = hand;
  const { part, kind } = unit;
  const done = part.harms.filter(({ isDone }) => isDone);
  return (
    <div class={`rack-box rack-${kind}`}>
      <PartButton hand={hand} part={part} class="rack-name">
        {text(`part.${part.kind}`, { label: part.label, host: '' })}
      </PartButton>
      {done.map((harm) => (
        <span key={harm.kind} class="rack-dead">
          ✕ {harmName(text, harm)} {harmState(text, harm)}
        </span>
      ))}
    </div>
  );
}

function Ports({ hand, unit }: { readonly hand: Hand; readonly unit: Unit }) {
  const ports = isHostUnit(unit) ? unit.ports : [];
  return (
    <div class="rack-ports">
      {ports.map((port) => (
        <PartButton key={port.name} hand={hand} part={port} class="rack-port">
          <span class="rack-socket" />
        </PartButton>
      ))}
    </div>
  );
}

/** State of each line by its name. */
function lineStates(rack: Rack): (line: string) => LineState {
  const states = new Map<string, LineState>();
  for (const unit of rack) {
    if (isHostUnit(unit)) continue;
    const [main] = unit.part.harms;
    const whole = isWhole(unit.part) ? 'live' : 'slow';
    states.set(unit.part.name, main?.isDone ? 'dead' : whole);
  }
  return (line) => states.get(line) ?? 'copy';
}

export function RackPicture({ hand, rack, span }: Props) {
  const picture = useRef<HTMLDivElement>(null);
  /** Where the keyboard was last in each unit; its first part at the beginning. */
  const [doors, setDoors] = useState<ReadonlySet<string>>(new Set());
  const networks = networkWiring(rack);
  const supply = supplyWiring(rack);
  const stateOf = lineStates(rack);
  const stops = rack.map((unit) => {
    const keys = partsOf(unit).map(keyOf);
    return keys.find((key) => doors.has(key)) ?? keys[0];
  });
  useTabStops(picture, '[data-part]', ({ dataset }) => stops.includes(dataset.part));

  const enter = (key: string) => {
    const unit = rack.map(partsOf).find((parts) => parts.some((part) => keyOf(part) === key)) ?? [];
    const others = new Set(unit.map(keyOf));
    setDoors((before) => new Set([...before.difference(others), key]));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const from = event.target instanceof HTMLElement ? event.target.dataset.part : undefined;
    const next = from === undefined ? undefined : stepFrom(rack, from, event.key);
    if (!next) return;
    event.preventDefault();
    const key = keyOf(next);
    picture.current?.querySelector<HTMLElement>(`[data-part="${CSS.escape(key)}"]`)?.focus();
    enter(key);
  };
  return (
    <div class="rack" ref={picture}>
      {rack.map((unit, number) => {
        const ports = isHostUnit(unit) ? unit.ports : [];
        const copied = supply.contacts.filter((contact) => contact.unit === number);
        const carries = (contact: number): Touch => ports[contact]?.carries ?? 'both';
        return (
          <div
            key={keyOf(unit.part)}
            class="rack-unit"
            role="toolbar"
            aria-label={hand.text(`part.${unit.part.kind}`, { label: unit.part.label, host: '' })}
            onKeyDown={onKeyDown}
          >
            <Lanes
              wiring={supply}
              unit={number}
              side="left"
              stateOf={stateOf}
              touchOf={(contact) => (copied[contact]?.at === COPY_AT.to ? 'arrives' : 'both')}
            />
            {isHostUnit(unit) ? (
              <HostBox hand={hand} unit={unit} span={span} />
            ) : (
              <SharedBox hand={hand} unit={unit} />
            )}
            <Ports hand={hand} unit={unit} />
            <Lanes wiring={networks} unit={number} side="right" stateOf={stateOf} touchOf={carries} />
          </div>
        );
      })}
    </div>
  );
}
