/** The speaker's clock and buttons. */
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { clockText } from '#i18n/duration.ts';
import type { Texts } from '#i18n/texts.ts';
import { CopyButton } from '#widgets/ui/frame/CopyButton.tsx';
import type { PresenterText } from '../texts.ts';
import type { Command } from './keys.ts';
import { type View, viewUrl } from './place-slides.ts';
import type { SlideShow } from './state.ts';
import { timingOf } from './timing.ts';

interface Props {
  readonly text: Texts<PresenterText>;
  readonly show: SlideShow;
  readonly view: View;
  readonly command: (command: Command) => void;
  /** Returns the URL at which the audience can open the slide's current content. */
  readonly link: () => string;
  /** The question that the slide asks, as text. */
  readonly poll: string | undefined;
}

/** The wall-clock time, updated twice a second. */
function useNowMs(): number {
  const [nowMs, setNowMs] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  return nowMs;
}

/** A smaller deviation from the plan counts as on time. */
const TOLERANCE_MS = 20_000;

function Clocks({ text, show }: Pick<Props, 'text' | 'show'>) {
  const nowMs = useNowMs();
  const timing = timingOf(show.slides, show.index.value, show.state.value, nowMs);
  const { talkMs, talkTargetMs, slideMs, slideTargetMs, behindMs } = timing;
  const time = clockText(Math.abs(behindMs));
  const isOff = talkMs > 0 && Math.abs(behindMs) >= TOLERANCE_MS;
  return (
    <div class="stage-clocks">
      <dl>
        <dt>{text('talkTime')}</dt>
        <dd>{text('ofTarget', { time: clockText(talkMs), target: clockText(talkTargetMs) })}</dd>
      </dl>
      <dl data-over={slideMs > slideTargetMs ? 'yes' : undefined}>
        <dt>{text('slideTime')}</dt>
        <dd>{text('ofTarget', { time: clockText(slideMs), target: clockText(slideTargetMs) })}</dd>
      </dl>
      <dl>
        <dt>{text('clock')}</dt>
        <dd>{new Date(nowMs).toTimeString().slice(0, 5)}</dd>
      </dl>
      {isOff ? <p class="stage-plan">{text(behindMs > 0 ? 'behind' : 'ahead', { time })}</p> : null}
    </div>
  );
}

/** Publishes the bar's height as a CSS variable, so that the slides leave space for it even when it wraps. */
function useReservedHeight(): RefObject<HTMLElement> {
  const bar = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() =>
      requestAnimationFrame(() =>
        document.documentElement.style.setProperty('--bar-height', `${bar.current?.offsetHeight ?? 0}px`),
      ),
    );
    if (bar.current) observer.observe(bar.current);
    return () => observer.disconnect();
  }, []);
  return bar;
}

export function SpeakerBar({ text, show, view, command, link, poll }: Props) {
  const bar = useReservedHeight();
  const button = (name: PresenterText, act: () => void, isMain = false) => (
    <button type="button" class={isMain ? 'button button-primary' : 'button'} onClick={act}>
      {text(name)}
    </button>
  );
  const openAudience = () => open(viewUrl('audience'), '_blank', 'noopener');
  return (
    <section ref={bar} class="stage-bar" aria-label={text('bar')}>
      <Clocks text={text} show={show} />
      <div class="stage-buttons">
        {button('back', () => command('back'))}
        {button('next', () => command('next'), true)}
        {button(show.state.value.isDark ? 'light' : 'dark', () => command('dark'))}
        {button('overview', () => command('overview'))}
        {button('restartClock', () => show.restartClock())}
        {view === 'speaker' ? button('audience', openAudience) : null}
        <CopyButton
          key={show.state.value.slide}
          label={text('link.copy')}
          copied={text('link.copied')}
          refused={text('link.refused')}
          content={async () => link()}
        />
        {poll ? (
          <CopyButton
            key={poll}
            label={text('poll.copy')}
            copied={text('poll.copied')}
            refused={text('poll.refused')}
            content={() => poll}
          />
        ) : null}
        {button('help', () => command('help'))}
      </div>
    </section>
  );
}
