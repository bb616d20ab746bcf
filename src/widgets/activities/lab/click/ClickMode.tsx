/** The parts of a lab's guide that only Click mode has. They load when it is chosen. */
import type { VNode } from 'preact';
import type { Step } from '../../../../course/exercise/exercise.ts';
import { commandsOf } from '../../../../course/script/script.ts';
import { ClickPath } from '../../../workbench/click-path/ClickPath.tsx';
import { describePath } from '../../../workbench/click-path/describe.ts';
import { reveal } from '../../../workbench/guide/reveal.ts';
import type { GuideProps } from '../guide-props.ts';
import type { ClickGuide } from './click-guide.ts';
import './click-mode.css';
import { focusControl, focusTerminal } from './focus.ts';
import { clickTexts } from './texts.ts';

export { ClickGuide } from './click-guide.ts';
export { HelpButtons } from './HelpButtons.tsx';

/** A smaller change of the guide's height is a new line in the small picture, and must not scroll it. */
const SHRUNK_PX = 72;

interface Props extends GuideProps {
  readonly clicks: ClickGuide;
}

export function Path({ lang, scene, clicks, detail }: Props & { readonly detail: 'where' | 'all' }) {
  return scene.world ? (
    <ClickPath steps={describePath(clicks.moves, scene.world, lang)} detail={detail} />
  ) : null;
}

/** The last hint is the whole path. If that has clicks, it takes the place of a hint that gives the commands. */
export function hintsOf({ hints, solution }: Step, props: Props): readonly (string | VNode)[] {
  const kinds = props.clicks.moves.map(({ kind }) => kind);
  if (props.guide.lab.guided || kinds.every((kind) => kind === 'line')) return hints;
  const programs = commandsOf(solution).map(({ text }) => `\`${text.split(' ')[0]}`);
  const givesCommand = kinds.includes('click') && programs.some((program) => hints.at(-1)?.includes(program));
  return [...(givesCommand ? hints.slice(0, -1) : hints), <Path key="path" {...props} detail="all" />];
}

function OpenButton({ lang, clicks }: Props) {
  const front = clicks.elsewhere.value;
  if (!front || clicks.activity.value) return null;
  const open = () => {
    clicks.bringToFront(front);
    if (front.isTerminal) focusTerminal();
    else focusControl(`tab:${front.host}`);
  };
  return (
    <button type="button" class="lab-open" onClick={open}>
      {clickTexts(lang)(front.isTerminal ? 'openTerminal' : 'openTab', { host: front.host })}
    </button>
  );
}

const revealTask = (element: Element | null) => reveal(element?.closest('.lab-task') ?? null);

/** When the web interface comes to the front, the guide makes room for it or for the small picture. */
export function keepTaskInView(): () => void {
  const pane = document.querySelector('[data-pane="guide"]');
  let before = pane?.clientHeight ?? 0;
  let wasScrolling = false;
  const observer = new ResizeObserver(() => {
    const height = pane?.clientHeight ?? 0;
    const hasShrunk = height < before - SHRUNK_PX;
    // A narrow guide scrolls as a whole only above the web interface, and loses its position when that changes.
    const isScrolling = (pane?.scrollHeight ?? 0) > height;
    if (hasShrunk || isScrolling !== wasScrolling) reveal(pane?.querySelector('.lab-task') ?? null);
    wasScrolling = isScrolling;
    // The small picture arrives in stages, which add up.
    if (hasShrunk || height > before) before = height;
  });
  if (pane) observer.observe(pane);
  return () => observer.disconnect();
}

/** Where the step is done. This costs no hint. */
export function Where({ step, ...props }: Props & { readonly step: Step }) {
  const text = clickTexts(props.lang);
  const kinds = props.clicks.moves.map(({ kind }) => kind);
  if (kinds.every((kind) => kind === 'line')) return null;
  const failure = props.clicks.failure.value;
  const { guided } = props.guide.lab;
  const hasPath = !guided && props.guide.view.value.hints >= hintsOf(step, props).length;
  return (
    <section class="lab-where" aria-label={text('where')} ref={revealTask}>
      {step.hidesPath && !hasPath ? <p>{text(kinds.includes('click') ? 'hidden' : 'onlyShell')}</p> : null}
      {step.hidesPath || hasPath ? null : <Path {...props} detail={guided ? 'all' : 'where'} />}
      <OpenButton {...props} />
      <div role="status">
        {failure ? (
          <p class="lab-warning" ref={reveal}>
            {failure}
          </p>
        ) : null}
      </div>
    </section>
  );
}
