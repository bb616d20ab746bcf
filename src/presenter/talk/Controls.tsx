/** The interface around the slides: the speaker's bar, dialogs, the blackout screen and the laser pointer. */
import { useLayoutEffect } from 'preact/hooks';
import { planOnPage } from '#widgets/activities/demo/page-plan.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { useModule } from '#widgets/ui/frame/useModule.ts';
import { questionOn } from '../audience/audience-poll.ts';
import { audienceUrlOf } from '../audience/audience-url.ts';
import { UrlQrCode } from '../audience/UrlQrCode.tsx';
import { DemoNotes } from '../demo/DemoNotes.tsx';
import { type Demos, demoOn } from '../demo/slide-demo.ts';
import { presenterTexts } from '../texts.ts';
import styles from './controls.css?inline';
import { Keys } from './Keys.tsx';
import type { Command } from './keys.ts';
import { Overview } from './Overview.tsx';
import type { Talk } from './open-talk.ts';
import { SpeakerBar } from './SpeakerBar.tsx';
import type { SlidePoint } from './state.ts';

export type Dialog = 'overview' | 'help' | 'go-to';

interface Props {
  readonly talk: Talk;
  readonly demos: Demos;
  readonly dialog: Dialog | undefined;
  readonly command: (command: Command) => void;
  readonly onClose: () => void;
}

/** The overview shows the demo slide as a list of its steps, and so does the print view until it has the stills. */
function listChosenSteps(): void {
  const chosen = planOnPage()?.steps;
  for (const item of document.querySelectorAll<HTMLElement>('.demo-titles > li'))
    item.hidden = chosen?.includes(item.dataset.id ?? '') === false;
}

export function Controls({ talk, demos, dialog, command, onClose }: Props) {
  const lang = useLang();
  const text = presenterTexts(lang);
  const { show, view } = talk;
  useLayoutEffect(listChosenSteps, []);
  // A video call lists the windows by title, and the presenter must not share the notes by mistake.
  useLayoutEffect(() => {
    if (view !== 'print') document.title = text(`window.${view}`, { deck: show.slides[0]?.title ?? '' });
  }, []);
  const PrintBar = useModule(() => import('../print/PrintBar.tsx'), view === 'print')?.PrintBar;
  if (view === 'print') return PrintBar ? <PrintBar /> : null;
  const slides = show.slides;
  const index = show.index.value;
  const slide = slides[index]?.id ?? '';
  const demo = demoOn(show, demos);
  const { isDark, address } = show.state.value;
  const pointer = show.pointer.value;
  const title = slides[index]?.title ?? '';
  const notes = document.querySelector(`#${slide} .slide-notes`);
  return (
    <div class="stage not-content">
      <style>{styles}</style>
      <p class={isDark && view === 'speaker' ? 'stage-dark-notice' : 'sr-only'} role="status">
        {isDark ? text('isDark') : text('slideOf', { index: index + 1, count: slides.length, title })}
      </p>
      {view === 'audience' ? null : (
        <SpeakerBar
          text={text}
          show={show}
          view={view}
          command={command}
          poll={questionOn(slide, demo)?.poll}
          link={() => audienceUrlOf(slide, lang, demo)}
        />
      )}
      {view !== 'audience' && typeof demo === 'object' && notes ? (
        <DemoNotes key={slide} playback={demo} notes={notes} />
      ) : null}
      {isDark && view !== 'speaker' ? <div class="stage-dark" /> : null}
      {address ? <UrlQrCode address={address} warns={view !== 'audience'} /> : null}
      {pointer ? <Pointer spot={pointer} /> : null}
      {dialog === 'overview' || dialog === 'go-to' ? (
        <Overview text={text} show={show} wantsNumber={dialog === 'go-to'} onClose={onClose} />
      ) : null}
      {dialog === 'help' ? <Keys text={text} onClose={onClose} /> : null}
    </div>
  );
}

/** The laser pointer, at the same position on the slide in every window. */
function Pointer({ spot }: { readonly spot: SlidePoint }) {
  const sheet = document.querySelector('.slide[data-place="current"] .slide-sheet')?.getBoundingClientRect();
  if (!sheet) return null;
  const left = sheet.left + spot.x * sheet.width;
  const top = sheet.top + spot.y * sheet.height;
  return <div class="stage-pointer" style={{ left: `${left}px`, top: `${top}px` }} />;
}
