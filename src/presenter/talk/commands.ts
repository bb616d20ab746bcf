/** Executes the commands of the presenter's keys and buttons. */
import type { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import type { Command } from './keys.ts';
import type { SlidePoint, SlideShow } from './state.ts';

/** The dependencies of a command besides the slide show. */
export interface CommandContext {
  /** The demo on the slide that is shown. */
  readonly demo: () => DemoPlayback | 'loading' | undefined;
  /** Returns the mouse position on the slide. */
  readonly spot: () => SlidePoint;
  readonly open: (dialog: 'overview' | 'help' | 'go-to') => void;
  readonly resizeNotes: (steps: number) => void;
  /** Returns the URL at which the audience can open the slide's content. */
  readonly address: () => Promise<string>;
}

/** Advances the demo by one step or, after its last step, advances the talk. */
function next(show: SlideShow, demo: DemoPlayback | undefined): void {
  const kind = demo?.play.peek().state.kind;
  if (demo && kind !== 'finished') demo.next();
  else show.forward();
}

/** Goes back one step in the demo, or from its start to the previous slide. */
function back(show: SlideShow, demo: DemoPlayback | undefined): void {
  const play = demo?.play.peek();
  const isAtStart = play?.phase === 'ready' && [0, demo?.selection.from].includes(play.stepIndex);
  if (demo && !isAtStart) void demo.back();
  else show.backward();
}

async function toggleFullScreen(): Promise<void> {
  if (document.fullscreenElement) await document.exitFullscreen();
  else await document.documentElement.requestFullscreen();
}

/** The commands that do not act on the slide. Every other one shows it to the audience first. */
const KEEPS_COVER: ReadonlySet<Command> = new Set([
  'dark',
  'address',
  'full-screen',
  'overview',
  'go-to',
  'help',
  'larger',
  'smaller',
]);

/** A move that comes while the URL is being made cancels the code, which would otherwise hide that move. */
async function toggleAddress(show: SlideShow, address: CommandContext['address']): Promise<void> {
  const moves = show.moves.peek();
  const link = await address();
  if (show.moves.peek() === moves) show.toggleAddress(link);
}

/** The parts of the page in which the speaker operates a slide or its demo directly. */
const OPERATED = '.slide-sheet, .slide-demo-controls';
const IDLE_KEY = /^(Tab|Shift|Control|Alt|Meta)$/;

/** Shows the slide to the audience whenever the speaker operates something on it, until `signal` aborts. */
export function uncoverOnUse(show: SlideShow, signal: AbortSignal): void {
  const onUse = (event: Event) => {
    if (event instanceof KeyboardEvent && IDLE_KEY.test(event.key)) return;
    if (event.target instanceof Element && event.target.closest(OPERATED)) show.uncover();
  };
  // The keys of the talk are stopped at the window, and do not reach the document.
  for (const type of ['pointerdown', 'keydown', 'input'])
    document.addEventListener(type, onUse, { capture: true, signal });
  // A screen reader sends only a click. The talk's own scripts click too, but their clicks are not trusted.
  document.addEventListener('click', (event) => event.isTrusted && onUse(event), { capture: true, signal });
}

export function executeCommand(command: Command, show: SlideShow, context: CommandContext): void {
  if (!KEEPS_COVER.has(command)) show.uncover();
  const { spot, open, resizeNotes, address } = context;
  const found = context.demo();
  // A second key press while the demo is loading must not skip it.
  if (found === 'loading' && command === 'next') return;
  const demo = found === 'loading' ? undefined : found;
  const handlers: Readonly<Record<Command, () => void>> = {
    next: () => next(show, demo),
    back: () => back(show, demo),
    skip: () => show.move(1),
    'skip-back': () => show.move(-1),
    first: () => show.goTo(0),
    last: () => show.goTo(show.slides.length - 1),
    dark: () => show.toggleDark(),
    'full-screen': () => void toggleFullScreen(),
    overview: () => open('overview'),
    'go-to': () => open('go-to'),
    help: () => open('help'),
    pointer: () => {
      show.pointer.value = show.pointer.peek() ? undefined : spot();
    },
    zoom: () => show.toggleZoom(spot()),
    larger: () => resizeNotes(1),
    smaller: () => resizeNotes(-1),
    address: () => void toggleAddress(show, address),
    panic: () => void demo?.returnToStep(),
  };
  handlers[command]();
}
