/** One architecture during the failure of PMX1: its servers and customers, its downtime and its lost orders. */
import { REPLICATION_MINUTES } from '#course/models/architecture/mean-times.ts';
import {
  between,
  Customers,
  durationText,
  eased,
  type FrameInput,
  failoverCase,
  Label,
  minuteClockText,
  type OrderState,
  type Point,
  useLang,
} from '../authoring.ts';
import { type Outcome, REPAIR_S } from './outcomes.ts';
import { DiskCable, DualNodeLinks, type Row, RowNode, restartedShop, serverOf } from './Row.tsx';
import { architectureTexts } from './texts.ts';

/** The seconds of playback after the failure at which the clusters, and then the single node, open again. */
export const REOPENING = { failover: 6, repair: 15 } as const;
export const SHUTTER_S = 0.5;
/** Where the two results stand on a phone, below their headings. */
const NARROW_COLUMNS = { downtime: 166, loss: 263 } as const;

export function ColumnHeadings() {
  const text = architectureTexts(useLang());
  return (['downtime', 'loss'] as const).map((name) => (
    <Label key={name} x={NARROW_COLUMNS[name]} y={15} colour="muted">
      {text(name)}
    </Label>
  ));
}

interface Props {
  readonly input: FrameInput;
  readonly row: Row;
  readonly outcome: Outcome;
  /** The seconds of playback since the failure, and the real ones. */
  readonly age: number;
  readonly seconds: number;
  /** The whole outage in words. It replaces the running clock. */
  readonly downtime?: string | undefined;
}

const reopeningOf = ({ host }: Outcome): number => (host === 0 ? REOPENING.repair : REOPENING.failover);

const downtimeText = (seconds: number): string =>
  seconds < 3600
    ? `${minuteClockText(Math.round(seconds))}\u00a0min`
    : durationText(Math.round(seconds / 3600) * 3600);

function resultsOf({ input, outcome, age, seconds, downtime }: Props) {
  const text = architectureTexts(input.lang);
  const unknown = { value: '?', colour: 'muted' } as const;
  const isBack = age >= reopeningOf(outcome);
  const downS = Math.min(seconds, outcome.host === 0 ? REPAIR_S : failoverCase(input.timeouts).openS);
  const isShort = isBack && outcome.host > 0;
  const lost = outcome.nodes[outcome.host]?.holds.filter((isHeld) => !isHeld).length ?? 0;
  const loss =
    lost > 0
      ? ({ value: text('loss.orders', { lost }), colour: 'failed' } as const)
      : ({ value: text('loss.none'), colour: 'healthy' } as const);
  return {
    downtime:
      age < 0
        ? unknown
        : ({ value: downtime ?? downtimeText(downS), colour: isShort ? 'ink' : 'failed' } as const),
    loss: isBack || downtime ? loss : unknown,
  };
}

function Results(props: Props) {
  const { input, row, outcome } = props;
  const text = architectureTexts(input.lang);
  const results = resultsOf(props);
  const isWide = input.layout === 'wide';
  const y = row.top - 8;
  return (
    <>
      <Label x={4} y={y} anchor="start" size={isWide ? 16 : 14} isBold>
        {text(outcome.architecture)}
      </Label>
      {(['downtime', 'loss'] as const).map((name, at) => {
        const { value, colour } = results[name];
        const top = y + 25 + at * 42;
        return isWide ? (
          <g key={name}>
            <Label x={4} y={top} anchor="start" colour="muted">
              {text(name)}
            </Label>
            <Label x={4} y={top + 19} anchor="start" colour={colour} size={16} isBold>
              {value}
            </Label>
          </g>
        ) : (
          <Label key={name} x={NARROW_COLUMNS[name]} y={y} colour={colour} isBold={name === 'downtime'}>
            {value}
          </Label>
        );
      })}
    </>
  );
}

function Nodes({ input, row, outcome: { nodes, host }, age, seconds }: Props) {
  const { startedS, openS } = failoverCase(input.timeouts);
  const isRepaired = host === 0 && age >= REOPENING.repair;
  const homeShop = {
    open: isRepaired ? eased(age, REOPENING.repair, SHUTTER_S) : 1 - eased(age, 0, SHUTTER_S),
  };
  const shopOn = (at: number) => (at === host ? restartedShop(seconds, startedS, openS) : undefined);
  const stateOf = (isHeld: boolean, order: number): OrderState | undefined => {
    if (isHeld) return nodes[host]?.holds[order] ? 'stored' : 'single';
    return age >= REOPENING.failover ? 'lost' : undefined;
  };
  return (
    <>
      {nodes.map(({ name, place, holds }, at) => (
        <RowNode
          key={name}
          row={row}
          place={place}
          name={name}
          state={at === 0 && age >= 0 && !isRepaired ? 'off' : 'on'}
          shop={at === 0 ? homeShop : shopOn(at)}
          orders={holds.map(stateOf)}
        />
      ))}
    </>
  );
}

export function ArchitectureRow(props: Props) {
  const { input, row, outcome, age } = props;
  const text = architectureTexts(input.lang);
  const isWide = input.layout === 'wide';
  const reopening = reopeningOf(outcome);
  const crowdAt = (place: number): Point => {
    const { x, y } = serverOf(row, place);
    return isWide ? { x: x + 30, y: y - 15 } : { x: x + 67, y: y + 55 };
  };
  const destination = crowdAt(outcome.nodes[outcome.host]?.place ?? 0);
  const interval = durationText(REPLICATION_MINUTES * 60);
  return (
    <>
      {outcome.architecture === 'dual-node' && (
        <DualNodeLinks row={row} label={text('replication', { interval })} />
      )}
      {outcome.architecture === 'ceph' && <DiskCable row={row} plugs="none" />}
      <Nodes {...props} />
      <Customers
        {...between(crowdAt(0), destination, eased(age, reopening, 1))}
        scale={isWide ? 0.8 : 0.65}
        areTurnedAway={age >= 0 && age < reopening}
      />
      <Results {...props} />
    </>
  );
}
