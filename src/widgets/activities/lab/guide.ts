/** Leads through a lab on the page's cluster: tracks the goals, and shows solutions without losing the learner's attempt. */

import { batch, effect, type Signal, signal, untracked } from '@preact/signals';
import { Attempt, type History, type StepState } from '../../../course/exercise/attempt.ts';
import type { LabEvent } from '../../../course/exercise/credit.ts';
import type { Exercise, Step } from '../../../course/exercise/exercise.ts';
import { isOff } from '../../../course/exercise/facts/cluster.ts';
import type { HelpKind } from '../../../course/exercise/help.ts';
import {
  NO_PROGRESS,
  type Progress,
  readProgress,
  writeProgress,
} from '../../../course/exercise/progress.ts';
import { verifyProgress } from '../../../course/exercise/verify.ts';
import type { Answer } from '../../../course/quiz/grade.ts';
import type { SavedRun } from '../../../course/saved-run.ts';
import { faultWords } from '../../../course/script/directives.ts';
import type { Failure } from '../../../course/script/run.ts';
import { commandsOf } from '../../../course/script/script.ts';
import { type Task, withDownloads } from '../../../course/task.ts';
import type { Fault } from '../../../simulator/hardware/types.ts';
import type { Input } from '../../../simulator/kernel/types.ts';
import { download } from '../../ui/frame/download.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { buildCluster } from '../../workbench/scene/cluster-scene.ts';
import { isLearnerInput } from '../../workbench/scene/inputs.ts';
import { RUN_FIELD } from '../../workbench/scene/linked-run.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { stageOf } from '../../workbench/scene/scene-stage.ts';
import { TaskRunner } from '../../workbench/scene/task-runner.ts';
import type { Desk } from '../../workbench/terminal/desk.ts';
import { LabClock } from './clock.ts';
import { repairsFor } from './repairs.ts';

/** What is shown instead of the learner's own attempt. */
type Aside = 'solution' | 'mistake' | 'way-back';

export interface LabView extends StepState {
  readonly isReady: boolean;
  readonly stepIndex: number;
  readonly predicted: Progress['predicted'];
  /** Answered questions of the current step. */
  readonly settled: readonly string[];
  /** Number of revealed hints of the current step. */
  readonly hints: number;
  readonly aside?: Aside | undefined;
  readonly hasFailed?: boolean | undefined;
  /** The saved attempt claimed a later step than its replay reaches. */
  readonly isSetBack?: boolean;
  readonly canGoWrong: boolean;
}

const START: LabView = {
  isReady: false,
  stepIndex: 0,
  goals: [],
  warnings: [],
  isReached: false,
  predicted: {},
  questions: [],
  settled: [],
  hints: 0,
  canGoWrong: false,
};

export class Guide {
  readonly lab: Exercise;
  readonly view: Signal<LabView> = signal(START);
  /** The step in which a fault button was pressed last. Each press is a new value. */
  readonly pressed = signal({ stepIndex: -1, count: 0 });
  readonly clock: LabClock;
  readonly #scene: ClusterScene;
  readonly #desk: Desk;
  readonly #run: Attempt;
  readonly #report: (event: LabEvent) => void;
  readonly #verifier = new TaskRunner();
  /** The learner's attempt while something else is shown, also as the text for a link. */
  #own: { readonly run: SavedRun; readonly saved: string } | undefined;
  #isReturning = false;

  /** `report` hears what the learner does here, but nothing that a link brought. */
  constructor(lab: Exercise, scene: ClusterScene, desk: Desk, report: (event: LabEvent) => void = () => {}) {
    this.#report = report;
    this.lab = lab;
    this.#desk = desk;
    this.#scene = scene;
    this.#run = new Attempt(lab, stageOf(scene));
    this.clock = new LabClock(scene, () => this.#openStep());
  }

  /**
   * Watches the scene until the returned function is called. `linked` gives the fields that its run was opened with.
   * `handOver` returns true if another guide takes a new run, because it belongs to another revision.
   */
  begin(linked: () => Fields | undefined = () => undefined, handOver?: () => boolean): () => void {
    const stops = [
      this.#scene.runs.subscribe(() => this.#onRun(linked(), handOver)),
      effect(() => {
        this.#scene.version.value;
        this.#scene.generation.value;
        // Quiet changes, such as a ZFS transaction group, only move the clock.
        this.#scene.nowMs.value;
        untracked(() => this.#update());
      }),
      this.clock.watch(),
    ];
    return () => {
      for (const stop of stops) stop();
      this.#verifier.abort();
    };
  }

  /** Whether the step still waits for the learner's prediction. */
  get isPredicting(): boolean {
    const { stepIndex, predicted, outcome, aside } = this.view.value;
    const step = this.lab.steps[stepIndex];
    return step?.prediction !== undefined && predicted[step.id] === undefined && !outcome && !aside;
  }

  /** Whether the picture and the timeline must hide their details now. */
  get isConcealed(): boolean {
    const { isReady, stepIndex, aside, questions } = this.view.value;
    const conceal = aside || !isReady ? false : this.lab.steps[stepIndex]?.conceal;
    return conceal === 'while-asking' ? questions.length > 0 : Boolean(conceal);
  }

  /** Whether the picture must hide the guests as well. */
  get hidesGuests(): boolean {
    const { stepIndex, aside } = this.view.value;
    return !aside && this.lab.steps[stepIndex]?.conceal === 'guests';
  }

  get history(): History {
    return this.#run.history;
  }

  /** Virtual time and inputs that the finished steps took. */
  get taken(): { readonly ms: number; readonly inputs: number } {
    const { marks } = this.history;
    const [first, last] = [marks[0], marks.at(-1)];
    if (!first || !last) return { ms: 0, inputs: 0 };
    const entries = (this.#own?.run ?? this.#scene.run)?.entries.slice(first.position, last.position) ?? [];
    return {
      ms: last.atMs - first.atMs,
      inputs: entries.filter(({ input }) => isLearnerInput(input)).length,
    };
  }

  /** What a link needs besides the run; undefined while saved progress is still being checked. */
  get fields(): Fields | undefined {
    const { isReady, stepIndex, settled, hints, predicted } = this.view.peek();
    if (!isReady) return undefined;
    const startMs = this.#scene.startMs.peek();
    const marks = this.history.marks.map((mark) => ({ ...mark, atMs: mark.atMs - startMs }));
    const progress = writeProgress({ step: stepIndex, answered: settled, hints, marks, predicted }, this.lab);
    const fields = { ...progress, revision: String(this.lab.revision) };
    return this.#own ? { ...fields, [RUN_FIELD]: this.#own.saved } : fields;
  }

  /** What has been done to the cluster since the current step began. */
  get inputs(): readonly Input[] {
    return this.#inputsIn(this.#stepStart);
  }

  /** Undoes the learner's own faults that would defeat this button. A node may be unplugged on purpose just before it starts. */
  prepareFor(button: Fault): void {
    const inputs = this.#inputsIn(0, button.kind === 'heal' ? undefined : this.#stepStart);
    for (const fault of repairsFor(button, this.lab, inputs))
      this.#scene.apply({ kind: 'hardware.fault', fault });
  }

  /** One of the step's buttons. */
  inject(fault: Fault): void {
    this.pressed.value = { stepIndex: this.#run.stepIndex, count: this.pressed.peek().count + 1 };
    this.prepareFor(fault);
    this.#scene.apply({ kind: 'hardware.fault', fault });
  }

  /** Whether the learner has caused this fault in the current step, by its button or in the picture. */
  hasInjected(fault: Fault): boolean {
    return this.inputs.some(
      (input) => input.kind === 'hardware.fault' && faultWords(input.fault) === faultWords(fault),
    );
  }

  showHint(): void {
    this.#report({ kind: 'hints' });
    this.#change({ hints: this.view.peek().hints + 1 });
  }

  /** What happens in a demonstration is not the learner's doing. */
  countHelp(kind: HelpKind): void {
    if (!this.view.peek().aside) this.#report({ kind });
  }

  /** `option` is '' when the learner skips the prediction. */
  predict(option: string): void {
    this.#change({ predicted: { ...this.view.peek().predicted, [this.#run.step?.id ?? '']: option } });
    this.#report({ kind: 'predicted' });
  }

  /** A question has been answered correctly. */
  settle(question: string, answer?: Answer): void {
    this.#report({ kind: 'done', step: this.#run.step?.id ?? '', question, answer });
    this.#run.settle(question);
    this.#update();
  }

  resetStep(): void {
    if (this.#scene.mark().position > this.#stepStart) this.countHelp('resets');
    this.#run.resetStep();
    this.#scene.setPace('paused');
  }

  solve(): void {
    this.#report({ kind: 'solutions' });
    const { step } = this.#run;
    const earlier = this.#inputsIn(0, this.#stepStart);
    const repairs = step?.buttons.flatMap(({ fault }) => repairsFor(fault, this.lab, earlier));
    this.#show('solution', step, () => this.#run.solve(repairs));
  }

  showMistake(): void {
    this.#show('mistake', this.lab.mistake?.step, () => this.#run.makeMistake());
  }

  showWayBack(): void {
    // The fix for a mistake in the current step is one way through that step.
    if (this.#run.step?.id === this.lab.mistake?.at) this.#report({ kind: 'solutions' });
    this.#show('way-back', this.lab.mistake?.wayBack, () => this.#run.takeWayBack());
  }

  /** Ends what is shown: the cluster is again as the learner had it. */
  async returnToMine(): Promise<void> {
    if (!this.#own || this.#isReturning) return;
    this.#isReturning = true;
    await this.#scene.play(this.#own.run);
    this.#isReturning = false;
  }

  get #stepStart(): number {
    return this.history.marks.at(-1)?.position ?? 0;
  }

  /** True as a step with a setup begins, and again after a reset or an undo has taken some of it back. */
  get #lacksSetup(): boolean {
    const needed = this.#run.step?.setup?.filter(({ kind }) => kind !== 'advance') ?? [];
    return needed.some(({ kind }, index) => this.inputs.filter(isLearnerInput)[index]?.kind !== kind);
  }

  #inputsIn(from: number, to?: number): readonly Input[] {
    return this.#scene.run?.entries.slice(from, to).map(({ input }) => input) ?? [];
  }

  #openStep(): Step | undefined {
    const { isReady, aside } = this.view.peek();
    return isReady && !aside && !this.#run.look().isReached ? this.#run.step : undefined;
  }

  #onRun(fields: Fields | undefined, handOver?: () => boolean): void {
    this.#own = undefined;
    if (this.#isReturning) {
      this.#change({ aside: undefined, hasFailed: undefined });
      this.#update();
      return;
    }
    this.#verifier.abort();
    this.view.value = START;
    if (handOver?.()) return;
    const { run } = this.#scene;
    if (fields && run) {
      const progress = readProgress(fields, this.lab);
      void this.#verifier.run(this.#verify(run, progress), (history) => this.#resume(history, progress));
    } else {
      this.#run.begin();
      this.#resume(this.#run.history, NO_PROGRESS);
    }
  }

  *#verify(run: SavedRun, progress: Progress): Task<History> {
    const simulation = yield* buildCluster(this.#scene.start, this.lab.lang);
    return yield* withDownloads(() => verifyProgress(this.lab, simulation, run, progress), download);
  }

  #resume(history: History, { step, answered, hints, predicted }: Progress): void {
    this.#run.resume(history);
    const { stepIndex } = this.#run;
    const isSetBack = stepIndex < step;
    if (!isSetBack) for (const question of answered) this.#run.settle(question);
    const { world } = this.#scene;
    const host = commandsOf(this.#run.step?.solution ?? [])[0]?.host;
    if (world && host && isOff(world, this.#desk.active.peek())) this.#desk.choose(host);
    this.#change({ isReady: true, stepIndex, isSetBack, predicted, hints: isSetBack ? 0 : hints });
    this.#update({ isOpening: true });
  }

  #show(aside: Aside, step: Step | undefined, play: () => Failure | undefined): void {
    const { run } = this.#scene;
    if (!run || this.#scene.status.peek() !== 'ready') return;
    this.#own ??= { run, saved: this.#scene.save() ?? '' };
    batch(() => {
      this.#change({ aside });
      if (play()) this.#change({ hasFailed: true });
      this.#desk.choose(commandsOf(step?.solution ?? []).at(-1)?.host ?? this.#desk.active.peek());
    });
    this.#scene.setPace('paused');
  }

  #update({ isOpening = false } = {}): void {
    const before = this.view.peek();
    if (!before.isReady) return;
    // A demonstration or a look at the past neither finishes nor reopens a step.
    const isLive = before.aside === undefined && !this.#scene.isInPast.peek();
    if (isLive) this.#run.followBack();
    let state = this.#run.look();
    if (isLive && state.isReached) {
      if (!before.isReached && !isOpening) this.clock.windDown();
      for (let { step } = this.#run; step && !this.#lacksSetup && this.#run.advance(); { step } = this.#run) {
        if (!isOpening) this.#report({ kind: 'done', step: step.id });
        state = this.#run.look();
      }
    }
    if (isLive && this.#lacksSetup && !this.#scene.pending.peek()) {
      batch(() => this.#run.setUpStep());
      state = this.#run.look();
    }
    const { stepIndex, settled, canGoWrong } = this.#run;
    this.#change({
      stepIndex,
      settled,
      canGoWrong,
      outcome: undefined,
      ...state,
      ...(stepIndex === before.stepIndex ? {} : { hints: 0, isSetBack: false }),
    });
  }

  /** Most clock ticks change nothing and must not render the guide again. */
  #change(change: Partial<LabView>): void {
    const next = { ...this.view.peek(), ...change };
    if (JSON.stringify(next) !== JSON.stringify(this.view.peek())) this.view.value = next;
  }
}
