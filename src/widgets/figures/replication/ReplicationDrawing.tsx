/** The dual node while it replicates the shop, and the failover after PMX1 has lost power. */
import {
  between,
  Cable,
  Customers,
  Disk,
  eased,
  type FrameInput,
  Label,
  LabelledShop,
  linear,
  liveFigureTexts,
  Ring,
  Server,
  Stopwatch,
} from '../authoring.ts';
import { failoverAt, LAPSE, ThirdVote } from '../pulled-plug.tsx';
import type { Situation } from './job.ts';
import { PLACES } from './layout.ts';
import { Orders } from './Orders.tsx';
import { Timeline } from './Timeline.tsx';
import { replicationTexts } from './texts.ts';

/** Seconds of playback for which a failed run is announced. */
const ALARM = 1.3;

interface Props {
  readonly input: FrameInput;
  readonly situation: Situation;
}

/** A ring that fills until the next run. */
function Schedule({ input: { lang, layout }, situation: { job, speed } }: Props) {
  const { ring, ringLabel } = PLACES[layout];
  const { latest, next, nowS, isMidRun } = job;
  // On a phone, the orders cross where the ring stands.
  if (isMidRun && layout === 'narrow') return null;
  const hasFailed = latest.failCount > 0 && (nowS - latest.startS) / speed < ALARM;
  const waiting = hasFailed ? 'run.failed' : 'run.next';
  return (
    <>
      <Ring
        {...ring}
        radius={12}
        share={isMidRun || hasFailed ? 1 : linear(nowS, latest.endS, next.startS - latest.endS)}
        colour={hasFailed ? 'failed' : 'data-sector'}
      />
      <Label {...ringLabel} colour={hasFailed ? 'failed' : 'data-sector'}>
        {replicationTexts(lang)(isMidRun ? 'run.copying' : waiting)}
      </Label>
    </>
  );
}

function Target({ input, situation: { job, crashAge } }: Props) {
  const { lang, layout } = input;
  const [text, common] = [replicationTexts(lang), liveFigureTexts(lang)];
  const { server, lot, disk } = PLACES[layout].target;
  const { open } = failoverAt(input, crashAge);
  const isOpen = crashAge >= LAPSE.open;
  const isStarting = open > 0 && !isOpen;
  const closed = isStarting ? 'shop.starting' : 'shop.notStarted';
  return (
    <>
      <Server {...server} name="PMX2" />
      <LabelledShop
        layout={layout}
        server={lot}
        open={open}
        status={common(isOpen ? 'shop.open' : closed)}
        tone={isStarting ? 'degraded' : undefined}
      />
      <Disk {...disk} label={isOpen ? undefined : text('replica', { count: job.copied })} />
      {isOpen && (
        <Label x={disk.x + disk.width / 2} y={disk.y + 28} colour="failed" isBold>
          {text('missing', { kept: job.copied, lost: job.confirmed - job.copied })}
        </Label>
      )}
    </>
  );
}

export function ReplicationDrawing(props: Props) {
  const { input, situation } = props;
  const { lang, layout } = input;
  const { crashAge, cut } = situation;
  const [text, common] = [replicationTexts(lang), liveFigureTexts(lang)];
  const { source, target, cable, qdevice, stopwatch } = PLACES[layout];
  const isOff = crashAge >= 0;
  const isOffline = isOff && crashAge < LAPSE.open;
  const moved = eased(crashAge, LAPSE.open, 1);
  return (
    <>
      <ThirdVote {...qdevice} />
      <Cable route={cable} cut={cut} />
      <Server {...source.server} name={isOff ? text('powerless') : 'PMX1'} state={isOff ? 'off' : 'on'} />
      <LabelledShop
        layout={layout}
        server={source.lot}
        open={1 - eased(crashAge, 0, LAPSE.closed)}
        status={common(isOff ? 'shop.closed' : 'shop.open')}
      />
      <Disk {...source.disk} label={text('disk', { count: situation.job.confirmed })} />
      <Target {...props} />
      {isOff ? (
        <>
          <Stopwatch {...stopwatch} seconds={failoverAt(input, crashAge).seconds} />
          <Label x={stopwatch.x} y={stopwatch.y + (layout === 'wide' ? 26 : -18)} colour="muted">
            {common('downtime')}
          </Label>
        </>
      ) : (
        <Schedule {...props} />
      )}
      <Customers {...between(source.customers, target.customers, moved)} areTurnedAway={isOffline} />
      <Label
        x={source.customers.x + 42}
        y={isOffline ? 22 : 32}
        anchor="start"
        colour={isOffline ? 'failed' : 'muted'}
        opacity={crashAge < LAPSE.open ? 1 : 0}
      >
        {common(isOffline ? 'customers.turnedAway' : 'customers')}
      </Label>
      <Orders layout={layout} situation={situation} />
      <Timeline {...props} />
    </>
  );
}
