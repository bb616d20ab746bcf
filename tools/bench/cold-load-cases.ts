/**
 * A first-time visitor's actions for `cold-load.ts`. They use only the terminal and the web interface, so that they
 * also work on older builds.
 */
import { scaled, variants } from './effort.ts';

interface UserAction {
  readonly selector: string;
  /** The text to type into the element. Without it, the element is clicked. */
  readonly value?: string;
  readonly pressesEnter?: boolean;
}

export interface ColdLoadCase {
  readonly path: string;
  /** The equivalent page in the comparison build (`--beside`), if that is too old to have `path`. */
  readonly olderPath?: string;
  /** A page of the same build that is measured in turns with `path`. */
  readonly referencePath?: string;
  readonly name: string;
  /** Selectors of the elements that must all exist before the actions in `moves` begin. */
  readonly awaits?: readonly string[];
  readonly moves: readonly UserAction[];
  /** The load ends when this element contains this text and, with `mustBeInView`, is visible in the window. */
  readonly answer: { readonly selector: string; readonly text: string; readonly mustBeInView?: boolean };
}

const control = (name: string): UserAction => ({ selector: `[data-control="${name}"]` });

function typedCommandCase(path: string, command = 'pvecm status', text = 'Total votes'): ColdLoadCase {
  const moves = [{ selector: '.term-entry input', value: command, pressesEnter: true }];
  return { path, name: command, moves, answer: { selector: '.term-panel', text } };
}

/** Opens the demo's whole workbench. Older builds always show it, and there the click does nothing. */
const TAKE_OVER: UserAction = { selector: ':is(.demo-take-over, .wb-toolbar:not(:has(.demo-take-over)))' };

const FAILOVER_LESSON = '/live-demo/failure/#live-demo';

/**
 * Builds a case that waits until the demo is at the first failover step and its cluster picture shows the guests,
 * then takes over and runs a command.
 */
function demoAtFailover(path: string): ColdLoadCase {
  return {
    path,
    olderPath: FAILOVER_LESSON,
    name: 'failover',
    awaits: ['.demo[data-step=arm][data-phase=ready]', ':is(.wb-view:not([inert]) .pic-guest, .shop-name)'],
    moves: [
      TAKE_OVER,
      {
        selector: ':is(.term-entry input, .xterm-helper-textarea)',
        value: 'pvecm nodes',
        pressesEnter: true,
      },
    ],
    answer: { selector: '.term-panel', text: 'Qdevice' },
  };
}

/**
 * Builds a case that waits until the cluster picture of a lesson's demo can be operated, and that of `/demo/` at the same
 * step. The step must not be the lesson's first, where the opening card of older builds covers the picture.
 */
function clusterInLesson(lesson: string, step: string): ColdLoadCase {
  const link = `#live-demo?live-demo=step:${step}`;
  const picture = `.demo-player:has(.demo[data-step=${step}][data-phase=ready]) ~ * .wb-view:not([inert])`;
  return {
    path: `/live-demo/${lesson}/${link}`,
    referencePath: `/demo/${link}`,
    name: 'cluster',
    moves: [TAKE_OVER],
    answer: { selector: `${picture} .pic-node-name`, text: 'PMX1', mustBeInView: true },
  };
}

const PLAY: UserAction = { selector: '.demo-opening .button-primary' };

/** Builds the cases that wait until a press on Play has changed the button, and has started the first step. */
function playEntrances(path: string): readonly ColdLoadCase[] {
  const [moves, answer] = [[PLAY], (selector: string) => ({ selector, text: '', mustBeInView: true })];
  return [
    { path, name: 'demo pressed', moves, answer: answer('.demo-play[data-action=pause]') },
    { path, name: 'demo playing', moves, answer: answer('.demo-player[data-state=playing] .demo-caption') },
  ];
}

/** Adds the cases that wait until a lesson's demo has painted its cluster, at the start and at a linked step. */
function lessonEntrances(lesson: string, step: string): readonly ColdLoadCase[] {
  const path = `/live-demo/${lesson}/#live-demo`;
  const picture = (caption: string) => ({
    selector: `.demo-player:has(${caption}) ~ * :is(.wb-view .pic-node-name, .shop-name)`,
    text: 'PMX1',
    mustBeInView: true,
  });
  return [
    // In older builds, the opening card covers the picture until Play is pressed.
    { path, name: 'demo painted', moves: [PLAY], answer: picture('.demo') },
    {
      path: `${path}?live-demo=step:${step}`,
      name: 'demo painted',
      moves: [],
      answer: picture(`.demo[data-step=${step}]`),
    },
    ...playEntrances(path),
  ];
}

/** The lessons with a demo, each with one of its steps. */
const DEMO_LESSONS = variants([
  ['setting-up', 'qdevice'],
  ['operation', 'migrate-live'],
  ['failure', 'plug'],
] as const);

export const COLD_LOAD_CASES: readonly ColdLoadCase[] = [
  {
    path: '/first-hour/',
    name: 'first click',
    moves: [control('page:cluster')],
    answer: { ...control('button:cluster.create'), text: 'Cluster' },
  },
  {
    path: '/first-hour/',
    name: 'first task',
    moves: [
      control('page:cluster'),
      control('button:cluster.create'),
      { ...control('field:clustername'), value: 'demo' },
      control('submit'),
    ],
    answer: { selector: '.pve-task', text: 'Corosync' },
  },
  ...variants(['/labs/lab-02/', '/labs/lab-09/', '/labs/lab-10/', '/terminal/']).map((path) =>
    typedCommandCase(path),
  ),
  // Unlike `pvecm`, `qm` is not bundled with the shell and needs a further download.
  typedCommandCase('/labs/lab-09/', 'qm list', 'BOOTDISK'),
  ...variants([FAILOVER_LESSON, '/demo/#live-demo?live-demo=step:arm']).map(demoAtFailover),
  ...DEMO_LESSONS.map(([lesson, step]) => clusterInLesson(lesson, step)),
  // The lessons' cases have the same selectors.
  ...scaled(playEntrances('/demo/'), []),
  ...DEMO_LESSONS.flatMap(([lesson, step]) => lessonEntrances(lesson, step)),
];

/**
 * Runs in the page: performs each action as soon as its element is hydrated, and logs the time at which the expected
 * text has been painted.
 */
export function playCase({ awaits = [], moves, answer }: ColdLoadCase): void {
  const remainingMoves = [...moves];
  const perform = (element: HTMLElement, { value, pressesEnter }: UserAction): void => {
    if (value !== undefined && element instanceof HTMLInputElement) {
      element.value = value;
      element.dispatchEvent(new Event('input', { bubbles: true }));
    } else if (value === undefined) element.click();
    else element.dispatchEvent(new InputEvent('input', { data: value, inputType: 'insertText' }));
    if (pressesEnter)
      element.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', keyCode: 13, bubbles: true }));
  };
  const isInView = (element: Element): boolean => {
    const { top, bottom } = element.getBoundingClientRect();
    return element.checkVisibility({ visibilityProperty: true }) && top >= 0 && bottom <= innerHeight;
  };
  const timer = setInterval(async () => {
    if (remainingMoves.length > 0 && !awaits.every((selector) => document.querySelector(selector))) return;
    const [move] = remainingMoves;
    const element = move && document.querySelector<HTMLElement>(`astro-island:not([ssr]) ${move.selector}`);
    if (move && element) {
      remainingMoves.shift();
      perform(element, move);
    }
    const shown = document.querySelector(answer.selector);
    if (!shown?.textContent.includes(answer.text) || (answer.mustBeInView && !isInView(shown))) return;
    clearInterval(timer);
    await new Promise(requestAnimationFrame);
    setTimeout(() => console.info(`output ${performance.now()}`));
  }, 10);
}
