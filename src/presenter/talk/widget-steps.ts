/**
 * Lets the presenter's keys step through a slide's widget by clicking the buttons that the widget groups under
 * `data-steps`. The widget stores its state in the URL, which is already mirrored to other windows and survives a
 * reload. Preset buttons are used only if the widget has no other steps or the slide lists them in `data-presets`.
 */
import type { WidgetSteps } from './state.ts';

const GROUPS = ['[data-steps]:not([data-steps="presets"])', '[data-steps]'];
const CURRENT = '[aria-current="true"], [aria-current="step"], [aria-pressed="true"]';

/**
 * Whether a button group is available on the slide, which may hide some controls. A group with the `hidden` attribute
 * exists only for these keys, so its parent's visibility counts.
 */
const isOffered = (group: HTMLElement) =>
  ((group.hidden ? group.parentElement : group)?.getClientRects().length ?? 0) > 0;

const presetsOf = (slide: HTMLElement | null): readonly string[] | undefined =>
  slide?.dataset.presets?.split(' ');

export function hideUnusedPresets(): void {
  for (const button of document.querySelectorAll<HTMLElement>('.slide[data-presets] [data-preset]'))
    if (!presetsOf(button.closest('.slide'))?.includes(button.dataset.preset ?? ''))
      button.style.display = 'none';
}

function buttonsOn(slide: string): readonly HTMLButtonElement[] {
  const named = presetsOf(document.getElementById(slide));
  if (named)
    return named.flatMap(
      (name) => document.querySelector<HTMLButtonElement>(`#${slide} [data-preset="${name}"]`) ?? [],
    );
  const groups = GROUPS.flatMap((kind) => [...document.querySelectorAll<HTMLElement>(`#${slide} ${kind}`)]);
  return [...(groups.find(isOffered)?.querySelectorAll('button') ?? [])];
}

/** The step to show once a slide's widget has hydrated, by slide id. */
const waiting = new Map<string, number>();

function press(slide: string, step: number): void {
  const button = buttonsOn(slide)[step];
  const island = button?.closest('astro-island[ssr]');
  if (!island) {
    waiting.delete(slide);
    button?.click();
    return;
  }
  if (!waiting.has(slide))
    island.addEventListener('astro:hydrate', () => press(slide, waiting.get(slide) ?? step), { once: true });
  waiting.set(slide, step);
}

export function widgetStepsOn(slide: string): WidgetSteps {
  const buttons = buttonsOn(slide);
  const wanted = waiting.get(slide);
  return {
    count: buttons.length,
    marked: buttons.flatMap((button, step) =>
      (wanted === undefined ? button.matches(CURRENT) : step === wanted) ? step : [],
    ),
    show: (step) => press(slide, step),
  };
}
