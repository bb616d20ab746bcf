/** Displays the demo player's actions in the terminal and the web interface, and determines how long each takes. */
import { type Signal, signal } from '@preact/signals';
import type { Cue } from '#course/demo/instruction.ts';
import type { ClickedForm } from '#course/demo/player.ts';
import { typedCommands } from '#course/demo/typed-commands.ts';
import type { Step } from '#course/exercise/exercise.ts';
import { NEW_BROWSER } from '#course/web-interface/browser.ts';
import type { ShellReason } from '#course/web-interface/shell-reasons.ts';
import type { Lang } from '#i18n/language.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { browserOf, type SceneBrowser, showTab } from '../../workbench/browser.ts';
import type { InputMode } from '../../workbench/input-mode.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { TerminalController } from '../../workbench/terminal/terminal-controller.ts';
import { hasCommands, type Phase } from './model.ts';
import { cueMs } from './playing-time.ts';

type ClickModeModule = typeof import('./click-mode.tsx');

export interface ScreenOptions {
  readonly lang: Lang;
  /** With reduced motion, a line or a field's value appears at once. */
  readonly prefersReducedMotion: boolean;
}

export class DemoScreen {
  /** The click mode module; undefined until that mode is first selected. */
  readonly clicks: Signal<ClickModeModule | undefined> = signal(undefined);
  form: InputMode = 'type';
  /** Set while the code for the selected input mode is loading. */
  loading: Promise<void> | undefined;
  /** The reason why click mode is currently using the terminal. */
  shellReason: ShellReason | undefined;
  readonly #scene: ClusterScene;
  readonly #terminals: TerminalController;
  readonly #browser: SceneBrowser;
  readonly #options: ScreenOptions;
  #typed = '';
  /** With reduced motion, the typing time that has been skipped. The next cue stays that much longer. */
  #skippedMs = 0;

  constructor(scene: ClusterScene, terminals: TerminalController, options: ScreenOptions) {
    this.#scene = scene;
    this.#terminals = terminals;
    this.#browser = browserOf(scene);
    this.#options = options;
  }

  choose(form: InputMode): void {
    this.form = form;
    if (form === 'type' || this.clicks.peek()) this.loading = undefined;
    else this.loading ??= this.#loadClicks();
  }

  /** The World from which a step's click path is derived. */
  get world() {
    return this.#scene.world;
  }

  /** Converts a step into click instructions for the player. Undefined in typing mode. */
  get clickedForm(): ClickedForm | undefined {
    const clicks = this.#activeClicks;
    return (
      clicks &&
      ((step) => clicks.clickedInstructions(step, clicks.clickTargetOf(this.#scene, this.#options.lang)))
    );
  }

  /** Shows the terminal or page in which a step takes place, and closes anything left open in the web interface. */
  showStep(step: Step | undefined, phase: Phase): void {
    this.clearInput();
    this.#skippedMs = 0;
    this.#browser.marker.value = undefined;
    this.#browser.isScripted.value = true;
    this.shellReason = undefined;
    const { world } = this.#scene;
    if (!step || !world) return;
    const command = typedCommands(step).at(phase === 'done' ? -1 : 0);
    if (command) this.#terminals.choose(command.host);
    const clicks = this.#activeClicks;
    const { state } = this.#browser;
    if (!clicks) {
      // Keep a node's web interface open during a step without commands, so that the viewer can watch a failover
      // there.
      const staysInTab = phase === 'running' && !hasCommands(step);
      if (!staysInTab) state.value = NEW_BROWSER;
    } else if (phase !== 'running') {
      const view = (phase === 'done' ? clicks.viewAfter : clicks.viewBefore)(step, world);
      state.value = view.browser;
      this.shellReason = view.shellReason;
    }
  }

  /**
   * Displays a cue (one visible action, such as typing a character or pointing at a control) and returns its duration
   * in milliseconds.
   */
  show(cue: Cue): number {
    const { marker } = this.#browser;
    if (cue.kind === 'type') {
      this.#typed += cue.isSecret ? '' : cue.character;
      showTab(this.#scene, undefined);
      this.#terminals.demonstrate(cue.session, this.#typed);
    } else if (cue.kind === 'enter') this.clearInput();
    else if (cue.kind === 'shell') {
      marker.value = undefined;
      this.shellReason = cue.reason;
    } else if (cue.kind === 'point') {
      marker.value = { control: cue.control, style: 'pointer' };
      this.shellReason = undefined;
    }
    const ms = this.#skippedMs + cueMs(cue);
    const isSkipped = this.#options.prefersReducedMotion && (cue.kind === 'type' || cue.kind === 'fill');
    this.#skippedMs = isSkipped ? ms : 0;
    return ms - this.#skippedMs;
  }

  /**
   * Hands control to the user. An open dialog stays; a half-typed command is cleared so that it does not mix with
   * their input.
   */
  release(): void {
    if (this.#typed !== '') this.clearInput();
    this.shellReason = undefined;
    this.#browser.marker.value = undefined;
    this.allowFocus();
  }

  /** Lets dialogs take the keyboard focus again, as they should when the user opens them. */
  allowFocus(): void {
    this.#browser.isScripted.value = false;
  }

  clearInput(): void {
    this.#typed = '';
    // Keep input that was queued while the demo was opening; it runs afterwards.
    if (!this.#terminals.isHeld) this.#terminals.clear();
  }

  /**
   * Loads the click mode code. It also preloads the web interface, so that a demo that has started needs no network.
   */
  async #loadClicks(): Promise<void> {
    const [clicks] = await importWithRetry(() =>
      Promise.all([import('./click-mode.tsx'), import('../../workbench/browser-view/index.ts')]),
    );
    this.loading = undefined;
    this.clicks.value = clicks;
  }

  get #activeClicks(): ClickModeModule | undefined {
    return this.form === 'click' ? this.clicks.peek() : undefined;
  }
}
