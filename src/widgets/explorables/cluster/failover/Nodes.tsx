/** Shows the failed node and the surviving node at the time selected on the failover explorer's slider. */
import type { ComponentChildren } from 'preact';
import { LevelMeter, NodePair, PairedNode, secondsText, type Tone } from '../../../authoring.ts';
import { type FailoverTimeline, type Phase, phaseAt } from './model.ts';
import type { Settings } from './settings.ts';
import type { FailoverTexts } from './texts.ts';

const NODE_TONES: Partial<Record<Phase['name'], Tone>> = { isolated: 'blocked', reset: 'fenced' };

interface CountdownProps {
  readonly label: string;
  readonly tone: 'fenced' | 'degraded';
  readonly leftS: number;
  readonly totalS: number;
}

function Countdown({ label, tone, leftS, totalS }: CountdownProps) {
  return (
    <div class="fx-countdown" data-tone={tone}>
      <span>{label}</span>
      {leftS > 0 && <b>{secondsText(leftS)}</b>}
      <LevelMeter share={Math.max(0, leftS) / totalS} />
    </div>
  );
}

function FullTimer({ label }: { readonly label: string }) {
  return (
    <div class="fx-countdown" data-tone="healthy">
      <span>{label}</span>
      <LevelMeter share={1} />
    </div>
  );
}

interface Props {
  readonly text: FailoverTexts;
  readonly story: FailoverTimeline;
  readonly settings: Settings;
  /** The failure has not happened yet. */
  readonly isHealthy: boolean;
  /** Shown between the nodes. */
  readonly children: ComponentChildren;
}

export function Nodes({ text, story, settings: { at, watchdog, lock }, isHealthy, children }: Props) {
  if (isHealthy)
    return (
      <NodePair>
        <PairedNode name="PMX1" tone="healthy" guest={text('guest.running')}>
          <span class="fx-status">{text('status.renewing')}</span>
          <FullTimer label={text('timer.watchdog.full')} />
        </PairedNode>
        {children}
        <PairedNode name="PMX2" tone="unknown" guest={text('guest.stopped')}>
          <span class="fx-status">{text('status.ready')}</span>
          <FullTimer label={text('timer.lock.full')} />
        </PairedNode>
      </NodePair>
    );
  const [failedPhase, survivorPhase] = [phaseAt(story.failed, at), phaseAt(story.survivor, at)];
  const [isAlive, hasStarted] = [failedPhase === 'isolated', at >= story.startedS];
  const runningTwiceTone = isAlive && hasStarted ? 'failed' : undefined;
  const lockLeftS = lock - story.lockAgeS - at;
  const watchdogOver = failedPhase === 'off' ? 'timer.none' : 'timer.watchdog.over';
  const runningGuestKey = runningTwiceTone ? 'guest.twice' : 'guest.running';
  const survivorGuestKey = survivorPhase === 'boot' && !runningTwiceTone ? 'guest.booting' : runningGuestKey;
  const survivorTone = runningTwiceTone ?? (survivorPhase === 'boot' ? 'degraded' : 'healthy');
  return (
    <NodePair>
      <PairedNode
        name="PMX1"
        isDown={!isAlive}
        nodeTone={NODE_TONES[failedPhase]}
        tone={isAlive ? (runningTwiceTone ?? 'healthy') : 'unknown'}
        guest={text(isAlive ? runningGuestKey : 'guest.stopped')}
      >
        <span class="fx-status">{text(`status.${failedPhase}`)}</span>
        <Countdown
          label={text(isAlive ? 'timer.watchdog.left' : watchdogOver)}
          tone="fenced"
          leftS={isAlive ? story.resetS - at : 0}
          totalS={watchdog}
        />
      </PairedNode>
      {children}
      <PairedNode
        name="PMX2"
        tone={hasStarted ? survivorTone : 'unknown'}
        guest={text(hasStarted ? survivorGuestKey : 'guest.stopped')}
      >
        <span class="fx-status">{text(`status.${survivorPhase}`, { delay: story.fenceDelayS })}</span>
        <Countdown
          label={text(lockLeftS > 0 ? 'timer.lock.left' : 'timer.lock.over')}
          tone="degraded"
          leftS={lockLeftS}
          totalS={lock}
        />
      </PairedNode>
    </NodePair>
  );
}
