/** The state of a running talk: current slide, blackout, pointer, zoom and timers. */
import { computed, type Signal, signal } from '@preact/signals';
import type { SlideInfo } from '../slides.ts';

/** A point on the slide, from 0 to 1 on both axes. */
export interface SlidePoint {
  readonly x: number;
  readonly y: number;
}

/** The slides' aspect ratio: widescreen, or 4:3 for an older projector. */
export type Format = '16:9' | '4:3';

/** Parses the `format` URL parameter. Defaults to 16:9. */
export function toFormat(text: string | null): Format {
  return text === '4:3' ? '4:3' : '16:9';
}

/** The state that a talk's windows share, as plain data. Times are wall-clock milliseconds. */
export interface ShowState {
  readonly format: Format;
  /** Id of the slide that is shown. */
  readonly slide: string;
  /** The number of the slide's reveal steps that are shown. */
  readonly revealed?: number;
  /** When Next showed this slide or reveal step. Undefined if it was reached in another way. */
  readonly advancedAtMs?: number | undefined;
  /** The step of the slide's widget that the clicker chose last. */
  readonly step?: number;
  readonly isDark: boolean;
  /** The time at which the talk began; undefined before that. */
  readonly startedAtMs?: number;
  readonly slideSinceMs?: number;
  /** The centre of the zoom, if the slide is zoomed. */
  readonly zoomedTo?: SlidePoint;
  /** The URL that is shown to the audience as a QR code. */
  readonly address?: string;
}

/** The steps of a slide's widget, through which the Next and Back keys move. */
export interface WidgetSteps {
  readonly count: number;
  /** The steps that match the widget's settings; empty after manual changes. */
  readonly marked: readonly number[];
  readonly show: (step: number) => void;
}

const noWidget = (_slide: string): WidgetSteps => ({ count: 0, marked: [], show: () => undefined });

export class SlideShow {
  readonly state: Signal<ShowState>;
  readonly pointer: Signal<SlidePoint | undefined> = signal(undefined);
  /** Counts the moves of the talk and its demo. Each closes the dialogs of all windows. */
  readonly moves = signal(0);
  readonly #nowMs: () => number;
  readonly #widgetOn: (slide: string) => WidgetSteps;

  /** The slides of this talk. */
  readonly slides: readonly SlideInfo[];
  /** Index of the slide that is shown. */
  readonly index = computed(() =>
    Math.max(
      0,
      this.slides.findIndex(({ id }) => id === this.state.value.slide),
    ),
  );

  constructor(
    slides: readonly SlideInfo[],
    format: Format,
    nowMs: () => number,
    first = slides[0],
    widgetOn = noWidget,
  ) {
    this.slides = slides;
    this.#nowMs = nowMs;
    this.#widgetOn = widgetOn;
    this.state = signal({ format, slide: first?.id ?? '', isDark: false });
  }

  /** Shows the slide with that index, clamped to the deck. The clock starts with the first move. */
  goTo(index: number, advancedAtMs?: number): void {
    const slide = this.slides[Math.min(Math.max(0, index), this.slides.length - 1)];
    if (!slide) return;
    this.uncover();
    const { format, startedAtMs } = this.state.peek();
    const nowMs = this.#nowMs();
    this.state.value = {
      format,
      slide: slide.id,
      isDark: false,
      startedAtMs: startedAtMs ?? nowMs,
      slideSinceMs: nowMs,
      advancedAtMs,
    };
  }

  move(by: number): void {
    this.goTo(this.index.peek() + by);
  }

  /** Reveals the next part of the slide, then steps through its widget, then goes on to the next slide. */
  forward(): void {
    this.uncover();
    const { revealed = 0 } = this.state.peek();
    if (revealed < this.#reveals) this.#reveal(revealed + 1, this.#nowMs());
    else if (!this.#stepWidget(1) && this.index.peek() < this.slides.length - 1) {
      this.goTo(this.index.peek() + 1, this.#nowMs());
      // Reset the widget to its first step, unless it has custom settings from a link or the user. Those stay until
      // the next key press.
      if (this.#widget.marked.length > 0) this.#showStep(0);
    }
  }

  /** Undoes one press, or returns to the end of the previous slide. */
  backward(): void {
    this.uncover();
    const { revealed = 0 } = this.state.peek();
    if (this.#stepWidget(-1)) return;
    if (revealed > 0) this.#reveal(revealed - 1);
    else if (this.index.peek() > 0) {
      this.move(-1);
      this.#reveal(this.#reveals);
      this.#showStep(this.#widget.count - 1);
    }
  }

  get #widget(): WidgetSteps {
    return this.#widgetOn(this.state.peek().slide);
  }

  /**
   * Moves the widget by `by` steps from the one it shows, which the user may have chosen manually. Returns false if
   * there is no such step.
   */
  #stepWidget(by: number): boolean {
    const { step = -1 } = this.state.peek();
    const { marked } = this.#widget;
    return this.#showStep((marked.includes(step) ? step : (marked[0] ?? step)) + by);
  }

  #showStep(step: number): boolean {
    const { count, marked, show } = this.#widget;
    if (step < 0 || step >= count) return false;
    this.state.value = { ...this.state.peek(), step };
    if (!marked.includes(step)) show(step);
    return true;
  }

  get #reveals(): number {
    return this.slides[this.index.peek()]?.reveals ?? 0;
  }

  #reveal(revealed: number, advancedAtMs?: number): void {
    this.state.value = { ...this.state.peek(), revealed, advancedAtMs };
  }

  /** Removes whatever hides the slide from the audience: the blank screen, the QR code or a dialog. */
  uncover(): void {
    const { address, ...rest } = this.state.peek();
    if (address || rest.isDark) this.state.value = { ...rest, isDark: false };
    this.moves.value = this.moves.peek() + 1;
  }

  /** Blanks the screen, which replaces a QR code, or shows the slide again. */
  toggleDark(): void {
    const { address: _replaced, ...rest } = this.state.peek();
    this.state.value = { ...rest, isDark: !rest.isDark };
  }

  /** Zooms in on a point, or back out. */
  toggleZoom(spot: SlidePoint): void {
    const { zoomedTo, ...rest } = this.state.peek();
    this.state.value = zoomedTo ? rest : { ...rest, zoomedTo: spot };
  }

  /** Shows or hides a URL as a QR code over the slide. The code replaces a blank screen. */
  toggleAddress(address: string): void {
    const { address: shown, ...rest } = this.state.peek();
    this.state.value = shown ? rest : { ...rest, address, isDark: false };
  }

  /** Restarts the timers of the talk and the current slide. */
  restartClock(): void {
    const nowMs = this.#nowMs();
    this.state.value = { ...this.state.peek(), startedAtMs: nowMs, slideSinceMs: nowMs };
  }
}
