/** Where a talk is: slide, darkness, pointer, zoom, time. */
import { computed, type Signal, signal } from '@preact/signals';
import type { SlideInfo } from './slides.ts';

/** A spot on the sheet, from 0 to 1 in both directions. */
export interface Spot {
  readonly x: number;
  readonly y: number;
}

/** Width to height of a sheet: wide, or for an older projector. */
export type Format = '16:9' | '4:3';

/** Reads a format from outside; anything else is wide. */
export function toFormat(text: string | null): Format {
  return text === '4:3' ? '4:3' : '16:9';
}

/** Everything about a talk that its windows share; plain data. Times are milliseconds of the system's clock. */
export interface ShowState {
  readonly format: Format;
  /** Id of the slide that is shown. */
  readonly slide: string;
  /** How many of its reveal steps are shown. */
  readonly revealed?: number;
  /** The step of its widget that the clicker chose last. */
  readonly step?: number;
  readonly isDark: boolean;
  /** Undefined until the talk has begun. */
  readonly startedAtMs?: number;
  readonly slideSinceMs?: number;
  /** The spot of the sheet that is enlarged. */
  readonly zoomedTo?: Spot;
  /** Address that the audience is shown as a code. */
  readonly address?: string;
}

/** The states that the clicker leads a slide's widget through. */
export interface WidgetSteps {
  readonly count: number;
  /** The steps that match the widget's settings: none after changes by hand. */
  readonly marked: readonly number[];
  readonly show: (step: number) => void;
}

const noWidget = (_slide: string): WidgetSteps => ({ count: 0, marked: [], show: () => undefined });

export class Show {
  readonly state: Signal<ShowState>;
  readonly pointer: Signal<Spot | undefined> = signal(undefined);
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

  /** Shows the slide with that index, or the nearest there is. The clock starts with the first move. */
  goTo(index: number): void {
    const slide = this.slides[Math.min(Math.max(0, index), this.slides.length - 1)];
    if (!slide) return;
    const { format, startedAtMs } = this.state.peek();
    const nowMs = this.#nowMs();
    this.state.value = {
      format,
      slide: slide.id,
      isDark: false,
      startedAtMs: startedAtMs ?? nowMs,
      slideSinceMs: nowMs,
    };
  }

  move(by: number): void {
    this.goTo(this.index.peek() + by);
  }

  /** Reveals the next part of the slide, then steps through its widget, then goes on to the next slide. */
  forward(): void {
    const { revealed = 0 } = this.state.peek();
    if (revealed < this.#reveals) this.#reveal(revealed + 1);
    else if (!this.#stepWidget(1) && this.index.peek() < this.slides.length - 1) {
      this.move(1);
      // Settings from a link or by hand stay until the next press.
      if (this.#widget.marked.length > 0) this.#showStep(0);
    }
  }

  /** Undoes one press, or returns to the end of the previous slide. */
  backward(): void {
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

  /** Continues from the step that the widget shows, which may have been chosen by hand. False at either end. */
  #stepWidget(by: number): boolean {
    const { step = -1 } = this.state.peek();
    const { marked } = this.#widget;
    return this.#showStep((marked.includes(step) ? step : (marked[0] ?? step)) + by);
  }

  #showStep(step: number): boolean {
    const { count, marked, show } = this.#widget;
    if (step < 0 || step >= count) return false;
    this.state.value = { ...this.state.peek(), step, isDark: false };
    if (!marked.includes(step)) show(step);
    return true;
  }

  get #reveals(): number {
    return this.slides[this.index.peek()]?.reveals ?? 0;
  }

  #reveal(revealed: number): void {
    this.state.value = { ...this.state.peek(), revealed, isDark: false };
  }

  toggleDark(): void {
    this.state.value = { ...this.state.peek(), isDark: !this.state.peek().isDark };
  }

  /** Enlarges the sheet around a spot, or shows it whole again. */
  toggleZoom(spot: Spot): void {
    const { zoomedTo, ...rest } = this.state.peek();
    this.state.value = zoomedTo ? rest : { ...rest, zoomedTo: spot };
  }

  /** Shows an address as a code over the slide, or takes it away again. */
  toggleAddress(address: string): void {
    const { address: shown, ...rest } = this.state.peek();
    this.state.value = shown ? rest : { ...rest, address };
  }

  /** The clock begins anew with the slide that is shown. */
  restartClock(): void {
    const nowMs = this.#nowMs();
    this.state.value = { ...this.state.peek(), startedAtMs: nowMs, slideSinceMs: nowMs };
  }
}
